package stock

import (
	"fmt"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

var costField = screen.Field{Name: "cost", Label: "进货单价（元）", Hint: "单位与数量相同；饮片也可以写成 38/kg", Width: 12}

// ReceiptCost is the input of prescription.cost-receipt.
type ReceiptCost struct {
	Receipt care.ID `json:"receipt"`
	Cost    string  `json:"cost"` // yuan a pack
}

// costReceipt gives a cost to a receipt that was booked without one. Reports value stock from the receipts, so the cost
// counts in every month since the receipt.
func costReceipt() care.Action {
	a := forms.AdminAction(ActCostReceipt, "补填进价", care.Everywhere, rx.CounterRoles...)
	return care.Do(a, func(d *care.Deed, in ReceiptCost) error {
		p, receipt, err := receiptToCost(d, d.Actor, in.Receipt)
		if err != nil {
			return err
		}
		m, _, err := chart.FindMedicine(d, receipt.Medicine)
		if err != nil {
			return err
		}
		receipt.Cost = nil
		if err := receipt.setCost(&m, in.Cost); err != nil {
			return err
		}
		if receipt.Cost == nil {
			return protocol.Refuse("cost-wrong", "请按元写进货单价，最多两位小数").OnField("cost")
		}
		return put(d, p, ReceiptKind, in.Receipt, &receipt)
	})
}

// receiptToCost goes by the first revision, so that a cost that was added can be corrected. Only the site that booked
// the receipt may revise it, or two sites could both do so.
func receiptToCost(r protocol.Reader, who care.Actor, id care.ID) (p Pharmacy, receipt Receipt, err error) {
	receipt, site, err := readReceipt(r, id)
	if err != nil {
		return p, receipt, err
	}
	p, err = reachedPharmacy(r, receipt.Place)
	if err != nil {
		return p, receipt, err
	}
	may, _, err := p.stockRights(r, who)
	if err != nil {
		return p, receipt, err
	}
	revisions, err := r.History(ReceiptKind.Ref(id))
	if err != nil {
		return p, receipt, fmt.Errorf("read the receipt's history: %w", err)
	}
	switch {
	case care.DecodeOrZero[Receipt](revisions[0].Value).Cost != nil:
		err = protocol.Refuse("cost-stated", "这次入库登记时已填进价，不能再改")
	case !may:
		err = notOwnStock()
	case site != r.Site():
		err = protocol.Refuse("booked-elsewhere", "请由登记这次入库的一方补填：卫生站或县里的药师")
	}
	return p, receipt, err
}

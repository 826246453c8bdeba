package stock

import (
	"slices"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
)

type deliveryInput struct {
	Place  care.ID `json:"place,omitempty"`
	Booked bool    `json:"booked,omitzero"` // the page follows a receipt
}

// DeliveryPage is the form that books one batch in.
type DeliveryPage struct {
	forms.CounterFields
	Pharmacy
	Fields []screen.Field
	Booked screen.Table // the receipt before
}

func showDelivery(l *care.Look, in deliveryInput) (out DeliveryPage, _ error) {
	place, err := shownPlace(l, in.Place)
	if err != nil {
		return out, err
	}
	if out.Pharmacy, err = suppliedPharmacy(l, l.Actor, place); err != nil {
		return out, err
	}
	err = out.offerReceipt(l, out.Pharmacy, in.Booked)
	return out, err
}

func (out *DeliveryPage) offerReceipt(l *care.Look, p Pharmacy, booked bool) (err error) {
	var last Receipt
	if booked {
		if last, err = out.showBooked(l, p); err != nil {
			return err
		}
	}
	out.Fields = []screen.Field{
		{Name: "medicine", Label: "药品", Type: "select"},
		{Name: "batch", Label: "批号", Width: 20, MaxLength: MaxBatchLength},
		{Name: "expires", Label: "有效期到", Hint: "请照药盒写有效期，写到月或日", Width: 20, MaxLength: 20},
		{Name: "packs", Label: "数量", Hint: "按整包装计；×1 的药按支、袋或瓶计，饮片按克计", Type: "number", Width: 8},
		{Name: "made", Label: "生产日期", Type: "date", Width: 20, Optional: true},
		{Name: "supplier", Label: "供货单位", Value: last.Supplier, MaxLength: maxSupplier, Optional: true},
		{Name: "cost", Label: "进货单价（元）", Hint: "单位与数量相同；饮片也可以写成 38/kg", Width: 12, Optional: true},
		{Name: "document", Label: "送货单号", Value: last.Document, Width: 20, MaxLength: maxSupplier, Optional: true},
	}
	if p.Site == l.Site() {
		loose := screen.Field{Name: "pieces", Label: "拆零数量", Type: "number", Width: 8, Optional: true}
		out.Fields = slices.Insert(out.Fields, 4, loose)
	}
	options, err := forms.MedicineOptions(l, func(*chart.Medicine) bool { return true })
	out.Fields[0].Options = append([]screen.Option{{}}, options...)
	return err
}

// showBooked confirms the viewer's latest receipt of the last hour, and returns it for the next line of its delivery note.
func (out *DeliveryPage) showBooked(l *care.Look, p Pharmacy) (Receipt, error) {
	q := p.receiptQuery(ReceiptsByPlace)
	q.From = l.Now().Add(-time.Hour)
	for f, err := range care.Each(l, ReceiptKind, q) {
		if err != nil {
			return Receipt{}, err
		}
		if f.Value.By == l.Actor.ID {
			out.Booked, err = receiptTable(l, "刚才已入库", true, f.Ref.ID)
			return f.Value, err
		}
	}
	return Receipt{}, nil
}

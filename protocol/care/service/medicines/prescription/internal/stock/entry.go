package stock

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/codec/normal"
)

// StockIn is the input of prescription.stock-in.
type StockIn struct {
	Place    care.ID `json:"place"`
	Medicine care.ID `json:"medicine"`
	medicationdispense.Lot
}

// lot reads the batch as printed on the pack, where a month means its last day.
func (in StockIn) lot(now time.Time) (medicationdispense.Lot, error) {
	l := medicationdispense.Lot{Batch: BatchNumber(in.Batch), Packs: in.Packs}
	date, err := normal.Date(in.Expires)
	if l.Expires = date.String(); len(l.Expires) == len("2006-01") {
		l.Expires = rx.DayOf(date.Start(care.Zone).AddDate(0, 1, -1))
	}
	switch {
	case l.Batch == "" || len([]rune(l.Batch)) > MaxBatchLength || strings.Contains(l.Batch, BatchSeparator):
		return l, protocol.Refuse("batch-missing", "请照药盒写一个批号，最多 30 个字").OnField("batch")
	case err != nil || len(l.Expires) != len(time.DateOnly) || l.Expires > rx.DayOf(now.AddDate(10, 0, 0)):
		return l, protocol.Refuse("expiry-wrong", "请照药盒写有效期，写到月或日").OnField("expires")
	case l.Expires < rx.DayOf(now):
		return l, protocol.Refuse("batch-expired", "过期的药不能入库").OnField("expires")
	case l.Packs < 0 || l.Packs > maxLotPacks:
		return l, packsOutOfRange("packs")
	}
	return l, nil
}

func packsOutOfRange(field string) error {
	return protocol.Refuse("packs-wrong", "请写数量，最多 100000").OnField(field)
}

// stockRights tells what somebody may book at a place. Its own staff do everything, at its own site. The county's
// pharmacists also book in what they supply to others.
func (p Pharmacy) stockRights(r protocol.Reader, who care.Actor) (receive, count bool, err error) {
	own, err := Employer(r, who.ID)
	count = own == p.ID && r.Site() == p.Site
	return count || who.Role == care.Pharmacist && r.Site() == protocol.County, count, err
}

func needReach(r protocol.Reader, place care.ID) error {
	if !care.ReachHere(r).Has(place) {
		return protocol.Refuse("other-employer", "只能办理本单位和所辖卫生站的库存").OnField("place")
	}
	return nil
}

// reachedPharmacy is FindPharmacy for a place that the user has named.
func reachedPharmacy(r protocol.Reader, place care.ID) (Pharmacy, error) {
	p, err := FindPharmacy(r, place)
	if err != nil {
		return p, err
	}
	return p, needReach(r, place)
}

// suppliedPharmacy finds a place for which the user may book deliveries.
func suppliedPharmacy(r protocol.Reader, who care.Actor, place care.ID) (Pharmacy, error) {
	p, err := reachedPharmacy(r, place)
	if err != nil {
		return p, err
	}
	may, _, err := p.stockRights(r, who)
	if err != nil {
		return p, err
	}
	if !may {
		return p, notOwnStock()
	}
	return p, nil
}

func looseOutOfRange() error {
	return protocol.Refuse("pieces-wrong", "拆零数量请写 0 到 100000 的整数").OnField("pieces")
}

func notOwnStock() error {
	return protocol.Refuse("not-own-stock", "请由这家药房的人员在本药房登记")
}

// StockDelivery is the whole input of prescription.stock-in. Codes of a known product make Medicine unnecessary, and
// codes without Packs count the packs. GS1 codes supply batch and dates.
type StockDelivery struct {
	StockIn
	Made     string `json:"made,omitempty" form:"day"`
	Supplier string `json:"supplier,omitempty"`
	Cost     string `json:"cost,omitempty"` // yuan a pack
	Codes    string `json:"codes,omitempty"`
	Existing bool   `json:"existing,omitzero"` // the packs are in stock already, and only their codes are new
	Pieces   int    `json:"pieces,omitzero"`   // loose, on top of Packs
	Document string `json:"document,omitempty"`

	BatchConfirmed string `json:"batchConfirmed,omitempty"` // it is no repeat: see care.NeedsConfirmation
}

const maxSupplier = 60

func stockIn() care.Action {
	a := forms.AdminAction(ActStockIn, "药品入库", care.Everywhere, rx.CounterRoles...)
	return care.Do(a, func(d *care.Deed, in StockDelivery) error {
		p, err := suppliedPharmacy(d, d.Actor, in.Place)
		if err != nil {
			return err
		}
		confirmed := in.BatchConfirmed == care.Confirmation(in.Batch) // as typed: a scan may fill it in
		movement, err := p.prepareReceipt(d, &in)
		if err != nil {
			return err
		}
		if !confirmed && !in.Existing {
			if err := p.askIfBooked(d, &in, movement.receipt); err != nil {
				return err
			}
		}
		return p.post(d, d.NewID(), movement)
	})
}

// prepareReceipt is the movement that books a delivery, or the codes of packs that are in stock.
func (p Pharmacy) prepareReceipt(d *care.Deed, in *StockDelivery) (*Movement, error) {
	receipt, err := in.receipt(d, p)
	if err != nil {
		return nil, err
	}
	if err := p.needNoOwnCodes(d, receipt.Codes); err != nil {
		return nil, err
	}
	if err := p.needNoTransfer(d, receipt.Document); err != nil {
		return nil, err
	}
	s, err := p.Shelf(d, receipt.Medicine)
	if err != nil {
		return nil, err
	}
	known, err := receipt.ofOtherSites(d, d.Site())
	if err != nil {
		return nil, err
	}
	for i := range known {
		receipt.Besides = append(receipt.Besides, known[i].Ref.ID)
	}
	m := Movement{Type: MovedIn, receipt: &receipt}
	at := slices.IndexFunc(s.Lots, func(l ShelfLot) bool { return l.Batch == receipt.Batch })
	switch {
	case s.Stopped(receipt.Batch):
		return nil, BatchStopped(s.medicine.Generic, receipt.Batch)
	case at < 0 && len(s.Lots) >= maxLots:
		return nil, protocol.Refuse("lots-many", "一种药最多 200 个批号，请先盘点").OnField("batch")
	case at >= 0 && s.Lots[at].Expires != receipt.Expires:
		const words = "这个批号登记的有效期是 %s。原来写错了，请先冲销那次入库，或盘点为 0"
		return nil, protocol.Refuse("expiry-differs", words, s.Lots[at].Expires).OnField("expires")
	case in.Existing && (at < 0 || len(receipt.Codes) == 0):
		return nil, protocol.Refuse("batch-unknown", "补扫追溯码要写库存里已有的批号，并扫码").OnField("batch")
	case in.Existing:
		m.Type, receipt.Packs, receipt.Pieces = MovedCodes, 0, 0
	case at >= 0 && s.Lots[at].PerPack != s.PackSize(0):
		return nil, protocol.Refuse("pack-size", "这个批号登记过别的包装数量，请先盘点为 0").OnField("batch")
	}
	change := billing.SoldLot{Batch: receipt.Batch, Expires: receipt.Expires, Packs: receipt.Packs, Pieces: receipt.Pieces}
	m.Lines = []MovementLine{s.line(change, 0)}
	return &m, nil
}

// scan checks a delivery's codes, and fills in what the form left to them.
func (in *StockDelivery) scan(r protocol.Reader, p Pharmacy, out *Receipt) (packs []pack, err error) {
	codes, err := ParseCodes(in.Codes)
	if err != nil {
		return nil, err
	}
	for _, code := range codes {
		known, err := p.pack(r, code)
		if err != nil {
			return nil, err
		}
		in.Medicine = cmp.Or(in.Medicine, known.Medicine)
		switch {
		case known.Problem == "expired":
			return nil, known.expired()
		case !known.receivable() && (!in.Existing || known.Left <= 0):
			return nil, protocol.Refuse("code-received", "追溯码 %s 已经入过库", code.Text).OnField("codes")
		case known.Medicine != "" && known.Medicine != in.Medicine && !in.Existing && known.writtenOff == nil:
			return nil, protocol.Refuse("pack-wrong", "追溯码 %s 登记的是%s，和所选药品不一致", code.Text, known.Name).OnField("codes")
		case code.Product != codes[0].Product:
			return nil, protocol.Refuse("pack-wrong", "追溯码 %s 和第一盒不是同一种药，请分开入库", code.Text).OnField("codes")
		}
		in.Batch, in.Expires = cmp.Or(in.Batch, code.Batch), cmp.Or(in.Expires, code.Expires)
		in.Made = cmp.Or(in.Made, code.Made)
		out.Codes, out.Products = append(out.Codes, code.Text), []string{code.Product}
		out.Replaces = append(out.Replaces, known.writtenOff...)
		packs = append(packs, known)
	}
	sorting.Sort(out.Replaces)
	out.Replaces = slices.Compact(out.Replaces)
	return packs, nil
}

// receipt checks a delivery.
func (in *StockDelivery) receipt(d *care.Deed, p Pharmacy) (Receipt, error) {
	out := Receipt{
		Place:    p.ID,
		Pieces:   in.Pieces,
		Supplier: strings.TrimSpace(in.Supplier),
		Document: BatchNumber(in.Document),
		By:       d.Actor.ID,
		At:       d.Now(),
	}
	scanned, err := in.scan(d, p, &out)
	if err != nil {
		return out, err
	}
	m, err := rx.UsableMedicine(d, in.Medicine)
	if err != nil {
		return out, err
	}
	if in.Pieces == 0 {
		in.Packs = cmp.Or(in.Packs, len(scanned))
	}
	out.Medicine, out.Made = in.Medicine, in.Made
	out.Lot, err = in.lot(d.Now())
	if err != nil {
		return out, err
	}
	for _, known := range scanned {
		if known.Printed.contradicts(out.Batch, out.Expires) {
			return out, known.differs()
		}
		if known.Printed.Expires != "" && !known.Printed.contradicts("", known.booked.Expires) {
			out.Expires = cmp.Or(known.booked.Expires, known.Printed.Expires)
		}
	}
	_, madeErr := time.Parse(time.DateOnly, in.Made)
	switch {
	case in.Pieces < 0 || in.Pieces > maxLotPacks:
		return out, looseOutOfRange()
	case in.Packs+in.Pieces == 0:
		return out, packsOutOfRange("packs")
	case in.Pieces > 0 && !m.Splittable():
		return out, wholePackOnly(m.Generic)
	case in.Pieces > 0 && p.Site != d.Site(): // only the station can count an opened pack
		return out, protocol.Refuse("pieces-elsewhere", "拆零的药请由卫生站自己登记").OnField("pieces")
	case len(scanned) > in.Packs:
		return out, protocol.Refuse("packs-extra", "扫的码比入库的数量多").OnField("codes")
	case len([]rune(out.Supplier)) > maxSupplier:
		return out, protocol.Refuse("supplier-long", "供货单位最多 60 个字").OnField("supplier")
	case len([]rune(out.Document)) > maxSupplier:
		return out, protocol.Refuse("document-long", "单号最多 60 个字").OnField("document")
	case in.Made != "" && (madeErr != nil || in.Made > rx.DayOf(d.Now())):
		return out, protocol.Refuse("made-wrong", "请照药盒写生产日期，不能晚于今天").OnField("made")
	}
	err = out.setCost(&m, in.Cost)
	return out, err
}

func (r *Receipt) setCost(m *chart.Medicine, text string) error {
	if strings.TrimSpace(text) == "" {
		return nil
	}
	cost, ok := care.ParseYuan(text)
	if m.Herb() {
		r.CostPerKg, ok = chart.ParseHerbPrice(text, 1)
		cost = chart.PackCost(0, r.CostPerKg, 1)
	}
	if !ok {
		return protocol.Refuse("cost-wrong", "请按元写进货单价，最多两位小数").OnField("cost")
	}
	r.Cost = &cost
	return nil
}

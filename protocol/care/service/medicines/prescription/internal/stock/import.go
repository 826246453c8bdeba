package stock

import (
	"cmp"
	"math/big"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/codec/drugspec"
	"xiangyi/protocol/codec/normal"
)

// StockRow is the input of prescription.stock-import: one row of a delivery note or of an opening stock sheet.
type StockRow struct {
	Name          string `json:"name"`
	Specification string `json:"specification,omitempty"`
	Maker         string `json:"maker,omitempty"`
	Batch         string `json:"batch"`
	Expires       string `json:"expires"`
	Quantity      string `json:"quantity"`
	Unit          string `json:"unit,omitempty"` // of Quantity and Cost; empty: a pack
	Pieces        string `json:"pieces,omitempty" form:"int"`
	Cost          string `json:"cost,omitempty"` // yuan
	Made          string `json:"made,omitempty" form:"day"`
	Supplier      string `json:"supplier,omitempty"`
	Document      string `json:"document,omitempty"` // the delivery note's number
	Place         string `json:"place,omitempty"`    // name or ID; empty: the user's own
	Codes         string `json:"codes,omitempty"`

	// From the headings, as in 数量（片） and 进价（元/kg）. They come before Unit, which may name the product's pack.
	QuantityUnit string `json:"quantityUnit,omitempty"`
	CostUnit     string `json:"costUnit,omitempty"`

	// How many rows of the file have this batch and document, and how many of those also this quantity and cost. Zero
	// stands for one.
	BatchRows int `json:"batchRows,omitzero"`
	EqualRows int `json:"equalRows,omitzero"`
}

// unnumbered is the document of a batch that a note without a number lists on several rows. It tells their receipts
// from earlier deliveries.
const unnumbered = "无单号"

func stockImport() care.Action {
	a := forms.AdminAction(ActStockImport, "导入库存", care.Everywhere, rx.CounterRoles...)
	return care.Do(a, func(d *care.Deed, in StockRow) error {
		delivery, m, err := in.delivery(d, d.Actor)
		if err != nil {
			return err
		}
		p, err := suppliedPharmacy(d, d.Actor, delivery.Place)
		if err != nil {
			return err
		}
		if err := p.needFirstImport(d, &in, &delivery, m); err != nil {
			return err
		}
		movement, err := p.prepareReceipt(d, &delivery)
		if err != nil {
			return err
		}
		return p.post(d, d.NewID(), movement)
	})
}

// delivery is the row as somebody would enter it in the form.
func (in *StockRow) delivery(r protocol.Reader, who care.Actor) (out StockDelivery, m *chart.Medicine, err error) {
	out = StockDelivery{Made: in.Made, Supplier: in.Supplier, Codes: in.Codes, Document: in.Document}
	if in.Document == "" && in.BatchRows > 1 {
		out.Document = unnumbered
	}
	out.Place, err = in.place(r, who)
	if err != nil {
		return out, nil, err
	}
	found, _, err := in.product(r)
	if err != nil {
		return out, nil, err
	}
	m, out.Medicine, out.Batch, out.Expires = &found.Value, found.Ref.ID, in.Batch, in.Expires
	number, unit := splitUnit(in.Quantity)
	if unit != "" && in.Unit != "" && unit != normal.Text(in.Unit) {
		return out, nil, protocol.Refuse("unit-unclear", "数量里的单位和“单位”一列不一致").OnField("quantity")
	}
	each, err := in.piecesPerUnit(m, cmp.Or(unit, in.QuantityUnit, normal.Text(in.Unit)))
	if no, refused := protocol.AsRefusal(err); refused && unit+in.QuantityUnit != "" {
		return out, nil, no.OnField("quantity")
	}
	if err != nil {
		return out, nil, err
	}
	loose, _, ok := forms.CountAt([]string{in.Pieces}, 0)
	if !ok {
		return out, nil, looseOutOfRange()
	}
	if count, err := normal.Int(number); err == nil { // its comma groups thousands
		number = strconv.FormatInt(count, 10)
	}
	perPack := max(m.Pack, 1)
	pieces, ok := scaleNumber(number, each, 1)
	if !ok || !pieces.IsInt() || pieces.Cmp(big.NewRat(maxLotPacks*int64(perPack), 1)) > 0 || pieces.Sign()+loose == 0 {
		return out, nil, protocol.Refuse("quantity-wrong", "数量要大于 0，折成最小单位是整数，最多 100000 个包装").OnField("quantity")
	}
	n := int(pieces.Num().Int64())
	out.Packs, out.Pieces = n/perPack, n%perPack+loose
	out.Cost, err = in.packCost(m, cmp.Or(in.CostUnit, normal.Text(in.Unit), unit, in.QuantityUnit))
	return out, m, err
}

// product also takes unknown words in brackets for a brand, and reports that it did, so that the preview asks.
func (in *StockRow) product(r protocol.Reader) (found care.Found[chart.Medicine], unknownBrand bool, err error) {
	found, err = in.listedProduct(r)
	plain := *in
	plain.Name = bracketedBrand.ReplaceAllString(in.Name, "")
	if no, refused := protocol.AsRefusal(err); !refused || no.Field != "name" || plain.Name == in.Name {
		return found, false, err
	}
	found, err = plain.listedProduct(r)
	return found, true, err
}

// listedProduct also finds a vial that the catalogue lists singly, and the row by the wholesaler's box: 1g*10支.
func (in *StockRow) listedProduct(r protocol.Reader) (care.Found[chart.Medicine], error) {
	found, err := chart.FindProduct(r, in.Name, in.Specification, in.Maker)
	no, refused := protocol.AsRefusal(err)
	spec := drugspec.Parse(in.Specification)
	boxUnknown := refused && no.Code == "product-unknown" && spec.Count > 1 && spec.Strength != ""
	if !boxUnknown {
		return found, err
	}
	single, err := chart.FindProduct(r, in.Name, spec.Strength+"*1", in.Maker)
	if _, refused := protocol.AsRefusal(err); refused {
		return found, no
	}
	if err != nil {
		return found, err
	}
	if !singleVial(&single.Value) {
		return found, no
	}
	return single, nil
}

func singleVial(m *chart.Medicine) bool { return m.Pack == 1 && m.Injectable() }

// packCost converts the cost of a unit to that of a pack, or of a herb's kilogram, rounded to the fen.
func (in *StockRow) packCost(m *chart.Medicine, unit string) (string, error) {
	text := strings.Trim(strings.TrimSuffix(normal.Text(in.Cost), "元"), "¥￥ ")
	if text == "" || m.Herb() && strings.Contains(text, "/") {
		return text, nil
	}
	pieces, err := in.piecesPerUnit(m, unit)
	if err != nil {
		return "", err
	}
	per, suffix := max(m.Pack, 1), ""
	if m.Herb() {
		per, suffix = 1000, "/kg"
	}
	yuan, ok := scaleNumber(text, per, pieces)
	if !ok {
		return "", protocol.Refuse("cost-wrong", "进价请按元写，例如 12.50").OnField("cost")
	}
	return yuan.FloatString(2) + suffix, nil
}

// scaleNumber multiplies a number that is not negative by a fraction.
func scaleNumber(text string, times, over int) (*big.Rat, bool) {
	number, err := normal.Number(text)
	if err != nil {
		return nil, false
	}
	n, ok := new(big.Rat).SetString(number)
	if !ok || n.Sign() < 0 {
		return nil, false
	}
	return n.Mul(n, big.NewRat(int64(times), int64(over))), true
}

// splitUnit cuts 20盒 into number and unit.
func splitUnit(text string) (number, unit string) {
	text = normal.Text(text)
	unit = strings.TrimLeft(text, "0123456789.,+- ")
	return strings.TrimSuffix(text, unit), unit
}

// piecesPerUnit refuses cartons, and blisters whose size the row does not give.
func (in *StockRow) piecesPerUnit(m *chart.Medicine, unit string) (int, error) {
	inner := drugspec.PiecesIn(in.Specification, unit)
	// A catalogue lists a vial singly, and a wholesaler's box may hold ten.
	perBox := drugspec.Parse(in.Specification).Count
	boxOfUnknownSize := unit == "盒" && singleVial(m) && perBox == 0
	boxOfVials := singleVial(m) && perBox > 1
	sachet := strings.NewReplacer("包", "袋")
	grams, isWeight := chart.HerbGrams(unit)
	holdsContainers := m.Pack > 1 && chart.IsContainer(m.Piece)
	switch {
	case m.Herb() && isWeight:
		return grams, nil
	case m.Herb():
		return 0, protocol.Refuse("unit-unclear", "饮片请写明单位：克或千克").OnField("unit")
	case inner > 0:
		return inner, nil
	case boxOfUnknownSize:
		return 0, protocol.Refuse("unit-unclear", "看不出一盒有几%s，请按%s写数量和进价", m.Piece, m.Piece).OnField("unit")
	case boxOfVials && unit == "盒":
		return perBox, nil
	case boxOfVials && unit == "": // the row may count either
	case unit == "" || unit == "盒" || unit == m.PackUnit || chart.IsContainer(unit) && !holdsContainers:
		return max(m.Pack, 1), nil
	case sachet.Replace(unit) == sachet.Replace(m.Piece):
		return 1, nil
	}
	outer := m.PackedIn()
	if m.Pack <= 1 {
		outer = "盒" // the wholesaler's
	}
	return 0, protocol.Refuse("unit-unclear", "单位请写“%s”或“%s”", outer, m.Piece).OnField("unit")
}

func (in *StockRow) place(r protocol.Reader, who care.Actor) (care.ID, error) {
	if in.Place == "" {
		return Employer(r, who.ID)
	}
	places, err := care.All(r, care.OrganisationKind, care.AllOrganisations)
	if err != nil {
		return "", err
	}
	name := chart.ProductKey(in.Place)
	places = slices.DeleteFunc(places, func(f care.Found[care.Organisation]) bool {
		return string(f.Ref.ID) != name && chart.ProductKey(f.Value.Name) != name
	})
	if len(places) != 1 {
		return "", protocol.Refuse("no-place", "认不出是哪家药房，请写机构的全称或编号").OnField("place")
	}
	return places[0].Ref.ID, nil
}

// needFirstImport lets a corrected file be imported again without doubling the rows that were right the first time.
// A delivery note books a batch at most as often as the file lists it. The refusal of a row that is booked just as it
// stands names no field, and the import shows that row as done.
func (p Pharmacy) needFirstImport(d *care.Deed, row *StockRow, in *StockDelivery, m *chart.Medicine) error {
	before, err := p.bookedBefore(d, in, m, row.listing())
	if err != nil {
		return err
	}
	if before.likeness == sameRow {
		if err := p.needUnchanged(d, in, before.receipts); err != nil {
			return err
		}
	}
	const askNumber = "这个批号已经入过库。是另一次到货的，请填上它的单号"
	document := BatchNumber(in.Document)
	switch numbered := row.Document != ""; {
	case before.likeness == sameRow && numbered:
		return protocol.Refuse("batch-imported", "已按单号 %s 入库", document)
	case before.likeness == sameRow:
		return protocol.Refuse("batch-imported", askNumber)
	case before.likeness == sameNote && numbered:
		return protocol.Refuse("batch-imported", "已按单号 %s 入库，但数量或进价不同。入错的请先冲销", document).OnField("batch")
	case before.likeness == sameNote, before.likeness == lacksNumber:
		return protocol.Refuse("batch-imported", askNumber).OnField("batch")
	}
	return nil // the preview has asked about lackedNumber
}

func (in *StockRow) listing() listing { return listing{batch: in.BatchRows, equal: in.EqualRows} }

// needUnchanged refuses a booked row whose other cells agree with none of its possible receipts.
func (p Pharmacy) needUnchanged(d *care.Deed, in *StockDelivery, booked []Receipt) error {
	now, err := in.receipt(d, p)
	if err != nil {
		return err
	}
	var field string
	for _, was := range booked {
		switch {
		case was.Expires != now.Expires:
			field = "expires"
		case was.Made != now.Made:
			field = "made"
		case was.Supplier != now.Supplier:
			field = "supplier"
		case !slices.Equal(was.Codes, now.Codes):
			field = "codes"
		default:
			return nil
		}
	}
	return protocol.Refuse("batch-imported", "这一行已经入库，但这一格和当时登记的不同。入错的请先冲销；是另一次到货的，请填上它的单号").OnField(field)
}

// stockPreview shows the place, product and quantity that a row would book.
func stockPreview() care.View {
	v := care.View{Name: "prescription.preview-stock", Roles: rx.CounterRoles, Purpose: care.ForOperations}
	return care.Show(v, func(l *care.Look, in StockRow) (out chart.RowPreview, err error) {
		delivery, m, err := in.delivery(l, l.Actor)
		if err != nil {
			return out, err
		}
		p, err := reachedPharmacy(l, delivery.Place)
		if err != nil {
			return out, err
		}
		lot, err := delivery.lot(l.Now())
		if err != nil {
			return out, err
		}
		quantity := strconv.Itoa(lot.Packs)
		if m.Pack > 1 {
			quantity += "×" + strconv.Itoa(m.Pack)
		}
		if delivery.Pieces > 0 {
			quantity += " + " + strconv.Itoa(delivery.Pieces)
		}
		out.Reading = []string{p.Name, m.Generic + " " + m.Strength, lot.Batch, lot.Expires, quantity + " " + m.Piece}
		if delivery.Cost != "" {
			out.Reading = append(out.Reading, "¥"+delivery.Cost)
		}
		if in.Document == "" && in.EqualRows > 1 {
			out.Doubt = protocol.Refuse("unsure", "有几行完全相同。确实是几份货的，每行都勾选").OnField("batch")
		}
		before, err := p.bookedBefore(l, &delivery, m, in.listing())
		if err != nil {
			return out, forms.UnlessRefusal(err) // the action reports it for this row alone
		}
		if before.likeness == lackedNumber {
			out.Doubt = protocol.Refuse("unsure", "这个批号入过库，当时没有写单号。确实是另一次到货的，请勾选").OnField("batch")
		}
		out.Doubt, err = in.withBrandDoubt(l, out.Doubt)
		return out, err
	})
}

// withBrandDoubt names both questions if the row has another, since one tick answers for a row.
func (in *StockRow) withBrandDoubt(r protocol.Reader, repeated *protocol.Refusal) (*protocol.Refusal, error) {
	_, unknownBrand, err := in.product(r)
	switch {
	case !unknownBrand:
		return repeated, err
	case repeated != nil:
		return protocol.Refuse("unsure", "目录里没有括号中的名称，这一行也可能重复入库。两项都核对无误的，请勾选").OnField("name"), err
	}
	return protocol.Refuse("unsure", "目录里没有括号中的名称。确实是同一产品的商品名的，请勾选").OnField("name"), err
}

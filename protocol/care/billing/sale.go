package billing

import (
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// Kinds of what is sold over a counter. The prescription service owns them.
const (
	KindBill protocol.Kind = "bill"
	KindSale protocol.Kind = "sale"
)

// LineType says what a BillLine charges for.
type LineType string

// The types.
const (
	LineVisitFee  LineType = "fee" // 一般诊疗费
	LineMedicine  LineType = "medicine"
	LineHerb      LineType = "herb" // 饮片
	LineTreatment LineType = "treatment"
	LineMaterial  LineType = "material"
)

// serviceUnits are those in which price lists count work. Whatever is counted otherwise is a material.
var serviceUnits = []string{"", "次", "日", "天", "组", "小时", "部位", "穴位", "项", "例", "人次", "疗程"}

// LineType tells a treatment from a material by its type, or else by its unit.
func (p *Price) LineType() LineType {
	if strings.HasPrefix(p.Type, string(LineMaterial)) {
		return LineMaterial
	}
	if p.Type != "" || slices.Contains(serviceUnits, p.Unit) {
		return LineTreatment
	}
	return LineMaterial
}

// BillLine is one thing sold or returned. Quantities and amounts are never negative.
type BillLine struct {
	Key      string   `json:"key"` // unique within its sale
	Type     LineType `json:"type"`
	Code     string   `json:"code"` // the medicine's ID, or the code in the place's price list
	Name     string   `json:"name"`
	Unit     string   `json:"unit,omitempty"`
	Price    care.Fen `json:"price"`            // of one unit; of a medicine, one pack
	PerKg    care.Fen `json:"perKg,omitzero"`   // of a herb whose unit, a gram, costs a fraction of a fen
	Quantity int      `json:"quantity"`         // whole units
	Pieces   int      `json:"pieces,omitzero"`  // loose pieces of a split pack, on top of Quantity
	PerPack  int      `json:"perPack,omitzero"` // pieces in a pack; zero: it cannot be split
	Piece    string   `json:"piece,omitempty"`  // 片, 支
	Fen      care.Fen `json:"fen"`              // of the whole line

	Lots  []SoldLot   `json:"lots,omitempty"`  // empty if the place keeps no stock of it
	Codes []TraceCode `json:"codes,omitempty"` // the packs that were scanned

	// Sources say what made a fee due, unit by unit, as FHIR's ChargeItem.service does: the visit, a dose, a skin test or
	// an ordered item. The last one also stands for any further units. A line may name none.
	Sources []string `json:"sources,omitempty"`
}

// SoldLot is the part of a line that one batch supplied.
type SoldLot struct {
	Batch   string `json:"batch"`
	Expires string `json:"expires,omitempty"` // yyyy-mm-dd
	Made    string `json:"made,omitempty"`    // likewise, if a receipt states it
	Packs   int    `json:"packs"`
	Pieces  int    `json:"pieces,omitzero"`
}

// TraceCode is a pack's traceability code (药品追溯码).
type TraceCode struct {
	Code   string `json:"code"`
	Pieces int    `json:"pieces,omitzero"` // taken from a split pack; zero: the whole pack
	Batch  string `json:"batch,omitempty"` // empty: not recorded
}

// Cost prices whole units and loose pieces, the latter rounded to the nearest fen.
func (l *BillLine) Cost(quantity, pieces int) care.Fen {
	per := care.Fen(max(l.PerPack, 1))
	return chart.PackCost(l.Price, l.PerKg, quantity) + (l.Price*care.Fen(pieces)+per/2)/per
}

// Takings splits an amount by how it was settled at the counter. Returns count negatively.
type Takings struct {
	Cash      care.Fen `json:"cash,omitzero"`
	QR        care.Fen `json:"qr,omitzero"`        // the place's own payment code
	Terminal  care.Fen `json:"terminal,omitzero"`  // settled on the insurer's own terminal
	Insurance care.Fen `json:"insurance,omitzero"` // left for settlement with the insurer
	Online    care.Fen `json:"online,omitzero"`    // paid beforehand, or refunded by a provider
	Debt      care.Fen `json:"debt,omitzero"`
	Free      care.Fen `json:"free,omitzero"`
}

// Plus adds two splits.
func (t Takings) Plus(o Takings) Takings {
	return Takings{
		t.Cash + o.Cash, t.QR + o.QR, t.Terminal + o.Terminal, t.Insurance + o.Insurance,
		t.Online + o.Online, t.Debt + o.Debt, t.Free + o.Free,
	}
}

// Revenue is the sum without what was given free.
func (t Takings) Revenue() care.Fen {
	return t.Cash + t.QR + t.Terminal + t.Insurance + t.Online + t.Debt
}

// Sale is one hand-over at a counter, or one return. A return's ID is ReturnID. Its amounts never change: only an
// Advance is rewritten, once, to add its hand-out and batches or to end it.
type Sale struct {
	Person       care.ID       `json:"person"`
	Visit        care.ID       `json:"visit,omitempty"` // the note; empty at a station that has only the dispensing sheet
	Prescription care.ID       `json:"prescription,omitempty"`
	Handout      care.ID       `json:"handout,omitempty"`
	Order        care.ID       `json:"order"`        // that takes its money
	Of           care.ID       `json:"of,omitempty"` // set on a return: the sale that it reverses, whose Keys its lines have
	Place        care.ID       `json:"place"`
	Site         protocol.Site `json:"site"`
	By           care.ID       `json:"by"`
	At           time.Time     `json:"at"`
	Lines        []BillLine    `json:"lines"`
	Paid         string        `json:"paid"` // the method chosen at the counter, such as SoldInsurance
	Takings      Takings       `json:"takings"`
	Authorised   bool          `json:"authorised,omitzero"`  // the resident let the station settle with the insurer later
	Why          string        `json:"why,omitempty"`        // of a return
	Offset       care.Fen      `json:"offset,omitzero"`      // the part of Order.Waived that it replaces
	Discount     care.Fen      `json:"discount,omitzero"`    // the part of Offset that finance staff granted as a discount
	NoGoods      bool          `json:"noGoods,omitzero"`     // of a return: the patient keeps the goods
	Waived       []string      `json:"waived,omitempty"`     // fees that the cashier removed: a code, a space and a source
	Advance      bool          `json:"advance,omitzero"`     // indexed: its medicines are charged, and not handed out yet
	SelfService  bool          `json:"selfService,omitzero"` // the patient asked for this advance; By is the visit's doctor
	Rest         protocol.Rest `json:",unknown"`
}

var (
	SaleKind = care.Declare[Sale](KindSale, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Subject: "person", Edits: care.EditedWhole, Decider: care.Pharmacist})
	AllSales       = SaleKind.Index(protocol.Index{Name: "all", Time: "at"})
	SalesByPerson  = SaleKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
	SalesByAdvance = SaleKind.Index(protocol.Index{Name: "advance", Fields: []string{"advance"}, Time: "at"})
)

// The values of Sale.Paid.
const (
	SoldCash      = "cash"
	SoldQR        = "qr"
	SoldInsurance = "insurance" // the order stays payable, less any cash deposit
	SoldTerminal  = "terminal"
	SoldOnAccount = "account" // a debt, less any cash
	SoldFree      = "free"
	SoldPrepaid   = "prepaid"
)

// ReturnID names the nth return of a sale, from 1.
func ReturnID(sale care.ID, n int) care.ID { return sale + ".r" + care.ID(strconv.Itoa(n)) }

// Total is the price of the lines.
func (s *Sale) Total() (sum care.Fen) {
	for i := range s.Lines {
		sum += s.Lines[i].Fen
	}
	return sum
}

// NetSale is a sale with its returns.
type NetSale struct {
	Sale
	ID      care.ID
	Returns []Sale
	Kept    []BillLine // Lines in their order, less the returned quantities and amounts; without lots and codes
}

// ReadSale reads a sale and its returns by name.
func ReadSale(r protocol.Reader, id care.ID) (out NetSale, err error) {
	out.ID = id
	if out.Sale, _, err = care.Read(r, SaleKind, id); err != nil {
		return out, err
	}
	for _, l := range out.Lines {
		l.Lots, l.Codes = nil, nil
		out.Kept = append(out.Kept, l)
	}
	for {
		back, err := care.ReadOrNone(r, SaleKind, ReturnID(id, len(out.Returns)+1))
		if err != nil || back.Of == "" {
			return out, err
		}
		out.Returns = append(out.Returns, back)
		for _, l := range back.Lines {
			if i := slices.IndexFunc(out.Kept, func(k BillLine) bool { return k.Key == l.Key }); i >= 0 {
				k := &out.Kept[i]
				k.Quantity, k.Pieces, k.Fen = k.Quantity-l.Quantity, k.Pieces-l.Pieces, k.Fen-l.Fen
				for k.Pieces < 0 && k.PerPack > 0 { // the return opened a pack
					k.Quantity, k.Pieces = k.Quantity-1, k.Pieces+k.PerPack
				}
			}
		}
	}
}

// Items lists what is still charged.
func (s *NetSale) Items() (out []ChargeItem) {
	for _, l := range s.Kept {
		if l.Quantity+l.Pieces > 0 && s.Paid != SoldFree {
			out = append(out, ChargeItem{
				Code: l.Code, Name: l.Name, Quantity: l.Quantity, Fen: l.Fen, Type: l.Type, Pieces: l.Pieces, PerPack: l.PerPack,
			})
		}
	}
	return out
}

// Bill lists the sales of one visit. Only the visit's site writes it. ID: the note's.
// Each further order of the VisitAccount has a Bill of its own too, which prices that order.
type Bill struct {
	Person care.ID       `json:"person"`
	Place  care.ID       `json:"place"`
	Site   protocol.Site `json:"site"`
	At     time.Time     `json:"at"`
	Sales  []care.ID     `json:"sales"`
	Fen    care.Fen      `json:"fen"`             // their revenue, less returns
	Visit  care.ID       `json:"visit,omitempty"` // set on the Bill of a further order
	Rest   protocol.Rest `json:",unknown"`
}

var (
	BillKind = care.Declare[Bill](KindBill, protocol.ClassPersonal, protocol.RetainClinical,
		care.Kind{Edits: care.EditedWhole, Decider: care.Pharmacist})
	BillsByPerson = BillKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
)

// SalesOf reads the sales of a visit, oldest first. It has none before its first checkout.
func SalesOf(r protocol.Reader, visit care.ID) (out []NetSale, err error) {
	bill, err := care.ReadOrNone(r, BillKind, visit)
	if err != nil {
		return nil, err
	}
	for _, id := range bill.Sales {
		s, err := ReadSale(r, id)
		if errors.Is(err, protocol.ErrNotFound) {
			continue // destroyed under the retention rules
		}
		if err != nil {
			return nil, err
		}
		out = append(out, s)
	}
	return out, nil
}

// AfterSale runs in the transaction of each sale and return, after its cash is booked in v. It may refuse.
type AfterSale func(d *care.Deed, id care.ID, s *Sale, v *Invoice) error

func (AfterSale) IsContribution() {}

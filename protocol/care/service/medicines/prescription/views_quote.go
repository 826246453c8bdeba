package prescription

import (
	"fmt"
	"net/url"
	"strconv"
	"strings"

	"github.com/go-json-experiment/json"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

// stockAt is the number of packs at a station that last for a course. It is empty in the county, and for a medicine
// that was never booked in.
func stockAt(r protocol.Reader, site protocol.Site, medicine care.ID, days int) (text string, packs int, err error) {
	if site == protocol.County || site == "" {
		return "", 0, nil
	}
	here, err := stock.PharmacyAt(r, site)
	if err != nil {
		return "", 0, err
	}
	lots, tracked, err := here.Lots(r, medicine)
	if err != nil || !tracked {
		return "", 0, err
	}
	for _, l := range lots {
		if stock.Outlasts(l, r.Now(), max(days, 1)) {
			packs += l.Packs
		}
	}
	return strconv.Itoa(packs), packs, nil
}

type quoteInput struct {
	Medicine string           `json:"medicine,omitempty"` // its label
	Dose     protocol.Decimal `json:"dose,omitempty"`
	Often    string           `json:"often,omitempty"`
	Days     int              `json:"days,omitzero"`
	Packs    int              `json:"packs,omitzero"`             // of a renewed line
	Quantity string           `json:"quantity,omitempty"`         // as in Entry
	Weight   protocol.Decimal `json:"weight,omitempty" form:"kg"` // of a child
	Route    string           `json:"route,omitempty"`            // a code, RouteDrip or RoutePush
	Group    int              `json:"group,omitzero"`             // lines of one group are given together
	Heed     string           `json:"heed,omitempty"`             // as in Entry
	SkinTest bool             `json:"skinTest,omitzero"`          // as in Entry
	Allergic bool             `json:"allergic,omitzero"`          // a serious allergy alert rules its skin test out

	DoseText string `json:"doseText,omitempty" form:"words=dose"` // as in Entry

	Herbs string `json:"herbs,omitempty"` // a whole formula, for Days 剂, in place of Medicine

	orderInput // in place of Medicine: the whole order, whose formula is Herbs
}

// lineQuote is what the visit page shows beside a line that is being typed. Packs is zero while it cannot be priced.
type lineQuote struct {
	Unit     string   `json:"unit"`
	Packs    int      `json:"packs"`
	Fen      care.Fen `json:"fen"`
	Stock    string   `json:"stock"`
	Short    bool     `json:"short"`
	SkinTest bool     `json:"skinTest"`
	MayTest  bool     `json:"mayTest,omitzero"`  // the page offers the tick for a skin test
	SelfPaid bool     `json:"selfPaid,omitzero"` // it has no national insurance code
	Amounts  string   `json:"amounts"`           // 7 ml · 10 mg/kg

	PackUnit string `json:"packUnit,omitempty"` // zh-CN
	Fluid    bool   `json:"fluid,omitzero"`     // what a bag's other medicines are added to
	Split    string `json:"split,omitempty"`    // the quantity with its units, if it splits a pack

	Count     int    `json:"count,omitzero"`      // the quantity that an empty box gives
	CountUnit string `json:"countUnit,omitempty"` // zh-CN: the unit of Count, and of a bare number in the box

	Herbs   []quotedHerb `json:"herbs,omitempty"`
	Problem string       `json:"problem,omitempty"` // zh-CN: why the formula cannot be read
}

type quotedHerb struct {
	Name    string           `json:"name"`
	Grams   protocol.Decimal `json:"grams"`
	Prepare string           `json:"prepare"`
	Stock   string           `json:"stock"`
	Short   bool             `json:"short"`
	Fen     care.Fen         `json:"fen"`
}

// QuoteView prices one line of the visit page or its whole order, as saving it would. It reads no patient's record.
func QuoteView(name protocol.ActionName) care.View {
	v := care.View{Name: name, Roles: care.Clinicians, Purpose: care.ForCare}
	return care.Show(v, func(l *care.Look, in quoteInput) (care.File, error) {
		var answer any
		var err error
		if in.Order {
			answer, err = in.quoteOrder(l)
		} else {
			answer, err = in.quote(l)
		}
		if _, refused := protocol.AsRefusal(err); err != nil && !refused { // saving words the refusal
			return care.File{}, err
		}
		data, err := json.Marshal(answer)
		return care.File{Name: "quote.json", Type: "application/json", Data: data}, err
	})
}

// line is the line that saving the typed values would write.
func (in *quoteInput) line(id care.ID, m chart.Medicine) (chart.PrescriptionLine, error) {
	e := Entry{packs: max(in.Packs, 0), Quantity: in.Quantity, Group: in.Group, DoseText: in.DoseText, Heed: in.Heed}
	e.Dosage = chart.Dosage{Medicine: id, Dose: in.Dose, Route: routeCode(in.Route), Often: in.Often, Days: min(in.Days, rx.MaxDays)}
	e.SkinTest = in.SkinTest
	if in.Route == rx.RouteDrip {
		e.Rate = rx.AnyRate
	}
	return lineOfEntry(&e, &m)
}

func (in *quoteInput) quote(r counter.Session) (q lineQuote, _ error) {
	if in.Herbs != "" {
		return in.quoteFormula(r)
	}
	id, err := forms.MedicineNamed(r, in.Medicine)
	if err != nil {
		return q, err
	}
	m, err := rx.UsableMedicine(r, id)
	if err != nil {
		return q, err
	}
	route := routeCode(in.Route)
	tested := m.Controlled().SkinTest || rx.OrdersSkinTest(route, in.Heed)
	q.Unit, q.SkinTest = m.Unit, tested && !in.Allergic
	use, err := chart.MedicineUse(r, &chart.MedicationStatement{Dosage: chart.Dosage{Medicine: id, Route: route}})
	if err != nil {
		return q, err
	}
	q.PackUnit, q.Fluid = rx.PackUnit(&m), m.Form == rx.InfusionBag || use.Solvent() // imports file saline as an injection
	diluent := q.Fluid && m.Controlled().Antibiotic == ""
	q.MayTest = !tested && !in.Allergic && rx.Injected(route) && !diluent
	priced := billing.BillLine{Type: billing.LineMedicine, Code: string(id), Quantity: 1, Fen: m.Fen}
	place, _, err := care.OrganisationAt(r, r.Site())
	if err != nil {
		return q, err
	}
	claim, err := billing.CheckClaim(r, r.Roster(), billing.ClaimDraft{Place: place, Lines: []billing.BillLine{priced}})
	if err != nil {
		return q, err
	}
	q.SelfPaid = len(claim.SelfPaid) > 0
	if q.Stock, _, err = stockAt(r, r.Site(), id, in.Days); err != nil {
		return q, err
	}
	line, err := in.line(id, m)
	computed := rx.ComputedLine(&m, line.Dosage)
	q.Count, q.CountUnit = countedQuantity(&computed, &m)
	rows := []rx.Row{rx.RowOf(&line)}
	kg, _ := in.Weight.Float()
	rx.AddDosePerKg(rows, max(kg, 0))
	q.Amounts = rows[0].Equivalent
	if converted := in.DoseText != "" && line.Dose != "" && !line.Unmeasured; converted {
		q.Amounts = "= " + rx.DoseWords(&line, &m)
	}
	if rows[0].PerKg != "" {
		q.Amounts = strings.TrimPrefix(q.Amounts+" · "+rows[0].PerKg+" mg/kg", " · ")
	}
	if err != nil {
		return q, err
	}
	q.Packs, q.Fen = line.Packs, rx.LineFee(&line)
	if line.Pieces > 0 {
		q.Split = rx.QuantityWords(&line)
	}
	if q.Stock == "" {
		return q, nil
	}
	shelf, err := stock.Pharmacy{ID: place, Site: r.Site()}.Shelf(r, id)
	if err != nil {
		return q, err
	}
	q.Short = shelf.Lacks(r.Now(), &line, 0)
	return q, nil
}

// quoteFormula prices one 剂 until the form says how many.
func (in *quoteInput) quoteFormula(r protocol.Reader) (q lineQuote, _ error) {
	lines, err := in.herbs(r)
	if no, refused := protocol.AsRefusal(err); refused {
		q.Problem = fmt.Sprintf(no.Words, no.Args...)
	}
	if err != nil {
		return q, err
	}
	for _, l := range lines {
		text, stock, err := stockAt(r, r.Site(), l.Medicine, l.Days)
		if err != nil {
			return q, err
		}
		short := text != "" && stock < l.Packs
		q.Herbs = append(q.Herbs, quotedHerb{rx.HerbName(l.Name), l.Dose, l.Prepare, text, short, rx.LineFee(&l)})
	}
	if q.Fen = rx.FeeOf((&chart.Prescription{Lines: lines})); len(lines) > 0 && lines[0].Days == in.Days {
		q.Packs = in.Days
	}
	return q, nil
}

func (in *quoteInput) herbs(r protocol.Reader) ([]chart.PrescriptionLine, error) {
	if len([]rune(in.Herbs)) > maxHerbText {
		return nil, nil
	}
	f := newFormula()
	f.Doses = min(max(in.Days, 1), mostDoses)
	return readHerbs(r, f, in.Herbs)
}

// Proposal is a line that the doctor can take over, with its values for the visit page's fields.
type Proposal struct {
	rx.Row
	Values string // encoded as a query; empty if the medicine can no longer be prescribed
}

// Propose words a saved line for the visit page, under the medicine's present name. unit is the one that the dose was
// written in: a line whose unit has changed since is not offered.
func Propose(r protocol.Reader, d chart.Dosage, unit string, group, rate int) (Proposal, error) {
	label, m, err := forms.MedicineLabel(r, d.Medicine)
	line := rx.NewLine(&m, d)
	line.Unit, line.Group, line.Rate = unit, group, rate
	p := Proposal{Row: rx.RowOf(&line)}
	if err != nil || label == "" || !m.Usable(care.Midnight(r)) || m.Unit != unit {
		return p, err
	}
	v := url.Values{
		"medicine": {label}, "dose": {typedDose(&d)}, "route": {d.Route}, "often": {d.FrequencyChoice()}, "days": {strconv.Itoa(d.Days)},
	}
	for name, n := range map[string]int{"group": group, "rate": rate} {
		if n > 0 {
			v.Set(name, strconv.Itoa(n))
		}
	}
	p.Values = v.Encode()
	return p, nil
}

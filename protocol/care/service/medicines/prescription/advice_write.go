package prescription

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/handover"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
	"xiangyi/protocol/codec/normal"
)

// maxAdvised is the rows of the county's form. Advice is no prescription, and a discharge often has over five medicines.
const maxAdvised = 2 * rx.MaxLines

// adviceInput is what the order form has in a handover.
type adviceInput struct {
	Advises bool             `json:"advises,omitzero"` // the county writes advice, and prescribes nothing
	More    map[string]Entry `json:"more,omitempty"`   // its rows from the sixth on, by number
	Adopts  care.ID          `json:"adopts,omitempty"` // the advice from which the village's form was filled
}

// advisedRow is the nth row, from zero, with the prefix of its fields.
func (o *Order) advisedRow(n int) (Entry, string) {
	number := strconv.Itoa(n + 1)
	if n < rx.MaxLines {
		return o.entries()[n], number + "."
	}
	return o.More[number], "more." + number + "."
}

// advisedLines reads the rows that are complete. listed are those whose medicine is in the catalogue.
func (o *Order) advisedLines(r protocol.Reader) (listed []chart.PrescriptionLine, all []summary.Statement, _ error) {
	var errs []error
	for n := range maxAdvised {
		e, prefix := o.advisedRow(n)
		if e.blank() {
			continue
		}
		openEnded := e.Days == 0 && !rx.SingleDose(e.Often)
		e.Days = cmp.Or(e.Days, usualLongDays)
		var p chart.Prescription
		var t chart.MedicationStatement
		err := addEntry(r, &p, e, nil)
		if err == nil {
			t.Dosage = p.Lines[0].Dosage
		} else if no, refused := protocol.AsRefusal(err); refused && no.Code == "medicine-missing" {
			t, err = e.outside(r, err)
		}
		if err != nil {
			errs = append(errs, care.InField(prefix, err))
			if t.Name == "" { // one outside the catalogue goes on, so that its days are refused with the rest
				continue
			}
		}
		s, err := chart.MedicineUse(r, &t)
		if err != nil {
			return nil, nil, err
		}
		s.Detail, s.Until = e.instructions(), rx.DayOf(r.Now().AddDate(0, 0, max(t.Days-1, 0)))
		lasting, err := forChronicUse(r, s.Name, s.Order)
		if err != nil {
			return nil, nil, err
		}
		if s.Order.LongTerm = openEnded; openEnded {
			s.Until = ""
		}
		if openEnded && !lasting && !strings.HasPrefix(s.Detail, "长期") {
			errs = append(errs, protocol.Refuse("days-wrong", "请写用几天；要一直用的，在用药嘱托里写“长期”").OnField(prefix+"days"))
		}
		listed, all = append(listed, p.Lines...), append(all, s)
	}
	return listed, all, care.JoinRefusals(errs...)
}

// forChronicUse reports whether even a week's supply of a medicine would begin a long-term use.
func forChronicUse(r protocol.Reader, name string, o summary.Order) (bool, error) {
	o.Days, o.AsNeeded = rx.UsualDays, false
	use, err := chart.MedicineUse(r, &chart.MedicationStatement{Dosage: chart.DosageOf(o), Name: name})
	return use.Order.LongTerm, err
}

// instructions words what a row says beyond its order.
func (in Entry) instructions() string {
	words := strings.Fields(in.Heed)
	if in.Group > 0 {
		words = append(words, fmt.Sprintf("第 %d 组", in.Group))
	}
	if in.Rate > 0 {
		words = append(words, fmt.Sprintf("每分钟 %d 滴", in.Rate))
	}
	if in.SkinTest {
		words = append(words, "先做皮试")
	}
	return strings.Join(words, " ")
}

// outside gives unchosen back if the search finds the name, since a product is checked better than a name.
func (in Entry) outside(r protocol.Reader, unchosen error) (t chart.MedicationStatement, _ error) {
	t.Name, t.Amount = normal.Text(string(in.Medicine)), normal.Text(in.DoseText)
	found, err := chart.MatchMedicines(r, t.Name)
	if err != nil {
		return t, err
	}
	if len(found) > 0 || t.Name == "" || len([]rune(t.Name)) > mostHeed {
		return chart.MedicationStatement{}, unchosen
	}
	var noUnit error
	if t.Amount == "" {
		noUnit = protocol.Refuse("dose-unit", "目录外的药，剂量请带单位，例如 90mg").OnField("dose")
		in.Dose = "1" // so that the other fields are checked
	}
	t.Dosage, _ = in.Choose()
	t.Medicine = ""
	return t, care.JoinRefusals(noUnit, in.errors())
}

// Advise reads the order as the lines of a handover, with the reason that answers its alerts.
func (o Order) Advise(d *care.Deed, person care.ID) (lines []handover.Line, reason string, _ error) {
	decided, decisionsErr := o.resolve(d, d.Actor, person)
	_, started, rowsErr := o.advisedLines(d)
	terms := chart.PrescriptionTerms{Where: Here, Valid: 1, Why: o.Why} // only the reason applies
	weightErr := o.checkWeight(d, person, o.Weight, "")
	if err := care.JoinRefusals(decisionsErr, rowsErr, Settled{PrescriptionTerms: terms}.Check(), weightErr); err != nil {
		return nil, "", care.InField(forms.OrderField, err)
	}
	for _, c := range decided {
		lines = append(lines, adviceLine(handover.Change, &c.Statement))
	}
	for i := range started {
		s := &started[i]
		if slices.ContainsFunc(lines, func(l handover.Line) bool { return l.Name == s.Name && l.Order.Medicine == s.Order.Medicine }) {
			return nil, "", care.InField(forms.OrderField, contradiction(s.Name))
		}
		line := adviceLine(handover.Start, s)
		var err error
		if line.Stocked, err = hospitalsWith(d, s.Order); err != nil {
			return nil, "", err
		}
		lines = append(lines, line)
	}
	return lines, strings.Join(strings.Fields(o.Why), " "), nil
}

func adviceLine(action handover.Action, s *summary.Statement) handover.Line {
	l := handover.Line{Action: action, Name: s.Name, Key: s.Key, Order: s.Order, Until: s.Until, Detail: s.Detail}
	if l.Words = decisionWords(s); !s.Holds() {
		l.Action = handover.Stop
	}
	if action != handover.Start {
		return l
	}
	parts := []string{s.Title(), rx.UsageWords(s.Order), care.CodedLabel(chart.Routes, s.Order.Route), "", s.Detail}
	switch {
	case s.Order.Days == 0:
	case s.Until == "":
		parts[3] = "长期用药"
	default:
		parts[3] = fmt.Sprintf("%d 天", s.Order.Days)
	}
	l.Words = strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), "，") + "。"
	return l
}

// supplyAt reports whether a pharmacy can fill an order, and whether its books say so.
func supplyAt(r protocol.Reader, p stock.Pharmacy, o summary.Order) (has, known bool, _ error) {
	if o.Medicine == "" {
		return false, true, nil
	}
	lots, tracked, err := p.Lots(r, o.Medicine)
	return slices.ContainsFunc(lots, func(l medicationdispense.Lot) bool { return stock.Outlasts(l, r.Now(), o.Days) }), tracked, err
}

func hospitalsWith(r protocol.Reader, o summary.Order) (string, error) {
	all, err := care.All(r, care.OrganisationKind, care.AllOrganisations)
	var names []string
	for _, f := range all {
		if !f.Value.IsCampus() {
			continue
		}
		has, _, err := supplyAt(r, stock.Pharmacy{ID: f.Ref.ID, Site: protocol.County}, o)
		if err != nil {
			return "", err
		}
		if has {
			names = append(names, f.Value.Name)
		}
	}
	return strings.Join(names, "、"), err
}

// AdviceForm is the order form with which the county writes the lines of a handover.
func AdviceForm(l *care.Look, person care.ID, draft []handover.Line) (*OrderForm, error) {
	f := &OrderForm{Remote: true, Advises: true}
	current := rx.Case{Prescription: chart.Prescription{Person: person}}
	if err := f.fill(l, &current, &rx.Case{Prescription: chart.Prescription{Formula: newFormula()}}); err != nil {
		return nil, err
	}
	f.Fields = pickFields(slices.Concat(f.Fields, f.RareFields), forms.OrderField+"why", forms.OrderField+"weight")
	f.Treatments, f.Choices, f.RareFields = administration.TreatmentsForm{}, nil, nil
	s, err := formMedicines(l, person)
	if err != nil {
		return nil, err
	}
	var rows []handover.Line
	for i := range draft {
		if line := &draft[i]; line.Action == handover.Start {
			rows = append(rows, *line)
		} else {
			f.Current.choose(line, line.EntryIn(&s))
		}
	}
	return f, f.fillRows(l, rows, maxAdvised)
}

// fillRows gives the form n rows, which start with some lines of advice.
func (f *OrderForm) fillRows(r protocol.Reader, advised []handover.Line, n int) error {
	var lines []chart.PrescriptionLine
	for _, a := range advised {
		line, err := lineOfOrder(r, a.Order)
		if err != nil {
			return err
		}
		if line.Name = a.Name; a.Action == handover.Start {
			line.Heed = a.Detail
		}
		if f.Advises && a.Until == "" {
			line.Days = 0
		}
		lines = append(lines, line)
	}
	for i := range n {
		fields, err := rowFields(r, lines, i)
		if err != nil {
			return err
		}
		if i < len(lines) && lines[i].Medicine == "" {
			fields[slices.IndexFunc(fields, func(f screen.Field) bool { return f.Name == "dose" })].Value = advised[i].Order.Amount
		}
		_, prefix := new(Order).advisedRow(i)
		if fields = prefixed(forms.OrderField+prefix, fields); i < rx.MaxLines {
			f.Lines[i] = fields
		} else {
			f.MoreLines = append(f.MoreLines, fields)
		}
	}
	return nil
}

// advised checks the rows of advice. One outside the catalogue is taken as in use, so that the others are checked against it.
func (in *previewInput) advised(l *care.Look, c *rx.Case, out *orderPreview) error {
	listed, started, err := in.Order.advisedLines(l)
	out.addWrongQuantities(err)
	c.Lines = listed
	for _, s := range started {
		if s.Order.Medicine == "" {
			in.decided = append(in.decided, decision{Statement: s, was: s.Order})
			out.Alerts = append(out.Alerts, rx.Said{Kind: screen.Warn, Words: "%s不在药品目录里，未核对它的剂量和禁忌", Args: []any{s.Name}})
		}
	}
	return forms.UnlessRefusal(err)
}

// SignedOrders is handover.Orders.Signed.
func SignedOrders(r protocol.Reader, person care.ID, since time.Time) (out []summary.Statement, _ error) {
	q := chart.PrescriptionsByPerson.For(person).Since(since)
	found, err := care.All(care.WithoutProtected(r), chart.PrescriptionKind, q)
	for _, f := range found {
		c := &rx.Case{Prescription: f.Value, ID: f.Ref.ID, Rec: f.Record}
		if err := rx.LoadState(r, c); err != nil {
			return nil, err
		}
		for i := 0; i < len(c.Lines) && safety.SignedAndStanding(c); i++ {
			s, err := chart.MedicineUse(r, &chart.MedicationStatement{Dosage: c.Lines[i].Dosage, Name: c.Lines[i].Name})
			if err != nil {
				return nil, err
			}
			s.Source, s.Detail = chart.VisitNoteKind.Ref(c.Note), rx.UsageWords(s.Order)
			out = append(out, s)
		}
	}
	return out, err
}

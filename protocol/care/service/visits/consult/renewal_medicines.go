package consult

import (
	"cmp"
	_ "embed"
	"regexp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/handover"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/consultation"
)

const (
	labelMedicines = "要续的药"

	lapsedDays = 90  // a long-term medicine is offered for so long after it ran out
	namedDays  = 180 // and taken from a request's text for so long, as on the doctor's order form
	usualDays  = 28  // as on the doctor's order form
)

// UsualMedicine is an entry of the medication list that can be ticked for renewal.
type UsualMedicine struct {
	ID            care.ID
	Name          string
	Amount, Often string // zh-CN
	Left          int    // days that it lasts; zero if it has run out, negative if it has no end
	LongTerm      bool
	Proposed      bool // ticked beforehand, unless it is Renewed: long-term, and with a dose on record
	Renewed       bool // an open renewal or a recent prescription has it
	Strength      string
	Days          int // proposed; the doctor decides

	order *summary.Statement
}

// usualMedicines lists the summary's medicines at their present dose. It leaves out what a doctor must first settle,
// and protected ones, since others see the screen: the patient names them in their own words.
func usualMedicines(r protocol.Reader, person care.ID) ([]UsualMedicine, error) {
	return medicinesWithin(r, person, lapsedDays)
}

// medicinesWithin is usualMedicines with those that ran out in the last so many days.
func medicinesWithin(r protocol.Reader, person care.ID, days int) (out []UsualMedicine, _ error) {
	s, err := chart.ShownSummary(care.WithoutProtected(r), person, summary.Medicine)
	if err != nil {
		return nil, err
	}
	today := care.Today(r)
	for _, e := range s.Medicines {
		for _, order := range e.Orders() {
			unsettled := e.Disputed || e.InDoubt() || order.Reported() || order.RanOut(today.AddDate(0, 0, -days).Format(time.DateOnly))
			if !unsettled && care.Nameable(order.Name) != "" {
				out = append(out, usualMedicine(order, today))
			}
		}
	}
	sorting.SortStableFunc(out, func(a, b UsualMedicine) int { return strings.Compare(a.Name, b.Name) })
	return out, nil
}

func usualMedicine(s *summary.Statement, today time.Time) UsualMedicine {
	m := UsualMedicine{
		ID:       s.ID,
		Name:     s.Name,
		Strength: s.Order.Strength,
		Amount:   s.Order.Amount,
		Often:    chart.DosageOf(s.Order).FrequencyLabel(),
		Left:     -1,
		LongTerm: s.Order.LongTerm,
		Proposed: s.Order.LongTerm && !handover.LacksDose(s.Order),
		order:    s,
	}
	m.Days = cmp.Or(s.Order.Days, usualDays)
	if m.LongTerm && s.Order.Prescription == "" && !s.TopUp { // a hospital sends the patient home with a few days' supply
		m.Days = max(m.Days, usualDays)
	}
	if last, err := time.Parse(time.DateOnly, s.Until); err == nil {
		m.Left = max(int(last.Sub(today).Hours()/24)+1, 0)
	}
	return m
}

// medicinesEntry names the ticked medicines for the doctor.
func medicinesEntry(r protocol.Reader, person care.ID, ticked []care.ID) (Entry, error) {
	e := Entry{Label: labelMedicines, Past: true}
	if len(ticked) == 0 {
		return e, nil
	}
	offered, err := usualMedicines(r, person)
	if err != nil {
		return e, err
	}
	var names []string
	for _, m := range offered {
		if slices.Contains(ticked, m.ID) {
			names = append(names, m.Name)
		}
	}
	if len(names) != len(slices.Compact(sorting.Sorted(slices.Values(ticked)))) {
		return e, protocol.Refuse("not-renewable", "您的药有变动，请重新勾选").OnField("medicines")
	}
	e.Text = strings.Join(slices.Compact(names), "、")
	return e, nil
}

// asksForStopped tells staff that a medicine has left the list since an open renewal asked for it.
func asksForStopped(l *care.Look, c *consultation.Case) (bool, error) {
	if c.State == consultation.Closed || l.Actor.Role == care.Resident {
		return false, nil
	}
	wanted, err := tickedMedicines(l, c)
	if err != nil {
		return false, err
	}
	offered, err := usualMedicines(l, c.Person)
	if err != nil {
		return false, err
	}
	for _, m := range offered {
		wanted = slices.DeleteFunc(wanted, func(name string) bool { return name == m.Name })
	}
	return len(wanted) > 0, nil
}

//go:embed decline_cue.txt
var declineCueText string

// mayDecline matches a text in which a medicine may be named because it is not wanted. The doctor then chooses.
var mayDecline = regexp.MustCompile(strings.TrimSpace(declineCueText))

// wantedMedicines are the entries of the medication list that the request asks for and that have not been stopped since:
// the ticked ones, or without any, those that its text names.
func wantedMedicines(r protocol.Reader, c *consultation.Case) (out []chart.MedicationStatement, _ error) {
	entries, err := entriesOf(r, c)
	if err != nil {
		return nil, err
	}
	var names medicineNames
	text := ""
	for i := range entries {
		e := &entries[i].Value
		names = append(names, e.medicineNames()...)
		if e.Label == labelRenewal && !mayDecline.MatchString(e.Text) {
			text = e.Text
		}
	}
	offered, err := medicinesWithin(r, c.Person, namedDays)
	if err != nil {
		return nil, err
	}
	for _, m := range offered {
		if slices.Contains(names, m.Name) || len(names) == 0 && prose.NamesMedicine(text, m.order, "") {
			out = append(out, chart.MedicationStatement{Person: c.Person, Dosage: chart.DosageOf(m.order.Order), Name: m.Name, Amount: m.Amount})
		}
	}
	return out, nil
}

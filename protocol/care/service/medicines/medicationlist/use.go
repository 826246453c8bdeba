package medicationlist

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/handover"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
)

// use is one statement about a medicine, as a row of a list.
type use struct {
	*summary.Statement
	entry *summary.Entry
	today string
}

// usesIn lists the orders of the medicines in use.
func usesIn(s *summary.Summary) (out []use) {
	for i := range s.Medicines {
		for _, o := range s.Medicines[i].Orders() {
			out = append(out, use{o, &s.Medicines[i], s.Today})
		}
	}
	return out
}

// takenIn is usesIn for a list of what the patient takes.
func takenIn(s *summary.Summary) []use {
	return slices.DeleteFunc(usesIn(s), func(u use) bool { return u.BareMention() })
}

// mentionsIn lists the rest of usesIn.
func mentionsIn(s *summary.Summary) []use {
	return slices.DeleteFunc(usesIn(s), func(u use) bool { return !u.BareMention() })
}

// decisionsIn lists the current statements about medicines, stops too.
func decisionsIn(s *summary.Summary) (out []use) {
	for _, e := range s.Entries() {
		for _, o := range e.Current {
			if o.Fact == summary.Medicine {
				out = append(out, use{o, &e, s.Today})
			}
		}
	}
	return out
}

// token names a statement in forms and addresses. Its ID may derive from the medicine's name.
func token(s *summary.Statement) string {
	return "entry-" + strings.TrimPrefix(string(summary.DerivedID("", string(s.ID))), ".")
}

func (u use) often() string { return chart.DosageOf(u.Order).FrequencyLabel() }

// repeats reports whether another statement gives the same order, so that the two share a row.
func (u use) repeats(o *summary.Statement) bool {
	return o.Holds() && u.Order.Equal(o.Order) && !u.Beside(o)
}

// plan is the Taking record that carries the order's reminders; nil for a report.
func (u use) plan(all []care.Found[chart.MedicationStatement]) (plan *care.Found[chart.MedicationStatement]) {
	for _, o := range u.entry.Current {
		at := slices.IndexFunc(all, func(f care.Found[chart.MedicationStatement]) bool { return orderOf(&f) == o.ID })
		if at < 0 || !u.repeats(o) {
			continue
		}
		if reminds := len(all[at].Value.Times) > 0 && all[at].Value.Until >= u.today; plan == nil || reminds {
			plan = &all[at]
		}
	}
	return plan
}

// orderOf is the statement for which a Taking record stands.
func orderOf(f *care.Found[chart.MedicationStatement]) care.ID {
	return cmp.Or(f.Value.Statement, f.Ref.ID)
}

func plansOf(r protocol.Reader, person care.ID) ([]care.Found[chart.MedicationStatement], error) {
	q := chart.MedicationStatementsByPerson.For(person).NewestFirst()
	return care.All(r, chart.MedicationStatementKind, q)
}

// currentPlans is the part of plansOf in which use.plan looks. The summary's own list says when those were written, and
// r then reads only them, with its masking.
func currentPlans(r protocol.Reader, person care.ID, s *summary.Summary) (out []care.Found[chart.MedicationStatement], _ error) {
	current := map[care.ID]bool{}
	for i := range s.Medicines {
		for _, order := range s.Medicines[i].Current {
			current[order.ID] = true
		}
	}
	all, err := care.RecordsOf(care.NewSummaryReader(r), chart.MedicationStatementKind, person)
	if err != nil {
		return nil, err
	}
	q := chart.MedicationStatementsByPerson.For(person).NewestFirst()
	for i := len(all) - 1; i >= 0; i-- {
		if !current[orderOf(&all[i])] || all[i].Indexed.Equal(q.From) {
			continue
		}
		q.From, q.To = all[i].Indexed, all[i].Indexed.Add(time.Microsecond)
		written, err := care.All(r, chart.MedicationStatementKind, q)
		if err != nil {
			return nil, err
		}
		out = append(out, written...)
	}
	return out, nil
}

// questioned reports whether this is a clinician's order that a hospital may have changed.
func (u use) questioned() bool { return u.entry.Questioned != nil && !u.Reported() }

// quote is the hospital's sentence about the medicine, until a doctor has answered it.
func (u use) quote() string {
	if u.questioned() {
		return u.entry.Questioned.Passage
	}
	return handover.Passage(u.entry, u.Statement)
}

// mark is the gravest that staff must know of a medicine in use; nil if there is nothing.
func (u use) mark(alerts []alert) *screen.Mark {
	switch {
	case u.entry.Disputed:
		return &screen.Mark{Kind: screen.Bad, Text: "医嘱不一致"}
	case u.questioned():
		return &screen.Mark{Kind: screen.Bad, Text: "医院可能有调整，待核实"}
	case slices.ContainsFunc(alerts, func(a alert) bool { return !a.accepted && a.concerns(u.Statement) }):
		return &screen.Mark{Kind: screen.Bad, Text: "有严重用药警示"}
	case u.entry.ReportedStop != nil:
		return &screen.Mark{Kind: screen.Bad, Text: "医院让停用，待核实"}
	case u.BareMention():
		return &screen.Mark{Kind: screen.Warn, Text: chart.MentionLabel}
	case u.Reported():
		return &screen.Mark{Kind: screen.Warn, Text: chart.ReporterLabel(u.Reporter)}
	case slices.ContainsFunc(alerts, func(a alert) bool { return a.concerns(u.Statement) }):
		return &screen.Mark{Kind: screen.Warn, Text: "有警示，医生已确认继续"}
	case u.TopUpEnded(u.today):
		return &screen.Mark{Kind: screen.Warn, Text: "短程已到期，是否继续待核实"}
	case u.RanOut(u.today):
		return &screen.Mark{Kind: screen.Warn, Text: "可能已用完"}
	}
	return nil
}

// doubt is what a resident reads in place of a dose that nobody may rely on.
func (u use) doubt() string {
	switch {
	case u.entry.Disputed:
		return "两位医生说的不一样，请先问村医"
	case u.entry.InDoubt():
		return handover.Doubt(u.entry)
	case u.Reported():
		return "村医还没核对，怎么用请问村医"
	case u.Stored && handover.LacksDose(u.Order):
		return "怎么用请问村医"
	case !u.Stored && u.RanOut(u.today) && u.NeedsReview(u.today):
		return "很久没开了，还用不用请问村医"
	case u.TopUpEnded(u.today):
		return "上次开的药到期了，要不要接着用请问村医"
	}
	return ""
}

// titleOf names the medicine of a Taking record with its strength.
func titleOf(r protocol.Reader, t *chart.MedicationStatement) (string, error) {
	m, _, err := chart.FindMedicine(r, t.Medicine)
	return strings.TrimSpace(t.Name + " " + m.Strength), err
}

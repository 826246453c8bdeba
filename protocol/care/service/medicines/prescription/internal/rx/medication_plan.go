package rx

import (
	"cmp"
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/summary"
)

// Values of Taking.Ended.
const (
	PlanRenewed   = "续开" // a later entry has replaced it
	PlanReturned  = "已退药"
	PlanTakenBack = "药发错了，已收回"
	PlanAllergic  = "皮试阳性"
	PlanReaction  = "疑似过敏或不良反应"
)

// StopsLine reports whether the reason for which a medication list entry ended also ends its line.
func StopsLine(ended string) bool { return ended != "" && ended != PlanRenewed }

// whyEnded is an entry's Ended. A positive skin test outranks a return by a site that had not heard of it, and a stop
// remains the reason when its medicine comes back.
func whyEnded(r protocol.Reader, plan protocol.Ref, t *chart.MedicationStatement) (string, error) {
	if t.Ended != PlanReturned {
		return t.Ended, nil
	}
	history, err := r.History(plan)
	if err != nil {
		return "", fmt.Errorf("read a medication entry: %w", err)
	}
	ended := t.Ended
	for _, h := range history {
		why, _ := h.Value.Text("ended")
		if why == PlanAllergic {
			return why, nil
		}
		by, _ := h.Value.Text("endedBy")
		standingStop := by != "" && care.ID(by) == t.EndedBy
		if earlier := (chart.MedicationStatement{Ended: why}); standingStop && earlier.Stopped() {
			ended = why
		}
	}
	return ended, nil
}

// EndPlans takes off the medication list what a return has left none of. A formula stays while any herb is left.
func (b *Balance) EndPlans(d *care.Deed) error {
	if b.Formula() && slices.ContainsFunc(b.Lines, func(l LineBalance) bool { return l.InHand() > 0 }) {
		return nil
	}
	for i := range b.Lines {
		if l := &b.Lines[i]; l.Returned == 0 || l.InHand() > 0 {
			continue
		}
		if err := EndPlan(d, b.planOf(i), PlanReturned); err != nil {
			return err
		}
	}
	return nil
}

// EndPlan ends an entry whose medicine has come back. The patient still has the supply that it had replaced, so that
// one's entry resumes.
func EndPlan(d *care.Deed, id care.ID, why string) error {
	t, err := care.ReadOrNone(d, chart.MedicationStatementKind, id)
	if err != nil {
		return err
	}
	switch {
	case t.Ended == PlanRenewed || t.EndedBy != "": // so that it never resumes
		t.Ended = why
		if _, err := care.Write(d, chart.MedicationStatementKind, protocol.Draft{Ref: chart.MedicationStatementKind.Ref(id)}, &t); err != nil {
			return err
		}
		return CoverReplaced(d, &t)
	case t.Person == "" || t.Ended != "":
		return nil
	}
	if err := chart.NotTaken(d, id, why); err != nil {
		return err
	}
	if err := resumeReplaced(d, &t); err != nil {
		return err
	}
	return CoverReplaced(d, &t)
}

// PlansLike lists the patient's supplies of the same medicine or formula that have not come back, newest first.
func PlansLike(r protocol.Reader, like *chart.MedicationStatement) ([]care.Found[chart.MedicationStatement], error) {
	all, err := chart.MedicationSince(r, like.Person, care.Midnight(r).AddDate(0, 0, -2*MaxDays))
	all = slices.DeleteFunc(all, func(f care.Found[chart.MedicationStatement]) bool {
		t := &f.Value
		same := t.Medicine == like.Medicine && (t.Medicine != "" || t.Name == like.Name)
		return !same || !t.Supplied() || t.Statement != ""
	})
	sorting.SortStableFunc(all, func(a, b care.Found[chart.MedicationStatement]) int { return b.Value.At.Compare(a.Value.At) })
	return all, err
}

// LastDayOf is the end of an entry's own course, without the supplies that it covers.
func LastDayOf(t *chart.MedicationStatement) string {
	own := chart.MedicationStatement{Dosage: t.Dosage, At: t.At, Ended: PlanRenewed}
	return own.LastDay()
}

// resumeReplaced reopens the entries that the summary counts again after a return. Those may be of another product, and
// are never ones that a doctor has stopped.
func resumeReplaced(d *care.Deed, returned *chart.MedicationStatement) error {
	use, err := chart.MedicineUse(d, returned)
	if err != nil {
		return err
	}
	s, err := chart.SummaryOf(d, returned.Person, summary.Medicine)
	if err != nil {
		return err
	}
	list, err := care.RecordsOf(d, chart.MedicationStatementKind, returned.Person)
	if err != nil {
		return err
	}
	e, _ := s.Find(summary.Medicine, use.Key)
	orders := e.Holding()
	for _, f := range list {
		t := f.Value
		at := slices.IndexFunc(orders, func(o *summary.Statement) bool { return o.ID == cmp.Or(t.Statement, f.Ref.ID) })
		if at < 0 || t.Ended != PlanRenewed || t.EndedBy != "" {
			continue
		}
		t.Until, t.Ended = LastDayOf(&t), ""
		if t.Days > 0 { // an adjusted course keeps its last day
			t.Until = cmp.Or(orders[at].Until, t.Until)
		}
		if _, err := care.Write(d, chart.MedicationStatementKind, protocol.Draft{Ref: f.Ref}, &t); err != nil {
			return err
		}
		if err := CoverReplaced(d, &t); err != nil {
			return err
		}
	}
	return nil
}

// CoverReplaced makes a medicine's current entry last as long as the supplies of its SupplyRun,
// which in long-term use add up. Otherwise three days' top-up would take a three months' supply off the list,
// and out of the safety checks.
func CoverReplaced(d *care.Deed, like *chart.MedicationStatement) error {
	all, err := PlansLike(d, like)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(all, func(f care.Found[chart.MedicationStatement]) bool { return f.Value.Ended != PlanRenewed })
	if i < 0 {
		return nil
	}
	current := &all[i].Value
	if current.Ended != "" || current.Because.Kind != chart.KindPrescription {
		return nil
	}
	until := LastDayOf(current)
	longTerm := current.Use == "long-term" // a course is not prolonged by what is left of an earlier one
	var supply Supply
	for _, f := range SupplyRun(all, i) {
		supply.Add(&f.Value, DaysHeld(&f.Value))
		if longTerm {
			until = supply.Until
		} else {
			until = max(until, LastDayOf(&f.Value))
		}
	}
	if over := max(until, current.Until) < DayOf(d.Now()); over || until == current.Until {
		return nil
	}
	current.Until = until
	_, err = care.Write(d, chart.MedicationStatementKind, protocol.Draft{Ref: all[i].Ref}, current)
	return err
}

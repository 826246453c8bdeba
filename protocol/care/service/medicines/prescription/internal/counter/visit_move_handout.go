package counter

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/internal/visitmove"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

const (
	planWithdrawn = "录入有误，已作废" // a Taking.Ended which says that the patient never had the medicine
)

// HandoutsOf lists a prescription's hand-outs that were not taken back, oldest first.
func HandoutsOf(r protocol.Reader, c *rx.Case) ([]care.Found[medicationdispense.Handout], error) {
	all, err := care.All(r, medicationdispense.HandoutKind, medicationdispense.HandoutsByPerson.For(c.Person))
	all = slices.DeleteFunc(all, func(h care.Found[medicationdispense.Handout]) bool {
		return h.Value.Prescription != c.ID || !h.Value.Back.IsZero()
	})
	sorting.SortStableFunc(all, func(a, b care.Found[medicationdispense.Handout]) int {
		return cmp.Or(cmp.Compare(a.Value.First, b.Value.First), a.Value.At.Compare(b.Value.At))
	})
	return all, err
}

// derivedID keeps the suffix by which a remainder, a sale or a line is found from its first hand-out.
func derivedID(r protocol.Reader, m *visitmove.Move, first, id care.ID) care.ID {
	return m.NewID(r, first) + care.ID(strings.TrimPrefix(string(id), string(first)))
}

// MoveHandouts restates hand-outs for the right patient, with the same batches, and marks the originals as taken back.
// No stock moves. lines are those of her prescription.
func MoveHandouts(d *care.Deed, m *visitmove.Move, given []care.Found[medicationdispense.Handout], lines []chart.PrescriptionLine) error {
	if slices.ContainsFunc(given[1:], func(h care.Found[medicationdispense.Handout]) bool { return h.Value.First == "" }) {
		return protocol.Refuse("dispensed-twice", "这张处方在两处都发了药，请办退药退费")
	}
	first := given[0].Ref.ID
	last, err := rx.ReadBalance(d, lines, first)
	if err != nil {
		return err
	}
	for _, f := range given {
		h := f.Value
		h.Person, h.Prescription, h.Code, h.Shipment, h.Verified = m.Person, m.NewID(d, h.Prescription), "", "", ""
		if h.Bill != "" {
			h.Bill = m.ID(d)
		}
		if h.First != "" {
			h.First = m.NewID(d, first)
		}
		draft := protocol.Draft{Ref: medicationdispense.HandoutKind.Ref(derivedID(d, m, first, f.Ref.ID)), Subject: m.Person}
		if h.Site != protocol.County && h.Site != d.Site() { // for that place's recalls
			draft.Scopes = []protocol.Scope{protocol.SiteScope(h.Site)}
		}
		if _, err := care.Write(d, medicationdispense.HandoutKind, draft, &h); err != nil {
			return err
		}
		if h.First == "" {
			if err := listAgain(d.As(h.By, h.At), &h, draft.Ref.ID, lines, last); err != nil {
				return err
			}
		}
		old := f.Value
		old.Back, old.BackBy, old.Wrong = d.Now(), d.Actor.ID, medicationdispense.MovedWhy
		if _, err := care.Write(d, medicationdispense.HandoutKind, protocol.Draft{Ref: f.Ref}, &old); err != nil {
			return err
		}
	}
	return EndWrongPlans(d, given)
}

// listAgain puts a hand-out on the right patient's medication list. It leaves out a line that came back, and one of which
// she has had a later supply, whose dose is the one that counts. was is the balance of the original.
func listAgain(d *care.Deed, h *medicationdispense.Handout, id care.ID, lines []chart.PrescriptionLine, was *rx.Balance) error {
	s, err := chart.SummaryOf(d, h.Person, summary.Medicine)
	if err != nil {
		return err
	}
	listed, supplied := *h, slices.Clone(lines)
	listed.Lines = slices.Clone(h.Lines)
	anyKept := false
	for i := range listed.Lines {
		old, err := care.ReadOrNone(d, chart.MedicationStatementKind, rx.TakingID(was.FirstID, i))
		if err != nil {
			return err
		}
		now, err := rx.ReadListed(d, "", &s, &lines[i])
		if err != nil {
			return err
		}
		later := func(o *summary.Statement) bool { return !o.Stored && o.Holds() && o.At.After(h.At) }
		if old.Person == "" || !old.Supplied() || slices.ContainsFunc(slices.Concat(now.Equal, now.Contrary), later) {
			listed.Lines[i].Packs = 0
			continue
		}
		anyKept, supplied[i].Days = true, old.Days
	}
	if !anyKept {
		return nil
	}
	if err := addToMedicationList(d, &listed, id, supplied); err != nil {
		return err
	}
	for i := range was.Lines {
		if ended := was.Lines[i].Ended; ended == rx.PlanAllergic || ended == rx.PlanReaction {
			if err := chart.NotTaken(d, rx.TakingID(id, i), ended); err != nil {
				return err
			}
		}
	}
	return nil
}

// EndWrongPlans takes hand-outs off the list of somebody who never had them. The supplies that they replaced resume.
func EndWrongPlans(d *care.Deed, given []care.Found[medicationdispense.Handout]) error {
	for _, f := range given {
		for i := 0; i < len(f.Value.Lines) && f.Value.First == ""; i++ {
			ref := chart.MedicationStatementKind.Ref(rx.TakingID(f.Ref.ID, i))
			t, err := care.ReadOrNone(d, chart.MedicationStatementKind, ref.ID)
			if err != nil {
				return err
			}
			if t.Stopped() { // the stop was the other patient's too
				t.Ended = planWithdrawn
				_, err = care.Write(d, chart.MedicationStatementKind, protocol.Draft{Ref: ref}, &t)
			} else {
				err = rx.EndPlan(d, ref.ID, planWithdrawn)
			}
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// TakeBackAll books the real return of hand-outs that this site made, the latest first.
func TakeBackAll(d *care.Deed, given []care.Found[medicationdispense.Handout]) error {
	for _, f := range slices.Backward(given) {
		h := f.Value
		if err := needSoleSale(d, &h, f.Ref.ID); err != nil {
			return err
		}
		lines, err := UndoHandout(d, &h, f.Ref.ID, visitmove.Reason, rx.PlanTakenBack)
		if err != nil {
			return err
		}
		if err := (stock.Pharmacy{ID: h.Place, Site: h.Site}).Restock(d, lines); err != nil {
			return err
		}
	}
	return nil
}

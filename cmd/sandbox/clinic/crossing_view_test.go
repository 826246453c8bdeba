package clinic

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/prescriptiontest"
	"xiangyi/protocol/care/service/visits/payment"
)

// outcome is what a site tells people of the patient, without IDs, authors and times.
type outcome struct {
	facts     []string
	given     []string // hand-outs, doses and payments, whatever became of them
	work      []string // open tasks, and entries of the finance worklist
	urgent    []string // of the work
	tasks     []care.Found[care.Task]
	contested []protocol.Ref
}

// shownFields are what people read of a record. Of any other kind, its state or status counts.
var shownFields = map[protocol.Kind][]string{
	"resident":          {"name", "sex", "birth", "phone", "address", "home", "died", "notices"},
	"consent":           {"purpose", "given"},
	"visit-note":        {"complaint", "allergies", "diagnosis", "plan"},
	"chronic-enrolment": {"condition", "endReason"},
	"chronic-visit":     {"mode"},
	"skin-test":         {"result"},
	"drug-dose":         {"number", "outcome"},
	"treatment-record":  {"number", "outcome"},
	// These are read through the summary, the prescription, the invoice or the list of tasks.
	"statement": {}, "pregnancy": {}, "problem-status": {}, "drug-review": {}, "payment": {}, "refund": {}, "pay-order": {},
	"pay-debt": {}, "pay-difference": {}, "task": {},
	// These say how a result came about.
	"notice": {}, "delivery": {}, "ending-step": {},
}

func (o *outcome) note(parts ...any) {
	o.facts = append(o.facts, strings.TrimSpace(fmt.Sprintln(parts...)))
}

func (st *stage) outcomeAt(s *site) *outcome {
	o := new(outcome)
	must(st.t, st.view(s, func(r protocol.Reader) error {
		st.readSummary(r, o)
		st.readWork(r, o)
		revisions, err := r.AllAbout(st.person)
		read := map[protocol.Ref]bool{}
		for _, h := range revisions {
			if !read[h.Ref] {
				read[h.Ref] = true
				st.readRecord(r, o, h.Ref)
			}
		}
		return err
	}))
	st.readShelf(s, o)
	slices.Sort(o.facts)
	slices.Sort(o.work)
	return o
}

func (st *stage) readSummary(r protocol.Reader, o *outcome) {
	s, err := chart.SummaryOf(r, st.person)
	must(st.t, err)
	for _, e := range slices.Concat(s.Allergies, s.Conditions, s.Rechecks) {
		o.note(e.Fact, e.Name, e.Status)
	}
	for _, e := range s.Results {
		o.note(e.Fact, e.Name, e.Sample.String())
	}
	o.note("pregnancy", s.Pregnancy.Status)
	for _, line := range chart.MedicineLines(&s) {
		o.note("takes", line.Name, line.Value, line.Note, line.Usual)
	}
	list, err := chart.Takes(r, st.person)
	must(st.t, err)
	for _, t := range list {
		if times := t.Value.Reminders(); len(times) > 0 {
			o.note("reminder", t.Value.Name, t.Value.Dose, times)
		}
	}
}

func (st *stage) readWork(r protocol.Reader, o *outcome) {
	for _, role := range care.Staff {
		open, err := care.All(r, care.TaskKind, care.OpenTasksOf(role, ""))
		must(st.t, err)
		for _, t := range open {
			name := t.Value.Reason
			if name == "conflict" {
				name += ":" + string(t.Value.About.Kind)
			}
			o.tasks, o.work = append(o.tasks, t), append(o.work, name)
			if t.Value.Now {
				o.urgent = append(o.urgent, name)
			}
		}
	}
	n, err := care.Tally(r, payment.DifferencesByState.Where("open"))
	must(st.t, err)
	o.work = append(o.work, slices.Repeat([]string{"finance-worklist"}, n)...)
}

func (st *stage) readRecord(r protocol.Reader, o *outcome, ref protocol.Ref) {
	rec, err := r.Get(ref)
	if errors.Is(err, protocol.ErrNotFound) {
		return // a linked record, which reads as the main one
	}
	must(st.t, err)
	if rec.Conflicted() {
		o.contested = append(o.contested, ref)
	}
	if slices.Contains([]protocol.Kind{"hand-out", "drug-dose", "payment", "sale-refund"}, ref.Kind) {
		o.given = append(o.given, string(ref.Kind))
	}
	st.readMoney(r, o, ref)
	withdrawn, err := care.Retracted(r, ref)
	must(st.t, err)
	if withdrawn {
		return
	}
	if ref.Kind == chart.KindPrescription {
		st.readPrescription(r, o, ref.ID)
	}
	fields, listed := shownFields[ref.Kind]
	if !listed {
		fields = []string{"state", "status"}
	}
	var value map[string]any
	must(st.t, json.Unmarshal(rec.Head().Value, &value))
	parts := []any{ref.Kind}
	for _, name := range fields {
		if value[name] != nil {
			parts = append(parts, value[name])
		}
	}
	if len(parts) > 1 {
		o.note(parts...)
	}
}

func (st *stage) readPrescription(r protocol.Reader, o *outcome, id care.ID) {
	c, err := prescriptiontest.Read(r, id)
	must(st.t, err)
	parts := []any{"prescription", c.State}
	if c.State == medicationrequest.Stopped {
		o.note(parts...)
		return
	}
	if c.State == medicationrequest.Handed {
		parts = append(parts, "review", c.Review.State)
	}
	for _, l := range c.Lines {
		parts = append(parts, l.Medicine, l.Dose, l.Days)
	}
	o.note(parts...)
}

// readShelf reads the home station's batches of the medicine that the scenes dispense.
func (st *stage) readShelf(s *site, o *outcome) {
	q := care.Request{Actor: pharmacist, Name: "prescription.lots", Input: []byte(`{"place":"v01","medicine":"aspirin-100"}`)}
	if s.name == "v02" {
		return
	}
	shown, err := s.engine.Show(st.ctx, q)
	must(st.t, err)
	raw, err := json.Marshal(shown)
	must(st.t, err)
	var shelf struct{ Lots []medicationdispense.Lot }
	must(st.t, json.Unmarshal(raw, &shelf))
	for _, l := range shelf.Lots {
		if l.Packs != 0 {
			o.note("batch", l.Batch, l.Packs)
		}
	}
}

// without removes one element of a list for each of another's.
func without(list, others []string) []string {
	list = slices.Clone(list)
	for _, other := range others {
		if at := slices.Index(list, other); at >= 0 {
			list = slices.Delete(list, at, at+1)
		}
	}
	return list
}

// difference is empty for equal lists.
func difference(got, want []string) string {
	more, less := without(got, want), without(want, got)
	if len(more)+len(less) == 0 {
		return ""
	}
	return fmt.Sprintf("+%q -%q", more, less)
}

func (o *outcome) differs(want *outcome) string {
	return difference(slices.Concat(o.facts, o.work), slices.Concat(want.facts, want.work))
}

// readMoney reads the order of a record that can be charged for.
func (st *stage) readMoney(r protocol.Reader, o *outcome, ref protocol.Ref) {
	charges := func(b billing.Billable) bool { return b.Kind == ref.Kind }
	if !slices.ContainsFunc(care.Contributions[billing.Billable](st.services), charges) {
		return
	}
	v, err := billing.InvoiceOf(r, st.services, care.OrderID(ref))
	if _, none := protocol.AsRefusal(err); none || errors.Is(err, protocol.ErrNotFound) {
		return
	}
	must(st.t, err)
	if kept := v.Received - v.Refunded - v.Refunding; kept != 0 || v.Due != 0 {
		o.note(ref.Kind, "kept", int(kept), "due", int(v.Due))
	}
}

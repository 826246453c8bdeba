package clinic

import (
	"encoding/json"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
)

// WithMistakes has the doctor notice, after some visits' usual steps, that the chart or the note was wrong. It draws
// from the story's own dice, so the other steps stay as they are.
func WithMistakes(story Story) Story {
	out := slices.Clone(story)
	for _, arrival := range story {
		d := dice(arrival.Dice).roll("mistake")
		kind := misfile
		if !d.chance("wrong chart", 25) {
			kind = oneOf(d, "other mistake", void, amend, "", "", "", "", "", "")
		}
		if arrival.Kind != Arrive || kind == "" {
			continue
		}
		at := slices.Index(out, arrival)
		for n := 0; n < 3 && at+1 < len(out) && out[at+1].Kind != Arrive; {
			if at++; out[at].Kind == Proceed {
				n++
			}
		}
		sign, review := Step{Proceed, arrival.Visit, uint64(d.roll("sign"))}, Step{Proceed, arrival.Visit, uint64(d.roll("review"))}
		out = slices.Insert(out, at+1, Step{kind, arrival.Visit, uint64(d)}, sign, review)
	}
	return out
}

// keepMedicineOnChart answers a void's form as the model counts it: the person on the chart keeps the medicine, and the
// day's other records stay.
func keepMedicineOnChart(f *form) {
	if f.action == "correction.withdraw" && f.get("to") == "" {
		f.set("holder", "chart", "items", "")
	}
}

// movable reports whether the model can follow a visit to another patient: its doctor has handed all out and been paid
// in full at the counter, and it is all that the story knows of the patient.
func (r *run) movable(v *visit) bool {
	var tendered fen
	for _, amount := range v.tendered {
		tendered += amount
	}
	plain := !v.withdrawn && !v.byTeam && !r.dead[v.patient] && v.skinTests == 0 && v.forgiven == 0
	paid := len(v.sales) > 0 && tendered == v.price() && len(v.orders) == 1 && strings.HasPrefix(v.orders[0], "bill.")
	unusualSale := func(s *sale) bool { return s.seller != r.doctorOf(v) || s.undone || s.advance }
	unusualOrder := func(rx *request) bool {
		dispensed := slices.ContainsFunc(v.sales, func(s *sale) bool { return s.rx == rx })
		return !dispensed || rx.cancelled || !rx.issued
	}
	return plain && paid && !slices.ContainsFunc(v.sales, unusualSale) && !slices.ContainsFunc(v.prescriptions, unusualOrder) &&
		r.visitsOf(v.patient) == 1 && !r.endangered[v]
}

func (r *run) visitsOf(p *patient) (n int) {
	for _, v := range r.visits {
		if v.patient == p {
			n++
		}
	}
	return n
}

// moveVisit moves a visit to a neighbour of the same sex who has not come yet, and who got the medicine.
func (r *run) moveVisit(v *visit, d dice) {
	at := slices.IndexFunc(r.patients, func(p patient) bool {
		return p.station == v.patient.station && !slices.ContainsFunc(r.visits, func(o *visit) bool { return o.patient.id == p.id }) &&
			!slices.Contains(r.misfiled, p.id) && r.isWoman(&p) == r.isWoman(v.patient)
	})
	if at < 0 || !r.movable(v) || r.dead[&r.patients[at]] {
		return
	}
	wrong, right := v.patient, &r.patients[at]
	facts := r.enterFacts(v, d)
	page := r.open(r.doctorOf(v), care.RetractionPath(chart.VisitNoteKind.Ref(care.ID(v.note)))+"?to="+string(right.id))
	offers := page.offering("correction.withdraw")
	if len(offers) == 0 {
		r.fail("dead-end/move", v, "the page offers no move %s", page.refusal)
		return
	}
	f := offers[0].open()
	f.set("holder", "patient")
	if refusal := r.press(f, d); refusal != nil {
		r.fail("dead-end/move", v, "the move is refused: %s", refusal.Words)
		return
	}
	if facts != (chartFacts{}) {
		r.tell("    %+v goes with it", facts)
		r.expectChart(wrong, chartFacts{})
		r.expectChart(right, facts)
	}
}

// followMove gives the model's visit the right patient and her records' IDs, before those records are filed. Money,
// packs and doses stay as they were counted, so every check then holds the product to "as if it had been right".
func (r *run) followMove(e *event) {
	v := r.visitOf(e.form)
	if e.action != "correction.withdraw" || e.get("to") == "" || v == nil {
		return
	}
	ids := map[string]string{}
	r.stop(r.view(e.user.site, func(reader protocol.Reader) error {
		derive := func(id string) { ids[id] = string(reader.PersonID("visit-move", id+" "+e.get("to"))) }
		derive(v.note)
		for _, rx := range v.prescriptions {
			derive(rx.id)
		}
		for _, s := range v.sales {
			derive(s.id)
		}
		return nil
	}))
	for _, s := range v.sales { // a remainder's ID is that of the first hand-out with a number
		for _, first := range v.sales {
			if suffix, later := strings.CutPrefix(s.id, first.id+"-"); later {
				ids[s.id] = ids[first.id] + "-" + suffix
			}
		}
	}
	for id, owner := range r.owners {
		if owner == v {
			delete(r.owners, id)
		}
	}
	oldOrder, order := v.orders[0], "bill."+ids[v.note]
	r.leaveRefunds(e.user.site, v, oldOrder)
	r.misfiled = append(r.misfiled, v.patient.id)
	v.patient = &r.patients[slices.IndexFunc(r.patients, func(p patient) bool { return string(p.id) == e.get("to") })]
	v.note, v.orders, v.tabs = ids[v.note], []string{order}, nil
	r.owners[v.note], r.owners[order] = v, v
	for _, rx := range v.prescriptions {
		rx.id, rx.reviewed, rx.signed, rx.justMoved = ids[rx.id], false, false, true
		r.owners[rx.id] = v
	}
	for _, s := range v.sales {
		for i := range s.keys {
			s.keys[i] = strings.Replace(s.keys[i], s.id+".", ids[s.id]+".", 1)
		}
		s.id, s.order = ids[s.id], order
		r.owners[s.id] = v
	}
	for _, h := range v.handOuts {
		h.sale = ids[h.sale]
	}
	for _, byOrder := range []map[string]fen{r.months.settled, r.months.reported} {
		byOrder[order] = byOrder[oldOrder]
		delete(byOrder, oldOrder)
	}
}

// leaveRefunds takes each refund off the method of the payment that it drew on. Only the rest of that payment moves, so
// a refund by another method does not reach the right patient's receipt.
func (r *run) leaveRefunds(at *site, v *visit, order string) {
	r.stop(r.view(at, func(reader protocol.Reader) error {
		invoice, err := billing.InvoiceOf(reader, r.services, care.ID(order))
		if err != nil {
			return err
		}
		for _, p := range invoice.Payments {
			for _, back := range invoice.Refunds {
				if back.Payment == p.Number && back.Method != p.Method {
					v.tendered[string(back.Method)] += fen(back.Fen)
					v.tendered[string(p.Method)] -= fen(back.Fen)
				}
			}
		}
		return nil
	}))
}

// countMove waits for the steps that follow the doctor's press, and names the doses as they are stored now.
func (r *run) countMove(e *event) {
	r.tell("    the visit is moved, at a price of %s", e.visit.price())
	for method, amount := range e.visit.tendered { // the month's table shows the reversal and the new receipt
		r.bookTender(e, e.visit.orders[0], method, -amount)
		r.bookTender(e, e.visit.orders[0], method, amount)
	}
	before := e.user.site.store.Last()
	r.sync()
	later, err := r.changes(e.user.site, before)
	r.stop(err)
	for _, rx := range e.visit.prescriptions {
		clear(rx.doses)
	}
	for _, it := range later {
		for _, w := range it.Change.Writes {
			var dose struct{ Prescription, Outcome string }
			if w.Ref.Kind != "drug-dose" {
				continue
			}
			r.stop(json.Unmarshal(w.Value, &dose))
			if rx := e.visit.prescription(dose.Prescription); rx != nil && dose.Outcome != "omitted" {
				rx.doses[string(w.Ref.ID)] = true
			}
		}
	}
}

package clinic

import (
	"maps"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

// teamMember works at the first station, once hireTeam has run.
func (w *world) teamMember(role care.Role) user {
	return user{caretest.Staff("team-"+care.ID(role), role), w.stations()[0]}
}

// hireTeam writes the staff records itself, because enrolling would hash passwords that nobody uses.
func (r *run) hireTeam() {
	r.setUplink(r.stations()[0], false)
	order := protocol.Order{Actor: care.Machine("setup"), Action: "clinic.hire", Purpose: care.ForOperations}
	for _, role := range care.Roles(care.Nurse, care.Cashier, care.Pharmacist) {
		u := r.teamMember(role)
		_, err := r.county().store.Do(r.ctx, order, func(tx protocol.Tx) error {
			member := care.StaffMember{Name: "示例员工", Organisation: care.ID(placeOf(u)), Roles: care.Roles(role)}
			draft := protocol.Draft{Ref: care.StaffKind.Ref(u.ID), Scopes: []protocol.Scope{protocol.CatalogueScope}}
			_, err := care.Write(tx, care.StaffKind, draft, &member)
			return err
		})
		r.stop(err)
	}
	r.teamTills = []user{r.teamMember(care.Cashier), r.teamMember(care.Pharmacist)}
}

// checkIn has the nurse give a patient a number, and the doctor call it.
func (r *run) checkIn(v *visit, d dice) {
	nurse := r.teamMember(care.Nurse)
	_, err := r.do(nurse.site, nurse.Actor, "visit.check-in", input{"person": v.patient.id}) // the search's script posts it
	home := r.open(r.doctorOf(v), "/")
	for link := range home.all("a") {
		if link.text() == "继续接诊" && link.attr("href") == "/visit/new/"+string(v.patient.id) {
			return // called earlier today, for a note that was withdrawn
		}
	}
	if !r.accepted(err) || !r.call(home, v.patient, d) {
		r.fail("dead-end/queue", v, "the patient was not checked in and called: %v", err)
	}
}

// call uses the patient's own row while others wait for their notes.
func (r *run) call(home *page, p *patient, d dice) bool {
	if len(r.called) == 0 {
		return r.pressOn(home, "visit.call-next", d)
	}
	offers := home.offering("visit.call")
	i := slices.IndexFunc(offers, func(o offer) bool { return o.open().get("person") == string(p.id) })
	return i >= 0 && r.complete(offers[i], d)
}

// serveAsTeam takes a visit's only prescription from its review to its first dose, and reports whether it was charged.
// Nobody explores between payment and hand-out, but the uplink may change.
func (r *run) serveAsTeam(v *visit, d dice) bool {
	untouched := len(v.orders) == 0 && len(v.askedInsurer) == 0
	if !v.byTeam || !untouched || len(v.prescriptions) != 1 || !v.prescriptions[0].reviewed {
		return false
	}
	rx, cashier, charge := v.prescriptions[0], r.teamMember(care.Cashier), "/prescription/charge/"+v.note
	defer r.setUplink(cashier.site, cashier.site.cut)
	work := func(role care.Role, address, action string) {
		if d = d.roll("next"); d.chance("outage", 20) {
			r.setUplink(cashier.site, !cashier.site.cut)
		}
		if p := r.open(r.teamMember(role), address); p.nextStep() == action || action == "prescription.administer" {
			r.pressOn(p, action, d)
		}
	}
	work(care.Nurse, "/prescription/treatment/"+rx.id, "prescription.skin-test")
	for _, test := range r.allergic {
		if test.visit.patient == v.patient {
			return false // the doctor decides what still goes out
		}
	}
	for try := 0; try < 3 && len(v.sales) == 0; try++ { // the first may ask the insurer
		work(care.Cashier, charge, "prescription.checkout")
	}
	if len(v.sales) == 0 || !v.sales[0].advance {
		return false
	}
	work(care.Pharmacist, "/prescription/checkout/"+rx.id, "prescription.checkout")
	work(care.Cashier, orderPath+v.sales[0].order, "payment.tender")
	work(care.Nurse, "/prescription/treatment/"+rx.id, "prescription.administer")
	return true
}

// advanceItems are what a cashier charges, whose page names no medicine: each whole line, or a course's first day.
func advanceItems(rx *request) (out []*item) {
	for _, l := range rx.lines {
		pieces := l.pieces()
		if l.injected() {
			pieces = l.piecesFor(dosesADay[l.often])
		}
		out = append(out, charge(l.product, quantity{pieces / l.perPack, pieces % l.perPack}, 0))
	}
	return out
}

// endAdvance keeps charged what was handed out, and the fees of a dose only if that can be given. No money moves.
func (r *run) endAdvance(v *visit, sold *sale, given []*item) {
	sold.advance, sold.at = false, r.now
	for n, it := range sold.items {
		if i := slices.IndexFunc(given, func(g *item) bool { return g.id == it.id }); i >= 0 {
			sold.items[n] = given[i]
		} else if it.perPack > 0 {
			it.reduceTo(quantity{})
		}
	}
	doses, route := v.dosesOut(sold.rx, nil)
	fee := slices.IndexFunc(sold.items, func(it *item) bool { return it.id == doseFees[route] })
	if doses == 0 && fee >= 0 {
		sold.items[fee].reduceTo(quantity{})
	}
}

// endAllergicAdvances follows docs/reference/billing.md: a station that hears of a cancellation after a positive skin
// test returns the medicines by itself. The test may be of another visit.
func (r *run) endAllergicAdvances() {
	for _, test := range r.allergic {
		for _, v := range r.visits {
			for _, s := range v.sales {
				heard := test.user.site == s.seller.site || !test.user.site.cut && !s.seller.site.cut
				if s.advance && s.rx.cancelled && heard && r.testStops(test, v, s.rx) {
					r.endAdvance(v, s, nil)
				}
			}
		}
	}
}

// countWithTeam counts a form. What the doctor takes off the cashier's sale is in the doctor's close only if the doctor
// hands money back.
func (r *run) countWithTeam(e *event) {
	v, cashier := e.visit, r.teamMember(care.Cashier)
	if v == nil || e.user != r.doctorAt(0) || e.action != "prescription.return-sale" {
		r.count(e)
		return
	}
	before, drawer := v.soldBy(cashier), maps.Clone(r.drawerOf(e.user).byMethod)
	r.count(e)
	if !slices.ContainsFunc([]string{cash, qr, terminal}, func(m string) bool { return drawer[m] != r.drawerOf(e.user).byMethod[m] }) {
		return
	}
	r.drawerOf(cashier).shifted += before - v.soldBy(cashier)
	r.drawerOf(e.user).shifted -= before - v.soldBy(cashier)
}

package clinic

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
)

const (
	tillPath  = "/payment/till"
	orderPath = "/payment/order/"
	stockPath = "/prescription/stock"
)

// checkTouched checks what one form may have changed. Lists of all visits and the shelves wait for the evening.
func (r *run) checkTouched(e *event) {
	if e.writes(billing.KindTill) {
		r.checkDrawer(e.user)
	}
	if e.action == "payment.close-till" {
		r.checkCloses(e.user)
	}
	if e.visit != nil {
		r.noteUnheardTests(e)
		r.checkDoses(e.visit)
		r.checkMedicationList(e.visit)
		r.checkState(e.visit)
		r.checkVisitIsListed(e.visit)
	} else if e.writes(prescription.KindStock) {
		r.checkShelf(e.user, placeOf(e.user))
	}
	r.checkTasksHaveReasons()
	r.checkChangedAccounts()
}

// checkEverything needs every uplink and the insurer to be up.
func (r *run) checkEverything() {
	r.touched = nil
	r.checkChangedAccounts()
	for _, u := range append(r.cashiers(), r.teamTills...) {
		r.checkDrawer(u)
		r.checkCloses(u)
	}
	chemist := user{pharmacist, r.county()}
	r.checkShelf(chemist, hospital)
	r.checkStockReport(chemist, hospital)
	for i := range r.stations() {
		doctor := r.doctorAt(i)
		r.checkShelf(doctor, placeOf(doctor))
		r.checkShelf(chemist, placeOf(doctor))
		r.checkStockReport(doctor, placeOf(doctor))
		r.checkRegister(doctor)
		r.checkStatuses(doctor)
	}
	for _, v := range r.visits {
		r.checkDoses(v)
		r.checkMedicationList(v)
		r.checkState(v)
		r.checkIdentity(v)
		r.checkReplicas(v)
	}
	for i := range r.patients {
		r.checkChart(r.county(), &r.patients[i])
		r.checkChart(r.stations()[r.patients[i].station], &r.patients[i])
	}
	for _, u := range append(r.cashiers(), user{supervisor, r.county()}) {
		r.checkTasks(u)
	}
}

// synced reports whether every site that has dealt with a visit has its uplink.
func (r *run) synced(v *visit) bool {
	return !r.doctorOf(v).site.cut && !slices.ContainsFunc(v.tabs, func(o offer) bool { return o.page.user.site.cut })
}

// checkMedicationList compares what the safety checks read with what the patient keeps of courses that still run.
// If two sites have changed one entry, it is enough that the doctor has the task to decide.
func (r *run) checkMedicationList(of *visit) {
	disputed := func(t care.Task) bool {
		return t.Reason == "conflict" && t.About.Kind == chart.KindMedicationStatement && t.Person == of.patient.id
	}
	if r.dead[of.patient] || slices.ContainsFunc(r.tasksOf(r.doctorOf(of)), disputed) {
		return
	}
	var want, usedUp, got []string
	for _, v := range r.visits {
		if v.patient != of.patient {
			continue
		}
		if !r.synced(v) && slices.ContainsFunc(v.sales, func(s *sale) bool { return s.seller.site != r.doctorOf(v).site }) {
			return
		}
		if !r.synced(v) && slices.ContainsFunc(v.sales, func(s *sale) bool { return s.stopped }) {
			return // the test may have been read in the county
		}
		kept, given := v.inUse(r.today())
		want, usedUp = append(want, kept...), append(usedUp, given...)
	}
	r.stop(r.view(r.doctorOf(of).site, func(reader protocol.Reader) error {
		list, err := chart.Takes(reader, of.patient.id)
		for i := range list {
			t := &list[i].Value
			if t.Medicine != "" {
				got = append(got, string(t.Medicine))
			} else if v := r.owners[string(t.Because.ID)]; v != nil { // a formula, whose herbs are checked one by one
				for _, line := range v.prescription(string(t.Because.ID)).lines {
					got = append(got, line.id)
				}
			}
		}
		return err
	}))
	for _, p := range products {
		switch kept, seen := slices.Contains(want, p.id), slices.Contains(got, p.id); {
		case kept && !seen:
			r.fail("safety/unseen", of, "the patient keeps %s, and the safety checks see only %v", p.id, got)
		case seen && !kept && !slices.Contains(usedUp, p.id) && r.today() >= r.suppliedUntil(of.patient, p.id):
			r.fail("safety/not-kept", of, "the safety checks see %s, and the patient keeps only %v", p.id, want)
		}
	}
}

// inUse lists the medicines of a visit whose prescribed days have not passed: those that the patient keeps, and those
// of which all has been injected, which the checks may still consider.
func (v *visit) inUse(today string) (kept, usedUp []string) {
	for _, rx := range v.prescriptions {
		first := slices.IndexFunc(v.sales, func(s *sale) bool { return s.rx == rx && !s.undone })
		for _, line := range rx.lines {
			switch pieces := v.kept(rx, line.id); {
			case pieces == 0, line.id == penicillin && v.sales[first].stopped, v.discontinued(rx, line.id):
			case today >= v.sales[first].at.AddDate(0, 0, line.days).Format(time.DateOnly):
			case pieces > len(rx.doses)*line.perDose():
				kept = append(kept, line.id)
			default:
				usedUp = append(usedUp, line.id)
			}
		}
	}
	return kept, usedUp
}

// checkAllergy follows penicillin that went out or was given. A positive skin test that the site has forbids that on
// the same prescription. A doctor may override it on another, but only under an alert.
func (r *run) checkAllergy(e *event, rx string) {
	for id, test := range r.allergic {
		if test.visit.patient != e.visit.patient || !r.holds(e.user.site, chart.KindSkinTest, id) {
			continue
		}
		if test.get("prescription") == rx {
			r.fail("safety/allergy", e.visit, "penicillin followed its positive skin test")
		}
		if !e.visit.prescription(rx).alerted {
			r.fail("safety/allergy-unseen", e.visit, "penicillin followed a positive skin test, and no page had an alert")
		}
	}
}

// noteUnheardTests stops the penicillin of a hand-over whose site has yet to hear of a positive skin test.
func (r *run) noteUnheardTests(e *event) {
	for _, s := range e.visit.sales {
		isSale := func(w protocol.Write) bool { return w.Ref == billing.SaleKind.Ref(care.ID(s.id)) }
		if s.rx == nil || !slices.ContainsFunc(e.change.Writes, isSale) {
			continue
		}
		for id, test := range r.allergic {
			unheard := !r.holds(e.user.site, chart.KindSkinTest, id)
			s.stopped = s.stopped || unheard && r.testStops(test, e.visit, s.rx)
		}
	}
}

// testStops reports whether a positive skin test is of this prescription, or of its patient since it was written.
func (r *run) testStops(test *event, v *visit, rx *request) bool {
	if test.visit.patient != v.patient {
		return false
	}
	var paper chart.Prescription
	var reading chart.SkinTest
	r.read(r.doctorOf(v).site, chart.PrescriptionKind.Ref(care.ID(rx.id)), &paper)
	r.read(test.user.site, test.change.About(), &reading)
	return test.get("prescription") == rx.id || !reading.At.Before(paper.At)
}

// noteAlerts remembers that somebody pressed a button on a page that warned of an allergy.
func (e *event) noteAlerts() {
	for mark := range e.page.all("span", "dd") {
		if strings.Contains(mark.text(), "同类药过敏") {
			for _, rx := range e.visit.prescriptions {
				rx.alerted = true
			}
		}
	}
}

func (r *run) holds(s *site, kind protocol.Kind, id string) (there bool) {
	r.stop(r.view(s, func(reader protocol.Reader) (err error) {
		there, err = care.Exists(reader, protocol.Ref{Kind: kind, ID: care.ID(id)})
		return err
	}))
	return there
}

// checkIdentity holds that nothing at the counter is entitled to change a telephone or a home station.
func (r *run) checkIdentity(v *visit) {
	var p care.Person
	r.read(r.county(), care.ResidentKind.Ref(v.patient.id), &p)
	if p.Phone != "" || p.Home != r.doctorOf(v).site.name {
		r.fail("identity/changed", v, "the patient's telephone or home station has changed")
	}
}

func (r *run) tasksOf(u user) (out []care.Task) {
	var at protocol.Site
	if u.site.place == care.AtStation {
		at = u.site.name
	}
	r.stop(r.view(u.site, func(reader protocol.Reader) error {
		found, err := care.All(reader, care.TaskKind, care.OpenTasksOf(u.Role, at))
		for i := range found {
			out = append(out, found[i].Value)
		}
		return err
	}))
	return out
}

// checkTasks holds that each task's page opens for its addressee, and offers a way on.
func (r *run) checkTasks(u user) {
	for _, t := range r.tasksOf(u) {
		if t.Path == "" {
			continue
		}
		p := r.open(u, t.Path)
		if route, _ := r.resolve(u, t.Path); route == nil { // a village doctor does some tasks in the portal
			p = r.open(user{u.Actor, r.county()}, t.Path)
		}
		if len(p.offers) == 0 && p.first("a").Node == nil {
			r.fail("dead-end/task/"+t.Reason, r.owners[string(t.About.ID)], "%s has the task %s about a %s, and %s offers nothing %s",
				u, t.Words, t.About.Kind, t.Path, p.refusal)
		}
	}
}

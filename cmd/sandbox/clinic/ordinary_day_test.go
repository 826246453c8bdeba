package clinic

import (
	"maps"
	"testing"
	"time"

	"xiangyi/cmd/internal/demo"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// interruptions counts the tasks that a county's sites have opened, and how often a station's bell began to sound.
type interruptions struct {
	*run
	tasks    map[care.ID]string // their reasons
	sounding map[care.ID]bool
	rings    int
}

func (n *interruptions) look() {
	n.sync()
	types, before := care.TaskTypesOf(n.services), maps.Clone(n.sounding)
	clear(n.sounding)
	for _, role := range care.Roles(care.Doctor, care.CountyDoctor, care.Nurse, care.Cashier, care.Pharmacist,
		care.Finance, care.Scheduler, care.Supervisor, care.Security, care.Operator) {
		n.stop(n.view(n.county(), func(reader protocol.Reader) error {
			for _, state := range []string{"open", "done"} {
				q := care.TasksByFor.Where(string(role), state)
				found, err := care.All(reader, care.TaskKind, q)
				if err != nil {
					return err
				}
				for i := range found {
					id, t := found[i].Ref.ID, &found[i].Value
					n.tasks[id], n.sounding[id] = t.Reason, types.Rings(*t) && t.AlarmAt(n.now).Sounds()
					if n.sounding[id] && !before[id] {
						n.rings++
					}
				}
			}
			return nil
		}))
	}
}

// pass lets time go by, and runs the chores of every service.
func (n *interruptions) pass(d time.Duration) {
	n.wait(d)
	for _, service := range n.services {
		for _, s := range n.sites {
			if service.Chores != nil {
				n.stop(n.runDue(s, service.Chores))
			}
		}
	}
	n.look()
}

// pressPlainly presses a page's first button for an action, with the usual answers. Patients pay cash.
func (r *run) pressPlainly(u user, address, action string) bool {
	for _, o := range r.open(u, address).offering(action) {
		inCash := o.button.attr("name") == "" || o.button.attr("value") == cash
		if action == "prescription.checkout" && !inCash {
			continue
		}
		f := o.open()
		r.fillPlainly(f, 0)
		f.set("result", "negative")
		refusal := r.press(f, 0)
		for refusal != nil && f.supply(refusal.Field, 0) {
			refusal = r.press(f, 0)
		}
		return refusal == nil
	}
	return false
}

// finishPlainly has the team take a visit through its signatures, payment, hand-out and first dose.
func (r *run) finishPlainly(v *visit) {
	doctor, nurse := r.doctorOf(v), r.teamMember(care.Nurse)
	for n := 0; n < maxPresses && r.open(doctor, v.path()).nextStep() == "signature.sign"; n++ {
		r.pressPlainly(doctor, v.path(), "signature.sign")
	}
	for _, rx := range v.prescriptions {
		r.pressPlainly(user{pharmacist, r.county()}, "/signature/of/prescription/"+rx.id, "signature.sign")
		if treatment := "/prescription/treatment/" + rx.id; r.open(nurse, treatment).nextStep() == "prescription.skin-test" {
			r.pressPlainly(nurse, treatment, "prescription.skin-test")
		}
	}
	r.pressPlainly(r.teamMember(care.Cashier), "/prescription/charge/"+v.note, "prescription.checkout")
	for _, rx := range v.prescriptions {
		r.pressPlainly(r.teamMember(care.Pharmacist), "/prescription/checkout/"+rx.id, "prescription.checkout")
		r.pressPlainly(nurse, "/prescription/treatment/"+rx.id, "prescription.administer")
	}
}

// The day has 30 patients at a station with a nurse, who measures each. One in five has a raised blood pressure, and
// one a critical one: the nurse takes that alarm, and the doctor answers it after three minutes.
func TestAnOrdinaryDayOpensFewTasksAndRingsOnce(t *testing.T) {
	const (
		visits, criticalVisit = 30, 12
		maxTasks, maxRings    = 4, 1 // the alarm, and three raised readings of women who may be pregnant
	)
	r, err := simulator(t).start(t.Context())
	must(t, err)
	defer r.payers.server.Close()
	r.hireTeam()
	n := &interruptions{run: r, tasks: map[care.ID]string{}, sounding: map[care.ID]bool{}}
	r.afterForm = func(*event) { n.look() }
	n.pass(time.Minute)
	earlier := maps.Clone(n.tasks) // of setting the county up
	doctor, nurse := r.doctorAt(0), r.teamMember(care.Nurse)
	for i := range visits {
		who, err := demo.Villager(t.Context(), doctor.site.engine, villager(population+i%10+70*(1+i/10)))
		must(t, err)
		v, d := &visit{number: i + 1, patient: &patient{id: who.ID}, tendered: map[string]fen{}}, dice(i).roll("ordinary")
		in := input{"person": who.ID, "technique": "own-device", "systolic": 124, "diastolic": 78}
		if i%5 == 0 {
			in["systolic"], in["diastolic"] = 156, 96
		}
		if i == criticalVisit {
			in["systolic"], in["diastolic"] = 225, 130
		}
		_, err = r.do(nurse.site, nurse.Actor, "exam.enter", in)
		must(t, err)
		n.look()
		for _, task := range r.tasksOf(doctor) {
			if task.Reason != "alarm" {
				continue
			}
			tookIt := r.pressPlainly(nurse, "/", "today.take")
			n.pass(3 * time.Minute)
			if !tookIt || !r.pressPlainly(doctor, task.Path, "exam.attend") {
				t.Fatalf("the alarm was not taken and answered: %v", r.result.Refused)
			}
		}
		r.checkIn(v, d)
		f := r.open(doctor, "/visit/new/"+string(who.ID)).offering("record.write")[0].open()
		fillNote(f, d, products)
		r.arriving = v
		if refusal := r.press(f, d); refusal != nil {
			t.Fatalf("the note of visit %d is refused: %s", v.number, refusal.Words)
		}
		r.arriving = nil
		r.finishPlainly(v)
		if len(v.sales) == 0 {
			t.Fatalf("visit %d was not checked out: %v", v.number, r.result.Refused)
		}
		n.pass(15 * time.Minute)
	}
	r.pressPlainly(r.teamMember(care.Cashier), tillPath, "payment.close-till")
	n.pass(16 * time.Hour) // to the next morning
	must(t, r.err)
	maps.DeleteFunc(n.tasks, func(id care.ID, _ string) bool { return earlier[id] != "" })
	t.Logf("%d tasks and %d rings: %v; forms: %v", len(n.tasks), n.rings, n.tasks, r.result.Completed)
	if len(n.tasks) > maxTasks {
		t.Errorf("the day opened %d tasks, want at most %d: %v", len(n.tasks), maxTasks, n.tasks)
	}
	if n.rings == 0 || n.rings > maxRings {
		t.Errorf("the bell rang %d times, want 1 to %d", n.rings, maxRings)
	}
}

package consult_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/records/visit"
)

const stopAdvice = "阿奇霉素先停掉，不要再吃了。氨溴索接着吃。"

// onTwoMedicines is an accepted question from a patient who takes azithromycin and ambroxol.
func (f *fixture) onTwoMedicines() care.ID {
	f.certify(doctor)
	for id, name := range map[care.ID]string{"t1": "阿奇霉素片", "t2": "盐酸氨溴索片"} {
		f.station.Seed(chart.MedicationStatementKind.Ref(id), patient.ID, &chart.MedicationStatement{
			Person: patient.ID, Name: name, Amount: "1 片", From: "2020-01-01", Until: "2099-01-01", At: f.Now(), By: villageDoctor.ID,
		})
	}
	f.Settle()
	f.Advance(time.Minute)
	return f.active()
}

// handleOf names a medicine as the sign-off form does.
func (f *fixture) handleOf(id care.ID, name string) string {
	f.t.Helper()
	for _, m := range f.page(f.county, doctor, id).SignOff.Orders.Medicines {
		if strings.Contains(m.Lines[0].Name, name) {
			return strings.Split(m.Field, ".")[1]
		}
	}
	f.t.Fatalf("the form does not list %s", name)
	return ""
}

func (f *fixture) expectTaken(want ...string) {
	f.t.Helper()
	f.station.Look(func(r protocol.Reader) error {
		found, err := chart.Takes(r, patient.ID)
		var got []string
		for _, t := range found {
			got = append(got, t.Value.Name)
		}
		if slices.Sort(got); !slices.Equal(got, want) {
			f.t.Errorf("the station reminds of %v, want %v", got, want)
		}
		return err
	})
}

func (f *fixture) expectStationTasks(id care.ID, want int) {
	f.t.Helper()
	if got := f.openTasks(f.station, id); got != want {
		f.t.Errorf("the station has %d tasks, want %d", got, want)
	}
}

func (f *fixture) adviceAtNextVisit() string {
	return caretest.Show[visit.Page](f.station, villageDoctor, "visit.new", form{"person": patient.ID}).History.Visits[0].Advice
}

func TestAStopInAConsultationReachesTheListAndTheVillageDoctor(t *testing.T) {
	f := setUp(t)
	id := f.onTwoMedicines()
	f.do(f.county, doctor, "consult.send", form{"case": id, "text": stopAdvice, "as": "advice"})
	use := form{}
	in := f.offeredNote(id, form{"use": use})
	f.county.Refused("medicines-unanswered", doctor, "consult.close", in)
	in["medicines"] = "stop"
	f.county.Refused("medicines-unanswered", doctor, "consult.close", in)
	use[f.handleOf(id, "阿奇霉素")], in["medicines"] = form{"decision": "stop"}, "keep"
	f.county.Refused("medicines-unanswered", doctor, "consult.close", in)
	in["medicines"] = "stop"
	f.do(f.county, doctor, "consult.close", in)

	f.expectSigned(chart.VisitNoteKind.Ref(id))
	f.expectTaken("盐酸氨溴索片")
	f.expectStationTasks(id, 1)
	if got, want := f.adviceAtNextVisit(), stopAdvice+"\n【用药】停用阿奇霉素片。"; got != want {
		t.Errorf("the next visit shows %q, want %q", got, want)
	}
}

func TestAStopReachesTheStationThatPrescribed(t *testing.T) {
	for name, c := range map[string]struct {
		access time.Duration // of the prescriber's station to the chart
		stop   string
		tasks  int
	}{
		"its medicine":         {care.VisitPeriod, "头孢克肟", 1},
		"another medicine":     {care.VisitPeriod, "阿奇霉素", 0},
		"its access has ended": {time.Second, "头孢克肟", 0},
	} {
		t.Run(name, func(t *testing.T) {
			f := setUp(t)
			other, prescriber := f.Station("v02"), caretest.Staff("vd02", care.Doctor)
			until := f.Now().Add(c.access)
			f.county.Seed(care.FollowRef("v02", patient.ID), "", &care.Follow{
				Site: "v02", Scope: protocol.PersonScope(patient.ID), Until: until,
				Bases: []care.FollowBasis{{Type: care.FollowLookup, At: f.Now(), Until: until}},
			})
			rx := chart.PrescriptionKind.Ref("rx1")
			f.county.Seed(rx, patient.ID, &chart.Prescription{Person: patient.ID, Site: "v02", By: prescriber.ID, At: f.Now()})
			f.county.Seed(chart.MedicationStatementKind.Ref("t3"), patient.ID, &chart.MedicationStatement{
				Person: patient.ID, Name: "头孢克肟胶囊", Amount: "1 粒", From: "2020-01-01", Until: "2099-01-01", At: f.Now(),
				By: prescriber.ID, Because: rx,
			})
			id := f.onTwoMedicines()
			use := form{f.handleOf(id, c.stop): form{"decision": "stop"}}
			f.do(f.county, doctor, "consult.close", f.offeredNote(id, form{"plan": "停药", "use": use}))
			for site, want := range map[protocol.Site]int{"v01": 1, "v02": c.tasks} {
				f.county.Look(func(r protocol.Reader) error {
					tasks, err := care.All(r, care.TaskKind, care.OpenTasksOf(care.Doctor, site))
					if len(tasks) != want {
						t.Errorf("%s has the tasks %+v, want %d", site, tasks, want)
					}
					return err
				})
			}
			if c.tasks > 0 {
				other.Do(prescriber, "today.take", form{"task": "consult-advice-" + id + "-v02"})
				caretest.Show[any](other, prescriber, "record.note", form{"note": id})
			}
		})
	}
}

func TestAdviceThatNamesNoMedicineNeedsAnAnswer(t *testing.T) {
	f := setUp(t)
	id := f.onTwoMedicines()
	use := form{}
	in := f.offeredNote(id, form{"plan": "把消炎药停了", "station": true, "use": use})
	f.county.Refused("medicines-unanswered", doctor, "consult.close", in)
	use[f.handleOf(id, "阿奇霉素")] = form{"decision": "stop"}
	f.do(f.county, doctor, "consult.close", in)
	f.expectTaken("盐酸氨溴索片")
	f.expectStationTasks(id, 1)
}

func TestAdviceThatChangesNothingOpensNoTask(t *testing.T) {
	f := setUp(t)
	id := f.onTwoMedicines()
	f.do(f.county, doctor, "consult.close", f.offeredNote(id, form{"plan": "多喝水", "medicines": "keep"}))
	f.expectTaken("盐酸氨溴索片", "阿奇霉素片")
	f.expectStationTasks(id, 0)
}

func TestADecisionOnTheMedicationListCountsForTheCase(t *testing.T) {
	f := setUp(t)
	id := f.onTwoMedicines()
	stale := form{f.handleOf(id, "氨溴索"): form{"decision": "stop"}}
	f.do(f.county, doctor, "taking.adjust", form{
		"person": patient.ID, "entry": f.handleOf(id, "氨溴索"), "dose": protocol.Decimal("2"), "often": "bid", "days": 3,
	})
	f.county.Refused("summary-changed", doctor, "consult.close", f.offeredNote(id, form{"plan": "停药", "use": stale}))
	f.do(f.county, doctor, "consult.close", f.offeredNote(id, form{"plan": "氨溴索改为一天两次", "medicines": "keep"}))
	f.expectStationTasks(id, 1)
}

func TestTheVillageDoctorIsAskedUntilTheyHaveSeenThePatient(t *testing.T) {
	f := setUp(t)
	f.certify(doctor)
	id := f.active()
	f.do(f.county, doctor, "consult.close", f.offeredNote(id, form{"plan": "今天去听肺、量体温。", "station": true}))
	f.expectStationTasks(id, 1)
	if got := f.adviceAtNextVisit(); got != "今天去听肺、量体温。\n请到村卫生站找村医当面看。" {
		t.Errorf("the next visit shows %q", got)
	}
	f.Advance(time.Hour)
	f.do(f.station, villageDoctor, "record.write", form{
		"person": patient.ID, "complaint": "咳嗽三天", "illness": "受凉后咳嗽", "allergies": "无", "findings": "双肺清",
		"diagnosis": "急性支气管炎", "plan": "多喝水",
	})
	f.expectStationTasks(id, 0)
}

func TestATerminationAsksAboutMedicinesUnlessItIsAnEmergency(t *testing.T) {
	f := setUp(t)
	id := f.onTwoMedicines()
	orders := form{}
	in := form{"case": id, "cause": "changed", "text": "请来医院", "orders": orders}
	f.county.Refused("medicines-unanswered", doctor, "consult.terminate", in)
	orders["use"] = form{f.handleOf(id, "阿奇霉素"): form{"decision": "stop"}}
	f.do(f.county, doctor, "consult.terminate", in)
	f.expectTaken("盐酸氨溴索片")
	f.expectStationTasks(id, 1)
	for _, who := range []care.Actor{patient, villageDoctor} {
		if got := f.page(f.station, who, id).Reason; got != "请来医院\n停用阿奇霉素片。" {
			t.Errorf("%s reads %q", who.Role, got)
		}
	}

	f.Advance(time.Minute)
	id = f.active()
	f.do(f.county, doctor, "consult.terminate", form{"case": id, "cause": "emergency", "text": "请来医院"})
	f.expectStationTasks(id, 1)
	f.expectTaken("盐酸氨溴索片")
}

func TestAnsweringAboutMedicinesTakesOneClickInBrowser(t *testing.T) {
	f, browser := setUpBrowser(t)
	id := f.onTwoMedicines()
	portal := f.serve(browser, f.county, care.Portal, doctor)
	click := func(selector string) { portal.run(`document.querySelector(%q).click()`, selector) }
	portal.open("/consult/case/" + string(id))
	portal.inspect("advice-medicines")
	const marked = `[...document.querySelectorAll('#sign-off [data-named-by]:not([hidden])')].map((m) => m.dataset.namedBy).join()`
	portal.fill("plan", "希舒美不要再吃")
	portal.until(marked + `.includes("阿奇霉素") && !` + marked + `.includes("氨溴索")`)
	portal.inspect("advice-names-a-medicine")
	portal.fill("plan", "把消炎药停了")
	portal.until(marked + ` === ""`)
	portal.typeInto("签名密码", signingPassword)
	portal.until("!document.getElementById('sign-off').checkValidity()")
	click(`[name="use.` + f.handleOf(id, "阿奇霉素") + `.decision"]`)
	portal.follow("签名并结束，下一位")
	f.Settle()
	f.expectTaken("盐酸氨溴索片")

	f.Advance(time.Minute)
	id = f.active()
	portal.open("/consult/case/" + string(id))
	portal.run(`document.querySelector('[name=cause]').closest('details').open = true`)
	portal.fill("text-terminate", "请来医院")
	const valid = "document.querySelector('[name=cause]').form.checkValidity()"
	click("[name=cause][value=emergency]")
	portal.until(valid)
	click("[name=cause][value=changed]")
	portal.until("!" + valid)
	click(`[name="orders.use.` + f.handleOf(id, "氨溴索") + `.decision"]`)
	click(`form[action="/do/consult.terminate"] .danger`)
	portal.says("停用盐酸氨溴索片")
	f.Settle()
	f.expectTaken()
}

func TestAStopReachesTheCountyDoctorWhoPrescribed(t *testing.T) {
	for author, want := range map[care.ID]int{"cardiologist": 1, doctor.ID: 0} {
		f := setUp(t)
		if author != doctor.ID {
			f.county.Seed(care.StaffKind.Ref(author), "", &care.StaffMember{Name: "曾内科", Roles: []care.Role{care.CountyDoctor}})
		}
		rx := chart.PrescriptionKind.Ref("rx1")
		f.county.Seed(rx, patient.ID, &chart.Prescription{Person: patient.ID, Site: protocol.County, By: author, At: f.Now()})
		f.county.Seed(chart.MedicationStatementKind.Ref("t3"), patient.ID, &chart.MedicationStatement{
			Person: patient.ID, Name: "头孢克肟胶囊", Amount: "1 粒", From: "2020-01-01", Until: "2099-01-01", At: f.Now(),
			By: author, Because: rx,
		})
		id := f.onTwoMedicines()
		use := form{f.handleOf(id, "头孢克肟"): form{"decision": "stop"}}
		f.do(f.county, doctor, "consult.close", f.offeredNote(id, form{"plan": "停药", "use": use}))
		f.county.Look(func(r protocol.Reader) error {
			tasks, err := care.TaskType{Reason: "consult-prescriber", For: []care.Role{care.CountyDoctor}}.List(r, "")
			if len(tasks) != want || want > 0 && tasks[0].Value.Staff != author {
				t.Errorf("the stop of %s's medicine opens %+v", author, tasks)
			}
			return err
		})
		if want > 0 {
			caretest.Show[any](f.county, caretest.Staff(author, care.CountyDoctor), "record.note", form{"note": id})
		}
	}
}

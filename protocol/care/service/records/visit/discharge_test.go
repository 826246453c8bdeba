package visit_test

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/documentreference"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/host/web/webtest"
)

const adoptHospital = newVisit + "?adopt=hospital"

// receiveSummary files a discharge summary that has only today's date.
func (c *clinic) receiveSummary(text string) {
	c.Advance(time.Minute)
	year, month, day := c.Now().In(care.Zone).Date()
	doc := documentreference.HospitalDocument{
		Person:  "p1",
		Type:    consult.DischargeSummary,
		At:      time.Date(year, month, day, 0, 0, 0, 0, care.Zone),
		Changed: c.Now(),
		Text:    text,
	}
	c.County().Do(care.Machine("hospital"), consult.ReceiveDocument, consult.IncomingDocument{Number: "1", Name: "王样例", Content: doc})
	c.Advance(time.Minute)
	c.Settle()
}

func (c *clinic) residentsList() string {
	return c.get(care.Phone, caretest.Resident("p1"), "/taking/list")
}

func (c *clinic) dischargeTasks() (out []care.Task) {
	c.station.Look(func(r protocol.Reader) error {
		open, err := care.All(r, care.TaskKind, care.OpenTasksOf(care.Doctor, ""))
		for _, f := range open {
			if f.Value.Reason == "discharge" {
				out = append(out, f.Value)
			}
		}
		return err
	})
	return out
}

func TestAMentionQuestionsAMedicineInUseUntilADoctorDecides(t *testing.T) {
	for _, sentence := range []string{"暂停华法林", "华法林减量至1.25mg qd", "华法林钠片 1.25mg 口服 每日一次"} {
		c := handoverClinic(t)
		c.dispense("past=无" + line(1, warfarin, 3, 28))
		c.receiveSummary("出院医嘱：1." + sentence + "；2.复查INR")
		shows(t, c.residentsList(), "医院可能改了这种药", "!每次用")
		shows(t, c.shown("/taking/person/p1"), "医院可能有调整", sentence)
		shows(t, c.shown(adoptHospital), "医院可能有调整", sentence)
		tasks := c.dischargeTasks()
		if len(tasks) != 1 || !tasks[0].Now || tasks[0].Due.After(care.AfterWorkdays(c.Now().In(care.Zone), 1)) {
			t.Fatalf("%s: want an urgent task that is due in a working day, got %+v", sentence, tasks)
		}
		c.note(c.about(warfarin, "rx.keep=@"))
		c.Settle()
		shows(t, c.residentsList(), "每次用", "!医院可能改了")
		if len(c.dischargeTasks()) > 0 {
			t.Errorf("%s: the task outlasts the decision", sentence)
		}
	}
}

func TestARepeatedOrderQuestionsNothing(t *testing.T) {
	c := handoverClinic(t)
	c.dispense("past=无" + line(1, warfarin, 3, 28))
	c.receiveSummary("出院带药：华法林 3mg qd")
	shows(t, c.residentsList(), "每次用", "!医院可能改了")
	c.receiveSummary("出院带药：华法林 3mg qd，周日不吃")
	shows(t, c.residentsList(), "医院可能改了", "!每次用")
	if len(c.dischargeTasks()) != 1 {
		t.Error("the corrected summary has no task")
	}
}

func TestUnreadDirectionsAreNeverAnInstruction(t *testing.T) {
	c := handoverClinic(t)
	c.note("past=无")
	c.receiveSummary("出院诊断：冠心病。出院医嘱：1.2周后加用" + aspirin + " 100mg qd")
	shows(t, c.shown("/taking/person/p1"), "医院记录提到的药", "2周后加用")
	c.adopt(adoptHospital)
	if !c.entry(aspirin).Reported() || len(c.dischargeTasks()) != 1 {
		t.Error("saving the form as it comes has decided the line")
	}
	shows(t, c.residentsList(), "用不用请先问村医", "!每次用", "!"+aspirin)
}

func TestAdoptingUnreadDirectionsTakesTheDoctors(t *testing.T) {
	const sentence, weekly = "每周一早饭后服", "&#dose=10&#unit=mg&#often=qw"
	for _, form := range []struct{ name, keep, adjust, prefix string }{
		{"visit", "rx.keep=@", "rx.adjust=@", "rx.use.@."},
		{"list", "person=p1&entry=@&decision=keep", "person=p1&entry=@", ""},
	} {
		for duration, longTerm := range map[string]bool{"&#longTerm=true": true, "&#longTerm=false&#days=28": false} {
			c := handoverClinic(t)
			c.note("past=无")
			c.receiveSummary("出院带药：甲氨蝶呤片 10mg " + sentence)
			send := func(action protocol.ActionName, fields string) (err error) {
				fields = c.about("甲氨蝶呤", strings.ReplaceAll(fields, "#", form.prefix))
				if form.name == "visit" {
					_, err = c.write(fields)
				} else {
					_, err = c.submit(action, fields)
				}
				return err
			}
			page := c.get(care.Desk, doctor, adoptHospital)
			shows(t, page, sentence, `.longTerm"`, `!name="rx.keep"`)
			if no, _ := protocol.AsRefusal(send("taking.decide", form.keep)); no == nil || no.Code != "dose-missing" {
				t.Fatalf("%s: adopting without a dose gives %v", form.name, no)
			}
			for fields, want := range map[string]protocol.Code{
				"&#unit=mg&#often=qw" + duration:   "dose-missing",
				"&#dose=10&#often=qw" + duration:   "unit-missing",
				"&#dose=10&#unit=mg" + duration:    "often-missing",
				weekly:                             "days-missing",
				weekly + "&#longTerm=true&#days=7": "days-missing",
			} {
				if no, _ := protocol.AsRefusal(send("taking.adjust", form.adjust+fields)); no == nil || no.Code != want {
					t.Fatalf("%s, %s: got %v, want %s", form.name, fields, no, want)
				}
			}
			if send("taking.adjust", form.adjust+"&#dose=10&#unit=mg&#often=qd"+duration) == nil {
				t.Fatalf("%s: daily methotrexate passes", form.name)
			}
			if err := send("taking.adjust", form.adjust+weekly+duration); err != nil {
				t.Fatal(form.name, err)
			}
			c.Settle()
			e := c.entry("甲氨蝶呤")
			if e.Reported() || e.Order.Amount != "10 mg" || e.Order.Often != "qw" || e.Order.LongTerm != longTerm || (e.Until == "") != longTerm {
				t.Errorf("%s, %s: got %+v", form.name, duration, e.Statement)
			}
			if len(c.dischargeTasks()) > 0 {
				t.Errorf("%s: the task outlasts the decision", form.name)
			}
		}
	}
}

func TestAStoredOrderWithoutADoseKeepsItsSentence(t *testing.T) {
	c := handoverClinic(t)
	c.note("past=无")
	c.receiveSummary("出院带药：甲氨蝶呤片 10mg 每周一早饭后服")
	e := c.entry("甲氨蝶呤")
	c.stateInCounty(e.Decide(summary.Active, ""))
	shows(t, c.shown("/taking/person/p1"), "每周一早饭后服", "疗程不详")
	shows(t, c.shown(newVisit), "每周一早饭后服")
}

func TestAQuestionedMedicineIsMarkedOnTheResidentsPrescription(t *testing.T) {
	c := handoverClinic(t)
	c.dispense("past=无" + line(1, warfarin, 3, 28))
	path := "/prescription/read/" + string(c.entry(warfarin).Order.Prescription)
	page := func() string { return c.get(care.Phone, caretest.Resident("p1"), path) }
	shows(t, page(), "每天 1 次", "!医院可能改了")
	c.receiveSummary("出院医嘱：华法林先停一\n停，门诊复查后再定")
	shows(t, page(), "医院可能改了这种药", "医院可能改了用药", "!每天 1 次")
	c.note(c.about(warfarin, "rx.keep=@"))
	c.Settle()
	shows(t, page(), "每天 1 次", "!医院可能改了")
}

func TestAMentionQuestionsEveryProductOfItsIngredient(t *testing.T) {
	c := handoverClinic(t)
	c.station.Do(doctor, "taking.note", values{"person": "p1", "name": "甘精胰岛素注射液", "dose": 10, "unit": "IU", "often": "qd", "outside": true})
	c.receiveSummary("诊疗经过：因低血糖将胰岛素减量。")
	shows(t, c.residentsList(), "医院可能改了", "!每次用")
	s := c.facts("p1").Summary
	generic, _ := s.Find(summary.Medicine, "胰岛素")
	c.note("rx.stop=" + generic.Handle() + c.about("甘精", "&rx.keep=@"))
	c.Settle()
	shows(t, c.residentsList(), "每次用", "!不要再用了")
	if len(c.dischargeTasks()) > 0 {
		t.Error("the task outlasts the decisions")
	}
}

func TestAnAllergenCountsAsAnAllergyAndNotAsInUse(t *testing.T) {
	c := handoverClinic(t)
	c.dispense("past=无" + line(1, warfarin, 3, 28))
	c.receiveSummary("既往史：对华法\n林、布洛芬过敏。")
	if e := c.entry("布洛芬"); e.Fact != summary.Allergy || !e.Holds() || e.Passage != "对华法林、布洛芬过敏" {
		t.Errorf("want an allergy with its sentence, got %+v", e.Statement)
	}
	if list := c.facts("p1").Summary.Medicines; len(list) != 1 || list[0].Questioned == nil {
		t.Errorf("want only warfarin in use, and questioned: %+v", list)
	}
}

func TestDecidingADischargeOfflineInBrowser(t *testing.T) {
	d := &desk{user: &user{T: t, tab: webtest.Browser(t, 1366, 1300)}, clinic: handoverClinic(t)}
	d.dispense("past=无" + line(1, warfarin, 3, 28))
	d.receiveSummary("既往史：高血压10年，对磺\n胺过敏。出院诊断：冠心病\n" +
		"出院医嘱：1.华法林减量至1.25mg qd；2.2周后加用" + aspirin + " 100mg qd；3.阿托伐他汀 20mg qn")
	d.station.Cut()
	d.down.Store(true)
	d.sitAt(d.clinic, care.Desk, doctor)
	for _, page := range [][3]string{
		{"discharge-summary", "/record/summary/p1", "华法林减量至1.25mg qd"},
		{"discharge-sheet", "/taking/sheet/p1", "医院可能改了这种药"},
		{"discharge-adopt", adoptHospital, "2周后加用"},
	} {
		d.open(page[1])
		shows(t, d.text("main"), page[2])
		d.inspectBoth(page[0])
	}
	d.click(d.about(aspirin, `[name="rx.adjust"][value="@"]`))
	values := d.about(aspirin, `[...document.querySelectorAll('.visit-use-dose [name^="rx.use.@."]')].map((f) => f.value).join()`)
	if got := webtest.Eval[string](t, d.tab, values); got != ",,,," {
		t.Errorf("want five empty fields, got %q", got)
	}
	d.inspectBoth("discharge-directions")
}

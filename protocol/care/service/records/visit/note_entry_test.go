package visit_test

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/service/records/visit"
	"xiangyi/protocol/care/service/records/vitalsigns"
)

func TestVisitTypeFollowsTheDiagnosis(t *testing.T) {
	c := newClinic(t)
	for _, step := range []struct {
		days         time.Duration
		fields, want string
	}{
		{0, "diagnosis=高血压", "初诊"},
		{1, "diagnosis=手指割伤", "初诊"},
		{2, "diagnosis=换药", "复诊"},
		{1, "diagnosis=感冒", "初诊"},
		{3, "diagnosis=上感", "复诊"},
		{15, "diagnosis=感冒", "初诊"},
		{1, "diagnosis=感冒&visitType=first&past=无", "初诊"},
		{1, "diagnosis=牙痛&visitType=return", "复诊"},
		{1, "diagnosis=糖尿病&complaint=复诊配药", "复诊"},
		{1, "diagnosis=头晕待查", "初诊"},
		{30, "diagnosis=头晕待查", "复诊"},
		{200, "diagnosis=高血压病；2型糖尿病", "复诊"},
		{1, "diagnosis=高血压；湿疹", "初诊"},
		{1, "diagnosis=痛风&protected=true", "初诊"},
		{1, "diagnosis=痛风", "初诊"},
	} {
		c.Advance(step.days * day)
		_, err := c.write(step.fields + "&visitType=auto&complaint=不适")
		c.must(err)
		entries := caretest.Show[visit.Register](c.station, doctor, "visit.register", nil).Entries
		protected := entries[0].Withheld != ""
		if got := entries[0].Kind(); got != step.want && !protected {
			t.Errorf("%s is logged as %s", step.fields, got)
		}
	}
}

func TestARelativesRefillNamesThemAndHasNoExamination(t *testing.T) {
	c := newClinic(t)
	n := c.savedNote("collector=王小样，儿子&findings=&complaint=配药" + line(1, "苯磺酸氨氯地平片", 5, 7))
	if want := "患者未到场，未行体格检查。代取药人：王小样，儿子。"; n.Findings != want || n.First {
		t.Errorf("findings %q, first visit %v", n.Findings, n.First)
	}
	const note = "person=p1&complaint=配药&illness=同前&allergies=无&diagnosis=高血压&plan=服药&"
	for _, fields := range []string{"collector=儿子&findings=神清", "collector=儿子&vitals.pulse=70", "collector=+"} {
		if got := c.formErrors("record.write", note+fields); got != "findings" {
			t.Errorf("%s: errors at %q", fields, got)
		}
	}
}

func TestGlucoseOfAVisitIsJudgedLikeAnyOther(t *testing.T) {
	c := newClinic(t)
	read := func(id care.ID) (o observation.Observation) {
		c.station.Look(func(r protocol.Reader) (err error) {
			o, _, err = care.Read(r, observation.ObservationKind, id)
			return err
		})
		return o
	}
	for _, e := range []vitalsigns.Entry{{Sugar: "7.4", Meal: observation.Fasting}, {Sugar: "7.4", Meal: observation.Fed}, {Sugar: "2.5"}} {
		note, err := c.write("vitals.sugar=" + string(e.Sugar) + "&vitals.meal=" + string(e.Meal))
		c.must(err)
		e.Person, e.Technique = "p1", "own-device"
		got, want := read(note), read(c.station.Do(doctor, "exam.enter", e).About.ID)
		if got.Flag != want.Flag || got.Meal != e.Meal || got.Values[0].Code != want.Values[0].Code {
			t.Errorf("filed %+v, want %+v", got, want)
		}
	}
	note, err := c.write("vitals.sugar=7.4&vitals.meal=fasting")
	c.must(err)
	before := read(note)
	c.station.Do(doctor, "record.correct", c.correctedFindings(note, "（空腹", "（非空腹"))
	if after := read(note); after.Meal != observation.Fed || after.Flag == before.Flag {
		t.Errorf("after the correction: %s, flag %v as before", after.Meal, after.Flag)
	}
}

func TestTheReviewerSeesWhoCollects(t *testing.T) {
	c := treatmentClinic(t)
	page := c.review("collector=王小样，儿子&findings=" + line(1, "苯磺酸氨氯地平片", 5, 7))
	c.signVisit(page.Note)
	c.Settle()
	sheet := c.get(care.Portal, caretest.Staff("ph01", care.Pharmacist), "/prescription/sheet/"+string(orderForm(page).ID))
	shows(t, sheet, "代取药人", "王小样，儿子", "!当面")
}

package followup_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/records/followup"
	"xiangyi/protocol/codec/table"
)

func TestClassNextDateAndReferral(t *testing.T) {
	const good, poor, urgent = "controlled 04-07", "uncontrolled 01-21", "uncontrolled 01-21 urgent"
	f := setUp(t)
	for i, c := range []struct {
		age                      int
		conditions, visits, want string // visits are 20 days apart, the last one today
	}{
		{64, htn, "systolic=139/89", good},
		{64, htn, "systolic=140/80", poor},
		{65, htn, "systolic=149/89", good},
		{65, htn, "systolic=150/80", poor},
		{65, htn, "systolic=130/90", poor},
		{70, htn + " " + dm, "systolic=145/80 glucose=6.9", poor + " " + good},
		{70, htn + " " + dm, "systolic=130/80 randomGlucose=5", good + " unassessed 01-21"},
		{60, htn, "pulse=110", "unassessed 01-21"},
		{60, htn, "systolic=179/109", poor},
		{60, htn, "systolic=180/80", urgent},
		{60, htn, "systolic=150/110", urgent},
		{60, htn, "systolic=120/80 pulse=32", urgent},
		{60, htn, "systolic=120/80 temperature=41", urgent},
		{60, htn, "systolic=80/50", urgent},
		{60, htn, "systolic=120/80 dangerSigns=consciousness", urgent},
		{60, htn, "systolic=120/80 symptoms=palpitations", urgent},
		{60, htn, "systolic=120/80 otherSymptoms=突然口角歪斜，说话不清", urgent},
		{60, htn, "systolic=120/80 otherSymptoms=无胸痛", good},
		{60, dm, "glucose=7.0", poor},
		{60, dm, "glucose=3.9", urgent},
		{60, dm, "randomGlucose=16.7", urgent},
		{60, dm, "glucose=6 offScale=LO", urgent},
		{60, dm, "glucose=6 pulse=101", urgent},
		{60, dm, "glucose=6 temperature=39.1", urgent},
		{60, dm, "glucose=6 hypoglycaemia=occasional", "side-effect 01-21"},
		{60, dm, "glucose=6 complication=yes", "complication 01-21 refer"},
		{60, dm, "sideEffect=yes;sideEffect=yes", "side-effect 01-21 refer"},
		{60, dm, "glucose=8;mode=phone;glucose=8", poor + " refer"},
		{60, dm, "glucose=8;glucose=6;glucose=8", poor},
		{60, dm, "glucose=6;glucose=6 mode=phone", "controlled 03-18"},
		{60, dm, "glucose=6 date=2029-11-30", "controlled 02-28"},
	} {
		id, visits := f.enrol(care.ID(fmt.Sprint("p", i)), c.age, strings.Fields(c.conditions)...), strings.Split(c.visits, ";")
		var v followup.VisitPage
		for n, fields := range visits {
			v = f.visit(id, 20*(n+1-len(visits)), fields)
		}
		var got []string
		for _, o := range v.Outcomes {
			got = append(got, o.Class, o.Next[5:])
		}
		if v.Task.State == "open" {
			got = append(got, map[bool]string{true: "urgent", false: "refer"}[v.Task.Now])
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%+v: got %v", c, got)
		}
	}
	id := f.enrol("pregnant", 38, htn)
	f.station.Do(doctor, "exam.enter", form{"person": id, "pulse": 80, "technique": "counted", "pregnancy": "pregnant"})
	f.wantText(f.visit(id, 0, "systolic=142/85").Task, "Now:true")
}

func TestBadVisitsAreRefused(t *testing.T) {
	f := setUp(t)
	id := f.enrol("anna", 60, htn)
	f.visit(id, 0, "systolic=120/80")
	for fields, code := range map[string]protocol.Code{
		"systolic=120/80": "visit-twice", "systolic=120": "half-pressure", "systolic=80/120": "diastolic-above-systolic",
		"glucose=126": "implausible", "height=1.6": "implausible", "habits.salt=x": "bad-choice", "mode=": "bad-choice",
		"date=2030-01-08": "bad-date", "date=": "bad-date", "examined=2031-01-01": "bad-date", "drug=a": "bad-drugs",
		"symptoms=none symptoms=oedema": "contradiction", "details=cough": "contradiction",
		"date=2030-01-01 readingsOf=2030-01-07": "readings-of-today", "tests=" + strings.Repeat("字", 201): "too-long",
	} {
		f.station.Refused(code, doctor, "followup.visit", f.input(id, 0, fields))
	}
	f.station.Refused("too-young", doctor, "followup.enrol", form{"person": f.enrol("young", 34), "condition": htn})
	f.station.Refused("not-enrolled", doctor, "followup.visit", f.input("young", 0, ""))
}

func TestReferralTask(t *testing.T) {
	f := setUp(t)
	id := f.enrol("anna", 60, htn)
	if old := f.visit(id, -100, "systolic=190/100"); !old.Urgent || old.Task.State != "" {
		t.Errorf("an old visit is urgent without an alarm, got %v %+v", old.Urgent, old.Task)
	}
	v := f.visit(id, 0, "systolic=200/100")
	f.wantText(show[any](f, "referral.form", form{"person": id}), "200/100", "血压达到危急范围")
	for i, state := range []string{"State:open", "State:done"} {
		letter := f.station.Do(doctor, "referral.write", form{
			"person": id, "department": "c1-03", "urgent": i == 1, "agreed": true,
			"diagnosis": "a", "illness": "b", "treatment": "c", "reason": "d",
		})
		if err := f.station.ApplySignature(services, doctor, letter.About); err != nil {
			t.Fatal(err)
		}
		f.wantText(f.result(v.ID).Task, state)
	}
	f.wantText(f.result(v.ID).Forms, "Medicine")
	for i, action := range []protocol.ActionName{"followup.resolve", "followup.void"} {
		v = f.visit(id, 0, fmt.Sprint("systolic=210/10", i))
		f.station.Do(doctor, action, form{"visit": v.ID, "note": "120"})
		f.wantText(f.result(v.ID).Task, "State:done")
	}
}

func TestBacklogRevealsSecondUncontrolledVisit(t *testing.T) {
	f := setUp(t)
	v := f.visit(f.enrol("anna", 60, htn), 0, "systolic=150/90")
	f.visit("anna", -30, "systolic=155/90")
	f.wantText(f.result(v.ID), "State:open", "连续两次")
}

func TestChartShowsDueDateAndVisits(t *testing.T) {
	f := setUp(t)
	f.station.Do(doctor, "followup.visit", f.input(f.enrol("anna", 60, htn), -90, "systolic=130/80 tests=梅毒抗体阳性"))
	f.visit("anna", -1, "systolic=150/90")
	f.wantText(show[identity.PersonPage](f, "identity.person", form{"person": "anna"}).Chart,
		"2030-01-20", "150/90", "控制不满意", "2029-10-09")
}

func TestFormTakesOnlyTodaysReadings(t *testing.T) {
	f := setUp(t)
	id := f.enrol("anna", 60, htn, dm)
	f.visit(id, -1, "systolic=150/95 weight=64 height=160 glucose=8 habits.cigarettes=5 drug=A dose=5mg frequency=qd")
	f.station.Do(doctor, "exam.enter", form{"person": id, "systolic": 131, "diastolic": 81, "sugar": 5.5, "technique": "own-device"})
	filled := func(past bool) (out []string) {
		page := show[followup.FormPage](f, "followup.form", form{"person": id, "past": past})
		// Nobody has been asked about side effects and complications yet.
		for _, field := range slices.Concat(page.Fields["signs"], page.Fields["response"], page.Fields["habits"]) {
			if field.Value != "" {
				out = append(out, field.Name+"="+field.Value)
			}
		}
		return append(out, page.Drugs[0].Name)
	}
	f.wantText(filled(false), "[systolic=131 diastolic=81 height=160 randomGlucose=5.5 habits.cigarettes=5 A]")
	f.wantText(show[followup.FormPage](f, "followup.form", form{"person": id}).Origins, "Qingshan", "手工录入", "血压")
	f.wantText(filled(true), "[height=160 ]")
	f.visit(id, 0, "systolic=131/81 randomGlucose=5.5")
	f.station.Look(func(r protocol.Reader) error {
		n, err := care.Tally(r, observation.AllObservations)
		if n != 2 {
			t.Errorf("%d observations, want yesterday's typed one and today's once", n)
		}
		return err
	})
	f.Advance(24 * time.Hour)
	wrong := f.visit(id, 0, "glucose=6.5 height=160")
	f.wantText(filled(false), "glucose=6.5")
	f.station.Do(doctor, "followup.void", form{"visit": wrong.ID, "note": "wrong person"})
	f.wantText(filled(false), "[height=160 ]")
}

func TestOfficialFormExport(t *testing.T) {
	f := setUp(t)
	id := f.enrol("anna", 60, htn, dm)
	for day := -10; day > -300; day -= 60 {
		f.visit(id, day, "systolic=130/80 weight=64 goalWeight=60 height=160 mood=fair symptoms=oedema drug=甘精胰岛素 dose=10U frequency=qn")
	}
	sheets, err := table.Read(show[care.File](f, "followup.sheet-file", form{"person": id}).Data)
	if err != nil || len(sheets) != 4 {
		t.Fatalf("%d sheets, %v", len(sheets), err)
	}
	f.wantText(sheets[0], f.day(-250)+" "+f.day(-190), "25.0 / 23.4", "9 下肢水肿", "2 一般]", "1 控制满意")
	f.wantText(sheets[3], "8 下肢水肿", "胰岛素 甘精胰岛素 qn 10U", "此次随访分类 未评估")

	protected := f.station.Do(doctor, "followup.visit", f.input(id, 0, "systolic=130/80 glucose=6 tests=梅毒抗体阳性"))
	f.station.ShowRefused("special", doctor, "followup.result", form{"visit": protected.About.ID})
	f.station.ShowRefused("special", doctor, "followup.sheet-file", form{"person": id})
	f.wantText(show[any](f, "followup.person", form{"person": id}), "内容受特别保护", "Due:2030-04-07")
}

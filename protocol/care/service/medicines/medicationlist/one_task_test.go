package medicationlist_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/service/medicines/prescription"
)

// urgent lists the reason and station of each urgent task that a site holds open.
func (s site) urgent() string {
	var out []string
	for _, f := range all[care.Task](s, care.KindTask, "p1", "open") {
		if f.Value.Now || f.Value.Reason == "conflict" {
			out = append(out, f.Value.Reason+"@"+string(f.Value.Site))
		}
	}
	slices.Sort(out)
	return strings.Join(out, " ")
}

func TestOfflineStationOpensTheAlertAndASyncLeavesOneTask(t *testing.T) {
	var d *danger
	steps := map[string]func(){
		"home":   func() { d.home.allergy("布洛芬") },
		"other":  func() { d.other.allergy("布洛芬") },
		"county": func() { d.county.allergy("布洛芬") },
		"hour":   func() { d.Advance(time.Hour) },
		"take": func() {
			d.home.do("today.take", form{"task": all[care.Task](d.home, care.KindTask, "p1", "open")[0].Ref.ID})
		},
		"continue":   func() { d.home.press("继续使用") },
		"stop-other": func() { d.other.press("停用") },
		"withdraw":   func() { d.consent(false) },
		"copy": func() { // without consent, only such a record as a positive skin test's can be written
			allergy := d.county.summary().Allergies[0].Statement
			d.home.Seed(protocol.Ref{Kind: care.KindStatement, ID: "v01.copy"}, "p1", &allergy)
		},
	}
	const atHome, atOther, callBack = "medicine-alert@v01", "medicine-alert@v02", "medicine-given@v01"
	for story, want := range map[string]struct{ home, other, synced string }{
		"home":                       {atHome, "", atHome},
		"home hour":                  {atHome, "", atHome},
		"home take hour":             {atHome, "", atHome},
		"county home take":           {atHome, "", atHome},
		"county hour home hour":      {atHome, "", atHome},
		"home continue hour":         {"", "", ""},
		"other hour":                 {"", atOther, atHome},
		"other home county hour":     {atHome, atOther, atHome},
		"other stop-other home hour": {atHome, "stop-untold@v02", "stop-untold@v02"},
		"county withdraw copy hour":  {callBack, "", callBack},
	} {
		t.Run(story, func(t *testing.T) {
			d = newDanger(t)
			d.handOut(d.approve())
			d.Settle()
			d.home.Cut()
			d.other.Cut()
			for step := range strings.FieldsSeq(story) {
				steps[step]()
				d.Settle()
			}
			if home, other := d.home.urgent(), d.other.urgent(); home != want.home || other != want.other {
				t.Errorf("offline: got %q and %q, want %+v", home, other, want)
			}
			d.home.Restore()
			d.other.Restore()
			d.Settle()
			for _, s := range d.sites() {
				if got := s.urgent(); got != want.synced {
					t.Errorf("%s after the sync: got %q, want %q", s.doctor.ID, got, want.synced)
				}
			}
		})
	}
}

func TestAllergyAgainstAPrescriptionWithoutHistoryHasOneTask(t *testing.T) {
	var d *danger
	var slip string
	steps := map[string]func(){
		"unknown":  func() { d.signedWithoutHistory() },
		"hand":     func() { d.handOut(slip) },
		"sync":     func() { d.Settle() },
		"continue": func() { d.home.press("继续使用") },
		"refute":   func() { d.county.refuteAllergy() },
	}
	for story, want := range map[string]string{
		"unknown":                         "history-check@v01",
		"unknown sync refute":             "",
		"unknown hand":                    "medicine-alert@v01",
		"unknown sync hand":               "", // the doctor answers the alert at the counter
		"hand sync unknown":               "medicine-alert@v01",
		"unknown hand sync continue":      "",
		"hand sync continue sync unknown": "",
	} {
		t.Run(story, func(t *testing.T) {
			d = newDanger(t)
			slip = d.approve()
			d.county.allergy("布洛芬")
			for step := range strings.FieldsSeq(story + " sync") {
				steps[step]()
			}
			if got := d.home.urgent(); got != want {
				t.Errorf("got %q, want %q", got, want)
			}
		})
	}
}

func TestAdjustingAMedicineThatAnotherDoctorStoppedNeedsAReason(t *testing.T) {
	c := crossedStop(t)
	in := c.home.adjustment(5)
	c.home.Refused("reason-missing", c.home.doctor, "taking.adjust", in)
	in["despite"] = "血压仍高"
	c.home.do("taking.adjust", in)
	c.expect(0, "")
}

func TestAddresseeEndsAContactTaskWithoutConsent(t *testing.T) {
	colleague := caretest.Staff("vd09", care.Doctor)
	for _, reason := range []string{"prescription", "history-check"} {
		for _, place := range []protocol.Site{"v01", protocol.County} {
			t.Run(reason+"/"+string(place), func(t *testing.T) {
				d := newDanger(t)
				d.county.Seed(care.StaffKind.Ref(colleague.ID), "", &care.StaffMember{Organisation: "v01", Roles: care.Roles(care.Doctor)})
				dangers[reason].arise(d)
				d.Settle()
				d.consent(false)
				if len(d.open(reason)) != 1 {
					t.Fatal("no task")
				}
				at, sheet := d.home, form{"prescription": d.rx}
				if place == protocol.County {
					at = d.county
				}
				contact := form{"prescription": d.rx, "why": "已电话告知停药"}
				if _, err := d.county.Try(d.other.doctor, "prescription.contacted", contact); err == nil {
					t.Fatal("another village's doctor ended the task")
				}
				page := caretest.Show[prescription.SheetPage](at.Site, colleague, "prescription.sheet", sheet)
				if page.Contact == nil || page.Contact.Continue || len(page.Known) > 0 {
					t.Fatalf("got the form %+v and the facts %+v", page.Contact, page.Known)
				}
				at.Do(colleague, "prescription.contacted", contact)
				if left := d.open(reason); len(left) > 0 {
					t.Errorf("still open: %+v", left[0].Value)
				}
				at.ShowRefused("no-consent", colleague, "prescription.sheet", sheet)
			})
		}
	}
}

func TestAStopKeepsATaskUntilThePatientIsTold(t *testing.T) {
	var d *danger
	told := func() {
		shows(t, d.home.page().Untold, "138****8000", "显示完整号码")
		d.home.submit(d.home.page().Untold[0].Answers[1])
	}
	for name, tc := range map[string]struct{ stop, end func() }{
		"the alert's button": {func() { d.home.press("停用") }, told},
		"the list's form":    {func() { d.home.stop() }, told},
		"undone":             {func() { d.home.stop() }, func() { d.home.press("撤销停用") }},
		"in the county": {func() { d.county.stopMedicine() }, func() {
			d.county.submit(d.county.page().Untold[0].Answers[0])
		}},
	} {
		t.Run(name, func(t *testing.T) {
			d = newDanger(t)
			d.dispenseAgainstAllergy()
			d.Settle()
			tc.stop()
			d.Advance(time.Hour)
			d.Chores()
			open := d.open("stop-untold")
			if len(open) != 1 || !open[0].Value.Now || len(d.open("medicine-alert")) > 0 {
				t.Fatalf("got %s", d.home.urgent())
			}
			d.county.Refused("closed-on-its-page", d.county.doctor, "today.close", form{"task": open[0].Ref.ID})
			tc.end()
			if left := d.open("stop-untold"); len(left) > 0 {
				t.Errorf("still open: %+v", left[0].Value)
			}
		})
	}
}

func TestEndingAnAllergyThatHasAnUrgentTaskNeedsAReason(t *testing.T) {
	for _, status := range []string{"refuted", string(summary.InError)} {
		d := newDanger(t)
		d.dispenseAgainstAllergy()
		d.Settle()
		shows(t, caretest.Show[any](d.home.Site, d.home.doctor, "record.summary", ofPatient), "去掉过敏的理由")
		in := form{"person": "p1", "entry": d.home.summary().Allergies[0].Handle(), "status": status}
		d.home.Refused("reason-missing", d.home.doctor, "record.decide", in)
		in["why"] = "再次用药没有反应"
		d.home.do("record.decide", in)
		d.expect(0, "")
		shows(t, all[summary.Statement](d.home, care.KindStatement, "p1"), "再次用药没有反应")
	}
}

// cancelledAndAllergic hands out a prescription that was cancelled meanwhile, to an allergic patient.
func (d *danger) cancelledAndAllergic() {
	dangers["prescription"].arise(d)
	d.Settle()
	d.county.allergy("布洛芬")
	d.Settle()
}

func TestAnObjectionWaitsBehindTheAlertOfTheSameMedicine(t *testing.T) {
	for label, want := range map[string]string{"停用": "stop-untold@v01", "继续使用": "prescription@v01"} {
		d := newDanger(t)
		d.cancelledAndAllergic()
		if got := d.home.urgent(); got != "medicine-alert@v01" {
			t.Fatalf("got %q, want only the alert", got)
		}
		d.home.press(label)
		d.Settle()
		if got := d.home.urgent(); got != want {
			t.Errorf("after %s: got %q, want %q", label, got, want)
		}
	}
}

func TestAStopIsNoContact(t *testing.T) {
	d := newDanger(t)
	dangers["prescription"].arise(d)
	d.Settle()
	contact := func() string {
		page := caretest.Show[prescription.SheetPage](d.home.Site, d.home.doctor, "prescription.sheet", form{"prescription": d.rx})
		for _, row := range page.Facts.Rows {
			if row.Key == "联系本人的结果" {
				return row.Value
			}
		}
		return ""
	}
	d.home.stopMedicine()
	d.Settle()
	if got, tasks := contact(), d.home.urgent(); got != "尚未告知本人" || tasks != "stop-untold@v01" {
		t.Errorf("before the call: %q, with the tasks %q", got, tasks)
	}
	d.home.submit(d.home.page().Untold[0].Answers[1])
	if got := contact(); got != "已电话告知本人或家属" {
		t.Errorf("after the call: %q", got)
	}
}

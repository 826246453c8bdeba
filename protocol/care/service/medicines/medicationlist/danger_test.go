package medicationlist_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/codec/pinyin"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

// danger is a week's course of ibuprofen that the patient should not be taking.
type danger struct {
	*clinic
	rx, handout care.ID
}

func newDanger(t *testing.T) *danger {
	c := newClinic(t)
	c.county.Seed(chart.MedicineKind.Ref("ibuprofen"), "", &chart.Medicine{
		Generic: "布洛芬片", Strength: "200mg", Form: "01", Unit: "mg", Piece: "片", Pack: 28, Fen: 520, Often: "qd",
		Each: "200", Usual: "200", Ingredients: []string{"ibuprofen"}, Routes: []string{"1"}, Keys: pinyin.Index("布洛芬片"),
	})
	c.Settle()
	return &danger{clinic: c}
}

func (d *danger) approve() (slip string) {
	slip = d.prescribe(d.home.note("腰痛", "无"), "ibuprofen", 200, "续方")
	d.rx = all[chart.Prescription](d.home, chart.KindPrescription, "p1")[0].Ref.ID
	return slip
}

func (d *danger) dispenseAgainstAllergy() {
	slip := d.approve()
	d.county.allergy("布洛芬")
	d.handout = d.handOut(slip)
}

func (d *danger) open(reason string) []care.Found[care.Task] {
	d.Settle()
	tasks := all[care.Task](d.home, care.KindTask, "p1", "open")
	return slices.DeleteFunc(tasks, func(f care.Found[care.Task]) bool { return f.Value.Reason != reason })
}

func (s site) refuteAllergy() {
	s.do("record.decide", form{"person": "p1", "entry": s.summary().Allergies[0].Handle(), "status": "refuted", "why": "已核实"})
}

func (s site) stopMedicine() {
	s.do("taking.decide", form{"person": "p1", "entry": s.summary().Medicines[0].Handle(), "decision": "stop", "why": "过敏"})
}

func (d *danger) continueOnSheet() {
	in := form{"prescription": d.rx, "why": "已与专科医生商定"}
	d.home.Refused("still-in-use", d.home.doctor, "prescription.contacted", in)
	in["continue"] = true
	d.home.do("prescription.contacted", in)
}

// continueWith presses a button of the medication list, first without its reason.
func (d *danger) continueWith(label string) {
	for _, b := range d.home.buttons(label) {
		if b.Reason == nil {
			continue
		}
		in := form{}
		for _, f := range b.Fields {
			in[f.Name] = f.Value
		}
		delete(in, "next")
		d.home.Refused("reason-missing", d.home.doctor, protocol.ActionName(strings.TrimPrefix(b.Action, "/do/")), in)
		d.home.submit(b)
		return
	}
	d.home.t.Fatalf("no %s asks for a reason", label)
}

var dangers = map[string]struct {
	arise     func(*danger)
	goOn      func(*danger)
	ofAllergy bool
}{
	"medicine-alert": {
		arise:     (*danger).dispenseAgainstAllergy,
		goOn:      func(d *danger) { d.continueWith("继续使用") },
		ofAllergy: true,
	},
	"medicine-dispute": {
		arise: func(d *danger) {
			d.handOut(d.approve())
			slip := d.approve()
			d.county.stop()
			d.handout = d.handOut(slip)
		},
		goOn: func(d *danger) { d.continueWith("以此为准") },
	},
	"prescription": {
		arise: func(d *danger) {
			slip := d.approve()
			d.county.StateReason(d.home.doctor, "p1")
			d.county.Do(d.home.doctor, "prescription.cancel", form{"prescription": d.rx, "why": "写错了"})
			d.handout = d.handOut(slip)
		},
		goOn: (*danger).continueOnSheet,
	},
	"history-check": {
		arise: func(d *danger) { // the medication list has no alert below a serious one
			slip := d.approve()
			d.county.note("支气管哮喘", "无")
			d.handout = d.handOut(slip)
			d.signedWithoutHistory()
		},
		goOn: (*danger).continueOnSheet,
	},
}

func (d *danger) signedWithoutHistory() {
	ref := protocol.Ref{Kind: medicationrequest.KindReview, ID: d.rx}
	var review medicationrequest.Review
	d.home.Look(func(r protocol.Reader) (err error) {
		review, _, err = care.Read(r, medicationrequest.ReviewKind, ref.ID)
		return err
	})
	review.Provisional = []string{"history-unknown[]"}
	d.home.Seed(ref, "p1", &review)
}

func (d *danger) consent(given bool) {
	d.Advance(time.Minute)
	v := care.Consent{Person: "p1", Purpose: care.ConsentHealth, Given: given, At: d.Now()}
	d.home.Seed(care.ConsentRef("p1", care.ConsentHealth), "p1", &v)
}

func TestEveryDangerAboutAMedicineInUseIsListed(t *testing.T) {
	for reason, tt := range care.TaskTypesOf(services()) {
		ofMedicines := slices.ContainsFunc(tt.Paths, func(p string) bool {
			return strings.HasPrefix(p, "/taking/person/") || strings.HasPrefix(p, "/prescription/sheet/")
		})
		endsWithMedicine := ofMedicines && tt.Sides != nil && tt.Outcomes == nil && !tt.ClosedByHand
		if _, listed := dangers[reason]; listed != endsWithMedicine {
			t.Errorf("%s: listed %t, want %t", reason, listed, endsWithMedicine)
		}
	}
}

func TestDangerEndsOnlyWhenGoneOrDecided(t *testing.T) {
	for reason, tc := range dangers {
		remedies := map[string]func(*danger){
			"continued":             tc.goOn,
			"stopped":               func(d *danger) { d.home.stopMedicine() },
			"stopped in the county": func(d *danger) { d.county.stopMedicine() },
			"returned":              func(d *danger) { d.takeBack(d.handout) },
			"course over":           func(d *danger) { d.Advance(15 * day); d.Chores() },
		}
		if tc.ofAllergy {
			remedies["refuted"] = func(d *danger) { d.home.refuteAllergy() }
			remedies["refuted in the county"] = func(d *danger) { d.county.refuteAllergy() }
		}
		for name, remedy := range remedies {
			t.Run(reason+"/"+name, func(t *testing.T) {
				d := newDanger(t)
				tc.arise(d)
				d.Advance(time.Hour)
				open := d.open(reason)
				if len(open) != 1 {
					t.Fatalf("got %d tasks, want 1", len(open))
				}
				task := open[0].Ref.ID
				d.home.Refused("closed-on-its-page", d.home.doctor, "today.close", form{"task": task})
				d.home.Refused("closed-on-its-page", d.home.doctor, "today.decide", form{"task": task, "note": "已电话联系"})
				shows(t, caretest.Show[any](d.home.Site, d.home.doctor, "today.crossings", nil), "!today.close")
				d.home.note("感冒", "不详")
				d.Chores()
				if len(d.open(reason)) != 1 {
					t.Fatal("the task ended while the danger stood")
				}
				remedy(d)
				if left := d.open(reason); len(left) > 0 {
					t.Errorf("still open: %+v", left[0].Value)
				}
			})
		}
	}
}

func TestStopClosesTheTaskOffline(t *testing.T) {
	d := newDanger(t)
	d.dispenseAgainstAllergy()
	d.expect(1, "medicine-alert!")
	d.home.Cut()
	d.home.press("停用")
	if got := d.home.tasks(); got != "" {
		t.Errorf("got %s", got)
	}
}

func TestTaskThatAStationClosedTooEarlyOpensAgain(t *testing.T) {
	d := newDanger(t)
	d.dispenseAgainstAllergy()
	task := d.open("medicine-alert")[0]
	task.Value.State, task.Value.Result = "done", "done"
	d.home.Seed(task.Ref, "p1", &task.Value)
	d.expect(1, "medicine-alert!")
}

func TestWithdrawnConsentLeavesACallBack(t *testing.T) {
	d := newDanger(t)
	d.dispenseAgainstAllergy()
	d.expect(1, "medicine-alert!")
	d.consent(false)
	calls := d.open("medicine-given")
	if got := d.home.tasks(); got != "medicine-given!" {
		t.Fatalf("got %s", got)
	}
	d.home.do("today.decide", form{"task": calls[0].Ref.ID, "outcome": care.CallBackOutcomes[1]})
	d.consent(true)
	if len(d.open("medicine-alert")) != 1 {
		t.Error("no task once the list can be opened again")
	}
}

func TestTaskOfADeceasedPatientCanBeEnded(t *testing.T) {
	d := newDanger(t)
	d.dispenseAgainstAllergy()
	d.expect(1, "medicine-alert!")
	d.home.do("identity.death", form{"person": "p1", "date": d.Now().In(care.Zone).Format(time.DateOnly)})
	d.Settle()
	d.home.press("停用")
	d.expect(0, "")
}

func TestContinuingFromTheSheetInABrowser(t *testing.T) {
	first := webtest.Browser(t, 1366, 768)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		d := newDanger(t)
		dangers["prescription"].arise(d)
		d.Settle()
		names := strings.Fields("王样例 女 区医生 卫生站 布洛芬片 腰痛 续方 写错了 片 已向医生核实 继续使用：病情需要")
		sites := pagetest.Sites{Services: serviceregistry.Services(), Station: d.home.Site, County: d.county.Site, Now: d.Now, Names: names}
		b := sites.Serve(t, first, pagetest.On(care.Desk, lang), d.home.doctor)
		b.Open("/prescription/sheet/" + string(d.rx))
		b.Check("contact", "继续使用的理由", "Reason for continuing")
		b.Fill("why", "病情需要")
		b.Press(`[action="/do/prescription.contacted"] button`)
		if left := d.open("prescription"); len(left) > 0 {
			t.Errorf("still open: %+v", left[0].Value)
		}
	}
}

func TestTellingOfAStopInABrowser(t *testing.T) {
	first := webtest.Browser(t, 1366, 768)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		d := newDanger(t)
		d.dispenseAgainstAllergy()
		d.Settle()
		d.home.Cut()
		names := strings.Fields("王样例 女 区医生 卫生站 病历上写着对这种药或同类药过敏：布洛芬 布洛芬片 布洛芬 腰痛 片")
		sites := pagetest.Sites{Services: serviceregistry.Services(), Station: d.home.Site, County: d.county.Site, Now: d.Now, Names: names}
		b := sites.Serve(t, first, pagetest.On(care.Desk, lang), d.home.doctor)
		b.Open("/record/summary/p1")
		b.Check("allergy", "去掉过敏的理由", "Reason for removing the allergy")
		b.Open("/taking/person/p1")
		b.Press(`[data-prompt] [action="/do/taking.decide"] button`)
		b.Press(`[data-prompt] [action="/do/identity.reveal"] button`)
		b.Check("untold", "13800138000", "13800138000")
		b.Press(`[data-prompt] [action="/do/today.decide"] button`)
		if got := d.home.urgent(); got != "" {
			t.Errorf("still open: %s", got)
		}
	}
}

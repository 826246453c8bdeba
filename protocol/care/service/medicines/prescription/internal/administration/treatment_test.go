package administration_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/medicationadministration"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/appraisal"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paper"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	"xiangyi/protocol/codec/table"
)

func TestInstructionsOrderASkinTestThatTheMedicineDoesNotRequire(t *testing.T) {
	for heed, held := range map[string]bool{
		"皮试": true, "皮试阴性后用": true, "Skin test": true, "不做皮试不能用": true,
		"免皮试": false, "不需要做皮试": false, "无需进行皮试，慢滴": false,
	} {
		t.Run(heed, func(t *testing.T) {
			v := TreatmentRoom(t)
			line := Drip(Saline, 1, 40)
			line.Heed = heed
			id := v.Prescribe(v.Note(), line)
			v.V01.Do(Doctor, "people.sign", SignInput{ID: id, As: prescription.AsPrescriber})
			slip := PacksSlip(v.Code(v.ApproveAndChoose(id)), "4")
			if held {
				v.V01.Refused("skin-test-pending", Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, slip))
				v.V01.Do(Doctor, ActSkinTest, SkinReading{Prescription: id, Medicine: Saline, Result: chart.SkinNegative})
			}
			v.V01.Do(Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, slip))
		})
	}
}

func TestEveryDispensingPathWaitsForTheSkinTest(t *testing.T) {
	v := TreatmentRoom(t)
	id := v.ApproveAndChoose(v.Infusion())
	whole := PacksSlip(v.Code(id), "4", "4")
	v.V01.Refused("skin-test-pending", Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, whole))
	v.V01.Refused("skin-test-pending", Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, PacksSlip(v.Code(id), "0", "4")))
	v.V01.Refused("skin-test-pending", Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v02"})
	v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "c1"})
	v.Settle()
	v.County.Refused("skin-test-pending", Pharmacist, "prescription.hand-out", v.County.AtCounter(Pharmacist, whole))
	v.County.Do(Pharmacist, ActSkinTest, SkinResult(id, chart.SkinDoubtful))
	v.County.Refused("skin-test-pending", Pharmacist, "prescription.hand-out", v.County.AtCounter(Pharmacist, whole))
	for _, off := range []time.Duration{time.Hour, -73 * time.Hour} {
		in := SkinResult(id, chart.SkinNegative)
		in.Read = v.Now().Add(off)
		v.County.Refused("read-wrong", Pharmacist, ActSkinTest, in)
	}
	v.Advance(time.Minute)
	v.County.Do(Pharmacist, ActSkinTest, SkinResult(id, chart.SkinNegative))
	v.County.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v02"})
	v.Settle()
	v.V02.Do(Colleague, "prescription.hand-out", v.V02.AtCounter(Colleague, whole))

	v.County.Do(Supervisor, "prescription.offline-policy", counter.OfflineRules{Enabled: true, Days: 3, Medicines: []care.ID{Antitoxin, Saline}})
	v.Settle()
	v.V01.Cut()
	id = v.Infusion()
	v.V01.Refused("skin-test-pending", Doctor, ActOffline, v.V01.AtCounter(Doctor, counter.OfflineSlip{Prescription: id, Slip: PacksSlip("", "4", "4")}))
	v.V01.Do(Doctor, ActSkinTest, SkinResult(id, chart.SkinNegative))
	v.V01.Do(Doctor, ActOffline, v.V01.AtCounter(Doctor, counter.OfflineSlip{Prescription: id, Slip: PacksSlip("", "4", "4")}))
	printed := fmt.Sprint(caretest.Show[parts.Sheet](v.V01, care.Machine("printing"), paper.File, forms.PrescriptionInput{Prescription: id}).Rows)
	for _, want := range []string{"第 1 组，静脉滴注，每分钟 40 滴", "皮试阴性（" + v.Now().In(care.Zone).Format("2006-01-02 15:04") + "，石医生）"} {
		if !strings.Contains(printed, want) {
			t.Errorf("the paper lacks %q: %s", want, printed)
		}
	}
}

func TestAPositiveTestStopsItsGroupAndLeavesTheRest(t *testing.T) {
	v := TreatmentRoom(t)
	id := v.ApproveAndChoose(v.Infusion("loratadine"))
	v.V01.Do(Doctor, ActSkinTest, SkinResult(id, chart.SkinPositive))
	v.V01.Refused("skin-test-positive", Doctor, ActSkinTest, SkinResult(id, chart.SkinNegative))
	v.V01.Refused("skin-test-positive", Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, PacksSlip(v.Code(id), "4", "4", "1")))
	v.V01.Refused("skin-test-positive", Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "c1"})
	v.County.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "c1"}) // the county has not heard of it yet
	v.Settle()
	v.County.Refused("elsewhere", Pharmacist, "prescription.hand-out", PacksSlip(v.Code(id), "0", "0", "1"))
	v.V01.Do(Herself, prescription.Choose, prescription.Wanted{Prescription: id, Place: "v01"})
	v.V01.Do(Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, PacksSlip(v.Code(id), "0", "0", "1")))
}

func TestTheVisitsCheckoutObeysTheSkinTest(t *testing.T) {
	v := TreatmentRoom(t)
	id := v.ApproveAndChoose(v.Infusion("loratadine"))
	var c rx.Case
	v.V01.Look(func(r protocol.Reader) (err error) {
		c, err = rx.Read(r, id)
		return err
	})
	v.V01.Refused("skin-test-pending", Doctor, counter.ActCheckout, Pay(c.Note, "cash"))
	v.V01.Do(Doctor, ActSkinTest, SkinResult(id, chart.SkinPositive))
	v.V01.Do(Doctor, counter.ActCheckout, Pay(c.Note, "cash"))
	v.V01.Look(func(r protocol.Reader) error {
		takes, err := chart.Takes(r, Granny)
		if len(takes) != 1 || takes[0].Value.Medicine != "loratadine" {
			t.Errorf("she was given %+v", takes)
		}
		return err
	})
}

func TestAPositiveTestCancelsWhatAnotherSiteCouldDispense(t *testing.T) {
	v := TreatmentRoom(t)
	id, other := v.ApproveAndChoose(v.Infusion("loratadine")), v.Infusion("loratadine")
	v.Settle()
	v.County.Do(Pharmacist, ActSkinTest, SkinResult(id, chart.SkinPositive))
	v.Settle()
	if a, b := v.State(v.V01, id), v.State(v.V01, other); a != medicationrequest.Stopped || b != medicationrequest.Stopped {
		t.Errorf("the tested prescription is %s and the other one %s", a, b)
	}

	v.Advance(time.Minute)
	note := v.Note()
	v.V01.Refused("test-needed", Doctor, ActCompose, NewOrder(v.V01, note, FaceToFace, WithTest(Drip(Antitoxin, 0, 0), rx.TestSpared)))
	draft := v.Prescribe(note, Drip(Antitoxin, 0, 0))
	v.V01.Do(Doctor, ActSkinTest, SkinResult(draft, chart.SkinPositive))
	v.Advance(time.Minute)
	v.Revise(v.V01, draft, Drip(Antitoxin, 0, 0))
	v.V01.Refused("skin-test-positive", Doctor, "people.sign", SignInput{ID: draft, As: prescription.AsPrescriber})
}

func TestAnInfusionIsOneGroup(t *testing.T) {
	v := TreatmentRoom(t)
	for _, tt := range []struct {
		code   protocol.Code
		change func(*prescription.Entry)
	}{
		{"group-mismatch", func(e *prescription.Entry) { e.Often = "qd" }},
		{"group-mismatch", func(e *prescription.Entry) { e.Days = 3 }},
		{"group-mismatch", func(e *prescription.Entry) { e.Route, e.Rate = "403", 0 }},
		{"group-wrong", func(e *prescription.Entry) { e.Route = "1" }},
		{"rate-wrong", func(e *prescription.Entry) { e.Rate = 400 }},
		{"group-missing", func(e *prescription.Entry) { e.Group = 0 }},
		{"rate-missing", func(e *prescription.Entry) { e.Rate = 0 }},
	} {
		e := Drip(Saline, 1, 40)
		tt.change(&e)
		saved, err := v.V01.Try(Doctor, ActCompose, NewOrder(v.V01, v.Note(), FaceToFace, Drip(Antitoxin, 1, 0), e))
		if err == nil {
			_, err = v.V01.Try(Doctor, "people.sign", SignInput{ID: saved.About.ID, As: prescription.AsPrescriber})
		}
		if no, refused := protocol.AsRefusal(err); !refused || no.Code != tt.code {
			t.Errorf("%+v: %v, want %s", e, err, tt.code)
		}
	}
}

func TestEachDoseIsRecordedOnce(t *testing.T) {
	const action = "prescription.administer"
	v := TreatmentRoom(t)
	id := v.ApproveAndChoose(v.Infusion())
	code := v.Code(id)
	v.V01.Cut()
	dose := func(n int, outcome, remark string) DoseEntry {
		return DoseEntry{Prescription: id, Medicine: Saline, Number: n, Outcome: outcome, Remark: remark}
	}
	listed := func() string {
		return fmt.Sprint(caretest.Show[forms.ListPage](v.V01, Doctor, "prescription.injections", nil).Table.Rows)
	}
	v.V01.Do(Doctor, ActSkinTest, SkinResult(id, chart.SkinNegative))
	v.V01.Refused("not-dispensed", Doctor, action, dose(1, rx.DoseGiven, ""))
	v.V01.Do(Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, PacksSlip(code, "4", "4")))
	v.V01.Do(Doctor, action, dose(1, rx.DoseGiven, ""))
	v.V01.Refused("changed", Doctor, action, dose(1, rx.DoseGiven, "另一个窗口"))
	v.V01.Refused("reason-missing", Doctor, action, dose(2, rx.DoseGiven, ""))
	v.Advance(8 * time.Hour)
	v.V01.Do(Doctor, action, dose(2, rx.DoseInterrupted, "针眼处肿痛"))
	if !strings.Contains(listed(), "2/4") {
		t.Errorf("the worklist is %s", listed())
	}
	v.Advance(16 * time.Hour)
	v.V01.Refused("reason-missing", Doctor, action, dose(3, rx.DoseGiven, ""))
	v.V01.Do(Doctor, action, dose(3, medicationadministration.DoseOmitted, "本人未到"))
	v.Advance(3 * Day)
	_, err := v.V01.Try(Doctor, action, dose(4, rx.DoseGiven, "补输"))
	if no, refused := protocol.AsRefusal(err); !refused || no.Code != "skin-test-lapsed" || no.Field != "started" {
		t.Errorf("a dose on a lapsed test: %v", err)
	}
	v.ExpectPage("prescription/treatment", caretest.Show[*Treatment](v.V01, Doctor, "prescription.treatment", forms.PrescriptionInput{Prescription: id}),
		"给药前请重做皮试")
	v.V01.Do(Doctor, ActSkinTest, SkinResult(id, chart.SkinNegative))
	v.V01.Do(Doctor, action, dose(4, rx.DoseGiven, "补输"))
	v.V01.Refused("course-complete", Doctor, action, dose(5, rx.DoseGiven, "再输"))
	page := caretest.Show[*Treatment](v.V01, Doctor, "prescription.treatment", forms.PrescriptionInput{Prescription: id})
	if len(page.Orders) != 1 || len(page.Orders[0].Records.Rows) != 6 || listed() != "[]" {
		t.Errorf("the record is %+v and the worklist %s", page.Orders, listed())
	}
}

func TestAPositiveTestEndsARunningCourse(t *testing.T) {
	v := TreatmentRoom(t)
	id := v.ApproveAndChoose(v.Infusion())
	v.V01.Do(Doctor, ActSkinTest, SkinResult(id, chart.SkinNegative))
	v.V01.Do(Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, PacksSlip(v.Code(id), "4", "4")))
	v.V01.Do(Doctor, ActSkinTest, SkinResult(id, chart.SkinPositive))
	v.V01.Refused("skin-test-positive", Doctor, "prescription.administer",
		DoseEntry{Prescription: id, Medicine: Saline, Number: 1, Outcome: rx.DoseGiven})
	v.V01.Look(func(r protocol.Reader) error {
		takes, err := chart.Takes(r, Granny)
		if len(takes) != 1 || takes[0].Value.Medicine != Saline {
			t.Errorf("the medication list is %+v", takes)
		}
		return err
	})
}

func TestNoDoseFollowsAStopOnTheMedicationList(t *testing.T) {
	v := TreatmentRoom(t)
	id := v.ApproveAndChoose(v.Infusion())
	v.V01.Do(Doctor, ActSkinTest, SkinResult(id, chart.SkinNegative))
	handout := v.V01.Do(Doctor, "prescription.hand-out", v.V01.AtCounter(Doctor, PacksSlip(v.Code(id), "4", "4"))).About.ID
	v.V01.Seed(chart.MedicationStatementKind.Ref(rx.TakingID(handout, 0)), Granny, &chart.MedicationStatement{Person: Granny, Ended: "已退药"})
	v.V01.Refused("course-ended", Doctor, "prescription.administer",
		DoseEntry{Prescription: id, Medicine: Saline, Number: 1, Outcome: rx.DoseGiven})
}

func TestLaterReviewAppliesWhenNoPharmacistAnswers(t *testing.T) {
	v := NewVillage(t)
	policy := counter.LaterReview{OfflineRules: counter.OfflineRules{Enabled: true, Days: 7, Medicines: []care.ID{"metformin"}}}
	v.County.Do(Supervisor, "prescription.offline-policy", policy)
	id := v.Signed(v.V01)
	v.Settle()
	v.Advance(9 * time.Minute)
	v.V01.Refused("county-has-it", Doctor, ActOffline, SlipBeforeReview(id))
	policy.Wait = 241
	v.County.Refused("wait-wrong", Supervisor, "prescription.offline-policy", policy)
	policy.Wait = 10
	v.County.Do(Supervisor, "prescription.offline-policy", policy)
	v.Settle()
	v.V01.Refused("county-has-it", Doctor, ActOffline, SlipBeforeReview(id))
	var reads care.Reads
	sheet := care.Request{Actor: Doctor, Name: "prescription.sheet", Input: fmt.Appendf(nil, `{"prescription":%q}`, id)}
	if _, err := v.V01.Engine.Show(care.WithReads(t.Context(), &reads), sheet); err != nil || reads.ValidFor().Round(time.Minute) != time.Minute {
		t.Errorf("a minute before the wait ends, the open page repaints after %v: %v", reads.ValidFor(), err)
	}

	write := func(medicine care.ID, dose protocol.Decimal, where string) care.ID {
		id := v.PrescribeOn(chart.PrescriptionTerms{Where: where, Asked: true, Valid: 1}, v.Note(), OralLine(medicine, dose, "qd", 3))
		v.V01.Do(Doctor, "people.sign", SignInput{ID: id, As: prescription.AsPrescriber})
		return id
	}
	online, unlisted, returned := write("metformin", "0.5", rx.Online), write("loratadine", "10", rx.Here), v.Signed(v.V01)
	v.Settle()
	v.County.Do(Pharmacist, "prescription.return", v.County.ReturnForm(returned, "请核对"))
	v.Settle()
	v.V01.Do(Doctor, "people.sign", SignInput{ID: returned, As: prescription.AsPrescriber})
	v.Settle()
	v.Advance(10 * time.Minute)
	v.V01.Refused("review-first", Doctor, ActOffline, SlipBeforeReview(online))
	v.V01.Refused("not-listed", Doctor, ActOffline, SlipBeforeReview(unlisted))
	v.V01.Refused("was-returned", Doctor, ActOffline, SlipBeforeReview(returned))
	if next := caretest.Show[prescription.SheetPage](v.V01, Doctor, "prescription.sheet", forms.PrescriptionInput{Prescription: id}).Next; next.Action.Label != "先发药，后补审" {
		t.Errorf("the sheet offers %+v", next)
	}
	v.V01.Do(Doctor, ActOffline, v.V01.AtCounter(Doctor, SlipBeforeReview(id)))
	v.ExpectStatus(id, "已发药，未经药师审核", 4)
}

func TestSupervisorsScoreASampleAndThePrescriberAnswers(t *testing.T) {
	v := NewVillage(t)
	for range 21 {
		v.Reviewed()
	}
	v.Prescribe(v.Note(), Metformin()) // a draft does not count
	v.Advance(15 * Day)
	v.Chores()
	v.Chores()
	sampledIn := v.Now().In(care.Zone).Format("2006-01")
	page := caretest.Show[appraisal.AppraisalsPage](v.County, Supervisor, "prescription.appraisals", nil)
	if shown := fmt.Sprint(page.Facts, page.Rows); page.Waiting != 2 || strings.Contains(shown, "石") {
		t.Fatalf("%d wait, and the first shows %s", page.Waiting, shown)
	}
	id := page.ID
	v.County.Refused("words-missing", Supervisor, "prescription.appraise", appraisal.Verdict{Prescription: id, Missing: []string{"dosage"}, Words: ""})
	v.County.Do(Supervisor, "prescription.appraise", appraisal.Verdict{Prescription: id, Missing: []string{"dosage", "form", "form"}, Words: "请写明饭后服用"})
	v.County.Refused("not-sampled", Supervisor, "prescription.appraise", appraisal.Verdict{Prescription: id})
	page = caretest.Show[appraisal.AppraisalsPage](v.County, Pharmacist, "prescription.appraisals", nil)
	assistant := caretest.Staff("assistant", care.Pharmacist)
	v.County.Seed(care.StaffKind.Ref(assistant.ID), "", &care.StaffMember{Roles: care.Roles(care.Pharmacist), Organisation: "c1", Title: "245"})
	v.County.ShowRefused("assistant-pharmacist", assistant, "prescription.appraisals", nil)
	v.County.Refused("assistant-pharmacist", assistant, "prescription.appraise", appraisal.Verdict{Prescription: page.ID})
	v.County.Do(Pharmacist, "prescription.appraise", appraisal.Verdict{Prescription: page.ID})
	v.Settle()
	if other := caretest.Show[appraisal.AppraisalsPage](v.County, Supervisor, "prescription.appraisals",
		map[string]string{"month": "202001"}).Findings; len(other.Rows) != 1 || len(other.Controls.Warnings) != 1 {
		t.Errorf("an open finding of another month is not explained: %+v", other)
	}
	v.V01.Cut()
	if open := caretest.Show[appraisal.FindingsPage](v.V01, Doctor, "prescription.findings", nil).Open; len(open) != 1 || open[0].Score != 60 {
		t.Fatalf("the doctor's findings are %+v", open)
	}
	v.V01.Refused("no-finding", Colleague, "prescription.answer", forms.Reason{Prescription: id, Why: "不是我开的"})
	v.V01.Do(Doctor, "prescription.answer", forms.Reason{Prescription: id, Why: "以后写明"})
	v.V01.Restore()
	v.Settle()
	page = caretest.Show[appraisal.AppraisalsPage](v.County, Supervisor, "prescription.appraisals", nil)
	for month, want := range map[string]string{"": "[石医生 21 2 2 1 80 ", "2020年1月": "[记录数 0]", sampledIn: "[处方数 21]"} {
		in := map[string]any{"month": month, "export": true}
		sheets, err := table.Read(caretest.Show[care.File](v.County, Supervisor, "prescription.appraisals", in).Data)
		if got := fmt.Sprint(sheets, err); !strings.Contains(got, want) {
			t.Errorf("the figures of %q are %s, want %s", month, got, want)
		}
	}
	v.County.ShowRefused("bad-month", Supervisor, "prescription.appraisals", map[string]string{"month": "2030-13"})
	if page.Findings.Rows[0].Cells[2].Text != "以后写明" {
		t.Errorf("the answers are %+v", page.Findings.Rows)
	}
}

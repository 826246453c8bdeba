package prescription

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

const (
	antitoxin care.ID = "antitoxin" // needs a skin test, and is unrelated to the fixture's penicillin allergy
	saline    care.ID = "saline"
)

func treatmentRoom(t *testing.T) *village {
	v := clinic(t)
	v.county.Seed(care.MedicineRef(antitoxin), "", &care.Medicine{
		Generic: "破伤风抗毒素", Strength: "1500IU", Unit: "IU", Piece: "支", Each: "1500", Pack: 1, Fen: 500, Often: "bid",
		Ingredients: []string{"破伤风抗毒素"}, Routes: []string{intravenous}, SkinTest: true,
	})
	v.county.Seed(care.MedicineRef(saline), "", &care.Medicine{
		Generic: "氯化钠注射液", Strength: "250ml", Form: infusionBag, Unit: "ml", Piece: "袋", Each: "250", Pack: 1, Fen: 350,
		Often: "bid", Ingredients: []string{"氯化钠"}, Routes: []string{intravenous},
	})
	v.Settle()
	return v
}

func drip(id, medicine care.ID, group, rate int) Entry {
	e := takes(id, medicine, map[care.ID]protocol.Decimal{antitoxin: "1500", saline: "250"}[medicine], "bid", 2)
	e.Route, e.Group, e.Rate = intravenous, group, rate
	return e
}

// infusion is signed: a group of two lines, and then any tablets.
func (v *village) infusion(tablets ...care.ID) care.ID {
	v.t.Helper()
	id := v.begins(v.v01, doctor, granny)
	v.v01.Do(doctor, "prescription.add", withTest(drip(id, antitoxin, 1, 0), "negative")) // a claim, not a record
	v.v01.Do(doctor, "prescription.add", drip(id, saline, 1, 40))
	for _, m := range tablets {
		v.v01.Do(doctor, "prescription.add", takes(id, m, "10", "qd", 2))
	}
	v.v01.Do(doctor, "prescription.settle", here(id))
	v.v01.Do(doctor, "people.sign", seals{id, AsPrescriber})
	return id
}

func (v *village) approveAndChoose(id care.ID) care.ID {
	v.t.Helper()
	v.Settle()
	v.county.Do(pharmacist, "people.sign", seals{id, AsReviewer})
	v.Settle()
	v.v01.Do(herself, Choose, Wanted{id, "v01"})
	v.Settle()
	return id
}

func slipOf(code string, packs ...string) Slip {
	s := Slip{Code: code, Packs: packs, Paid: "cash", Why: "皮试", Verified: "已人工核对"}
	for range packs {
		s.Batch = append(s.Batch, "B1")
	}
	return s
}

func reading(id care.ID, result string) SkinReading {
	return SkinReading{Prescription: id, Medicine: antitoxin, Result: result}
}

func TestInstructionsOrderASkinTestThatTheMedicineDoesNotRequire(t *testing.T) {
	for heed, held := range map[string]bool{
		"皮试": true, "皮试阴性后用": true, "Skin test": true, "不做皮试不能用": true,
		"免皮试": false, "不需要做皮试": false, "无需进行皮试，慢滴": false,
	} {
		t.Run(heed, func(t *testing.T) {
			v := treatmentRoom(t)
			id := v.begins(v.v01, doctor, granny)
			line := drip(id, saline, 1, 40)
			line.Heed = heed
			v.v01.Do(doctor, "prescription.add", line)
			v.v01.Do(doctor, "prescription.settle", here(id))
			v.v01.Do(doctor, "people.sign", seals{id, AsPrescriber})
			slip := slipOf(v.code(v.approveAndChoose(id)), "4")
			if held {
				v.v01.Refused("skin-test-pending", doctor, "prescription.hand-out", slip)
				v.v01.Do(doctor, actSkinTest, SkinReading{Prescription: id, Medicine: saline, Result: care.SkinNegative})
			}
			v.v01.Do(doctor, "prescription.hand-out", slip)
		})
	}
}

func TestEveryDispensingPathWaitsForTheSkinTest(t *testing.T) {
	v := treatmentRoom(t)
	id := v.approveAndChoose(v.infusion())
	whole := slipOf(v.code(id), "4", "4")
	v.v01.Refused("skin-test-pending", doctor, "prescription.hand-out", whole)
	v.v01.Refused("skin-test-pending", doctor, "prescription.hand-out", slipOf(v.code(id), "0", "4"))
	v.v01.Refused("skin-test-pending", herself, Choose, Wanted{id, "v02"})
	v.v01.Do(herself, Choose, Wanted{id, "c1"})
	v.Settle()
	v.county.Refused("skin-test-pending", pharmacist, "prescription.hand-out", whole)
	v.county.Do(pharmacist, actSkinTest, reading(id, care.SkinDoubtful))
	v.county.Refused("skin-test-pending", pharmacist, "prescription.hand-out", whole)
	for _, off := range []time.Duration{time.Hour, -73 * time.Hour} {
		in := reading(id, care.SkinNegative)
		in.Read = v.Now().Add(off)
		v.county.Refused("read-wrong", pharmacist, actSkinTest, in)
	}
	v.Advance(time.Minute)
	v.county.Do(pharmacist, actSkinTest, reading(id, care.SkinNegative))
	v.county.Do(herself, Choose, Wanted{id, "v02"})
	v.Settle()
	v.v02.Do(colleague, "prescription.hand-out", whole)

	v.county.Do(supervisor, "prescription.offline-policy", OfflineRules{true, 3, []care.ID{antitoxin, saline}})
	v.Settle()
	v.v01.Cut()
	id = v.infusion()
	v.v01.Refused("skin-test-pending", doctor, actOffline, OfflineSlip{id, slipOf("", "4", "4")})
	v.v01.Do(doctor, actSkinTest, reading(id, care.SkinNegative))
	v.v01.Do(doctor, actOffline, OfflineSlip{id, slipOf("", "4", "4")})
	paper := fmt.Sprint(caretest.Show[care.Sheet](v.v01, care.Machine("printing"), File, oneInput{id}).Rows)
	for _, want := range []string{"第 1 组，静脉滴注，每分钟 40 滴", "皮试阴性（" + v.Now().In(care.Zone).Format("2006-01-02 15:04") + "，石医生）"} {
		if !strings.Contains(paper, want) {
			t.Errorf("the paper lacks %q: %s", want, paper)
		}
	}
}

func TestAPositiveTestStopsItsGroupAndLeavesTheRest(t *testing.T) {
	v := treatmentRoom(t)
	id := v.approveAndChoose(v.infusion("loratadine"))
	v.v01.Do(doctor, actSkinTest, reading(id, care.SkinPositive))
	v.v01.Refused("skin-test-positive", doctor, actSkinTest, reading(id, care.SkinNegative))
	v.v01.Refused("skin-test-positive", doctor, "prescription.hand-out", slipOf(v.code(id), "4", "4", "1"))
	v.v01.Refused("skin-test-positive", herself, Choose, Wanted{id, "c1"})
	v.county.Do(herself, Choose, Wanted{id, "c1"}) // the county has not heard of it yet
	v.Settle()
	v.county.Refused("elsewhere", pharmacist, "prescription.hand-out", slipOf(v.code(id), "0", "0", "1"))
	v.v01.Do(herself, Choose, Wanted{id, "v01"})
	v.v01.Do(doctor, "prescription.hand-out", slipOf(v.code(id), "0", "0", "1"))
}

func TestTheVisitsCheckoutObeysTheSkinTest(t *testing.T) {
	v := treatmentRoom(t)
	id := v.approveAndChoose(v.infusion("loratadine"))
	var c Case
	v.v01.Look(func(r protocol.Reader) (err error) {
		c, err = read(r, id)
		return err
	})
	v.v01.Refused("skin-test-pending", doctor, actCheckout, pay(c.Note, "cash"))
	v.v01.Do(doctor, actSkinTest, reading(id, care.SkinPositive))
	v.v01.Do(doctor, actCheckout, pay(c.Note, "cash"))
	v.v01.Look(func(r protocol.Reader) error {
		takes, err := care.Takes(r, granny)
		if len(takes) != 1 || takes[0].Value.Medicine != "loratadine" {
			t.Errorf("she was given %+v", takes)
		}
		return err
	})
}

func TestAPositiveTestCancelsWhatAnotherSiteCouldDispense(t *testing.T) {
	v := treatmentRoom(t)
	id, other := v.approveAndChoose(v.infusion("loratadine")), v.infusion("loratadine")
	v.Settle()
	v.county.Do(pharmacist, actSkinTest, reading(id, care.SkinPositive))
	v.Settle()
	if a, b := v.state(v.v01, id), v.state(v.v01, other); a != Stopped || b != Stopped {
		t.Errorf("the tested prescription is %s and the other one %s", a, b)
	}

	v.Advance(time.Minute)
	draft := v.begins(v.v01, doctor, granny)
	v.v01.Refused("test-needed", doctor, "prescription.add", withTest(drip(draft, antitoxin, 0, 0), testSpared))
	v.v01.Do(doctor, "prescription.add", drip(draft, antitoxin, 0, 0))
	v.v01.Do(doctor, actSkinTest, reading(draft, care.SkinPositive))
	v.Advance(time.Minute)
	v.v01.Do(doctor, "prescription.settle", here(draft))
	v.v01.Refused("skin-test-positive", doctor, "people.sign", seals{draft, AsPrescriber})
}

func TestAnInfusionIsOneGroup(t *testing.T) {
	v := treatmentRoom(t)
	for _, tt := range []struct {
		code   protocol.Code
		change func(*Entry)
	}{
		{"group-mismatch", func(e *Entry) { e.Often = "qd" }},
		{"group-mismatch", func(e *Entry) { e.Days = 3 }},
		{"group-mismatch", func(e *Entry) { e.Route, e.Rate = "403", 0 }},
		{"group-wrong", func(e *Entry) { e.Route = "1" }},
		{"rate-wrong", func(e *Entry) { e.Rate = 400 }},
		{"group-missing", func(e *Entry) { e.Group = 0 }},
		{"rate-missing", func(e *Entry) { e.Rate = 0 }},
	} {
		id := v.begins(v.v01, doctor, granny)
		v.v01.Do(doctor, "prescription.settle", here(id))
		v.v01.Do(doctor, "prescription.add", drip(id, antitoxin, 1, 0))
		e := drip(id, saline, 1, 40)
		tt.change(&e)
		_, err := v.v01.Try(doctor, "prescription.add", e)
		if err == nil {
			_, err = v.v01.Try(doctor, "people.sign", seals{id, AsPrescriber})
		}
		if no, refused := protocol.AsRefusal(err); !refused || no.Code != tt.code {
			t.Errorf("%+v: %v, want %s", e, err, tt.code)
		}
	}
}

func TestEachDoseIsRecordedOnce(t *testing.T) {
	const action = "prescription.administer"
	v := treatmentRoom(t)
	id := v.approveAndChoose(v.infusion())
	code := v.code(id)
	v.v01.Cut()
	dose := func(n int, outcome, remark string) DoseEntry {
		return DoseEntry{Prescription: id, Medicine: saline, Number: n, Outcome: outcome, Remark: remark}
	}
	listed := func() string {
		return fmt.Sprint(caretest.Show[ListPage](v.v01, doctor, "prescription.injections", nil).Table.Rows)
	}
	v.v01.Do(doctor, actSkinTest, reading(id, care.SkinNegative))
	v.v01.Refused("not-dispensed", doctor, action, dose(1, doseGiven, ""))
	v.v01.Do(doctor, "prescription.hand-out", slipOf(code, "4", "4"))
	v.v01.Do(doctor, action, dose(1, doseGiven, ""))
	v.v01.Refused("changed", doctor, action, dose(1, doseGiven, "另一个窗口"))
	v.v01.Refused("reason-missing", doctor, action, dose(2, doseGiven, ""))
	v.Advance(8 * time.Hour)
	v.v01.Do(doctor, action, dose(2, doseInterrupted, "针眼处肿痛"))
	if !strings.Contains(listed(), "2/4") {
		t.Errorf("the worklist is %s", listed())
	}
	v.Advance(16 * time.Hour)
	v.v01.Refused("reason-missing", doctor, action, dose(3, doseGiven, ""))
	v.v01.Do(doctor, action, dose(3, doseOmitted, "本人未到"))
	v.Advance(3 * day)
	_, err := v.v01.Try(doctor, action, dose(4, doseGiven, "补输"))
	if no, refused := protocol.AsRefusal(err); !refused || no.Code != "skin-test-lapsed" || no.Field != "started" {
		t.Errorf("a dose on a lapsed test: %v", err)
	}
	v.expectPage("prescription/treatment", caretest.Show[*Treatment](v.v01, doctor, "prescription.treatment", oneInput{id}),
		"给药前请重做皮试")
	v.v01.Do(doctor, actSkinTest, reading(id, care.SkinNegative))
	v.v01.Do(doctor, action, dose(4, doseGiven, "补输"))
	v.v01.Refused("course-complete", doctor, action, dose(5, doseGiven, "再输"))
	page := caretest.Show[*Treatment](v.v01, doctor, "prescription.treatment", oneInput{id})
	if len(page.Orders) != 1 || len(page.Orders[0].Records.Rows) != 6 || listed() != "[]" {
		t.Errorf("the record is %+v and the worklist %s", page.Orders, listed())
	}
}

func TestAPositiveTestEndsARunningCourse(t *testing.T) {
	v := treatmentRoom(t)
	id := v.approveAndChoose(v.infusion())
	v.v01.Do(doctor, actSkinTest, reading(id, care.SkinNegative))
	v.v01.Do(doctor, "prescription.hand-out", slipOf(v.code(id), "4", "4"))
	v.v01.Do(doctor, actSkinTest, reading(id, care.SkinPositive))
	v.v01.Refused("skin-test-positive", doctor, "prescription.administer",
		DoseEntry{Prescription: id, Medicine: saline, Number: 1, Outcome: doseGiven})
	v.v01.Look(func(r protocol.Reader) error {
		takes, err := care.Takes(r, granny)
		if len(takes) != 1 || takes[0].Value.Medicine != saline {
			t.Errorf("the medication list is %+v", takes)
		}
		return err
	})
}

func TestNoDoseFollowsAStopOnTheMedicationList(t *testing.T) {
	v := treatmentRoom(t)
	id := v.approveAndChoose(v.infusion())
	v.v01.Do(doctor, actSkinTest, reading(id, care.SkinNegative))
	handout := v.v01.Do(doctor, "prescription.hand-out", slipOf(v.code(id), "4", "4")).About.ID
	v.v01.Seed(care.TakingRef(takingOf(handout, 0)), granny, &care.Taking{Person: granny, Ended: "已退药"})
	v.v01.Refused("course-ended", doctor, "prescription.administer",
		DoseEntry{Prescription: id, Medicine: saline, Number: 1, Outcome: doseGiven})
}

func TestLaterReviewAppliesWhenNoPharmacistAnswers(t *testing.T) {
	v := newVillage(t)
	policy := LaterReview{OfflineRules: OfflineRules{true, 7, []care.ID{"metformin"}}}
	v.county.Do(supervisor, "prescription.offline-policy", policy)
	id := v.signed(v.v01)
	v.Settle()
	v.Advance(9 * time.Minute)
	v.v01.Refused("county-has-it", doctor, actOffline, offlineSlip(id))
	policy.Wait = 241
	v.county.Refused("wait-wrong", supervisor, "prescription.offline-policy", policy)
	policy.Wait = 10
	v.county.Do(supervisor, "prescription.offline-policy", policy)
	v.Settle()
	v.v01.Refused("county-has-it", doctor, actOffline, offlineSlip(id))
	var reads care.Reads
	sheet := care.Request{Actor: doctor, Name: "prescription.sheet", Input: fmt.Appendf(nil, `{"prescription":%q}`, id)}
	if _, err := v.v01.Engine.Show(care.WithReads(t.Context(), &reads), sheet); err != nil || reads.ValidFor().Round(time.Minute) != time.Minute {
		t.Errorf("a minute before the wait ends, the open page repaints after %v: %v", reads.ValidFor(), err)
	}

	write := func(medicine care.ID, dose protocol.Decimal, where string) care.ID {
		id := v.begins(v.v01, doctor, granny)
		v.v01.Do(doctor, "prescription.add", takes(id, medicine, dose, "qd", 3))
		v.v01.Do(doctor, "prescription.settle", Settled{id, Terms{Where: where, Asked: true, Valid: 1}})
		v.v01.Do(doctor, "people.sign", seals{id, AsPrescriber})
		return id
	}
	online, unlisted, returned := write("metformin", "0.5", Online), write("loratadine", "10", Here), v.signed(v.v01)
	v.Settle()
	v.county.Do(pharmacist, "prescription.return", Reason{returned, "请核对"})
	v.Settle()
	v.v01.Do(doctor, "people.sign", seals{returned, AsPrescriber})
	v.Settle()
	v.Advance(10 * time.Minute)
	v.v01.Refused("review-first", doctor, actOffline, offlineSlip(online))
	v.v01.Refused("not-listed", doctor, actOffline, offlineSlip(unlisted))
	v.v01.Refused("was-returned", doctor, actOffline, offlineSlip(returned))
	if next := caretest.Show[SheetPage](v.v01, doctor, "prescription.sheet", oneInput{id}).Next; next.Action.Label != "先发药，后补审" {
		t.Errorf("the sheet offers %+v", next)
	}
	v.v01.Do(doctor, actOffline, offlineSlip(id))
	v.expectStatus(id, "已发药，未经药师审核", 4)
}

func TestSupervisorsScoreASampleAndThePrescriberAnswers(t *testing.T) {
	v := newVillage(t)
	for range 21 {
		v.reviewed()
	}
	v.begins(v.v01, doctor, granny) // a draft does not count
	v.Advance(15 * day)
	v.Chores()
	v.Chores()
	page := caretest.Show[AppraisalsPage](v.county, supervisor, "prescription.appraisals", nil)
	if shown := fmt.Sprint(page.Facts, page.Rows); page.Waiting != 2 || strings.Contains(shown, "石") {
		t.Fatalf("%d wait, and the first shows %s", page.Waiting, shown)
	}
	id := page.ID
	v.county.Refused("words-missing", supervisor, "prescription.appraise", Verdict{id, []string{"dosage"}, ""})
	v.county.Do(supervisor, "prescription.appraise", Verdict{id, []string{"dosage", "form", "form"}, "请写明饭后服用"})
	v.county.Refused("not-sampled", supervisor, "prescription.appraise", Verdict{Prescription: id})
	page = caretest.Show[AppraisalsPage](v.county, supervisor, "prescription.appraisals", nil)
	v.county.Do(supervisor, "prescription.appraise", Verdict{Prescription: page.ID})
	v.Settle()
	v.v01.Cut()
	if open := caretest.Show[FindingsPage](v.v01, doctor, "prescription.findings", nil).Open; len(open) != 1 || open[0].Score != 60 {
		t.Fatalf("the doctor's findings are %+v", open)
	}
	v.v01.Refused("no-finding", colleague, "prescription.answer", Reason{id, "不是我开的"})
	v.v01.Do(doctor, "prescription.answer", Reason{id, "以后写明"})
	v.v01.Restore()
	v.Settle()
	page = caretest.Show[AppraisalsPage](v.county, supervisor, "prescription.appraisals", nil)
	if got, want := fmt.Sprint(page.Doctors.Rows), fmt.Sprint(textRow("石医生", "21", "2", "2", "1", "80")); !strings.Contains(got, want) {
		t.Errorf("the figures are %s, want %s", got, want)
	}
	if page.Findings.Rows[0].Cells[2].Text != "以后写明" {
		t.Errorf("the answers are %+v", page.Findings.Rows)
	}
}

package visit_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/records/correction"
	"xiangyi/protocol/codec/pinyin"
)

const (
	skinAllergy = "注射用青霉素钠过敏（皮试阳性）"
	reviewTask  = "请核实是不是这位居民的"
)

// wrongInfusion is a visit of p2 that was written on p1.
func wrongInfusion(t *testing.T) (c *clinic, refile correction.Input, positive prescription.SkinReading) {
	c = treatmentClinic(t)
	right := care.Person{Name: "李样例", Sex: "2", Birth: "1957-06-01", Keys: pinyin.Index("李样例")}
	c.station.Register("p2", right, care.ConsentBasic, care.ConsentHealth)
	in := noteOf("急性扁桃体炎", "J03.9")
	in["person"], in["past"] = "p1", "支气管哮喘；否认糖尿病"
	note := c.station.Do(doctor, "record.write", in).About
	positive = prescription.SkinReading{Prescription: c.signedInfusion(note.ID), Medicine: "penicillin", Result: chart.SkinPositive}
	c.Settle()
	c.Advance(time.Minute)
	return c, correction.Input{Target: correction.Target{Kind: note.Kind, ID: note.ID}, To: "p2"}, positive
}

// checkedFacts is what the station's prescribing checks are given.
func (c *clinic) checkedFacts(person care.ID) (text string) {
	c.station.Look(func(r protocol.Reader) error {
		f, err := chart.FactsOf(r, c.services, person)
		text = fmt.Sprint(f.Allergies, f.Problems)
		return err
	})
	return text
}

func TestRefileAsksAboutAPositiveSkinTest(t *testing.T) {
	for answer, want := range map[string][2]string{
		"remove": {"!" + skinAllergy, skinAllergy},
		"keep":   {skinAllergy, "!" + skinAllergy},
		"none":   {skinAllergy, skinAllergy},
	} {
		t.Run(answer, func(t *testing.T) {
			c, in, positive := wrongInfusion(t)
			c.station.Do(doctor, "prescription.skin-test", positive)
			c.Settle()
			c.station.Cut()
			shows(t, c.get(care.Desk, doctor, care.RetractionPath(chart.VisitNoteKind.Ref(in.ID))), "remove:"+skinAllergy)
			in.Answers.A0 = answer + ":" + skinAllergy
			c.station.Do(doctor, correction.Withdraw, in)
			for range 2 { // offline, then after sync
				shows(t, c.checkedFacts("p1"), want[0])
				shows(t, c.checkedFacts("p2"), want[1])
				c.station.Restore()
				c.Settle()
			}
			// The test cancelled its prescription, which does not move, so her doctor confirms the allergy.
			shows(t, c.get(care.Desk, doctor, "/identity/person/p2"), strings.Replace(want[1], skinAllergy, reviewTask, 1))
		})
	}
}

func TestRefileCarriesASkinTestThatWasWithdrawnFirst(t *testing.T) {
	for name, tc := range map[string]struct {
		first        protocol.Kind
		answer, want string
		otherVisit   bool
	}{
		"the prescription":         {chart.KindPrescription, "remove", skinAllergy, false},
		"the test":                 {chart.KindSkinTest, "remove", skinAllergy, false},
		"kept for this patient":    {chart.KindPrescription, "keep", "!" + skinAllergy, false},
		"another visit is refiled": {chart.KindPrescription, "remove", "!" + skinAllergy, true},
	} {
		t.Run(name, func(t *testing.T) {
			c, refile, positive := wrongInfusion(t)
			first := correction.Input{Reason: "wrong-patient", Answers: correction.Answers{A0: tc.answer + ":" + skinAllergy}}
			first.Kind, first.ID = tc.first, c.station.Do(doctor, "prescription.skin-test", positive).About.ID
			if tc.first == chart.KindPrescription {
				first.ID = positive.Prescription
			}
			c.station.Do(doctor, correction.Withdraw, first)
			if tc.otherVisit {
				refile.ID = c.diagnose("p1", "咽炎", "")
			}
			c.station.Do(doctor, correction.Withdraw, refile)
			shows(t, c.checkedFacts("p2"), tc.want)
		})
	}
}

func TestASkinTestIsNotSavedOnAChartKnownToBeWrong(t *testing.T) {
	c, in, positive := wrongInfusion(t)
	c.station.Cut()
	c.station.Do(doctor, correction.Withdraw, in)
	c.station.Refused("visit-refiled", doctor, "prescription.skin-test", positive)
	shows(t, c.checkedFacts("p1"), "!"+skinAllergy)
}

func TestRefileReachesASkinTestThatArrivesLater(t *testing.T) {
	c, in, positive := wrongInfusion(t)
	c.station.Cut()
	c.County().Do(inspector, correction.Withdraw, in)
	c.station.Do(doctor, "prescription.skin-test", positive)
	c.station.Restore()
	c.Settle()
	for _, person := range []string{"p1", "p2"} {
		shows(t, c.get(care.Desk, doctor, "/identity/person/"+person), skinAllergy, reviewTask)
	}
	next := c.draftAmoxicillin(c.diagnose("p2", "咽炎", ""))
	shows(t, c.get(care.Desk, doctor, "/prescription/sheet/"+string(next)), "对这种药或同类药过敏")
}

func TestWithdrawingOnlyThePrescriptionOrTestBlindKeepsTheAllergy(t *testing.T) {
	for _, kind := range []protocol.Kind{chart.KindPrescription, chart.KindSkinTest} {
		c, _, positive := wrongInfusion(t)
		target := correction.Target{Kind: kind, ID: c.station.Do(doctor, "prescription.skin-test", positive).About.ID}
		if kind == chart.KindPrescription {
			target.ID = positive.Prescription
		}
		c.Settle()
		c.County().Do(inspector, correction.Withdraw, correction.Input{Target: target, Reason: "duplicate"})
		c.Settle()
		shows(t, c.get(care.Desk, doctor, chartPath), skinAllergy, reviewTask)
	}
}

func TestWithdrawalAsksAboutPastHistoryAndItsCopies(t *testing.T) {
	const asthma = "支气管哮喘"
	for _, tc := range []struct{ answer, later, want string }{
		{"remove", asthma + "、胆囊切除；否认糖尿病", "!" + asthma},
		{"keep", "胆囊切除", asthma},
		{"none", "胆囊切除", asthma},
	} {
		c, in, _ := wrongInfusion(t)
		later := noteOf("咽炎", "")
		later["person"], later["past"] = "p1", tc.later
		c.station.Do(doctor, "record.write", later)
		shows(t, c.get(care.Desk, doctor, care.RetractionPath(chart.VisitNoteKind.Ref(in.ID))), "remove:"+asthma, "!remove:否认")
		in.Answers.A0 = tc.answer + ":" + asthma
		c.station.Do(doctor, correction.Withdraw, in)
		shows(t, c.checkedFacts("p1"), tc.want, "胆囊切除")
		shows(t, c.get(care.Desk, doctor, "/record/new/p1"), tc.want, "胆囊切除")
		if tc.answer == "none" {
			shows(t, c.get(care.Desk, doctor, chartPath), reviewTask)
			c.station.Do(doctor, "record.review-allergy", map[string]any{"note": in.ID, "words": asthma, "decision": "remove"})
			shows(t, c.get(care.Desk, doctor, chartPath)+c.checkedFacts("p1"), "!"+reviewTask, "!"+asthma)
		}
	}
}

func TestAPositiveSkinTestNeedsNoConsent(t *testing.T) {
	c, _, positive := wrongInfusion(t)
	c.station.Do(doctor, "identity.withdraw", map[string]any{"person": "p1", "purpose": care.ConsentHealth})
	page := "/prescription/treatment/" + string(positive.Prescription)
	shows(t, c.get(care.Desk, doctor, "/prescription/injections"), page, "!青霉素")
	shows(t, c.get(care.Desk, doctor, page), "/do/prescription.skin-test", "!氯化钠")
	negative := positive
	negative.Result = chart.SkinNegative
	c.station.Refused("no-consent", doctor, "prescription.skin-test", negative)
	c.station.Do(doctor, "prescription.skin-test", positive)
	shows(t, c.checkedFacts("p1"), skinAllergy)
	shows(t, c.get(care.Desk, doctor, page), "皮试阳性，已停用")
}

func TestADeathEndsAnInfusionCourse(t *testing.T) {
	c, _, test := wrongInfusion(t)
	c.station.Cut()
	c.Advance(10 * time.Minute)
	test.Result = chart.SkinNegative
	c.station.Do(doctor, "prescription.skin-test", test)
	c.station.Do(doctor, "prescription.hand-out-offline", c.station.AtCounter(doctor, beforeReview(test.Prescription, "8", "4")))
	c.die("p1")
	shows(t, c.get(care.Desk, doctor, "/prescription/injections"), "!给药中")
	shows(t, c.get(care.Desk, doctor, "/prescription/treatment/"+string(test.Prescription)), "居民已登记死亡", "!给药中")
	c.station.Do(doctor, "identity.retract-death", care.AboutPerson{Person: "p1"})
	shows(t, c.get(care.Desk, doctor, "/prescription/injections"), "给药中")
}

func TestTheUpgradeAsksAboutASkinTestUnderAWithdrawnPrescription(t *testing.T) {
	c, _, positive := wrongInfusion(t)
	c.station.Do(doctor, "prescription.skin-test", positive)
	c.Settle()
	rx := chart.PrescriptionKind.Ref(positive.Prescription)
	c.County().Seed(care.RetractionRef(rx), "p1", &care.Retraction{Person: "p1", About: rx, Site: "v01", At: c.Now()})
	items := c.UpgradePreview("correction.skin-tests")
	if len(items) != 1 {
		t.Fatalf("the pass lists %v", items)
	}
	c.County().Run(items[0].Request)
	shows(t, c.get(care.Portal, doctor, chartPath), skinAllergy, reviewTask)
	if items = c.UpgradePreview("correction.skin-tests"); len(items) > 0 {
		t.Errorf("afterwards it lists %v", items)
	}
}

func TestAnAllergyThatCrossesAWithdrawalIsReviewed(t *testing.T) {
	for _, crosses := range []bool{true, false} {
		c := newClinic(t)
		note := c.diagnose("p1", "咽炎", "")
		c.Settle()
		corrected := c.correctedFindings(note, "", "")
		corrected.Allergies = "头孢过敏"
		c.station.Cut()
		c.station.Do(doctor, "record.correct", corrected)
		want := []string{"头孢过敏", reviewTask}
		if crosses {
			target := correction.Target{Kind: chart.KindVisitNote, ID: note}
			c.County().Do(inspector, correction.Withdraw, correction.Input{Target: target, Reason: "duplicate"})
		} else { // the author took it back
			corrected.Allergies, want = "无", []string{"!头孢过敏", "!" + reviewTask}
			c.station.Do(doctor, "record.correct", corrected)
			c.withdraw(note)
		}
		c.station.Restore()
		c.Settle()
		shows(t, c.get(care.Desk, doctor, chartPath), want...)
	}
}

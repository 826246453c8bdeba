package referral_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/service/visits/referral"
)

// expectReports checks every reported allergy at the station, also one that a confirmed statement hides.
func (f *fixture) expectReports(want ...string) {
	f.t.Helper()
	var got []string
	f.station.Look(func(r protocol.Reader) error {
		s, err := chart.SummaryOf(r, patient.ID, summary.Allergy)
		for _, e := range s.Allergies {
			for _, a := range e.Holding() {
				if a.Reported() {
					got = append(got, string(a.Reporter)+" "+a.Key)
				}
			}
		}
		return err
	})
	if slices.Sort(got); !slices.Equal(got, want) {
		f.t.Errorf("the reports are %q, want %q", got, want)
	}
}

func TestSignedDocumentsReportOnlyNewAllergies(t *testing.T) {
	f := setUp(t)
	f.note("上感", "青霉素过敏（皮疹）")
	f.must(f.write(referrer, form{"allergies": f.prefilled()["allergies"].(string) + "；磺胺"})).expectReports()
	f.must(f.sign(referrer, referral.KindLetter)).expectReports("letter sulfonamides")
	if got := caretest.Show[referral.Sheet](f.county, internist, "referral.sheet", form{"referral": f.id}).Prompts; len(got) != 1 {
		t.Errorf("the receiving doctor is asked %+v", got)
	}
	f.must(f.book(scheduler, "a")).must(f.try(internist, "summarise", form{
		"day": f.Now().In(care.Zone).Format(time.DateOnly), "diagnosis": "肺炎", "results": "头孢皮试阳性",
		"treatment": "抗感染", "plan": "随诊", "allergies": "海鲜",
	})).expectReports("letter sulfonamides")
	f.must(f.sign(internist, referral.KindSummary))
	f.expectReports("hospital cephalosporins", "hospital 海鲜", "letter sulfonamides")
}

func TestAWithdrawnLetterLeavesItsAllergiesToTheReview(t *testing.T) {
	f := setUp(t).sent(form{"allergies": "磺胺", "illness": "青霉素过敏"})
	f.expectReports("letter penicillins", "letter sulfonamides")
	f.station.Do(referrer, "correction.withdraw", form{"kind": referral.KindProgress, "id": f.id, "reason": "wrong-patient"})
	f.Settle()
	f.expectReports("prose penicillins", "prose sulfonamides")
}

func TestAReleasedLetterReportsItsAllergies(t *testing.T) {
	f := setUp(t)
	f.note("上感", "青霉素过敏")
	letter := form{"person": patient.ID, "at": f.Now(), "allergies": "青霉素过敏；磺胺；既往记录不全，过敏和用药请当面核实"}
	f.station.Seed(protocol.Ref{Kind: referral.KindLetter, ID: "r1"}, patient.ID, letter)
	f.station.Seed(protocol.Ref{Kind: referral.KindProgress, ID: "r1"}, patient.ID, form{"id": "r1", "person": patient.ID, "at": f.Now()})
	f.expectReports("letter sulfonamides")
}

func TestThePaperCarriesThePastHistory(t *testing.T) {
	f := setUp(t)
	f.station.Do(referrer, "record.write", form{
		"person": patient.ID, "complaint": "咳嗽", "illness": "两天", "past": "高血压3年，阑尾切除术后，否认糖尿病",
		"allergies": "无", "findings": "神清", "diagnosis": "上感；冠心病", "plan": "休息",
	})
	if paper := f.sent(f.prefilled()).paper(); !strings.Contains(paper, "[既往史 高血压3年；阑尾切除术后]") {
		t.Errorf("the paper is %s", paper)
	}
}

func TestASignedLetterSaysThatTheAllergiesHaveChanged(t *testing.T) {
	const changed = "过敏史有变动"
	f := setUp(t)
	f.note("上感", "青霉素过敏（皮疹）")
	f.sent(form{"allergies": f.prefilled()["allergies"].(string) + "；海鲜"})
	expect := func(want string) {
		t.Helper()
		f.Settle()
		for _, text := range []string{f.paper(), fmt.Sprint(f.sheet(referrer).Documents), fmt.Sprint(f.sheet(internist).Documents)} {
			if _, update, says := strings.Cut(text, changed); says != (want != "") || !strings.Contains(update, want) {
				t.Errorf("want an update with %q: %s", want, text)
			}
		}
	}
	expect("")
	f.station.Do(referrer, "record.state-allergy", form{"person": patient.ID, "allergen": "磺胺"})
	expect("磺胺")

	decide := func(key string) {
		var e summary.Entry
		f.station.Look(func(r protocol.Reader) error {
			s, err := chart.SummaryOf(r, patient.ID, summary.Allergy)
			e, _ = s.Find(summary.Allergy, key)
			return err
		})
		f.station.Do(referrer, "record.decide", form{"person": patient.ID, "entry": e.Handle(), "status": summary.Refuted})
	}
	decide("sulfonamides")
	expect("")
	decide("penicillins")
	expect("海鲜")
}

func TestAChangeOfAllergiesDuringAReferralOpensATask(t *testing.T) {
	const words = "过敏史有变动"
	f := setUp(t)
	f.note("上感", "青霉素过敏（皮疹）")
	f.sent(form{"allergies": f.prefilled()["allergies"].(string) + "；海鲜"})
	expect := func(want int) {
		t.Helper()
		f.Settle()
		if open := f.openTasks(); strings.Count(open, words) != want {
			t.Fatalf("open tasks %q, want %d about allergies", open, want)
		}
	}
	state := func(allergen string) {
		f.station.Do(referrer, "record.state-allergy", form{"person": patient.ID, "allergen": allergen})
	}
	expect(0)
	state("磺胺")
	expect(1)
	f.must(f.try(referrer, "remark", form{"text": "已电话告知内科"}))
	f.note("上感", "青霉素过敏（皮疹）；磺胺过敏")
	expect(0)
	state("头孢")
	expect(1)
	f.must(f.try(internist, "decline", form{"text": "请转上级医院"}))
	state("链霉素")
	expect(0)
}

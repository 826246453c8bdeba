package consult_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

func TestTheDoctorListMarksAnOpenCase(t *testing.T) {
	f := setUp(t)
	id := f.ask(nil)
	marked := func() (names []string) {
		for _, card := range caretest.Show[consult.DoctorsPage](f.station, patient, "consult.doctors", form{"type": "consult"}).Doctors {
			if card.Status == "正在问这位医生" {
				names = append(names, card.Name)
			}
		}
		return names
	}
	if got := marked(); !slices.Equal(got, []string{"Dr d1"}) {
		t.Errorf("marked: %v", got)
	}
	f.do(f.station, patient, "consult.cancel", form{"case": id})
	if got := marked(); got != nil {
		t.Errorf("marked after the cancellation: %v", got)
	}
}

func TestASecondQuestionJoinsTheOpenCaseInBrowser(t *testing.T) {
	const text = "还在烧39度，要不要去医院"
	browser := webtest.Browser(t, 800, 600)
	for name, display := range map[string]pagetest.Display{
		"kiosk": pagetest.ElderKiosk(), "phone": pagetest.On(care.Phone, screen.Chinese),
	} {
		t.Run(name, func(t *testing.T) {
			r := newRegular(t)
			id := r.ask(nil)
			r.Advance(14 * time.Hour)
			b := &tapper{Browser: r.sites().Serve(t, browser, display, patient)}
			b.Open("/consult/doctors/consult")
			b.step("正在问这位医生", "again", "还没有缴费")
			b.Fill("text", text)
			b.step("发送", "screening", "120")
			r.Settle()
			if !slices.ContainsFunc(r.page(r.county, patient, id).Items, func(e consult.TimelineItem) bool { return e.Text == text }) {
				t.Error("the open case lacks the text")
			}
		})
	}
}

func TestTheNoteSaysThatANamedMedicineWasStopped(t *testing.T) {
	f := setUp(t)
	noted := f.noteMedicine("对乙酰氨基酚口服溶液")
	r := &renewal{fixture: f, id: f.accept(f.pay(f.ask(form{"taking": "对乙酰氨基酚口服溶液"})))}
	if got := fmt.Sprint(r.draftedNote()["illness"]); !strings.Contains(got, "自述目前用药：对乙酰") {
		t.Errorf("before the stop: %s", got)
	}
	f.do(f.station, villageDoctor, "taking.stop", form{"taking": noted, "why": "退烧了"})
	if got := fmt.Sprint(r.draftedNote()["illness"]); strings.Contains(got, "目前用药") || !strings.Contains(got, "已结束：对乙酰") {
		t.Errorf("after the stop: %s", got)
	}
}

func (f *fixture) noteMedicine(name string) care.ID {
	id := care.ID(fmt.Sprintf("t%x", name[:6]))
	f.station.Seed(chart.MedicationStatementKind.Ref(id), patient.ID, &chart.MedicationStatement{
		Person: patient.ID, Name: name, Amount: "1 片", Dosage: chart.Dosage{Often: "qd", Days: 28},
		From: f.Now().Format(time.DateOnly), Until: f.Now().AddDate(0, 0, 27).Format(time.DateOnly), At: f.Now(),
	})
	f.Advance(time.Minute)
	f.Settle()
	return id
}

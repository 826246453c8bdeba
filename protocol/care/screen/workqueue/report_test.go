package workqueue_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

const (
	routineFinding = "Small cyst"
	seriousFinding = "考虑恶性肿瘤"
)

func reportPath(id care.ID) string { return "/report/staff/" + string(id) }

// receive files an imaging report with a conclusion, or a laboratory report with items.
func (f *fixture) receive(person care.ID, conclusion string, items ...diagnosticreport.Item) care.ID {
	f.Advance(time.Minute)
	content := diagnosticreport.Content{
		Source: "c1", Number: string(person), Version: 1, Category: diagnosticreport.Imaging, Title: "CT", Issued: f.Now(),
		Issuer: "示范县医院", Reviewer: "r1", Status: diagnosticreport.Final, Conclusion: conclusion, Items: items,
	}
	if len(items) > 0 {
		content.Category, content.Title = diagnosticreport.Lab, "K"
	}
	in := diagnosticreport.Incoming{Person: person, Name: patientNames[person], Content: content}
	id := f.county.Do(care.Machine("hospital"), report.Receive, in).About.ID
	f.Settle()
	return id
}

func TestReportsComeByUrgencyAndTheKeyPassesOnlyRoutineOnes(t *testing.T) {
	tab, f := browser(t), setUp(t)
	routine, later, serious := f.receive("p1", routineFinding), f.receive("p4", routineFinding), f.receive("p2", seriousFinding)
	potassium := diagnosticreport.Item{Code: "2823-3", Name: "K", Value: "6.8", Unit: "mmol/L", Range: "3.5-5.3", Flag: diagnosticreport.VeryHigh}
	critical := f.receive("p3", "", potassium)

	var order []string
	for _, g := range caretest.Show[report.Desk](f.station, doctor, "report.desk", nil).QueuePane().List.Groups {
		for _, item := range g.Items {
			order = append(order, item.Href)
		}
	}
	want := []string{reportPath(critical), reportPath(serious), reportPath(routine), reportPath(later)}
	if !slices.Equal(order, want) {
		t.Fatalf("the queue is %q, want %q", order, want)
	}

	u := f.sit(tab, pagetest.On(care.Desk, screen.Chinese), doctor)
	u.Open("/report")
	u.Check("list", "重要异常", "")
	for _, id := range []care.ID{critical, serious} {
		_, err := f.submit(f.station, doctor, "report.handle", fmt.Sprintf("report=%s&version=1&note=Seen&queue=true", id))
		wantRefusal(t, err, "serious-alert")
		u.Open(reportPath(id))
		u.Check(string(id), "处理", "")
		if id == critical {
			u.Fill("outcome", care.CallBackOutcomes[1])
		}
		u.types("Phoned")
		u.ignores("the key", func() { u.key("F2", false) })
		u.Press(`[action="/do/report.handle"] button`)
	}
	u.isAt(reportPath(routine))
	u.types("Seen")
	u.finish()
	u.isAt(reportPath(later))

	u.types("Half a sentence")
	_, err := f.submit(f.station, caretest.Staff("vd02", care.Doctor), "report.handle", fmt.Sprintf("report=%s&version=1&note=Seen", later))
	f.must(err)
	u.awaits("医生已查看")
	u.ignores("the key on a finished report", func() { u.key("F2", false) })
	if !u.holds("((e) => e.checkVisibility() && e.value === 'Half a sentence')(document.querySelector('[name=note]'))") {
		t.Error("the typed text is gone")
	}
	u.Press(`.queue-finished a[href*="open-next"]`)
	u.shows("暂无待查看报告")

	u = f.sit(tab, narrow(care.Desk), doctor)
	u.Open(reportPath(routine))
	u.Check("narrow", "", "Next item")
	u.hasItemAboveList()
}

func TestTheMenuCountsTheReportsInTheQueue(t *testing.T) {
	f := setUp(t)
	expectCount := func(want int) {
		t.Helper()
		frame := screen.Chrome{Nav: []screen.NavItem{{Href: "/report"}}}
		input := map[string]any{"paths": []string{"/report"}}
		caretest.Show[web.Framed](f.station, doctor, "today.menu", input).Frame(&frame)
		listed := caretest.Show[report.Desk](f.station, doctor, "report.desk", nil).QueuePane().List.Waiting()
		if frame.Nav[0].Count != want || listed != want {
			t.Errorf("the menu counts %d and the queue %d, want %d", frame.Nav[0].Count, listed, want)
		}
	}
	routine := f.receive("p1", routineFinding)
	potassium := diagnosticreport.Item{Code: "2823-3", Name: "K", Value: "6.8", Unit: "mmol/L", Range: "3.5-5.3", Flag: diagnosticreport.VeryHigh}
	f.receive("p3", "", potassium)
	expectCount(2)
	_, err := f.submit(f.station, doctor, "report.handle", fmt.Sprintf("report=%s&version=1&note=Seen", routine))
	f.must(err)
	expectCount(1)
	f.Advance(48 * time.Hour)
	expectCount(1)
}

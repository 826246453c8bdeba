package order_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/internal/bedside"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/visits/order"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

// orderTwoForBo has the village doctor order two tests, which are paid.
func (f *fixture) orderTwoForBo() (first, second care.ID) {
	first = f.station.Do(village, "order.start", form{"person": bo.ID, "more": []string{glucose, liver}}).About.ID
	for _, question := range []string{"emergency", "fasting"} {
		f.station.Do(village, "order.answer", form{"id": first, "question": question, "reply": "no"})
	}
	f.station.Do(village, "order.submit", form{"id": first, "start": f.slot})
	f.Settle()
	f.payCash(first, 6300)
	return first, f.get(first).Requisition[1]
}

func (f *fixture) staffSheet(id care.ID) order.Sheet {
	return caretest.Show[order.Sheet](f.station, village, "order.sheet", form{"id": id})
}

// followUp submits the form of a page that may have been open for a while.
func (f *fixture) followUp(page order.Sheet) {
	in, tasks, reports := form{"text": "read"}, []string{}, []string{}
	for _, field := range page.Forms[0].Submit.Fields {
		switch field.Name {
		case "id":
			in["id"] = field.Value
		case "tasks":
			tasks = append(tasks, field.Value)
		case "reports":
			reports = append(reports, field.Value)
		}
	}
	in["tasks"], in["reports"] = tasks, reports
	f.station.Do(village, "order.follow-up", in)
}

func TestOnePageShowsAndClosesTheResultsOfARequisition(t *testing.T) {
	f := setUp(t)
	first, second := f.orderTwoForBo()
	f.report(bo, "a", f.get(first).Number, "6.4", diagnosticreport.Final, f.Now())
	own := f.report(bo, "b", f.get(second).Number, "5.0", diagnosticreport.Final, f.Now())
	page := f.staffSheet(second)
	for _, b := range page.Buttons {
		if b.Look == screen.Primary && b.Href != "/report/staff/"+string(own) {
			t.Errorf("the second test's page highlights %s", b.Href)
		}
	}
	rows := page.Results.Rows
	if len(rows) != 2 || !strings.HasSuffix(rows[0].Cells[0].Href, string(own)) {
		t.Fatalf("the results are %+v, want both with its own first", rows)
	}
	if high := rows[1].Cells[1].More[0]; fmt.Sprint(high.Text, " ", high.Mark.Text) != "6.4 mmol/L 偏高" {
		t.Errorf("the other test shows %+v", high)
	}
	f.followUp(page)
	f.expectAsked(village, first, "")
	f.expectAsked(village, second, "")
}

func TestAFollowUpLeavesLaterAndCriticalResultsOpen(t *testing.T) {
	f := setUp(t)
	first, second := f.orderTwoForBo()
	f.report(bo, "a", f.get(first).Number, "5.0", diagnosticreport.Final, f.Now())
	early := f.staffSheet(first)
	f.Advance(time.Hour)
	f.report(bo, "a", f.get(first).Number, "6.4", diagnosticreport.Corrected, f.Now())
	f.report(bo, "b", f.get(second).Number, "5.0", diagnosticreport.Final, f.Now())
	f.followUp(early)
	f.expectAsked(village, first, "报告已出")
	f.expectAsked(village, second, "报告已出")

	f.Advance(time.Hour)
	f.report(bo, "b", f.get(second).Number, "1.5", diagnosticreport.Corrected, f.Now())
	f.followUp(f.staffSheet(first))
	f.expectAsked(village, first, "")
	f.expectAsked(village, second, "危急值")
	f.followUp(f.staffSheet(second))
	f.expectAsked(village, second, "")
}

func TestAReportOfSeveralTestsIsShownOnce(t *testing.T) {
	f := setUp(t)
	first, second := f.orderTwoForBo()
	both := f.report(bo, "a", f.get(first).Number, "5.0", diagnosticreport.Final, f.Now())
	f.county.Do(doctor, "order.link", form{"id": second, "report": both})
	f.Settle()
	page := f.staffSheet(first)
	if len(page.Results.Rows) != 1 {
		t.Errorf("the results are %+v", page.Results.Rows)
	}
	f.followUp(page)
	f.expectAsked(village, second, "")
}

func (f *fixture) expectReview(id care.ID, want bool) {
	f.t.Helper()
	f.Settle()
	f.county.Look(func(r protocol.Reader) error {
		tasks, err := bedside.OpenTasks(r, care.Doctor, id)
		if got := len(tasks) > 0; got != want {
			f.t.Errorf("report %s has an open task: %v, want %v", id, got, want)
		}
		return err
	})
}

func (f *fixture) handle(who care.Actor, id care.ID) {
	version := caretest.Show[report.StaffSheet](f.station, village, "report.staff", form{"report": id}).Version
	f.station.Do(who, "report.handle", report.Handle{Report: id, Version: version, Note: "read", Outcome: care.CallBackOutcomes[1]})
}

func TestAFollowUpAlsoReviewsTheReportsThatItShowed(t *testing.T) {
	f := setUp(t)
	first, second := f.orderTwoForBo()
	a := f.report(bo, "a", f.get(first).Number, "见说明", diagnosticreport.Final, f.Now())
	b := f.report(bo, "b", f.get(second).Number, "见说明", diagnosticreport.Final, f.Now())
	f.expectReview(a, true)
	page := f.staffSheet(first)
	f.Advance(time.Hour)
	f.report(bo, "b", f.get(second).Number, "另见说明", diagnosticreport.Corrected, f.Now())
	f.followUp(page)
	f.expectReview(a, false)
	f.expectReview(b, true)

	f.Advance(time.Hour)
	f.report(bo, "b", f.get(second).Number, "1.5", diagnosticreport.Corrected, f.Now())
	f.followUp(f.staffSheet(second))
	f.expectReview(b, true) // a critical value
}

func TestHandlingAReportEndsTheRequestersTask(t *testing.T) {
	for value, words := range map[string]string{"见说明": "报告已出", "1.5": "危急值"} {
		f := setUp(t)
		first, second := f.orderTwoForBo()
		a := f.report(bo, "a", f.get(first).Number, value, diagnosticreport.Final, f.Now())
		b := f.report(bo, "b", f.get(second).Number, value, diagnosticreport.Final, f.Now())
		f.handle(village, a)
		f.expectAsked(village, first, "")
		f.expectAsked(village, second, words)

		colleague := caretest.Staff("d09", care.Doctor)
		f.county.Seed(care.StaffKind.Ref(colleague.ID), "", &care.StaffMember{Name: "Sample", Organisation: "v01", Roles: care.Roles(care.Doctor)})
		f.Settle()
		f.handle(colleague, b)
		f.expectAsked(village, second, words)
	}
}

func TestResultsOfARequisitionInABrowser(t *testing.T) {
	tab := webtest.Browser(t, 800, 600) // it skips in short mode
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		f := setUp(t)
		first, second := f.orderTwoForBo()
		f.report(bo, "a", f.get(first).Number, "6.4", diagnosticreport.Final, f.Now())
		f.report(bo, "b", f.get(second).Number, "5.0", diagnosticreport.Final, f.Now())
		b := f.serve(tab, pagetest.On(care.Desk, lang), village)
		b.Open("/order/sheet/" + string(second))
		b.Check("results", "6.4 mmol/L", "6.4 mmol/L")
		b.Fill("text", "read")
		b.do("follow-up")
		f.expectAsked(village, first, "")
		f.expectAsked(village, second, "")
	}
}

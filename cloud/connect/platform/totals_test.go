package platform_test

import (
	"fmt"
	"net/url"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/cloud/connect/platform"
	"xiangyi/cmd/sandbox/peer/region"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/operations/delivery"
)

const visitDay = "2030-01-07"

func (f fixture) register(classes ...string) {
	f.Do(care.Machine("connect"), delivery.Join, delivery.Joined{
		Titles: map[care.ID]string{"platform.a": "市平台"}, Documents: map[care.ID][]string{"platform.a": classes},
	})
}

func (f fixture) totalsPage(from, until string) delivery.TotalsPage {
	return caretest.Show[delivery.TotalsPage](f.Site, operator, "delivery.totals", map[string]string{"from": from, "until": until})
}

// totals compares the day's row: recorded, delivered, outstanding, unsigned, no consent, protected, cancelled, unreviewed,
// not configured, and to correct. The first must be the sum of the next six.
func (f fixture) totals(want string) delivery.TotalsPage {
	f.t.Helper()
	page := f.totalsPage(visitDay, visitDay)
	var got []string
	var counts []int
	for i, label := range strings.Fields("已记录 已送达 未送达 未签名 未同意 特别保护 已作废 未审核 未配置") {
		cell := countCell(page, label)
		n, _ := strconv.Atoi(cell.Text)
		got, counts = append(got, strconv.Itoa(n)), append(counts, n)
		if i > 2 && cell.Text == "0" {
			f.t.Errorf("the column %s is shown without documents", label)
		}
	}
	toCorrect := "0"
	if len(page.Send.Rows) > 0 {
		toCorrect = page.Send.Rows[0].Cells[3].Text
	}
	got = append(got, toCorrect)
	for _, n := range counts[1:] {
		counts[0] -= n
	}
	if strings.Join(got, " ") != want || counts[0] != 0 {
		f.t.Errorf("totals %v, want %s", got, want)
	}
	return page
}

// countCell is zero if the page lacks the column.
func countCell(page delivery.TotalsPage, label string) screen.Cell {
	for i, column := range page.Totals.Columns {
		if strings.HasPrefix(column.Label, label) {
			return page.Totals.Rows[0].Cells[i]
		}
	}
	return screen.Cell{}
}

func TestTotalsCountWithdrawalsOfRecordsEnteredInError(t *testing.T) {
	inBubble(t, "refused, then resent", func(f fixture) {
		var p region.Platform
		f.register("note", "report")
		f.join("a", &p, platform.Mapping{Standard: platform.WST790})
		f.note("n1", "p1", "休息")
		f.report(diagnosticreport.Lab, diagnosticreport.Final)
		f.totals("2 2 0 0 0 0 0 0 0 0")
		p.Set(region.Refusing, "")
		f.withdraw(chart.KindVisitNote, "n1")
		f.withdraw(diagnosticreport.KindReport, "lab")
		f.totals("2 0 2 0 0 0 0 0 0 0")
		open := fmt.Sprint(caretest.Show[delivery.OpenPage](f.Site, operator, "delivery.open", nil).Table.Rows)
		if n := strings.Count(open, "/delivery/system/platform.a?control="); n != 2 {
			f.t.Errorf("%d rows link to their message, want the two refused ones", n)
		}
		p.Set(region.None, "")
		f.retryAll("platform.a")
		time.Sleep(time.Minute)
		f.totals("2 0 0 0 0 0 2 0 0 0")
	})
}

func TestTotalsAddUp(t *testing.T) {
	inBubble(t, "one document in each state", func(f fixture) {
		var p region.Platform
		f.register("note", "prescription")
		f.join("a", &p, visitDocuments)
		f.note("n1", "p1", "休息")
		f.note("n2", "p1", "休息")
		f.order(penicillin)
		link, _ := url.Parse(f.totals("3 3 0 0 0 0 0 0 0 0").Totals.Rows[0].Cells[3].Href)
		asked := map[string]string{}
		for name := range link.Query() {
			asked[name] = link.Query().Get(name)
		}
		if rows := caretest.Show[delivery.TotalsPage](f.Site, operator, "delivery.totals", asked).Totals.Rows; len(rows) != 3 {
			f.t.Errorf("three delivered documents are listed as %v", rows)
		}
		if month := f.totalsPage("2030-01-01", "2030-01-31").Totals; len(month.Rows) != 1 || month.Controls.Totals[1].Value != "3" {
			f.t.Errorf("the month has the rows %v and the totals %v", month.Rows, month.Controls.Totals)
		}
		f.skinTest("t1", chart.SkinPositive)
		f.put(chart.KindPrescription, "rx2", &chart.Prescription{Person: "p1", By: "d01", At: visitTime})
		f.put(medicationrequest.KindReview, "rx2", &medicationrequest.Review{Person: "p1", State: medicationrequest.Sent, At: visitTime})
		p.Set(region.Refusing, "")
		f.note("n3", "p1", "休息")
		f.label(protocol.ClassSensitive, "二期梅毒", "A51.4")
		f.totals("5 1 2 0 0 1 0 1 0 0") // the note's withdrawal was refused
		p.Set(region.None, "")
		f.resendParked()
		if protected := countCell(f.totals("5 1 1 0 0 2 0 1 0 0"), "特别保护"); protected.Href != "" {
			f.t.Error("protected documents can be listed")
		}
		f.put(prescription.KindStop, "rx2", &prescription.Stop{Person: "p1", At: visitTime})
		f.totals("5 1 1 0 0 2 1 0 0 0")
		f.register("note")
		f.totals("5 1 1 0 0 1 0 0 2 0")
	})
	inBubble(t, "a long period continues on the next page", func(f fixture) {
		f.register("note")
		page := f.totalsPage("2030-01-01", "2030-03-01")
		if len(page.Totals.Controls.Warnings) != 1 || !strings.Contains(page.Next, "from=2030-02-01") {
			f.t.Errorf("%d rows, then %q", len(page.Totals.Rows), page.Next)
		}
		if page = f.totalsPage("2030-01-02", "2030-01-01"); page.Until.Error == "" || page.From.Value != "2030-01-02" {
			f.t.Errorf("a reversed period gives %+v", page)
		}
	})
}

func TestOperatorPreviewsAndSendsCorrections(t *testing.T) {
	inBubble(t, "uploads of release 0.4", func(f fixture) {
		var p region.Platform
		f.diagnose("急性支气管炎；高血压", "J20.9,I10")
		f.note("n2", "p1", "休息")
		f.order(penicillin)
		f.sentByRelease04(&p, chart.VisitNoteKind.Ref("n1"), chart.VisitNoteKind.Ref("n2"), reviewRef)
		f.skinTest("t1", chart.SkinPositive)
		f.upgrade()
		f.register("note", "prescription")
		f.join("a", &p, visitDocuments)
		if rows := f.totals("3 1 2 0 0 0 0 0 0 2").Corrections.Rows; len(rows) != 2 {
			f.t.Fatalf("the preview lists %+v", rows)
		}
		f.Do(operator, "delivery.correct", delivery.Correction{System: "platform.a", From: "2030-01-08", Until: "2030-01-31"})
		synctest.Wait()
		f.expect(&p, "p1", "")
		for range 2 {
			f.Do(operator, "delivery.correct", delivery.Correction{System: "platform.a", From: visitDay, Until: visitDay})
		}
		synctest.Wait()
		if filed := p.Filed()[3:]; len(filed) != 2 || filed[0].Replaces == "" || filed[1].Replaces == "" {
			f.t.Errorf("the platform got %d documents, want two replacements", len(filed))
		}
		f.totals("3 2 0 0 0 0 1 0 0 0")
	})
}

func TestOperatorSendsDocumentsFromBeforeTheirClassWasUploaded(t *testing.T) {
	inBubble(t, "history", func(f fixture) {
		var p region.Platform
		f.note("n1", "p1", "休息")
		f.order(penicillin)
		f.skipHistory("a")
		f.register("note", "prescription")
		f.join("a", &p, visitDocuments)
		rows := f.totals("2 0 2 0 0 0 0 0 0 0").Send.Rows
		if len(rows) != 1 || rows[0].Cells[4].Text != "2" {
			f.t.Fatalf("the page offers %+v, want two documents that were never sent", rows)
		}
		next := rows[0].Cells[5].Buttons[0].Fields[3].Value
		back := caretest.Show[delivery.TotalsPage](f.Site, operator, "delivery.totals", map[string]bool{"requested": true})
		if !strings.HasPrefix(next, "/delivery/totals?") || !strings.HasSuffix(next, "&requested=true") || back.Requested == nil {
			f.t.Errorf("the button leads to %s, which confirms %+v", next, back.Requested)
		}
		f.Do(care.Machine("connect"), delivery.ReportQueue, delivery.Queue{ID: "platform.a", System: "platform.a", Waiting: 2})
		if rows := f.totals("2 0 2 0 0 0 0 0 0 0").Send.Rows; len(rows) != 0 {
			f.t.Errorf("the page offers %+v, which may only be queued", rows)
		}
		for range 2 {
			f.Do(operator, "delivery.correct", delivery.Correction{System: "platform.a", From: visitDay, Until: visitDay})
		}
		synctest.Wait()
		if filed := p.Filed(); len(filed) != 2 {
			f.t.Errorf("the platform got %d documents, want 2", len(filed))
		}
		if rows := f.totals("2 2 0 0 0 0 0 0 0 0").Send.Rows; len(rows) != 0 {
			f.t.Errorf("the page still offers %+v", rows)
		}
	})
}

// skipHistory starts a platform's connector at the end of the feed.
func (f fixture) skipHistory(name string) {
	follower := "connect.platform." + name
	f.Seed(protocol.Ref{Kind: care.KindCursor, ID: care.ID(follower)}, "", &care.Progress{Follower: follower, Cursor: f.Model.Last()})
}

func TestDocumentIsNotUnsentOnceItsReceiptCouldHaveExpired(t *testing.T) {
	c := delivery.Comparison{Differs: true}
	c.Head = &protocol.Head{}
	written := c.Head.HLC.Time()
	for years, want := range map[int]bool{2: true, 3: false} {
		if got := c.Unsent(written.AddDate(years, 0, 0)); got != want {
			t.Errorf("after %d years: %v, want %v", years, got, want)
		}
	}
}

func TestNameCorrectedBeforeAnUpgradeIsLeftToTheOperator(t *testing.T) {
	inBubble(t, "release 0.7 passed the edit", func(f fixture) {
		var p region.Platform
		config := f.platformConfig(nil, platform.WST790)
		config.Road = inMemory{&p}
		who := resident("13800138000")
		f.put(care.KindResident, "p1", who)
		f.register("note")
		stop := f.run(reachable{platform.New(config)})
		f.note("n1", "p1", "休息")
		time.Sleep(time.Minute)
		stop()
		who.Name = "更示例"
		f.put(care.KindResident, "p1", who)
		f.skipHistory("a")

		f.run(reachable{platform.New(config)})
		who.Phone = "13700137000"
		f.put(care.KindResident, "p1", who)
		f.consent("p1", true)
		time.Sleep(time.Minute)
		f.expect(&p, "p1", "C0002")
		if rows := f.totalsPage(visitDay, visitDay).Corrections.Rows; len(rows) != 1 {
			f.t.Errorf("the preview lists %+v", rows)
		}
		f.Do(operator, "delivery.correct", delivery.Correction{System: "platform.a", From: visitDay, Until: visitDay})
		time.Sleep(time.Minute)
		f.expect(&p, "p1", "C0002 +C0002")
	})
}

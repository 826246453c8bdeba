package report

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/diagnosticreport"
)

func TestEveryPageRendersEmpty(t *testing.T) {
	caretest.PagesOf(t, Service()).Empty(map[string]any{
		"report/transcribe": paperForm{}, "report/entry": entryPage{},
		"report/mine": Mine{}, "report/filter": Filters{}, "report/read": Sheet{}, "report/item": Course{}, "report/reprint": Again{},
		"report/print": Progress{}, "report/verify": Check{}, "report/desk": Desk{}, "report/person": PersonPage{}, "report/staff": StaffSheet{},
		"report/held": HeldList{}, "report/match": MatchPage{}, "report/prints": Prints{}, "report/image": ImagePage{},
	})
}

// year fills a scene with what a year brings: last year's check, a corrected
// blood count, an ultrasound, a critical value, a report of somebody unknown.
func (s *scene) year() (blood, critical, unknown care.ID, code string) {
	s.receive(s.blood("L0", 1, diagnosticreport.Final, "d77", diagnosticreport.Item{Code: "14771-0", Name: "空腹血糖", Value: "5.60", Unit: "mmol/L", Range: "3.9-6.1"}, diagnosticreport.Item{Code: "1742-6", Name: "丙氨酸氨基转移酶", Value: "30", Unit: "U/L", Range: "7-40"}))
	s.Advance(300 * 24 * time.Hour)
	picture := s.blood("I1", 1, diagnosticreport.Final, "d78")
	picture.Title, picture.Category, picture.Items, picture.Conclusion = "腹部超声", diagnosticreport.Imaging, nil, "肝胆胰脾未见明显异常。"
	s.receive(picture)
	s.Advance(24 * time.Hour)
	s.receive(s.blood("L1", 1, diagnosticreport.Final, "d77", diagnosticreport.Item{Code: "14771-0", Name: "空腹血糖", Value: "7.0", Unit: "mmol/L", Range: "3.9-6.1", Flag: diagnosticreport.High}))
	blood = s.receive(s.blood("L1", 2, diagnosticreport.Corrected, "d77",
		diagnosticreport.Item{Code: "1742-6", Name: "丙氨酸氨基转移酶", Value: "28", Unit: "U/L", Range: "7-40", Flag: diagnosticreport.Normal},
		diagnosticreport.Item{Code: "14771-0", Name: "空腹血糖", Value: "7.10", Unit: "mmol/L", Range: "3.9-6.1", Flag: diagnosticreport.High},
		diagnosticreport.Item{Code: "4548-4", Name: "糖化血红蛋白", Status: diagnosticreport.Preliminary}))
	critical = s.receive(s.blood("K1", 1, diagnosticreport.Final, "d77", potassium("6.8", diagnosticreport.VeryHigh)))
	in := s.blood("X1", 1, diagnosticreport.Final, "d77")
	in.Person, in.Document, in.Name, in.Station = "", care.Document{Type: "01", Number: strangerNumber}, "舒生", "v01"
	unknown = versioned(s.receive(in), 1)
	s.County().Look(func(rd protocol.Reader) error {
		r, err := version(rd, blood, 2)
		code = r.Code
		return err
	})
	return blood, critical, unknown, code
}

func TestThePagesSayWhatHappened(t *testing.T) {
	pages := caretest.PagesOf(t, Service())
	s := newScene(t)
	blood, critical, unknown, code := s.year()
	gran := resident(grandma)
	list := caretest.Show[Mine](s.station, gran, "report.mine", nil)
	fresh := caretest.Show[Sheet](s.station, gran, "report.read", reportInput{blood})
	copy := s.station.Do(gran, "report.print", Want{Report: blood}).About.ID
	at := func() Progress { return caretest.Show[Progress](s.station, gran, "report.printing", printInput{copy}) }
	waiting := at()
	s.station.Do(printer, "report.printed", Printed{Print: copy, State: PrintStopped, Fault: "out-of-paper"})
	stopped := at()
	s.station.Do(printer, "report.printed", Printed{Print: copy, State: PrintDone})
	ask := func(code string) Check {
		return caretest.Show[Check](s.station, protocol.Actor{Role: care.Visitor}, "report.verify", Question{Code: code})
	}
	staff := func(id care.ID) StaffSheet {
		return caretest.Show[StaffSheet](s.station, doctor, "report.staff", reportInput{id})
	}
	for _, c := range []struct {
		template, name string
		body           any
		zh, en         []string
	}{
		{"report/mine", "-1", list, []string{"血细胞分析", "未看", "已更正", "1 项要留意", `action="/do/report.open"`, "筛选报告"}, []string{"New", "1 to look at"}},
		{"report/mine", "-none", Mine{}, []string{"还没有报告", "我的测量记录"}, []string{"No reports yet"}},
		{"report/mine", "-filtered", Mine{All: 2, Filter: Filter{Category: diagnosticreport.Exam}}, []string{"没有符合条件的报告", "只看体检"}, []string{"No report fits"}},
		{"report/filter", "-1", Filters{}, []string{"最近三个月"}, []string{"Lab tests only"}},
		{"report/read", "-1", fresh, []string{"3 项里有 1 项要留意：空腹血糖", "7.10 mmol/L", "5.60 mmol/L", "比上次高", "尚未出结果", "请咨询医生", `action="/do/report.print"`, `action="/do/report.save"`}, []string{"Of 3 items, 1 to look at", "Please ask a doctor"}},
		{"report/read", "-again", caretest.Show[Sheet](s.station, gran, "report.read", reportInput{blood}), []string{"已打印 1 份", "再打一份"}, []string{"Copies printed: 1"}},
		{"report/item", "-1", caretest.Show[Course](s.station, gran, "report.item", itemInput{blood, "14771-0"}), []string{"空腹血糖", "5.60", "参考范围"}, []string{"Reference range"}},
		{"report/reprint", "-1", caretest.Show[Again](s.station, gran, "report.reprint", reportInput{blood}), []string{"为什么再打一份", "原来的找不到了"}, []string{"The first one is lost"}},
		{"report/print", "-waiting", waiting, []string{"正在排队打印", `id="live"`}, []string{"Waiting for the printer"}},
		{"report/print", "-stopped", stopped, []string{"打印机没有纸了"}, []string{"out of paper"}},
		{"report/print", "-done", at(), []string{"打印好了"}, []string{"Your report is printed"}},
		{"report/verify", "-ask", ask(""), []string{"验证码"}, []string{"Verification code"}},
		{"report/verify", "-true", ask(code), []string{"这份报告是真的", "石**", "清溪县人民医院"}, []string{"This report is genuine"}},
		{"report/verify", "-unknown", ask(strings.Repeat("Z", 16)), []string{"没有查到这份报告"}, []string{"may not have arrived here yet"}},
		{"report/desk", "-1", caretest.Show[Desk](s.station, doctor, "report.desk", nil), []string{"待处理危急值", "1 份报告没有对上人", "石大妹", "危急值待处理", "本人可看"}, []string{"Open critical values"}},
		{"report/person", "-1", caretest.Show[PersonPage](s.station, doctor, "report.person", care.AboutPerson{Person: grandma}), []string{"石大妹", "腹部超声"}, []string{"Open to the patient"}},
		{"report/staff", "-critical", staff(critical), []string{"请先联系病人", `action="/do/report.handle"`, "过高，危急"}, []string{"Contact the patient first"}},
		{"report/staff", "-1", staff(blood), []string{"更正", "正式报告", "打印记录", "空腹血糖"}, []string{"Correction", "Print log"}},
		{"report/held", "-1", caretest.Show[HeldList](s.station, doctor, "report.held", nil), []string{"舒生", "还没有登记这个人", "9901**********0016"}, []string{"not registered yet"}},
		{"report/match", "-1", caretest.Show[MatchPage](s.station, doctor, "report.matching", matchInput{unknown, "sdm"}), []string{"确认是这位居民", "退回医院"}, []string{"Return to the hospital"}},
		{"report/prints", "-1", caretest.Show[Prints](s.station, countyDoctor, "report.prints", nil), []string{"石大妹", "完成"}, []string{"Done"}},
	} {
		pages.Says(c.template, c.name, c.body, c.zh, c.en)
	}
}

func TestNoScreenOffersMoreThanFits(t *testing.T) {
	m := Mine{Rows: make([]Row, 13)}
	for _, most := range []int{4, 6} {
		seen := 0
		for m.Filter.Page = 1; ; m.Filter.Page++ {
			shown := m.Shown(most)
			if len(shown.Items) >= most {
				t.Errorf("%d reports and a filter", len(shown.Items))
			}
			seen += len(shown.Items)
			if shown.Pager.Next == "" {
				break
			}
		}
		if seen != len(m.Rows) {
			t.Errorf("%d of %d are reached", seen, len(m.Rows))
		}
		if n := len((Filters{}).Shown(most).Items); n > most {
			t.Errorf("%d filters", n)
		}
	}
}

func TestAddressesKeepTheFilter(t *testing.T) {
	for want, f := range map[string]Filter{"/report": {}, "/report?category=lab&months=3&page=2": {diagnosticreport.Lab, 3, 0}} {
		page := 1
		if f != (Filter{}) {
			page = 2
		}
		if got := f.path(page); got != want {
			t.Errorf("%+v gives %q", f, got)
		}
	}
}

func TestAnEmptyPageLeadsToEarlierReports(t *testing.T) {
	caretest.PagesOf(t, Service()).Says("report/desk", "", Desk{Older: "/report?before=2030"},
		[]string{`href="/report?before=2030"`},
		[]string{"Earlier reports"})
}

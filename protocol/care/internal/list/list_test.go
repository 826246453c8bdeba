package list

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/table"
)

var clerk = caretest.Staff("f01", care.Finance)

// fixture has a page of two lists. Row n costs n fen, and every tenth is 王样例's.
type fixture struct {
	*caretest.Site
	list   List[int]
	filled int
	about  care.ID
}

func setUp(t *testing.T, rows int) *fixture {
	f, numbers := &fixture{}, make([]int, rows)
	for i := range numbers {
		numbers[i] = i + 1
	}
	f.list = List[int]{
		Title: "名单", Path: "/probe", Rows: Of(numbers),
		Filters: []screen.Field{{Name: "day", Label: "日期", Value: "2030-01-07"}},
		Fill:    func(*int) error { f.filled++; return nil },
		Columns: []Column[int]{
			{Label: "序号"},
			{Label: "姓名", Value: func(n *int) any { return map[bool]string{true: "王样例", false: "=无"}[*n%10 == 0] }},
			{Label: "状态", Under: "姓名", Value: func(*int) any { return Word("退款||month") }},
			{Label: "金额", Total: true, Value: func(n *int) any { return care.Fen(*n) }},
			{Label: "电话", PageOnly: true, Value: func(*int) any { return "TEL" }},
		},
	}
	view := care.View{Name: "probe.list", Roles: care.Roles(care.Finance), Purpose: care.ForPayment, Personal: true}
	view = care.Show(view, func(l *care.Look, q Query) (page [2]screen.Table, err error) {
		if f.about != "" {
			l.Saw(f.about, 1)
		}
		if page[0], err = f.list.Show(l, q); err != nil {
			return page, err
		}
		other := List[int]{Name: "other", Title: "其他", Rows: Of([]int{1, 2}), Columns: f.list.Columns}
		page[1], err = other.Show(l, q)
		return page, err
	})
	f.Site = caretest.New(t, caretest.People(), care.Service{Name: "probe", Views: []care.View{view}}).County()
	return f
}

func (f *fixture) show(q Query) [2]screen.Table {
	return caretest.Show[[2]screen.Table](f.Site, clerk, "probe.list", q)
}

func (f *fixture) export(t *testing.T, q Query) []table.Sheet {
	q.Export = true
	sheets, err := table.Read(caretest.Show[care.File](f.Site, clerk, "probe.list", q).Data)
	if err != nil {
		t.Fatal(err)
	}
	return sheets
}

func describe(t screen.Table) string {
	text := fmt.Sprintf("%d rows, page %d/%d", len(t.Rows), t.Pager.Page, t.Pager.Pages)
	for _, total := range t.Controls.Totals {
		text += ", " + total.Value
	}
	return text
}

func TestOnePatientsListNamesThemOnPaperAndInTheWorkbook(t *testing.T) {
	f := setUp(t, 2)
	f.about = f.Register("r01", care.Person{Name: "李样例", Birth: "1950-03-04"}).ID
	const want = "李样例 1950-03-04"
	if got := describe(f.show(Query{Print: true})[0]); !strings.Contains(got, want) {
		t.Errorf("the print view has %q", got)
	}
	if got := fmt.Sprint(f.export(t, Query{})); !strings.Contains(got, want) {
		t.Errorf("the workbook has %s", got)
	}
}

func TestPagingSearchAndTotals(t *testing.T) {
	f := setUp(t, 101)
	for q, want := range map[Query]string{
		{}:                     "50 rows, page 1/3, 101, 51.51",
		{Page: -1, Size: 900}:  "50 rows, page 1/3, 101, 51.51",
		{Page: math.MaxInt}:    "1 rows, page 3/3, 101, 51.51",
		{Size: -1}:             "1 rows, page 1/101, 101, 51.51",
		{Print: true, Page: 2}: "101 rows, page 0/0, 101, 51.51",
		{Search: "样例"}:         "10 rows, page 1/1, 10, 5.50",
		{Search: "ＷＹＬ"}:        "10 rows, page 1/1, 10, 5.50",
		{Search: "王 0.20 退款"}:  "1 rows, page 1/1, 1, 0.20",
		{Search: "month"}:      "0 rows, page 1/1, 0",
	} {
		if got := describe(f.show(q)[0]); got != want {
			t.Errorf("%+v: got %s, want %s", q, got, want)
		}
	}
	if got := f.show(Query{Search: "tel"})[0].Pager.Next; got != "/probe?day=2030-01-07&page=2&q=tel" {
		t.Errorf("the next page is %s", got)
	}
	f.list.Keep = func(n *int) bool { return *n > 99 }
	if got := describe(f.show(Query{})[0]); got != "2 rows, page 1/1, 2, 2.01" {
		t.Errorf("filtered: %s", got)
	}
}

func TestAHistoryReadsOnePageAndShowsNoPartialTotal(t *testing.T) {
	f := setUp(t, 200)
	f.list.History = true
	if got := describe(f.show(Query{})[0]); got != "50 rows, page 1/2" || f.filled > pageRows+1 {
		t.Errorf("%s after reading %d rows", got, f.filled)
	}
	if got := describe(f.show(Query{Total: true})[0]); got != "50 rows, page 1/4, 200, 201.00" {
		t.Errorf("on request: %s", got)
	}
}

func TestAQueryAppliesToOneListOfAPage(t *testing.T) {
	f := setUp(t, 3)
	if page := f.show(Query{List: "other", Search: "0.02"}); len(page[0].Rows) != 3 || len(page[1].Rows) != 1 {
		t.Errorf("search: %s; %s", describe(page[0]), describe(page[1]))
	}
	if page := f.show(Query{List: "other", Print: true}); page[0].Rows != nil || !page[1].Controls.Printing {
		t.Errorf("print: %+v", page)
	}
	if got := f.export(t, Query{List: "other"})[0].Name; got != "其他" {
		t.Errorf("exported %s", got)
	}
}

func TestAnExportHasItsRowsFiltersAndTotals(t *testing.T) {
	got := fmt.Sprint(setUp(t, 101).export(t, Query{Search: "无", Page: 2}))
	for _, want := range []string{"[序号 姓名 状态 金额]", "[1 =无 退款 0.01]", "[91 =无 退款 1.01]", "[日期 2030-01-07]", "[金额 46.01]", "[导出站点 县中心]"} {
		if !strings.Contains(got, want) {
			t.Errorf("no %s in %s", want, got)
		}
	}
}

func TestLimitsRefuseAndNeverCut(t *testing.T) {
	f := setUp(t, maxExamined+1)
	f.list.Columns = f.list.Columns[:1]
	for _, q := range []Query{{}, {Print: true}, {Export: true}} {
		f.ShowRefused("list-too-long", clerk, "probe.list", q)
	}
	f.ShowRefused("search-too-long", clerk, "probe.list", Query{Search: strings.Repeat("字", maxSearch+1)})
	f.list.Rows = func(yield func(int, error) bool) { _ = yield(1, nil) && yield(0, protocol.Refuse("label", "")) }
	f.ShowRefused("label", clerk, "probe.list", Query{Export: true})
}

func TestShownPeopleAreAuditedAndLimited(t *testing.T) {
	f := setUp(t, 600)
	f.list.Person = func(n *int) care.ID { return care.ID(fmt.Sprint("p", *n)) }
	f.show(Query{})
	f.export(t, Query{Search: "王"})
	f.ShowRefused("bulk", clerk, "probe.list", Query{Export: true})
	f.ShowRefused("bulk", clerk, "probe.list", Query{Print: true})
	seen := map[protocol.ActionName]uint32{}
	for _, c := range f.Model.Changes() {
		if c.Outcome == protocol.Seen {
			seen[c.Action] += c.Count
		}
	}
	if got := fmt.Sprint(seen); got != "map[probe.list:50 probe.list-export:60]" {
		t.Errorf("the audit has %s", got)
	}
}

func TestOnlyTheSearchedListTakesTheFocus(t *testing.T) {
	f := setUp(t, 3)
	for q, want := range map[Query]string{{}: "false false", {Search: "王"}: "true false", {List: "other"}: "false true"} {
		page := f.show(q)
		if got := fmt.Sprint(page[0].Controls.Fields[1].Autofocus, page[1].Controls.Fields[0].Autofocus); got != want {
			t.Errorf("%+v: got %s, want %s", q, got, want)
		}
	}
}

func TestPrintHasItsTimeAndNoButtons(t *testing.T) {
	f := setUp(t, 3)
	button := func(*int) any { return screen.Cell{Buttons: []screen.Button{{Label: "BUTTON"}}} }
	f.list.Columns = append(f.list.Columns, Column[int]{Label: "操作", PageOnly: true, Value: button})
	got := f.show(Query{Print: true})[0]
	if len(got.Columns) != 4 || len(got.Rows[2].Cells) != 4 || strings.Contains(fmt.Sprint(got), "BUTTON") || got.Controls.PrintedAt == "" {
		t.Errorf("printed %+v", got)
	}
}

func TestAMedicineIsFoundByItsCommonName(t *testing.T) {
	f, names := setUp(t, 2), []string{"马来酸氯苯那敏片", "盐酸二甲双胍片"}
	f.list.Columns = []Column[int]{{Label: "药品", Medicine: true, Value: func(n *int) any { return names[*n-1] }}}
	for search, want := range map[string]int{"扑尔敏": 1, "扑尔敏 缺货": 0, "B01": 0, "2030-01": 0, "10": 0, "5mg": 0, "-": 0, "胶囊": 0} {
		if got := len(f.show(Query{Search: search})[0].Rows); got != want {
			t.Errorf("%s finds %d rows, want %d", search, got, want)
		}
	}
}

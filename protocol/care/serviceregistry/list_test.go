package serviceregistry_test

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"math"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/delivery"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/service/visits/referral"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/codec/table"
)

// listSamples bounds the samples on which a view is opened in one role, in search of rows.
const listSamples = 80

func isList(r *row) bool {
	query := reflect.TypeFor[list.Query]()
	if r.verb != "show" {
		return false
	}
	embedded, _ := r.input.FieldByName("Query")
	return r.input == query || embedded.Type == query
}

// candidates are a view's own samples, and then the fullest of each other request of its service.
func (r *row) candidates(all []caretest.Sample, role care.Role) []caretest.Sample {
	service, _, _ := strings.Cut(string(r.name), ".")
	var own, others []caretest.Sample
	seen := map[string]bool{}
	for _, s := range all {
		name, key := s.Request.Name, fmt.Sprint(s.Request.Name, s.Site)
		switch {
		case name == r.name && (s.Request.Actor.Role == role || r.adapt(&s, role)):
			own = append(own, s)
		case strings.HasPrefix(string(name), service+".") && !seen[key]:
			s.Request.Actor.Role, s.Request.Input = role, nil
			if r.where == "county" {
				s.Site = protocol.County
			}
			others, seen[key] = append(others, s), true
		}
	}
	return append(own, others...)[:min(len(own)+len(others), listSamples)]
}

// chineseValue begins a recorded text; codes are ASCII.
var chineseValue = regexp.MustCompile(`":"(\p{Han})`)

// TestEveryListEqualsItsExport finds the views whose input embeds list.Query, and opens them on the records of the
// services' tests, as they are and with = before each text. It follows each list's own links through short pages.
func TestEveryListEqualsItsExport(t *testing.T) {
	if testing.Short() {
		t.Skip("runs the tests of every service")
	}
	all, b, services := slices.Clone(allSamples(t)), newBench(t), serviceregistry.Services()
	most, formulas := map[string]int{}, 0
	slices.SortStableFunc(all, func(a, b caretest.Sample) int { return len(b.Revisions) - len(a.Revisions) })
	for _, r := range slices.DeleteFunc(declared(), func(r row) bool { return !isList(&r) }) {
		for _, role := range r.roles {
			view, rows := fmt.Sprintf("%s as %s ", r.name, role), map[string]int{}
			for _, s := range r.candidates(all, role) {
				w := &listReplay{scene: b.scene(&s), services: services, name: r.name}
				w.who = w.treating(s.Request.Actor)
				if w.improves(rows) {
					t.Run(view, func(t *testing.T) { formulas += w.checkAll(t) })
				}
				if len(rows) > 0 && slices.Min(slices.Collect(maps.Values(rows))) > 1 {
					break
				}
			}
			if len(rows) == 0 {
				most[view] = 0
			}
			for caption, n := range rows {
				most[view+caption] = n
			}
		}
	}
	var byRows [3][]string
	for _, key := range slices.Sorted(maps.Keys(most)) {
		byRows[min(most[key], 2)] = append(byRows[min(most[key], 2)], key)
	}
	for i, what := range []string{"no rows, so unchecked", "one page", "several pages"} {
		t.Logf("%d with %s:\n%s", len(byRows[i]), what, strings.Join(byRows[i], "\n"))
	}
	if len(byRows[2]) < leastPagedLists || formulas == 0 {
		t.Errorf("only %d lists had several pages, and %d cells began with =", len(byRows[2]), formulas)
	}
}

const leastPagedLists = 15

type listReplay struct {
	*scene
	services []care.Service
	name     protocol.ActionName
	who      care.Actor
}

// open loads the records and gives the view's lists. A borrowed sample may be refused, and then has none.
func (w *listReplay) open() []screen.Table {
	if w.sites[w.site] == nil {
		w.sites[w.site] = w.world.Station(w.site)
	}
	w.world.At(w.sample.Now)
	w.sites[w.site].Load(w.records)
	w.sites[w.site].Seed(care.BulkLimitRef, "", &care.BulkLimit{Most: 10_000}) // one sample is a whole village
	body, err := w.sites[w.site].Engine.Show(w.t.Context(), care.Request{Actor: w.who, Name: w.name, Input: w.sample.Request.Input})
	if err != nil {
		return nil
	}
	return listsIn(reflect.ValueOf(body))
}

// improves reports whether a list has more rows here than on any sample before, and notes how many.
func (w *listReplay) improves(most map[string]int) (more bool) {
	for _, table := range w.open() {
		more = more || len(table.Rows) > most[table.Caption]
		most[table.Caption] = max(most[table.Caption], len(table.Rows))
	}
	return more
}

func (w *listReplay) checkAll(t *testing.T) (formulas int) {
	for range 2 {
		for _, table := range w.open() {
			if len(table.Rows) > 0 {
				formulas += w.check(t, table)
			}
		}
		for i := range w.records {
			w.records[i].Value = chineseValue.ReplaceAll(w.records[i].Value, []byte(`":"=$1`))
		}
	}
	return formulas
}

func listsIn(v reflect.Value) (out []screen.Table) {
	switch v.Kind() {
	case reflect.Pointer, reflect.Interface:
		return listsIn(v.Elem())
	case reflect.Slice, reflect.Array:
		for i := range v.Len() {
			out = append(out, listsIn(v.Index(i))...)
		}
	case reflect.Struct:
		if v.Type() == reflect.TypeFor[screen.Table]() && !v.FieldByName("Controls").IsNil() {
			return []screen.Table{v.Interface().(screen.Table)}
		}
		for i := range v.NumField() {
			if f := v.Type().Field(i); f.IsExported() || f.Anonymous {
				out = append(out, listsIn(v.Field(i))...)
			}
		}
	}
	return out
}

// get opens an address as the host does.
func (w *listReplay) get(t *testing.T, address string) any {
	link := taskReplay{task: care.Task{Path: address}}
	if link.page, link.view = caretest.StaffPage(w.services, care.Portal, address); link.view.Name != w.name {
		link.page, link.view = caretest.StaffPage(w.services, care.Desk, address)
	}
	if link.view.Name != w.name {
		t.Fatalf("%s is not the list's page", address)
	}
	input, err := link.pageInput()
	if err != nil {
		t.Fatalf("%s: %v", address, err)
	}
	body, err := w.sites[w.site].Engine.Show(t.Context(), care.Request{Actor: w.who, Name: w.name, Input: input})
	if err != nil {
		t.Fatalf("%s: %v", address, err)
	}
	return body
}

func (w *listReplay) page(t *testing.T, address, caption string) screen.Table {
	lists := listsIn(reflect.ValueOf(w.get(t, address)))
	i := slices.IndexFunc(lists, func(table screen.Table) bool { return table.Caption == caption })
	if i < 0 {
		t.Fatalf("%s has lost the list", address)
	}
	return lists[i]
}

// check returns how many cells began with =.
func (w *listReplay) check(t *testing.T, first screen.Table) (formulas int) {
	start := strings.Replace(first.Controls.Print, "print=true", "total=true", 1)
	totals := w.page(t, start, first.Caption).Controls.Totals
	var rows []screen.Row
	for next := fmt.Sprint(start, "&perPage=", (len(first.Rows)+1)/2); next != ""; {
		page := w.page(t, next, first.Caption)
		rows, next = append(rows, page.Rows...), page.Pager.Next
	}
	hasFooter := slices.ContainsFunc(first.Rows, isFooter)
	rows = slices.DeleteFunc(rows, isFooter)
	first.Rows = slices.DeleteFunc(first.Rows, isFooter)
	book, err := excelize.OpenReader(bytes.NewReader(w.get(t, first.Controls.Export).(care.File).Data))
	if err != nil {
		t.Fatal(err)
	}
	sheet := book.GetSheetName(max(slices.Index(book.GetSheetList(), inChinese(first.Caption)), 0))
	lines, err := book.GetRows(sheet)
	if hasFooter {
		lines = lines[:len(lines)-1]
	}
	if len(lines)-1 != len(rows) || totals[0].Value != strconv.Itoa(len(rows)) || len(rows) < len(first.Rows) {
		t.Fatalf("the pages have %d rows, the total %s and the export %d (%v)", len(rows), totals[0].Value, len(lines)-1, err)
	}
	sums := map[string]float64{}
	for y, row := range rows {
		shown := shownCells(first.Columns, row)
		for x, label := range lines[0] {
			at := fmt.Sprint(table.ColumnName(x), y+2)
			exported, _ := book.GetCellValue(sheet, at)
			kind, _ := book.GetCellType(sheet, at)
			if formula, _ := book.GetCellFormula(sheet, at); formula != "" {
				t.Errorf("%s is a formula", at)
			}
			same := exported == shown[label]
			if number, err := strconv.ParseFloat(exported, 64); err == nil && kind != excelize.CellTypeInlineString {
				same = isNumber(cmp.Or(shown[label], "0"), number)
				sums[label] += number
			}
			if !same {
				t.Errorf("row %d, %s: the page has %q, the export %q", y+1, label, shown[label], exported)
			}
			if strings.HasPrefix(exported, "=") && kind == excelize.CellTypeInlineString {
				formulas++
			}
		}
	}
	for _, total := range totals[1:] {
		if sum := sums[inChinese(total.Key)]; !isNumber(total.Value, sum) {
			t.Errorf("the total of %s is %s, and its rows add up to %v", total.Key, total.Value, sum)
		}
	}
	return formulas
}

func isFooter(r screen.Row) bool { return r.Cells[0].Text == "本页合计" }

func isNumber(text string, want float64) bool {
	got, err := strconv.ParseFloat(text, 64)
	return err == nil && math.Abs(got-want) < 0.001
}

func inChinese(key string) string { return strings.Split(key, "||")[0] }

// shownCells gives a row's texts by their labels, also of the columns that stand under another.
func shownCells(columns []screen.Column, row screen.Row) map[string]string {
	shown := map[string]string{}
	var read func(label string, c screen.Cell)
	read = func(label string, c screen.Cell) {
		for _, part := range []string{c.Text, c.Note, cmp.Or(c.Mark, &screen.Mark{}).Text} {
			if part != "" && shown[label] != "" {
				shown[label] += " "
			}
			shown[label] += inChinese(part)
		}
		for _, more := range c.More {
			read(cmp.Or(inChinese(more.Label), label), more)
		}
	}
	for i, c := range row.Cells {
		read(inChinese(columns[i].Label), c)
	}
	return shown
}

func TestARejectedUploadLinksToItsRecord(t *testing.T) {
	county := caretest.New(t, serviceregistry.Services()...).County()
	kinds := []protocol.Kind{chart.KindVisitNote, chart.KindPrescription, referral.KindLetter, appointment.KindAppointment, "service-request"}
	for _, kind := range kinds {
		parked := care.Delivery{To: "hospital", State: care.DeliveryParked, About: protocol.Ref{Kind: kind, ID: "x1"}, At: time.Unix(1e9, 0)}
		county.Seed(protocol.Ref{Kind: care.KindDelivery, ID: care.ID(kind)}, "", &parked)
	}
	for role, linked := range map[care.Role]bool{care.CountyDoctor: true, care.Operator: false} {
		rows := caretest.Show[delivery.OpenPage](county, caretest.Staff("s1", role), "delivery.open", nil).Table.Rows
		for i := range kinds {
			if c := rows[i].Cells[2]; strings.HasSuffix(c.Href, "/x1") != linked {
				t.Errorf("%s: %s links to %q", role, c.Text, c.Href)
			}
		}
	}
}

// Package list makes a staff list's table, search, paging, totals, print view and workbook from one declaration.
//
// A view embeds Query in its input, and puts the result of List.Show on its page with the template ui/table. The export
// is the same view with Query.Export, so it has the page's roles, filters and masking.
package list

import (
	"cmp"
	"iter"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/normal"
	"xiangyi/protocol/internal/drugsearch"
)

// A request beyond a limit is refused; a list is never cut short.
const (
	pageRows    = 50
	maxSearch   = 60    // characters
	maxSearched = 1_000 // records, for one page of ShowRecent
	maxPrinted  = 5_000
	maxExamined = 200_000
)

// Query is what the reader asks of a list.
type Query struct {
	List   string `json:"of,omitempty"` // the Name of the list that the rest applies to
	Search string `json:"q,omitempty"`  // the host seals an address that has it
	Page   int    `json:"page,omitzero"`
	Size   int    `json:"perPage,omitzero"` // for a shorter page
	Total  bool   `json:"total,omitzero"`   // read a history to its end
	Print  bool   `json:"print,omitzero"`
	Export bool   `json:"export,omitzero"`
}

// List declares a list of T. Go compiles every method of it for each T in each package, so new code belongs to untyped.
type List[T any] struct {
	Name  string // tells the lists of one page apart; empty for the main one
	Title string
	Empty string // what the page says without rows
	Hint  string // below that
	Path  string // of the page
	File  string // the workbook's name without extension; empty: Title and today's date

	// Filters have their present values, which Rows has applied. One without a Label is only passed on.
	Filters []screen.Field
	Columns []Column[T]
	Rows    iter.Seq2[T, error] // in a fixed order

	// Warnings say why the rows may be incomplete, on the page, in print and in the workbook.
	Warnings []screen.Notice
	// History is for a list that grows without bound: a page reads no further than its last row, and totals on request.
	History bool
	// Searched says that Rows has applied the search, through an index.
	Searched bool
	// Fill, if set, completes a row. It runs only for rows that are shown, searched or totalled.
	Fill func(*T) error
	// Keep, if set, filters the rows after Fill.
	Keep func(*T) bool
	// Footer, if set, follows two or more rows and is not counted. It is for totals that are no sums, which Fill builds.
	Footer *T
	// Person, if set, is the patient of a row, for the audit and the bulk access limit.
	Person func(*T) care.ID
}

// Of is Rows for a slice.
func Of[T any](rows []T) iter.Seq2[T, error] {
	return func(yield func(T, error) bool) {
		for _, row := range rows {
			if !yield(row, nil) {
				return
			}
		}
	}
}

// From is Rows for a query. row makes a record's row, and reports whether it passes the filters.
func From[R, T any](r protocol.Reader, q protocol.Query, row func(care.Found[R]) (T, bool)) iter.Seq2[T, error] {
	return func(yield func(T, error) bool) {
		for f, err := range care.Each(r, care.As[R](q.Kind), q) {
			if err != nil {
				yield(*new(T), err)
				return
			}
			if made, passes := row(f); passes && !yield(made, nil) {
				return
			}
		}
	}
}

// Join is the Rows of one part after the other.
func Join[T any](parts ...iter.Seq2[T, error]) iter.Seq2[T, error] {
	return func(yield func(T, error) bool) {
		for _, part := range parts {
			for row, err := range part {
				if !yield(row, err) {
					return
				}
			}
		}
	}
}

// Show gives the page that q asks for. For an export it gives no table, and the view answers with the workbook.
func (s List[T]) Show(l *care.Look, q Query) (screen.Table, error) {
	return untypedList(&s).show(l, q)
}

func (s *untyped) show(l *care.Look, q Query) (screen.Table, error) {
	inUse := q.List == s.Name && (q.List != "" || q.Search != "")
	if q.List != s.Name {
		if q.Export || q.Print {
			return screen.Table{}, nil
		}
		q = Query{List: s.Name}
	}
	if q.Export {
		return screen.Table{}, Export(l, cmp.Or(s.File, s.Title+"-"+care.Today(l).Format(time.DateOnly)), s.sheet(q))
	}
	q.Page = min(max(q.Page, 1), maxExamined)
	size := min(max(cmp.Or(q.Size, pageRows), 1), pageRows)
	w := window{from: (q.Page - 1) * size, to: q.Page * size, whole: q.Total || !s.History}
	if q.Print {
		w = window{to: maxPrinted}
		if last := len(s.Columns) - 1; s.Columns[last].PageOnly && s.Columns[last].Under == "" {
			s.Columns = s.Columns[:last] // the row's buttons
		}
	}
	t := screen.Table{Caption: s.Title, Columns: s.headings()}
	t.Empty = &screen.Empty{Icon: "inbox", Title: s.Empty, Text: s.Hint}
	sum, err := s.scan(l, q.Search, w, func(row any, values []any) {
		t.Rows = append(t.Rows, s.row(row, values))
		if s.onPage != nil {
			s.onPage(row)
		}
	})
	if err != nil {
		return t, err
	}
	if q.Print && sum.partial {
		return t, tooLong(maxPrinted)
	}
	pages := max((sum.rows+size-1)/size, 1)
	if q.Page > pages && !q.Print {
		q.Page = pages
		return s.show(l, q)
	}
	if q.Search != "" || s.Empty == "" {
		t.Empty.Title = "没有符合条件的记录"
	}
	t.Controls = s.controls(q, sum)
	if q.Print {
		patient, err := patientOf(l)
		t.Controls.Totals = append(patient, t.Controls.Totals...)
		t.Controls.PrintedAt = screen.Stamp(l.Now())
		return t, err
	}
	t.Controls.Fields[len(t.Controls.Fields)-1].Autofocus = inUse // scrolls to a list far down the page
	t.Pager = s.pager(q, pages, sum.partial)
	return t, nil
}

// ShowAll gives the tables of a page, from the Show of each of its lists.
func ShowAll(l *care.Look, q Query, lists ...func(*care.Look, Query) (screen.Table, error)) (tables []screen.Table, err error) {
	tables = make([]screen.Table, len(lists))
	for i := 0; i < len(lists) && err == nil; i++ {
		tables[i], err = lists[i](l, q)
	}
	return tables, err
}

func tooLong(limit int) error {
	return protocol.Refuse("list-too-long", "记录超过 %d 条，请缩小范围后再试", limit)
}

// window is the matching rows that a scan hands over. It ends behind them unless whole is set.
type window struct {
	from, to int
	whole    bool
}

func (s *untyped) scan(l *care.Look, search string, w window, take func(row any, values []any)) (totals, error) {
	sum := totals{columns: make([]any, len(s.Columns))}
	if utf8.RuneCountInString(search) > maxSearch {
		return sum, protocol.Refuse("search-too-long", "关键字最多 %d 个字", maxSearch).OnField("q")
	}
	words := map[string]*drugsearch.Query{}
	if !s.Searched {
		for word := range strings.FieldsSeq(strings.ToLower(normal.Text(search))) {
			words[word] = drugsearch.Parse(word)
		}
	}
	readsAll := len(words) > 0 || s.Keep != nil || slices.ContainsFunc(s.Columns, func(c column) bool { return c.Total })
	examined := 0
	for row, err := range s.Rows {
		if err != nil {
			return sum, err
		}
		if examined++; examined > maxExamined {
			return sum, tooLong(maxExamined)
		}
		var values []any
		taken := w.from <= sum.rows && sum.rows < w.to
		if taken || readsAll {
			if values, err = s.values(row, sum.rows+1); err != nil {
				return sum, err
			}
			if values == nil || !s.matches(values, words) {
				continue
			}
			s.add(&sum, values)
		}
		if sum.rows++; sum.rows > w.to && !w.whole {
			sum.partial = true
			break
		}
		if !taken {
			continue
		}
		if s.Person != nil && s.Person(row) != "" {
			l.Listed(s.Person(row))
		}
		take(row, values)
	}
	if s.Footer != nil && min(sum.rows, w.to)-w.from > 1 {
		take(s.Footer, s.cells(s.Footer, 0))
	}
	return sum, nil
}

// link is the list's address with its filters and search, and one more parameter.
func (s *untyped) link(q Query, name, value string) string {
	v := url.Values{name: {value}}
	if q.Size != 0 {
		v.Set("perPage", strconv.Itoa(q.Size))
	}
	for _, f := range slices.Concat(s.Filters, []screen.Field{{Name: "of", Value: s.Name}, {Name: "q", Value: q.Search}}) {
		if f.Value != "" {
			v.Set(f.Name, f.Value)
		}
	}
	return s.Path + "?" + v.Encode()
}

func (s *untyped) pager(q Query, pages int, uncounted bool) screen.Pager {
	p := screen.Pager{Page: q.Page, Pages: pages, Uncounted: uncounted}
	if q.Page > 1 {
		p.Prev = s.link(q, "page", strconv.Itoa(q.Page-1))
	}
	if q.Page < pages {
		p.Next = s.link(q, "page", strconv.Itoa(q.Page+1))
	}
	return p
}

func (s *untyped) controls(q Query, sum totals) *screen.ListControls {
	c := &screen.ListControls{
		Hidden:   []screen.Hidden{{Name: "of", Value: s.Name}},
		Export:   s.link(q, "export", "true"),
		Print:    s.link(q, "print", "true"),
		Printing: q.Print,
		Warnings: s.Warnings,
	}
	search := screen.Field{Name: "q", Label: "关键字", Value: q.Search, Width: 20, MaxLength: maxSearch, Optional: true}
	for _, f := range append(slices.Clone(s.Filters), search) {
		if f.Label == "" {
			c.Hidden = append(c.Hidden, screen.Hidden{Name: f.Name, Value: f.Value})
			continue
		}
		f.Apart = "-list" + s.Name
		c.Fields = append(c.Fields, f)
	}
	if sum.partial {
		c.Total = s.link(q, "total", "true")
		return c
	}
	for label, value := range s.totalled(sum) {
		c.Totals = append(c.Totals, screen.SummaryRow{Key: label, Value: text(value)})
	}
	return c
}

package screen

import (
	"fmt"
	"reflect"
	"strings"
	"testing"
	"testing/fstest"
	"time"
)

var renderedRows int

type countedRow struct {
	Text string
	More map[string]string
}

func (countedRow) Count() string { renderedRows++; return "" }

func TestMemoizedTemplateRendersOnlyChangedRows(t *testing.T) {
	set := loadSet(t, fstest.MapFS{"rows.html": {Data: []byte(`{{define "rows"}}{{range .Body}}{{template "row" .}}{{end}}{{end}}
{{define "row"}}{{memoize}}<p>{{.Count}}{{t .Text}}{{range .More}}{{.}}{{end}}</p>{{end}}`)}})
	for _, step := range []struct {
		lang     Lang
		rows     []countedRow
		want     string
		rendered int
	}{
		{Chinese, []countedRow{{Text: "a"}, {Text: "返回"}}, "<p>a</p><p>返回</p>", 2},
		{Chinese, []countedRow{{Text: "<b>"}, {Text: "返回"}, {Text: "a"}}, "<p>&lt;b&gt;</p><p>返回</p><p>a</p>", 1},
		{English, []countedRow{{Text: "返回"}}, "<p>Back</p>", 1},
		{Chinese, []countedRow{{"a", map[string]string{"": "1"}}, {"a", map[string]string{"": "2"}}}, "<p>a1</p><p>a2</p>", 2},
	} {
		var out strings.Builder
		renderedRows = 0
		if err := set.RenderPart(&out, "rows", Page{Chrome: Chrome{Lang: step.lang}, Body: step.rows}); err != nil {
			t.Fatal(err)
		}
		if out.String() != step.want || renderedRows != step.rendered {
			t.Errorf("got %s with %d rendered, want %s with %d", &out, renderedRows, step.want, step.rendered)
		}
	}
}

func TestDifferentValuesHaveDifferentKeys(t *testing.T) {
	at := time.Date(2030, 1, 7, 8, 0, 0, 0, China)
	values := func() []any {
		return []any{
			nil, "", "1", Kind("1"), 1, -1, uint(1), 1.0, 1.5, true, false,
			[]string{"ab", "c"}, []string{"a", "bc"}, [][]int{{1}, {}}, [][]int{{}, {1}}, []any{1}, []any{uint(1)}, []any{nil},
			Cell{}, Cell{Mark: &Mark{}}, Cell{Mark: &Mark{Text: "a"}}, Cell{More: []Cell{{}}}, Cell{Receipt: &Receipt{}},
			Receipt{At: at}, Receipt{At: at.UTC()}, Receipt{At: at.Add(1)}, Receipt{At: at.Add(time.Second)},
			Mode{}, Mode{room: room{tiles: 1}},
		}
	}
	keyOf := func(v any) string {
		var k valueKey
		k.typed(reflect.ValueOf(v))
		if k.opaque {
			t.Errorf("%#v has no key", v)
		}
		return string(k.bytes)
	}
	seen, copies := map[string]string{}, values()
	for i, v := range values() {
		key := keyOf(v)
		if other, taken := seen[key]; taken {
			t.Errorf("%#v has the key of %s", v, other)
		}
		seen[key] = fmt.Sprintf("%#v", v)
		if keyOf(copies[i]) != key {
			t.Errorf("a copy of %#v has another key", v)
		}
	}
}

package list

import (
	"fmt"
	"net/url"
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
)

func TestRecentPagesAreBoundedAndSaySo(t *testing.T) {
	ids := List[care.ID]{Title: "名单", Path: "/probe"}
	ids.Columns = []Column[care.ID]{{Label: "编号", Value: func(id *care.ID) any { return *id }}}
	view := care.View{Name: "probe.list", Roles: care.Roles(care.Finance), Purpose: care.ForPayment}
	view = care.Show(view, func(l *care.Look, in Recent) (screen.Table, error) {
		q := protocol.Query{Kind: "probe", Index: "all", Latest: true}
		table, _, err := ShowRecent(l, ids, in, q, func(rec *protocol.Record) (care.ID, error) { return rec.Ref.ID, nil })
		return table, err
	})
	kind := care.Kind{KindSpec: protocol.KindSpec{Kind: "probe", Indexes: []protocol.Index{{Name: "all", Time: "at"}}}}
	kind.Class, kind.Retention = protocol.ClassPublic, protocol.RetainClinical
	w := caretest.New(t, caretest.People(), care.Service{Name: "probe", Kinds: []care.Kind{kind}, Views: []care.View{view}})
	for n := range 1100 {
		at := time.Date(2030, 2, 1, 0, 0, n/7-1, 0, care.Zone) // seven an instant, the first of them in January
		w.County().Seed(protocol.Ref{Kind: "probe", ID: care.ID(fmt.Sprintf("n%04d", n))}, "", map[string]any{"at": at})
	}
	for _, c := range []struct {
		query    string
		sizes    []int
		warnings int
	}{
		{"", slices.Repeat([]int{50}, 22), 0},
		{"q=n0003", []int{0, 1}, 1},
		{"q=n05", []int{50, 50}, 0},
		{"month=2030-1", []int{7}, 0},
	} {
		var sizes []int
		warnings := 0
		for next := "/probe?" + c.query; next != ""; {
			address, _ := url.Parse(next)
			in := map[string]string{}
			for name, values := range address.Query() {
				in[name] = values[0]
			}
			page := caretest.Show[screen.Table](w.County(), clerk, view.Name, in)
			sizes, warnings, next = append(sizes, len(page.Rows)), warnings+len(page.Controls.Warnings), page.Pager.Next
			if len(c.sizes) > 1 && page.Controls.Totals != nil {
				t.Errorf("%s totals a part of the list", address)
			}
			if len(page.Rows) == 0 && page.Empty.Title != "这一页没有您可查看的记录" {
				t.Errorf("%s says %s", address, page.Empty.Title)
			}
		}
		if !slices.Equal(sizes, c.sizes) || warnings != c.warnings {
			t.Errorf("%q: pages of %v with %d warnings", c.query, sizes, warnings)
		}
	}
}

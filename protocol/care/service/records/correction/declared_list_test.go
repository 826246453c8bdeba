package correction_test

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/service/records/correction"
)

func TestThePatientSearchAndTheListsSearchStayApart(t *testing.T) {
	c := newClinic(t)
	notes := []protocol.Ref{c.note("p1", "高血压", "无"), c.note("p1", "感冒", "无")}
	c.Settle()
	for _, note := range notes {
		c.county.Do(supervisor, correction.Withdraw, wrong(note))
	}
	for _, test := range []struct {
		q            list.Query
		people, rows int
	}{
		{list.Query{}, 0, 2},
		{list.Query{Search: "王样例"}, 1, 2},
		{list.Query{List: "withdrawn", Search: "王样例"}, 0, 0},
		{list.Query{List: "withdrawn", Search: "门诊病历"}, 0, 2},
	} {
		page := caretest.Show[correction.RecentPage](c.county, supervisor, "correction.recent", test.q)
		if len(page.People) != test.people || len(page.Table.Rows) != test.rows {
			t.Errorf("%+v finds %d people and %d rows", test.q, len(page.People), len(page.Table.Rows))
		}
	}
}

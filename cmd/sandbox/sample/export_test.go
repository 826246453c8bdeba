package sample

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/export/tables/tablestest"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/oversight/dashboard"
	"xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/care/serviceregistry"
)

// checkExport compares the exported tables' totals of two months with the pages that show them. Exporting also checks
// each table's key.
func checkExport(t *testing.T, h *history) {
	synced := func(protocol.Reader) (map[protocol.Site]time.Time, error) { return nil, nil }
	check(t, (&payment.Aggregator{Store: h.county.store, Synced: synced}).CatchUp(h.ctx))
	check(t, serviceregistry.DashboardAggregator(h.county.store).CatchUp(h.ctx))
	dir, _ := tablestest.Export(t, h.county.store, h.services)
	query := tablestest.SQLite(t, dir)
	compared := map[string]bool{}
	today := h.end.In(care.Zone)
	for _, day := range []time.Time{today, today.AddDate(0, 0, -today.Day())} {
		month := day.Format("2006-01")
		equal := func(label string, shown float64, total, from string) {
			t.Helper()
			sql := fmt.Sprintf("SELECT coalesce(%s, 0) FROM %s AND day LIKE '%s-%%'", total, from, month)
			if got := number(query(sql)); got != shown {
				t.Errorf("%s is %v, and %s gives %v", label, shown, sql, got)
			}
			compared[label] = compared[label] || shown != 0
		}
		for _, s := range h.stations {
			page := show[dashboard.Overview](t, h.county.site, staff("supervisor"), "dashboard.overview",
				dashboard.Selection{Month: month, Site: s.name})
			equal("诊疗人次", figure(page.Details, "诊疗人次", month), "count(*)", fmt.Sprintf("visits WHERE site = '%s'", s.name))
			equal("门诊收入", figure(page.Details, "门诊收入（元）", month), "sum(revenue_fen) / 100.0",
				fmt.Sprintf("bill_lines JOIN organisations USING (organisation_id) WHERE site = '%s'", s.name))
		}
		raw, err := json.Marshal(show[any](t, h.county.site, staff("finance"), "payment.month", form{"month": month}))
		check(t, err)
		var page struct{ Table screen.Table }
		check(t, json.Unmarshal(raw, &page))
		const money = "method NOT IN ('insurance', 'terminal', 'write-off')"
		equal("收款", figure(page.Table, "全县合计", "收款"), "sum(received_fen) / 100.0", "payments WHERE "+money)
		equal("退款", figure(page.Table, "全县合计", "退款"), "sum(amount_fen) / 100.0", "refunds WHERE "+money)
		equal("医保应收", figure(page.Table, "全县合计", "医保应收"), "sum(received_fen) / 100.0",
			"payments WHERE method IN ('insurance', 'terminal')")
	}
	for label, nonZero := range compared {
		if !nonZero && label != "退款" { // the sample has no refund; the clinic simulator's export has
			t.Errorf("%s is zero in both months, so nothing was compared", label)
		}
	}
}

// figure is zero if the table lacks it.
func figure(table screen.Table, row, column string) float64 {
	at := slices.IndexFunc(table.Columns, func(c screen.Column) bool { return strings.HasPrefix(c.Label, column) })
	for _, r := range table.Rows {
		if r.Cells[0].Text == row && at >= 0 {
			return number(r.Cells[at].Text)
		}
	}
	return 0
}

// number is zero for a text such as 无数据.
func number(text string) float64 {
	n, _ := strconv.ParseFloat(strings.NewReplacer("¥", "", ",", "").Replace(text), 64)
	return n
}

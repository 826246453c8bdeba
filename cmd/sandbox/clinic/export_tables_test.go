package clinic

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"xiangyi/cloud/export/tables/tablestest"
)

func TestExportedTablesEqualTheCount(t *testing.T) {
	exportEqualsCount(t, tablestest.SQLite, Generate(1, 11), Generate(2, 11), lateStory(lateSeed, 8))
}

func TestInteropExportedTablesEqualTheCount(t *testing.T) {
	tablestest.NeedPostgreSQL(t)
	exportEqualsCount(t, tablestest.PostgreSQL, Generate(3, 20), Generate(5, 20), Generate(6, 20))
}

func exportEqualsCount(t *testing.T, load tablestest.Database, stories ...Story) {
	seen := map[string]bool{}
	for n, story := range stories {
		r, err := simulator(t).start(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(r.payers.server.Close)
		r.playAll(story)
		if r.err != nil {
			t.Fatal(r.err)
		}
		dir, _ := tablestest.Export(t, r.county().store, r.services)
		query := load(t, dir)
		for sql, want := range r.countedRows() {
			got := strings.Fields(query(sql))
			slices.Sort(got)
			slices.Sort(want)
			if !slices.Equal(got, want) {
				t.Errorf("story %d: %s\ngives %v\nand the count is %v", n, sql, got, want)
			}
			seen[sql] = seen[sql] || len(want) > 0
		}
	}
	for sql, compared := range seen {
		if !compared {
			t.Errorf("no story has a row for %s; choose other seeds", sql)
		}
	}
}

// countedRows gives the rows of each query by the model, which has seen no record's balance.
func (r *run) countedRows() map[string][]string {
	const (
		visits  = "SELECT visit_id, day FROM visits"
		revenue = "SELECT visit_id, sum(revenue_fen) FROM bill_lines GROUP BY 1 HAVING sum(revenue_fen) <> 0"
		debts   = "SELECT bill_id, unpaid_fen FROM debts"
		drawers = `SELECT visit_id, method, sum(fen) FROM (SELECT visit_id, method, received_fen AS fen FROM payments
			UNION ALL SELECT visit_id, method, -amount_fen FROM refunds) AS moved
			WHERE method IN ('cash', 'qr', 'terminal') GROUP BY 1, 2 HAVING sum(fen) <> 0`
		insurer = `SELECT visit_id, sum(insurance_fund_fen + insurance_account_fen) FROM bills
			GROUP BY 1 HAVING sum(insurance_fund_fen + insurance_account_fen) <> 0`
		ledger = "SELECT organisation_id, medicine_id, batch, sum(pieces) FROM stock_movements GROUP BY 1, 2, 3 HAVING sum(pieces) <> 0"
		shelf  = "SELECT organisation_id, medicine_id, batch, sum(pieces) FROM stock_batches GROUP BY 1, 2, 3 HAVING sum(pieces) <> 0"
		handed = "SELECT prescription_id, medicine_id, sum(net_pieces) FROM hand_outs GROUP BY 1, 2 HAVING sum(net_pieces) <> 0"
		lines  = "SELECT prescription_id, medicine_id, net_pieces FROM prescription_lines_all WHERE net_pieces <> 0"
	)
	rows := map[string][]string{}
	add := func(sql string, amount int, keys ...string) {
		if rows[sql] = slices.Clip(rows[sql]); amount != 0 {
			rows[sql] = append(rows[sql], fmt.Sprint(strings.Join(keys, "|"), "|", amount))
		}
	}
	for _, v := range r.visits {
		if !v.withdrawn {
			rows[visits] = append(rows[visits], v.note+"|"+v.at.Format("2006-01-02"))
		}
		add(revenue, int(v.price()), v.note)
		add(insurer, int(r.holdingsOf(v).insurer), v.note)
		for _, m := range methods {
			add(drawers, int(v.tendered[m.code]), v.note, m.code)
		}
		for _, order := range v.orders {
			add(debts, int(r.months.reported[order]), order)
		}
		for _, rx := range v.prescriptions {
			for _, l := range rx.lines {
				add(handed, v.kept(rx, l.id), rx.id, l.id)
				add(lines, v.kept(rx, l.id), rx.id, l.id)
			}
		}
	}
	for _, l := range r.lots {
		add(ledger, l.pieces, l.place, l.medicine, l.batch)
		add(shelf, l.pieces, l.place, l.medicine, l.batch)
	}
	return rows
}

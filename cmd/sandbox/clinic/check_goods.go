package clinic

import (
	"fmt"
	"slices"
	"strings"

	"xiangyi/protocol/care"
)

// checkDoses holds that given and returned never exceed handed out, and that never exceeds prescribed. Two sites
// that are apart cannot prevent the first, nor can another village's counter, which has no chart. A pharmacist must
// then have a task once they have synced.
func (r *run) checkDoses(v *visit) {
	for _, rx := range v.prescriptions {
		for _, line := range rx.lines {
			p, kept := line.product, v.kept(rx, line.id)
			if given := len(rx.doses) * p.perDose(); given > kept {
				unseen := !r.synced(v) || r.soldInAnotherVillage(v, rx)
				rx.overdrawn = rx.overdrawn || unseen && v.givenAwayFromSeller(rx)
				if !rx.overdrawn {
					r.fail("goods/doses", v, "%d of %s were given, but handed out less returned is %d", given, p.id, kept)
				} else if r.synced(v) && !r.excessReported(rx) {
					r.fail("goods/doses-unreported", v, "%d of %s were given, %d are out, and nobody has a task", given, p.id, kept)
				}
			}
			if kept > line.pieces() {
				r.fail("goods/prescribed", v, "%d pieces of %s are out, of %d prescribed", kept, p.id, line.pieces())
			}
		}
	}
}

// givenAwayFromSeller reports whether a dose was recorded at another site than one that dispensed the prescription.
func (v *visit) givenAwayFromSeller(rx *request) bool {
	return slices.ContainsFunc(v.tabs, func(o offer) bool {
		elsewhere := func(s *sale) bool { return s.rx == rx && s.seller.site != o.page.user.site }
		return o.action == "prescription.administer" && slices.ContainsFunc(v.sales, elsewhere)
	})
}

func (r *run) soldInAnotherVillage(v *visit, rx *request) bool {
	other := r.doctorAt(1 - v.patient.station)
	return slices.ContainsFunc(v.sales, func(s *sale) bool { return s.rx == rx && s.seller.site == other.site })
}

func (r *run) excessReported(rx *request) bool {
	return slices.ContainsFunc(r.tasksOf(user{pharmacist, r.county()}), func(t care.Task) bool {
		return t.Reason == "dose-excess" && string(t.About.ID) == rx.id
	})
}

// checkWholeBag holds that a line of an infusion goes out alone only if the other lines cover the next dose.
func (r *run) checkWholeBag(v *visit, s *sale) {
	sold := func(p product) bool {
		return slices.ContainsFunc(s.items, func(it *item) bool { return it.id == p.id })
	}
	if !slices.ContainsFunc(infusion, sold) {
		return
	}
	given := len(s.rx.doses)
	if v.givenAwayFromSeller(s.rx) { // the seller may not know of them
		given = 0
	}
	for _, line := range s.rx.lines {
		if p := line.product; !sold(p) && v.kept(s.rx, p.id) < (given+1)*p.perDose() {
			r.fail("goods/bag", v, "an infusion went out without %s for its next dose", p.id)
		}
	}
}

// checkBatchWasRead holds that no batch is assumed while a stopped one is on the same shelf.
func (r *run) checkBatchWasRead(e *event, it *item) {
	if it.scanned != nil && (it.charged == quantity{packs: 1} || it.charged.packs == 0) { // all of it was scanned
		return
	}
	for _, c := range e.named("batch") {
		if c.medicine() == it.id && c.value == "" && r.batchesBesideStopped(e.user, c) != nil {
			r.fail("goods/batch-assumed", e.visit, "%s went out beside a stopped batch, and nobody read its own", it.id)
		}
	}
}

// checkShelf compares a pharmacy's stock page with the packs and pieces on its shelf.
func (r *run) checkShelf(u user, place string) {
	shown := map[*lot]int{}
	for _, row := range r.open(u, stockPath+"?place="+place).rows("药品", "批号", "有效期到", "数量", "状态") {
		i := slices.IndexFunc(products, func(p product) bool { return strings.HasPrefix(row["药品"].text(), p.name) })
		if i < 0 {
			r.fail("goods/shelf", nil, "%s lists %s, which it never received", place, row["药品"].text())
			continue
		}
		p := products[i]
		packs, pieces, unit := 0, 0, ""
		_, _ = fmt.Sscanf(row["数量"].text(), "%d %s %d", &packs, &unit, &pieces) // most rows have only packs
		shown[r.lotOf(place, p.id, row["批号"].text())] += packs*p.perPack + pieces
	}
	for _, l := range r.lots {
		if l.place == place && l.pieces != shown[l] {
			r.fail("goods/shelf", nil, "%s has %d pieces of %s, batch %s, and %s sees %d",
				place, l.pieces, l.medicine, l.batch, u, shown[l])
		}
	}
}

// checkStockReport holds that the months' movements lead from an empty shelf to the pieces that are on it.
func (r *run) checkStockReport(u user, place string) {
	signs := map[string]int{"入库": 1, "调入": 1, "退药": 1, "盘盈": 1, "发药": -1, "调出": -1, "损耗": -1}
	held := map[string]int{}
	for month := r.origin.now; !month.After(r.now); month = nextMonth(month) {
		page := r.open(u, "/prescription/stock-report?place="+place+"&month="+month.Format("2006-01"))
		for _, row := range page.rows("药品", "期初数量", "期末数量") {
			pieces := func(column string) (n int) {
				if cell, shown := row[column+"数量"]; shown {
					_, _ = fmt.Sscan(cell.text(), &n) // the amount follows
				}
				return n
			}
			i := slices.IndexFunc(products, func(p product) bool { return strings.HasPrefix(row["药品"].text(), p.name) })
			if i < 0 {
				continue // checkShelf reports it
			}
			id, opening := products[i].id, held[products[i].id]
			for column, sign := range signs {
				held[id] += sign * pieces(column)
			}
			if pieces("期初") != opening || pieces("期末") != held[id] {
				r.fail("goods/report", nil, "%s reports %s from %d to %d, and its movements lead from %d to %d",
					place, id, pieces("期初"), pieces("期末"), opening, held[id])
			}
		}
	}
	for _, l := range r.lots {
		if l.place == place {
			held[l.medicine] -= l.pieces
		}
	}
	for id, extra := range held {
		if extra != 0 {
			r.fail("goods/report", nil, "%s reports %d pieces of %s more than it has", place, extra, id)
		}
	}
}

package clinic

import (
	"path"
	"slices"
	"time"

	"xiangyi/protocol/care/serviceregistry"
)

// checkCloses holds that a cashier's signed closes stay as they were, and that all their shifts add up to what they sold.
func (r *run) checkCloses(u user) {
	history, d := r.open(u, tillPath+"/history"), r.drawerOf(u)
	shown := amountIn(r.open(u, tillPath).value("收入合计"))
	var cells []string
	for _, row := range history.rows("时间", "收款人") {
		shown += amountIn(row["收入合计"].text())
		for heading, cell := range row {
			cells = append(cells, row["时间"].text()+" "+heading+" "+cell.text())
		}
	}
	slices.Sort(cells)
	for _, signed := range d.closes {
		if !slices.Contains(cells, signed) {
			r.fail("money/signed-close", nil, "the close of %s no longer says %s", u, signed)
		}
	}
	d.closes = cells
	want := d.shifted
	for _, v := range r.visits {
		want += v.soldBy(u)
	}
	if shown != want {
		r.fail("money/revenue", nil, "%s has sold for %s, and their closes add up to %s", u, want, shown)
	}
}

// checkRegister compares the outpatient register with the price of what each patient got at this station.
func (r *run) checkRegister(doctor user) {
	first := r.origin.now
	shown := map[*visit]fen{}
	address := "/visit/register?print=true&day=" + r.origin.today() + "&until=" + first.AddDate(0, 0, 30).Format(time.DateOnly)
	for _, row := range r.open(doctor, address).rows("姓名", "金额（元）") {
		shown[r.owners[path.Base(row["姓名"].href())]] = amountIn(row["金额（元）"].text())
	}
	for _, v := range r.visits {
		want := r.soldAtHome(v)
		if r.doctorOf(v) == doctor && !v.withdrawn && shown[v] != want {
			r.fail("money/register", v, "it costs %s, and the register says %s", want, shown[v])
		}
	}
}

// checkStatuses holds that 已完成 on the home page means that nothing is left to do.
func (r *run) checkStatuses(doctor user) {
	for _, row := range r.open(doctor, "/").rows("患者", "状态", "下一步") {
		v := r.owners[path.Base(row["下一步"].href())]
		if v == nil || row["状态"].text() != "已完成" {
			continue
		}
		if left := r.open(doctor, v.path()).nextStep(); left != "" {
			r.fail("status/"+left, v, "the home page says 已完成, and the visit's page asks for %s", left)
		}
		if !v.feeDecided && !r.dayHasFee(v) {
			r.fail("status/fee", v, "the home page says 已完成, and the visit fee was neither charged nor waived")
		}
	}
}

// checkMonthlyReport compares the county's revenue with the price of all that was sold, and its claim with the
// insurer's books.
func (r *run) checkMonthlyReport() {
	r.stop(serviceregistry.DashboardAggregator(r.county().store).CatchUp(r.ctx))
	r.aggregate()
	r.checkRates()
	var want, shown, held, claimed, categorised fen
	for _, v := range r.visits {
		want += v.price()
		held += r.holdingsOf(v).insurer + v.tendered[terminal]
	}
	for month := r.origin.now.AddDate(0, 0, 1-r.origin.now.Day()); !month.After(r.now); month = month.AddDate(0, 1, 0) {
		for _, row := range r.open(user{finance, r.county()}, "/payment/claims?month="+month.Format("2006-01")).rows("机构") {
			claimed += amountIn(row["合计"].text())
		}
		for _, row := range r.open(user{finance, r.county()}, "/payment/revenue?month="+month.Format("2006-01")).rows("收入合计") {
			categorised += amountIn(row["收入合计"].text())
		}
		for _, row := range r.open(user{supervisor, r.county()}, "/dashboard?month="+month.Format("2006-01")).rows("门诊收入（元）") {
			shown += amountIn(row["门诊收入（元）"].text())
		}
	}
	if claimed != held {
		r.fail("money/monthly-claim", nil, "the insurer owes %s, and finance claims %s", held, claimed)
	}
	if shown != want || categorised != want {
		r.fail("money/monthly-report", nil, "sales less returns are %s, and the monthly reports say %s and %s", want, shown, categorised)
	}
}

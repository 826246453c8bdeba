package clinic

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/visits/payment"
)

const monthPath = "/payment/month?month="

// aggregate does what the county's leader does every minute. Only a station with an uplink reports.
func (r *run) aggregate() {
	synced := func(protocol.Reader) (map[protocol.Site]time.Time, error) {
		through := map[protocol.Site]time.Time{}
		for _, s := range r.stations() {
			if through[s.name] = r.now; s.cut {
				through[s.name] = time.Time{}
			}
		}
		return through, nil
	}
	r.stop((&payment.Aggregator{Store: r.storeOf(r.county()), Synced: synced}).CatchUp(r.ctx))
}

// turnMonth lets the month end, and holds that its table names exactly the stations without an uplink.
func (r *run) turnMonth() {
	ended := r.month()
	r.endMonth()
	r.aggregate()
	r.now = nextMonth(r.now)
	r.aggregate()
	warnings := ""
	for notice := range r.open(user{finance, r.county()}, monthPath+ended).all("section") {
		if notice.attr("class") != "list" {
			warnings += notice.text()
		}
	}
	for _, s := range r.stations() {
		if strings.Contains(warnings, r.placeName(s)) != s.cut {
			r.fail("money/month-unsynced", nil, "%s is cut off: %v, and the table warns: %s", s.name, s.cut, warnings)
		}
	}
}

// checkMonths compares every figure of every month with the count. Of late arrivals it counts the counters' money.
func (r *run) checkMonths() {
	r.endMonth()
	r.aggregate()
	shown := map[figure]fen{}
	for month := r.origin.now; !month.After(r.now); month = nextMonth(month) {
		r.readMonth(month.Format("2006-01"), false, shown)
		r.readMonth(month.Format("2006-01"), true, shown)
	}
	for _, figures := range []map[figure]fen{shown, r.months.figures} {
		for f := range figures {
			counted := !f.late || slices.Contains([]string{"现金", "收款码", "医保终端"}, f.method)
			if counted && shown[f] != r.months.figures[f] {
				r.fail("money/month", nil, "the count of %+v is %s, and the table says %s", f, r.months.figures[f], shown[f])
			}
		}
	}
}

// readMonth also holds that the rows of the county's totals add up to them.
func (r *run) readMonth(month string, late bool, shown map[figure]fen) {
	u, address := user{finance, r.county()}, monthPath+month
	if late {
		address += "&late=true"
	}
	for _, row := range r.open(u, address).rows("机构", "支付方式") {
		f := figure{month: month, place: strings.Fields(row["机构"].text())[0], method: row["支付方式"].text(), late: late}
		if f.place != allPlaces && !slices.ContainsFunc(r.stations(), func(s *site) bool { return r.placeName(s) == f.place }) {
			f.place = r.placeName(r.county()) // the count has the hospital's pharmacy there
		}
		delete(row, "机构")
		for column, cell := range row {
			f.column = column
			shown[f] += amountIn(cell.text())
			if f.place != allPlaces || f.method != allMethods {
				continue
			}
			if sum := r.sumRows(u, cell.href()); sum != shown[f] {
				r.fail("money/month-rows", nil, "%+v is %s, and its rows add up to %s", f, shown[f], sum)
			}
		}
	}
}

func (r *run) sumRows(u user, address string) (sum fen) {
	if address == "" {
		return 0
	}
	p := r.open(u, address)
	for _, row := range p.rows("金额（元）") {
		sum += amountIn(row["金额（元）"].text())
	}
	for link := range p.all("a") {
		if link.text() == "下一页" {
			sum += r.sumRows(u, link.attr("href"))
		}
	}
	return sum
}

func (r *run) placeName(s *site) (name string) {
	r.stop(r.view(r.county(), func(reader protocol.Reader) (err error) {
		name, err = care.PlaceName(reader, s.name)
		return err
	}))
	return cmp.Or(name, "县级收款")
}

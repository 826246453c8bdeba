package stock

import (
	"cmp"
	"errors"
	"net/url"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

const (
	reportPath  = "/prescription/stock-report"
	monthLayout = "2006-01"
)

// reportLimit is the most that a report may read. A village has some 300 balances, and 1,000 movements a month.
type reportLimit struct{ balances, movements int }

// Each page of a list computes the whole report again, while a workbook is made once.
var (
	pageLimit     = reportLimit{balances: 10_000, movements: 200_000}
	workbookLimit = reportLimit{balances: 200_000, movements: 1_000_000}
)

const reportTooLarge protocol.Code = "report-too-large"

// SyncWarnings names those of the wanted stations whose records of a month may not all have reached the county.
type SyncWarnings func(r protocol.Reader, month time.Time, wanted func(protocol.Site) bool) ([]screen.Notice, error)

// WithReport adds the month's stock report to the service.
func WithReport(s care.Service, unsynced SyncWarnings) care.Service {
	v := care.View{
		Name:    "prescription.stock-report",
		Roles:   care.Roles(rx.CounterRoles, care.Finance),
		Purpose: care.ForOperations,
	}
	s.Views = append(s.Views, care.Show(v, unsynced.showReport))
	s.Pages = append(s.Pages, care.Page{
		Path:     reportPath,
		Channels: "desk,portal",
		View:     v.Name,
		Template: "prescription/stock-report",
		Title:    "进销存月报",
		Entry:    &care.Entry{Icon: "calendar-check", Label: "进销存月报", Order: 48},
	})
	return s
}

type reportInput struct {
	list.Query
	Month    string  `json:"month,omitempty"`    // empty: the present one
	Place    care.ID `json:"place,omitempty"`    // empty: all within reach
	Township care.ID `json:"township,omitempty"` // with its villages; Place overrides it
}

// ReportPage is the month's stock report.
type ReportPage struct {
	Month, Place string
	Refused      *screen.Notice  // shown above the filters, with which the reader can ask for less
	Workbooks    []screen.Button // of a report that is too large for a page
	Table        screen.Table
	Switch       *screen.Button // between the medicines and the totals by place, if there are several places
}

func (unsynced SyncWarnings) showReport(l *care.Look, in reportInput) (out ReportPage, _ error) {
	month, err := parseReportMonth(l.Now(), in.Month)
	if err != nil {
		return out, err
	}
	places, filters, err := in.places(l)
	if err != nil {
		return out, err
	}
	if out.Month = month.from.Format(monthLayout); len(places) == 1 {
		out.Place = places[0].Name
	}
	limit := pageLimit
	if in.Export {
		limit = workbookLimit
	}
	rows, totals, err := reportOf(l, places, month, limit)
	no, refused := protocol.AsRefusal(err)
	if refused && !in.Export {
		out.Refused = &screen.Notice{Kind: screen.Warn, Text: no.Words}
	} else if err != nil {
		return out, err
	}
	warnings, err := unsynced.warnings(l, places, month, totals)
	if err != nil {
		return out, err
	}
	monthField := screen.Field{Name: "month", Label: "月份", Hint: "如 2030-01", Value: out.Month, Width: 12}
	report := list.List[medicineMonth]{
		Title:    "药品进销存（金额单位为元）",
		Path:     reportPath,
		File:     out.Place + "进销存" + out.Month,
		Filters:  append([]screen.Field{monthField}, filters...),
		Columns:  slices.Concat(medicineColumns, figureColumns(totals, true)),
		Rows:     list.Of(rows),
		Warnings: warnings,
	}
	other := url.Values{"month": {out.Month}, "township": {string(in.Township)}}
	if refused && no.Code == reportTooLarge {
		out.Refused.Text = "记录太多，不能在页面上列出。请导出 Excel，或者选择一个卫生院或一个药房"
		out.Workbooks = in.workbooks(out.Month)
	}
	switch {
	case len(totals) <= 1:
		in.List = "" // one place may have been chosen in the form above the totals
	case in.List == "places":
		report.Name, report.Title, report.Rows = in.List, "各药房合计（金额单位为元）", list.Of(totals)
		report.File, report.Columns = "进销存合计"+out.Month, slices.Insert(figureColumns(totals, false), 0, placeColumn)
		out.Switch = &screen.Button{Label: "按药品查看", Href: reportPath + "?" + other.Encode()}
	default:
		report.Columns = slices.Insert(report.Columns, 0, placeColumn)
		out.Switch = &screen.Button{Label: "按药房合计", Href: reportPath + "?of=places&" + other.Encode()}
	}
	out.Table, err = report.Show(l, in.Query)
	return out, err
}

func (in *reportInput) workbooks(month string) []screen.Button {
	query := url.Values{"month": {month}, "township": {string(in.Township)}, "place": {string(in.Place)}, "export": {"true"}}
	address := reportPath + "?" + query.Encode()
	return []screen.Button{
		{Label: "导出各药品明细", Href: address},
		{Label: "导出各药房合计", Href: address + "&of=places"},
	}
}

func parseReportMonth(now time.Time, typed string) (ReportMonth, error) {
	from, err := time.ParseInLocation(monthLayout, cmp.Or(list.Month(typed), now.In(care.Zone).Format(monthLayout)), care.Zone)
	if err != nil || from.Before(time.Time{}) { // the zero time stands for "never"
		return ReportMonth{}, protocol.Refuse("bad-month", "月份请写成 2030-01 的形式").OnField("month").Offer(reportPath)
	}
	if from.After(now) {
		return ReportMonth{}, protocol.Refuse("bad-month", "不能查询以后的月份").OnField("month").Offer(reportPath)
	}
	return ReportMonth{from, from.AddDate(0, 1, 0)}, nil
}

// places gives a desk its station, a doctor their workplace, and others their choice within reach.
func (in *reportInput) places(l *care.Look) (places []Pharmacy, filters []screen.Field, _ error) {
	if l.Site() != protocol.County || l.Actor.Role == care.Doctor {
		own, err := shownPlace(l, "")
		if err != nil {
			return nil, nil, err
		}
		p, err := FindPharmacy(l, own)
		return []Pharmacy{p}, nil, err
	}
	if in.Place != "" {
		if _, err := reachedPharmacy(l, in.Place); err != nil {
			return nil, nil, err
		}
		in.Township = ""
	}
	all, err := care.All(l, care.OrganisationKind, care.AllOrganisations)
	if err != nil {
		return nil, nil, err
	}
	place := screen.Field{Name: "place", Label: "药房", Type: "select", Value: string(in.Place), Optional: true}
	township := screen.Field{Name: "township", Label: "卫生院及所辖卫生站", Type: "select", Value: string(in.Township), Optional: true}
	place.Options, township.Options = []screen.Option{{Label: "全部药房"}}, []screen.Option{{Label: "全部药房"}}
	for i := range all {
		id, o := all[i].Ref.ID, &all[i].Value
		if !care.ReachHere(l).Has(id) {
			continue
		}
		option := screen.Option{Value: string(id), Label: o.Name}
		if place.Options = append(place.Options, option); o.IsTownship() {
			township.Options = append(township.Options, option)
		}
		inTownship := in.Township == "" || in.Township == id || in.Township == o.Township
		if inTownship && cmp.Or(in.Place, id) == id {
			places = append(places, Pharmacy{id, o.Name, rx.SiteOf(o)})
		}
	}
	return places, []screen.Field{place, township}, nil
}

// reportOf also gives the totals of each place that has rows.
func reportOf(r protocol.Reader, places []Pharmacy, month ReportMonth, limit reportLimit) (rows, totals []medicineMonth, _ error) {
	err := NeedReportFits(r, places, month, limit.balances, limit.movements)
	if errors.Is(err, protocol.ErrNoIndex) {
		return nil, nil, protocol.Refuse("index-building", "升级后正在整理库存台账，请稍后再试")
	}
	if err != nil {
		return nil, nil, err
	}
	products := map[care.ID]*shelf{} // a county's rows share one of each medicine, and keep only their figures
	for _, p := range places {
		if err := p.needLedgerSince(r, month.from); err != nil {
			return nil, nil, err
		}
		own, err := p.report(r, month)
		if err != nil {
			return nil, nil, err
		}
		total := medicineMonth{place: p}
		for i := range own {
			id := own[i].stock.id
			products[id] = cmp.Or(products[id], own[i].stock)
			own[i].stock, own[i].batches = products[id], nil
			total.add(&own[i].figures)
			total.forked = total.forked || own[i].forked
		}
		if own != nil {
			rows, totals = append(rows, own...), append(totals, total)
		}
	}
	return rows, totals, nil
}

// NeedReportFits counts in the indexes, before any figure is computed.
func NeedReportFits(r protocol.Reader, places []Pharmacy, month ReportMonth, balances, movements int) error {
	tooLarge := protocol.Refuse(reportTooLarge, "记录太多，不能一次统计。请选择一个卫生院或一个药房，或者较近的月份")
	take := func(left *int, q protocol.Query) error {
		n, more, err := care.TallyUpTo(r, q, *left)
		if more {
			return tooLarge
		}
		*left -= n
		return err
	}
	for _, p := range places {
		if err := take(&balances, StockByPlace.For(p.ID)); err != nil {
			return err
		}
		if err := take(&movements, p.movementsSince(month.from)); err != nil {
			return err
		}
	}
	return nil
}

// needLedgerSince refuses a township's node the months that began before its hand-over, which brings the receipts and
// reversals of the portal but no other movements.
func (p Pharmacy) needLedgerSince(r protocol.Reader, from time.Time) error {
	o, err := care.ReadOrNone(r, care.OrganisationKind, p.ID)
	if err != nil {
		return err
	}
	if r.Site() == protocol.County || !o.IsTownship() {
		return nil
	}
	receipts := p.receiptQuery(ReceiptsByPlace)
	receipts.Latest = false
	first, found, err := care.One(r, ReceiptKind, receipts)
	if err != nil {
		return err
	}
	if !found {
		return nil
	}
	held := p.movementsSince(time.Time{})
	held.To = rx.LaterOf(from, first.Value.At).Add(time.Nanosecond)
	for f, err := range care.Each(r, MovementKind, held) {
		if err != nil {
			return err
		}
		if f.Value.Type != MovedReversal {
			return nil
		}
	}
	return protocol.Refuse("ledger-in-portal", "药房移交当月及以前的进销存，请在县平台查看")
}

func (unsynced SyncWarnings) warnings(
	r protocol.Reader, places []Pharmacy, month ReportMonth, totals []medicineMonth,
) (out []screen.Notice, err error) {
	if r.Site() == protocol.County {
		out, err = unsynced(r, month.from, func(site protocol.Site) bool {
			return slices.ContainsFunc(places, func(p Pharmacy) bool { return p.Site == site })
		})
	}
	if slices.ContainsFunc(totals, func(m medicineMonth) bool { return m.unpriced() }) {
		out = append(out, screen.Notice{Kind: screen.Warn, Title: "有药品入库时未填进价，金额及合计不含这一部分"})
	}
	if r.Now().Before(month.to) {
		out = append(out, screen.Notice{Kind: screen.Info, Title: "这个月尚未结束，数字还会变化"})
	}
	return out, err
}

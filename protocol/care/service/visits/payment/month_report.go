package payment

import (
	"cmp"
	"maps"
	"net/url"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
)

// closingDays is how long into a month finance staff are taken to work on the one before.
const closingDays = 15

const stillCounting = "正在统计已有记录，数字还不完整"

var (
	measures     = []measure{taken, refunded, netTaken, claimed, debtAdded, debtCleared, writtenOff, overOrShort}
	measureNames = map[measure]string{
		taken: "收款", refunded: "退款||month", netTaken: "净收款", claimed: "医保应收",
		debtAdded: "新增欠款", debtCleared: "往月欠款减少", writtenOff: "欠款核销", overOrShort: "现金长短款",
	}
	monthMethods = slices.Concat(takenMethods, []billing.PayMethod{byFinance, byFund, byPersonal, billing.PayTerminal})
)

// monthFigure selects the lines that one figure adds up. An empty Site or Method selects all.
type monthFigure struct {
	Month   string            `json:"month,omitempty"` // or a date, for one day
	Site    protocol.Site     `json:"site,omitempty"`
	Method  billing.PayMethod `json:"method,omitempty"`
	Measure measure           `json:"measure,omitempty"`
	Late    bool              `json:"late,omitzero"` // only what reached the county after the month's end
}

func isDay(month string) bool { return len(month) == len(time.DateOnly) }

// share is what a line adds to the figure.
func (f monthFigure) share(l *monthLine) care.Fen {
	fen := l.Fen
	if f.Late {
		fen = l.Late
	}
	inPeriod := l.Month == f.Month || l.day() == f.Month
	switch {
	case !inPeriod, f.Site != "" && l.Site != f.Site, f.Method != "" && l.Method != f.Method:
		return 0
	case l.Measure == f.Measure, f.Measure == netTaken && l.Measure == taken:
		return fen
	case f.Measure == netTaken && l.Measure == refunded:
		return -fen
	}
	return 0
}

func (f monthFigure) sum(lines monthLines) (fen care.Fen) {
	for i := range lines {
		fen += f.share(&lines[i])
	}
	return fen
}

// key finds the figure's entries among few others. Each combination in the index would cost a row for every visit.
func (f monthFigure) key() string {
	switch {
	case isDay(f.Month):
		return f.Month
	case f.Late:
		return f.Month + ".late"
	case f.Site != "":
		return f.Month + ".site." + string(f.Site) + "." + string(f.Measure)
	}
	return f.Month + "." + string(f.Measure) + "." + string(f.Method)
}

func figureKeys(lines monthLines) (keys []string) {
	for _, l := range lines {
		if day := l.day(); day != "" {
			keys = append(keys, day)
		}
		for _, m := range []measure{l.Measure, netTaken} {
			for _, f := range []monthFigure{{}, {Site: l.Site}, {Method: l.Method}, {Late: true}} {
				if f.Month, f.Measure = l.Month, m; f.share(&l) != 0 {
					keys = append(keys, f.key())
				}
			}
		}
	}
	sorting.Sort(keys)
	return slices.Compact(keys)
}

func (f monthFigure) link(path string) string {
	q := url.Values{"month": {f.Month}}
	if f.Measure != "" {
		q["site"], q["method"], q["measure"] = []string{string(f.Site)}, []string{string(f.Method)}, []string{string(f.Measure)}
	}
	if f.Late {
		q.Set("late", "true")
	}
	return path + "?" + q.Encode()
}

// monthReport is what the page and the workbook of a month or day show.
type monthReport struct {
	month    string
	period   period
	lines    map[protocol.Site]monthLines // "" has those of all sites
	sites    []protocol.Site              // the county first
	measures []measure
	through  time.Time
	partial  bool // stored records are still being counted
	warnings []screen.Notice
}

func monthBeingClosed(r protocol.Reader) string { return monthOf(r.Now().AddDate(0, 0, -closingDays)) }

func readMonth(r protocol.Reader, month string) (m monthReport, err error) {
	m.month = cmp.Or(list.Month(month), monthBeingClosed(r))
	m.measures = measures
	if day, err := time.ParseInLocation(time.DateOnly, m.month, care.Zone); err == nil {
		m.period, m.measures = dayAround(day), slices.DeleteFunc(slices.Clone(measures), measure.monthly)
	} else if m.period, err = parseMonth(m.month, monthPath); err != nil {
		return m, err
	}
	totals, err := care.All(r, monthTotalKind, monthTotalsByMonth.Where(m.month))
	if err != nil {
		return m, err
	}
	m.lines = map[protocol.Site]monthLines{}
	var all monthLines
	for i := range totals {
		for _, l := range totals[i].Value.Lines {
			m.lines[l.Site] = totals[i].Value.Lines
			l.Site = ""
			all.add(l)
		}
	}
	m.sites = slices.DeleteFunc(sorting.Sorted(maps.Keys(m.lines)), func(s protocol.Site) bool { return s == protocol.County })
	if m.lines[protocol.County] != nil {
		m.sites = slices.Insert(m.sites, 0, protocol.County)
	}
	m.lines[""] = all
	return m, m.readWarnings(r)
}

func (m *monthReport) readWarnings(r protocol.Reader) error {
	at, err := care.ReadOrNone(r, monthCheckpointKind, monthCheckpointID)
	if err != nil {
		return err
	}
	m.through = at.Through
	running := r.Now().Before(m.period.to)
	m.partial = at.Behind || at.Tallied < at.Cursor || at.Through.IsZero() || !running && at.Through.Before(m.period.to)
	if m.partial {
		m.warn(screen.Warn, stillCounting)
	}
	if running && !isDay(m.month) {
		m.warn(screen.Info, "这个月尚未结束，数字还会变化")
	}
	unsynced, err := SyncWarnings(r, m.period.from, func(protocol.Site) bool { return true })
	if err != nil {
		return err
	}
	m.warnings = append(m.warnings, unsynced...)
	if m.hasLate("") {
		m.warn(screen.Info, "表中含有月末以后才到达的记录")
	}
	return nil
}

// SyncWarnings names those of the wanted stations whose records may not all have reached the county, for the month or
// day that begins at from.
func SyncWarnings(r protocol.Reader, from time.Time, wanted func(protocol.Site) bool) ([]screen.Notice, error) {
	title := "以下卫生站月末以后尚未同步，数字可能不全"
	monthRunning := r.Now().Before(monthAround(from).to)
	if monthRunning {
		title = "以下卫生站目前没有同步，数字可能不全"
	}
	stations, err := care.All(r, stationSyncKind, allStationSyncs)
	if err != nil {
		return nil, err
	}
	var unsynced []string
	for i := range stations {
		s, site := &stations[i].Value, protocol.Site(stations[i].Ref.ID)
		if synced := s.Before > monthOf(from) || monthRunning && !s.Stale; synced || !wanted(site) {
			continue
		}
		admission, err := care.ReadOrNone(r, care.AdmissionKind, care.AdmissionRef(site).ID)
		if err != nil {
			return nil, err
		}
		if admission.Standing == care.Retired && admission.At.Before(from) {
			continue
		}
		name, err := siteName(r, site)
		if err != nil {
			return nil, err
		}
		unsynced = append(unsynced, name)
	}
	if len(unsynced) == 0 {
		return nil, nil
	}
	return []screen.Notice{{Kind: screen.Warn, Title: title, Text: strings.Join(unsynced, "、")}}, nil
}

func (m *monthReport) warn(kind screen.Kind, title string) {
	m.warnings = append(m.warnings, screen.Notice{Kind: kind, Title: title})
}

func (m *monthReport) hasLate(site protocol.Site) bool {
	return slices.ContainsFunc(m.lines[site], func(l monthLine) bool { return l.Late != 0 })
}

// rows lists each site's figures without their Measure: its total, and then each method that it has.
func (m *monthReport) rows(late bool) (out []monthFigure) {
	for _, site := range slices.Concat([]protocol.Site{""}, m.sites) {
		for _, method := range slices.Concat([]billing.PayMethod{""}, monthMethods) {
			has := func(l monthLine) bool { return (method == "" || l.Method == method) && (!late || l.Late != 0) }
			if slices.ContainsFunc(m.lines[site], has) {
				out = append(out, monthFigure{Month: m.month, Site: site, Method: method, Late: late})
			}
		}
	}
	return out
}

func siteName(r protocol.Reader, site protocol.Site) (string, error) {
	if site == "" {
		return care.ReachHere(r).TotalLabel(), nil
	}
	if place, found := pharmacyOf(site); found {
		o, err := care.ReadOrNone(r, care.OrganisationKind, place)
		return cmp.Or(o.Name, string(place)), err
	}
	name, err := care.PlaceName(r, site)
	return cmp.Or(name, "县级收款"), err
}

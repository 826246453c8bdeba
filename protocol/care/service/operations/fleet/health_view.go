package fleet

import (
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// HealthPath is the page of all stations and nodes.
const HealthPath = "/fleet/health"

const healthPageSize = 100

// minClockOffset hides an offset that a report's delay explains.
const minClockOffset = 5 * time.Second

// HealthPage lists the machines, worst first.
type HealthPage struct {
	Counts          []screen.Mark // Text is a format for the number in Totals
	Totals          []int
	Sync            CountySync
	Rows            []HealthRow
	Pager           screen.Pager
	AsOf            string
	May             bool // an operator looks
	NoPhones, NoSMS bool
	Search          screen.Field
	Phones, Minutes screen.Field
	Interfaces      []care.Count // what does not reach external systems
	Alarms          AlarmGaps
}

// AlarmGaps is why an untaken alarm would miss a doctor's phone.
type AlarmGaps struct {
	NoSMS, NoTemplate, NoDuty, NoAddress bool
	NoPhone                              int  // clinicians
	NotApproved                          bool // the SMS provider is no approved partner
	PhonesUnserved                       bool // residents can use their phones, and no SMS can be sent
}

// Any reports whether there is a gap.
func (g AlarmGaps) Any() bool { return g != AlarmGaps{} }

// HealthRow is one machine. Without Reported, its figures are unknown.
type HealthRow struct {
	Name, Title, Href string
	Node              bool
	Phone             string // of a station with a problem
	Marks             []screen.Mark
	Advice            string
	Contact, Reported string
	Sync              *SyncState // of a station
	Disk, Clock       string
	Version, Devices  string
	Traffic           string
	DeviceNotes       []DeviceNote
	UnnamedDevices    int
	Backup            BackupAge // of a node
	Runway            string    // a format, which takes RunwayDays if RunwayCounted
	RunwayDays        int
	RunwayCounted     bool
}

var severityKinds = [...]screen.Kind{Normal: screen.Good, Unknown: screen.Info, Warning: screen.Warn, Failing: screen.Bad}

type healthQuery struct {
	Page int    `json:"page,omitzero"`
	Find string `json:"find,omitempty"`
}

func health(source Source, alarms func(protocol.Reader) (AlarmGaps, error)) care.View {
	view := care.View{Name: "fleet.health", Purpose: care.ForOperations, Roles: watchers, Place: care.InCounty}
	return care.Show(view, func(l *care.Look, in healthQuery) (HealthPage, error) {
		page := HealthPage{AsOf: screen.Stamp(l.Now()), May: l.Actor.Role == care.Operator, Totals: make([]int, Failing+1)}
		all, err := Survey(l, source)
		if err != nil {
			return page, err
		}
		for i := range all {
			page.Totals[Failing-all[i].Severity()]++
		}
		for i, format := range []string{"故障 %d 台", "需要留意 %d 台", "情况不明 %d 台", "正常 %d 台"} {
			page.Counts = append(page.Counts, screen.Mark{Kind: severityKinds[Failing-Severity(i)], Text: format})
		}
		page.Sync = countySync(all, l.Now())
		find := strings.ToLower(strings.TrimSpace(in.Find))
		page.Search = screen.Field{Name: "find", Label: "站点编号或名称", Value: in.Find, Optional: true, Width: 20, MaxLength: 40}
		all = slices.DeleteFunc(all, func(m Machine) bool { return !strings.Contains(strings.ToLower(m.Name+" "+m.Title), find) })
		all, page.Pager = screen.Window(all, healthPageSize, in.Page, func(n int) string {
			return HealthPath + "?" + url.Values{"page": {strconv.Itoa(n)}, "find": {in.Find}}.Encode()
		})
		for i := range all {
			page.Rows = append(page.Rows, healthRow(&all[i], l.Now()))
		}
		if page.Interfaces, err = interfaceFaults(l); err != nil {
			return page, err
		}
		if page.Alarms, err = alarms(l); err != nil {
			return page, fmt.Errorf("check the alarm settings: %w", err)
		}
		return page, page.alerting(l)
	})
}

// interfaceFaults are the delivery service's counters that are not zero. A failing interface is no machine's fault,
// but this page is where an operator looks first.
func interfaceFaults(l *care.Look) (out []care.Count, err error) {
	delivery := slices.DeleteFunc(slices.Clone(l.Roster()), func(s care.Service) bool { return s.Name != "delivery" })
	for _, counter := range care.Contributions[care.WorkCounts](delivery) {
		counts, err := counter.Count(l)
		if err != nil {
			return nil, fmt.Errorf("count interface faults: %w", err)
		}
		out = append(out, counts...)
	}
	return slices.DeleteFunc(out, func(c care.Count) bool { return c.Count == 0 }), nil
}

func (p *HealthPage) alerting(r protocol.Reader) error {
	a, err := readAlerting(r)
	if err != nil {
		return err
	}
	p.NoPhones = len(a.Phones) == 0
	p.Phones = screen.Field{Name: "phones", Label: "值班手机号", Hint: "最多 5 个，用逗号隔开", Optional: true, MaxLength: 100}
	if p.May {
		p.Phones.Value = strings.Join(a.Phones, ", ")
	}
	p.Minutes = screen.Field{
		Name: "minutes", Label: "卫生站失联多少分钟算故障", Type: "number", Value: strconv.Itoa(a.Minutes), Width: 6, MaxLength: 5,
	}
	err = care.MayGive(r, care.Messenger)
	if _, p.NoSMS = protocol.AsRefusal(err); p.NoSMS {
		return nil
	}
	return err
}

func healthRow(m *Machine, now time.Time) HealthRow {
	row := HealthRow{Name: m.Name, Title: m.Title, Node: m.Node, Href: "/stations/" + m.Name, Contact: screen.Stamp(m.Contact.At)}
	if m.Node {
		row.Href = "/nodes"
	} else if !slices.Contains(m.Problems, NotInstalled) {
		row.Sync = new(m.SyncState(now))
	}
	for _, p := range m.Problems {
		row.Marks = append(row.Marks, screen.Mark{Kind: severityKinds[p.Severity()], Text: p.Words()})
	}
	if len(m.Problems) == 0 {
		row.Marks = []screen.Mark{{Kind: screen.Good, Text: "运行正常"}}
	} else {
		row.Advice, row.Phone = m.Problems[0].Advice(), m.Phone
	}
	if m.FirstReportDue && m.Problems[0] == Unreported {
		row.Advice = "正在等待第一次上报；联网的卫生站每 5 分钟上报一次"
	}
	h := m.Contact.Health
	if h == nil {
		return row
	}
	row.Reported, row.Version = screen.Stamp(m.Contact.Reported), h.Version
	row.Disk = fmt.Sprintf("%.1f GiB", float64(h.DiskFree)/(1<<30))
	if h.DiskTotal == 0 {
		row.Disk = "—"
	} else if h.DiskFree == h.DiskTotal { // both are capped at the size that the free-space rules count
		row.Disk = "≥ " + row.Disk
	}
	row.Runway, row.RunwayDays, row.RunwayCounted = runwayText(h.Runway)
	if offset := m.Contact.ClockOffset().Round(time.Second); offset.Abs() >= minClockOffset {
		row.Clock = fmt.Sprintf("%+d s", offset/time.Second)
	}
	if m.Node {
		row.Backup = backupAge(&m.Contact, now)
	} else {
		if h.Devices > 0 {
			row.Devices = fmt.Sprintf("%d/%d", h.Devices-h.Faulty-h.Unconfirmed, h.Devices)
		}
		row.DeviceNotes, row.UnnamedDevices = m.Devices, h.UnnamedDevices()
		row.Traffic = fmt.Sprintf("%.1f MB", float64(h.Traffic)/1e6)
	}
	return row
}

// NodeNotice tells an operator on every page that a node is failing.
func NodeNotice() *screen.Notice {
	return &screen.Notice{
		Kind:   screen.Bad,
		Title:  "县中心节点无应答",
		Text:   NodeDown.Advice(),
		Action: &screen.Button{Label: "运行状况", Href: HealthPath},
	}
}

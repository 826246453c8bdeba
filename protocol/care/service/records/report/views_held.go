package report

import (
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/helddoc"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/screen"
)

// HeldRow is a report of nobody, in a list or on its page.
type HeldRow struct {
	ID     care.ID
	Name   string // as the hospital wrote it
	Number string // of the document, masked
	Title  string
	Issuer string
	Issued time.Time
	Why    string // zh-CN
	Href   string

	Critical  bool
	Refused   bool
	Moved     bool   // see heldMoved
	Document  bool   // a medical record or an ADT message
	Problem   string // why it was refused
	Reference string // report number and message id, for the call to the hospital
}

var heldWhy = map[string]string{
	heldUnknown: "还没有登记这个人",
	heldName:    "姓名和登记的不一样",
	heldOrder:   "申请单号是另一个人的",
	heldOther:   "以前的版本是另一个人的",
	heldDiffers: "同一版本内容不同",
	heldRefused: "消息被拒收，没有归档",

	heldWithdrawn: "录入有误，已作废",
	heldMoved:     "所属就诊已转走或作废",
}

// HeldList is the reports that could not be filed: critical ones first, then the oldest.
type HeldList struct{ Rows []HeldRow }

func heldHere(l *care.Look) ([]care.Found[diagnosticreport.Held], error) {
	return care.All(l, diagnosticreport.HeldKind, diagnosticreport.HeldRecordsByState.Where(string(diagnosticreport.Waiting)))
}

func heldRow(id care.ID, h *diagnosticreport.Held) HeldRow {
	row := HeldRow{
		ID: id, Name: h.Paper.Name, Number: h.Paper.Document.Masked(), Title: h.Paper.Title, Issuer: h.Paper.Issuer,
		Issued: h.Paper.Issued, Why: heldWhy[h.Why], Href: helddoc.Path(id), Document: h.Document != nil,
		Critical: highest(heldAlerts(h)) == diagnosticreport.AlertCritical, Refused: h.Why == heldRefused, Problem: h.Problem,
		Reference: strings.TrimSpace(h.Paper.Number + " " + h.Message),
	}
	if h.Why == heldMoved {
		row.Moved, row.Reference = true, ""
	}
	if row.Issued.IsZero() {
		row.Issued = h.Held
	}
	return row
}

// heldAlerts also covers an entry that was stored without an assessment.
func heldAlerts(h *diagnosticreport.Held) []diagnosticreport.Alert {
	if len(h.Alerts) > 0 || h.Document != nil {
		return h.Alerts
	}
	return AlertsOf(&h.Paper)
}

// heldIsProtected reports whether the report would be specially protected if it were filed.
func heldIsProtected(h *diagnosticreport.Held) (bool, error) {
	probe := h.Report() // the alerts of a refused report may name items beyond its excerpt
	probe.Title += "\n" + strings.Join(alertTexts(heldAlerts(h)), "\n")
	v, err := protocol.Encode(&probe)
	if err != nil {
		return false, err
	}
	return care.Special(diagnosticreport.KindReport, v), nil
}

// disclose adds results to the page: critical values for any clinician, the rest only with the person's consent, and
// nothing of a specially protected disease.
func (p *MatchPage) disclose(l *care.Look, h *diagnosticreport.Held) error {
	if h.Document != nil {
		return p.discloseDocument(l, h)
	}
	protected, err := heldIsProtected(h)
	if err != nil || protected {
		return err
	}
	r := h.Report()
	if p.Held.Critical {
		p.Alerts = alertTexts(heldAlerts(h))
	}
	if h.Person == "" {
		return nil
	}
	err = l.NeedConsent(h.Person, care.ConsentHealth)
	if _, refused := protocol.AsRefusal(err); refused {
		return nil
	}
	p.Results = Sheet{Lines: lines(measuredResults(&r), nil, true), Conclusion: r.Conclusion, Comment: r.Comment}
	return err
}

// PageTitle names the question where it is not whose the report is.
func (p MatchPage) PageTitle() string {
	if p.Held.Refused || p.Person != "" {
		return p.Held.Why
	}
	return "匹配患者"
}

func heldList() care.View {
	return care.Show(care.View{Name: "report.held", Roles: care.Clinicians, Purpose: care.ForCare, Personal: true, Shared: true},
		func(l *care.Look, _ struct{}) (HeldList, error) {
			found, err := heldHere(l)
			var out HeldList
			for i := range found {
				row := heldRow(found[i].Ref.ID, &found[i].Value)
				row.Title, row.Issuer = l.Listable(row.Title), l.Listable(row.Issuer)
				out.Rows = append(out.Rows, row)
			}
			rank := map[bool]int{true: -1}
			sorting.SortStableFunc(out.Rows, func(a, b HeldRow) int { return rank[a.Critical] - rank[b.Critical] })
			l.Saw("", len(out.Rows))
			return out, err
		})
}

// MatchPage asks whose a report is.
type MatchPage struct {
	Held   HeldRow
	Search screen.Field
	Asked  bool
	People screen.Choices
	Reason screen.Field // why it goes back

	Alerts  []string
	Results Sheet
	Facts   []helddoc.Line // of a document
	Person  care.ID        // set where the question is which of two versions holds
	Filed   string         // the page of the other version

	Checked *screen.Choices // takes the report from the patient who has it

	From, To string // of a moved visit: the names on its former chart and on its present one, if this site knows them
}

// addMove names both patients of a moved visit, and offers the present one.
func (p *MatchPage) addMove(l *care.Look, h *diagnosticreport.Held) error {
	p.Reason.Label = "作废原因"
	report := diagnosticreport.ReportKind.Ref(ReportID(h.Paper.Source, h.Paper.Number))
	withdrawal, err := care.ReadOrNone(l, care.RetractionKind, care.RetractionRef(report).ID)
	if err != nil && !care.IsRefusal(err) { // the viewer may have no right to the former chart
		return err
	}
	if p.From, err = nameOf(l, withdrawal.Person); err != nil {
		return err
	}
	if p.To, err = nameOf(l, h.Wanted); err != nil {
		return err
	}
	if p.To != "" && !p.Asked {
		p.People.Options = []screen.Option{{Value: string(h.Wanted), Label: p.To, Note: "就诊已转到这位居民名下"}}
	}
	return nil
}

type matchInput struct {
	Held care.ID `json:"held"`
	Q    string  `json:"q,omitempty"`
}

func matchPage() care.View {
	return care.Show(care.View{Name: "report.matching", Roles: care.Clinicians, Purpose: care.ForCare, Personal: true},
		func(l *care.Look, in matchInput) (MatchPage, error) {
			h, _, err := care.Read(l, diagnosticreport.HeldKind, in.Held)
			if isNotFound(err) {
				return MatchPage{}, protocol.Refuse("no-report", "没有找到这份报告").Offer("/report/held")
			}
			if err != nil {
				return MatchPage{}, err
			}
			if h.State != diagnosticreport.Waiting {
				return MatchPage{}, protocol.Refuse("already-matched", "这份报告已经处理过了").Offer("/report/held")
			}
			l.Saw(h.Person, 1)
			out := MatchPage{
				Held: heldRow(in.Held, &h), Asked: in.Q != "",
				Search: screen.Field{Name: "q", Label: "患者检索", Hint: "姓名、拼音首字母、手机号或证件末四位", Type: "search", Value: in.Q, MaxLength: 40},
				People: screen.Choices{Name: "person", Legend: "匹配患者"},
				Reason: screen.Field{Name: "reason", Label: "退回的原因，通知了医院的谁", Type: "text", MaxLength: 200},
			}
			if h.Why == heldDiffers {
				filing, err := filingOf(l, ReportID(h.Paper.Source, h.Paper.Number))
				if err != nil {
					return out, err
				}
				out.Person, out.Filed = h.Person, "/report/staff/"+string(filing.Report)
			} else if h.Why == heldMoved {
				if err := out.addMove(l, &h); err != nil {
					return out, err
				}
			} else if h.Document == nil {
				out.Checked = &screen.Choices{Name: "checked", Legend: "如果这份报告已经在别人名下", Many: true, Options: []screen.Option{
					{Value: "true", Label: "已向医院核实，从原来的居民名下作废"},
				}}
			}
			if err := out.disclose(l, &h); err != nil {
				return out, err
			}
			if h.Why == heldName && h.Person != "" && in.Q == "" {
				holder, err := nameOf(l, h.Person)
				out.People.Options = []screen.Option{{Value: string(h.Person), Label: holder, Note: "证件号相同"}}
				return out, err
			}
			found, err := care.People(l, in.Q, mostPeople)
			for _, p := range found {
				out.People.Options = append(out.People.Options, screen.Option{Value: string(p.ID), Label: p.Name, Note: p.Note})
			}
			return out, err
		})
}

// mostPeople is how many people a choice offers; more ask for more letters.
const mostPeople = 12

// PrintRow is one copy in a list.
type PrintRow struct {
	Name     string
	Report   care.ID
	Title    string
	Version  int64
	Copy     int
	Site     protocol.Site
	Place    string // name of Site
	Terminal string
	Medium   string // zh-CN
	Asked    time.Time
	Reason   string // zh-CN
	Mark     screen.Mark
}

var printMarks = map[PrintState]screen.Mark{
	PrintWaiting: {Kind: screen.Calm, Text: "排队"}, PrintRunning: {Kind: screen.Calm, Text: "正在打印"},
	PrintStopped: {Kind: screen.Warn, Text: "停住"}, PrintInDoubt: {Kind: screen.Warn, Text: "不确定"}, PrintDone: {Kind: screen.Good, Text: "完成"}, PrintFailed: {Kind: screen.Bad, Text: "失败"},
}

func printRows(l *care.Look, copies []care.Found[Print]) ([]PrintRow, error) {
	var out []PrintRow
	for i := range copies {
		p := &copies[i].Value
		name, err := nameOf(l, p.Person)
		if err != nil {
			return nil, err
		}
		row := PrintRow{
			Name: name, Report: p.Report, Version: p.Version, Copy: p.Copy, Site: p.Site,
			Place: care.SiteLabel(l, p.Site), Terminal: care.TerminalLabel(l, p.Terminal), Medium: "纸",
			Asked: p.Asked, Mark: printMarks[p.State],
		}
		if p.Medium == AsFile {
			row.Medium = "电子"
		}
		if r, err := version(l, p.Report, p.Version); err == nil {
			row.Title = l.Listable(r.Title)
		}
		for _, reason := range Reasons {
			if reason.Code == p.Reason {
				row.Reason = reason.Label
			}
		}
		out = append(out, row)
		l.Saw(p.Person, 1)
	}
	return out, nil
}

// Prints is every copy that was made, newest first.
type Prints struct {
	Rows  []PrintRow
	Older string
}

func prints() care.View {
	return care.Show(care.View{Name: "report.prints", Roles: care.Roles(care.Clinicians, care.Supervisor), Purpose: care.ForOperations,
		Personal: true, Shared: true},
		func(l *care.Look, in deskInput) (Prints, error) {
			var out Prints
			q := AllPrints.Before(in.Before).NewestFirst()
			found, next, err := care.List(l, PrintKind, q, rowsShown, in.After)
			if err != nil {
				return out, err
			}
			if next != "" {
				out.Older = "/report/prints?after=" + next
			}
			out.Rows, err = printRows(l, found)
			return out, err
		})
}

package report

import (
	"cmp"
	"net/url"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screen/workqueue"
)

// StaffSheet is one report for staff: its newest version, whether or not the
// person may see it, with its versions and copies.
type StaffSheet struct {
	Sheet
	Person   care.ID
	Name     string
	Version  int64
	State    []screen.Mark
	Code     string
	Critical bool // waits for a doctor
	Handled  *Handled
	Handler  string // name
	Sign     string // where the doctor puts their signature to what they did
	Note     screen.Field
	Outcome  screen.Field // of a critical value
	Attempts []AttemptRow
	Versions []VersionRow
	Prints   []PrintRow

	Review      bool // waits for a doctor, but is no emergency
	Withheld    bool // from its person, until it is handled
	WasCritical bool
	Alerts      []string

	Serious bool // Review is for a serious finding, which the queue's key may not pass
	Pane    *workqueue.Pane

	Transcriber string // who entered it from paper; empty: a hospital issued it
	SampleDay   string // of a result from paper

	Actions screen.Cell // of a result that staff entered
	Photo   *photoState
}

// VersionRow is one version of a report.
type VersionRow struct {
	Version int64
	Status  string // zh-CN
	Issued  time.Time
	Code    string
}

var statusWords = map[diagnosticreport.Status]string{
	diagnosticreport.Preliminary: "初步结果", diagnosticreport.Final: "正式报告", diagnosticreport.Amended: "补充", diagnosticreport.Corrected: "更正", diagnosticreport.Cancelled: "撤回",
}

func staffSheet() care.View {
	return care.Show(care.View{Name: "report.staff", Roles: care.Clinicians, Purpose: care.ForCare, Personal: true},
		func(l *care.Look, in reportInput) (StaffSheet, error) {
			r, rec, err := forStaff(l, in.Report)
			if err != nil {
				return StaffSheet{}, err
			}
			return tellStaff(l, &rec, &r)
		})
}

// forStaff reads the newest version for a clinician. An unhandled critical value needs no consent.
func forStaff(l *care.Look, id care.ID) (r diagnosticreport.Report, rec protocol.Record, err error) {
	if rec, err = l.Get(diagnosticreport.ReportKind.Ref(id)); isNotFound(err) {
		err = noReport()
	}
	if err == nil {
		r, err = newest(&rec)
	}
	if err != nil {
		return r, rec, err
	}
	level, err := pending(l, id, &r)
	if err == nil && level < diagnosticreport.AlertCritical {
		err = staffNeedConsent(l, r.Person)
	}
	return r, rec, err
}

func tellStaff(l *care.Look, rec *protocol.Record, r *diagnosticreport.Report) (StaffSheet, error) {
	id := rec.Ref.ID
	out := StaffSheet{
		Person: r.Person, Version: r.Version, Code: care.ShowPaperCode(r.Code),
		Note: screen.Field{Name: "note", Label: "通知对象及处置记录", Type: "textarea", MaxLength: 200},
	}
	level, err := pending(l, id, r)
	if err != nil {
		return out, err
	}
	out.Critical, out.Review = level == diagnosticreport.AlertCritical, level > 0 && level < diagnosticreport.AlertCritical
	out.Serious = level == diagnosticreport.AlertSerious
	out.Pane = &workqueue.Pane{Path: queuePath, Current: "/report/staff/" + string(id)}
	out.Withheld, out.Alerts = len(r.Critical) > 0, alertTexts(reportAlerts(r))
	out.WasCritical = out.Withheld || max(highest(r.Alerts), highest(r.Settled)) == diagnosticreport.AlertCritical
	if isTranscribed(&r.Content) {
		out.Transcriber = cmp.Or(care.StaffLabel(l, r.Attached), string(r.Attached))
		out.SampleDay = r.Collected.In(care.Zone).Format(time.DateOnly)
	}
	if mayCorrectPaper(l, l.Actor, rec, r) {
		query := url.Values{"report": {string(id)}, "back": {"/report/staff/" + string(id)}}
		href := transcribePath + string(r.Person) + "?" + query.Encode()
		out.Actions.Buttons = []screen.Button{{Label: "更正结果", Look: screen.Quiet, Href: href}}
	}
	if r.Entered() {
		if out.Actions, err = entryActions(l, id, r); err != nil {
			return out, err
		}
		if out.Photo, err = photoStateOf(l, r, id); err != nil {
			return out, err
		}
	}
	if out.Critical {
		out.Outcome = outcomeField()
	}
	if out.WasCritical {
		if out.Attempts, err = attemptRows(l, id, r.Version); err != nil {
			return out, err
		}
	}
	if out.Review {
		out.Note.Label = "处理意见"
	}
	if out.Sheet, err = sheet(l, rec, r, Open); err != nil {
		return out, err
	}
	if out.State, err = stateMarks(l, id, r); err != nil {
		return out, err
	}
	if out.Name, err = nameOf(l, r.Person); err != nil {
		return out, err
	}
	for _, ref := range []protocol.Ref{handledRef(id, r.SettledIn), handledRef(id, r.Version)} {
		if h, _, err := care.Read(l, HandledKind, ref.ID); err == nil && !out.Critical {
			out.Handler = care.StaffLabel(l, h.By)
			out.Handled, out.Sign = &h, "/signature/of/"+string(KindHandled)+"/"+string(ref.ID)
		}
	}
	if err := out.past(l, id); err != nil {
		return out, err
	}
	l.Saw(r.Person, 1)
	return out, nil
}

func (s *StaffSheet) past(l *care.Look, id care.ID) error {
	all, err := versions(l, diagnosticreport.ReportKind.Ref(id))
	if err != nil {
		return err
	}
	for _, v := range all {
		s.Versions = append(s.Versions, VersionRow{v.Version, statusWords[v.Status], v.Issued, care.ShowPaperCode(v.Code)})
	}
	copies, err := copiesOf(l, id)
	if err != nil {
		return err
	}
	s.Prints, err = printRows(l, copies)
	return err
}

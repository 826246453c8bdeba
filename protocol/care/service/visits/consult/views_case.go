package consult

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screen/workqueue"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/triage"
)

// CasePage is a case on any channel.
type CasePage struct {
	CaseRow
	Viewer     care.Role
	Emergency  bool
	Outdated   bool   // an attachment has changed since the doctor wrote
	ToReview   bool   // a task asks the doctor about a withdrawn attachment
	Reason     string // why the doctor ended or declined it
	Advice     string // from the visit note
	Pay        *billing.PayPrompt
	Panels     []*Panel
	Next       []Link
	Items      []TimelineItem
	Earlier    int       // entries left out above Items
	ToRead     []care.ID // shown for the first time
	Compose    *screen.Field
	MayCancel  bool
	Today      *screening.Guidance
	AssessedAt time.Time // of Today
	Superseded bool      // a doctor has answered since, so Today stands below the answer
	Folded     bool      // some of Items are hidden
	Record     *recordPane
	Tools      *doctorTools
	SignOff    *signOff
	Relative   *relativePane
	SMS        *care.SMSOffer // until the doctor's first reply

	OtherPatient care.ID // the screening, if the case was cancelled because the patient is not registered

	Screenings []screeningPane // for clinicians
	WhoIsIll   triage.Text     // unless it is the case's own person

	UnchartedAllergy string          // what the resident reports and no doctor has confirmed; for clinicians
	Prompts          []screen.Prompt // for clinicians
	AllergyAsked     bool            // the question card awaits the resident

	Pane *workqueue.Pane // for a county doctor
}

// replyWait is added to the idle limit while a resident waits for the doctor's next message.
const replyWait = 3 * time.Minute

// Frame names the case's type and leads back to the viewer's list.
func (p CasePage) Frame(c *screen.Chrome) {
	c.Title = cmp.Or(p.Title, c.Title)
	switch p.Viewer {
	case care.Resident:
		if c.Back = "/consult/mine"; p.State == consultation.Active {
			c.Rest = replyWait
		}
		if p.OtherPatient != "" { // the asker is not the patient
			c.Patient = nil
		}
	case care.CountyDoctor:
		c.Back = workbenchPath
	default:
		c.Back = "/consult/list"
	}
}

type caseInput struct {
	Case care.ID `json:"case"`
	All  bool    `json:"all,omitzero"`
}

// residentWindow is how many entries a resident's screen shows before they ask for all. Unread ones are never left out.
const residentWindow = 6

func caseView(chart Chart) care.View {
	v := careView("consult.case", care.Everywhere, readers)
	v.Reads = 5 // the responsible doctor's own key, for signOff
	return care.Show(v, func(l *care.Look, in caseInput) (p CasePage, err error) {
		c, err := viewCase(l, in.Case)
		if err != nil {
			return p, err
		}
		if p.CaseRow, err = caseRow(l, c); err != nil {
			return p, err
		}
		if p.Items, err = timelineOf(l, c, chart); err != nil {
			return p, err
		}
		p.Viewer, p.Pane = l.Actor.Role, workbenchPane(l, c)
		requester := p.Viewer == care.Resident || p.Viewer == care.Doctor
		p.MayCancel = requester && (c.State == consultation.Unpaid || c.State == consultation.Queued)
		if p.MayCancel || c.State == consultation.Active && p.Viewer != care.Supervisor {
			p.Compose = &screen.Field{Name: "text", Label: "写消息", Type: "textarea"}
		}
		for _, step := range []func(*care.Look) error{
			p.addAlarm, p.addPayment, p.addPanels, p.addOutcome, p.addOutdated, p.addRecord, p.addTools, p.addRelative,
			p.addScreenings, p.addOtherPatient, p.addAllergies, p.addSMS,
			func(l *care.Look) error { return p.addSignOff(l, chart) },
		} {
			if err := step(l); err != nil {
				return p, err
			}
		}
		p.withholdMisattached()
		if p.Viewer == care.Resident && !in.All {
			p.Earlier = max(len(p.Items)-residentWindow, 0)
			p.fold()
		}
		for i := range p.Items {
			if p.Items[i].Unread {
				p.ToRead, p.Earlier = append(p.ToRead, p.Items[i].ID), min(p.Earlier, i)
			}
		}
		p.Items = p.Items[p.Earlier:]
		return p, nil
	})
}

func (p *CasePage) addAlarm(l *care.Look) error {
	alarms, err := alarmsOf(l, p.CaseRow.Case)
	grave := p.Outcome == consultation.RedFlag || p.Cause == causeEmergency
	p.Emergency = len(alarms) > 0 || grave && l.Now().Sub(p.Closed) < alarmPeriod
	if path := "/consult/alarm/" + string(p.ID); len(alarms) > 0 && l.MayOpen(path) {
		p.Next = append(p.Next, Link{"处理急症提示", "bell-ring", path})
	}
	if err != nil || p.Emergency {
		return err
	}
	return p.addVerdict(l)
}

func (p *CasePage) addPayment(l *care.Look) error {
	if p.Viewer == care.CountyDoctor {
		return nil
	}
	charge, err := caseCharge(l, p.ID)
	if err == nil {
		p.Pay, err = billing.PayPromptFor(l, charge)
	}
	return err
}

func (p *CasePage) addPanels(l *care.Look) (err error) {
	p.Panels, err = casePanels(l, p.Case, append(commonPanels(), rulesOf(p.CaseRow.Case).Panel)...)
	return err
}

// addOutcome shows the doctor's conclusion and what the viewer can do next.
func (p *CasePage) addOutcome(l *care.Look) error {
	offer := func(label, icon, path string) {
		if l.MayOpen(path) {
			p.Next = append(p.Next, Link{label, icon, path})
		}
	}
	for i := range p.Items {
		if e := &p.Items[i]; e.Event && e.Label == outcomes[p.Outcome].label {
			p.Reason = e.Text
		}
	}
	note, err := care.ReadOrNone(l, chart.VisitNoteKind, p.ID)
	if err != nil && !isRefusal(err) {
		return err
	}
	if p.Advice = note.Plan; p.Advice != "" || err != nil {
		offer("看病记录", "clipboard-list", "/record/read/"+string(p.ID))
		offer("门诊病历", "clipboard-list", "/record/note/"+string(p.ID))
	}
	if p.Viewer != care.Resident || p.Emergency {
		return nil
	}
	switch p.Outcome {
	case consultation.Referred:
		offer("预约挂号", "calendar-plus", "/appointment")
	case consultation.Declined, consultation.Expired:
		offer("另选一位医生", "users", "/consult/doctors/"+string(p.Type))
	case consultation.Completed:
		asked, err := care.Exists(l, protocol.Ref{Kind: "visit-survey", ID: p.ID})
		if asked {
			offer("评价看病", "star", "/feedback/visit/"+string(p.ID))
		}
		return err
	}
	return nil
}

// recordPane is the patient's record beside the conversation.
type recordPane struct {
	Medicines []string // the names in Taking
	Taking    []care.ToldLine
	Recent    []care.Told
}

const recordPaneLength = 8

func (p *CasePage) addRecord(l *care.Look) error {
	if !slices.Contains(care.Clinicians, p.Viewer) {
		return nil
	}
	all, err := care.ToldOf(l, l.Roster(), p.Person)
	if err != nil {
		return err
	}
	p.Record = &recordPane{}
	for _, told := range all {
		attached := slices.ContainsFunc(p.Items, func(e TimelineItem) bool {
			x := e.Excerpt
			return x != nil && x.At.Equal(told.At) && x.Title == told.Title && slices.Equal(x.Lines, told.Lines)
		})
		if told.Title != "正在用的药" && !attached && len(p.Record.Recent) < recordPaneLength {
			p.Record.Recent = append(p.Record.Recent, told)
		}
	}
	s, err := chart.ShownSummary(care.WithoutProtected(l), p.Person, summary.Medicine)
	if err != nil {
		return err
	}
	p.Record.Taking = chart.MedicineLines(&s)
	for i := range s.Medicines {
		p.Record.Medicines = append(p.Record.Medicines, s.Medicines[i].Name)
	}
	return nil
}

// doctorTools are the responsible doctor's forms.
type doctorTools struct {
	Accept    *screen.Again
	Phrases   []string
	Colleague screen.Field
	Causes    screen.Choices
	Orders    *ordersForm // of a termination
	Evidence  string      // the page on which eligibility must be decided before a note can be written

	// PasswordOnly says that the doctor signed in without a second factor, and so has no code or PIN to accept with.
	PasswordOnly bool
}

// Reason is the text field of one of the forms.
func (doctorTools) Reason(form string) screen.Field {
	return screen.Field{Name: "text", Apart: "-" + form, Label: "原因和建议", Hint: "对方也能看到"}
}

var defaultPhrases = []string{
	"您好，我看到了您的情况，再问您几个问题。",
	"请在光线好的地方再拍一张清楚的照片。",
	"请到卫生站量一下血压和体温。",
	"如果加重，请马上找村医或打 120。",
}

func (d *Duty) quickPhrases() []string {
	if len(d.Phrases) == 0 {
		return defaultPhrases
	}
	return d.Phrases
}

func (p *CasePage) addTools(l *care.Look) error {
	if p.Viewer != care.CountyDoctor || l.Actor.ID != p.Doctor || p.State == consultation.Closed {
		return nil
	}
	duty, readErr := dutyOf(l, p.Doctor)
	p.Tools = &doctorTools{
		Phrases:   duty.quickPhrases(),
		Colleague: screen.Field{Name: "doctor", Label: "转交给", Type: "select", Options: []screen.Option{{Label: "请选择"}}},
		Causes:    screen.Choices{Name: "cause", Legend: "请选择终止的原因"},
	}
	if p.Type == consultation.Teleconsult {
		p.Tools.Phrases = duty.Phrases // the defaults address a resident
	}
	if p.State == consultation.Queued {
		again := screen.AskAgain(string(p.Doctor), "consult.accept", l.Now())
		p.Tools.Accept, p.Tools.PasswordOnly = &again, l.Actor.Assurance < care.TwoFactors
	}
	if p.State == consultation.Active && !rulesOf(p.CaseRow.Case).StaffOnly {
		orders, err := ordersFormOf(l, p.CaseRow.Case, terminatePrefix)
		if err != nil {
			return err
		}
		p.Tools.Orders = orders
		err = checkRule(l, p.CaseRow.Case, rulesOf(p.CaseRow.Case).MayNote)
		if refusal, ok := protocol.AsRefusal(err); ok {
			p.Tools.Evidence = refusal.Next
		} else if err != nil {
			return err
		}
	}
	for _, cause := range terminationCauses {
		p.Tools.Causes.Options = append(p.Tools.Causes.Options, screen.Option{Value: cause.Code, Label: cause.Label})
	}
	doctors, err := availableAt(l, p.Organisation)
	for i := range doctors {
		if d := &doctors[i]; d.ID != p.Doctor {
			p.Tools.Colleague.Options = append(p.Tools.Colleague.Options, screen.Option{Value: string(d.ID), Label: d.Name})
		}
	}
	return cmp.Or(readErr, err)
}

func (p *CasePage) addSMS(l *care.Look) (err error) {
	if p.State == consultation.Queued || p.State == consultation.Active && p.Answered.IsZero() {
		p.SMS, err = l.PromiseSMS(p.Path())
	}
	return err
}

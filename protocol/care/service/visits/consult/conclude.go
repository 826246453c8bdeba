package consult

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/noteplan"
	"xiangyi/protocol/care/records/consultation"
)

// NoteText is the content of a visit note.
type NoteText chart.NoteText

// Conclusion is the input of consult.note and consult.close.
type Conclusion struct {
	Case care.ID `json:"case"`
	NoteText
}

// What the note of an online case says in place of a diagnosis.
const (
	adviceOnly     = "网上咨询，未作诊断"
	adviceOnlyCode = "Z71.9" // ICD-10: counselling, unspecified
)

// writeNote files the case's visit note. Only a revisit may diagnose.
func writeNote(d *care.Deed, c *consultation.Case, notes Chart, text NoteText) error {
	_, err := eligibleDoctor(d, c.Doctor)
	if err := cmp.Or(err, checkRule(d, c, rulesOf(c).MayNote)); err != nil {
		return err
	}
	if err := needPresence(d, c); err != nil {
		return err
	}
	if !rulesOf(c).Diagnoses {
		if text.Diagnosis != "" || text.Code != "" {
			return protocol.Refuse("advice-only", "网上咨询不能下诊断。需要诊断请转线下，或请居民申请复诊")
		}
		text.Diagnosis, text.Code = adviceOnly, adviceOnlyCode
	}
	text.Findings = cmp.Or(text.Findings, noteplan.NotExamined)
	text.First = false // a first visit is never online
	protected, err := hasProtectedAttachment(d, c)
	if err != nil {
		return err
	}
	write := notes.WriteNote
	if protected && notes.WriteProtectedNote != nil { // it quotes the attachment, in words that need not name the disease
		write = notes.WriteProtectedNote
	}
	if err := write(d, c.ID, c.Person, text); err != nil {
		return err
	}
	filed, err := care.ReadOrNone(care.Unmasked(d), chart.VisitNoteKind, c.ID) // filing codes an uncoded diagnosis
	if err != nil {
		return err
	}
	return checkDiagnosis(d, c, filed.Code)
}

func hasProtectedAttachment(r protocol.Reader, c *consultation.Case) (bool, error) {
	entries, err := entriesOf(r, c)
	if err != nil {
		return false, err
	}
	for _, e := range entries {
		if !attachable(e.Value.About.Kind) {
			continue
		}
		rec, err := r.Get(e.Value.About)
		if errors.Is(err, protocol.ErrNotFound) {
			continue
		}
		if err != nil {
			return false, err
		}
		if care.Locked(&rec) {
			return true, nil
		}
	}
	return false, nil
}

type noteInput[Order any] struct {
	Conclusion
	doubtAnswers
	Order   Order              `json:"rx,omitzero"`
	Recheck chart.RecheckInput `json:"recheck,omitzero"`
}

// noteAction writes the note and its order in one Change. The case stays open until the doctor has signed them.
func noteAction[Order any](chart Chart, place func(d *care.Deed, note care.ID, order Order) error) care.Action {
	a := careAction("consult.note", "写病历", care.InCounty, countyDoctor)
	return care.Do(a, func(d *care.Deed, in noteInput[Order]) error {
		c, err := doctorsCase(d, d.Actor, in.Case, consultation.Active)
		if err != nil {
			return err
		}
		if err := in.addTo(&in.Allergies, d, c); err != nil {
			return err
		}
		if in.Plan, err = noteplan.WithOrder(d, c.Person, in.Plan, in.Order); err != nil {
			return err
		}
		if err := in.Recheck.AddTo(&in.Plan, d); err != nil {
			return err
		}
		if err := writeNote(d, c, chart, in.NoteText); err != nil {
			return err
		}
		if err := place(d, c.ID, in.Order); err != nil {
			return err
		}
		return markAnswered(d, c)
	})
}

func noOrder(*care.Deed, care.ID, struct{}) error { return nil }

// WithOrders is Service, with a note, an opinion and a follow-on that also take the order form's fields. Their
// pages need the visit service's templates.
func WithOrders[Order any](chart Chart, place func(d *care.Deed, note care.ID, order Order) error) care.Service {
	s := Service(chart)
	replaceAction(&s, noteAction(chart, place))
	replaceAction(&s, followOnAction(chart, place))
	replaceAction(&s, opinionAction[Order](chart))
	for i := range s.Pages {
		switch page := &s.Pages[i]; page.View {
		case "consult.conclude":
			page.Template = "visit/consultation"
		case "consult.opinion-form":
			page.Template = "visit/opinion"
		case "consult.follow-on-form":
			page.Template = "visit/follow-on"
		}
	}
	return s
}

func replaceAction(s *care.Service, action care.Action) {
	s.Actions[slices.IndexFunc(s.Actions, func(a care.Action) bool { return a.Name == action.Name })] = action
}

type closeInput struct {
	Conclusion
	adviceOrders
	Queue bool `json:"queue,omitzero"` // sent by the queue's form, which one key submits

	Versions string             `json:"versions,omitempty"` // as in consult.explain
	Shown    int                `json:"shown,omitzero"`     // entries on the doctor's page; zero: not compared
	Recheck  chart.RecheckInput `json:"recheck,omitzero"`
}

func mayCloseByKey(r protocol.Reader, c *consultation.Case) error {
	alarms, err := alarmsOf(r, c)
	if err != nil {
		return fmt.Errorf("read alarms: %w", err)
	}
	if len(alarms) > 0 {
		return protocol.Refuse("serious-alert", "这次问诊有未处理的急症提示，不能用快捷键结束。请先处理急症提示")
	}
	return nil
}

func closeSpec() care.Action {
	return careAction("consult.close", "结束问诊", care.InCounty, countyDoctor)
}

func closeAction(chart Chart) care.Action {
	return care.Do(closeSpec(), func(d *care.Deed, in closeInput) error { return chart.close(d, in, nil) })
}

func (records Chart) close(d *care.Deed, in closeInput, sign signer) error {
	c, err := doctorsCase(d, d.Actor, in.Case, consultation.Active)
	if err != nil {
		return err
	}
	if in.Queue {
		if err := mayCloseByKey(d, c); err != nil {
			return err
		}
	}
	if err := needAllShown(d, c, in.Shown); err != nil {
		return err
	}
	if sign != nil && c.Type == consultation.Interpretation && c.Signed.IsZero() {
		if c, err = records.signExplanation(d, &in, sign); err != nil {
			return err
		}
	}
	noted, err := care.Exists(d, chart.VisitNoteKind.Ref(c.ID))
	if err := cmp.Or(err, checkRule(d, c, rulesOf(c).MayComplete)); err != nil {
		return err
	}
	if err := needPresence(d, c); err != nil {
		return err
	}
	if !rulesOf(c).StaffOnly && (!noted || in.NoteText != NoteText{}) {
		if err := writeAdvice(d, c, records, in); err != nil {
			return err
		}
	}
	if !rulesOf(c).StaffOnly {
		if err := tellOfEarlierDecisions(d, c, chart.VisitNoteKind.Ref(c.ID)); err != nil {
			return err
		}
	}
	if sign != nil {
		if err := sign(chart.VisitNoteKind.Ref(c.ID)); err != nil {
			return err
		}
	}
	return finishCase(d, c, consultation.Completed, "")
}

// terminationCauses are the grounds for ending online care.
var terminationCauses = []care.Coded{
	{Code: "changed", Label: "病情变化，需要当面诊查"},
	{Code: "first-visit", Label: "属于首诊，需要当面诊查"},
	{Code: "unsuitable", Label: "其他不适合网上诊疗的情况"},
	{Code: causeEmergency, Label: "可能是急症，需要马上就医"},
}

const causeEmergency = "emergency"

type terminateInput struct {
	Explained
	Cause  string       `json:"cause"`
	Orders adviceOrders `json:"orders,omitzero"`
}

func terminateAction() care.Action {
	a := careAction("consult.terminate", "终止并转线下", care.InCounty, countyDoctor)
	return care.Do(a, func(d *care.Deed, in terminateInput) error {
		c, err := doctorsCase(d, d.Actor, in.Case, consultation.Queued, consultation.Active)
		if err != nil {
			return err
		}
		if !slices.ContainsFunc(terminationCauses, func(known care.Coded) bool { return known.Code == in.Cause }) {
			return protocol.Refuse("cause-missing", "请选择终止的原因").OnField("cause")
		}
		other, err := isAboutAnother(d, c)
		if err != nil {
			return err
		}
		if other && c.State == consultation.Queued {
			if in.Cause != causeEmergency {
				return c.OtherPatientRefusal()
			}
			in.Text = otherPatientWords + "\n" + in.Text // an alarm is never refused
		}
		c.Cause = in.Cause
		if err := terminateCase(d, c, in); err != nil || in.Cause != causeEmergency {
			return err
		}
		return raiseAlarm(d, c, "", in.Text)
	})
}

var outcomes = map[consultation.Outcome]struct{ label, notice string }{
	consultation.Completed: {"问诊已完成", "您的问诊已完成，请在自助机或手机上查看医生的意见。"},
	consultation.Referred:  {"已终止，请到医院看", "医生请您到医院当面看，请尽快在自助机或手机上查看。"},
	consultation.Declined:  {"医生已退诊", "医生不能接这次问诊，已缴的费用会退回。"},
	consultation.Expired:   {"已超时关闭", "您的问诊已超时关闭，已缴的费用会退回。"},
	consultation.Cancelled: {label: "问诊已取消"},
	consultation.RedFlag:   {label: "可能是急症，问诊已停止"},
}

// finishCase closes the case in the county. The payment service refunds every outcome but Completed.
func finishCase(d *care.Deed, c *consultation.Case, outcome consultation.Outcome, text string) error {
	c.State, c.Outcome, c.Closed, c.Due = consultation.Closed, outcome, d.Now(), time.Time{}
	if err := recordEvent(d, c, outcomes[outcome].label, text); err != nil {
		return err
	}
	if notice := outcomes[outcome].notice; notice != "" {
		if err := notifyOfCase(d, c, "closed", notice); err != nil {
			return err
		}
	}
	if then := rulesOf(c).OnClose; then != nil {
		return then(d, c)
	}
	return nil
}

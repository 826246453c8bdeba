package record

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/clinical/diagnosis"
)

// maxRestDays is this project's own limit for one certificate, and is not clinician-reviewed.
const maxRestDays = 14

const certificateLabel = "诊断证明"

// Signatures is the contribution that tells whether a revision of a note is signed. Without it no certificate prints.
type Signatures struct {
	care.Contribution // nil; it only marks the type

	Exists func(r protocol.Reader, note *protocol.Head) (bool, error)
}

// certificateInput is the part of a correction that issues a diagnosis certificate, or changes its days of rest.
type certificateInput struct {
	Certify  bool `json:"certify,omitzero"`
	RestDays int  `json:"restDays,omitzero"`
}

func (in certificateInput) applyTo(n *chart.Note, now time.Time) error {
	if !in.Certify {
		return nil
	}
	if in.RestDays < 0 || in.RestDays > maxRestDays {
		return protocol.Refuse("rest-days", "一张证明最多建议休息 %d 天", maxRestDays).OnField("restDays")
	}
	n.Certified, n.RestDays = now, in.RestDays
	return nil
}

func dayText(t time.Time) string { return t.In(care.Zone).Format(time.DateOnly) }

// restTextOf counts the day of the visit as the first.
func restTextOf(n *chart.Note) string {
	return fmt.Sprintf("建议休息 %d 天（%s 至 %s）", n.RestDays, dayText(n.At), dayText(n.At.AddDate(0, 0, n.RestDays-1)))
}

// certificateLines state on the note, and under its signature, what was issued.
func certificateLines(n *chart.Note) []care.Line {
	if n.Certified.IsZero() {
		return nil
	}
	text := fmt.Sprintf("%s 开具", dayText(n.Certified))
	if n.RestDays > 0 {
		text += "，" + restTextOf(n)
	}
	return []care.Line{{Label: certificateLabel, Value: text}}
}

// certificate is the page of a note's diagnosis certificate.
type certificate struct {
	Lines   []care.Line // of the paper; nil while it cannot be printed
	Issued  string
	Pending *screen.Notice // why it cannot

	Hidden []screen.Hidden // of the author's form, which is a correction that leaves the text alone
	Days   screen.Field
}

func (p *NotePage) addCertificate(l *care.Look) error {
	n, rec, err := find(l, p.ID)
	if err != nil {
		return err
	}
	c := &certificate{}
	p.Certificate = c
	diagnoses, err := Diagnoses(l, p.ID, &n)
	if err != nil {
		return err
	}
	wrong := slices.ContainsFunc(diagnoses, func(d Diagnosis) bool { return d.InError })
	doubted, err := doubtedBySummary(l, p.ID, &n)
	if err != nil {
		return err
	}
	if wrong || doubted || rec.Conflicted() || p.DoubtfulTime {
		c.Pending = &screen.Notice{Kind: screen.Warn, Title: "病历的诊断或时间有待更正，还不能开证明"}
		c.Pending.Action = &screen.Button{Label: "核对病历", Href: "/record/note/" + string(p.ID)}
		return nil
	}
	author := n.By == l.Actor.ID
	if author {
		c.addForm(&n)
	}
	if n.Certified.IsZero() {
		if !author {
			c.Pending = &screen.Notice{Kind: screen.Info, Title: "诊断证明由接诊医生开具"}
		}
		return nil
	}
	signed := false
	for _, signatures := range care.Contributions[Signatures](l.Roster()) {
		if signed, err = signatures.Exists(l, rec.Head()); err != nil {
			return err
		}
	}
	if !signed {
		c.Pending = &screen.Notice{Kind: screen.Warn, Title: "接诊医生签名后才能打印"}
		if author {
			c.Pending.Action = &screen.Button{Label: "签名", Href: "/visit/note/" + string(p.ID)}
		}
		return nil
	}
	c.Issued, c.Lines = dayText(n.Certified), []care.Line{{Label: "诊断", Value: n.Diagnosis}}
	if n.RestDays > 0 {
		c.Lines = append(c.Lines, care.Line{Label: "医生建议", Value: restTextOf(&n)})
	}
	return nil
}

// doubtedBySummary reports a diagnosis that 患者摘要 has as entered in error. That does not say which visit was wrong, so
// the doubt ends once a later note is marked as the wrong one.
func doubtedBySummary(r protocol.Reader, id care.ID, n *chart.Note) (bool, error) {
	states, err := problemStatesOf(r, id, n)
	if err != nil {
		return false, err
	}
	notes, err := noteVersions(r, n.Person)
	if err != nil {
		return false, err
	}
	marks, err := problemMarksOf(r, n.Person)
	if err != nil {
		return false, err
	}
	return slices.ContainsFunc(states, func(s problemState) bool {
		key := prose.Condition(s.Entry).Key
		wasTheMistake := func(other noteVersion) bool {
			return other.At.After(n.At) && slices.ContainsFunc(problemsIn(other.Note), func(d diagnosis.Entry) bool {
				return prose.Condition(d).Key == key && marks.inError(r, other.ref.ID, other.Note, d.Name)
			})
		}
		return s.marked || s.inError() && !slices.ContainsFunc(notes, wasTheMistake)
	}), nil
}

func (c *certificate) addForm(n *chart.Note) {
	c.Hidden = []screen.Hidden{
		{Name: "certify", Value: "true"}, {Name: "why", Value: "开具诊断证明"}, {Name: "first", Value: strconv.FormatBool(n.First)},
	}
	for _, s := range chart.NoteSections {
		c.Hidden = append(c.Hidden, screen.Hidden{Name: s.Name, Value: *s.Text(&n.NoteText)})
	}
	c.Days = screen.Field{
		Name: "restDays", Label: "建议休息天数", Hint: "从就诊当天算起；只证明诊断的不填",
		Type: "number", Width: 4, Optional: true, Autofocus: n.Certified.IsZero(),
	}
	if n.RestDays > 0 {
		c.Days.Value = strconv.Itoa(n.RestDays)
	}
}

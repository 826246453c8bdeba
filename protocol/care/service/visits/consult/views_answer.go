package consult

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/triage"
)

// lastAnswer is when a doctor last answered the patient; zero if none has. Declining a case is no answer.
func (p *CasePage) lastAnswer() time.Time {
	if p.Outcome == consultation.Completed || p.Outcome == consultation.Referred {
		return p.Closed
	}
	times := []time.Time{p.Answered, p.Signed}
	for i := range p.Items {
		if e := &p.Items[i]; e.Role == care.CountyDoctor && !e.Event {
			times = append(times, e.At)
		}
	}
	return slices.MaxFunc(times, time.Time.Compare)
}

// addVerdict shows the urgency engine's guidance. It gives way to a doctor's later answer, unless an open question may
// still end in an emergency.
func (p *CasePage) addVerdict(l *care.Look) (err error) {
	if p.Today, err = screening.GuidanceFor(l, consultation.CaseKind.Ref(p.ID)); err != nil || p.Today == nil {
		return err
	}
	all, err := allScreenings(l, p.CaseRow.Case)
	at := slices.IndexFunc(all, func(s screeningPane) bool { return p.Today.Ordinary || s.Urgency == triage.Urgent })
	if at < 0 {
		return err
	}
	p.AssessedAt = all[at].At
	answered := p.lastAnswer().After(p.AssessedAt)
	p.Superseded = answered && p.Today.Confirm == ""
	if answered && p.Today.Ordinary {
		p.Today = nil
	}
	return err
}

// fold hides from a resident what the page says elsewhere: bare events, words that the doctor's conclusion repeats,
// and a receipt that the next message also has.
func (p *CasePage) fold() {
	sentences := func(text string) []string {
		return strings.FieldsFunc(text, func(r rune) bool { return strings.ContainsRune("\n。；", r) })
	}
	advice := sentences(p.Advice)
	repeated := func(text string) bool {
		return text != "" && !slices.ContainsFunc(sentences(text), func(s string) bool { return !slices.Contains(advice, s) })
	}
	for _, panel := range p.Panels {
		panel.Lines = slices.DeleteFunc(panel.Lines, func(line care.Line) bool { return repeated(line.Value) })
	}
	var next screen.Mark
	for i := range slices.Backward(p.Items) {
		e := &p.Items[i]
		bareEvent := e.Event && !e.Mine && e.Path == "" && (e.Text == "" || e.Text == p.Reason)
		e.Folded = bareEvent || e.Role == care.CountyDoctor && repeated(e.Text)
		p.Folded = p.Folded || e.Folded
		switch {
		case e.Receipt == nil, e.Voice: // a recording is heard apart from the text
		case *e.Receipt == next:
			e.Receipt = nil
		default:
			next = *e.Receipt
		}
	}
}

package report

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
)

// NoteRefusal is the action that connectors run before they refuse a message. It puts the message among the held
// reports, where it cannot be attached: staff have the hospital send it again.
const NoteRefusal protocol.ActionName = "report.note-refusal"

// Refusal is the input of NoteRefusal.
type Refusal struct {
	Problem string                    `json:"problem"` // zh-CN, what the hospital is told
	Message string                    `json:"message"` // its type and control id, by which the hospital finds it
	Report  diagnosticreport.Incoming `json:"report"`  // as much as could be read
	Alerts  []diagnosticreport.Alert  `json:"alerts,omitempty"`
}

// Limits that keep the excerpt of any refused report within one record.
const (
	maxExcerptItems = 40
	maxExcerptField = 90
)

// NewRefusal assesses all that could be read of a report, and keeps an excerpt of it.
func NewRefusal(in diagnosticreport.Incoming, message, problem string) Refusal {
	out := Refusal{Problem: clip(problem, diagnosticreport.MaxValue), Message: clip(message, diagnosticreport.MaxLine), Alerts: AlertsOf(&in)}
	in.Panels, in.Items = nil, slices.Clone(in.Items[:min(len(in.Items), maxExcerptItems)])
	texts := []*string{&in.Source, &in.Number, &in.Service, &in.Title, &in.Issuer, &in.Reviewer, &in.ReviewerName,
		&in.Name, &in.Document.Number}
	for i := range in.Items {
		item := &in.Items[i]
		texts = append(texts, &item.Code, &item.Name, &item.Value, &item.Unit, &item.Range)
	}
	for _, text := range texts {
		*text = clip(*text, maxExcerptField)
	}
	in.Conclusion, in.Comment = clip(in.Conclusion, diagnosticreport.MaxText/2), clip(in.Comment, diagnosticreport.MaxValue)
	if !in.Person.Valid() {
		in.Person = ""
	}
	out.Report = in
	return out
}

func noteRefusal() care.Action {
	return care.Do(care.Action{
		Name: NoteRefusal, Title: "记录被拒收的医院消息", Roles: []care.Role{care.System},
		Purpose: care.ForCare, Lane: protocol.Clinical, Place: care.InCounty,
	}, func(d *care.Deed, in Refusal) error {
		r := &in.Report
		h := diagnosticreport.Held{Why: heldRefused, Problem: in.Problem, Message: in.Message, Paper: *r, Alerts: in.Alerts}
		// One entry a day stands for messages that say the same, such as a whole feed of an unsupported type.
		day := d.Now().In(care.Zone).Format(time.DateOnly)
		said := fingerprint(day, in.Problem, in.Alerts, r.Name, r.Document.Number, r.Number, r.Title, r.Items, r.Conclusion)
		return openHeld(d, &h, "refused-"+d.PersonID("refusal", said)) // keyed, because the ID appears in addresses
	})
}

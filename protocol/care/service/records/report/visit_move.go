package report

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/visitmove"
	"xiangyi/protocol/care/records/diagnosticreport"
)

// visitPart moves the results that staff entered or copied from paper. A hospital's report names its patient itself.
var visitPart = visitmove.Part{Kind: diagnosticreport.KindReport, Stage: visitmove.StageFacts, Items: resultItems, Move: moveResult}

func resultItems(rd protocol.Reader, v *visitmove.Visit) (out []visitmove.Item, _ error) {
	found, err := care.RecordsOf(rd, diagnosticreport.ReportKind, v.Person)
	if err != nil {
		return nil, err
	}
	for i := range found {
		r, err := newest(&found[i].Record)
		if err != nil {
			return nil, err
		}
		item := visitmove.Item{Ref: found[i].Ref, Label: "检查报告", Text: valuesText(&r), Writes: 10}
		if isTranscribed(&r.Content) {
			item.Label, item.Link = paperLabel, visitmove.Optional
		}
		switch copiedToday := isTranscribed(&r.Content) && v.Near(r.Attached, found[i].Head().Site, r.Received); {
		case r.Status == diagnosticreport.Cancelled:
		case r.Note == v.Note:
			out = append(out, item)
		case r.Note == "" && copiedToday:
			item.Link, item.Likely = visitmove.Unlinked, v.During(r.Attached, r.Received)
			out = append(out, item)
		}
	}
	return out, nil
}

func valuesText(r *diagnosticreport.Report) string {
	var parts []string
	if !isTranscribed(&r.Content) {
		parts = append(parts, r.Title)
	}
	for _, i := range r.Items {
		parts = append(parts, strings.TrimSpace(i.Name+" "+i.Value+" "+i.Unit))
	}
	return strings.Join(parts, " · ")
}

// moveResult grades the values again, by the right patient's age and sex.
func moveResult(d *care.Deed, m *visitmove.Move, s visitmove.Step) error {
	was, head, err := visitmove.Original(d, diagnosticreport.ReportKind, s.About.ID)
	if err != nil {
		return err
	}
	if m.Void {
		if err := needHandled(d, s.About.ID, &was); err != nil {
			return err
		}
	}
	if err := m.Withdraw(d, replaceable(), s.About.ID); err != nil {
		return err
	}
	if !s.Moves {
		return nil
	}
	in := diagnosticreport.Incoming{Content: was.Content, Panels: was.Panels}
	if in.Patient, err = patientOf(d, m.Person, diagnosticreport.Patient{}); err != nil {
		return err
	}
	id := m.NewID(d, s.About.ID)
	in.Number, in.Version = string(id), 1
	if in.Status.Changed() {
		in.Status = diagnosticreport.Final
	}
	r, err := build(d, &in, m.Person, was.Attached)
	if err != nil {
		return err
	}
	if r.Entry = was.Entry; was.Note != "" {
		r.Note = m.ID(d)
	}
	if highest(r.Alerts) == diagnosticreport.AlertCritical {
		d.Hurry()
	}
	if r.Entered() {
		r.Alerts = slices.DeleteFunc(r.Alerts, func(a diagnosticreport.Alert) bool { return a.Level == diagnosticreport.AlertUnassessed })
		if err := attachPhotoAgain(d, r); err != nil {
			return err
		}
		return write(d, id, r, d.Now())
	}
	draft := protocol.Draft{Ref: diagnosticreport.ReportKind.Ref(id), Subject: m.Person, Class: head.Class}
	if _, err := care.Write(d, diagnosticreport.ReportKind, draft, r); err != nil {
		return err
	}
	return alert(d, id, r, d.Now())
}

// attachPhotoAgain gives the right patient her own record of the result's photo.
func attachPhotoAgain(d *care.Deed, r *diagnosticreport.Report) error {
	if r.Entry.Photo == "" {
		return nil
	}
	blob, _, err := photos(d.Roster()).Attached(d, r.Entry.Photo)
	if err != nil {
		return err
	}
	r.Entry.Photo, err = photos(d.Roster()).Attach(d, r.Person, blob)
	return err
}

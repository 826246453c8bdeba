package consult

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screen"
)

// signer signs a record that the action has just written. It is nil if the form had no signing password.
type signer func(protocol.Ref) error

type signedCloseInput[Password any] struct {
	closeInput
	Password Password `json:"password,omitzero"`
}

// WithSigning lets the service's consult.close take a signing password. The note, an interpretation, their signatures
// and the end of the case are then one Change.
func WithSigning[Password comparable](
	s care.Service, chart Chart, sign func(*care.Deed, Password, protocol.Ref) error,
) care.Service {
	replaceAction(&s, care.Do(closeSpec(), func(d *care.Deed, in signedCloseInput[Password]) error {
		var none Password
		if in.Password == none {
			return chart.close(d, in.closeInput, nil)
		}
		return chart.close(d, in.closeInput, func(ref protocol.Ref) error { return sign(d, in.Password, ref) })
	}))
	return s
}

// needAllShown keeps a case open whose conversation is longer than the page that ends it has shown.
func needAllShown(r protocol.Reader, c *consultation.Case, shown int) error {
	if shown == 0 {
		return nil
	}
	entries, err := entriesOf(r, c)
	if err != nil {
		return err
	}
	if len(entries) > shown {
		return protocol.Refuse("message-arrived", "刚刚收到新消息，问诊没有结束。请先查看，再签名")
	}
	return nil
}

// signOff is the form beside the conversation that writes the note, signs it and ends the case.
type signOff struct {
	Fields, Further []screen.Field // Further are optional and empty, so they are folded away
	Interprets      bool           // the advice is also signed as the interpretation
	Versions        string         // of the reports that it interprets
	Lock            string
	Orders          *ordersForm
}

// Password is the field for the signing password.
func (signOff) Password() screen.Field {
	return screen.Field{Name: "password.text", Label: "签名密码", Type: "password", Autocomplete: "off"}
}

// addSignOff offers the form in an advice-only case. A doctor without a certificate is led to the note's own page.
func (p *CasePage) addSignOff(l *care.Look, records Chart) error {
	conducts := l.Site() == protocol.County && l.Actor.ID == p.Doctor && p.State == consultation.Active
	if !conducts || rulesOf(p.CaseRow.Case).StaffOnly || rulesOf(p.CaseRow.Case).Diagnoses || records.SigningLock == nil {
		return nil
	}
	noted, err := care.Exists(l, chart.VisitNoteKind.Ref(p.ID))
	if err != nil {
		return err
	}
	lock, err := records.SigningLock(l)
	if err != nil {
		return err
	}
	if noted || lock == "" {
		return nil
	}
	form := &signOff{Lock: lock, Interprets: p.Type == consultation.Interpretation && p.Signed.IsZero()}
	text, err := draftNote(l, p.CaseRow.Case, records, p.Items)
	if err == nil && form.Interprets {
		var reports []*parts.Excerpt
		_, reports, err = records.toExplain(l, l.Actor, p.ID)
		form.Versions = versionKey(reports)
	}
	if isRefusal(err) { // a protected or withdrawn report; the timeline says which
		return nil
	}
	if err != nil {
		return err
	}
	if form.Orders, err = ordersFormOf(l, p.CaseRow.Case, ""); err != nil {
		return err
	}
	for _, f := range noteFields(text, false) {
		if f.Type == "text" { // in the narrow column, a single line would hide part of what is signed
			f.Type = "textarea"
		}
		if f.Name == "plan" && form.Interprets {
			f.Label = "解读意见"
		}
		if f.Optional && f.Value == "" {
			form.Further = append(form.Further, f)
		} else {
			form.Fields = append(form.Fields, f)
		}
	}
	if form.Interprets {
		p.Panels = slices.DeleteFunc(p.Panels, func(panel *Panel) bool { return panel.Title == explanationTitle })
	}
	p.SignOff = form
	return nil
}

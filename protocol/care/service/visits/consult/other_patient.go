package consult

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screening"
)

// causeOtherPatient cancels a request about somebody who is not registered, since online care needs a real name.
const causeOtherPatient = "other-patient"

func cancelForOtherPatient(d *care.Deed, id care.ID) error {
	c, err := Load(d, id)
	if err != nil {
		return err
	}
	if c.State != consultation.Unpaid && c.State != consultation.Queued {
		return nil
	}
	return stopCase(d, c, consultation.Cancelled, causeOtherPatient)
}

func caseFiles(r protocol.Reader, id care.ID) (files []protocol.Ref, _ error) {
	entries, err := entriesOf(r, (&consultation.Case{ID: id}))
	for i := range entries {
		if media := entries[i].Value.Media; media != "" {
			files = append(files, protocol.Ref{Kind: "media", ID: media})
		}
	}
	return files, err
}

// withoutPrefilled is what the resident added to the medicines that the form took from the chart.
func withoutPrefilled(text string, prefilled []UsualMedicine) string {
	for _, m := range slices.Backward(prefilled) { // sorted, so a name goes before its own prefix
		text = strings.Trim(strings.NewReplacer("、"+m.Name, "", m.Name, "").Replace(text), "、，, ")
	}
	return text
}

// resubmit leaves out the medicines and the readings that the form took from the first patient's chart.
func (chart Chart) resubmit(r protocol.Reader, id, patient care.ID) (screening.Resubmission, error) {
	c, err := Load(r, id)
	if err != nil {
		return screening.Resubmission{}, err
	}
	if c.Type != consultation.Question || !c.Accepted.IsZero() {
		return screening.Resubmission{}, protocol.Refuse("wrong-type", "请先取消这次问诊，换了就诊人再办").Offer(c.Path())
	}
	entries, err := entriesOf(r, c)
	if err != nil {
		return screening.Resubmission{}, err
	}
	prefilled, err := usualMedicines(r, c.Person)
	if err != nil {
		return screening.Resubmission{}, err
	}
	in := Ask{Opening: Opening{Person: patient, Doctor: c.Doctor, Mode: c.Mode, Agreed: c.Terms != ""}, Worsening: c.Urgent}
	for _, found := range entries {
		switch e := found.Value; {
		case e.Label == labelComplaint:
			in.Text = e.Text
		case e.Label == labelDuration:
			in.Duration = e.Text
		case e.Label == labelHistory:
			in.History = withoutPrefilled(e.Text, prefilled)
		case e.Label == labelTaking:
			in.Taking = withoutPrefilled(e.Text, prefilled)
		case e.Label == labelAllergies:
			in.Allergies = e.Text
		case e.Voice:
			in.Voice, _, err = chart.Attached(r, e.Media)
		case e.Media != "":
			in.Photo, _, err = chart.Attached(r, e.Media)
		}
		if err != nil {
			return screening.Resubmission{}, err
		}
	}
	return screening.Resubmission{Action: "consult.ask", Input: in, Next: "/consult/case/{about}"}, nil
}

func (p *CasePage) addOtherPatient(l *care.Look) (err error) {
	if p.Cause == causeOtherPatient && p.Viewer == care.Resident {
		p.OtherPatient, err = screening.OtherPatient(l, p.Person, consultation.CaseKind.Ref(p.ID))
	}
	return err
}

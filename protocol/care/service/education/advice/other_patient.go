package advice

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
)

func resubmit(r protocol.Reader, id, patient care.ID) (screening.Resubmission, error) {
	q, _, err := care.Read(r, InquiryKind, id)
	in := Ask{AboutPerson: care.AboutPerson{Person: patient}, Text: q.Text}
	return screening.Resubmission{Action: "advice.ask", Input: in, Next: "/advice/answer/{about}"}, err
}

// markOtherPatient removes the links to services that would run in the asker's name.
func (p *answerPage) markOtherPatient(r protocol.Reader) (err error) {
	p.OtherPatient, err = screening.OtherPatient(r, p.Person, InquiryKind.Ref(p.ID))
	if p.OtherPatient != "" {
		p.Services, p.Errand = nil, nil
	}
	return err
}

// OtherPatientPage is the dot of "ui/other-patient". It offers no relative: the asker passed over each of them on the
// danger screen, and this view may not read their ages to tell who could be the patient.
func (p answerPage) OtherPatientPage(page screen.Page) screen.Page {
	page.Family = nil
	return page.With(p.OtherPatient)
}

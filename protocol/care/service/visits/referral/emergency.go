package referral

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

func inEmergency(r protocol.Reader, who care.Actor, person care.ID) (bool, error) {
	id, err := care.InEmergency(r, who.ID, person)
	return id != "", err
}

// needConsent asks for the patient's health consent. For an urgent referral, the doctor's emergency access replaces it.
// Every action of the exception "emergency" must call it.
func needConsent(r protocol.Reader, who care.Actor, person care.ID, urgent bool) error {
	denied := care.NeedConsent(r, who, person, care.ConsentHealth)
	if !care.IsRefusal(denied) {
		return denied
	}
	emergency, err := inEmergency(r, who, person)
	if err != nil {
		return err
	}
	if !emergency {
		return denied
	}
	if !urgent {
		return protocol.Refuse("routine-needs-consent", "普通转诊须先取得本人同意。紧急查阅期间只能办理紧急转诊").OnField("urgent")
	}
	return nil
}

// needAgreement asks for health consent, and for the patient's or guardian's agreement to this referral. An urgent
// one under emergency access needs neither, so that no doctor attests what the patient could not give.
func (in Request) needAgreement(r protocol.Reader, who care.Actor) error {
	if err := needConsent(r, who, in.Person, in.Urgent); err != nil {
		return err
	}
	if in.Agreed {
		return nil
	}
	emergency, err := inEmergency(r, who, in.Person)
	if err != nil {
		return err
	}
	if emergency && in.Urgent {
		return nil
	}
	return protocol.Refuse("not-agreed", "转诊须经患者或监护人同意").OnField("agreed")
}

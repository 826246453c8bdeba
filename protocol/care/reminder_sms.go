package care

import "xiangyi/protocol/care/screen"

// SMSOffer turns SMS on from the page of a reminder. ui/sms-offer draws it.
type SMSOffer struct {
	NoNumber bool
	Consent  map[screen.Lang][]string // the text that Button agrees to; empty if the consent stands
	Button   screen.Button
}

// SMSOffers is the Contribution of the service that keeps consents.
type SMSOffers func(l *Look, person ID, back string) (*SMSOffer, error)

func (SMSOffers) contribution() {}

// OfferSMS is nil if the person gets SMS already, or the viewer may not decide that. The button returns to back.
func (l *Look) OfferSMS(person ID, back string) (*SMSOffer, error) {
	sources := Contributions[SMSOffers](l.Roster())
	if len(sources) == 0 {
		return nil, nil
	}
	return sources[0](l, person, back)
}

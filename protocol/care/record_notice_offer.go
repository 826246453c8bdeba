package care

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care/screen"
)

// SMSOffer says whether an SMS can reach the viewer, and turns SMS on if that is all it takes. ui/sms-offer draws it,
// and no other part of a page promises a message.
type SMSOffer struct {
	On       bool
	NoRoute  bool // the county sends no SMS
	NoNumber bool
	Reminder bool                     // the page is about a medicine reminder
	Consent  map[screen.Lang][]string // the text that Button agrees to; empty if the consent stands
	Button   screen.Button            // without a label if the viewer can do nothing about it here
}

// SMSOffers is the Contribution of the service that keeps consents. It describes one resident's own number and wishes.
type SMSOffers func(r protocol.Reader, person ID, back string) (*SMSOffer, error)

func (SMSOffers) IsContribution() {}

// PromiseSMS is for a page on which a resident waits for a notice. A relative is told on their own number, so it is
// about the viewer, whoever the patient is. It is nil for staff. The button returns to back.
func (l *Look) PromiseSMS(back string) (*SMSOffer, error) {
	offer, err := l.smsOffer(l.Actor.ID, back)
	if offer == nil || err != nil {
		return nil, err
	}
	offer.Button.Look = screen.Secondary
	if offer.NoNumber && ActsForAnother(l.Actor) { // the link would change the patient's number
		offer.Button = screen.Button{}
	}
	return offer, nil
}

// OfferSMS is for the page of a person's medicine reminder. It is nil if the person or the viewer gets the reminder by
// SMS, and for a delegate, who gets no reminders.
func (l *Look) OfferSMS(person ID, back string) (*SMSOffer, error) {
	decides, err := l.Decides()
	if !decides || err != nil {
		return nil, err
	}
	own, err := l.smsOffer(person, back)
	if own == nil || own.On || err != nil {
		return nil, err
	}
	offer, err := l.PromiseSMS(back)
	if offer == nil || offer.On || err != nil {
		return nil, err
	}
	offer.Reminder, offer.Button.Look = true, screen.Primary
	return offer, nil
}

// smsOffer reads beneath the view's access rule and masking: the result holds nothing of the records.
func (l *Look) smsOffer(person ID, back string) (*SMSOffer, error) {
	sources := Contributions[SMSOffers](l.Roster())
	if len(sources) == 0 || l.Actor.Role != Resident {
		return nil, nil
	}
	return sources[0](l.ruleRecords(), person, back)
}

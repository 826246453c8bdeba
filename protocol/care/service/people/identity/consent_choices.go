package identity

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
)

// chosenConsents are the purposes that a resident ticked above one signature.
type chosenConsents struct {
	Person care.ID  `json:"person"`
	Chosen []string `json:"chosen"` // purpose@version of the form that was shown
	Hand   string   `json:"hand,omitzero"`
}

func (in chosenConsents) Subject() protocol.ID { return in.Person }

func (in chosenConsents) Check() error { return Agreement{Hand: in.Hand}.Check() }

// agreeToChosen writes a separate consent for each ticked purpose, all or none. Each is withdrawn by itself.
func agreeToChosen() care.Action {
	return care.Do(care.Action{
		Name: "identity.agree-chosen", Title: "同意告知书", Roles: care.Roles(care.Resident),
		Purpose: care.ForIdentity, Lane: protocol.Administrative,
	}, func(d *care.Deed, in chosenConsents) error {
		if len(in.Chosen) == 0 {
			return protocol.Refuse("nothing-chosen", "请先勾选您同意的项目").OnField("chosen")
		}
		for _, choice := range slices.Compact(sorting.Sorted(slices.Values(in.Chosen))) {
			name, version, _ := strings.Cut(choice, "@")
			purpose := care.ConsentPurpose(name)
			if !slices.Contains(purposes, purpose) { // biometrics are never asked along with others
				return protocol.Refuse("no-such-purpose", "没有这份告知书").OnField("chosen")
			}
			if err := recordConsent(d, Agreement{in.Person, purpose, version, in.Hand}); err != nil {
				return err
			}
		}
		return nil
	})
}

// ConsentChoices is the form of a first visit: every purpose without a standing consent, none of them ticked.
type ConsentChoices struct {
	Person  care.ID
	Forms   []ConsentForm
	Next    string
	Guarded bool // for a child: the guardian decides
}

// Choices is one check box for each form.
func (c ConsentChoices) Choices(lang screen.Lang) screen.Choices {
	out := screen.Choices{Name: "chosen", Legend: "可以只选几项。告知书全文在本页下方。", Many: true}
	for _, f := range c.Forms {
		out.Options = append(out.Options, screen.Option{
			Value: string(f.Purpose) + "@" + f.Version, Label: purposeWord(f.Purpose), Note: f.Lead.In(lang),
		})
	}
	return out
}

// consentChoices is nil once the basic consent stands: who declined the others is not pressed again.
func consentChoices(l *care.Look, pending []ConsentForm, back string) (*ConsentChoices, error) {
	if len(pending) == 0 || pending[0].Purpose != care.ConsentBasic {
		return nil, nil
	}
	me := care.Self(l.Actor)
	p, _, err := resident(l, me)
	return &ConsentChoices{Person: me, Forms: pending, Next: screen.SafeBack(back), Guarded: p.Child(l.Now())}, err
}

// Frame turns the title into the request at a first visit.
func (c Consents) Frame(frame *screen.Chrome) {
	if c.Ask != nil {
		frame.Title, frame.Back = "请勾选您同意的项目，再签一次名", ""
	}
}

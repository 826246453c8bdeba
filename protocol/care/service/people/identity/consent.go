package identity

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Agreement is somebody's yes to one purpose, to the text that they saw.
type Agreement struct {
	Person  care.ID             `json:"person"`
	Purpose care.ConsentPurpose `json:"purpose"`
	Version string              `json:"version"`
	Hand    string              `json:"hand,omitzero"` // the name that they wrote below it; who cannot write agrees without
}

// Subject implements care.Subjected.
func (in Agreement) Subject() protocol.ID { return in.Person }

// Check implements care.Checked.
func (in Agreement) Check() error {
	if in.Hand != "" && !written(in.Hand) {
		return protocol.Refuse("hand-damaged", "签名没有传好，请重写一次")
	}
	return nil
}

// agree records a consent. A resident gives it at the screen; a doctor records
// what somebody said in front of them, and stands as the witness. For a child
// a guardian gives it.
func agree() care.Action {
	return care.Do(care.Action{
		Name: "identity.consent", Title: "同意告知书", Roles: care.Roles(care.Resident, registrars),
		Purpose: care.ForIdentity, Lane: protocol.Administrative,
	}, recordConsent)
}

func recordConsent(d *care.Deed, in Agreement) error {
	p, _, err := resident(d, in.Person)
	if err != nil {
		return err
	}
	form, err := currentForm(d, in.Purpose)
	if err != nil {
		return err
	}
	if in.Version != form.Version {
		return protocol.Refuse("form-changed", "告知书有了新的内容，请重新看一遍").Offer("/identity/consent/" + string(in.Purpose))
	}
	if err := guardianDecides(d, in.Person, &p); err != nil {
		return err
	}
	if d.Actor.Role != care.Resident && in.Hand != "" {
		return protocol.Refuse("hand-not-theirs", "要由本人在自助机上签名")
	}
	text, err := form.digest()
	if err != nil {
		return err
	}
	d.Hurry() // a withdrawal travels no faster than the consent that it revises
	err = putConsent(d, care.Consent{
		Person: in.Person, Purpose: in.Purpose, Version: form.Version, Given: true, Text: text, Hand: in.Hand,
	})
	reachable := p.Phone != ""
	if err != nil || in.Purpose != care.ConsentNotice || p.Notices.SMS == reachable && !p.Muted {
		return err
	}
	p.Notices.SMS, p.Muted = reachable, false
	return put(d, in.Person, &p)
}

// guardianDecides refuses a child's own yes, and a doctor's record of one while
// no guardian is known.
func guardianDecides(d *care.Deed, person care.ID, p *care.Person) error {
	if !p.Child(d.Now()) {
		return nil
	}
	if d.Actor.Role == care.Resident {
		if d.Actor.For == person && d.Actor.ID != person {
			return nil // the door asked whether they are the guardian
		}
		return protocol.Refuse("guardian-needed", "未满 14 岁要由家长同意，请家长自己登录，或请村医帮忙").Offer("/identity/signin")
	}
	found, err := guardians(d, person)
	if err == nil && len(found) == 0 {
		err = protocol.Refuse("guardian-needed", "未满 14 岁要由监护人同意，请先登记监护人").Offer("/identity/person/" + string(person) + "/guardian")
	}
	return err
}

// Withdrawal is somebody's no to what they agreed to before.
type Withdrawal struct {
	Person  care.ID             `json:"person"`
	Purpose care.ConsentPurpose `json:"purpose"`
}

// Subject implements care.Subjected.
func (in Withdrawal) Subject() protocol.ID { return in.Person }

// withdraw takes a consent back. It asks for no reason and no version; with
// the messages it also stops the wish for them.
func withdraw() care.Action {
	return care.Do(care.Action{
		Name: "identity.withdraw", Title: "撤回同意", Roles: care.Roles(care.Resident, registrars),
		Purpose: care.ForIdentity, Lane: protocol.Administrative,
	}, func(d *care.Deed, in Withdrawal) error {
		all, err := care.ReadLinkedBy(d, care.ConsentKind, in.Person, func(id care.ID) care.ID {
			return care.ConsentRef(id, in.Purpose).ID
		})
		if err != nil {
			return err
		}
		// Every linked record that gave it: the withdrawal must outlast a separation.
		all = slices.DeleteFunc(all, func(f care.Found[care.Consent]) bool { return !f.Value.Given })
		if len(all) == 0 {
			return protocol.Refuse("not-given", "这一项现在没有同意过，不需要撤回").Offer("/identity/consent")
		}
		for _, f := range all {
			if err := withdrawOne(d, f.Value); err != nil {
				return err
			}
		}
		return nil
	})
}

func withdrawOne(d *care.Deed, c care.Consent) error {
	d.Hurry()                               // after an outage it must reach the county before the notes, which would be uploaded
	c.Given, c.Text, c.Hand = false, "", "" // what they signed stays in the history
	if err := putConsent(d, c); err != nil || c.Purpose != care.ConsentNotice {
		return err
	}
	p, _, err := care.StoredPerson(d, c.Person)
	if err != nil || !p.Notices.SMS {
		return err
	}
	p.Notices.SMS = false
	return putStored(d, c.Person, &p)
}

func putConsent(d *care.Deed, c care.Consent) error {
	c.At, c.Channel, c.Witness = d.Now(), string(d.Actor.Terminal), ""
	if d.Actor.Role != care.Resident {
		c.Witness = d.Actor.ID
	}
	last, asked, err := care.ConsentOf(d, c.Person, c.Purpose)
	if err != nil {
		return err
	}
	if asked && last.Person != c.Person && !c.At.After(last.At) { // of linked records the later decision counts
		c.At = stampAfter(d, last.At)
	}
	return care.Put(d, care.ConsentKind, care.ConsentRef(c.Person, c.Purpose).ID, &c)
}

// consentLines say what a doctor witnesses.
func consentLines(v protocol.Value) ([]care.Line, error) {
	var c care.Consent
	if err := protocol.Decode(v, &c); err != nil {
		return nil, err
	}
	answer := "已撤回"
	if c.Given {
		answer = "同意"
	}
	return []care.Line{{Label: "事项", Value: purposeWord(c.Purpose)}, {Label: "本人的决定", Value: answer}, {Label: "告知书版本", Value: c.Version},
		{Label: "时间", Value: c.At.In(care.Zone).Format("2006-01-02 15:04")}, {Label: "见证人", Value: string(c.Witness)}}, nil
}

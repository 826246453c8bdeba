package identity

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/reception"
	"xiangyi/protocol/codec/normal"
)

// Registration is somebody whom the village doctor knows, without a card at
// hand.
type Registration struct {
	Name      string        `json:"name"`
	Sex       string        `json:"sex,omitzero"`
	Birth     string        `json:"birth,omitzero"` // a day, month, year or age; may be left out with an identity number
	Phone     string        `json:"phone,omitzero"`
	Household string        `json:"household,omitzero"`
	Group     string        `json:"group,omitzero"`
	Address   string        `json:"address,omitzero"`
	Type      string        `json:"type,omitzero"`    // of the document, CV02.01.101
	Number    string        `json:"number,omitzero"`  // of the document
	Home      protocol.Site `json:"home,omitzero"`    // in the county: whose station; elsewhere this one
	Another   bool          `json:"another,omitzero"` // "yes, this is another person of that name and day"
	Listed    bool          `json:"listed,omitzero"`  // one of many on a list: nobody waits for them at a screen

	Occupation string `json:"occupation,omitzero"`
}

// Check implements care.Checked.
func (in Registration) Check() error {
	if err := checkName(in.Name); err != nil {
		return err
	}
	if err := checkResidence(in.Address, in.Household, in.Group); err != nil {
		return err
	}
	if err := checkOccupation(in.Occupation); err != nil {
		return err
	}
	_, err := phoneNumber(in.Phone, "phone")
	return err
}

// register enters somebody at the word of a doctor, with a child's guardian and the consents given at the desk. The same
// document leads to the person who has it; the same name and birth date asks first, since a second record of one person is
// worse than a question.
func register() care.Action {
	return care.Do(care.Action{
		Name: "identity.register", Title: "登记居民", Roles: registrars,
		Purpose: care.ForIdentity, Lane: protocol.Administrative, ListsErrors: true,
	}, func(d *care.Deed, in admission) error {
		person, p, _ := in.person(d, d.Actor.ID) // fieldErrors reports its error
		review, wrong := false, in.fieldErrors(d)
		if wrong == nil {
			review, wrong = in.checkNew(d, person, &p)
		}
		guardian, noGuardian := in.guardian(d, &p)
		consents, noConsents := in.consents(d)
		if err := care.JoinRefusals(wrong, noGuardian, noConsents); err != nil {
			return err
		}
		if person == "" {
			person = d.NewID()
		}
		if !in.Listed {
			d.Hurry() // as at the first sight of a card
		}
		p.Notices.SMS = p.Phone != "" && slices.ContainsFunc(consents, func(c care.Consent) bool { return c.Purpose == care.ConsentNotice })
		if err := putStored(d, person, &p); err != nil {
			return err
		}
		if review {
			if err := suspect(d, person, &p); err != nil {
				return err
			}
		}
		if err := follow(d, person, p.Home); err != nil {
			return err
		}
		if guardian != nil {
			if err := in.Guardian.save(d, guardian, person, &p); err != nil {
				return err
			}
		}
		for _, c := range consents {
			c.Person = person
			if err := putConsent(d, c); err != nil {
				return err
			}
		}
		if in.Listed {
			return nil
		}
		return reception.OnRegistration(d, person)
	})
}

// checkNew refuses somebody who is or may be registered already.
func (in Registration) checkNew(r protocol.Reader, person care.ID, p *care.Person) (review bool, _ error) {
	if person != "" {
		was, err := care.ReadOrNone(r, care.ResidentKind, person)
		if err != nil {
			return false, err
		}
		if was.Name != "" && !was.Unlisted() {
			return false, protocol.Refuse("already-registered", "这份证件已经登记过，请打开原来的资料").
				OnField("number").Offer("/identity/person/" + string(person))
		}
	}
	return in.askIfSame(r, p)
}

// person makes the record of a registration, and its name when a document
// gives one.
func (in Registration) person(r protocol.Reader, by care.ID) (care.ID, care.Person, error) {
	p := care.Person{
		Name: name(in.Name), Household: normal.Text(in.Household), Group: normal.Text(in.Group),
		Address: strings.TrimSpace(in.Address), Vouched: by, Registered: r.Now(), Home: r.Site(),
		Occupation: in.Occupation,
	}
	if r.Site() == protocol.County {
		p.Home = in.Home
	}
	p.Phone, _ = phoneNumber(in.Phone, "phone")
	sex, birth := in.Sex, in.Birth
	person := care.ID("")
	if number := normal.Text(in.Number); !normal.Blank(number) {
		doc, err := care.ReadDocument(in.Type, number, r.Now())
		if err != nil {
			return "", p, err
		}
		if person, _, err = care.RecordOfDocument(r, doc); err != nil {
			return "", p, err
		}
		p.Document = doc
		if doc.Type == care.DocumentCard {
			n, _ := care.CardNumber(doc.Number, r.Now(), "number")
			if err := in.matchNumber(n, r.Now()); err != nil {
				return "", p, err
			}
			sex, birth = n.Sex().Code(), n.Birth().String()
		}
	}
	code, ok := sexOf(sex)
	if !ok {
		return "", p, protocol.Refuse("sex-missing", "请选择性别").OnField("sex")
	}
	p.Sex = code
	parse := parseBirthOrAge
	if in.Listed {
		parse = parseBirth
	}
	var err error
	p.Birth, p.BirthEstimate, err = parse(birth, r.Now())
	return person, p, err
}

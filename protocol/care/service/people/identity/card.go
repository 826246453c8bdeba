package identity

import (
	"errors"
	"reflect"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Card is what a reader takes from a resident identity card.
type Card struct {
	Name    string `json:"name"`
	Number  string `json:"number"`
	Sex     string `json:"sex,omitzero"`    // code or word
	Ethnic  string `json:"ethnic,omitzero"` // GB/T 3304
	Birth   string `json:"birth,omitzero"`  // yyyy-mm-dd or yyyymmdd
	Address string `json:"address,omitzero"`
	Photo   []byte `json:"photo,omitempty"`  // as the card holds it
	ValidTo string `json:"validTo,omitzero"` // the last day, like Birth; anything else: no end
}

// expired reports whether the card's last day has passed.
func (c Card) expired(now time.Time) bool {
	last, err := time.ParseInLocation("20060102", digits(c.ValidTo), care.Zone)
	return err == nil && !now.Before(last.AddDate(0, 0, 1))
}

// Check implements care.Checked.
func (c Card) Check() error { return checkName(c.Name) }

// readCard signs somebody in by their card: at first sight it registers them.
// Only the host's card reader runs it, so that a number typed into a form is
// nobody's key. A card confirms what was only typed before; telephone, household,
// present address and wishes are the person's own and stay. A card that contradicts
// a typed record, or is a dead person's, is held for the doctor (holdCard).
func readCard() care.Action {
	return care.Do(care.Action{
		Name: "identity.card", Title: "刷身份证登录", Roles: []care.Role{care.System},
		Purpose: care.ForIdentity, Lane: protocol.Administrative,
	}, func(d *care.Deed, in Card) error {
		n, err := care.CardNumber(in.Number, d.Now(), "number")
		if err != nil {
			return err
		}
		if b := digits(in.Birth); b != "" && b != digits(n.Birth().String()) {
			return protocol.Refuse("card-unclear", "身份证没有读清楚，请拿开再放一次").Offer("/identity/signin/card")
		}
		// An expired card may have been thrown away.
		if in.expired(d.Now()) {
			return protocol.Refuse("card-expired", "这张身份证已过期。请换一种方式登录，或找村医帮您办理").Offer("/identity/signin")
		}
		person, _, err := care.RecordOfDocument(d, care.Document{Type: care.DocumentCard, Number: n.String()})
		if err != nil {
			return err
		}
		was, rec, err := care.StoredPerson(d, person)
		if err != nil && !errors.Is(err, protocol.ErrNotFound) {
			return err
		}
		fresh := err != nil
		p := was
		fromCard(&p, in, n.String(), n.Birth().String(), n.Sex().Code())
		dead, err := care.Deceased(d, person)
		if err != nil {
			return err
		}
		if dead || contradicts(&rec, &p) {
			return holdCard(d, CardCheck{Person: person, Name: p.Name, Site: d.Site()}, dead)
		}
		if fresh {
			p.Registered = d.Now()
			d.Hurry() // a reading that alarms the county is worth little before it knows whose it is
		}
		if p.Home == "" && d.Site() != protocol.County {
			p.Home = d.Site()
		}
		if fresh || !reflect.DeepEqual(was, p) {
			if err := putStored(d, person, &p); err != nil {
				return err
			}
		}
		if err := portray(d, person, in.Photo); err != nil {
			return err
		}
		if fresh {
			if err := suspect(d, person, &p); err != nil {
				return err
			}
		}
		if err := recognise(d, care.SignIn{Holder: person, Role: care.Resident, Method: care.ByCard}); err != nil {
			return err
		}
		if p, _, err = resident(d, person); err != nil { // a linked record may know of another home
			return err
		}
		return followAs(d, person, p.Home, care.FollowCard)
	})
}

func fromCard(p *care.Person, in Card, number, birth, sex string) {
	p.Name = name(in.Name)
	p.Document = care.Document{Type: care.DocumentCard, Number: number}
	p.Birth, p.BirthEstimate, p.Sex, p.Vouched = birth, "", sex, ""
	if in.Ethnic != "" {
		p.Ethnic = in.Ethnic
	}
	if in.Address != "" {
		if !care.HasOwnAddress(p) {
			p.Address = in.Address
		}
		p.CardAddress = in.Address
	}
}

// digits keeps the digits of a text: 1952-03-09 and 19520309 are one day.
func digits(text string) string {
	var out []byte
	for i := range len(text) {
		if text[i] >= '0' && text[i] <= '9' {
			out = append(out, text[i])
		}
	}
	return string(out)
}

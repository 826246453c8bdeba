package identity

import (
	"cmp"
	"strings"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/residentlist"
	"xiangyi/protocol/codec/normal"
)

// Correction is what a doctor mends in somebody's details. Fields that are left
// out are emptied, as the form shows them all.
type Correction struct {
	Person    care.ID `json:"person"`
	Name      string  `json:"name"`
	Sex       string  `json:"sex"`
	Birth     string  `json:"birth"`
	Phone     string  `json:"phone,omitzero"`
	Household string  `json:"household,omitzero"`
	Group     string  `json:"group,omitzero"`
	Address   string  `json:"address,omitzero"`

	Occupation string `json:"occupation,omitzero"` // empty: it stays
	ListedDetails

	// The document stays unless one of these is given.
	Type       string `json:"type,omitzero"`
	Number     string `json:"number,omitzero"`
	NoDocument bool   `json:"no_document,omitzero"`

	Shown string `json:"shown,omitzero"` // accepted and ignored: the host's stamp keeps later changes
}

// Subject implements care.Subjected.
func (in Correction) Subject() protocol.ID { return in.Person }

// Check implements care.Checked, by the rules of a registration.
func (in Correction) Check() error {
	return Registration{
		Name: in.Name, Phone: in.Phone, Occupation: in.Occupation,
		Address: in.Address, Household: in.Household, Group: in.Group,
	}.Check()
}

// Limits in characters. They are above the forms', since a hospital or an imported list may have given longer ones.
const (
	maxAddress   = 200
	maxHousehold = 60 // and group
)

func checkResidence(address, household, group string) error {
	for _, f := range []struct {
		name, text string
		limit      int
	}{{"address", address, maxAddress}, {"household", household, maxHousehold}, {"group", group, maxHousehold}} {
		if utf8.RuneCountInString(strings.TrimSpace(f.text)) > f.limit {
			return protocol.Refuse("too-long", "这一项最多 %d 个字", f.limit).OnField(f.name)
		}
	}
	return nil
}

// edit corrects a person. What came from a card is corrected by a card.
func edit() care.Action {
	return care.Do(care.Action{
		Name: "identity.edit", Title: "更正居民资料", Roles: []care.Role{care.Doctor},
		Purpose: care.ForIdentity, Lane: protocol.Administrative,
	}, func(d *care.Deed, in Correction) error {
		p, _, err := resident(d, in.Person)
		if err != nil {
			return err
		}
		doc, err := in.document(d, &p)
		if err != nil {
			return err
		}
		sex, ok := sexOf(in.Sex)
		if !ok {
			return protocol.Refuse("sex-missing", "请选择性别").OnField("sex")
		}
		birth, estimate, err := parseBirthOrAge(in.Birth, d.Now())
		if err != nil {
			return err
		}
		if p.SeenOnCard() && (name(in.Name) != name(p.Name) || sex != p.Sex || birth != p.Birth || estimate != "") {
			return protocol.Refuse("from-card", "姓名、性别和出生日期取自身份证，如需更正请重新读卡").OnField("name")
		}
		p.Name, p.Sex = name(in.Name), sex
		if estimate != p.KnownBirth() { // an unchanged estimate keeps its day
			p.Birth, p.BirthEstimate = birth, estimate
		}
		p.Household, p.Group, p.Address = normal.Text(in.Household), normal.Text(in.Group), strings.TrimSpace(in.Address)
		p.Occupation = cmp.Or(in.Occupation, p.Occupation)
		changed, err := in.changes(&p)
		if err != nil {
			return err
		}
		residentlist.Apply(&p, changed)
		if err := putWithPhone(d, in.Person, &p, in.Phone, doc); err != nil {
			return err
		}
		return correctLinked(d, in.Person, changed)
	})
}

// Contact is how a person is reached.
type Contact struct {
	Person  care.ID `json:"person"`
	Phone   string  `json:"phone,omitzero"`
	Address string  `json:"address,omitzero"`
	Keep    bool    `json:"keep,omitzero"` // leave the address as it is: the kiosk asks for the number alone
}

// Subject implements care.Subjected.
func (in Contact) Subject() protocol.ID { return in.Person }

// Check implements care.Checked.
func (in Contact) Check() error {
	if err := checkResidence(in.Address, "", ""); err != nil {
		return err
	}
	_, err := phoneNumber(in.Phone, "phone")
	return err
}

// contact stores a number at once when a doctor enters it, with the resident present. A resident's own new number waits
// for the code that is sent to it.
func contact() care.Action {
	return care.Do(care.Action{
		Name: "identity.contact", Title: "修改联系方式", Roles: care.Roles(care.Resident, care.Doctor, care.System),
		Purpose: care.ForIdentity, Lane: protocol.Administrative,
	}, func(d *care.Deed, in Contact) error {
		if err := care.NeedStrongSignIn(d.Actor); err != nil {
			return err
		}
		p, _, err := resident(d, in.Person)
		if err != nil {
			return err
		}
		phone, err := phoneNumber(in.Phone, "phone")
		if err != nil {
			return err
		}
		if !in.Keep {
			p.Address = strings.TrimSpace(in.Address)
		}
		if d.Actor.Role != care.Resident || phone == "" || phone == p.Phone {
			return putWithPhone(d, in.Person, &p, phone, p.Document)
		}
		if !in.Keep {
			if err := put(d, in.Person, &p); err != nil {
				return err
			}
		}
		return askNewNumber(d, in.Person, phone)
	})
}

// putWithPhone writes a person with a number. Replacing or removing one ends the sessions that may rest on it.
func putWithPhone(d *care.Deed, person care.ID, p *care.Person, phone string, doc care.Document) error {
	old := p.Phone
	if err := setPhone(d, person, p, phone); err != nil {
		return err
	}
	if err := putWithDocument(d, person, p, doc); err != nil {
		return err
	}
	counting, err := care.PersonOf(d, person) // another station's number waits for acceptance
	if err != nil {
		return err
	}
	if old == "" || old == counting.Phone {
		return nil
	}
	return endSessions(d, person)
}

// setPhone stops SMS when the number is removed, and starts it when somebody who consented adds one.
func setPhone(r protocol.Reader, person care.ID, p *care.Person, text string) (err error) {
	had := p.Phone != ""
	p.Phone, err = phoneNumber(text, "phone")
	switch {
	case p.Phone == "":
		p.Notices.SMS = false
	case !had && !p.Muted:
		p.Notices.SMS, err = care.Consented(r, person, care.ConsentNotice)
	}
	return err
}

// Wishes is what shall reach a person (D6.2.1).
type Wishes struct {
	Person   care.ID `json:"person"`
	SMS      bool    `json:"sms,omitzero"`
	Lectures bool    `json:"lectures,omitzero"`
}

// Subject implements care.Subjected.
func (in Wishes) Subject() protocol.ID { return in.Person }

// wishes sets them. Messages need a number to go to, and a consent of their
// own; stopping them needs nothing.
func wishes() care.Action {
	return care.Do(care.Action{
		Name: "identity.wishes", Title: "设置接收哪些消息", Roles: care.Roles(care.Resident, care.Doctor),
		Purpose: care.ForNotice, Lane: protocol.Administrative,
	}, func(d *care.Deed, in Wishes) error {
		p, _, err := resident(d, in.Person)
		if err != nil {
			return err
		}
		if in.SMS {
			if p.Phone == "" {
				return protocol.Refuse("phone-missing", "要收短信，请先填写手机号").OnField("sms").Offer("/identity/me/phone")
			}
			ok, err := care.Consented(d, in.Person, care.ConsentNotice)
			if err != nil {
				return err
			}
			if !ok {
				return protocol.Refuse("no-consent", "要收短信，请先阅读并同意短信通知").OnField("sms").Offer("/identity/consent/notice")
			}
		}
		p.Muted = !in.SMS && (p.Muted || p.Notices.SMS)
		p.Notices = care.NoticeWishes{SMS: in.SMS, Lectures: in.Lectures, Plain: p.Notices.Plain}
		return put(d, in.Person, &p)
	})
}

// Advising is somebody's wish for readings with advice, or without.
type Advising struct {
	Person care.ID `json:"person"`
	Plain  bool    `json:"plain,omitzero"`
}

// Subject implements care.Subjected.
func (in Advising) Subject() protocol.ID { return in.Person }

// advice turns off what the machine says of a person's readings by itself. What is dangerous it still says.
func advice() care.Action {
	return care.Do(care.Action{
		Name: "identity.advice", Title: "测量后要不要建议", Roles: care.Roles(care.Resident, care.Doctor),
		Purpose: care.ForIdentity, Lane: protocol.Administrative,
	}, func(d *care.Deed, in Advising) error {
		p, _, err := resident(d, in.Person)
		if err != nil {
			return err
		}
		p.Notices.Plain = in.Plain
		return put(d, in.Person, &p)
	})
}

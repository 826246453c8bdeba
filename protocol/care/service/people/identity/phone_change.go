package identity

import (
	"encoding/binary"
	"fmt"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/mask"
	"xiangyi/protocol/seal"
)

const myPhonePath = "/identity/me/phone"

// numberCodeRef names the PhoneCode with which a resident confirms a new number. There is one a resident, so the
// limits of codes count for the resident, whichever numbers they try.
func numberCodeRef(r protocol.Reader, person care.ID) protocol.Ref {
	return care.PhoneCodeKind.Ref(r.PersonID("new-number", string(person)))
}

// newNumber is a resident's latest request for a new number.
type newNumber struct {
	care.PhoneCode
	phone string // to which the code went; empty once the code no longer counts
}

func readNewNumber(r protocol.Reader, person, terminal care.ID) (newNumber, error) {
	ref := numberCodeRef(r, person)
	c, err := care.ReadOrNone(r, care.PhoneCodeKind, ref.ID)
	if err != nil || !codeUsableIn(&c, terminal, r.Now()) {
		return newNumber{PhoneCode: c}, err
	}
	sent, err := care.ReadOrNone(r, care.NoticeKind, care.NoticeRef(ref, codeReason(c.Sent())).ID)
	return newNumber{c, sent.Phone}, err
}

// askNewNumber sends a code to a number that a resident typed. Their record keeps its number until confirmPhone.
func askNewNumber(d *care.Deed, person care.ID, phone string) error {
	county, err := offered(d)
	if err != nil {
		return err
	}
	if !county.SMS {
		return protocol.Refuse("no-messenger", "本县还没有开通短信验证码，请带上手机找村医登记号码").OnField("phone")
	}
	was, err := readNewNumber(d, person, d.Actor.Terminal)
	if err != nil {
		return err
	}
	if was.phone == phone && d.Now().Sub(was.Sent()) < codePause {
		return nil // a double tap sends one message
	}
	c := was.PhoneCode
	if c.Asked = since(c.Asked, d.Now(), 24*time.Hour); len(c.Asked) >= codesADay {
		return protocol.Refuse("code-many", "今天要验证码的次数太多了，请带上手机找村医登记号码").OnField("phone")
	}
	if len(c.Asked) > 0 && d.Now().Sub(c.Sent()) < codePause {
		return protocol.Refuse("code-wait", "刚发过验证码，请过一分钟再试").OnField("phone")
	}
	c.People, c.Terminal, c.Code = []care.ID{person}, d.Actor.Terminal, numberCode(d, person, phone)
	c.Wrong, c.At, c.Asked = 0, d.Now(), append(c.Asked, d.Now())
	draft := protocol.Draft{Ref: numberCodeRef(d, person)}
	if d.Site() != protocol.County {
		draft.Scopes = []protocol.Scope{protocol.SiteScope(d.Site())}
	}
	d.Hurry()
	if _, err := care.Write(d, care.PhoneCodeKind, draft, &c); err != nil {
		return err
	}
	return care.NotifyNumber(d, care.Notice{
		Person: person,
		Phone:  phone,
		About:  draft.Ref,
		Reason: codeReason(d.Now()),
		Until:  d.Now().Add(codeFor),
		Text:   fmt.Sprintf("验证码 %s，5 分钟内有效，只用于把这个号码登记到乡医。不是您本人操作请不用理会，不要告诉别人。", care.CodeMask),
	})
}

// numberCode derives a code under the county's identity key. An action has no randomness, and the seed that a host adds
// to a form can be computed by the browser.
func numberCode(r protocol.Reader, person care.ID, phone string) string {
	keyed := r.PersonID("new-number-code", fmt.Sprint(person, " ", phone, " ", r.Now().UnixNano()))
	sum := seal.Sum([]byte(keyed))
	return fmt.Sprintf("%06d", binary.BigEndian.Uint64(sum[:])%1_000_000)
}

// PhoneConfirmation is the input of identity.confirm-phone.
type PhoneConfirmation struct {
	Person care.ID `json:"person"`
	Code   string  `json:"code"`
}

// Subject implements care.Subjected.
func (in PhoneConfirmation) Subject() protocol.ID { return in.Person }

// Check implements care.Checked.
func (in PhoneConfirmation) Check() error {
	if len(compact(in.Code)) != 6 {
		return protocol.Refuse("code-form", "请填写短信里的 6 位验证码").OnField("code")
	}
	return nil
}

// confirmPhone stores the number to which the code went. A wrong code is no refusal, because a refusal could not count
// it: the page tells the resident.
func confirmPhone() care.Action {
	return care.Do(care.Action{
		Name: "identity.confirm-phone", Title: "确认新的手机号", Roles: []care.Role{care.Resident},
		Purpose: care.ForIdentity, Lane: protocol.Administrative,
	}, func(d *care.Deed, in PhoneConfirmation) error {
		if err := care.NeedStrongSignIn(d.Actor); err != nil {
			return err
		}
		p, _, err := resident(d, in.Person)
		if err != nil {
			return err
		}
		asked, err := readNewNumber(d, in.Person, d.Actor.Terminal)
		if err != nil {
			return err
		}
		if asked.phone == "" {
			return protocol.Refuse("code-over", "验证码已经失效，请重新获取").Offer(myPhonePath)
		}
		if equalSecret(asked.Code, compact(in.Code)) {
			if err := putWithPhone(d, in.Person, &p, asked.phone, p.Document); err != nil {
				return err
			}
			asked.Code = ""
		} else {
			asked.Wrong++
		}
		asked.At = d.Now()
		return care.Put(d, care.PhoneCodeKind, numberCodeRef(d, in.Person).ID, &asked.PhoneCode)
	})
}

type phoneFormInput struct {
	Other bool `json:"other,omitzero"` // ask for the number again although a code is waiting
}

// phoneForm asks for the new number, and then for the code that went to it.
func phoneForm() care.View {
	return care.Show(care.View{
		Name: "identity.my-phone", Reads: 5, Roles: []care.Role{care.Resident}, Purpose: care.ForIdentity, Personal: true,
	}, func(l *care.Look, in phoneFormInput) (Form, error) {
		person, p, _, err := aboutMe(l)
		if err != nil {
			return Form{}, err
		}
		asked, err := readNewNumber(l, person, l.Actor.Terminal)
		if err != nil {
			return Form{}, err
		}
		out := numberForm(&p, &asked, l.Now())
		waits, err := ownChangeNotice(l, person)
		if err != nil {
			return Form{}, err
		}
		if waits != nil {
			out.Note = waits
		}
		if asked.phone != "" && !in.Other {
			out = numberCodeForm(&asked)
		}
		out.Hidden = append(out.Hidden,
			screen.Hidden{Name: "person", Value: string(person)}, screen.Hidden{Name: "next", Value: myPhonePath})
		return out, nil
	})
}

func numberForm(p *care.Person, asked *newNumber, now time.Time) Form {
	out := Form{
		Action: "/do/identity.contact",
		Hidden: []screen.Hidden{{Name: "keep", Value: "true"}},
		Fields: []screen.Field{{Name: "phone", Label: "新的手机号", Hint: hintNow(mask.Phone(p.Phone)), Type: "tel",
			Numpad: true, Width: 12, MaxLength: 13}},
		Submit: screen.Button{Label: "保存", Look: screen.Primary, Icon: "check"},
	}
	switch recent := now.Sub(asked.At) < 2*codeFor; {
	case recent && asked.Code == "" && p.Phone != "":
		out.Note = &screen.Notice{Kind: screen.Good, Text: "手机号已经改好。"}
	case recent && asked.Code != "":
		out.Note = &screen.Notice{Kind: screen.Warn, Text: "手机号还没有改。请重新填写，或带上手机找村医登记。"}
	}
	return out
}

func numberCodeForm(asked *newNumber) Form {
	out := Form{
		Action: "/do/identity.confirm-phone",
		Note:   &screen.Notice{Kind: screen.Info, Text: "填对验证码才会改号码。收不到短信，请带上手机找村医登记。"},
		Fields: []screen.Field{{Name: "code", Label: "短信里的 6 位验证码", Hint: mask.Phone(asked.phone), Type: "tel",
			Numpad: true, Width: 8, MaxLength: 8}},
		Submit: screen.Button{Label: "确认新的手机号", Look: screen.Primary, Icon: "check"},
		Other:  &screen.Button{Label: "重新填写手机号", Look: screen.Quiet, Icon: "pencil", Href: myPhonePath + "?other=true"},
	}
	if asked.Wrong > 0 {
		out.Note = &screen.Notice{Kind: screen.Warn, Text: "验证码不对，请看最新的一条短信，再输入一次"}
	}
	return out
}

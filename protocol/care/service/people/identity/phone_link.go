package identity

import (
	"context"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/internal/merge"
)

// PhoneLink lets a WeChat account sign a resident in. An openid proves no identity, so a link is made only after
// a sign-in by code or password. ID: a keyed digest of the account.
type PhoneLink struct {
	Person care.ID   `json:"person"`
	Mark   care.ID   `json:"mark"` // see linkMark
	At     time.Time `json:"at"`
	// Account is where template messages go. A link without one gets it at its next sign-in.
	Account string        `json:"wechat,omitempty"`
	Rest    protocol.Rest `json:",unknown"`
}

var (
	PhoneLinkKind = care.Declare[PhoneLink](KindPhoneLink, protocol.ClassPersonal, protocol.RetainOperational,
		care.Kind{Merge: merge.Latest("at")})
	PhoneLinksByPerson = PhoneLinkKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
)

// linkValidity is how long a link lasts before the resident verifies their identity again.
const linkValidity = 180 * 24 * time.Hour

// NotLinked is the refusal for a WeChat account without a valid link.
const NotLinked protocol.Code = "not-linked"

type weChatAccount struct {
	Account string  `json:"account"`
	Person  care.ID `json:"person,omitzero"`
}

func (in weChatAccount) ref(r protocol.Reader) protocol.Ref {
	return PhoneLinkKind.Ref(r.PersonID("wechat", in.Account))
}

// linkMark digests what a link rests on. A new number, a new password or a revocation changes it and so ends the link.
func linkMark(r protocol.Reader, person care.ID) (care.ID, error) {
	person, err := care.Main(r, person)
	if err != nil {
		return "", err
	}
	p, _, err := resident(r, person)
	if err != nil {
		return "", err
	}
	mark, err := care.WayInNow(r, person)
	return r.PersonID("link-mark", string(person)+" "+p.Phone+" "+string(mark)), err
}

func linkWeChat() care.Action {
	return care.Do(phoneAction("identity.link-wechat", "绑定微信"), func(d *care.Deed, in weChatAccount) error {
		mark, err := linkMark(d, in.Person)
		if err != nil {
			return err
		}
		// No subject: the account may pass to another resident, and no station needs the record.
		return care.Put(d, PhoneLinkKind, in.ref(d).ID, &PhoneLink{Person: in.Person, Mark: mark, At: d.Now(), Account: in.Account})
	})
}

func signInWeChat() care.Action {
	return care.Do(phoneAction("identity.signin-wechat", "微信登录"), func(d *care.Deed, in weChatAccount) error {
		link, err := care.ReadOrNone(d, PhoneLinkKind, in.ref(d).ID)
		if err != nil {
			return err
		}
		if valid, err := link.valid(d); !valid || err != nil {
			return orElse(err, protocol.Refuse(NotLinked, "这个微信还没有绑定，请先验证身份"))
		}
		if err := signInOnPhone(d, link.Person, MethodWeChat); err != nil || link.Account != "" {
			return err
		}
		link.Account = in.Account
		return care.Put(d, PhoneLinkKind, in.ref(d).ID, &link)
	})
}

func (link *PhoneLink) valid(r protocol.Reader) (bool, error) {
	if link.Person == "" || r.Now().Sub(link.At) > linkValidity {
		return false, nil
	}
	mark, err := linkMark(r, link.Person)
	return mark == link.Mark && err == nil, err
}

// WeChatOf returns the account that a resident linked last, or "" if no link is valid.
func WeChatOf(r protocol.Reader, person care.ID) (string, error) {
	q := PhoneLinksByPerson.For(person).NewestFirst()
	found, err := care.All(r, PhoneLinkKind, q)
	if err != nil {
		return "", err
	}
	for _, f := range found {
		if valid, err := f.Value.valid(r); valid && f.Value.Account != "" || err != nil {
			return f.Value.Account, err
		}
	}
	return "", nil
}

// revokePhones ends the resident's other sessions, WeChat links and unused hand-overs, as after losing a phone.
func revokePhones() care.Action {
	return care.Do(care.Action{
		Name: "identity.revoke-phones", Title: "退出其他手机，解除微信绑定", Roles: care.Roles(care.Resident, care.Doctor),
		Purpose: care.ForIdentity, Lane: protocol.Administrative,
	}, func(d *care.Deed, in care.AboutPerson) error {
		if err := care.NeedStrongSignIn(d.Actor); err != nil {
			return err
		}
		if _, _, err := resident(d, in.Person); err != nil {
			return err
		}
		return endSessions(d, in.Person)
	})
}

// phoneLinksOf implements care.Mentions.
func phoneLinksOf(r protocol.Reader, person care.ID) (links []protocol.Ref, err error) {
	q := PhoneLinksByPerson.For(person)
	found, err := care.All(r, PhoneLinkKind, q)
	for _, f := range found {
		links = append(links, f.Ref)
	}
	return links, err
}

// LinkWeChat binds an account that WeChat has confirmed to a resident who has just signed in.
func LinkWeChat(ctx context.Context, door Door, account string, person care.ID) error {
	_, err := run(ctx, door, phoneHost, "identity.link-wechat", weChatAccount{account, person})
	return err
}

// ByWeChat signs in the resident to whom a confirmed account is linked, or refuses with NotLinked.
func ByWeChat(ctx context.Context, door Door, account string) (Session, error) {
	answer, err := run(ctx, door, phoneHost, "identity.signin-wechat", weChatAccount{Account: account})
	if err != nil {
		return Session{}, err
	}
	return openPhone(ctx, door, protocol.Actor{ID: answer.About.ID, Method: MethodWeChat})
}

package identity

import (
	"context"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/internal/merge"
)

// OutsideName is what the hospital's provider calls somebody: its own name, and theirs with it, which never changes.
type OutsideName struct {
	Issuer  string `json:"issuer"`
	Subject string `json:"subject"`
}

// given reports whether there is one.
func (n OutsideName) given() bool { return n != OutsideName{} }

// OutsideAccount binds an account of the hospital's to a member of staff. ID: made of its name. An operator binds it; nobody
// is let in because a provider knows them.
type OutsideAccount struct {
	OutsideName
	Staff care.ID       `json:"staff"`
	By    care.ID       `json:"by"`
	At    time.Time     `json:"at"`
	Ended bool          `json:"ended,omitzero"`
	Rest  protocol.Rest `json:",unknown"`
}

var (
	OutsideAccountKind = care.Declare[OutsideAccount](KindOutsideAccount, protocol.ClassInternal, protocol.RetainAudit,
		care.Kind{Merge: merge.Latest("at")})
	OutsideAccountsByStaff = OutsideAccountKind.Index(protocol.Index{Name: "staff", Fields: []string{"staff"}, Time: "at"})
)

func outsideAccountID(r protocol.Reader, n OutsideName) care.ID {
	return r.PersonID("openid "+n.Issuer, n.Subject)
}

// boundTo finds the credential of the member of staff to whom an account is bound.
func boundTo(r protocol.Reader, n OutsideName) ([]protocol.Ref, error) {
	a, err := care.ReadOrNone(r, OutsideAccountKind, outsideAccountID(r, n))
	if err != nil || a.Staff == "" || a.Ended {
		return nil, err
	}
	ref, _, err := account(r, a.Staff)
	if _, none := protocol.AsRefusal(err); none {
		return nil, nil
	}
	return []protocol.Ref{ref}, err
}

// outsideOf lists the accounts that are bound to a member of staff.
func outsideOf(r protocol.Reader, staff care.ID) ([]care.Found[OutsideAccount], error) {
	all, err := care.All(r, OutsideAccountKind, OutsideAccountsByStaff.For(staff))
	var out []care.Found[OutsideAccount]
	for _, a := range all {
		if !a.Value.Ended {
			out = append(out, a)
		}
	}
	return out, err
}

// Binding is the operator's wish. Subject is what the holder's own screen showed when they tried to come in; empty: they have
// no such account any more.
type Binding struct {
	ID      care.ID `json:"id"`
	Subject string  `json:"subject,omitzero"`
}

// bindAccount gives somebody a second way to say who they are, in place of the one before. As with a new password, who has a
// role that is kept apart is let in by a security officer only.
func bindAccount() care.Action {
	return care.Do(care.Action{
		Name: "identity.bind-account", Title: "绑定医院账号", Roles: []care.Role{care.Operator},
		Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty, Assured: 2,
	}, func(d *care.Deed, in Binding) error {
		s, err := other(d, in.ID)
		if err != nil {
			return err
		}
		county, err := offered(d)
		if err != nil {
			return err
		}
		if county.Issuer == "" {
			return protocol.Refuse("no-provider", "本县没有接入医院的账号系统")
		}
		bound, err := outsideOf(d, in.ID)
		if err != nil {
			return err
		}
		for _, b := range bound {
			b.Value.Ended, b.Value.By, b.Value.At = true, d.Actor.ID, d.Now()
			if err := care.Put(d, OutsideAccountKind, b.Ref.ID, &b.Value); err != nil {
				return err
			}
		}
		if ref, _, err := account(d, in.ID); err == nil {
			if err := signOut(d, ref, in.ID); err != nil {
				return err
			}
		} else if _, none := protocol.AsRefusal(err); !none {
			return err
		}
		name := OutsideName{county.Issuer, strings.TrimSpace(in.Subject)}
		if name.Subject == "" {
			return nil
		}
		return bind(d, in.ID, &s, name)
	})
}

func bind(d *care.Deed, id care.ID, s *care.StaffMember, name OutsideName) error {
	if _, _, err := account(d, id); err != nil {
		return err
	}
	accountID := outsideAccountID(d, name)
	was, err := care.ReadOrNone(d, OutsideAccountKind, accountID)
	if err != nil {
		return err
	}
	if was.Staff != "" && was.Staff != id && !was.Ended {
		return protocol.Refuse("bound-already", "这个医院账号已经绑定给工号 %s", was.Staff).OnField("subject")
	}
	bound := OutsideAccount{name, id, d.Actor.ID, d.Now(), false, was.Rest}
	if err := care.Put(d, OutsideAccountKind, accountID, &bound); err != nil || !apart(s.Roles) {
		return err
	}
	s.Lock()
	return putStaff(d, id, s)
}

// AsksMore reports whether who proved an account still has to say in which of their roles they come.
func AsksMore(ctx context.Context, door Door, terminal care.ID, n OutsideName) (bool, error) {
	v, err := look[Verdict](ctx, door, host("door", terminal), "identity.check", Claim{Staff: true, Account: n})
	return len(v.Roles) > 1, err
}

// ProviderAway is what to say when the hospital's provider does not answer.
func ProviderAway() *protocol.Refusal {
	return protocol.Refuse("provider-away", "暂时无法连接医院的账号系统。请用登录名和密码登录").Offer("/identity/signin")
}

// NotProven is what to say when what came back from it does not prove anybody.
func NotProven() *protocol.Refusal {
	return protocol.Refuse("not-proven", "医院账号没有验证成功。请重新登录一次，或用登录名和密码登录").Offer("/identity/signin")
}

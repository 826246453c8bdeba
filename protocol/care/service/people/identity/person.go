package identity

import (
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// resident reads a person; who is unknown here is a refusal that leads to the
// search.
func resident(r protocol.Reader, person care.ID) (care.Person, protocol.Record, error) {
	p, rec, err := care.Read(r, care.ResidentKind, person)
	if errors.Is(err, protocol.ErrNotFound) {
		err = protocol.Refuse("no-such-person", "没有找到这个人的资料").Offer("/identity/find")
	}
	return p, rec, err
}

// Visit is a station that took a visitor for one of its own, because it had
// never seen their record.
type Visit struct {
	Person care.ID       `json:"person"`
	Site   protocol.Site `json:"site"`
}

// visit ends such a following a month from now.
func visit() care.Action {
	return care.Do(care.Action{
		Name: "identity.visit", Title: "居民属于另一个站点", Roles: []care.Role{care.System},
		Purpose: care.ForIdentity, Lane: protocol.Administrative, Place: care.InCounty,
	}, func(d *care.Deed, in Visit) error {
		p, err := care.ReadOrNone(d, care.ResidentKind, in.Person)
		if err != nil || p.Home == in.Site && !p.Moved.IsZero() { // they have moved there since
			return err
		}
		return limitFollow(d, in)
	})
}

// settleHome answers a merge of somebody's record: stations that registered
// them apart and are not their home follow them as a visited place does.
func settleHome() care.Reaction {
	return care.Reaction{
		Name: "identity.home", Place: care.InCounty, On: []protocol.ActionName{"conflict.resolve", "conflict.decide"},
		Do: func(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
			var out []care.Request
			for _, w := range c.Writes {
				var p care.Person
				if w.Ref.Kind != care.KindResident {
					continue
				}
				if err := w.Decode(&p); err != nil {
					return nil, err
				}
				for _, parent := range w.Parents {
					if s := parent.Site; s != protocol.County && s != p.Home {
						in := Visit{w.Ref.ID, s}
						out = append(out, request(care.Machine("identity"), "identity.visit", &in, ""))
					}
				}
			}
			return out, nil
		},
	}
}

// recognise records that somebody was recognised. Its ID is the holder's, so
// that a Change that only does this is about them too.
func recognise(d *care.Deed, s care.SignIn) error {
	s.At = d.Now()
	if s.Terminal == "" {
		s.Terminal = d.Actor.Terminal
	}
	draft := protocol.Draft{Ref: care.SignInKind.Ref(s.Holder)}
	if !s.Staff {
		if err := refuseDeceased(d, &s); err != nil {
			return err
		}
		if err := refuseClosed(d, &s); err != nil {
			return err
		}
		draft.Subject = s.Holder
		_, err := care.Write(d, care.SignInKind, draft, &s)
		return err
	}
	was, err := care.ReadOrNone(d, care.SignInKind, draft.Ref.ID)
	if err != nil {
		return err
	}
	s.Site = d.Site()
	s.Shared = care.AtOnce(was, s)
	if d.Site() != protocol.County {
		draft.Scopes = []protocol.Scope{protocol.SiteScope(d.Site())}
	}
	_, err = care.Write(d, care.SignInKind, draft, &s)
	return err
}

// justSignedIn refuses unless an actor was recognised here within the last
// minutes: a screen that was left alone must not give away a password.
func justSignedIn(d *care.Deed, next string) error {
	s, _, err := care.Read(d, care.SignInKind, d.Actor.ID)
	if err != nil && !errors.Is(err, protocol.ErrNotFound) {
		return err
	}
	age := d.Now().Sub(s.At)
	if err != nil || age < 0 || age > freshSignIn || s.Terminal != d.Actor.Terminal {
		return protocol.Refuse("sign-in-again", "为了您的安全，请先重新登录，再改密码").Offer("/identity/signin?back=" + next)
	}
	return nil
}

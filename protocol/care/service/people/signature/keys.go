package signature

import (
	"encoding/hex"
	"errors"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/seal"
)

// Names of actions that the county's leader runs or waits for.
const (
	Approve protocol.ActionName = "signature.approve"
	End     protocol.ActionName = "signature.end"
	Issue   protocol.ActionName = "signature.issue"
	Stamp   protocol.ActionName = "signature.stamp"
	Publish protocol.ActionName = "signature.publish"
	Sign    protocol.ActionName = "signature.sign"
	Ask     protocol.ActionName = "signature.ask"
)

func act(name protocol.ActionName, title string, place care.Place, roles ...care.Role) care.Action {
	return care.Action{Name: name, Title: title, Roles: roles, Place: place, Purpose: care.ForOperations, Lane: protocol.Administrative}
}

// Wish is the input of signature.ask. Seed is random: the host puts it in.
type Wish struct {
	Seed   string `json:"seed"`
	Secret New    `json:"secret"`
}

// Check implements care.Checked.
func (in Wish) Check() error { return in.Secret.check() }

// ask makes a key for who asks.
func ask() care.Action {
	a := act(Ask, "申请签名证书", care.Everywhere, care.Signers...)
	a.Assured = 2
	return care.Do(a, func(d *care.Deed, in Wish) error {
		seed, err := hex.DecodeString(in.Seed)
		if err != nil || len(seed) < 16 {
			return errNotReady()
		}
		public, box, err := lock(in.Secret.opens, seed, d.Actor.ID)
		if err != nil {
			return err
		}
		k := Key{Holder: d.Actor.ID, Public: public.Marshal(), Lock: in.Secret.Salt, Box: box, State: Asked, Asked: d.Now()}
		scopes, err := workplaces(d, d.Actor.ID)
		if err != nil {
			return err
		}
		_, err = care.Write(d, KeyKind, protocol.Draft{Ref: KeyKind.Ref(d.NewID()), Scopes: scopes}, &k)
		return err
	})
}

// workplaces are the stations that hold the key: those that hold its owner's sign-in.
func workplaces(d *care.Deed, holder care.ID) ([]protocol.Scope, error) {
	out := []protocol.Scope{protocol.SiteScope(d.Site())}
	locums, err := care.Locums(d)
	if err != nil {
		return nil, err
	}
	for _, l := range locums {
		if l.Value.Doctor == holder && l.Value.SignsIn && l.Value.Site != d.Site() {
			out = append(out, protocol.SiteScope(l.Value.Site))
		}
	}
	s, _, err := care.Read(d, care.StaffKind, holder)
	if err != nil {
		return nil, err
	}
	org, _, err := care.Read(d, care.OrganisationKind, s.Organisation)
	if errors.Is(err, protocol.ErrNotFound) {
		return out, nil
	}
	if home := protocol.SiteScope(org.Site); err == nil && org.Site != "" && !slices.Contains(out, home) {
		out = append(out, home)
	}
	return out, err
}

// Named names a key.
type Named struct {
	Key care.ID `json:"id"`
}

// approve is a security officer's word that the person who stands there is the holder.
func approve() care.Action {
	a := act(Approve, "核准签名证书", care.InCounty, care.Security)
	a.Assured = 2
	return care.Do(a, func(d *care.Deed, in Named) error {
		k, _, err := care.Read(d, KeyKind, in.Key)
		if err != nil {
			return err
		}
		if k.State != Asked {
			return protocol.Refuse("not-waiting", "这份申请已经处理过")
		}
		s, _, err := care.Read(d, care.StaffKind, k.Holder)
		if err != nil {
			return err
		}
		if s.Suspended {
			return protocol.Refuse("suspended", "这位工作人员的账号已停用，不能核准")
		}
		k.State, k.Approver = Approved, d.Actor.ID
		return care.Put(d, KeyKind, in.Key, &k)
	})
}

// Issued is the input of signature.issue.
type Issued struct {
	Key         care.ID `json:"id"`
	Certificate string  `json:"certificate"`
}

// issue is the leader's: the key has its certificate, and its holder's earlier ones end.
func issue() care.Action {
	return care.Do(act(Issue, "签发签名证书", care.InCounty, care.System), func(d *care.Deed, in Issued) error {
		k, _, err := care.Read(d, KeyKind, in.Key)
		if err != nil {
			return err
		}
		cert, err := seal.ParseCertificate([]byte(in.Certificate))
		if err != nil {
			return err
		}
		if k.State != Approved || !slices.Equal(cert.Public().Marshal(), k.Public) {
			return protocol.Refuse("not-waiting", "这份申请已经处理过")
		}
		_, until := cert.Valid()
		k.State, k.Certificate, k.Until = Good, in.Certificate, until
		if err := care.Put(d, KeyKind, in.Key, &k); err != nil {
			return err
		}
		others, err := keysOf(d, k.Holder)
		if err != nil {
			return err
		}
		for _, o := range others {
			if o.Value.State != Ended && o.Ref.ID != in.Key && !o.Value.Asked.After(k.Asked) {
				o.Value.State, o.Value.Ended, o.Value.Reason = Ended, d.Now(), "换了新证书"
				if err := care.Put(d, KeyKind, o.Ref.ID, &o.Value); err != nil {
					return err
				}
			}
		}
		return nil
	})
}

func keysOf(r protocol.Reader, holder care.ID) ([]care.Found[Key], error) {
	return care.All(r, KeyKind, KeysByHolder.For(holder).NewestFirst())
}

// Ending is the input of signature.end: Since is when the holder lost it, if that was before.
type Ending struct {
	Key    care.ID   `json:"id"`
	Since  time.Time `json:"since,omitzero"`
	Reason string    `json:"reason"`
}

// Check implements care.Checked.
func (in Ending) Check() error {
	if len([]rune(strings.TrimSpace(in.Reason))) < 2 {
		return protocol.Refuse("reason-missing", "请写明原因").OnField("reason")
	}
	return nil
}

// end is the holder's, who thinks that somebody knows the password, or a security officer's;
// and the system's, when its holder's account is closed.
func end() care.Action {
	return care.Do(act(End, "停用签名证书", care.Everywhere, care.Roles(care.Signers, care.Security, care.System)...), func(d *care.Deed, in Ending) error {
		k, _, err := care.Read(d, KeyKind, in.Key)
		if err != nil {
			return err
		}
		if k.Holder != d.Actor.ID && d.Actor.Role != care.Security && d.Actor.Role != care.System {
			return protocol.Refuse("not-yours", "这不是您的证书")
		}
		if k.State == Ended {
			return protocol.Refuse("ended-already", "这张证书已经停用")
		}
		if in.Since.IsZero() || in.Since.After(d.Now()) {
			in.Since = d.Now()
		}
		k.State, k.Ended, k.Reason = Ended, in.Since, strings.TrimSpace(in.Reason)
		return care.Put(d, KeyKind, in.Key, &k)
	})
}

// move has a key follow its holder, who works at another place from now on.
func move() care.Action {
	return care.Do(act("signature.move", "签名证书随人调动", care.InCounty, care.System), func(d *care.Deed, in Named) error {
		k, _, err := care.Read(d, KeyKind, in.Key)
		if err != nil {
			return err
		}
		scopes, err := workplaces(d, k.Holder)
		if err != nil {
			return err
		}
		_, err = care.Write(d, KeyKind, protocol.Draft{Ref: KeyKind.Ref(in.Key), Scopes: scopes}, &k)
		return err
	})
}

func followHolder() care.Reaction {
	return care.Reaction{Name: "signing-move", Place: care.InCounty,
		On: []protocol.ActionName{"identity.edit-staff", "identity.advance-locum", "identity.join-node"},
		Do: func(r protocol.Reader, c protocol.Change) (due []care.Request, err error) {
			holder := c.About().ID
			if c.About().Kind == care.KindLocum {
				locum, _, err := care.Read(r, care.LocumKind, c.About().ID)
				if err != nil {
					return nil, err
				}
				holder = locum.Doctor
			}
			all, err := keysOf(r, holder)
			for _, k := range all {
				if k.Value.State != Ended && err == nil {
					due, err = requests(due, "signature.move", &Named{k.Ref.ID})
				}
			}
			return due, err
		}}
}

// leave ends the keys of who no longer works here.
func leave() care.Reaction {
	return care.Reaction{Name: "signing-leave", Place: care.InCounty, On: []protocol.ActionName{"identity.suspend-staff"},
		Do: func(r protocol.Reader, c protocol.Change) (due []care.Request, err error) {
			s, _, err := care.Read(r, care.StaffKind, c.About().ID)
			if err != nil || !s.Suspended {
				return nil, err
			}
			all, err := keysOf(r, c.About().ID)
			for _, k := range all {
				if k.Value.State != Ended && err == nil {
					due, err = requests(due, End, &Ending{Key: k.Ref.ID, Reason: "账号已停用"})
				}
			}
			return due, err
		}}
}

// publish is the leader's: the county's certificates and its list of ended ones.
func publish() care.Action {
	return care.Do(act(Publish, "公布签名证书名单", care.InCounty, care.System), func(d *care.Deed, in Issuer) error {
		now, err := ReadIssuer(d)
		if err != nil {
			return err
		}
		if in.Number != now.Number+1 { // two leaders publish no two lists of one number
			return protocol.Refuse("done-already", "已经有了")
		}
		in.At = d.Now()
		_, err = care.Write(d, IssuerKind, protocol.Draft{Ref: issuerRef, Scopes: []protocol.Scope{protocol.CatalogueScope}}, &in)
		return err
	})
}

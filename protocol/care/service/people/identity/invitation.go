package identity

import (
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/mask"
	"xiangyi/protocol/internal/merge"
)

// KindInvitation is the kind of Invitation.
const KindInvitation protocol.Kind = "proxy-invitation"

// Invitation is a resident's QR code for a relative. The relative answers it under their real name, and the resident
// then confirms that name. Only the confirmation grants anything, so a photographed code is worth nothing.
// ID: a keyed digest of the token.
type Invitation struct {
	Person   care.ID   `json:"person"`
	Token    string    `json:"token"`
	Relation string    `json:"relation"`
	Errands  []string  `json:"errands"`
	Lasts    string    `json:"lasts"`
	At       time.Time `json:"at"`

	Relative care.ID `json:"relative,omitempty"` // who answered; written in the county only
	Name     string  `json:"name,omitempty"`     // theirs, since their record need not be at the resident's station
	Known    string  `json:"known,omitempty"`    // their masked document number

	Closed time.Time     `json:"closed,omitzero"` // confirmed or cancelled
	Rest   protocol.Rest `json:",unknown"`
}

var (
	InvitationKind = care.Declare[Invitation](KindInvitation, protocol.ClassPersonal, protocol.RetainOperational,
		care.Kind{Subject: "person", Merge: mergeInvitations})
	InvitationsByPerson = InvitationKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
)

const (
	invitationPath = "/identity/me/invitation/" // before the record's ID
	invitedPath    = "/identity/invited/"       // on the phone, before the token

	invitationValidity = 7 * 24 * time.Hour // the longest outage that a station is built for
)

var dailyInvitations = care.Quota{
	Most:  10,
	Words: "24 小时内最多生成 %d 个二维码，请明天再试",
	Next:  helpersPath,
	Used:  care.Daily(KindInvitation),
}

func withInvitations(s care.Service) care.Service {
	s.Kinds = append(s.Kinds, InvitationKind.Kind())
	s.Actions = append(s.Actions, invite(), answerInvitation(), decideInvitation(), tellRelative())
	s.Views = append(s.Views, invitationView(), invitedView(), familyView())
	s.Reactions = append(s.Reactions, followRelations())
	s.Contributes = append(s.Contributes, care.ToDoList(invitationToDos), relationAuthority, invitationAuthority)
	s.Pages = append(s.Pages,
		care.Page{Path: invitationPath + "{invitation}", Channels: "kiosk", View: "identity.invitation",
			Template: "identity/invitation", Title: "请一位家人代办", Back: helpersPath, Live: []protocol.Kind{KindInvitation}},
		care.Page{Path: invitedPath + "{token}", Channels: "phone", View: "identity.invited",
			Template: "identity/invited", Title: "家人请您代办", Live: []protocol.Kind{KindInvitation}})
	return s
}

func invitationID(r protocol.Reader, token string) care.ID { return r.PersonID("invitation", token) }

func (v *Invitation) open(now time.Time) bool {
	return v.Person != "" && v.Closed.IsZero() && now.Sub(v.At) < invitationValidity
}

func (v *Invitation) terms() Entrusting {
	return Entrusting{Person: v.Person, Relation: v.Relation, Errands: v.Errands, Lasts: v.Lasts}
}

// and joins an answer in the county with a cancellation at the station.
func (v Invitation) and(o Invitation) Invitation {
	if o.Relative > v.Relative {
		v.Relative, v.Name, v.Known = o.Relative, o.Name, o.Known
	}
	if o.Closed.After(v.Closed) {
		v.Closed = o.Closed
	}
	return v
}

var mergeInvitations = merge.Decoded(func(x, y *Invitation) (*Invitation, bool) { return new(x.and(*y)), true })

func (v *Invitation) save(d *care.Deed) error {
	return care.Put(d, InvitationKind, invitationID(d, v.Token), v)
}

func invitationOver() *protocol.Refusal {
	return protocol.Refuse("invitation-over", "这个二维码已经用过、取消或过期了，请本人重新生成一个")
}

func proxyAction(name protocol.ActionName, title string) care.Action {
	return care.Action{Name: name, Title: title, Roles: []care.Role{care.Resident}, Purpose: care.ForIdentity, Lane: protocol.Administrative}
}

type inviteInput struct {
	Person   care.ID  `json:"person"`
	Relation string   `json:"relation"`
	Errands  []string `json:"errands"`
	Lasts    string   `json:"lasts"`
	Seed     string   `json:"seed"` // random hex, filled in by the host
}

// Subject implements care.Subjected.
func (in inviteInput) Subject() protocol.ID { return in.Person }

func invite() care.Action {
	a := proxyAction("identity.invite", "生成代办二维码")
	a.Assured = 2
	return care.Do(a, func(d *care.Deed, in inviteInput) error {
		v := Invitation{Person: in.Person, Relation: in.Relation, Errands: in.Errands, Lasts: in.Lasts, At: d.Now()}
		if err := v.terms().checkTerms(); err != nil {
			return err
		}
		if err := v.terms().heard(d, &care.Relation{Errands: v.terms().granted()}); err != nil {
			return err
		}
		if _, err := adult(d, in.Person); err != nil {
			return err
		}
		if err := needFreshSignIn(d, d.Actor, in.Person, v.terms().path()); err != nil {
			return err
		}
		if err := dailyInvitations.Check(d, in.Person); err != nil {
			return err
		}
		if len(in.Seed) < tokenLength || !care.ID(in.Seed).Valid() {
			return protocol.Refuse("salt-missing", "系统没有准备好，请重试")
		}
		v.Token = in.Seed[:tokenLength]
		if there, err := care.Exists(d, InvitationKind.Ref(invitationID(d, v.Token))); there || err != nil {
			return orElse(err, invitationOver())
		}
		return v.save(d)
	})
}

type invitationToken struct {
	Token string `json:"token"`
}

// mayAnswer returns the relative if they are another adult, registered under their real name.
func (v *Invitation) mayAnswer(r protocol.Reader, relative care.ID) (care.Person, error) {
	p, _, err := resident(r, relative)
	if err != nil {
		return p, err
	}
	self, err := care.SamePerson(r, relative, v.Person)
	switch {
	case err != nil:
	case !v.open(r.Now()) || v.Relative != "":
		err = invitationOver()
	case self:
		err = protocol.Refuse("helper-self", "这是您自己的二维码。请家人用他自己的手机号登录后再扫")
	case p.Document.Number == "":
		err = protocol.Refuse("not-identified", "代办人要先实名登记证件，请找村医办理")
	case p.Age(r.Now()) < adultAge:
		err = protocol.Refuse("guardian-young", "代办人要年满 18 岁")
	}
	return p, err
}

func answerInvitation() care.Action {
	a := proxyAction("identity.answer-invitation", "同意替家人代办")
	a.Place, a.Assured, a.Errand = care.InCounty, 1, care.ErrandSelf
	return care.Do(a, func(d *care.Deed, in invitationToken) error {
		id := invitationID(d, in.Token)
		if there, err := care.Exists(d, InvitationKind.Ref(id)); !there || err != nil {
			return orElse(err, invitationOver())
		}
		v, _, err := care.Read(d, InvitationKind, id)
		if err != nil {
			return err
		}
		p, err := v.mayAnswer(d, d.Actor.ID)
		if err != nil {
			return err
		}
		v.Relative, v.Name, v.Known = d.Actor.ID, p.Name, mask.IDNumber(p.Document.Number)
		return v.save(d)
	})
}

type invitationInput struct {
	Invitation care.ID `json:"invitation"`
	Confirmed  bool    `json:"confirmed,omitzero"` // else it is cancelled
}

func decideInvitation() care.Action {
	return care.Do(proxyAction("identity.decide-invitation", "确认或取消代办人"), func(d *care.Deed, in invitationInput) error {
		v, _, err := care.Read(d, InvitationKind, in.Invitation)
		if err != nil {
			return err
		}
		if err := d.Own(v.Person); err != nil {
			return err
		}
		if !v.open(d.Now()) || in.Confirmed && v.Relative == "" {
			return invitationOver().Offer(helpersPath)
		}
		if in.Confirmed {
			if err := needFreshSignIn(d, d.Actor, v.Person, invitationPath+string(in.Invitation)); err != nil {
				return err
			}
			if err := v.terms().grant(d, v.Relative, v.Known, mask.Call(v.Name)); err != nil {
				return err
			}
		}
		v.Closed = d.Now()
		return v.save(d)
	})
}

// relationNews is the input of identity.tell-relative.
type relationNews struct {
	Pair
	Event string `json:"event"` // the same for every run on one Change
	Ended bool   `json:"ended,omitzero"`
}

// followRelations tells a delegate from the county, since the resident's station need not hold their record.
func followRelations() care.Reaction {
	return care.Reaction{
		Name: "identity.tell-relative", Place: care.InCounty,
		On: []protocol.ActionName{"identity.entrust", "identity.decide-invitation", "identity.end-relation", "identity.review-change"},
		Do: func(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
			i := slices.IndexFunc(c.Writes, func(w protocol.Write) bool { return w.Ref.Kind == care.KindRelation })
			if i < 0 || r.Now().Sub(care.DateOfChange(&c, r.Now())) > invitationValidity { // after an upgrade, old Changes are no news
				return nil, nil
			}
			if counts, err := care.Counts(r, c.Writes[i].Ref, c.Rev(i)); !counts {
				return nil, err
			}
			var rel care.Relation
			if err := c.Writes[i].Decode(&rel); err != nil || rel.Guards() {
				return nil, err
			}
			if registered, err := care.Exists(r, care.ResidentKind.Ref(rel.Guardian)); !registered || err != nil {
				return nil, err
			}
			news := relationNews{Pair{rel.Guardian, rel.Ward}, strconv.FormatUint(uint64(c.HLC), 36), !rel.Ended.IsZero()}
			return []care.Request{request(care.Machine("identity"), "identity.tell-relative", &news, "")}, nil
		},
	}
}

func tellRelative() care.Action {
	return care.Do(phoneAction("identity.tell-relative", "通知代办人"), notifyRelative)
}

func notifyRelative(d *care.Deed, in relationNews) error {
	text := "有家人请您代办看病的事，请在手机上查看。"
	if in.Ended {
		text = "有家人不再请您代办看病的事。"
	}
	return care.Notify(d, care.Notice{
		Person: in.Guardian, About: care.ResidentKind.Ref(in.Guardian), Reason: "proxy-" + in.Event,
		Text: text, Path: "/identity/wards", Routine: true,
	})
}

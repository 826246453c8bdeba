package identity

import (
	"context"
	"errors"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/pinyin"
	"xiangyi/protocol/internal/merge"
)

// Handover continues a task on a resident's phone. Its token signs in once, within five minutes. After that it only
// leads the same resident to the task, which covers a code that was shown while the station was offline.
// ID: a keyed digest of the token.
type Handover struct {
	Person    care.ID       `json:"person"`
	For       care.ID       `json:"for,omitempty"` // whom they were acting for
	Token     string        `json:"token"`
	Path      string        `json:"path"`
	File      bool          `json:"file,omitzero"` // Path is a download
	App       string        `json:"app,omitempty"` // the host app that verified the resident; empty: a kiosk
	Assurance uint8         `json:"assurance"`
	Mark      care.ID       `json:"mark"`           // the way-in mark when it was made
	Wrong     int           `json:"wrong,omitzero"` // tries spent; a sign-out at the kiosk spends them all
	Used      bool          `json:"used,omitzero"`
	At        time.Time     `json:"at"`
	Rest      protocol.Rest `json:",unknown"`
}

var (
	HandoverKind = care.Declare[Handover](KindHandover, protocol.ClassSensitive, protocol.RetainOperational,
		care.Kind{Subject: "person", Merge: mergeHandovers})
	AllHandovers = HandoverKind.Index(protocol.Index{Name: "all", Time: "at"})
)

// Paths of a hand-over, and the action that starts one at a kiosk.
const (
	HandoverPagePath = "/identity/handover/" // at the kiosk, before the record's ID
	HandoverLinkPath = "/h/"                 // on the phone, before the token

	HandOver protocol.ActionName = "identity.hand-over"
	// EndHandovers takes a SignedOut. A kiosk runs it when a session ends.
	EndHandovers protocol.ActionName = "identity.end-hand-overs"
)

const (
	handoverSignIn   = 5 * time.Minute
	handoverValidity = 14 * 24 * time.Hour // twice the longest outage that a station is built for
	handoverSkew     = 2 * time.Minute     // how far a station's clock may be ahead
	handoverTries    = 3
	tokenLength      = 32 // hex digits
	maxHandoverPath  = 1024
)

func handoverID(r protocol.Reader, token string) care.ID {
	return r.PersonID("handover", token)
}

func (h *Handover) signsIn(r protocol.Reader) (bool, error) {
	age := r.Now().Sub(h.At)
	if h.Used || h.Wrong >= handoverTries || age < -handoverSkew || age >= handoverSignIn {
		return false, nil
	}
	mark, err := care.WayInNow(r, h.Person)
	return mark == h.Mark, err
}

// and is the cautious reading of two revisions, such as a sign-out at the station and a wrong try in the county.
func (h Handover) and(o Handover) Handover {
	h.Used, h.Wrong = h.Used || o.Used, max(h.Wrong, o.Wrong)
	return h
}

var mergeHandovers = merge.Decoded(func(x, y *Handover) (*Handover, bool) { return new(x.and(*y)), true })

func handoverOver() *protocol.Refusal {
	return protocol.Refuse("handover-over", "这个链接已经用过或过期了，请重新登录").Offer("/identity/signin")
}

func putHandover(d *care.Deed, h *Handover) (err error) {
	ref := HandoverKind.Ref(handoverID(d, h.Token))
	if there, err := care.Exists(d, ref); err != nil || there {
		return orElse(err, handoverOver())
	}
	if h.Mark, err = care.WayInNow(d, h.Person); err != nil {
		return err
	}
	if len(h.Path) > maxHandoverPath {
		h.Path = "/"
	}
	h.Path, h.At = screen.SafeBack(h.Path), d.Now()
	return care.Put(d, HandoverKind, ref.ID, h)
}

// HandoverRequest is the input of HandOver.
type HandoverRequest struct {
	Path string `json:"path"`
	File bool   `json:"file,omitzero"`
	Seed string `json:"seed"` // random hex, filled in by the host
}

// handOver uses the administrative lane so that it does not overtake the saved report that it points to.
func handOver() care.Action {
	return care.Do(care.Action{
		Name: HandOver, Title: "在手机上继续", Roles: []care.Role{care.Resident}, Errand: care.ErrandAny,
		Purpose: care.ForIdentity, Lane: protocol.Administrative, Place: care.AtStation,
	}, func(d *care.Deed, in HandoverRequest) error {
		if county, err := offered(d); err != nil || county.Phone == "" {
			return orElse(err, NoPhoneChannel())
		}
		if len(in.Seed) < tokenLength || !care.ID(in.Seed).Valid() {
			return protocol.Refuse("salt-missing", "系统没有准备好，请重试")
		}
		return putHandover(d, &Handover{Person: d.Actor.ID, For: d.Actor.For, Assurance: max(1, d.Actor.Assurance),
			Token: in.Seed[:tokenLength], Path: in.Path, File: in.File})
	})
}

// SignedOut is the input of EndHandovers. Without a person, every code that this station made ends.
type SignedOut struct {
	Person care.ID `json:"person,omitempty"`
}

// endHandovers keeps the codes that were left unused from signing in. They still lead to their page after a sign-in.
func endHandovers() care.Action {
	a := phoneAction(EndHandovers, "停用没有扫的二维码")
	a.Place = care.AtStation
	return care.Do(a, func(d *care.Deed, in SignedOut) error {
		q := AllHandovers.Since(d.Now().Add(-handoverSignIn - handoverSkew)).NewestFirst()
		recent, err := care.All(d, HandoverKind, q)
		if err != nil {
			return err
		}
		ended := 0
		for _, f := range recent {
			h := f.Value
			mine := h.Person == in.Person || in.Person == "" && f.Head().Rev.Site == d.Site()
			if !mine || h.App != "" || h.Used || h.Wrong >= handoverTries || ended == protocol.MaxWrites {
				continue
			}
			h.Wrong, ended = handoverTries, ended+1
			if err := care.Put(d, HandoverKind, f.Ref.ID, &h); err != nil {
				return err
			}
		}
		return nil
	})
}

// NoPhoneChannel is what a kiosk says in place of a download when the county serves no phones.
func NoPhoneChannel() *protocol.Refusal {
	return protocol.Refuse("no-phone-channel", "本县还没有开通手机服务。自助机是大家共用的，不能保存文件；请打印，或请村医帮忙")
}

// AppIdentity is a resident as a trusted host app has verified them.
type AppIdentity struct {
	App      string `json:"app"`
	Token    string `json:"token"` // the same for the same assertion, so that a replay is refused
	Name     string `json:"name"`
	Type     string `json:"type"` // CV02.01.101
	Document string `json:"document"`
	Path     string `json:"path"`
}

// needApprovedApp is care.MayGive in a resident's words. The supervisor learns the reason from the partner's task.
func needApprovedApp(r protocol.Reader, issuer string) error {
	err := care.MayGive(r, care.AppPartner(issuer))
	if care.IsRefusal(err) {
		return protocol.Refuse("app-not-approved", "县里还没有开通或已经停用这个应用。请换一种方式登录").Offer("/identity/signin")
	}
	return err
}

func handOverFromApp() care.Action {
	return care.Do(phoneAction("identity.hand-over-app", "从其他应用登录"), func(d *care.Deed, in AppIdentity) error {
		if err := needApprovedApp(d, in.App); err != nil {
			return err
		}
		unknown := protocol.Refuse("not-registered", "没有找到您的登记。请先带身份证到村卫生站登记；未满 14 岁的孩子由监护人办理")
		doc, err := care.ReadDocument(in.Type, in.Document, d.Now())
		if err != nil {
			return unknown
		}
		holder, _, err := care.RecordOfDocument(d, doc)
		if err != nil {
			return err
		}
		person, err := care.Main(d, holder)
		if err != nil {
			return err
		}
		p, err := care.ReadOrNone(d, care.ResidentKind, person)
		if err != nil || p.Name == "" || pinyin.Normal(p.Name) != pinyin.Normal(in.Name) || p.Child(d.Now()) {
			return orElse(err, unknown)
		}
		return putHandover(d, &Handover{Person: person, App: in.App, Assurance: 2, Token: in.Token, Path: in.Path})
	})
}

// HandOverFromApp makes the one-time link for a host app's user.
func HandOverFromApp(ctx context.Context, door Door, in AppIdentity) error {
	_, err := run(ctx, door, hostFor(in.App), "identity.hand-over-app", in)
	return err
}

// hostFor is the actor of a hand-over's steps.
func hostFor(app string) protocol.Actor {
	if app == "" {
		return phoneHost
	}
	return host(care.AppActor(app), care.PhoneTerminal)
}

type handoverClaim struct {
	Token string `json:"token"`
	Proof string `json:"proof,omitzero"`
}

func (h *Handover) method() protocol.Method {
	if h.App != "" {
		return MethodHostApp
	}
	return MethodHandover
}

// claimHandover tells its outcome by its first write, like tryPhoneCode.
func claimHandover() care.Action {
	return care.Do(phoneAction("identity.claim-handover", "扫码登录"), func(d *care.Deed, in handoverClaim) error {
		id := handoverID(d, in.Token)
		h, _, err := care.Read(d, HandoverKind, id)
		if errors.Is(err, protocol.ErrNotFound) {
			return handoverOver()
		}
		if err != nil {
			return err
		}
		if ok, err := h.signsIn(d); !ok || err != nil {
			return orElse(err, handoverOver())
		}
		if h.App != "" {
			if err := needApprovedApp(d, h.App); err != nil {
				return err
			}
		}
		p, _, err := resident(d, h.Person)
		if err != nil {
			return err
		}
		if h.Used = h.App != "" || proves(&p, in.Proof); !h.Used {
			h.Wrong++
		} else if err := signInOnPhone(d, h.Person, h.method()); err != nil {
			return err
		}
		return care.Put(d, HandoverKind, id, &h)
	})
}

// HandoverState is what the county knows of a token.
type HandoverState struct {
	Handover
	Known   bool // false until the station's record arrives, and for a token that nobody made
	SignsIn bool
}

func handoverStateView() care.View {
	return care.Show(care.View{
		Name: "identity.handover-state", Roles: []care.Role{care.System}, Purpose: care.ForIdentity, Place: care.InCounty,
	}, func(l *care.Look, in handoverClaim) (HandoverState, error) {
		h, _, err := care.Read(l, HandoverKind, handoverID(l, in.Token))
		if errors.Is(err, protocol.ErrNotFound) {
			return HandoverState{}, nil
		}
		if err != nil || l.Now().Sub(h.At) > handoverValidity {
			return HandoverState{}, orElse(err, handoverOver())
		}
		ok, err := h.signsIn(l)
		return HandoverState{h, true, ok}, err
	})
}

// FindHandover looks a token up without using it.
func FindHandover(ctx context.Context, door Door, token string) (HandoverState, error) {
	if len(token) != tokenLength || !care.ID(token).Valid() {
		return HandoverState{}, protocol.ErrNotFound
	}
	return look[HandoverState](ctx, door, phoneHost, "identity.handover-state", handoverClaim{Token: token})
}

// ByHandover uses a hand-over up and signs its resident in. A kiosk's code gives a weak session: whoever finds the
// kiosk unattended can make a code and read the proof off its pages.
func ByHandover(ctx context.Context, door Door, h *Handover, proof string) (Session, error) {
	if err := checkProof(proof); err != nil && h.App == "" {
		return Session{}, err
	}
	answer, err := run(ctx, door, hostFor(h.App), "identity.claim-handover", handoverClaim{h.Token, proof})
	if err != nil || answer.About.Kind != care.KindSignIn {
		return Session{}, orElse(err, protocol.Refuse("proof-wrong", "这 4 位不对。请填在自助机上登录的那个人的").OnField(ProofField))
	}
	who := protocol.Actor{ID: answer.About.ID, Method: h.method(), Assurance: h.Assurance}
	if h.App == "" {
		who.Assurance = 1
	}
	return openPhone(ctx, door, who)
}

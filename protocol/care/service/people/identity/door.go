package identity

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/mask"
)

// Door is what these calls need of care.Engine.
type Door interface {
	Do(ctx context.Context, r care.Request) (care.Answer, error)
	Show(ctx context.Context, r care.Request) (any, error)
}

// Session is what a host keeps of somebody who is signed in. It holds no
// personal data but a masked name.
type Session struct {
	Actor    protocol.Actor
	Who      string        // 王*, for the corner of the screen
	Elder    bool          // start the simple mode, unless the person chose already
	Consent  bool          // the basic consent stands; without it lead to /identity/consent
	First    bool          // staff: the password must be changed, at /identity/password
	Enrolled bool          // staff: the account has a second factor
	Roles    []care.Role   // staff: all of theirs
	Errands  []care.Errand // who acts for a grown person: what they were asked to see to
	Policy   Policy
}

// ByCard signs in who put a card on the reader of a terminal.
func ByCard(ctx context.Context, door Door, terminal care.ID, card Card) (Session, error) {
	answer, err := run(ctx, door, host("card-reader", terminal), "identity.card", card)
	if err != nil {
		return Session{}, err
	}
	if answer.About.Kind == KindCardCheck {
		return Session{}, askTheDoctor()
	}
	return open(ctx, door, protocol.Actor{ID: answer.About.ID, Role: care.Resident, Method: care.ByCard, Assurance: 2, Terminal: terminal})
}

// ByPIN signs in a resident by telephone and PIN.
func ByPIN(ctx context.Context, door Door, terminal care.ID, phone, pin string) (Session, error) {
	claim := Claim{Name: phone, Text: pin}
	v, err := try(ctx, door, terminal, claim)
	if err != nil {
		return Session{}, err
	}
	if _, err := run(ctx, door, host("door", terminal), "identity.signin", Entered{Holder: v.Holder, Role: care.Resident}); err != nil {
		return Session{}, err
	}
	return open(ctx, door, protocol.Actor{ID: v.Holder, Role: care.Resident, Method: care.ByPassword, Assurance: 2, Terminal: terminal, Under: v.Under})
}

// ByBoth signs in staff by password, and by the code or PIN if the claim has one. An account of the hospital's that its
// provider has proven stands in for name and password, and for nothing else.
func ByBoth(ctx context.Context, door Door, terminal care.ID, claim Claim, role care.Role) (Session, error) {
	claim.Staff = true
	v, err := try(ctx, door, terminal, claim)
	if err != nil {
		return Session{}, err
	}
	who := protocol.Actor{ID: v.Holder, Role: cmp.Or(role, v.Roles[0]), Method: care.ByPassword, Terminal: terminal}
	if claim.Account.given() {
		who.Method = care.ByAccount
	}
	return enterStaff(ctx, door, who, v)
}

// AddFactor raises a staff session to two factors.
func AddFactor(ctx context.Context, door Door, who protocol.Actor, code string, signed Signed) (Session, error) {
	// The view refuses a session that is over, as after a change of password, before it can use up a code or a try.
	if _, err := look[FactorPage](ctx, door, who, "identity.factor-form", Return{}); err != nil {
		return Session{}, err
	}
	v, err := try(ctx, door, who.Terminal, Claim{Staff: true, Holder: who.ID, Code: code, Signed: signed})
	if err != nil {
		return Session{}, err
	}
	if v.Proof == (proof{}) {
		return Session{}, CodeMissing()
	}
	return enterStaff(ctx, door, who, v)
}

// CodeMissing asks for the code of an account that has one.
func CodeMissing() *protocol.Refusal {
	return protocol.Refuse("code-missing", "请再输入手机上的动态口令").OnField("code")
}

// enterStaff records a good check, and opens the session.
func enterStaff(ctx context.Context, door Door, who protocol.Actor, v Verdict) (Session, error) {
	in := Entered{Holder: who.ID, Staff: true, Role: who.Role, Proof: v.Proof, Method: who.Method}
	if _, err := run(ctx, door, host("door", who.Terminal), "identity.signin", in); err != nil {
		return Session{}, err
	}
	who.Assurance, who.Under = 2, v.Under
	if v.Proof != (proof{}) {
		who.Assurance = care.TwoFactors
	}
	s, err := open(ctx, door, who)
	s.First, s.Enrolled = v.First, v.Enrolled
	return s, err
}

// ByDoctor opens a terminal for whom the village doctor vouched. Without such a
// wish it is a refusal "not-requested".
func ByDoctor(ctx context.Context, door Door, terminal care.ID) (Session, error) {
	answer, err := run(ctx, door, host("door", terminal), "identity.open-kiosk", AtTerminal{terminal})
	if err != nil {
		return Session{}, err
	}
	return open(ctx, door, protocol.Actor{ID: answer.About.ID, Role: care.Resident, Method: care.ByDoctor, Assurance: 1, Terminal: terminal})
}

// ActFor turns somebody's session to whom they act for, or with an empty ward back.
func ActFor(ctx context.Context, door Door, actor protocol.Actor, ward care.ID) (Session, error) {
	actor.For = "" // it is their own wish, whomever they acted for before
	answer, err := run(ctx, door, actor, "identity.act-for", OnBehalf{ward})
	if err != nil {
		return Session{}, err
	}
	if answer.About.ID != actor.ID {
		actor.For = answer.About.ID
	}
	return open(ctx, door, actor)
}

// State is what a terminal's host looks at beside every page.
func State(ctx context.Context, door Door, terminal care.ID) (TerminalState, error) {
	return look[TerminalState](ctx, door, host("door", terminal), "identity.terminal", AtTerminal{terminal})
}

// try checks a claim and counts a wrong one.
func try(ctx context.Context, door Door, terminal care.ID, claim Claim) (Verdict, error) {
	v, err := look[Verdict](ctx, door, host("door", terminal), "identity.check", claim)
	if err != nil || v.OK {
		return v, err
	}
	wrong := Failed{Staff: claim.Staff, Name: claim.Name, Account: claim.Account, Holder: claim.Holder, Factor: v.WrongFactor != nil}
	_, err = run(ctx, door, host("door", terminal), "identity.failed", wrong)
	if _, refused := protocol.AsRefusal(err); err != nil && !refused {
		return v, err
	}
	// The count just made may have locked it: say so now, not at the next try.
	locks := Claim{Staff: claim.Staff, Name: claim.Name, Account: claim.Account, Holder: claim.Holder}
	if again, err := look[Verdict](ctx, door, host("door", terminal), "identity.check", locks); err == nil {
		v.Locked = max(v.Locked, again.Locked)
	}
	if v.Locked > 0 {
		if claim.Staff {
			return v, locked(v.Locked)
		}
		return v, protocol.Refuse("locked", "输错次数太多，请 %d 分钟后再试，或换一种方式登录，或请村医帮忙", minutes(v.Locked)).Offer("/identity/signin")
	}
	if v.WrongFactor != nil {
		return v, v.WrongFactor
	}
	if claim.Account.given() {
		return v, protocol.Refuse("not-bound", "这个医院账号尚未绑定可以使用的工作人员账号。请把账号编号 %s 告诉系统管理员，或用登录名和密码登录",
			claim.Account.Subject).Offer("/identity/signin")
	}
	if claim.Staff {
		return v, protocol.Refuse("wrong-password", "登录名或密码有误，请再试一次").OnField("password")
	}
	return v, protocol.Refuse("wrong-password", "手机号或密码不对，请再试一次；忘了密码可以换一种方式登录，或请村医帮忙").OnField("pin")
}

func minutes(d time.Duration) int { return int(math.Ceil(d.Minutes())) }

// locked is what staff are told whose account wrong tries closed for a while.
func locked(wait time.Duration) *protocol.Refusal {
	return protocol.Refuse("locked", "输错次数太多，请 %d 分钟后再试，或请管理员解锁", minutes(wait))
}

// open fills a session in.
func open(ctx context.Context, door Door, actor protocol.Actor) (Session, error) {
	facts, err := look[Facts](ctx, door, host("door", actor.Terminal), "identity.session", Holder{ID: care.Self(actor), Role: actor.Role, By: actor.ID})
	if err != nil {
		return Session{}, err
	}
	return Session{Actor: actor, Who: facts.Who, Elder: facts.Elder, Consent: facts.Consent, Roles: facts.Roles, Errands: facts.Errands,
		Policy: PolicyFor(actor.Role, facts.Elder)}, nil
}

// Holder names somebody who signed in.
type Holder struct {
	ID   care.ID   `json:"id"`
	Role care.Role `json:"role"`
	By   care.ID   `json:"by,omitempty"` // who acts for them
}

// Facts is what a host must know of them.
type Facts struct {
	Who     string
	Elder   bool
	Consent bool
	Roles   []care.Role
	Errands []care.Errand
	Since   time.Time // of the last sign-in
}

func session() care.View {
	return care.Show(care.View{
		Name: "identity.session", Roles: []care.Role{care.System}, Purpose: care.ForIdentity,
	}, func(l *care.Look, in Holder) (Facts, error) {
		s, _, err := care.Read(l, care.SignInKind, in.ID)
		if err != nil && !errors.Is(err, protocol.ErrNotFound) { // another node may not have it yet
			return Facts{}, err
		}
		out := Facts{Since: s.At}
		if in.Role != care.Resident {
			m, _, err := care.Read(l, care.StaffKind, in.ID)
			if err != nil {
				return out, err
			}
			out.Who, out.Consent = m.Name, true
			out.Roles, err = care.RolesHere(l, in.ID, m.Roles)
			return out, err
		}
		p, _, err := care.Read(l, care.ResidentKind, in.ID)
		if err != nil {
			return out, err
		}
		out.Who, out.Elder = mask.Call(p.Name), StartsElder(&p, l.Now())
		if out.Errands, err = errandsOf(l, in.By, in.ID); err != nil {
			return out, err
		}
		out.Consent, err = care.Consented(l, in.ID, care.ConsentBasic)
		return out, err
	})
}

func host(part, terminal care.ID) protocol.Actor {
	a := care.Machine(part)
	a.Terminal = terminal
	return a
}

func run(ctx context.Context, door Door, who protocol.Actor, name protocol.ActionName, in any) (care.Answer, error) {
	raw, err := protocol.Encode(in)
	if err != nil {
		return care.Answer{}, err
	}
	return door.Do(ctx, care.Request{Actor: who, Name: name, Input: raw})
}

func look[Out any](ctx context.Context, door Door, who protocol.Actor, name protocol.ActionName, in any) (Out, error) {
	var out Out
	raw, err := protocol.Encode(in)
	if err != nil {
		return out, err
	}
	seen, err := door.Show(ctx, care.Request{Actor: who, Name: name, Input: raw})
	if err != nil {
		return out, err
	}
	out, ok := seen.(Out)
	if !ok {
		return out, fmt.Errorf("%s: shows a %T", name, seen)
	}
	return out, nil
}

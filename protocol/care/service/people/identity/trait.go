package identity

import (
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/internal/merge"
)

// Senses is what a terminal can know people by, beside cards and passwords. ID:
// the terminal. Without an instrument there is no such record, and nobody is
// offered one.
type Senses struct {
	Methods []string      `json:"methods"`
	At      time.Time     `json:"at"`
	Rest    protocol.Rest `json:",unknown"`
}

var SensesKind = care.Declare[Senses](KindSenses, protocol.ClassInternal, protocol.RetainOperational,
	care.Kind{Merge: merge.Latest("at")})

// TraitState is how far an instrument has come with somebody.
type TraitState string

// The states. A place is free again when its trait is gone.
const (
	TraitWanted  TraitState = "wanted"  // the instrument is to look
	TraitKnown   TraitState = "known"   // it opens the door
	TraitFailed  TraitState = "failed"  // nothing is kept
	TraitLeaving TraitState = "leaving" // the instrument is to forget
	TraitGone    TraitState = "gone"    // it has
)

// Trait says at which place an instrument keeps somebody's finger or face. What
// that looks like is in the instrument alone. ID: person.terminal.method.
type Trait struct {
	Person   care.ID         `json:"person"`
	Method   protocol.Method `json:"method"`
	Terminal care.ID         `json:"terminal"`
	Place    int             `json:"place"`
	State    TraitState      `json:"state"`
	Why      protocol.Code   `json:"why,omitzero"` // of a failure
	At       time.Time       `json:"at"`
	Rest     protocol.Rest   `json:",unknown"`
}

var (
	TraitKind = care.Declare[Trait](KindTrait, protocol.ClassSensitive, protocol.RetainOperational,
		care.Kind{Subject: "person", Merge: merge.Latest("at"), Stands: true})
	TraitsByTerminal = TraitKind.Index(protocol.Index{Name: "terminal", Fields: []string{"terminal"}, Time: "at"})
	TraitsByPerson   = TraitKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
)

// traitConsents are the ways to be known by one's body, each with its own consent.
var traitConsents = map[protocol.Method]care.ConsentPurpose{care.ByFinger: care.ConsentFinger, care.ByFace: care.ConsentFace}

const (
	mostPlaces = 999             // an instrument with fewer says when it is full
	wantedFor  = 2 * time.Minute // somebody stands before an instrument
)

func traitID(person, terminal care.ID, m protocol.Method) care.ID {
	return person + "." + terminal + "." + care.ID(m)
}

// sensesAt lists what a terminal can know people by.
func sensesAt(r protocol.Reader, terminal care.ID) ([]protocol.Method, error) {
	if terminal == "" {
		return nil, nil
	}
	s, err := care.ReadOrNone(r, SensesKind, terminal)
	var out []protocol.Method
	for _, m := range s.Methods {
		if _, ours := traitConsents[protocol.Method(m)]; ours {
			out = append(out, protocol.Method(m))
		}
	}
	return out, err
}

// Sensing is the input of identity.sense.
type Sensing struct {
	Terminal care.ID  `json:"terminal"`
	Methods  []string `json:"methods,omitempty"`
}

// sense puts on record what a terminal's instruments can do. An instrument that
// was taken away is offered no more.
func sense() care.Action {
	return care.Do(care.Action{
		Name: "identity.sense", Title: "登记识别仪器", Roles: []care.Role{care.System},
		Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.AtStation,
	}, func(d *care.Deed, in Sensing) error {
		was, _, err := care.Read(d, SensesKind, in.Terminal)
		if err != nil && (!errors.Is(err, protocol.ErrNotFound) || len(in.Methods) == 0) {
			return ignoreMissing(err)
		}
		if slices.Equal(was.Methods, in.Methods) {
			return nil
		}
		draft := protocol.Draft{Ref: SensesKind.Ref(in.Terminal), Scopes: []protocol.Scope{protocol.SiteScope(d.Site())}}
		_, err = care.Write(d, SensesKind, draft, &Senses{Methods: in.Methods, At: d.Now(), Rest: was.Rest})
		return err
	})
}

func ignoreMissing(err error) error {
	if errors.Is(err, protocol.ErrNotFound) {
		return nil
	}
	return err
}

// OwnTrait names one of somebody's ways to be known.
type OwnTrait struct {
	Person care.ID         `json:"person"`
	Method protocol.Method `json:"method"`
}

// Subject implements care.Subjected.
func (in OwnTrait) Subject() protocol.ID { return in.Person }

// Check implements care.Checked.
func (in OwnTrait) Check() error {
	if traitConsents[in.Method] == "" {
		return protocol.Refuse("no-such-way", "没有这种登录方式").Offer("/identity/me/traits")
	}
	return nil
}

// enrolTrait asks the terminal's instrument to look at who stands there. Like a
// PIN it is set by the person alone, minutes after a card or a password: a screen
// that was left open must not learn somebody else's finger.
func enrolTrait() care.Action {
	return care.Do(care.Action{
		Name: "identity.enrol-trait", Title: "录入指纹或人脸", Roles: []care.Role{care.Resident}, Assured: 2,
		Purpose: care.ForIdentity, Lane: protocol.Administrative, Place: care.AtStation, Asks: care.AsksBody,
	}, func(d *care.Deed, in OwnTrait) error {
		if err := mayEnrol(d, in); err != nil {
			return err
		}
		ref := TraitKind.Ref(traitID(in.Person, d.Actor.Terminal, in.Method))
		was, _, err := care.Read(d, TraitKind, ref.ID)
		if err != nil && !errors.Is(err, protocol.ErrNotFound) {
			return err
		}
		if was.State == TraitKnown || was.State == TraitLeaving {
			return protocol.Refuse("already-known", "已经录入过了。想重新录入，请先删除").Offer("/identity/me/traits")
		}
		place, err := freePlace(d, d.Actor.Terminal, in.Method, ref.ID)
		if err != nil {
			return err
		}
		return putTrait(d, ref, &Trait{Person: in.Person, Method: in.Method, Terminal: d.Actor.Terminal, Place: place, State: TraitWanted, Rest: was.Rest})
	})
}

func mayEnrol(d *care.Deed, in OwnTrait) error {
	senses, err := sensesAt(d, d.Actor.Terminal)
	if err != nil {
		return err
	}
	p, _, err := resident(d, in.Person)
	if err != nil {
		return err
	}
	switch {
	case !slices.Contains(senses, in.Method):
		return protocol.Refuse("no-instrument", "这台机器没有这种仪器，请用身份证或密码登录").Offer("/identity/me")
	case in.Person != d.Actor.ID:
		return protocol.Refuse("own-trait", "只能录入本人的")
	case p.Child(d.Now()):
		return protocol.Refuse("too-young", "未满 14 岁不录入指纹和人脸，请家长登录后帮忙办理").Offer("/identity/me")
	}
	if err := justSignedIn(d, "/identity/me/traits"); err != nil {
		return err
	}
	given, err := care.Consented(d, in.Person, traitConsents[in.Method])
	if err == nil && !given {
		err = protocol.Refuse("no-consent", "请先看告知书，同意以后再录入").Offer(consentPath(in.Method))
	}
	return err
}

func consentPath(m protocol.Method) string {
	return "/identity/consent/" + string(traitConsents[m]) + "?back=/identity/me/traits"
}

// freePlace is the first place of an instrument that is nobody's, or was this
// trait's before.
func freePlace(r protocol.Reader, terminal care.ID, m protocol.Method, own care.ID) (int, error) {
	all, err := traitsAt(r, terminal)
	taken := map[int]bool{}
	for _, f := range all {
		if t := f.Value; t.Method == m && t.State != TraitGone && t.State != TraitFailed && f.Ref.ID != own {
			taken[t.Place] = true
		}
	}
	for place := 1; place <= mostPlaces; place++ {
		if !taken[place] {
			return place, err
		}
	}
	return 0, errors.Join(err, protocol.Refuse("instrument-full", "这台仪器已经录满了，请用身份证或密码登录，或告诉村医").Offer("/identity/me"))
}

func traitsAt(r protocol.Reader, terminal care.ID) ([]care.Found[Trait], error) {
	return care.All(r, TraitKind, TraitsByTerminal.For(terminal))
}

// putTrait writes a trait. It stays at the station of its instrument, also when
// the person's record has left it: only there can the place be emptied.
func putTrait(d *care.Deed, ref protocol.Ref, t *Trait) error {
	t.At = d.Now()
	draft := protocol.Draft{Ref: ref, Subject: t.Person, Scopes: []protocol.Scope{protocol.SiteScope(d.Site())}}
	_, err := care.Write(d, TraitKind, draft, t)
	return err
}

// dropTrait takes a way in away, wherever it was set. The person and the doctor
// can; the instrument empties its place as soon as it can be reached.
func dropTrait() care.Action {
	return care.Do(care.Action{
		Name: "identity.drop-trait", Title: "删除指纹或人脸", Roles: care.Roles(care.Resident, care.Doctor),
		Purpose: care.ForIdentity, Lane: protocol.Administrative,
	}, func(d *care.Deed, in OwnTrait) error {
		if err := care.NeedStrongSignIn(d.Actor); err != nil {
			return err
		}
		all, err := care.All(d, TraitKind, TraitsByPerson.For(in.Person))
		if err != nil {
			return err
		}
		any := false
		for _, f := range all {
			t := f.Value
			if t.Method != in.Method || t.State != TraitKnown && t.State != TraitWanted {
				continue
			}
			any, t.State = true, TraitLeaving
			t.At = d.Now()
			if _, err := care.Write(d, TraitKind, protocol.Draft{Ref: f.Ref}, &t); err != nil {
				return err
			}
		}
		if !any {
			return protocol.Refuse("not-known", "还没有录入过").Offer("/identity/me/traits")
		}
		return nil
	})
}

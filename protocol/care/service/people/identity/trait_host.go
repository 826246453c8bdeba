package identity

import (
	"context"
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Errand is what an instrument has to do: look at somebody and keep them at a
// place, or empty the place.
type Errand struct {
	Trait  care.ID
	Method protocol.Method
	Place  int
	Forget bool
}

// Errands lists what a terminal's instruments have to do.
func Errands(ctx context.Context, door Door, terminal care.ID) ([]Errand, error) {
	return look[[]Errand](ctx, door, host("recogniser", terminal), "identity.trait-errands", AtTerminal{terminal})
}

// traitErrands: who took the consent back, or whose record the county erased, is
// forgotten too. A wish that nobody took up in time is none any more.
func traitErrands() care.View {
	return care.Show(care.View{
		Name: "identity.trait-errands", Roles: []care.Role{care.System}, Purpose: care.ForIdentity, Place: care.AtStation,
	}, func(l *care.Look, in AtTerminal) ([]Errand, error) {
		all, err := traitsAt(l, in.Terminal)
		if err != nil {
			return nil, err
		}
		var out []Errand
		for _, f := range all {
			t := f.Value
			if t.State == TraitGone || t.State == TraitFailed {
				continue
			}
			given, err := care.Consented(l, t.Person, traitConsents[t.Method])
			if err != nil {
				return nil, err
			}
			age := l.Now().Sub(t.At)
			forget := t.State == TraitLeaving || !given || t.State == TraitWanted && (age < 0 || age > wantedFor)
			if forget || t.State == TraitWanted {
				out = append(out, Errand{f.Ref.ID, t.Method, t.Place, forget})
			}
		}
		return out, nil
	})
}

// TraitDone is what came of an errand.
type TraitDone struct {
	Trait care.ID       `json:"trait"`
	Why   protocol.Code `json:"why,omitzero"` // nothing is kept: known, unclear, nobody, trouble
}

// Done tells what came of an errand; why is empty when it was done.
func (e Errand) Done(ctx context.Context, door Door, terminal care.ID, why protocol.Code) error {
	name := protocol.ActionName("identity.trait-kept")
	if e.Forget {
		name = "identity.trait-gone"
	}
	_, err := run(ctx, door, host("recogniser", terminal), name, TraitDone{e.Trait, why})
	return err
}

// traitKept ends a look at somebody. Who took the wish back meanwhile is
// forgotten by the next errand.
func traitKept() care.Action {
	return care.Do(care.Action{
		Name: "identity.trait-kept", Title: "仪器录入完成", Roles: []care.Role{care.System},
		Purpose: care.ForIdentity, Lane: protocol.Administrative, Place: care.AtStation,
	}, func(d *care.Deed, in TraitDone) error {
		return turnTrait(d, in, func(t *Trait) {
			if t.State != TraitWanted {
				return
			}
			if t.State, t.Why = TraitKnown, in.Why; in.Why != "" {
				t.State = TraitFailed
			}
		})
	})
}

// traitGone says that a place is empty.
func traitGone() care.Action {
	return care.Do(care.Action{
		Name: "identity.trait-gone", Title: "仪器删除完成", Roles: []care.Role{care.System},
		Purpose: care.ForIdentity, Lane: protocol.Administrative, Place: care.AtStation,
	}, func(d *care.Deed, in TraitDone) error {
		return turnTrait(d, in, func(t *Trait) { t.State = TraitGone })
	})
}

func turnTrait(d *care.Deed, in TraitDone, turn func(*Trait)) error {
	ref := TraitKind.Ref(in.Trait)
	t, _, err := care.Read(d, TraitKind, ref.ID)
	if err != nil {
		return err
	}
	was := t.State
	if turn(&t); t.State == was {
		return nil
	}
	return putTrait(d, ref, &t)
}

// Sensed is whom an instrument saw: the place where it keeps them.
type Sensed struct {
	Terminal care.ID         `json:"terminal"`
	Method   protocol.Method `json:"method"`
	Place    int             `json:"place"`
}

// ByTrait signs in whom a terminal's instrument knows.
func ByTrait(ctx context.Context, door Door, terminal care.ID, m protocol.Method, place int) (Session, error) {
	answer, err := run(ctx, door, host("recogniser", terminal), "identity.known", Sensed{terminal, m, place})
	if err != nil {
		return Session{}, err
	}
	return open(ctx, door, protocol.Actor{ID: answer.About.ID, Role: care.Resident, Method: m, Assurance: 2, Terminal: terminal})
}

// known signs in who is kept at a place. A place that is nobody's, or whose person
// took the consent back, opens nothing.
func known() care.Action {
	return care.Do(care.Action{
		Name: "identity.known", Title: "指纹或刷脸登录", Roles: []care.Role{care.System},
		Purpose: care.ForIdentity, Lane: protocol.Administrative, Place: care.AtStation,
	}, func(d *care.Deed, in Sensed) error {
		all, err := traitsAt(d, in.Terminal)
		if err != nil {
			return err
		}
		for _, f := range all {
			t := f.Value
			if t.Method != in.Method || t.Place != in.Place || t.State != TraitKnown {
				continue
			}
			given, err := care.Consented(d, t.Person, traitConsents[in.Method])
			if err != nil || !given {
				return errors.Join(err, notKnown())
			}
			p, _, err := resident(d, t.Person)
			if err != nil {
				return err
			}
			if err := recognise(d, care.SignIn{Holder: t.Person, Role: care.Resident, Method: in.Method}); err != nil {
				return err
			}
			return follow(d, t.Person, p.Home)
		}
		return notKnown()
	})
}

func notKnown() error {
	return protocol.Refuse("not-recognised", "没有认出您。请再试一次，或换一种方式登录，或请村医帮忙").Offer("/identity/signin")
}

// Mute is what to say when an instrument does not answer.
func Mute() *protocol.Refusal {
	return protocol.Refuse("no-answer", "仪器没有反应。请换一种方式登录，或请村医帮忙").Offer("/identity/signin")
}

// Unseen is what to say when an instrument sees nobody whom it knows.
func Unseen() *protocol.Refusal {
	r, _ := protocol.AsRefusal(notKnown())
	return r
}

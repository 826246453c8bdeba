package care

import (
	"errors"
	"fmt"
	"slices"

	"xiangyi/protocol"
)

// A station may register a patient under a number that proves to be another station's resident of another name. What
// its staff then enter would reach a stranger's chart, so it is refused until an ID card or a lookup shows that the
// holder of the number is the one who is here.

// NeedRegisteredName lets a form refuse on opening what the engine would refuse on saving.
func NeedRegisteredName(l *Look, person ID) error { return l.guard.needRegisteredName(person) }

// checkRegisteredNames runs when an action has ended, on the health records that it wrote for a person whom its input
// names. An input that names only a record continues or takes back earlier work, or answers an alarm, and passes. So
// does an urgent action that raised an alarm, which has to ring whoever the patient is.
func (g *guard) checkRegisteredNames(lane protocol.Lane) error {
	if !g.limitedAtStation() {
		return nil
	}
	var subjects []ID
	for _, ref := range g.written {
		if !g.health[ref.Kind] && ref.Kind != KindTask {
			continue
		}
		rec, err := g.records.Get(ref)
		if errors.Is(err, protocol.ErrNotFound) { // a rehearsal
			continue
		}
		if err != nil {
			return fmt.Errorf("read the written %s: %w", ref.Kind, err)
		}
		switch h := rec.Head(); {
		case ref.Kind == KindTask:
			if lane == protocol.Urgent && DecodeOrZero[Task](h.Value).Now {
				return nil
			}
		case slices.Contains(g.named, h.Subject) && !slices.Contains(subjects, h.Subject):
			subjects = append(subjects, h.Subject)
		}
	}
	for _, person := range subjects {
		if err := g.needRegisteredName(person); err != nil {
			return err
		}
	}
	return nil
}

// needRegisteredName binds staff only, since what a resident says at the kiosk may be a call for help. A doctor who has
// declared an emergency passes too.
func (g *guard) needRegisteredName(person ID) error {
	if !g.limitedAtStation() || !allowed(Staff, g.who.Role) {
		return nil
	}
	a, err := g.stationAccess(person)
	if err != nil {
		return err
	}
	if a.chart || a.claimed {
		return nil
	}
	emergency, err := InEmergency(g.records, g.who.ID, person)
	if err != nil {
		return err
	}
	if emergency != "" {
		return nil
	}
	return refuseOtherName(g.records, person)
}

// refuseOtherName compares this station's registrations that do not count with the established one.
func refuseOtherName(r protocol.Reader, person ID) error {
	history, err := IdentityHistory(r, ResidentRef(person))
	if err != nil {
		return fmt.Errorf("read the registrations: %w", err)
	}
	for _, v := range history {
		if v.Site != r.Site() || v.Counts || len(v.Parents) > 0 {
			continue
		}
		holder, err := PersonOf(r, person)
		if err != nil {
			return err
		}
		if typed := DecodeOrZero[Person](v.Value).Name; FoldName(typed) != FoldName(holder.Name) {
			const words = "本站登记的是%s，这个证件号却是外站居民%s的。号码录错的，请用正确的号码重新登记；确是同一人的，请刷身份证或跨站调档"
			return protocol.Refuse("other-name", words, typed, holder.Name)
		}
	}
	return nil
}

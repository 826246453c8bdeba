package care

import (
	"errors"
	"fmt"
	"slices"

	"xiangyi/protocol"
)

// A station may register a patient under a number that proves to be another station's resident of another name. The
// name is then contested: what is entered here would reach a stranger's chart, so it is refused until an ID card or a
// lookup shows that the holder of the number is the one who is here. Alarms ring under nobody's name.

// CodeOtherName refuses an entry for a person whose name is contested.
const CodeOtherName protocol.Code = "other-name"

// ContestedName returns the name under which this station registered a person, if it is contested, and otherwise "".
// It applies no access rule.
func ContestedName(r protocol.Reader, person ID) (string, error) {
	if person == "" || r.Site() == protocol.County {
		return "", nil
	}
	if g := guardOf(r); g != nil {
		r = g.records
	}
	a, err := (&guard{records: r}).readStationAccess(person)
	if err != nil {
		return "", err
	}
	if a.chart || a.claimed {
		return "", nil
	}
	records, err := Names(r, person)
	if err != nil {
		return "", err
	}
	for _, id := range records {
		typed, err := otherRegisteredName(r, id)
		if err != nil {
			return "", err
		}
		if typed != "" {
			return typed, nil
		}
	}
	return "", nil
}

// otherRegisteredName compares this station's registrations that do not count with the established one.
func otherRegisteredName(r protocol.Reader, person ID) (string, error) {
	history, err := IdentityHistory(r, ResidentKind.Ref(person))
	if err != nil {
		return "", fmt.Errorf("read the registrations: %w", err)
	}
	for _, v := range history {
		if v.Site != r.Site() || v.Counts || len(v.Parents) > 0 {
			continue
		}
		holder, err := PersonOf(r, person)
		if err != nil {
			return "", err
		}
		if typed := DecodeOrZero[Person](v.Value).Name; FoldName(typed) != FoldName(holder.Name) {
			return typed, nil
		}
	}
	return "", nil
}

// NeedRegisteredName refuses a contested name where the engine does not: when a form opens, and in the system's actions.
func NeedRegisteredName(r protocol.Reader, person ID) error {
	if g := guardOf(r); g != nil {
		return g.needRegisteredName(person)
	}
	return refuseOtherName(r, person)
}

// checkRegisteredNames runs when an action has ended, on the health records that it wrote for a person whom its input
// names. An input that names only a record continues or takes back earlier work, or answers an alarm, and passes.
func (g *guard) checkRegisteredNames() error {
	if !g.limitedAtStation() {
		return nil
	}
	var subjects []ID
	for _, ref := range g.written {
		if !g.health[ref.Kind] {
			continue
		}
		rec, err := g.records.Get(ref)
		if errors.Is(err, protocol.ErrNotFound) { // a rehearsal
			continue
		}
		if err != nil {
			return fmt.Errorf("read the written %s: %w", ref.Kind, err)
		}
		if subject := rec.Head().Subject; slices.Contains(g.named, subject) && !slices.Contains(subjects, subject) {
			subjects = append(subjects, subject)
		}
	}
	for _, person := range subjects {
		if err := g.needRegisteredName(person); err != nil {
			return err
		}
	}
	return nil
}

// needRegisteredName lets a doctor pass who has declared an emergency.
func (g *guard) needRegisteredName(person ID) error {
	if !g.limitedAtStation() {
		return nil
	}
	refusal := refuseOtherName(g.records, person)
	if !IsRefusal(refusal) {
		return refusal
	}
	emergency, err := InEmergency(g.records, g.who.ID, person)
	if err != nil {
		return err
	}
	if emergency != "" {
		return nil
	}
	return refusal
}

// refuseOtherName names the holder, so it is for staff only. A resident's session ends before it gets here.
func refuseOtherName(r protocol.Reader, person ID) error {
	typed, err := ContestedName(r, person)
	if err != nil {
		return err
	}
	if typed == "" {
		return nil
	}
	holder, err := PersonOf(r, person)
	if err != nil {
		return err
	}
	const words = "本站登记的是%s，这个证件号却是外站居民%s的。号码录错的，请用正确的号码重新登记；确是同一人的，请刷身份证或跨站调档"
	return protocol.Refuse(CodeOtherName, words, typed, holder.Name)
}

// needUncontestedSession ends a kiosk session that would read and write the holder's records without proof of being
// theirs. The resident goes on as a visitor, who can call for help.
func needUncontestedSession(r protocol.Reader, who protocol.Actor) error {
	if who.Role != Resident || !(&guard{records: r, who: who}).limitedAtStation() {
		return nil
	}
	for _, person := range []ID{who.ID, who.For} {
		typed, err := ContestedName(r, person)
		if err != nil {
			return err
		}
		if typed != "" {
			const words = "登记的名字和身份证号对不上，这里先办不了。请带上身份证找村医。不舒服请按“呼叫村医”，急症请马上打 120"
			return protocol.Refuse("signed-out", words).Offer("/")
		}
	}
	return nil
}

package care

import (
	"fmt"
	"slices"

	"xiangyi/protocol"
)

// A station may register a patient under a number that proves to be another station's resident of another name. The
// name is then contested: what is entered here would reach a stranger's records, so nobody here writes any record about
// the holder of the number until an ID card or a lookup shows that they are here. Alarms ring under nobody's name.

// CodeOtherName refuses an entry for a person whose name is contested.
const CodeOtherName protocol.Code = "other-name"

// DespiteContestedName is the Contribution that lists the only actions that may write about the holder. One that files
// a record under a person of the user's choice calls NeedRegisteredName for that person.
type DespiteContestedName []protocol.ActionName

// IsContribution implements Contribution.
func (DespiteContestedName) IsContribution() {}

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

// NeedRegisteredName refuses a contested name where the engine does not: when a form opens, in the system's actions,
// and in those of DespiteContestedName.
func NeedRegisteredName(r protocol.Reader, person ID) error {
	if g := guardOf(r); g != nil {
		return g.needRegisteredName(person)
	}
	return refuseOtherName(r, person)
}

// noteSubject remembers whom a write is about. It goes by the draft, since a change of identity that waits for the home
// station cannot be read back.
func (g *guard) noteSubject(ref protocol.Ref, subject ID) {
	for _, person := range PeopleConcerned(ref, subject) {
		if person != "" && !slices.Contains(g.subjects, person) {
			g.subjects = append(g.subjects, person)
		}
	}
}

// checkRegisteredNames runs when an action has ended, on everybody about whom it wrote a record of any kind.
func (g *guard) checkRegisteredNames(action protocol.ActionName) error {
	if slices.Contains(g.despiteName, action) {
		return nil
	}
	for _, person := range g.subjects {
		if err := g.needRegisteredName(person); err != nil {
			return err
		}
	}
	return nil
}

// needRegisteredName lets a doctor pass who has declared an emergency, and a resident who has proved who they are.
func (g *guard) needRegisteredName(person ID) error {
	if g.who.Role == Resident && !g.limitedAtStation() {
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

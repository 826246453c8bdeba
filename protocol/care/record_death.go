package care

import (
	"slices"
	"time"

	"xiangyi/protocol"
)

// Deceased reports whether a death is recorded on any of a person's linked records. A Change can alter the answer if
// it writes a resident or a link: see DeathMayChange.
func Deceased(r protocol.Reader, person ID) (bool, error) {
	records, err := StoredRecords(r, person)
	return slices.ContainsFunc(records, func(f Found[Person]) bool { return f.Value.Died != "" }), err
}

// DeathReports is the contribution that says whether a report of a person's death waits for a doctor's decision.
type DeathReports func(r protocol.Reader, person ID) (bool, error)

func (DeathReports) IsContribution() {}

// MayRemind is false once a death is recorded, and while a report of one is undecided.
func MayRemind(r protocol.Reader, person ID) (bool, error) {
	dead, err := Deceased(r, person)
	if err != nil {
		return false, err
	}
	engine := scopeOf(r).engine
	if dead || engine == nil {
		return !dead, nil
	}
	for _, undecided := range Contributions[DeathReports](engine.roster) {
		if reported, err := undecided(unchecked(r), person); reported || err != nil {
			return false, err
		}
	}
	return true, nil
}

// SignOfLife is a contribution: when a service last met the person. A death before that day is questioned.
type SignOfLife struct {
	Question string                                                // zh-CN, for the doctor, with %s for the day
	Last     func(r protocol.Reader, person ID) (time.Time, error) // zero: never
}

func (SignOfLife) IsContribution() {}

// LastSignOfLife is the latest SignOfLife of any service.
func LastSignOfLife(d *Deed, person ID) (question string, at time.Time, err error) {
	for _, sign := range Contributions[SignOfLife](d.Roster()) {
		last, err := sign.Last(d, person)
		if err != nil {
			return "", at, err
		}
		if last.After(at) {
			question, at = sign.Question, last
		}
	}
	return question, at, nil
}

// NeedLiving refuses to book, prescribe or dispense for somebody whose death or move out of the county is recorded.
func NeedLiving(r protocol.Reader, person ID) error {
	if err := NeedNoDeath(r, person); err != nil {
		return err
	}
	return needInCounty(r, person)
}

// NeedNoDeath is NeedLiving for what somebody who has moved away may still do, such as reading their record.
func NeedNoDeath(r protocol.Reader, person ID) error {
	dead, err := Deceased(r, person)
	if dead {
		return protocol.Refuse("deceased", "这位居民已登记死亡，不能办理。如果登记有误，请村医在居民资料里撤销")
	}
	return err
}

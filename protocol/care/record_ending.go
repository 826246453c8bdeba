package care

import (
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/internal/merge"
)

// EndingCause is why somebody's open commitments can no longer be kept.
type EndingCause string

// The causes. The first three concern a patient, the last a member of staff.
const (
	EndedByDeath     EndingCause = "death"
	EndedByMove      EndingCause = "moved"     // out of the county
	EndedByClosure   EndingCause = "closed"    // the resident closed their account
	EndedByDeparture EndingCause = "departure" // the holder left, or lost their role
)

// Label is the cause in zh-CN.
func (c EndingCause) Label() string {
	switch c {
	case EndedByDeath:
		return "居民已登记死亡"
	case EndedByMove:
		return "居民已迁出本县"
	case EndedByClosure:
		return "居民已注销账户"
	case EndedByDeparture:
		return "工作人员已离岗"
	}
	return string(c)
}

// Ending is derived from the records and never stored, so it is gone once it is taken back. The
// zero value means that there is none.
type Ending struct {
	Cause   EndingCause
	Subject ID
	At      time.Time // when it was recorded
}

// OfPatient reports whether it is a patient's ending.
func (e Ending) OfPatient() bool { return e.Cause != "" && e.Cause != EndedByDeparture }

// KindMoveOut is the kind of MoveOut records. The ending service owns it.
const KindMoveOut protocol.Kind = "move-out"

// MoveOut says that a resident has left the county, or has come back. ID: the resident.
type MoveOut struct {
	Person ID            `json:"person"`
	Out    bool          `json:"out"`
	By     ID            `json:"by"`
	Site   protocol.Site `json:"site"`
	At     time.Time     `json:"at"`
	Rest   protocol.Rest `json:",unknown"`
}

var MoveOutKind = Declare[MoveOut](KindMoveOut, protocol.ClassPersonal, protocol.RetainClinical,
	Kind{Merge: merge.Latest("at"), Decider: Doctor, Stands: true})

// EndingPath is the page that records a move out of the county, and lists what a patient's ending did.
func EndingPath(person ID) string { return "/ending/person/" + string(person) }

// MovedOut gives the move that stands on any record of a person, or the zero value.
func MovedOut(r protocol.Reader, person ID) (MoveOut, error) {
	names, err := Names(r, person)
	if err != nil {
		return MoveOut{}, err
	}
	for _, id := range names {
		if m, err := ReadOrNone(r, MoveOutKind, id); m.Out || err != nil {
			return m, err
		}
	}
	return MoveOut{}, nil
}

// needInCounty refuses a new commitment that the county would cancel at once.
func needInCounty(r protocol.Reader, person ID) error {
	m, err := MovedOut(r, person)
	if m.Out {
		return protocol.Refuse("moved-out", "这位居民已登记迁出本县，不能办理。已经回来的，请村医在居民资料里登记迁回")
	}
	return err
}

// PatientEnding gives a person's death or move out of the county, or else the first ending that a source knows of.
func PatientEnding(r protocol.Reader, person ID, sources []EndingSource) (Ending, error) {
	dead, err := Deceased(r, person)
	if err != nil {
		return Ending{}, err
	}
	if dead {
		at, err := deathRecorded(r, person)
		return Ending{EndedByDeath, person, at}, err
	}
	m, err := MovedOut(r, person)
	if err != nil {
		return Ending{}, err
	}
	if m.Out {
		return Ending{EndedByMove, person, m.At}, nil
	}
	return sourcedEnding(r, person, sources)
}

func sourcedEnding(r protocol.Reader, person ID, sources []EndingSource) (Ending, error) {
	for _, source := range sources {
		if e, err := source.Of(r, person); e.Cause != "" || err != nil {
			return e, err
		}
	}
	return Ending{}, nil
}

func deathRecorded(r protocol.Reader, person ID) (at time.Time, err error) {
	names, err := Names(r, person)
	for i := 0; i < len(names) && err == nil; i++ {
		var p Person
		if p, err = ReadOrNone(r, ResidentKind, names[i]); p.Died != "" && p.DeathNoted.After(at) {
			at = p.DeathNoted
		}
	}
	return at, err
}

// StaffEnding gives the departure of somebody who left, or who has none of some roles any more. It includes those who
// MayHaveLeft, so that what 18ac8cba settled for them stands; the ending service starts nothing new for them.
func StaffEnding(r protocol.Reader, staff ID, roles ...Role) (Ending, error) {
	departed := func(s *StaffMember) bool {
		holds := slices.ContainsFunc(s.Roles, func(role Role) bool { return allowed(roles, role) })
		return s.Departed() || s.MayHaveLeft() || len(roles) > 0 && len(s.Roles) > 0 && !holds
	}
	s, _, err := Read(r, StaffKind, staff)
	if errors.Is(err, protocol.ErrNotFound) || err == nil && !departed(&s) {
		return Ending{}, nil
	}
	if err != nil {
		return Ending{}, err
	}
	history, err := r.History(StaffKind.Ref(staff))
	e := Ending{Cause: EndedByDeparture, Subject: staff}
	for _, h := range slices.Backward(history) {
		var was StaffMember
		if err := h.Decode(&was); err != nil || !departed(&was) {
			return e, err
		}
		e.At = DateOf(&h)
	}
	return e, err
}

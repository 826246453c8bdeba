package appointment

import (
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/internal/merge"
)

// KindSession is the kind of sessions: one doctor, one half day, one place.
const KindSession protocol.Kind = "session"

// SessionState is whether a session sees people.
type SessionState string

// The states of a session.
const (
	SessionOpen    SessionState = "open"
	SessionStopped SessionState = "stopped" // 停诊
	SessionEnded   SessionState = "ended"   // the day is over, the queue is closed

	// sessionPlanned is due by the roster and has no slots yet. It is stored only to undo a stop made before it opened.
	sessionPlanned SessionState = "planned"
)

// Session is one doctor's half day at one organisation. ID: doctor, date, half
// and organisation ("d01.20301126.am.c1").
type Session struct {
	Doctor     care.ID       `json:"doctor"`            // who sees people now
	Instead    care.ID       `json:"instead,omitempty"` // whom the doctor stands in for
	Department care.ID       `json:"department"`
	Org        care.ID       `json:"org"`
	Date       string        `json:"date"` // yyyy-mm-dd
	Half       string        `json:"half"` // am, pm
	From       time.Time     `json:"from"`
	To         time.Time     `json:"to"`
	Minutes    int           `json:"minutes"`
	Fee        *care.Fen     `json:"fee,omitempty"` // as it was opened; fee says what counts
	Turns      int           `json:"turns"`         // how many slots were made: the last turn given out
	State      SessionState  `json:"state"`
	Reason     string        `json:"reason,omitempty"` // why it was stopped, as people are told
	Rest       protocol.Rest `json:",unknown"`
}

var (
	SessionKind = care.Declare[Session](KindSession, protocol.ClassPublic, protocol.RetainOperational,
		care.Kind{Merge: mergeSession, Decider: care.Scheduler})
	AllSessions          = SessionKind.Index(protocol.Index{Name: "all", Time: "from"})
	SessionsByDepartment = SessionKind.Index(protocol.Index{Name: "department", Fields: []string{"department"}, Time: "from"})
	SessionsByDoctor     = SessionKind.Index(protocol.Index{Name: "doctor", Fields: []string{"doctor"}, Time: "from"})
	SessionsByOrg        = SessionKind.Index(protocol.Index{Name: "org", Fields: []string{"org"}, Time: "from"})
)

// SessionID is the identifier of a session.
func SessionID(doctor care.ID, from time.Time, org care.ID) care.ID {
	at := from.In(care.Zone)
	return care.ID(fmt.Sprintf("%s.%s.%s.%s", doctor, at.Format("20060102"), half(at.Format("15:04")), org))
}

func readSession(r protocol.Reader, id care.ID) (Session, error) {
	s, _, err := find(r, SessionKind, id, "no-session", "没有找到这次出诊，请重新选择", "/appointment/departments")
	return s, err
}

// storedSession reads a session that was opened or stopped.
func storedSession(r protocol.Reader, id care.ID) (Session, bool, error) {
	s, there, err := optional(r, SessionKind, id)
	return s, there && s.State != sessionPlanned, err
}

func writeSession(d *care.Deed, id care.ID, s *Session) error {
	_, err := care.Write(d, SessionKind, protocol.Draft{Ref: SessionKind.Ref(id), Scopes: campus(s.Org)}, s)
	return err
}

// campus is the scope of an organisation's schedule.
func campus(org care.ID) []protocol.Scope { return []protocol.Scope{care.CampusScope(org)} }

// sessionsIn lists the matches of a query, without the sessions that are only planned.
func sessionsIn(r protocol.Reader, q protocol.Query) ([]care.Found[Session], error) {
	all, err := care.All(r, SessionKind, q)
	return slices.DeleteFunc(all, func(s care.Found[Session]) bool { return s.Value.State == sessionPlanned }), err
}

// sessionsAhead lists the sessions of a query that have not ended. One that has begun may still have slots.
func sessionsAhead(r protocol.Reader, q protocol.Query) ([]care.Found[Session], error) {
	all, err := sessionsIn(r, q.Since(care.StartOfDay(r.Now())))
	return slices.DeleteFunc(all, func(s care.Found[Session]) bool { return !s.Value.To.After(r.Now()) }), err
}

// mergeSession joins what two places changed in one session. Sessions are
// written in the county only; the rule is for a county that was restored. A
// stop wins: nobody is sent to a closed door.
var mergeSession = merge.Decoded(func(x, y *Session) (*Session, bool) {
	rank := map[SessionState]int{sessionPlanned: -1, SessionOpen: 0, SessionEnded: 1, SessionStopped: 2}
	if rank[y.State] > rank[x.State] {
		x, y = y, x
	}
	x.Turns = max(x.Turns, y.Turns)
	return x, x.State != y.State || x.Doctor == y.Doctor
})

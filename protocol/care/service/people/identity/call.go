package identity

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Ring is somebody who presses 呼叫村医.
type Ring struct {
	Path string `json:"path,omitzero"` // of the page that they stand on
}

// ring calls the doctor to the actor's terminal. Until it is answered, further presses join that call, which keeps
// every caller. Nobody needs to be signed in to ask for help.
func ring() care.Action {
	return care.Do(care.Action{
		Name: "identity.call", Title: "呼叫村医", Roles: care.Roles(care.Visitor, care.Resident),
		Purpose: care.ForCare, Lane: protocol.Urgent, Place: care.AtStation,
	}, func(d *care.Deed, in Ring) error {
		terminal := d.Actor.Terminal
		if !terminal.Valid() {
			return protocol.Refuse("no-terminal", "这里不能呼叫村医，请直接到村医桌前")
		}
		b, err := bellAt(d, terminal)
		if err != nil {
			return err
		}
		var caller care.ID
		if d.Actor.Role == care.Resident {
			caller = d.Actor.ID
		}
		answered := b.pending(d.Now()) && b.State != BellRinging
		sameCaller := caller != "" && caller == b.Person // two visitors cannot be told apart
		if answered && sameCaller && d.Now().Sub(b.At) < walkTime {
			return nil
		}
		earlier, path, others := b.taskRef(), pathOnly(in.Path), b.unansweredBesides(caller, d.Now())
		if b.State == BellRinging && isSignIn(path) { // closeSignInCall must not end the call that this one joins
			path = b.Path
		}
		if answered || !b.pending(d.Now()) {
			b = Bell{Terminal: terminal, Site: d.Site(), Rung: d.Now(), Rest: b.Rest}
		}
		b.State, b.Person, b.Path, b.Others = BellRinging, caller, path, others
		if err := putBell(d, b); err != nil {
			return err
		}
		return b.raise(d, earlier)
	})
}

// unansweredBesides lists who else may be waiting when caller presses. Visitors cannot be told apart, so only their
// presses in quick succession count as one person's.
func (b *Bell) unansweredBesides(caller care.ID, now time.Time) []care.ID {
	if b.State != BellRinging {
		return nil
	}
	others := b.Others
	pressedAgain := caller == b.Person && (caller != "" || now.Sub(b.At) < walkTime)
	if !pressedAgain && !slices.Contains(others, b.Person) {
		others = append(others, b.Person)
	}
	return slices.DeleteFunc(others, func(id care.ID) bool { return id != "" && id == caller })
}

// pathOnly keeps a path of this host: a call leads the desk nowhere else.
func pathOnly(p string) string {
	if len(p) == 0 || len(p) > 200 || p[0] != '/' || len(p) > 1 && (p[1] == '/' || p[1] == '\\') {
		return "/"
	}
	return p
}

// step makes the three actions of the doctor on a call.
func step(name protocol.ActionName, title string, to BellState, from ...BellState) care.Action {
	return care.Do(care.Action{
		Name: name, Title: title, Roles: []care.Role{care.Doctor},
		Purpose: care.ForCare, Lane: protocol.Urgent, Place: care.AtStation,
	}, func(d *care.Deed, in AtTerminal) error {
		b, err := bellAt(d, in.Terminal)
		if err != nil {
			return err
		}
		for _, s := range from {
			if b.State == s {
				b.State, b.By = to, d.Actor.ID
				if err := putBell(d, b); err != nil {
					return err
				}
				return b.settleTask(d)
			}
		}
		return protocol.Refuse("call-over", "这个呼叫已经有人处理，或者已经结束").Offer("/identity/calls")
	})
}

func answer() care.Action {
	return step("identity.answer", "应答呼叫", BellAnswered, BellRinging)
}

// takeOver: the doctor works at the person's session; the kiosk says so.
func takeOver() care.Action {
	return step("identity.take-over", "接手协助", BellAssisting, BellRinging, BellAnswered, BellAssisting)
}

func closeCall() care.Action {
	return step("identity.close-call", "结束呼叫", BellClosed, BellRinging, BellAnswered, BellAssisting)
}

func isSignIn(path string) bool { return strings.HasPrefix(path, "/identity/signin") }

// closeSignInCall ends a call from a sign-in page, which opening the kiosk has answered. Any other call may be an
// emergency, and so may another caller's.
func closeSignInCall(d *care.Deed, terminal care.ID) error {
	b, err := bellAt(d, terminal)
	if err != nil {
		return err
	}
	if !b.pending(d.Now()) || !isSignIn(b.Path) || len(b.Others) > 0 {
		return nil
	}
	b.State, b.By = BellClosed, d.Actor.ID
	if err := putBell(d, b); err != nil {
		return err
	}
	return b.settleTask(d)
}

// ringsFor is how long a kiosk goes on saying that it rings: the next person
// before it must not wait for an answer to the last one.
const ringsFor = 15 * time.Minute

const (
	walkTime    = 30 * time.Second // after an answer, in which the same caller's press does not ring again
	answeredFor = 5 * time.Minute  // for which a kiosk says that the doctor is on the way
)

// pending tells whether the terminal still waits for the doctor or has them.
func (b *Bell) pending(now time.Time) bool {
	age := now.Sub(b.At)
	if b.State == BellAnswered && age >= answeredFor {
		return false
	}
	return b.State != "" && b.State != BellClosed && age >= 0 && age <= ringsFor
}

func bellAt(r protocol.Reader, terminal care.ID) (Bell, error) {
	return care.ReadOrNone(r, BellKind, terminal)
}

func putBell(d *care.Deed, b Bell) error {
	b.At = d.Now()
	draft := protocol.Draft{Ref: BellKind.Ref(b.Terminal), Scopes: []protocol.Scope{protocol.SiteScope(d.Site())}}
	_, err := care.Write(d, BellKind, draft, &b)
	return err
}

// Ringing is whom the doctor has to go to: the terminal that rings the longest.
type Ringing struct {
	Terminal care.ID
	Name     string
	Since    time.Time // zero: nobody calls
}

// ringing serves Rings.
func ringing() care.View {
	return care.Show(care.View{
		Name: "identity.ringing", Roles: []care.Role{care.System}, Purpose: care.ForIdentity, Place: care.AtStation,
	}, func(l *care.Look, _ struct{}) (out Ringing, err error) {
		bells, err := care.All(l, BellKind, BellsBySite.Where(string(l.Site())).Since(l.Now().Add(-ringsFor)))
		for _, b := range bells {
			if b.Value.State == BellRinging && b.Value.pending(l.Now()) {
				t, err := care.ReadOrNone(l, care.TerminalKind, b.Value.Terminal)
				return Ringing{b.Value.Terminal, cmp.Or(t.Name, string(b.Value.Terminal)), b.Value.Rung}, err
			}
		}
		return out, err
	})
}

// TerminalState is what a kiosk's host shows beside a page.
type TerminalState struct {
	Call   BellState // empty: nobody was called
	Since  time.Time // of its last step
	Wanted bool      // the doctor asks this terminal to open for somebody
	Person care.ID   // for whom; only with Wanted
	Open   bool      // the doctor opened it, and has not closed it again
}

// terminal is looked at by the host of a kiosk, before each page and when these
// records change.
func terminal() care.View {
	return care.Show(care.View{
		Name: "identity.terminal", Roles: []care.Role{care.System}, Purpose: care.ForIdentity,
	}, func(l *care.Look, in AtTerminal) (TerminalState, error) {
		var out TerminalState
		if !in.Terminal.Valid() {
			return out, nil
		}
		b, err := bellAt(l, in.Terminal)
		if err != nil {
			return out, err
		}
		if b.pending(l.Now()) {
			out.Call, out.Since = b.State, b.At
		}
		k, err := care.ReadOrNone(l, KioskKind, in.Terminal)
		if err == nil && k.waits(l) {
			out.Wanted, out.Person = true, k.Person
		}
		out.Open = k.serves(l.Now())
		return out, err
	})
}

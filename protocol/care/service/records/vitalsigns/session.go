package vitalsigns

import (
	"errors"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
)

// Session is somebody's turn at the instruments of a terminal: from 开始测量
// until one reading came, it ran out, they left, or the next person started.
type Session struct {
	Person   care.ID          `json:"person"`
	Site     protocol.Site    `json:"site"`
	Terminal care.ID          `json:"terminal"`
	Device   care.ID          `json:"device,omitempty"` // only this one; empty: any that stands there
	What     observation.What `json:"what,omitempty"`
	Started  time.Time        `json:"started"`
	Until    time.Time        `json:"until"`
	Ended    time.Time        `json:"ended,omitzero"`
	Previous care.ID          `json:"previous,omitempty"` // the session before it at the terminal, if one is known
	Rest     protocol.Rest    `json:",unknown"`
}

var SessionKind = care.Declare[Session](KindSession, protocol.ClassPersonal, protocol.RetainProcess,
	care.Kind{Subject: "person", Decider: care.Doctor})

// turn is the record that names the session whose turn it is at a terminal. It
// is read by name, so two people can never both have it.
type turn struct {
	Session care.ID       `json:"session"`
	Rest    protocol.Rest `json:",unknown"`
}

var PlaceKind = care.Declare[turn](KindPlace, protocol.ClassInternal, protocol.RetainOperational,
	care.Kind{Decider: care.Operator})

// SessionLasts is how long a turn waits for its reading.
const SessionLasts = 3 * time.Minute

func turnID(site protocol.Site, terminal care.ID) care.ID {
	return care.ID(site) + "." + terminal
}

// Start is the input of exam.start.
type Start struct {
	Person   care.ID          `json:"person"`
	What     observation.What `json:"what,omitempty"`
	Terminal care.ID          `json:"terminal,omitempty"` // staff only: where to measure; empty is where they stand
	Device   care.ID          `json:"device,omitempty"`
}

// Subject is who is measured.
func (s Start) Subject() care.ID { return s.Person }

// Check refuses a form that was tampered with.
func (s Start) Check() error {
	if !s.Person.Valid() || s.What != "" && !s.What.Known() || s.Device != "" && !s.Device.Valid() {
		return protocol.Refuse("bad-input", "请从首页重新进入测量").Offer("/exam")
	}
	return nil
}

func start() care.Action {
	return care.Do(care.Action{
		Name: "exam.start", Title: "开始测量", Roles: []care.Role{care.Resident, care.Doctor, care.Nurse},
		Purpose: care.ForCare, Lane: protocol.Administrative, Place: care.AtStation, Consent: care.ConsentHealth, Asks: care.AsksHealth,
	}, func(d *care.Deed, in Start) error {
		terminal := d.Actor.Terminal
		if d.Actor.Role != care.Resident && in.Terminal != "" {
			terminal = in.Terminal
		}
		if !terminal.Valid() || len(terminal) > 64 {
			return protocol.Refuse("no-terminal", "这台机器还没有登记，请找村医帮忙测量")
		}
		if strings.HasPrefix(string(in.Terminal), "desk-") {
			if err := needFreeRoom(d, terminal, in.Person); err != nil {
				return err
			}
		}
		last, err := care.ReadOrNone(d, PlaceKind, turnID(d.Site(), terminal))
		if err != nil {
			return err
		}
		id, now := d.NewID(), d.Now()
		s := Session{
			Person: in.Person, Site: d.Site(), Terminal: terminal, Device: in.Device, What: in.What,
			Started: now, Until: now.Add(SessionLasts), Previous: last.Session,
		}
		here := []protocol.Scope{protocol.SiteScope(d.Site())}
		if _, err := care.Write(d, SessionKind, protocol.Draft{Ref: SessionKind.Ref(id), Subject: in.Person, Scopes: here}, &s); err != nil {
			return err
		}
		draft := protocol.Draft{Ref: PlaceKind.Ref(turnID(d.Site(), terminal)), Scopes: here}
		_, err = care.Write(d, PlaceKind, draft, &turn{Session: id})
		return err
	})
}

// Stop is the input of exam.stop. The kiosk's host runs it when somebody
// leaves, so that the next person's reading cannot become theirs.
type Stop struct {
	Session  care.ID `json:"session,omitempty"`
	Terminal care.ID `json:"terminal,omitempty"` // instead of Session: whoever has the turn there
}

func stop() care.Action {
	return care.Do(care.Action{
		Name: "exam.stop", Title: "结束测量", Roles: []care.Role{care.Resident, care.Doctor, care.Nurse, care.System},
		Purpose: care.ForCare, Lane: protocol.Administrative, Place: care.AtStation,
	}, func(d *care.Deed, in Stop) error {
		id := in.Session
		if id == "" {
			t, _, err := care.Read(d, PlaceKind, turnID(d.Site(), in.Terminal))
			if errors.Is(err, protocol.ErrNotFound) {
				return nil
			}
			if err != nil {
				return err
			}
			id = t.Session
		}
		s, _, err := care.Read(d, SessionKind, id)
		if errors.Is(err, protocol.ErrNotFound) {
			return protocol.Refuse("no-session", "这次测量已经结束").Offer("/exam")
		}
		if err != nil {
			return err
		}
		if err := d.Own(s.Person); err != nil || !s.Ended.IsZero() {
			return err
		}
		s.Ended = d.Now()
		_, err = care.Write(d, SessionKind, protocol.Draft{Ref: SessionKind.Ref(id)}, &s)
		return err
	})
}

// Reasons why a reading is held instead of filed.
const (
	heldNobody  = "no-session"   // nobody pressed 开始测量
	heldLate    = "expired"      // came after the turn had run out or ended
	heldUsed    = "used"         // the turn has its reading already
	heldOther   = "other-device" // the turn is for another instrument
	heldAside   = "other-thing"  // has nothing of the kind that the turn is for
	heldBefore  = "before"       // was taken before the turn began
	heldUnsure  = "time"         // nobody can tell when it was taken
	heldNote    = "note"         // typed with the note of the same ID, whose patient has not consented
	heldConsent = "no-consent"   // the person withdrew their consent meanwhile

	heldOtherName = "other-name" // see care.ContestedName

	heldRepeat     = "maybe-repeat" // equals a message from before the turn
	heldResent     = "resent"       // a retransmission without a time, whose first copy never came
	heldMaybeLate  = "maybe-late"   // has no time, and the device owes an earlier turn its reading
	heldCold       = "cold"         // between the room's temperature and a streaming thermometer's nobodyBelow
	heldStray      = "salvaged"     // came on a wrong topic or in a malformed payload
	heldUnreadable = "unreadable"   // has no reading that could be parsed
)

func (m Message) namesSession() bool { return m.Session != "" && m.Session != "-" }

// bind finds the session that a message answers; else it says why it must be
// held. A reading is never given to somebody by guess.
func bind(d *care.Deed, m Message, o *observation.Observation) (s Session, id care.ID, why string, err error) {
	if id = m.Session; !m.namesSession() {
		t, _, err := care.Read(d, PlaceKind, turnID(d.Site(), m.Terminal))
		if errors.Is(err, protocol.ErrNotFound) {
			return s, "", heldNobody, nil
		}
		if err != nil {
			return s, "", "", err
		}
		id = t.Session
	}
	s, _, err = care.Read(d, SessionKind, id)
	if errors.Is(err, protocol.ErrNotFound) {
		return s, "", heldNobody, nil
	}
	if err != nil {
		return s, "", "", err
	}
	if why, err = unfit(d, &s, id, m, o); err == nil && why == "" && !s.askedFor(o) {
		why = heldAside
	}
	return s, id, why, err
}

// askedFor reports whether a message has the kind of reading that the turn is for. Any other may be somebody else's,
// even if the message names the session. A turn that names no kind takes any.
func (s *Session) askedFor(o *observation.Observation) bool {
	codes := s.What.Codes()
	return len(codes) == 0 || slices.ContainsFunc(o.Values, func(v observation.Value) bool { return slices.Contains(codes, v.Code) })
}

func unfit(d *care.Deed, s *Session, id care.ID, m Message, o *observation.Observation) (string, error) {
	answer, err := s.answer(d, id)
	if err != nil {
		return "", err
	}
	agreed, err := care.Consented(d, s.Person, care.ConsentHealth)
	if err != nil {
		return "", err
	}
	switch old := m.predates(s.Started, o); {
	case s.Site != d.Site() || s.Terminal != o.Terminal && o.Terminal != "" || s.Device != "" && s.Device != o.Device:
		return heldOther, nil
	case old != "":
		return old, nil
	case o.Received.After(s.Until), !s.Ended.IsZero() && o.Received.After(s.Ended):
		return heldLate, nil
	case answer != "":
		return heldUsed, nil
	case !agreed:
		return heldConsent, nil
	}
	return "", nil
}

package vitalsigns

import (
	"errors"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/seal"
)

// Message is the input of exam.record: one message of an instrument, which is
// one spot check.
type Message struct {
	Device     care.ID   `json:"device"`
	Terminal   care.ID   `json:"terminal,omitempty"` // where the instrument stands
	Session    care.ID   `json:"session,omitempty"`  // when the instrument knows it; "-" is none
	Model      string    `json:"model,omitempty"`
	Boot       uint64    `json:"boot,omitzero"`
	Seq        uint64    `json:"seq,omitzero"`
	DeviceTime time.Time `json:"deviceTime,omitzero"`
	Received   time.Time `json:"received,omitzero"`      // by the station's clock; zero is now
	OffsetMS   *int64    `json:"clockOffsetMs,omitzero"` // station's clock minus the instrument's, as confirmed
	Readings   []Reading `json:"readings"`

	Live    bool         `json:"live,omitzero"`    // not from the device's memory, whatever DeviceTime says
	Stray   bool         `json:"stray,omitzero"`   // salvaged from a wrong topic or malformed payload: never filed automatically
	Earlier protocol.Ref `json:"earlier,omitzero"` // the record that was made under the same Key

	Resent      bool `json:"resent,omitzero"`      // the device marked it as a retransmission
	ClockJumped bool `json:"clockJumped,omitzero"` // the device's clock jumped forward, so OffsetMS may hide a delay

	// ColdSince marks a temperature below its profile's nobodyBelow, and says since when it has been above the room's.
	ColdSince time.Time `json:"coldSince,omitzero"`
}

// Limits of one message.
const (
	maxReadings = 24
	maxText     = 64

	// MaxReadings and MaxText (bytes) are for callers, who split and clip a message so that it is not refused whole.
	MaxReadings, MaxText = maxReadings, maxText
)

// Check refuses what no instrument sends.
func (m Message) Check() error {
	bad := protocol.Refuse("bad-reading", "仪器发来的数据不完整，请再测一次")
	if !m.Device.Valid() || m.Terminal != "" && !m.Terminal.Valid() || len(m.Model) > maxText {
		return bad
	}
	if m.Session != "" && m.Session != "-" && !m.Session.Valid() {
		return bad
	}
	if len(m.Readings) == 0 || len(m.Readings) > maxReadings {
		return bad
	}
	for _, r := range m.Readings {
		if r.Code == "" || max(len(r.Code), len(r.Unit), len(r.Absent), len(r.Value), len(r.Text), len(r.Comparator)) > maxText {
			return bad
		}
	}
	return nil
}

// Key is the idempotency key of a message, at most 64 bytes: an instrument
// repeats what was not acknowledged, and numbers it the same.
func (m Message) Key() string {
	key := "vitals:" + string(m.Device) + ":" + strconv.FormatUint(m.Boot, 10) + ":" + strconv.FormatUint(m.Seq, 10)
	if len(key) <= 64 {
		return key
	}
	return "vitals:" + seal.Sum([]byte(key)).String()[:48]
}

// Record is the action that the station's intake runs for each message.
const Record protocol.ActionName = "exam.record"

func record() care.Action {
	return care.Do(care.Action{
		Name: Record, Title: "记录仪器读数", Roles: []care.Role{care.System},
		Purpose: care.ForCare, Lane: protocol.Urgent, Place: care.AtStation,
	}, func(d *care.Deed, m Message) error {
		o := observe(d, m)
		session, id, why, err := bind(d, m, &o)
		if err != nil {
			return err
		}
		if !m.ColdSince.IsZero() {
			return holdCold(d, m, &o, id, &session)
		}
		if !m.Earlier.IsZero() {
			switch last, err := lastCopy(d, &o, m.Earlier); {
			case err != nil:
				return err
			case last.IsZero(), why == "" && id == m.Session && session.Started.After(last): // new, or the answer to a new command
			case (why == "" || why == heldResent) && !o.Identified() && session.Started.After(last):
				why = heldRepeat // a retransmission, or the next person has the same values
			default:
				return ErrRepeat
			}
		}
		if m.Stray {
			why = heldStray
		}
		owed, err := owedTurns(d, &session, &o)
		if err != nil {
			return err
		}
		if why == "" && m.undatable() && len(owed) > 0 {
			why = heldMaybeLate
		}
		contested, err := care.ContestedName(d, session.Person)
		if err != nil {
			return err
		}
		endedJustNow := why == heldLate && session.recent(o.Received) // a contested name ends the kiosk's session and turn
		if contested != "" && (why == "" || endedJustNow) {
			why = heldOtherName
		}
		if why != "" {
			h := Held{Why: why, Reading: o}
			if session.recent(o.Received) {
				h.Name = contested
			}
			h.noteTurns(id, &session, owed)
			return hold(d, h)
		}
		o.Person, o.Session = session.Person, id
		return file(d, id, &o)
	})
}

// observe turns a message into an observation of nobody yet.
func observe(d *care.Deed, m Message) observation.Observation {
	now := d.Now()
	received := m.Received
	if received.IsZero() || received.After(now) {
		received = now
	}
	clock := d.Clock()
	o := observation.Observation{
		Site: d.Site(), Terminal: m.Terminal, Device: m.Device, Model: m.Model, Boot: m.Boot, Seq: m.Seq,
		Method: observation.ByInstrument, Status: observation.Final, Received: received, DeviceTime: m.DeviceTime, ClockSuspect: clock.Suspect,
	}
	o.ObservedAt, o.TimeRule, o.OffsetMS = observedAt(m.DeviceTime, received, m.OffsetMS, clock)
	if o.TimeRule == observation.TimeReceived && m.mayBeStored(received) {
		o.TimeRule = observation.TimeUnsure
	}
	if m.ClockJumped && !m.DeviceTime.IsZero() {
		o.ObservedAt, o.TimeRule = received, observation.TimeUnsure
	}
	for _, r := range m.Readings {
		o.Values = append(o.Values, valueOf(r))
	}
	cross(o.Values)
	return o
}

// file puts an observation into somebody's record, and calls the doctor when
// it is alarming. It reads but never builds on other records: an urgent Change
// waits for nothing.
func file(d *care.Deed, id care.ID, o *observation.Observation) error {
	if o.FirstFor == "" {
		o.FirstFor = o.Person
	}
	p, err := personOf(d, o.Person)
	if err != nil {
		return err
	}
	if err := notePregnancy(d, o, p); err != nil {
		return err
	}
	assessObservation(o, p)
	if err := care.Put(d, observation.ObservationKind, id, o); err != nil {
		return err
	}
	t := care.Task{For: care.Doctor, Site: d.Site(), About: observation.ObservationKind.Ref(id), Person: o.Person, Path: "/exam/reading/" + string(id)}
	if o.Method == observation.ByInstrument || d.Site() == protocol.County {
		t.Site = o.Site // where the person is, even if somebody in the county revises the reading
	}
	inPortal := t.Site == protocol.County || d.Site() == protocol.County && o.Technique == TechniqueHomeVisit
	if byVillageDoctor := inPortal && d.Actor.Role == care.Doctor; byVillageDoctor && p != nil && p.Home != "" {
		t.Site, t.Remote = p.Home, o.Flag.Alarming() // typed in the portal, as after a home visit
	}
	if o.Flag.Alarming() {
		t.Reason, t.Words, t.Now = TaskAlarm, wordsCritical, true
		return ringFiled(d, t, o)
	}
	if t.Reason, t.Words = TaskReview, reviewReasonOf(o, p); t.Words == "" {
		return nil
	}
	return t.Open(d, reviewTask(id), protocol.SiteScope(t.Site))
}

// ringFiled rings for a critical observation, and again if an answer has made another of its values critical.
func ringFiled(d *care.Deed, t care.Task, o *observation.Observation) error {
	id, sign := alarmTask(t.About.ID), criticalSign(o)
	was, err := care.ReadOrNone(d, care.TaskKind, id)
	if err != nil {
		return err
	}
	if was.State != "" && was.Subject == sign {
		return nil
	}
	return t.Ring(d, id, sign, protocol.SiteScope(t.Site))
}

// personOf reads who somebody is; nil when this site does not know them, as
// may happen for minutes after they came from another station.
func personOf(r protocol.Reader, id care.ID) (*care.Person, error) {
	if id == "" {
		return nil, nil
	}
	p, _, err := care.Read(r, care.ResidentKind, id)
	if errors.Is(err, protocol.ErrNotFound) {
		return nil, nil
	}
	return &p, err
}

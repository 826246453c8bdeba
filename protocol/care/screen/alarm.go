package screen

import (
	"fmt"
	"hash/fnv"
	"path"
	"strings"
	"time"
)

// AlarmFeedPath serves the alarm banner or status anew. Asking for it prolongs no session.
const AlarmFeedPath = "/alarm-feed"

// Alarms is what one viewer is shown of the alarm channel. It names no patient.
type Alarms struct {
	Unknown bool // they cannot be read

	Ringing   []Alarm // the most pressing first
	Anonymous bool    // no doctor is signed in, so Ringing has only times
	Taken     []Alarm
	Unrated   *Alarm // the viewer closed it, and is asked whether it was real

	Own     *AlarmProgress // for a resident
	Earlier bool           // for a kiosk: a call from before this turn, or before a restart, is still unanswered
	Bell    *Alarm         // for a kiosk: it sounds in place of the desk, and has only a time
}

// Alarm is one alarm as a clinician sees it. Its texts are zh-CN keys.
type Alarm struct {
	Task, Label, Sign, Place string

	// For whom it rings, without a name.
	Number, Room int      // in the station's queue; zero: none
	Waiting      bool     // in the waiting room
	Unqueued     bool     // known, and without a number at this station today
	Issuer       string   // of its report, which says where they were tested
	Patients     []string // the PatientTag of each of their linked records
	Unidentified bool     // it claims a danger, and nobody knows whose

	At       time.Time     // of its newest evidence
	Waited   time.Duration // in whole minutes
	Path     string        // where it is dealt with
	Answerer string

	Attendant string // a nurse who went to the patient
	Quiet     bool   // it makes no sound here for now
	Again     bool   // Answerer took it, and it is still open
	Takes     bool   // the viewer's press would change something
	Mine      bool   // the viewer is Answerer

	NotInCounty bool // it rings at this desk alone: the county has not received it

	// For whoever took it.
	Person string // whose number they may ask for, unless the alarm's own page offers that
	Phone  string // the station's, in the portal
	Closes string // the page on which its outcome is recorded, if it has no page of its own
}

// PatientTag lets a page tell whether an alarm is about its own patient. The banner is the same for all of a viewer's
// pages, and has no record's ID.
func PatientTag(person string) string {
	h := fnv.New64a()
	h.Write([]byte(person))
	return fmt.Sprintf("%016x", h.Sum64())
}

// PatientTag is that of the person whose chart Href leads to.
func (p *Person) PatientTag() string { return PatientTag(path.Base(p.Href)) }

// SignParts splits a sign such as 血氧 82 %, which has a translation only part by part.
func (a Alarm) SignParts() []string { return strings.Fields(a.Sign) }

// AlarmProgress is who has been called for a resident, and who has answered.
type AlarmProgress struct {
	Answerer  string // empty while it pages
	Attendant string // a nurse who has seen it while a doctor is still being called
	Again     bool   // a doctor had answered, and is being called again
	Closed    bool
	Station   string // whose desk is called; empty: the county's doctors are
	InCounty  bool   // the county has the alarm, so it can reach a phone
	Danger    bool   // an alarm other than the call button's is open
	Phone     string // the station's

	DoctorReached, DutyCalled, DutyReached bool // reached means a carrier's receipt
}

// AlarmState reads the viewer's alarms.
func (c Chrome) AlarmState() Alarms {
	if c.Alarms == nil {
		return Alarms{}
	}
	return c.Alarms()
}

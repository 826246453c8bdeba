package care

import (
	"time"

	"xiangyi/protocol"
)

// AlarmChannel is the Contribution by which hosts find the alarms that their pages show.
type AlarmChannel struct {
	View  protocol.ActionName // for the system; it gives a []AlarmItem, the most pressing first
	Kinds []protocol.Kind     // a write of one outdates that list
	Path  string              // of the page that follows taking an alarm whose own page is on another channel

	AtKiosk protocol.ActionName // for the system, with a KioskDanger
}

// KioskDanger is a danger sign that somebody described at a kiosk without signing in.
type KioskDanger struct {
	Terminal ID     `json:"terminal"`
	Flag     string `json:"flag"`
}

func (AlarmChannel) IsContribution() {}

// AlarmPhone is the Contribution that checks and stores the number on which a member of staff gets alarms. It refuses
// on the field "phone". A blank keeps the stored number, and is refused if a clinician would have none.
type AlarmPhone func(d *Deed, staff ID, typed string) error

func (AlarmPhone) IsContribution() {}

// CallBeside is the Contribution that finds the unanswered calls which only an alarm's patient has made at its station.
// They share the alarm's SMS, and are taken with it.
type CallBeside func(r protocol.Reader, alarm Task) ([]Found[Task], error)

func (CallBeside) IsContribution() {}

// CallsBeside asks a roster's CallBeside.
func CallsBeside(r protocol.Reader, roster []Service, alarm Task) ([]Found[Task], error) {
	finders := Contributions[CallBeside](roster)
	if len(finders) == 0 {
		return nil, nil
	}
	return finders[0](r, alarm)
}

// AlarmItem is an alarm of a site that is open or was lately closed. A host gives each viewer only their own.
type AlarmItem struct {
	ID          ID
	Task        Task
	Label       string // zh-CN, of its type
	Sign        string // zh-CN
	Place       string
	Number      int       // the patient's in this station's queue today; zero: none
	Room        int       // to which they are called now; zero: none
	Waiting     bool      // they are in the waiting room
	Unqueued    bool      // its patient is known, and has no number here today
	Issuer      string    // of the report that raised it, unless that is Place or points to a protected condition
	Phone       string    // of the station
	OutcomePath string    // the form that ends it, if it has no page of its own
	Since       time.Time // since when it waits
	People      []ID      // the patient's linked records
	Clinicians  []ID      // for whom it rings in the county; at a station it rings for whoever is at the desk
	Answerer    string    // name of who took or closed it
	Attendant   string    // name of who is in Task.Attended
	Escalation  Escalation
	Relayed     bool // another site wrote the task, so it came through the county
	Unrated     bool // Task.By has yet to say whether it was real
}

// InCounty reports whether the county is known to have the alarm. A station to which an alarm is passed on gets its
// Escalation only with the next step.
func (a *AlarmItem) InCounty() bool { return a.Relayed || !a.Escalation.Arrived.IsZero() }

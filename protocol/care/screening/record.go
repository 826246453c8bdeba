package screening

import (
	"bytes"
	"cmp"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/triage"
)

// KindScreening is the kind of complaints that get the danger screen, or need a doctor today.
const KindScreening protocol.Kind = "screening"

var (
	ScreeningKind = care.Declare[Screening](KindScreening, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Subject: "person", Merge: mergeScreenings, Decider: care.Doctor})
	ScreeningsByPerson  = ScreeningKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
	ScreeningsByOutcome = ScreeningKind.Index(protocol.Index{Name: "outcome", Fields: []string{"person", "state"}, Time: "at"})
	ScreeningsByState   = ScreeningKind.Index(protocol.Index{Name: "state", Fields: []string{"site", "state"}, Time: "due"})
)

// ConfirmWithin is how long a question about a doubtful cue may stay unanswered before a doctor is called.
const ConfirmWithin = 2 * time.Minute

const screeningLasts = 24 * time.Hour // for which its guidance is shown

// The states of a screening.
const (
	StateAsking     = "asking"     // a question waits, and its time runs
	StateUnanswered = "unanswered" // a doctor was called; the question can still be answered
	StateToday      = "today"      // no emergency was found, and a doctor is needed today
	StateOffered    = "offered"    // a question waits, and leaving it opens nothing
	StateSettled    = "settled"
)

// Actions that a host runs for a doubtful cue.
const (
	DoubtAction      protocol.ActionName = "triage.doubt"      // with an AlarmReport, when the form failed
	UnansweredAction protocol.ActionName = "triage.unanswered" // with an Unanswered
)

// DangerScreen is contributed by the service that serves ConfirmPath.
type DangerScreen struct {
	AddressView protocol.ActionName // gives the screen.Address of an emergency page
}

func (DangerScreen) IsContribution() {}

// Unanswered is the input of UnansweredAction. It does nothing before the screening is due, unless the resident left.
type Unanswered struct {
	Screening care.ID `json:"screening"`
	Left      bool    `json:"left,omitzero"`
	By        care.ID `json:"by,omitempty"` // who left; it counts only for the one who was asked
}

// Screening is the urgency of one complaint. It is written in the Change that stores the complaint, so a doubt is on
// record before its first question is shown.
type Screening struct {
	Person    care.ID        `json:"person"`
	By        care.ID        `json:"by"` // the person or a proxy
	About     protocol.Ref   `json:"about"`
	Path      string         `json:"path"` // of the resident's page for About, which follows the questions
	Site      protocol.Site  `json:"site"`
	At        time.Time      `json:"at"`
	Complaint Complaint      `json:"complaint"`
	Urgency   triage.Urgency `json:"urgency"`
	Flag      string         `json:"flag,omitempty"` // suspected, or that of the emergency
	Reasons   []triage.Text  `json:"reasons,omitempty"`
	Advice    triage.Text    `json:"advice,omitzero"`
	Question  string         `json:"question,omitempty"` // the open one
	Wording   triage.Text    `json:"wording,omitzero"`
	Tiles     []SignTile     `json:"tiles,omitempty"` // while the danger signs can be answered
	Task      triage.Task    `json:"task,omitempty"`  // what stopping here opens
	Outcome   Outcome        `json:"outcome,omitzero"`
	State     string         `json:"state"`
	Due       time.Time      `json:"due,omitzero"`
	Alerted   time.Time      `json:"alerted,omitzero"` // when the doubt itself opened a task
	Rest      protocol.Rest  `json:",unknown"`
}

// Outcome is the urgency that a clinician found afterwards, by which a county measures its misses.
type Outcome struct {
	Urgency triage.Urgency `json:"urgency"`
	By      care.ID        `json:"by"`
	At      time.Time      `json:"at"`
}

// OnEmergency lets a service treat a confirmed doubt about one of its records as it treats a clear danger sign.
type OnEmergency struct {
	Kind  protocol.Kind
	Raise func(d *care.Deed, id care.ID, flag, text string) error
}

func (OnEmergency) IsContribution() {}

// ConfirmPath is the page that asks a screening's open question.
func ConfirmPath(id care.ID) string { return "/triage/confirm/" + string(id) }

// Screen stores the result of Assess for the record that the action has written, if it is urgent or gets the danger
// screen. A resident's present complaint does, and any other for which the caller sets c.Screen. The caller raises the
// alarm of a clear emergency itself; an enquiry's is stored so that the asker can still say who is ill.
func Screen(d *care.Deed, person care.ID, c Complaint, r triage.Result, about protocol.Ref, path string) error {
	present := r.Confirm || r.WrongDose || c.AskDose || r.Present && (!c.Reply || len(r.Symptoms) > 0)
	c.Screen = (c.Screen || present) && canAsk(d)
	s := Screening{Person: person, By: d.Actor.ID, About: about, Path: path, Complaint: c}
	_, declared := s.Enquiry(d.Roster())
	if r.Urgency == triage.Emergency {
		if !declared || !c.Screen {
			return nil
		}
		return s.Save(d, d.NewID(), r)
	}
	if !c.Screen && r.Urgency != triage.Urgent {
		return nil
	}
	recalled := c
	if err := Recall(d, person, &recalled, about); err != nil {
		return err
	}
	if len(recalled.Answers) > len(c.Answers) {
		again, err := Assess(d, person, &recalled)
		if err != nil {
			return err
		}
		if again.Urgency != triage.Emergency { // otherwise the resident's own answer raises the alarm
			c, r = recalled, again
		}
	}
	s.Complaint = c
	return s.Save(d, d.NewID(), r)
}

// Offer stores a danger screen that does not come before the result of a general question. The result links to it.
func Offer(d *care.Deed, person care.ID, c Complaint, r triage.Result, about protocol.Ref, path string) error {
	if !canAsk(d) {
		return nil
	}
	s := Screening{Person: person, By: d.Actor.ID, About: about, Path: path, Site: d.Site(), At: d.Now(), Complaint: c}
	s.Urgency, s.State, s.Question, s.Wording = r.Urgency, StateOffered, WhoQuestion, whoWording
	if pointsToNobodyElse(d, c) {
		s.Tiles = signTiles(r.Tiles)
	}
	return s.write(d, d.NewID())
}

// Unscreened reports a screening whose danger signs were never opened, and which therefore says nothing about them.
func (s *Screening) Unscreened() bool {
	return !s.Complaint.Screen && s.Urgency.Rank() < triage.Urgent.Rank()
}

// canAsk reports whether this host has a page on which the actor can answer.
func canAsk(d *care.Deed) bool {
	return d.Actor.Role == care.Resident && len(care.Contributions[DangerScreen](d.Roster())) > 0
}

// Save stores a result. An open question gets ConfirmWithin anew, and an answer of "not sure" calls a doctor once the
// questions are over.
func (s *Screening) Save(d *care.Deed, id care.ID, r triage.Result) error {
	var own bool
	if s.At.IsZero() {
		s.Site, s.At = d.Site(), d.Now()
		err := s.settleFailedForms(d)
		if err != nil {
			return err
		}
		if own, err = s.isPlainlyOwn(d); err != nil {
			return err
		}
	}
	s.show(r)
	if s.Question == WhoQuestion && (own || formNamedPatient(d, s.Complaint, s.About)) {
		s.Tiles = signTiles(r.Tiles)
	}
	s.Due = time.Time{}
	if err := s.cancelUnregistered(d); err != nil {
		return err
	}
	asking := s.Question != ""
	switch {
	case asking && s.Task != "":
		s.State, s.Due = StateAsking, d.Now().Add(ConfirmWithin)
	case r.Urgency == triage.Urgent && !r.Confirm && !s.Complaint.Unregistered(): // the asker's other pages repeat it
		s.State = StateToday
	case asking:
		s.State = StateOffered
	default:
		s.State = StateSettled
	}
	if !asking && s.Task != "" && r.Urgency != triage.Emergency {
		return s.Alert(d, id)
	}
	if err := s.write(d, id); err != nil {
		return err
	}
	if r.Urgency == triage.Emergency {
		return care.CloseDoubt(d, id)
	}
	return nil
}

func (s *Screening) show(r triage.Result) {
	s.Urgency, s.Flag, s.Reasons = r.Urgency, cmp.Or(r.Flag, r.Suspected), r.Reasons
	open := s.Complaint.Open(r)
	s.Question, s.Wording, s.Task, s.Tiles, s.Advice = open.Question, open.Wording, r.Task, nil, triage.Text{}
	if s.Question == SignsQuestion {
		s.Tiles = signTiles(r.Tiles)
	}
	if len(r.Conditions) > 0 {
		s.Advice = r.Conditions[0].Advice
	}
}

func (s *Screening) write(d *care.Deed, id care.ID) error {
	return care.Put(d, ScreeningKind, id, s)
}

// settleFailedForms takes over the doubt that was stored when the same words came in a form that was refused.
func (s *Screening) settleFailedForms(d *care.Deed) error {
	earlier, err := Recent(d, s.Person)
	for i := 0; i < len(earlier) && err == nil; i++ {
		e := &earlier[i].Value
		if e.State == StateAsking && e.About == care.ResidentKind.Ref(s.Person) && e.Site == s.Site &&
			strings.Contains(s.Complaint.Text, e.Complaint.Text) {
			e.State, e.Question, e.Wording = StateSettled, "", triage.Text{}
			err = e.write(d, earlier[i].Ref.ID)
		}
	}
	return err
}

// Alert opens the task of a doubt that the resident did not dispel: an alarm if a sign stands, and otherwise a
// call-back. It opens each once.
func (s *Screening) Alert(d *care.Deed, id care.ID) error {
	if s.State == StateAsking {
		s.State = StateUnanswered
	}
	if s.Alerted.IsZero() {
		s.Alerted = d.Now()
	}
	if err := s.write(d, id); err != nil {
		return err
	}
	if s.signStands() {
		if err := care.CloseDoubt(d, id); err != nil {
			return err
		}
		task := "sign-" + id
		if _, tile := s.Complaint.standingTick().split(); tile != "" { // each tile is new evidence
			task += care.ID("." + strings.ReplaceAll(tile, "+", "-"))
		}
		return care.AlarmAbout(s.Person, care.SignLeftWords).RaiseAlarm(d, task, s.Flag, s.Complaint.Account())
	}
	alarmed, err := care.Exists(d, care.TaskKind.Ref("sign-"+id))
	if err != nil {
		return err
	}
	if alarmed {
		return nil
	}
	return care.AlarmAbout(s.Person, care.DoubtWords).RaiseAlarm(d, "doubt-"+id, s.Flag, s.Complaint.Account())
}

func (s *Screening) signStands() bool {
	if s.Task == "" { // the answers decide
		return triage.Default().SignStands(s.Complaint.Case(), s.Flag, s.Question)
	}
	return s.Task == triage.Alarm
}

// Recent lists a person's screenings of the last day, newest first.
func Recent(r protocol.Reader, person care.ID) ([]care.Found[Screening], error) {
	return care.All(r, ScreeningKind, ScreeningsByPerson.For(person).Since(r.Now().Add(-screeningLasts)).NewestFirst())
}

// mergeScreenings keeps the graver result of a screening that was answered at two sites, then the one that got further.
// The later outcome stays.
func mergeScreenings(a, b protocol.Value) (protocol.Value, bool) {
	var x, y Screening
	if protocol.Decode(a, &x) != nil || protocol.Decode(b, &y) != nil {
		return nil, false
	}
	if cmp.Or(x.Urgency.Rank()-y.Urgency.Rank(), len(x.Complaint.Answers)-len(y.Complaint.Answers), bytes.Compare(a, b)) < 0 {
		a, x, y = b, y, x
	}
	if !y.Outcome.At.After(x.Outcome.At) {
		return a, true
	}
	x.Outcome = y.Outcome
	merged, err := protocol.Encode(&x)
	return merged, err == nil
}

// askNext names the screening in a Change whose question the resident must answer next.
func askNext(c *protocol.Change, answer *care.Answer) {
	if c.Actor.Role != care.Resident {
		return
	}
	for _, w := range c.Writes {
		var s Screening
		if w.Ref.Kind == KindScreening && w.Decode(&s) == nil && s.Question != "" && !s.Unscreened() {
			answer.Asks, answer.Untimed = w.Ref.ID, s.State != StateAsking
			return
		}
	}
}

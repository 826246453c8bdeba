// Package consultation has the records of an online consultation (a virtual FHIR Encounter) that other services read.
// The consult service writes them, and has the rules of each type of case.
package consultation

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// KindCase is the kind of Case.
const KindCase protocol.Kind = "consult-case"

// CaseKind declares cases.
var (
	CaseKind = care.Declare[Case](KindCase, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Subject: "person", Decider: care.Supervisor})
	CasesByPerson      = CaseKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
	CasesByDoctor      = CaseKind.Index(protocol.Index{Name: "doctor", Fields: []string{"doctor", "state"}, Time: "at"})
	CasesByMember      = CaseKind.Index(protocol.Index{Name: "member", Fields: []string{"members[]"}, Time: "at"})
	CasesByMemberState = CaseKind.Index(protocol.Index{Name: "member-state", Fields: []string{"members[]", "state"}, Time: "at"})
	CasesByType        = CaseKind.Index(protocol.Index{Name: "type", Fields: []string{"type", "state"}, Time: "at"})
	CasesBySite        = CaseKind.Index(protocol.Index{Name: "site", Fields: []string{"site", "state"}, Time: "at"})
	AllCases           = CaseKind.Index(protocol.Index{Name: "all", Time: "at"})
	CasesByDue         = CaseKind.Index(protocol.Index{Name: "due", Time: "due"})
)

// Case is one consultation. It holds no clinical text, which is in its Entries, so queues and bills can read it.
// Its visit note and survey have the same ID.
type Case struct {
	ID     care.ID       `json:"id"`
	Type   Type          `json:"type"`
	Mode   Mode          `json:"mode"`
	Person care.ID       `json:"person"`
	Site   protocol.Site `json:"site"` // where it was requested
	By     care.ID       `json:"by"`   // the patient, a relative or a village doctor
	At     time.Time     `json:"at"`
	Terms  string        `json:"terms,omitempty"` // version of the notice that the patient agreed to

	Organisation care.ID   `json:"organisation"`
	Doctor       care.ID   `json:"doctor,omitempty"`  // responsible for it; empty until one is assigned
	Members      []care.ID `json:"members,omitempty"` // other staff who take part
	Urgent       bool      `json:"urgent,omitzero"`
	Fen          care.Fen  `json:"fen,omitzero"`
	Code         string    `json:"code,omitempty"`   // of the price
	Pickup       care.ID   `json:"pickup,omitempty"` // of a renewal; see Renew.Place

	State    State         `json:"state"`
	Due      time.Time     `json:"due,omitzero"` // when the state times out; set by the county
	Queued   time.Time     `json:"queued,omitzero"`
	Accepted time.Time     `json:"accepted,omitzero"`
	Answered time.Time     `json:"answered,omitzero"` // first reply of a responsible doctor
	Signed   time.Time     `json:"signed,omitzero"`   // of its interpretation
	Closed   time.Time     `json:"closed,omitzero"`
	Outcome  Outcome       `json:"outcome,omitempty"`
	Cause    string        `json:"cause,omitempty"` // code of the red flag, or of the reason for referral
	Rest     protocol.Rest `json:",unknown"`
}

func (c *Case) OtherPatientRefusal() error {
	return protocol.Refuse("other-patient", "居民说生病的不是这位就诊人，不能接诊。请退诊，并请病人用自己的名字问诊").Offer(c.Path())
}

// Path is the case's page on every channel.
func (c *Case) Path() string { return "/consult/case/" + string(c.ID) }

// Includes reports whether a member of staff takes part.
func (c *Case) Includes(staff care.ID) bool {
	return c.Doctor == staff && !c.Queued.IsZero() || slices.Contains(c.Members, staff)
}

func (c *Case) NeedState(states ...State) error {
	switch {
	case slices.Contains(states, c.State):
		return nil
	case c.State == Closed:
		return protocol.Refuse("case-closed", "这次问诊已经结束").Offer(c.Path())
	case c.State == Unpaid:
		return protocol.Refuse("case-unpaid", "这次问诊还没有缴费").Offer(c.Path())
	case c.State == Queued:
		return protocol.Refuse("not-accepted", "医生还没有接诊").Offer(c.Path())
	}
	return protocol.Refuse("already-accepted", "医生已经接诊").Offer(c.Path())
}

// PrivateFrom reports whether who is a delegate who did not open the case.
func (c *Case) PrivateFrom(r protocol.Reader, who care.Actor) (bool, error) {
	if delegate, err := care.IsDelegate(r, who); !delegate || err != nil {
		return false, err
	}
	opened, err := care.SamePerson(r, c.By, who.ID)
	return !opened, err
}

// Concerns reports whether a person is the case's patient. Attachments are checked on every read, because a merge of
// two residents' records can be undone.
func (c *Case) Concerns(r protocol.Reader, person care.ID) (bool, error) {
	names, err := care.Names(r, c.Person)
	return slices.Contains(names, person), err
}

// CheckPatient requires a living person identified by a document or by a doctor.
func (c *Case) CheckPatient(r protocol.Reader) error {
	p, err := care.ReadOrNone(r, care.ResidentKind, c.Person)
	if err == nil && p.Document.Number == "" && p.Vouched == "" {
		return protocol.Refuse("not-identified", "网上问诊要先实名登记，请找村医办理")
	}
	return cmp.Or(err, care.NeedLiving(r, c.Person))
}

func (c *Case) BelongsTo(care.ID) care.Owner {
	return care.Owner{Place: c.Organisation, Site: c.Site, Author: c.By}
}

// NeedType refuses a case of another type.
func (c *Case) NeedType(t Type) error {
	if c.Type != t {
		return protocol.Refuse("wrong-type", "这种问诊不能办理这一项").Offer(c.Path())
	}
	return nil
}

func (c *Case) ReferPath() string {
	return "/referral/new/" + string(c.Person) + "?case=" + string(c.ID)
}

func (c *Case) ActiveSince(t time.Time) bool {
	return !c.Accepted.IsZero() && (c.State != Closed || !c.Closed.Before(t))
}

// PartRef names a record that has the case's ID.
func (c *Case) PartRef(kind protocol.Kind) protocol.Ref { return protocol.Ref{Kind: kind, ID: c.ID} }

func (c *Case) ResultTask() care.ID { return c.ID + ".result" }

func (c *Case) MinutesPath() string { return "/consult/minutes/" + string(c.ID) }

func (c *Case) NeedOpinion() error {
	if c.Signed.IsZero() {
		return protocol.Refuse("not-signed", "会诊意见还没有签名").Offer(c.Path())
	}
	return nil
}

// NeedNoDecision refuses unless the case ended with nothing to sign: without an opinion, or the patient has died.
func (c *Case) NeedNoDecision(r protocol.Reader) error {
	dead, err := care.Deceased(r, c.Person)
	if err == nil && (c.State != Closed || c.Outcome == Completed && !dead) {
		err = protocol.Refuse("decision-needed", "请在收到会诊意见后选择处理方式并签名").Offer(c.Path())
	}
	return err
}

func (c *Case) AdvicePath() string { return "/consult/advice/" + string(c.ID) }

// ScheduleTask is the centre's task for version 0, and the station's notice of each later version.
func (c *Case) ScheduleTask(version int) care.ID {
	return care.ID(fmt.Sprintf("%s.schedule%d", c.ID, version))
}

// InCare reports whether the case is open, or has sent the patient on without a note.
func (c *Case) InCare() bool {
	return c.State != Closed || c.Outcome == RedFlag || c.Outcome == Referred
}

// OnwardPath is the page that follows the danger questions.
func (c *Case) OnwardPath() string {
	if c.State == Unpaid {
		return "/consult/sent/" + string(c.ID)
	}
	return c.Path()
}

// Aborted reports whether the case was broken off.
func (c *Case) Aborted() bool { return c.Outcome != "" && c.Outcome != Completed }

// Mode is how the requester wants to talk. Messages work in every mode.
type Mode string

// The modes.
const (
	ByText  Mode = "text"
	ByVoice Mode = "voice"
	ByVideo Mode = "video"
)

// Outcome is why a case is closed. Only a Completed case keeps its fee.
type Outcome string

// The outcomes.
const (
	Completed Outcome = "completed"
	Referred  Outcome = "referred" // ended for face-to-face care
	Declined  Outcome = "declined"
	Cancelled Outcome = "cancelled"
	Expired   Outcome = "expired"
	RedFlag   Outcome = "red-flag"
)

// State is the progress of a case.
type State string

// The states.
const (
	Unpaid State = "unpaid"
	Queued State = "queued"
	Active State = "active"
	Closed State = "closed"
)

// Type is what a case is for. Its value is the catalogue item that switches it on.
type Type string

// The types.
const (
	Question       Type = "consult"        // 图文问诊
	Interpretation Type = "interpretation" // 报告解读
	Renewal        Type = "prescription"   // 复诊续方
	Teleconsult    Type = "teleconsult"    // 基层医院会诊
)

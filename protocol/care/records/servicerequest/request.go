// Package servicerequest has the records of ordered tests (FHIR ServiceRequest) and of the catalogue that offers them.
// The order service writes them.
package servicerequest

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// KindRequest is the kind of ServiceRequest records. Its index "person" is ordered by At.
const KindRequest protocol.Kind = "service-request"

// RequestKind declares requests.
var (
	RequestKind = care.Declare[ServiceRequest](KindRequest, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Edits: care.EditedWhole, Decider: care.Supervisor})
	RequestsByPerson   = RequestKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
	RequestsByNumber   = RequestKind.Index(protocol.Index{Name: "number", Fields: []string{"number"}, Time: "at"})
	RequestsByOrg      = RequestKind.Index(protocol.Index{Name: "org", Fields: []string{"org", "status"}, Time: "at"})
	RequestsByUnsigned = RequestKind.Index(protocol.Index{Name: "unsigned", Fields: []string{"unsigned", "org"}, Time: "at"})
	RequestsByDoctor   = RequestKind.Index(protocol.Index{Name: "doctor", Fields: []string{"doctor", "unsigned"}, Time: "at"})
	RequestsBySite     = RequestKind.Index(protocol.Index{Name: "site", Fields: []string{"site", "status"}, Time: "at"})
	RequestsByDue      = RequestKind.Index(protocol.Index{Name: "due", Time: "due"})
)

// ServiceRequest is one ordered test or check-up. Any site creates one; only the county changes it.
type ServiceRequest struct {
	ID     care.ID `json:"id"`
	Person care.ID `json:"person"`
	Number string  `json:"number"` // placer order number
	Test
	Start    time.Time     `json:"start"` // of the slot
	By       care.ID       `json:"by"`    // the resident, their proxy, or a doctor
	Site     protocol.Site `json:"site"`
	At       time.Time     `json:"at"`
	Decision care.ID       `json:"decision,omitempty"` // the teleconsultation decision that it follows

	Requester care.ID `json:"requester,omitempty"` // By, if that is a county doctor

	// Of a test that was ordered with others. Its price is then Share, and Fen is zero, because the requisition is
	// paid as a whole.
	Requisition []care.ID `json:"requisition,omitempty"` // the requests of the form, this one included
	Share       care.Fen  `json:"share,omitzero"`

	Advice string `json:"advice,omitempty"` // of the doctor who placed it, on fasting or medicines; it replaces a review

	Status     Status    `json:"status"`
	Concerns   []string  `json:"concerns,omitempty"`   // zh-CN: why it may be unsuitable
	Assessment string    `json:"assessment,omitempty"` // how a doctor resolved the concerns
	Unsigned   bool      `json:"unsigned,omitzero"`    // indexed: it waits for a countersignature
	Signer     care.ID   `json:"signer,omitempty"`
	Signed     time.Time `json:"signed,omitzero"`
	Cause      string    `json:"cause,omitempty"`  // of the cancellation
	Reason     string    `json:"reason,omitempty"` // a doctor's words for it

	Interfaced bool      `json:"interfaced,omitzero"` // it goes to the hospital's system
	Transmit   bool      `json:"transmit,omitzero"`   // set only on the revisions that the connector sends
	Accepted   time.Time `json:"accepted,omitzero"`   // by the hospital
	Filler     string    `json:"filler,omitempty"`    // filler order number
	Collected  time.Time `json:"collected,omitzero"`
	Reports    []care.ID `json:"reports,omitempty"`

	Changed time.Time     `json:"changed"`      // when Status last changed
	Due     time.Time     `json:"due,omitzero"` // of the next timer
	Rest    protocol.Rest `json:",unknown"`
}

// Mark is the status in words.
func (s *ServiceRequest) Mark() screen.Mark {
	if s.Held() {
		return statusMarks[InReview]
	}
	if s.Unconfirmed() {
		return screen.Mark{Kind: screen.Calm, Text: "等医院接收"}
	}
	return statusMarks[s.Status]
}

// OnHold reports whether the hospital must not perform the order for now.
func (s *ServiceRequest) OnHold() bool { return s.Held() }

// Held reports whether the order waits for a doctor to assess a pregnancy that was recorded after its screening.
// It keeps its status, since it may be signed, paid and with the hospital already.
func (s *ServiceRequest) Held() bool {
	return s.Upcoming() && s.Assessment == "" && slices.Contains(s.Concerns, ConcernPregnantSince)
}

func (s *ServiceRequest) Unconfirmed() bool {
	return s.Status == Active && s.Interfaced && s.Accepted.IsZero()
}

func (s *ServiceRequest) Upcoming() bool { return s.Is(InReview, Unpaid, Active) }

func (s *ServiceRequest) Is(statuses ...Status) bool { return slices.Contains(statuses, s.Status) }

func (s *ServiceRequest) NeedsAssessment() bool { return len(s.Concerns) > 0 && s.Assessment == "" }

// IsFor reports whether the order is a person's, under any of their linked records.
func (s *ServiceRequest) IsFor(r protocol.Reader, person care.ID) (bool, error) {
	names, err := care.Names(r, s.Person)
	return person == s.Person || slices.Contains(names, person), err
}

func (s *ServiceRequest) Cancellable() bool { return s.Is(Requested, InReview, Unpaid, Active) }

func (s *ServiceRequest) Delivered() bool { return s.Is(Collected, Completed) }

func (s *ServiceRequest) BelongsTo(care.ID) care.Owner {
	return care.Owner{Place: s.Org, Site: s.Site, Author: s.By}
}

// Ids names the requests of the requisition. The first is also the ID of the form.
func (s *ServiceRequest) Ids() []care.ID {
	if len(s.Requisition) == 0 {
		return []care.ID{s.ID}
	}
	return s.Requisition
}

func (s *ServiceRequest) Price() care.Fen { return s.Fen + s.Share }

func (s *ServiceRequest) AwaitsResult() bool { return s.Is(Active, Cancelling, Collected) }

// TakesEntry reports whether staff enter the result, because no hospital system sends it.
func (s *ServiceRequest) TakesEntry() bool { return s.Status == Collected && !s.Interfaced }

// TaskRows gives a label and the words of each task. Another test's task is labelled with that test.
func (s *ServiceRequest) TaskRows(tasks []care.Found[care.Task]) (rows []string) {
	for _, t := range tasks {
		label := "待核实"
		if t.Value.About.ID != s.ID {
			label = cmp.Or(t.Value.Subject, label)
		}
		rows = append(rows, label, t.Value.Words)
	}
	return rows
}

// Status is the progress of a ServiceRequest.
type Status string

// The statuses.
const (
	Requested  Status = "requested"  // no slot is confirmed yet
	InReview   Status = "review"     // a doctor must countersign before payment
	Unpaid     Status = "unpaid"     // the slot is held until it starts
	Active     Status = "active"     // released to the hospital
	Cancelling Status = "cancelling" // the hospital has not confirmed the cancellation
	Collected  Status = "collected"  // sampled, or the examination began: no refund
	Completed  Status = "completed"  // a final report is matched
	Cancelled  Status = "cancelled"
)

var statusMarks = map[Status]screen.Mark{
	Requested:  {Kind: screen.Calm, Text: "已申请，时间还没确认"},
	InReview:   {Kind: screen.Calm, Text: "等医生审核"},
	Unpaid:     {Kind: screen.Info, Text: "待缴费"},
	Active:     {Kind: screen.Good, Text: "已约好"},
	Cancelling: {Kind: screen.Calm, Text: "正在取消"},
	Collected:  {Kind: screen.Calm, Text: "已检查，等报告"},
	Completed:  {Kind: screen.Good, Text: "医院已出报告"},
	Cancelled:  {Kind: screen.Warn, Text: "已取消"},
}

// ConcernPregnantSince holds an order whose patient was recorded as pregnant after it was placed.
const ConcernPregnantSince = "申请后登记了妊娠，须重新核实"

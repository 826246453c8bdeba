package consult

import (
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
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

// Mode is how the requester wants to talk. Messages work in every mode.
type Mode string

// The modes.
const (
	ByText  Mode = "text"
	ByVoice Mode = "voice"
	ByVideo Mode = "video"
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

// Ref names a case.
func Ref(id care.ID) protocol.Ref { return protocol.Ref{Kind: KindCase, ID: id} }

// Path is the case's page on every channel.
func (c *Case) Path() string { return "/consult/case/" + string(c.ID) }

// ByCase is the input of what needs only a case.
type ByCase struct {
	Case care.ID `json:"case"`
}

// Load reads a case without checking access. A Stop counts even before the county has applied it.
func Load(r protocol.Reader, id care.ID) (*Case, error) {
	c, _, err := care.Read[Case](r, Ref(id))
	if errors.Is(err, protocol.ErrNotFound) {
		return nil, protocol.Refuse("not-found", "没有找到这次问诊")
	}
	if err != nil {
		return nil, err
	}
	return &c, c.applyStop(r)
}

// save writes the case. Except for its first revision, call it in the county only.
func (c *Case) save(d *care.Deed) error {
	_, err := care.Write(d, protocol.Draft{Ref: Ref(c.ID), Subject: c.Person}, c)
	return err
}

// includes reports whether a member of staff takes part.
func (c *Case) includes(staff care.ID) bool {
	return c.Doctor == staff && !c.Queued.IsZero() || slices.Contains(c.Members, staff)
}

func (c *Case) needState(states ...State) error {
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

// casesOf lists a person's cases, newest first. In a delegate's view or action it lists only those open to them.
func casesOf(r protocol.Reader, person care.ID) ([]*Case, error) {
	cases, err := findCases(r, protocol.Query{Index: "person", Match: []string{string(person)}, Latest: true})
	if err != nil {
		return nil, err
	}
	return withoutPrivate(r, cases)
}

func findCases(r protocol.Reader, q protocol.Query) (out []*Case, err error) {
	q.Kind = KindCase
	found, err := care.All[Case](r, q)
	if err != nil {
		return nil, err
	}
	return withStops(r, found)
}

func withStops(r protocol.Reader, found []care.Found[Case]) (out []*Case, err error) {
	for i := 0; i < len(found) && err == nil; i++ {
		out, err = append(out, &found[i].Value), found[i].Value.applyStop(r)
	}
	return out, err
}

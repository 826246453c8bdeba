package care

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care/screen"
)

// SettleAction is the action within which the county runs a Settlement. A reaction that follows a service's own
// cancellation by name must follow this one too.
const SettleAction protocol.ActionName = "ending.settle"

// Commitments is the Contribution that declares what an Ending does to the open records of one kind. The county asks
// after every ending and after every write of the kind, so a record from an offline station is reached too. Refunds
// need no code here: they follow from Billing.
type Commitments struct {
	Kind  protocol.Kind
	Label string          // zh-CN; staff without access to health records see it
	Also  []protocol.Kind // further kinds that hold the state, under the same ID
	Roles []Role          // of which Commitment.Staff must keep one

	// OfPatient and OfStaff list the records that may be open; nil: none. See Indexed.
	OfPatient, OfStaff func(r protocol.Reader, e Ending) ([]ID, error)
	// Open describes a record, or returns nil if it is not open.
	Open func(r protocol.Reader, id ID) (*Commitment, error)
	// Resume undoes a cancellation once the ending is taken back. Nil: the patient's doctor is told of it instead.
	Resume func(d *Deed, id ID) error
	// Tasks is equivalent to TaskType.ClosesAtDeath for these reasons. New services declare that.
	Tasks []string

	// Authority marks a right to act for a resident. Its endings are those of AuthorityEnding.
	Authority bool
	// OfHolder lists the records, open or not, whose Commitment.Holder is the ending's subject; nil: none.
	OfHolder func(r protocol.Reader, e Ending) ([]ID, error)
	// Restore is Resume by a doctor's decision: once the ending is taken back, their task offers it. It may refuse.
	Restore func(d *Deed, id ID) error
	// Describe tells the owner of a task which record it is, if the record has no page. It may be nil.
	Describe func(l *Look, id ID) ([]screen.SummaryRow, error)
}

// Commitment is one open record.
type Commitment struct {
	Person ID // each may be empty
	Staff  ID
	Holder ID     // a resident who holds it for Person
	Path   string // of its page
	// Settle says what an ending of Person, Holder or Staff means for it. The zero Settlement leaves it alone.
	Settle func(e Ending) Settlement
}

// Settlement cancels a commitment, hands it to a role, or cancels it and tells that role.
type Settlement struct {
	// Cancel is put off while an urgent task about the record is open.
	Cancel func(d *Deed) error

	To    Role
	Site  protocol.Site // for To Doctor; empty: the patient's home station
	Words string        // zh-CN, of the task
	// Path is the page on which To resolves the commitment, which closes the task. Empty: To closes it with a note.
	Path string
	// Announce runs once, with the hand-over. It may be nil.
	Announce func(d *Deed) error
}

// EndingSource is the Contribution of a service that records a patient's ending itself.
type EndingSource struct {
	Kinds []protocol.Kind // whose writes begin it or take it back
	Of    func(r protocol.Reader, person ID) (Ending, error)
}

func (Commitments) IsContribution()  {}
func (EndingSource) IsContribution() {}

// Indexed lists records by an index whose fields are the ending's subject and then rest.
func Indexed(index protocol.Query, rest ...string) func(protocol.Reader, Ending) ([]ID, error) {
	return func(r protocol.Reader, e Ending) ([]ID, error) {
		return IDs(r, index.Where(append([]string{string(e.Subject)}, rest...)...))
	}
}

// IDs names the records that a query finds, and opens none of them.
func IDs(r protocol.Reader, q protocol.Query) (ids []ID, err error) {
	q.Shut = true
	for rec, err := range Every(r, q) {
		if err != nil {
			return nil, err
		}
		ids = append(ids, rec.Ref.ID)
	}
	return ids, nil
}

// Package summary computes what is true of a patient now from statements about them: allergies, conditions, medicines
// in use, pregnancy, key results and rechecks.
//
// Statements are append-only and name those that they replace. Build is a pure function of the set that a site holds,
// so sites need no merge and the order of arrival cannot matter. chart.SummaryOf reads that set, and RecordStatement adds to it.
package summary

import (
	"hash/fnv"
	"strconv"
	"time"

	"xiangyi/protocol"
)

// Fact is the type of a statement.
type Fact string

// The facts, with what identifies one of each in Statement.Key.
const (
	Allergy   Fact = "allergy"   // substances or class, else its text; empty for None and Unknown
	Condition Fact = "condition" // ICD-10 code, else its name
	Medicine  Fact = "medicine"  // ingredients and route
	Pregnancy Fact = "pregnancy" // empty: a person has one
	Result    Fact = "result"    // analyte
	Recheck   Fact = "recheck"   // its source
)

// Facts lists all of them.
var Facts = []Fact{Allergy, Condition, Medicine, Pregnancy, Result, Recheck}

// Status is what a statement says of its fact.
type Status string

// The statuses. They are stored.
const (
	Active        Status = "active"
	Suspected     Status = "suspected" // a condition, or an allergy history that was not understood
	Resolved      Status = "resolved"
	Refuted       Status = "refuted"
	InError       Status = "entered-in-error"
	Stopped       Status = "stopped"
	Completed     Status = "completed" // a course or a recheck
	None          Status = "none"      // no known allergy; not pregnant
	Unknown       Status = "unknown"   // asked, but not established
	Breastfeeding Status = "breastfeeding"
)

// Reporter is who says something that no clinician has confirmed. A report can add caution, and never removes any.
type Reporter string

// The reporters. They are stored.
const (
	ByResident     Reporter = "resident"
	ByLetter       Reporter = "letter"
	ByHospital     Reporter = "hospital"
	ByPrescription Reporter = "prescription" // a tick on the order form
	ByProse        Reporter = "prose"        // proposed from the text of a note
	ByImport       Reporter = "imported"     // a list from the county's earlier system
	ByDose         Reporter = "dose"         // one of several medicines that were running when a reaction began
)

// Statement is what somebody said of one fact. It is stored as it is, or read from another record by an adapter.
type Statement struct {
	Person protocol.ID `json:"person"`
	Fact   Fact        `json:"fact"`
	Key    string      `json:"key,omitempty"`
	Status Status      `json:"status"`

	Name   string `json:"name,omitempty"`   // as people read it
	Code   string `json:"code,omitempty"`   // ICD-10 codes, or space-separated substance and class codes
	Detail string `json:"detail,omitempty"` // an allergy's reaction, or the reason for a decision
	Severe bool   `json:"severe,omitzero"`  // anaphylaxis or a severe skin reaction
	Order  Order  `json:"order,omitzero"`
	Until  string `json:"until,omitempty"` // yyyy-mm-dd: the last day of a supply, course or pregnancy status; a recheck's day

	Advised time.Time `json:"advised,omitzero"` // of a clinician's stop: when a hospital advised it

	Reporter Reporter      `json:"reporter,omitempty"` // empty: a clinician
	Source   protocol.Ref  `json:"source,omitzero"`    // the record whose withdrawal and protection it follows
	Replaces []protocol.ID `json:"replaces,omitempty"` // the statements that its author saw and overruled
	Undoes   protocol.ID   `json:"undoes,omitempty"`   // a statement that was a mistake; this one says nothing else
	Linked   []protocol.ID `json:"linked,omitempty"`   // the resident records that counted as one person, if several

	By        protocol.ID   `json:"by"`
	Site      protocol.Site `json:"site"`
	At        time.Time     `json:"at"`
	Protected bool          `json:"protected,omitzero"`
	Rest      protocol.Rest `json:",unknown"`

	// The rest is set when it is read.

	ID        protocol.ID `json:"-"`
	Position  int         `json:"-"` // among those of its source
	Stored    bool        `json:"-"` // it is a record of its own
	Held      bool        `json:"-"` // its item waits for a person to file it; see Hold
	HeldPath  string      `json:"-"` // of a held one: the staff page on which its item is filed
	Void      bool        `json:"-"` // its source was withdrawn, or its supply came back
	Withdrawn bool        `json:"-"` // of a void medicine: it was recorded in error, and not handed out
	Separated bool        `json:"-"` // Linked proved to be different people, so it replaces nothing
	Copy      bool        `json:"-"` // a form was prefilled with it, so it counts only once its original is gone
	Inferred  bool        `json:"-"` // its record does not say what the author had seen
	TopUp     bool        `json:"-"` // a supply that is long-term only because an earlier one was: it may be meant as a course
	History   bool        `json:"-"` // a condition from a past history (既往史)
	Wording   string      `json:"-"` // of an allergy: the clause that states it, as typed
	Passage   string      `json:"-"` // the prose that proposes it
	Mention   bool        `json:"-"` // a medicine that an import or a hospital's document names; the latter may have changed it
	OpenEnded bool        `json:"-"` // Order.LongTerm only keeps it in the checks: its source does not call it long-term
	Unread    bool        `json:"-"` // Name may say more than Code
	Sample    Sample      `json:"-"` // of a result
}

// StatementBytes is about what a statement takes in memory, with its own texts.
const StatementBytes = 900

// Holds reports whether the statement asserts its fact.
func (s *Statement) Holds() bool { return s.Status == Active || s.Status == Suspected }

// Reported reports whether the statement awaits a clinician's confirmation.
func (s *Statement) Reported() bool { return s.Reporter != "" }

// Undo returns the statement that takes s back, so that what s replaced counts again.
func (s *Statement) Undo() Statement {
	return Statement{Person: s.Person, Fact: s.Fact, Status: InError, Undoes: s.ID}
}

// DerivedID names a statement that an adapter reads from a record. It is equal at every site, and survives a
// correction of the record that leaves the parts alone. Stored statements refer to it, so it must never change.
func DerivedID(source protocol.ID, parts ...string) protocol.ID {
	return source + "." + protocol.ID(digest(parts))
}

func digest[T ~string](parts []T) string {
	h := fnv.New64a()
	for _, part := range parts {
		h.Write([]byte(part))
		h.Write([]byte{0})
	}
	return strconv.FormatUint(h.Sum64(), 36)
}

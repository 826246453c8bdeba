package care

import (
	"bytes"
	"errors"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/seal"
)

// KindRetraction is the kind of records that mark another record as entered in error. ID: see RetractionRef.
const KindRetraction protocol.Kind = "retraction"

// Retraction says that a record was entered in error. It is final, and the record's revisions stay in its History.
type Retraction struct {
	Person   ID            `json:"person"`
	About    protocol.Ref  `json:"about"`
	Revision string        `json:"revision,omitempty"` // the head that was withdrawn
	Written  time.Time     `json:"written,omitzero"`   // when that head was stored
	Reason   string        `json:"reason,omitempty"`
	Cause    protocol.Ref  `json:"cause,omitzero"`   // the withdrawn record that this one depends on
	Part     bool          `json:"part,omitzero"`    // it belongs to Cause, and has no entry of its own
	Stays    bool          `json:"stays,omitzero"`   // something was done on it, such as dispensing, so it is still shown
	Refiled  bool          `json:"refiled,omitzero"` // under another patient, whom this record must not name
	By       ID            `json:"by"`
	Site     protocol.Site `json:"site"`
	At       time.Time     `json:"at"`
	Rest     protocol.Rest `json:",unknown"`
}

var (
	RetractionKind = Declare[Retraction](KindRetraction, protocol.ClassHealth, protocol.RetainClinical,
		Kind{Subject: "person", Merge: mergeRetractions, Decider: Supervisor})
	RetractionsByPerson = RetractionKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "written"})
	AllRetractions      = RetractionKind.Index(protocol.Index{Name: "all", Time: "at"})
)

// mergeRetractions keeps the earlier of two, with what either site saw happen.
func mergeRetractions(a, b protocol.Value) (protocol.Value, bool) {
	var x, y Retraction
	if protocol.Decode(a, &x) != nil || protocol.Decode(b, &y) != nil {
		return nil, false
	}
	if y.At.Before(x.At) || y.At.Equal(x.At) && bytes.Compare(a, b) > 0 {
		x, y = y, x
	}
	x.Stays, x.Refiled = x.Stays || y.Stays, x.Refiled || y.Refiled
	v, err := protocol.Encode(&x)
	return v, err == nil
}

// RetractionRef names the retraction of a record: "KIND.ID", or a digest if that is too long.
func RetractionRef(about protocol.Ref) protocol.Ref {
	id := ID(about.Kind) + "." + about.ID
	if !id.Valid() {
		id = ID(seal.Sum([]byte(id)).String())
	}
	return RetractionKind.Ref(id)
}

// RetractedRef reverses RetractionRef, for a follower that does not open values. It fails for a digest.
func RetractedRef(retraction protocol.Ref) (about protocol.Ref, ok bool) {
	kind, id, ok := strings.Cut(string(retraction.ID), ".")
	return protocol.Ref{Kind: protocol.Kind(kind), ID: ID(id)}, ok && retraction.Kind == KindRetraction
}

// RetractionPath is the page that withdraws a record, and afterwards shows its marked entry.
func RetractionPath(about protocol.Ref) string {
	return "/correction/record/" + string(about.Kind) + "/" + string(about.ID)
}

// Retracted reports whether a record was withdrawn. Actions and views need not ask, since the engine hides such
// records from them. Reactions and chores read the store directly, and must.
func Retracted(r protocol.Reader, ref protocol.Ref) (bool, error) {
	_, err := r.Heads(RetractionRef(ref))
	if errors.Is(err, protocol.ErrNotFound) {
		return false, nil
	}
	return err == nil, err
}

// Retracts reports whether a Change withdraws a record.
func Retracts(c *protocol.Change, ref protocol.Ref) bool {
	mark := RetractionRef(ref)
	return slices.ContainsFunc(c.Writes, func(w protocol.Write) bool { return w.Ref == mark })
}

// RevisedSince reports whether a record was corrected or withdrawn after a time. A page that shows a text beside the
// present state of a record asks it with the time of the text, and warns.
func RevisedSince(r protocol.Reader, ref protocol.Ref, since time.Time) (bool, error) {
	if gone, err := Retracted(r, ref); gone || err != nil {
		return gone, err
	}
	history, err := Unmasked(r).History(ref)
	if errors.Is(err, protocol.ErrNotFound) {
		return false, nil
	}
	for i := 1; i < len(history); i++ {
		if history[i].HLC.Time().After(since) && !bytes.Equal(history[i].Value, history[i-1].Value) {
			return true, err
		}
	}
	return false, err
}

// protectedWhenWithdrawn reads the label of a record that the engine hides, since what derives from it keeps that label.
func protectedWhenWithdrawn(r protocol.Reader, ref protocol.Ref) (bool, error) {
	history, err := r.History(ref)
	if errors.Is(err, protocol.ErrNotFound) {
		return false, nil
	}
	return len(history) > 0 && Protected(&history[len(history)-1]), err
}

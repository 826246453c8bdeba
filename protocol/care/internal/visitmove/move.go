package visitmove

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/internal/merge"
)

// Kind is the kind of Move. ID: see Move.ID.
const Kind protocol.Kind = "visit-move"

// Reason is what a moved record says on the wrong chart. It names nobody.
const Reason = "写错了人"

// Holder is who got a visit's medicine.
type Holder string

// The holders. They are stored.
const (
	HeldByPatient Holder = "patient" // whom the doctor really saw
	HeldByChart   Holder = "chart"   // the person whose chart it is
	HeldByNobody  Holder = "nobody"  // it is back on the shelf
)

// Move says that a visit is being moved or voided, and how far that has come. Its subject is Person.
type Move struct {
	Person care.ID `json:"person"` // the right patient; if the visit is only voided, the person on the chart
	Note   care.ID `json:"note"`   // the withdrawn one
	Void   bool    `json:"void,omitzero"`
	Holder Holder  `json:"holder,omitempty"` // empty: nothing was handed out, or nobody has said
	Steps  []Step  `json:"steps"`

	By   care.ID       `json:"by"`
	Site protocol.Site `json:"site"`
	At   time.Time     `json:"at"`
	Rest protocol.Rest `json:",unknown"`

	// Only within the doctor's action.
	Withdrawal *care.Retracting `json:"-"` // of the note
	Plan       []string         `json:"-"` // the Item.Plan of the steps that move
}

var (
	MoveKind = care.Declare[Move](Kind, protocol.ClassHealth, protocol.RetainClinical, care.Kind{
		Subject: "person",
		Edits:   care.EditedWhole,
		Merge: merge.Decoded(func(x, y *Move) (*Move, bool) {
			x.Absorb(y)
			return x, x.Holder == y.Holder
		}),
		Decider: care.Doctor,
	})
	MovesByNote = MoveKind.Index(protocol.Index{Name: "note", Fields: []string{"note"}, Time: "at"})
)

// Step is the work on one item.
type Step struct {
	About protocol.Ref  `json:"about"`
	Moves bool          `json:"moves,omitzero"` // otherwise it is only withdrawn
	Site  protocol.Site `json:"site"`           // that runs it
	State State         `json:"state,omitempty"`
}

// State is how far a Step has come. The zero value is pending.
type State string

// The states. They are stored.
const (
	Done   State = "done"
	ByHand State = "by-hand" // it failed, or its kind does not move: a doctor has to see to it
)

// ID is also that of the right patient's note.
func (m *Move) ID(r protocol.Reader) care.ID { return m.NewID(r, m.Note) }

// Ref names the move.
func (m *Move) Ref(r protocol.Reader) protocol.Ref { return MoveKind.Ref(m.ID(r)) }

// NewID names the right patient's copy of a record, alike at every site and in every attempt. Records that share an ID
// go on sharing one.
func (m *Move) NewID(r protocol.Reader, old care.ID) care.ID {
	return r.PersonID(string(Kind), string(old+" "+m.Person))
}

// Moves reports whether the right patient gets a record, or has got it.
func (m *Move) Moves(old protocol.Ref) bool {
	return slices.ContainsFunc(m.Steps, func(s Step) bool { return s.About == old && s.Moves && s.State != ByHand })
}

// Pending reports whether a step of a kind has yet to run.
func (m *Move) Pending(kind protocol.Kind) bool {
	return slices.ContainsFunc(m.Steps, func(s Step) bool { return s.About.Kind == kind && s.State == "" })
}

// Complete reports whether every step is done.
func (m *Move) Complete() bool {
	return !slices.ContainsFunc(m.Steps, func(s Step) bool { return s.State != Done })
}

// Absorb takes in the steps that another site has made of the same move.
func (m *Move) Absorb(other *Move) {
	for _, s := range other.Steps {
		at := slices.IndexFunc(m.Steps, func(own Step) bool { return own.About == s.About })
		switch {
		case at < 0:
			m.Steps = append(m.Steps, s)
		case s.State == Done, m.Steps[at].State == "":
			m.Steps[at].State = s.State
		}
	}
}

// Decode reads a move with the progress of all its heads.
func Decode(rec *protocol.Record) (*Move, error) {
	m := new(Move)
	for i := range rec.Heads {
		var head Move
		if err := rec.Heads[i].Decode(&head); err != nil {
			return nil, fmt.Errorf("read a visit's move: %w", err)
		}
		if i == 0 {
			*m = head
		}
		m.Absorb(&head)
	}
	return m, nil
}

// Of lists the moves of a note that this site has. Only sites that worked apart make several.
func Of(r protocol.Reader, note care.ID) (out []*Move, _ error) {
	for rec, err := range care.Every(r, MovesByNote.For(note)) {
		if errors.Is(err, protocol.ErrNoIndex) {
			return nil, nil // a roster without the correction service
		}
		if err != nil {
			return nil, fmt.Errorf("list a visit's moves: %w", err)
		}
		m, err := Decode(&rec)
		if err != nil {
			return nil, err
		}
		out = append(out, m)
	}
	return out, nil
}

// Original reads a record as it was before it was withdrawn, or else as it is.
func Original[T any](r protocol.Reader, c care.Collection[T], id care.ID) (value T, head protocol.Head, _ error) {
	ref := c.Ref(id)
	t, err := care.ReadOrNone(r, care.RetractionKind, care.RetractionRef(ref).ID)
	if err != nil {
		return value, head, err
	}
	if t.Person == "" {
		value, rec, err := care.Read(r, c, id)
		if err != nil {
			return value, head, err
		}
		return value, *care.StrictestHead(&rec), nil
	}
	history, err := r.History(ref)
	if err != nil {
		return value, head, fmt.Errorf("read a withdrawn %s: %w", ref.Kind, err)
	}
	at := slices.IndexFunc(history, func(h protocol.Head) bool { return h.Rev.String() == t.Revision })
	if at < 0 {
		return value, head, fmt.Errorf("read a withdrawn %s: %w", ref.Kind, protocol.ErrNotFound)
	}
	err = history[at].Decode(&value)
	return value, history[at], err
}

// Withdraw withdraws a record with the move's note, unless that has happened.
func (m *Move) Withdraw(d *care.Deed, k care.Retractable, id care.ID) error {
	ref := protocol.Ref{Kind: k.Kind, ID: id}
	withdrawn, err := care.Retracted(d, ref)
	if err != nil {
		return err
	}
	if withdrawn {
		return nil
	}
	rec, err := d.Get(ref)
	if err != nil {
		return fmt.Errorf("withdraw %s: %w", k.Kind, err)
	}
	return k.Retract(d, &care.Retracting{Retraction: care.Retraction{Reason: Reason, Cause: chart.VisitNoteKind.Ref(m.Note)}, Record: &rec})
}

package care

import (
	"cmp"
	"errors"
	"slices"

	"xiangyi/protocol"
)

// Retractable lets the records of a kind be withdrawn as entered in error. A health record on the chart's timeline
// is retractable without it, in the mode RetractHidden.
type Retractable struct {
	Kind  protocol.Kind
	Label string // zh-CN
	Mode  RetractionMode
	Parts []protocol.Kind // whose records of the same ID are withdrawn with it

	// DependsOn is the kind of a record that this one is withdrawn with, and DependsBy the field that holds its ID;
	// without one, the two have the same ID.
	DependsOn protocol.Kind
	DependsBy string

	// AnyClinician lets every treating clinician withdraw it. Otherwise only the staff whom its fields "by"
	// and "doctor" name may, if there are any.
	AnyClinician bool
	// RefilePath, followed by the ID of the first write, is where a refiled record opens. Empty: it never moves.
	RefilePath string

	// Questions lists what a clinician is asked on withdrawing it. It may be nil.
	Questions func(r protocol.Reader, rec *protocol.Record) ([]Question, error)
	// Cancel runs just before the record is marked. It undoes what the service derived from the record, ends the
	// record's own state, and refiles. It may be nil, and may refuse.
	Cancel func(d *Deed, w *Retracting) error
	// ActedOn reports whether something real came of a record in the mode RetractWorkflow, such as dispensing. It then
	// stays in sight, also if that happened at another site after the withdrawal.
	ActedOn func(r protocol.Reader, id ID) (bool, error)
	// Voided reads the service's own mark, in the mode RetractSelfMarked.
	Voided func(rec *protocol.Record) (bool, error)
}

// RetractionMode is how the engine treats a withdrawn record.
type RetractionMode uint8

// The modes.
const (
	// RetractHidden leaves it out of all scans. For clinical actions and views it is not found, and cannot be written.
	RetractHidden RetractionMode = iota
	// RetractWorkflow is for what has money or another party's work attached. Actions and payment pages still see it, to
	// cancel and refund. Clinical views neither list nor open it, unless it was acted on or has an urgent task.
	RetractWorkflow
	// RetractSelfMarked is for a kind with its own void state, which Cancel sets. No Retraction is written.
	RetractSelfMarked
)

// Question is one decision that a withdrawal needs.
type Question struct {
	About   string // the user's text that it concerns
	Hint    string // zh-CN
	Options []Coded
}

// Retracting is a withdrawal in progress.
type Retracting struct {
	Retraction
	Record  *protocol.Record
	To      ID                // the patient to refile it under; empty: none
	Answers map[string]string // the chosen option by Question.About; a question may be left open

	Dependants []protocol.Record // all that is withdrawn with Record; set for a FactReview
}

// AfterRetraction runs in the county for each withdrawn record, so that a service can flag what cites it. It may run
// more than once.
type AfterRetraction func(d *Deed, t *Retraction) error

func (Retractable) IsContribution()     {}
func (AfterRetraction) IsContribution() {}

// Retractables lists the kinds of a roster that can be withdrawn.
func Retractables(roster []Service) []Retractable {
	all, kinds := Contributions[Retractable](roster), Kinds(roster)
	for _, t := range Contributions[TimelineKind](roster) {
		kind, label := t.TimelineKind()
		declared := slices.ContainsFunc(all, func(r Retractable) bool { return r.Kind == kind })
		clinical := slices.ContainsFunc(kinds, func(k protocol.KindSpec) bool {
			return k.Kind == kind && k.Class >= protocol.ClassHealth && cmp.Or(registeredPurpose(k.Kind), ForCare) == ForCare
		})
		if clinical && !declared && kind != KindRetraction {
			all = append(all, Retractable{Kind: kind, Label: label})
		}
	}
	return all
}

// Retractable returns how records of a kind are withdrawn, or nil if withdrawn ones are not hidden.
func (d *Deed) Retractable(kind protocol.Kind) *Retractable { return d.engine.retractable[kind] }

// Retract withdraws w.Record with its parts, and closes the tasks about it. The caller has checked who may, and sets
// Reason and Cause. The county then withdraws what depends on the record.
func (k *Retractable) Retract(d *Deed, w *Retracting) error {
	head := w.Record.Head()
	w.Person, w.About, w.Revision, w.Written = head.Subject, w.Record.Ref, head.Rev.String(), DateOf(head)
	w.By, w.Site, w.At, w.Refiled = d.Actor.ID, d.Site(), d.Now(), w.To != ""
	tasks, err := All(d, TaskKind, TasksByAbout.For(w.About.ID))
	if err != nil {
		return err
	}
	if k.ActedOn != nil {
		if w.Stays, err = k.ActedOn(d, w.About.ID); err != nil {
			return err
		}
	}
	if k.Cancel != nil {
		if err := k.Cancel(d, w); err != nil || k.Mode == RetractSelfMarked {
			return err
		}
	}
	if err := k.settleTasks(d, w, tasks); err != nil {
		return err
	}
	if _, err := Write(d, RetractionKind, protocol.Draft{Ref: RetractionRef(w.About), Subject: w.Person}, &w.Retraction); err != nil {
		return err
	}
	for _, kind := range k.Parts {
		part := Retraction{Person: w.Person, Cause: w.About, Part: true, Stays: w.Stays, By: w.By, Site: w.Site, At: w.At}
		part.About = protocol.Ref{Kind: kind, ID: w.About.ID}
		if err := Put(d, RetractionKind, RetractionRef(part.About).ID, &part); err != nil {
			return err
		}
	}
	return nil
}

// settleTasks closes the routine tasks that Cancel left open. An urgent one is a clinician's to close, so its record
// must stay within reach.
func (k *Retractable) settleTasks(d *Deed, w *Retracting, tasks []Found[Task]) error {
	var routine []ID
	for _, f := range tasks {
		if about := f.Value.About.Kind; about != k.Kind && !slices.Contains(k.Parts, about) {
			continue
		}
		t, rec, err := Read(d, TaskKind, f.Ref.ID)
		if err != nil {
			return err
		}
		ends, err := d.endsByRule(&Found[Task]{Record: rec, Value: t})
		switch {
		case err != nil:
			return err
		case t.State != "open", t.Now && ends:
		case !t.Now:
			routine = append(routine, f.Ref.ID)
		case k.Mode == RetractWorkflow:
			w.Stays = true
		default:
			return protocol.Refuse("urgent-open", "这条记录还有紧急待办没有处理，请先处理再作废").Offer(t.Path)
		}
	}
	if w.Stays {
		return nil
	}
	var errs []error
	for _, id := range routine {
		errs = append(errs, closeWithRecord(d, id))
	}
	return errors.Join(errs...)
}

func closeWithRecord(d *Deed, id ID) error {
	t, _, err := Read(d, TaskKind, id)
	if err != nil {
		return err
	}
	return t.close(d, id, "entered-in-error")
}

// TimelineKind is a Contribution that lists a kind's records in the patient's chart.
type TimelineKind interface {
	Contribution
	TimelineKind() (kind protocol.Kind, label string)
}

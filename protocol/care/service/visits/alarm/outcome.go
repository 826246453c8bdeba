package alarm

import (
	"bytes"
	"cmp"
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
)

// KindOutcome is the kind of the records that say whether an alarm was real. ID: its task.
const KindOutcome protocol.Kind = "alarm-outcome"

// Verdict is the judgement of the clinician who closed an alarm.
type Verdict string

// The verdicts.
const (
	Unrated Verdict = "unrated"
	Real    Verdict = "real"
	False   Verdict = "false"
)

// Outcome follows the closing of an alarm on any service's page. It names no patient.
type Outcome struct {
	Site    protocol.Site `json:"site,omitempty"`
	Raised  time.Time     `json:"raised"`
	Closed  time.Time     `json:"closed"`
	By      care.ID       `json:"by"`
	Verdict Verdict       `json:"verdict"`
	Rest    protocol.Rest `json:",unknown"`
}

var (
	OutcomeKind = care.Declare[Outcome](KindOutcome, protocol.ClassInternal, protocol.RetainOperational,
		care.Kind{Merge: mergeOutcomes, Decider: care.Supervisor})
	OutcomesByVerdict = OutcomeKind.Index(protocol.Index{Name: "verdict", Fields: []string{"verdict"}, Time: "closed"})
)

// closed finds the alarms that a clinician closed here. The call button claims no danger, so it is not rated.
func (s service) closed(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
	if c.Site != r.Site() || !slices.Contains(care.Clinicians, c.Actor.Role) {
		return nil, nil
	}
	var tasks []care.ID
	for _, w := range c.Writes {
		if w.Ref.Kind != care.KindTask {
			continue
		}
		t, err := readTask(r, w.Ref.ID)
		if err != nil {
			return nil, err
		}
		closedByActor := t.State == "done" && t.By == c.Actor.ID
		if !closedByActor || !s.types.Rings(t) || t.Reason == care.CallReason {
			continue
		}
		own, err := typedByCloser(r, t)
		if err != nil {
			return nil, err
		}
		if !own {
			tasks = append(tasks, w.Ref.ID)
		}
	}
	return requests("alarm.await-outcome", tasks)
}

// typedByCloser reports whether the alarm is about a reading that its closer typed in, which needs no verdict.
func typedByCloser(r protocol.Reader, t care.Task) (bool, error) {
	if t.About.Kind != observation.KindObservation {
		return false, nil
	}
	o, err := care.ReadOrNone(r, observation.ObservationKind, t.About.ID)
	return o.By == t.By && o.Method != observation.ByInstrument, err
}

func awaitOutcome(d *care.Deed, in taskInput) error {
	t, err := readTask(d, in.Task)
	if err != nil {
		return err
	}
	was, err := care.ReadOrNone(d, OutcomeKind, in.Task)
	if err != nil {
		return err
	}
	if t.State != "done" || was.Closed.Equal(t.Closed) {
		return nil
	}
	o := Outcome{Site: t.Site, Raised: t.LastRaised(), Closed: t.Closed, By: t.By, Verdict: Unrated, Rest: was.Rest}
	_, err = care.Write(d, OutcomeKind, protocol.Draft{Ref: OutcomeKind.Ref(in.Task), Scopes: t.StationScopes()}, &o)
	return err
}

type rating struct {
	Task    care.ID `json:"task"`
	Verdict Verdict `json:"verdict"`
}

// Check implements care.Checked.
func (in rating) Check() error {
	if !in.Task.Valid() || in.Verdict != Real && in.Verdict != False {
		return protocol.Refuse("bad-verdict", "请选择属实或误报")
	}
	return nil
}

func rate(d *care.Deed, in rating) error {
	o, err := care.ReadOrNone(d, OutcomeKind, in.Task)
	if err != nil {
		return err
	}
	if o.By != d.Actor.ID {
		return protocol.Refuse("not-your-task", "只能由处理该警报的医生记录是否属实")
	}
	o.Verdict = in.Verdict
	return care.Put(d, OutcomeKind, in.Task, &o)
}

// latelyClosed lists the closed alarms that a page still mentions.
func latelyClosed(r protocol.Reader) ([]care.AlarmItem, error) {
	var items []care.AlarmItem
	for _, verdict := range []Verdict{Unrated, Real, False} {
		period := toldAsClosed
		if verdict == Unrated {
			period = askFor
		}
		outcomes, err := care.All(r, OutcomeKind, OutcomesByVerdict.Where(string(verdict)).Since(r.Now().Add(-period)))
		if errors.Is(err, protocol.ErrNoIndex) { // just after an upgrade
			return nil, nil
		}
		if err != nil {
			return nil, err
		}
		for _, o := range outcomes {
			t, err := readTask(r, o.Ref.ID)
			if err != nil {
				return nil, err
			}
			if t.State == "done" {
				unrated := o.Value.Verdict == Unrated && o.Value.By == t.By
				items = append(items, care.AlarmItem{ID: o.Ref.ID, Task: t, Unrated: unrated})
			}
		}
	}
	return items, nil
}

// mergeOutcomes counts an alarm that was closed at two sites as real if either clinician found it so.
func mergeOutcomes(a, b protocol.Value) (protocol.Value, bool) {
	var x, y Outcome
	if protocol.Decode(a, &x) != nil || protocol.Decode(b, &y) != nil {
		return nil, false
	}
	order := []Verdict{Unrated, False, Real}
	if cmp.Or(slices.Index(order, x.Verdict)-slices.Index(order, y.Verdict), bytes.Compare(a, b)) < 0 {
		return b, true
	}
	return a, true
}

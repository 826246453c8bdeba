package ending

import (
	"cmp"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/seal"
)

// State is the outcome of a Step.
type State string

// The states.
const (
	Cancelled State = "cancelled"
	Handed    State = "handed"   // a role has a task for it
	Noted     State = "noted"    // that task was closed with a note
	Resolved  State = "resolved" // the commitment needs nobody any more
	Resumed   State = "resumed"  // the ending was taken back, and so was the cancellation
	Lapsed    State = "lapsed"   // the ending was taken back, and the cancellation stands
)

// Step is what an ending did to one commitment. Only the county writes it. ID: derived from About.
type Step struct {
	About  protocol.Ref     `json:"about"`
	Person care.ID          `json:"person,omitempty"`
	Staff  care.ID          `json:"staff,omitempty"`    // set if it is their ending
	Holder care.ID          `json:"guardian,omitempty"` // likewise
	Cause  care.EndingCause `json:"cause"`
	Since  time.Time        `json:"since,omitzero"` // of the ending
	State  State            `json:"state"`
	For    care.Role        `json:"for,omitempty"`
	Task   care.ID          `json:"task,omitempty"`
	Path   string           `json:"path,omitempty"`
	At     time.Time        `json:"at"`
	Rest   protocol.Rest    `json:",unknown"`
}

var (
	StepKind = care.Declare[Step](KindStep, protocol.ClassPersonal, protocol.RetainClinical,
		care.Kind{Decider: care.Supervisor})
	StepsByPerson = StepKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
	StepsByStaff  = StepKind.Index(protocol.Index{Name: "staff", Fields: []string{"staff"}, Time: "at"})
	StepsByState  = StepKind.Index(protocol.Index{Name: "state", Fields: []string{"state"}, Time: "at"})
	StepsByCause  = StepKind.Index(protocol.Index{Name: "cause", Fields: []string{"cause"}, Time: "at"})
)

// TaskReason is the Reason of the tasks that this service opens.
const TaskReason = "ending"

// regretPeriod is how long after a cancellation the doctor is still told that its ending was taken back.
const regretPeriod = 30 * 24 * time.Hour

func digest(text string) string { return seal.Sum([]byte(text)).String()[:32] }

// StepRef names the step about a commitment.
func StepRef(about protocol.Ref) protocol.Ref {
	return StepKind.Ref(care.ID(digest(about.String())))
}

type settleInput struct {
	About    protocol.Ref `json:"about"`
	Transfer string       `json:"transfer,omitempty"` // describes the transfer of the member of staff whom About names
}

func (g *registry) settle(d *care.Deed, in settleInput) error {
	if in.Transfer != "" {
		return openTransferTask(d, in)
	}
	work, err := g.due(d, in.About)
	if work == nil || err != nil {
		return err
	}
	return work(d)
}

// due returns what a commitment still needs, or nil.
func (g *registry) due(r protocol.Reader, about protocol.Ref) (func(*care.Deed) error, error) {
	kind := g.byKind[about.Kind]
	if kind == nil {
		return nil, nil
	}
	step, err := care.ReadOrNone(r, StepKind, StepRef(about).ID)
	if err != nil {
		return nil, err
	}
	next, s, err := g.plan(r, kind, about)
	if err != nil {
		return nil, err
	}
	handed := (step.State == Handed || step.State == Noted) && step.Cause == next.Cause && step.Since.Equal(next.Since)
	switch {
	case s.Cancel != nil, s.To != "" && !handed:
		return func(d *care.Deed) error { return next.apply(d, s, &step) }, nil
	case step.State == Handed && s.To == "":
		return func(d *care.Deed) error { return step.conclude(d, Resolved) }, nil
	case step.State == Handed:
		task, err := care.ReadOrNone(r, care.TaskKind, step.Task)
		if task.State == "open" || err != nil {
			return nil, err
		}
		return func(d *care.Deed) error { return step.conclude(d, Noted) }, nil
	case step.State == Cancelled:
		endings, err := g.endings(r, kind, step.Staff, step.patient())
		if len(endings) > 0 || err != nil {
			return nil, err
		}
		return func(d *care.Deed) error { return step.takeBack(d, kind) }, nil
	case step.State == Lapsed && kind.Restore != nil: // the offer is taken, or the authority was granted anew
		open, err := kind.Open(r, about.ID)
		if open == nil {
			return nil, err
		}
		return func(d *care.Deed) error { return step.conclude(d, Resumed) }, nil
	}
	return nil, nil
}

// patient is whose ending it was, if a patient's.
func (s *Step) patient() care.ID {
	if s.Staff != "" {
		return ""
	}
	return cmp.Or(s.Holder, s.Person)
}

// endings lists those that stand, the patient's first.
func (g *registry) endings(r protocol.Reader, kind *care.Commitments, staff care.ID, people ...care.ID) (out []care.Ending, err error) {
	endingOf := care.PatientEnding
	if kind.Authority {
		endingOf = care.AuthorityEnding
	}
	var e care.Ending
	for _, person := range people {
		if person == "" {
			continue
		}
		if e, err = endingOf(r, person, g.sources); err != nil {
			return nil, err
		}
		if e.Cause != "" {
			out = append(out, e)
		}
	}
	if staff != "" {
		if e, err = care.StaffEnding(r, staff, kind.Roles...); e.Cause != "" {
			out = append(out, e)
		}
	}
	return out, err
}

// plan finds the first ending that affects a commitment.
func (g *registry) plan(r protocol.Reader, kind *care.Commitments, about protocol.Ref) (Step, care.Settlement, error) {
	if gone, err := care.Retracted(r, about); gone || err != nil {
		return Step{}, care.Settlement{}, err
	}
	c, err := kind.Open(r, about.ID)
	if c == nil || err != nil {
		return Step{}, care.Settlement{}, err
	}
	endings, err := g.endings(r, kind, c.Staff, c.Person, c.Holder)
	if err != nil {
		return Step{}, care.Settlement{}, err
	}
	for _, e := range endings {
		s := c.Settle(e)
		if s.Cancel == nil && s.To == "" {
			continue
		}
		step := Step{About: about, Person: c.Person, Cause: e.Cause, Since: e.At.UTC(), Path: c.Path}
		if !e.OfPatient() {
			step.Staff = e.Subject
		} else if e.Subject == c.Holder {
			step.Holder = c.Holder
		}
		if s.Cancel != nil {
			s, err = guardCancellation(r, about, e, s)
		}
		return step, s, err
	}
	return Step{}, care.Settlement{}, nil
}

// guardCancellation puts a cancellation off while it could close an urgent task. It also tells a station that made the
// commitment after the ending, since it was offline.
func guardCancellation(r protocol.Reader, about protocol.Ref, e care.Ending, s care.Settlement) (care.Settlement, error) {
	tasks, err := care.All(r, care.TaskKind, care.TasksByAbout.For(about.ID))
	if err != nil {
		return s, err
	}
	for _, t := range tasks {
		if t.Value.Now && t.Value.State == "open" {
			return care.Settlement{To: care.Doctor, Words: "居民已死亡、迁出或注销，但有紧急事项未处理，没有自动取消。请核实"}, nil
		}
	}
	if s.To != "" || !e.OfPatient() || about.Kind == care.KindTask {
		return s, nil
	}
	history, err := r.History(about)
	if len(history) > 0 && history[0].Site != protocol.County && care.DateOf(&history[0]).After(e.At) {
		s.To, s.Site, s.Words = care.Doctor, history[0].Site, "居民已死亡、迁出或注销，本站此后办理的业务已由县平台取消。请核实"
	}
	return s, err
}

// apply runs the settlement first, so that the Change is about the commitment.
func (s *Step) apply(d *care.Deed, with care.Settlement, previous *Step) error {
	run := with.Announce
	if s.State = Handed; with.Cancel != nil {
		s.State, run = Cancelled, with.Cancel
	}
	if run != nil {
		if err := run(d); err != nil {
			return err
		}
	}
	if err := previous.closeTask(d); err != nil {
		return err
	}
	return s.save(d, with)
}

func (s *Step) closeTask(d *care.Deed) error {
	if s.Task == "" {
		return nil
	}
	return care.DecideTask(d, s.Task, "settled")
}

func (s *Step) conclude(d *care.Deed, state State) error {
	if err := s.closeTask(d); err != nil {
		return err
	}
	s.State = state
	return s.save(d, care.Settlement{})
}

// takeBack undoes a cancellation if the service can. If not, and the ending was a patient's, it tells their doctor.
func (s *Step) takeBack(d *care.Deed, kind *care.Commitments) error {
	if kind.Resume != nil {
		if err := kind.Resume(d, s.About.ID); err != nil {
			return err
		}
		return s.conclude(d, Resumed)
	}
	if s.Staff != "" || kind.Restore == nil && d.Now().Sub(s.At) > regretPeriod {
		s.State = Lapsed
		return s.save(d, care.Settlement{})
	}
	if err := s.closeTask(d); err != nil {
		return err
	}
	s.State = Lapsed
	if kind.Restore != nil {
		return s.save(d, care.Settlement{To: care.Doctor, Words: offerWords})
	}
	return s.save(d, care.Settlement{To: care.Doctor, Words: "死亡、迁出或注销已撤销，此前取消的业务不会恢复。请联系居民重新办理"})
}

// save writes the step, with a task if the settlement names a role. A resident without a station has the supervisor.
func (s *Step) save(d *care.Deed, with care.Settlement) error {
	draft := protocol.Draft{Ref: StepRef(s.About), Subject: s.Person}
	if with.To != "" {
		t := care.Task{
			Reason: TaskReason, For: with.To, Site: protocol.County, About: s.About, Person: s.Person, Words: with.Words,
			Path: cmp.Or(with.Path, stepPath+string(draft.Ref.ID)),
		}
		if t.For == care.Doctor {
			home, err := homeOf(d, s.Person)
			if err != nil {
				return err
			}
			if t.Site = cmp.Or(with.Site, home, protocol.County); t.Site == protocol.County {
				t.For = care.Supervisor
			} else {
				draft.Scopes = []protocol.Scope{protocol.SiteScope(t.Site)}
			}
		}
		s.For, s.Task = t.For, d.NewID()
		if err := t.Open(d, s.Task, draft.Scopes...); err != nil {
			return err
		}
	}
	s.At = d.Now()
	_, err := care.Write(d, StepKind, draft, s)
	return err
}

func homeOf(r protocol.Reader, person care.ID) (protocol.Site, error) {
	if person == "" {
		return "", nil
	}
	main, err := care.Main(r, person)
	if err != nil {
		return "", err
	}
	p, err := care.ReadOrNone(r, care.ResidentKind, main)
	return p.Home, err
}

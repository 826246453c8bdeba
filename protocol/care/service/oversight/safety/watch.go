package safety

import (
	"fmt"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

func openMatters(r protocol.Reader) ([]care.Found[Matter], error) {
	return care.All(r, MatterKind, MattersByState.Where("open"))
}

// chores are the county's: what is overdue, the weekly self-check, and who was reached by a leak and does not know.
func (s seen) chores(r protocol.Reader) ([]care.Request, error) {
	if r.Site() != protocol.County {
		return nil, nil
	}
	all, err := openMatters(r)
	if err != nil {
		return nil, err
	}
	var out []care.Request
	for _, m := range all {
		if next := m.Value.next(); next != nil && r.Now().After(next.Due) {
			out = append(out, ask("safety.overdue", "safety:"+string(m.Ref.ID)+":"+next.Name, &Doing{Matter: m.Ref.ID, Step: next.Name}))
		}
		if m.Value.ownerOverdue(r.Now()) {
			key := fmt.Sprintf("safety:late%d:%s", len(m.Value.Assignments), m.Ref.ID)
			out = append(out, ask("safety.escalate", key, &matterInput{Matter: m.Ref.ID}))
		}
	}
	plans, err := plansOf(r)
	if err != nil {
		return nil, err
	}
	for _, p := range plans {
		if due := p.Value.due(); r.Now().After(due) {
			out = append(out, ask("safety.drill-due", "safety:drill:"+string(p.Ref.ID)+due.Format(":060102"), &PlanNamed{p.Ref.ID}))
		}
	}
	leaks, err := s.leaks(r)
	if err != nil {
		return nil, err
	}
	out = append(out, leaks...)
	year, week := r.Now().In(care.Zone).ISOWeek()
	return append(out, ask("safety.check", fmt.Sprintf("safety:check:%d-%d", year, week), &struct{}{})), nil
}

// leaks are the clerk's next pieces of all that are open.
func (s seen) leaks(r protocol.Reader) (out []care.Request, err error) {
	open, err := care.All(r, LeakKind, LeaksByState.Where("open"))
	for i := 0; i < len(open) && err == nil; i++ {
		l := &open[i]
		var find, tell []care.Request
		if find, err = s.find(r, l.Ref.ID, &l.Value); err != nil {
			return nil, err
		}
		tell, err = toTell(r, l.Ref.ID, &l.Value)
		out = append(append(out, find...), tell...)
	}
	return out, err
}

func ask(name protocol.ActionName, key string, in any) care.Request {
	raw, err := protocol.Encode(in)
	if err != nil {
		panic(fmt.Sprintf("input of %s: %v", name, err)) // inputs are our own structs
	}
	return care.Request{Actor: care.Machine("safety"), Name: name, Input: raw, Key: key[:min(len(key), 64)]}
}

func taskID(matter care.ID, step string) care.ID { return "safety-" + matter + "-" + care.ID(step) }

// overdue opens a task for who answers for the matter.
func overdue() care.Action {
	type late Doing // without the check of what was typed
	return care.Do(act("safety.overdue", "安全事件超过期限", care.InCounty, care.System), func(d *care.Deed, in late) error {
		m, err := read(d, in.Matter)
		if err != nil {
			return err
		}
		c, _ := courseOf(m.Sort)
		t := care.Task{Reason: "safety", For: c.answers, Site: m.Site, About: MatterKind.Ref(in.Matter), Path: "/safety/matter/" + string(in.Matter), Words: fmt.Sprintf("%s：“%s”超过期限，请马上处理", c.label, stepLabel(c, in.Step))}
		return t.Open(d, taskID(in.Matter, in.Step))
	})
}

func stepLabel(c course, name string) string {
	for _, s := range c.steps {
		if s.name == name {
			return s.label
		}
	}
	return name
}

// check opens the week's self-check, with what the records say by themselves.
func check() care.Action {
	return care.Do(act("safety.check", "每周自查", care.InCounty, care.System), func(d *care.Deed, _ struct{}) error {
		facts, err := weekly(d)
		if err != nil {
			return err
		}
		c, _ := courseOf(Check)
		return open(d, Report{Sort: Check, Title: "每周自查", Words: facts}, c)
	})
}

// weekly counts what should not pile up.
func weekly(r protocol.Reader) (string, error) {
	matters, err := openMatters(r)
	if err != nil {
		return "", err
	}
	late := 0
	for _, m := range matters {
		if next := m.Value.next(); next != nil && r.Now().After(next.Due) {
			late++
		}
	}
	glass, err := care.All(r, care.EmergencyKind, care.EmergenciesByState.Where("open"))
	if err != nil {
		return "", err
	}
	old := 0
	for _, role := range care.AllRoles {
		tasks, err := care.All(r, care.TaskKind, care.TasksByFor.Where(string(role), "open").Before(r.Now().Add(-7*day)))
		if err != nil {
			return "", err
		}
		old += len(tasks)
	}
	return fmt.Sprintf("没有办完的安全事件 %d 件，其中超过期限 %d 件；没有复核的紧急查阅 %d 次；等了一周以上的待办 %d 件", len(matters), late, len(glass), old), nil
}

// Plan is what to do when something happens, and how often that is tried.
type Plan struct {
	Title   string        `json:"title"`
	Words   string        `json:"words"`
	Leads   care.ID       `json:"leads"`  // who leads when it happens
	Months  int           `json:"months"` // between drills
	At      time.Time     `json:"at"`
	Drilled time.Time     `json:"drilled,omitzero"`
	Drills  []Drill       `json:"drills,omitempty"` // the last ones
	Rest    protocol.Rest `json:",unknown"`
}

var (
	PlanKind = care.Declare[Plan](KindPlan, protocol.ClassInternal, protocol.RetainClinical,
		care.Kind{Decider: care.Supervisor})
	AllPlans = PlanKind.Index(protocol.Index{Name: "all", Time: "at"})
)

// Drill is one time that a plan was tried.
type Drill struct {
	On    string    `json:"on"`
	Words string    `json:"words"`
	By    care.ID   `json:"by"`
	At    time.Time `json:"at"`
}

func (p *Plan) due() time.Time {
	last := p.At
	if !p.Drilled.IsZero() {
		last = p.Drilled
	}
	return last.AddDate(0, p.Months, 0)
}

func plansOf(r protocol.Reader) ([]care.Found[Plan], error) {
	return care.All(r, PlanKind, AllPlans)
}

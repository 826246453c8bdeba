package safety

import (
	"errors"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screening"
)

// Kinds of this service.
const (
	KindMatter protocol.Kind = "safety-matter"
	KindPlan   protocol.Kind = "safety-plan"
)

// Matter is one thing that went wrong, or might.
type Matter struct {
	Sort     Sort          `json:"sort"`
	Severity Severity      `json:"severity"`
	Title    string        `json:"title"`
	Words    string        `json:"words,omitempty"`
	Person   care.ID       `json:"person,omitempty"` // who complains, or who was harmed
	Site     protocol.Site `json:"site"`
	Happened string        `json:"happened,omitempty"` // a day
	People   int           `json:"people,omitzero"`    // how many are affected
	By       care.ID       `json:"by"`
	At       time.Time     `json:"at"`
	Steps    []Step        `json:"steps"`
	State    string        `json:"state"` // open, done

	Photo       care.Blob     `json:"photo,omitzero"`        // of a complaint
	Assignments []Assignment  `json:"assignments,omitempty"` // of a complaint, the one in force last
	Rest        protocol.Rest `json:",unknown"`
}

var (
	MatterKind = care.Declare[Matter](KindMatter, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Decider: care.Supervisor})
	MattersByState  = MatterKind.Index(protocol.Index{Name: "state", Fields: []string{"state"}, Time: "at"})
	MattersByPerson = MatterKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
	AllMatters      = MatterKind.Index(protocol.Index{Name: "all", Time: "at"})
)

// Step is one of its steps.
type Step struct {
	Name  string    `json:"name"`
	Due   time.Time `json:"due"`
	Done  time.Time `json:"done,omitzero"`
	By    care.ID   `json:"by,omitempty"`
	Words string    `json:"words,omitempty"`
}

// next is the first step that is not done; nil when all are.
func (m *Matter) next() *Step {
	for i := range m.Steps {
		if m.Steps[i].Done.IsZero() {
			return &m.Steps[i]
		}
	}
	return nil
}

// Report is the input of safety.report.
type Report struct {
	Sort     Sort     `json:"sort"`
	Severity Severity `json:"severity,omitempty"`
	Title    string   `json:"title"`
	Words    string   `json:"words,omitempty"`
	Person   care.ID  `json:"person,omitempty"`
	Happened string   `json:"happened,omitempty" form:"day"`
	People   int      `json:"people,omitzero"`
}

// Subject implements care.Subjected.
func (in Report) Subject() protocol.ID { return in.Person }

const mostWords = 2000

// Check implements care.Checked.
func (in Report) Check() error {
	c, known := courseOf(in.Sort)
	_, day := time.Parse(time.DateOnly, in.Happened)
	switch {
	case !known || len(c.reporters) == 0:
		return protocol.Refuse("sort-missing", "请选择是哪一类事情").OnField("sort")
	case strings.TrimSpace(in.Title) == "":
		return protocol.Refuse("title-missing", "请用一句话写明发生了什么").OnField("title")
	case len([]rune(in.Title)) > 100 || len([]rune(in.Words)) > mostWords:
		return protocol.Refuse("too-long", "写得太长，请缩短").OnField("words")
	case in.Severity != "" && !slices.Contains([]Severity{Minor, Major, Extreme}, in.Severity):
		return protocol.Refuse("severity-missing", "请选择严重程度").OnField("severity")
	case in.Happened != "" && day != nil:
		return protocol.Refuse("day-wrong", "日期有误").OnField("happened")
	case in.People < 0:
		return protocol.Refuse("people-wrong", "人数有误").OnField("people")
	}
	return nil
}

func act(name protocol.ActionName, title string, place care.Place, roles ...care.Role) care.Action {
	return care.Action{Name: name, Title: title, Roles: roles, Place: place, Purpose: care.ForOperations, Lane: protocol.Clinical}
}

// reporters are all who work here but auditors, who only read.
var reporters = slices.DeleteFunc(slices.Clone(care.Staff), func(r care.Role) bool { return r == care.Auditor })

// report opens a matter. A leak and harm to somebody leave in the urgent lane.
func report() care.Action {
	return care.Do(act("safety.report", "上报安全事件", care.Everywhere, reporters...), func(d *care.Deed, in Report) error {
		c, _ := courseOf(in.Sort)
		if !slices.Contains(c.reporters, d.Actor.Role) {
			return protocol.Refuse("role", "您没有办理这项业务的权限")
		}
		if in.Sort == Breach || in.Sort == Adverse && in.Severity != Minor {
			d.Hurry()
		}
		return open(d, in, c)
	})
}

// Grievance is a resident's complaint, at the kiosk or on the phone.
type Grievance struct {
	Title string    `json:"title"`
	Words string    `json:"words,omitempty"`
	Photo care.Blob `json:"photo,omitzero"`
}

// Check implements care.Checked.
func (in Grievance) Check() error {
	return Report{Sort: Complaint, Title: in.Title, Words: in.Words}.Check()
}

var dailyComplaints = care.Quota{
	Most:  10,
	Words: "24 小时内最多提 %d 条投诉和建议，请明天再提",
	Used:  care.Daily(KindMatter),
}

func complain(attach Attach) care.Action {
	a := act("safety.complain", "投诉和建议", care.Everywhere, care.Resident)
	a.Asks = care.AsksHealth // people write what happened to them
	return dailyComplaints.Limit(care.Do(a, func(d *care.Deed, in Grievance) error {
		c, _ := courseOf(Complaint)
		m := newMatter(d, Report{Sort: Complaint, Title: in.Title, Words: in.Words, Person: care.Self(d.Actor)}, c)
		m.Photo = in.Photo
		err := put(d, d.NewID(), m)
		if err == nil && in.Photo != (care.Blob{}) {
			_, err = attach(d, m.Person, in.Photo)
		}
		flag := screening.RedFlag(in.Words)
		if err != nil || flag == "" {
			return err
		}
		return alarm(d, flag)
	}))
}

// alarm has a clinician talk to somebody whose words sound like an emergency. The clinician does not get the words: the
// complaint may be about them.
func alarm(d *care.Deed, flag string) error {
	me := care.Self(d.Actor)
	return care.Task{
		Reason: care.AlarmReason, Person: me, About: care.ResidentKind.Ref(me), Path: care.AlarmPath(me),
		Words: "有居民在投诉和建议里写的话像是急症，请马上联系本人",
	}.RaiseAlarm(d, d.NewID(), flag, "")
}

func open(d *care.Deed, in Report, c course) error { return put(d, d.NewID(), newMatter(d, in, c)) }

func newMatter(d *care.Deed, in Report, c course) *Matter {
	if in.Severity == "" {
		in.Severity = Minor
	}
	m := Matter{Sort: in.Sort, Severity: in.Severity, Title: strings.TrimSpace(in.Title), Words: strings.TrimSpace(in.Words), Person: in.Person,
		Site: d.Site(), Happened: in.Happened, People: in.People, By: d.Actor.ID, At: d.Now(), State: "open"}
	for _, s := range c.steps {
		m.Steps = append(m.Steps, Step{Name: s.name, Due: s.due(d.Now(), in.Severity)})
	}
	return &m
}

func put(d *care.Deed, id care.ID, m *Matter) error {
	draft := protocol.Draft{Ref: MatterKind.Ref(id), Subject: m.Person, Class: protocol.ClassInternal}
	if m.Person != "" || m.Sort == Adverse {
		draft.Class = protocol.ClassHealth
	}
	_, err := care.Write(d, MatterKind, draft, m)
	return err
}

// Doing is the input of safety.step.
type Doing struct {
	Matter care.ID `json:"matter"`
	Step   string  `json:"step"`
	Words  string  `json:"words"`
}

// Check implements care.Checked.
func (in Doing) Check() error {
	if n := len([]rune(strings.TrimSpace(in.Words))); n < 2 || n > mostWords {
		return protocol.Refuse("words-missing", "请写明做了什么").OnField("words")
	}
	return nil
}

// take writes down that a step is done, by who answers for the matter.
func take() care.Action {
	return care.Do(act("safety.step", "处理安全事件", care.InCounty, care.Supervisor, care.Security), func(d *care.Deed, in Doing) error {
		m, err := read(d, in.Matter)
		if err != nil {
			return err
		}
		c, _ := courseOf(m.Sort)
		if d.Actor.Role != c.answers {
			return protocol.Refuse("role", "您没有办理这项业务的权限")
		}
		next := m.next()
		if next == nil || next.Name != in.Step {
			return protocol.Refuse("step-done", "这一步已经有人处理过，请看最新的情况")
		}
		if m.Sort == Breach {
			if err := ready(d, in.Matter, in.Step); err != nil {
				return err
			}
		}
		if m.Sort == Assessing && in.Step == "close" {
			if err := mended(d, m.At); err != nil {
				return err
			}
		}
		next.Done, next.By, next.Words = d.Now(), d.Actor.ID, strings.TrimSpace(in.Words)
		if m.next() == nil {
			m.State = "done"
		}
		if err := put(d, in.Matter, &m); err != nil {
			return err
		}
		if m.Sort == Breach && in.Step == "people" {
			if err := closeLeak(d, in.Matter); err != nil {
				return err
			}
		}
		if m.Sort == Complaint && m.State == "done" {
			return closeComplaint(d, in.Matter, &m)
		}
		return nil
	})
}

// mended refuses while something that was found since a time is left as it was.
func mended(r protocol.Reader, since time.Time) error {
	all, err := openMatters(r)
	if err != nil {
		return err
	}
	left := 0
	for _, m := range all {
		if m.Value.Sort == Finding && !m.Value.At.Before(since) {
			left++
		}
	}
	if left > 0 {
		return protocol.Refuse("findings-open", "还有 %d 件隐患没有整改，整改以后才能结束", left)
	}
	return nil
}

func read(r protocol.Reader, id care.ID) (Matter, error) {
	m, _, err := care.Read(r, MatterKind, id)
	if errors.Is(err, protocol.ErrNotFound) {
		err = protocol.Refuse("no-such-matter", "没有找到这件事").Offer("/safety")
	}
	return m, err
}

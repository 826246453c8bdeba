package dashboard

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/internal/merge"
)

const (
	maxTitle  = 100
	maxResult = 2000

	stateOpen = "open"
	stateDone = "done"
)

// ownerRoles can own a finding. Auditors only read.
var ownerRoles = slices.DeleteFunc(slices.Clone(care.Staff), func(r care.Role) bool { return r == care.Auditor })

// Assignment is the input of dashboard.assign.
type Assignment struct {
	Month string        `json:"month"`
	Site  protocol.Site `json:"site,omitempty"`
	Title string        `json:"title"`
	Owner care.ID       `json:"owner"`
	Due   string        `json:"due" form:"day"` // the last day
}

// finding is a problem seen in a month's figures, and its correction.
type finding struct {
	Assignment
	By        care.ID       `json:"by"`
	At        time.Time     `json:"at"`
	State     string        `json:"state"`
	Escalated bool          `json:"escalated,omitzero"`
	Result    string        `json:"result,omitempty"`
	ClosedBy  care.ID       `json:"closedBy,omitempty"`
	Closed    time.Time     `json:"closed,omitzero"`
	Rest      protocol.Rest `json:",unknown"`
}

var (
	findingKind = care.Declare[finding](kindFinding, protocol.ClassInternal, protocol.RetainClinical,
		care.Kind{Edits: care.EditedWhole, Merge: mergeFindings, Decider: care.Supervisor})
	findingsByMonth = findingKind.Index(protocol.Index{Name: "month", Fields: []string{"month"}, Time: "at"})
	findingsByState = findingKind.Index(protocol.Index{Name: "state", Fields: []string{"state"}, Time: "due"})
)

// mergeFindings joins the county's escalation with an offline station's result. A supervisor chooses between two results.
var mergeFindings = merge.Decoded(func(x, y *finding) (*finding, bool) {
	if x.State == stateOpen {
		x, y = y, x
	}
	x.Escalated = x.Escalated || y.Escalated
	return x, y.State == stateOpen
})

func findingPath(id care.ID) string  { return "/dashboard/finding/" + string(id) }
func ownerTask(id care.ID) care.ID   { return "finding-" + id }
func overdueTask(id care.ID) care.ID { return "finding-overdue-" + id }
func dateOf(t time.Time) string      { return t.In(care.Zone).Format(time.DateOnly) }

func (f *finding) overdue(now time.Time) bool { return f.State == stateOpen && f.Due < dateOf(now) }

func (f *finding) mayResolve(who care.Actor) bool {
	return who.ID == f.Owner || who.Role == care.Supervisor
}

func readFinding(r protocol.Reader, id care.ID) (finding, error) {
	f, _, err := care.Read(r, findingKind, id)
	if errors.Is(err, protocol.ErrNotFound) {
		if r.Site() != protocol.County {
			return f, protocol.Refuse("not-found", "本站没有这项整改任务，请登录县平台办理")
		}
		err = protocol.Refuse("not-found", "没有这项整改任务")
	}
	return f, err
}

// ownerRole is the role on whose task list a member's findings stand, or "" if they cannot own one.
func ownerRole(s *care.StaffMember) care.Role {
	for _, role := range s.Roles {
		if !s.Suspended && slices.Contains(ownerRoles, role) {
			return role
		}
	}
	return ""
}

func assignFinding(d *care.Deed, in Assignment) error {
	p, err := loadReport(d, Selection{Month: in.Month, Site: in.Site})
	if err != nil {
		return err
	}
	in.Month, in.Title = p.Month, strings.TrimSpace(in.Title)
	owner, err := care.ReadOrNone(d, care.StaffKind, in.Owner)
	dueDay, dateErr := time.ParseInLocation(time.DateOnly, in.Due, care.Zone)
	switch {
	case in.Title == "" || utf8.RuneCountInString(in.Title) > maxTitle:
		return protocol.Refuse("title-missing", "请写明问题，最多 %d 字", maxTitle).OnField("title")
	case err != nil:
		return err
	case ownerRole(&owner) == "":
		return protocol.Refuse("owner-missing", "请选择负责的人").OnField("owner")
	case dateErr != nil || in.Due < dateOf(d.Now()) || in.Due > dateOf(d.Now().AddDate(1, 0, 0)):
		return protocol.Refuse("day-wrong", "期限应在今天到一年以内").OnField("due")
	}
	place, err := care.ReadOrNone(d, care.OrganisationKind, owner.Organisation)
	if err != nil {
		return err
	}
	id, f := d.NewID(), finding{Assignment: in, By: d.Actor.ID, At: d.Now(), State: stateOpen}
	task := care.Task{
		Reason: "finding", For: ownerRole(&owner), Site: cmp.Or(place.Site, protocol.County),
		About: findingKind.Ref(id), Path: findingPath(id), Words: in.Title + " · " + owner.Name + " · " + in.Due,
		Staff: in.Owner, Due: dueDay.AddDate(0, 0, 1).Add(-time.Second),
	}
	if place.IsCampus() && task.For != care.Doctor {
		task.Site = protocol.County
	}
	var scopes []protocol.Scope
	if task.Site != protocol.County {
		scopes = append(scopes, protocol.SiteScope(task.Site))
	}
	if _, err := care.Write(d, findingKind, protocol.Draft{Ref: findingKind.Ref(id), Scopes: scopes}, &f); err != nil {
		return err
	}
	return task.Open(d, ownerTask(id), scopes...)
}

// Resolution is the input of dashboard.resolve.
type Resolution struct {
	ID     care.ID `json:"id"`
	Result string  `json:"result"`
}

func resolveFinding(d *care.Deed, in Resolution) error {
	f, err := readFinding(d, in.ID)
	in.Result = strings.TrimSpace(in.Result)
	switch {
	case err != nil:
		return err
	case !f.mayResolve(d.Actor):
		return protocol.Refuse("not-owner", "这项任务由其他同事负责")
	case f.State != stateOpen:
		return protocol.Refuse("done-already", "这项任务已经完成")
	case in.Result == "" || utf8.RuneCountInString(in.Result) > maxResult:
		return protocol.Refuse("result-missing", "请写明整改结果，最多 %d 字", maxResult).OnField("result")
	}
	f.State, f.Result, f.ClosedBy, f.Closed = stateDone, in.Result, d.Actor.ID, d.Now()
	return care.Put(d, findingKind, in.ID, &f)
}

type findingInput struct {
	ID care.ID `json:"id"`
}

func escalateFinding(d *care.Deed, in findingInput) error {
	f, err := readFinding(d, in.ID)
	if err != nil || !f.overdue(d.Now()) {
		return err
	}
	f.Escalated = true
	err = care.Put(d, findingKind, in.ID, &f)
	return cmp.Or(err, care.Task{
		Reason: "finding", For: care.Supervisor, Site: protocol.County,
		About: findingKind.Ref(in.ID), Path: findingPath(in.ID), Words: "整改任务逾期",
	}.Open(d, overdueTask(in.ID)))
}

func overdueFindings(r protocol.Reader) (due []care.Request, err error) {
	if r.Site() != protocol.County {
		return nil, nil
	}
	open, err := care.All(r, findingKind, findingsByState.Where(stateOpen))
	for i := range open {
		if f := &open[i].Value; f.overdue(r.Now()) && !f.Escalated {
			input, err := protocol.Encode(findingInput{open[i].Ref.ID})
			if err != nil {
				return nil, err
			}
			due = append(due, care.Request{Actor: care.Machine("dashboard"), Name: "dashboard.escalate", Input: input})
		}
	}
	return due, err
}

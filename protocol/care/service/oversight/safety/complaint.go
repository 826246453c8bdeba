package safety

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// Attach files a resident's photo and has its bytes replicated to the county.
type Attach func(d *care.Deed, person care.ID, photo care.Blob) (care.ID, error)

// Assignment gives a complaint to its owner, who works with a vendor if one is named. The supervisor still answers
// the resident.
type Assignment struct {
	Category string    `json:"category"`
	Owner    care.ID   `json:"owner"`
	Vendor   string    `json:"vendor,omitempty"`
	Due      time.Time `json:"due"`
	At       time.Time `json:"at"`
	Done     time.Time `json:"done,omitzero"`
	Result   string    `json:"result,omitempty"`
}

const (
	maxAssignments = 10
	maxVendor      = 60
	maxResult      = 500
)

var categories = []screen.Option{
	{Value: "clinical", Label: "医疗质量"}, {Value: "service", Label: "服务与流程"},
	{Value: "billing", Label: "收费问题"}, {Value: "device", Label: "设备与软件"}, {Value: "other", Label: "其他"},
}

// ownerRoles are the county's roles that are cleared for personal data. Residents are told that the county handles
// complaints, so a village doctor cannot own one.
var ownerRoles = []care.Role{care.CountyDoctor, care.Scheduler, care.Pharmacist, care.Finance, care.Supervisor}

func ownerRole(s *care.StaffMember) care.Role {
	for _, role := range s.Roles {
		if !s.Suspended && slices.Contains(ownerRoles, role) {
			return role
		}
	}
	return ""
}

// assignment is the one in force, or nil.
func (m *Matter) assignment() *Assignment {
	if len(m.Assignments) == 0 {
		return nil
	}
	return &m.Assignments[len(m.Assignments)-1]
}

func (m *Matter) ownedBy(who care.Actor) bool {
	a := m.assignment()
	return a != nil && a.Owner == who.ID && slices.Contains(ownerRoles, who.Role)
}

func (m *Matter) awaitsOwner() bool {
	a := m.assignment()
	return a != nil && a.Done.IsZero() && m.State == "open"
}

func (m *Matter) ownerOverdue(now time.Time) bool {
	return m.awaitsOwner() && now.After(m.assignment().Due)
}

// ownerTasks names the owner's task and the one that its escalation opens.
func (m *Matter) ownerTasks(id care.ID) (owner, escalated care.ID) {
	n := len(m.Assignments)
	return taskID(id, fmt.Sprint("owner", n)), taskID(id, fmt.Sprint("late", n))
}

func complaintTask(id care.ID, role care.Role, words string) care.Task {
	return care.Task{
		Reason: "safety", For: role, Site: protocol.County, About: MatterKind.Ref(id), Path: "/safety/matter/" + string(id), Words: words,
	}
}

type assignInput struct {
	Matter   care.ID `json:"matter"`
	Category string  `json:"category"`
	Owner    care.ID `json:"owner"`
	Vendor   string  `json:"vendor,omitempty"`
	Due      string  `json:"due" form:"day"`
}

func assign(d *care.Deed, in assignInput) error {
	m, err := read(d, in.Matter)
	owner, ownerErr := care.ReadOrNone(d, care.StaffKind, in.Owner)
	due, dateErr := time.ParseInLocation(time.DateTime, in.Due+" 23:59:59", care.Zone)
	switch err := cmp.Or(err, ownerErr); {
	case err != nil:
		return err
	case m.Sort != Complaint || m.State != "open":
		return protocol.Refuse("not-open", "只有未答复的投诉可以转办")
	case len(m.Assignments) >= maxAssignments:
		return protocol.Refuse("too-many", "一件投诉最多转办 %d 次", maxAssignments)
	case categoryLabel(in.Category) == "":
		return protocol.Refuse("category-missing", "请选择是哪一类事情").OnField("category")
	case ownerRole(&owner) == "":
		return protocol.Refuse("owner-missing", "请选择负责的人").OnField("owner")
	case utf8.RuneCountInString(in.Vendor) > maxVendor:
		return protocol.Refuse("too-long", "写得太长，请缩短").OnField("vendor")
	case dateErr != nil || due.Before(d.Now()) || due.After(d.Now().Add(31*day)):
		return protocol.Refuse("day-wrong", "期限应在今天到 30 天以内").OnField("due")
	}
	m.Assignments = append(m.Assignments, Assignment{
		Category: in.Category, Owner: in.Owner, Vendor: strings.TrimSpace(in.Vendor), Due: due, At: d.Now(),
	})
	id, _ := m.ownerTasks(in.Matter)
	task := complaintTask(in.Matter, ownerRole(&owner), "有投诉已转办，请负责人在列表中查看")
	task.Staff, task.Due = in.Owner, due
	task.Path = "/safety" // the whole role can list the task, and only the owner may open the complaint
	if err := put(d, in.Matter, &m); err != nil {
		return err
	}
	return task.Open(d, id)
}

type resultInput struct {
	Matter care.ID `json:"matter"`
	Result string  `json:"result"`
}

func recordResult(d *care.Deed, in resultInput) error {
	m, err := read(d, in.Matter)
	result := strings.TrimSpace(in.Result)
	switch {
	case err != nil:
		return err
	case !m.ownedBy(d.Actor):
		return protocol.Refuse("not-owner", "这项任务由其他同事负责")
	case !m.awaitsOwner():
		return protocol.Refuse("step-done", "这一步已经有人处理过，请看最新的情况")
	case result == "":
		return protocol.Refuse("words-missing", "请写明做了什么").OnField("result")
	case utf8.RuneCountInString(result) > maxResult:
		return protocol.Refuse("too-long", "写得太长，请缩短").OnField("result")
	}
	m.assignment().Done, m.assignment().Result = d.Now(), result
	task := complaintTask(in.Matter, care.Supervisor, "转办的投诉已有结果，请答复本人")
	if err := put(d, in.Matter, &m); err != nil {
		return err
	}
	return task.Open(d, taskID(in.Matter, "result"))
}

// escalate gives an overdue assignment back to the supervisors.
func escalate(d *care.Deed, in matterInput) error {
	m, err := read(d, in.Matter)
	if err != nil || !m.ownerOverdue(d.Now()) {
		return err
	}
	_, id := m.ownerTasks(in.Matter)
	return complaintTask(in.Matter, care.Supervisor, "转办的投诉超过期限，请督办").Open(d, id)
}

// closeComplaint ends the tasks of an answered complaint, and tells the resident who made it.
func closeComplaint(d *care.Deed, id care.ID, m *Matter) error {
	if m.Person == "" {
		return nil
	}
	if known, err := care.Exists(d, care.ResidentKind.Ref(m.Person)); !known {
		return err
	}
	return care.Notify(d, care.Notice{
		Person: m.Person, About: MatterKind.Ref(id), Reason: "answered", Path: "/safety/mine", Text: "您反映的问题有答复了。",
	})
}

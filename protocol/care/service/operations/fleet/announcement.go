package fleet

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

// KindAnnouncement is the kind of an event that changes who, or what program, controls the stations.
const KindAnnouncement protocol.Kind = "fleet-announcement"

const announcementsPath = "/fleet/announcements"

// Announcement is told to every administrator. Auditors have no tasks, and read the list.
type Announcement struct {
	Event   string        `json:"event"`
	Subject string        `json:"subject"`      // an administrator's name, a version or a certificate's subject
	By      care.ID       `json:"by,omitempty"` // empty: a node's console, or the system
	At      time.Time     `json:"at"`
	Rest    protocol.Rest `json:",unknown"`
}

var (
	AnnouncementKind = care.Declare[Announcement](KindAnnouncement, protocol.ClassInternal, protocol.RetainAudit,
		care.Kind{Edits: care.EditedWhole, Decider: care.Operator})
	AllAnnouncements = AnnouncementKind.Index(protocol.Index{Name: "all", Time: "at"})
)

const (
	newAdministrator = "administrator"
	newPackage       = "package"
	signerReplaced   = "signer"
	trialFailed      = "trial-failed"
)

var eventWords = map[string]string{
	newAdministrator: "有人被任命为管理员",
	newPackage:       "发布了新的升级包",
	signerReplaced:   "更换了升级签名证书",
	trialFailed:      "有站点升级失败，已自动暂停",
}

var announcementTask = care.TaskType{
	Reason:   "announcement",
	Label:    "管理员通告",
	For:      []care.Role{care.Operator, care.Security},
	Paths:    []string{announcementsPath},
	ClosedBy: []protocol.ActionName{acknowledgeAction(care.Operator), acknowledgeAction(care.Security), "fleet.approve"},
}

func announcementTaskID(announcement, staff care.ID) care.ID {
	return "announcement-" + announcement + "-" + staff
}

// announce gives each administrator but the author a task of their own, so that one cannot silence it for the others.
func announce(d *care.Deed, a Announcement) error {
	ref := AnnouncementKind.Ref(d.NewID())
	a.At = d.Now()
	if err := care.Put(d, AnnouncementKind, ref.ID, &a); err != nil {
		return err
	}
	staff, err := care.All(d, care.StaffKind, care.AllStaff)
	if err != nil {
		return err
	}
	for _, s := range staff {
		if s.Ref.ID == a.By || s.Value.Departed() {
			continue
		}
		for _, role := range announcementTask.For {
			if !slices.Contains(s.Value.Roles, role) {
				continue
			}
			task := care.Task{For: role, Staff: s.Ref.ID, About: ref, Words: eventWords[a.Event], Subject: a.Subject}
			if err := announcementTask.Open(d, announcementTaskID(ref.ID, s.Ref.ID), task); err != nil {
				return err
			}
		}
	}
	return nil
}

type appointment struct {
	Name string  `json:"name"`
	By   care.ID `json:"by"`
}

func announceAdministrator() care.Action {
	return care.Do(systemStep("fleet.announce-administrator", "通告新的管理员"), func(d *care.Deed, in appointment) error {
		return announce(d, Announcement{Event: newAdministrator, Subject: in.Name, By: in.By})
	})
}

func administratorAppointed() care.Reaction {
	return care.Reaction{
		Name:  "fleet-administrator",
		Place: care.InCounty,
		On:    []protocol.ActionName{"identity.assign-roles"},
		Do: func(_ protocol.Reader, c protocol.Change) ([]care.Request, error) {
			for _, w := range c.Writes {
				if w.Ref.Kind != care.KindStaff {
					continue
				}
				var s care.StaffMember
				if err := w.Decode(&s); err != nil {
					return nil, err
				}
				if !slices.ContainsFunc(s.Roles, func(r care.Role) bool { return slices.Contains(care.Apart, r) }) {
					continue
				}
				in, err := protocol.Encode(appointment{Name: s.Name + " (" + s.Login + ")", By: c.Actor.ID})
				return []care.Request{{Actor: care.Machine("fleet"), Name: "fleet.announce-administrator", Input: in}}, err
			}
			return nil, nil
		},
	}
}

type acknowledgement struct {
	Announcement care.ID `json:"announcement"`
}

// acknowledgeAction names one action a role: the three administrators share none (三员分立).
func acknowledgeAction(role care.Role) protocol.ActionName {
	return "fleet.acknowledge-" + protocol.ActionName(role)
}

func acknowledge(role care.Role) care.Action {
	a := step(acknowledgeAction(role), "已知悉")
	a.Roles = []care.Role{role}
	return care.Do(a, func(d *care.Deed, in acknowledgement) error {
		id := announcementTaskID(in.Announcement, d.Actor.ID)
		if !id.Valid() {
			return protocol.Refuse("not-found", "没有找到这条通告，请刷新后再看").Offer(announcementsPath)
		}
		return care.DecideTask(d, id, "acknowledged")
	})
}

// acknowledgePackage closes the actor's own task about a package. The other administrators keep theirs.
func acknowledgePackage(d *care.Deed, version string) error {
	all, err := care.All(d, AnnouncementKind, AllAnnouncements)
	if err != nil {
		return err
	}
	for _, a := range all {
		if a.Value.Event != newPackage || a.Value.Subject != version {
			continue
		}
		if err := care.DecideTask(d, announcementTaskID(a.Ref.ID, d.Actor.ID), "acknowledged"); err != nil {
			return err
		}
	}
	return nil
}

type takenTask struct {
	Task care.ID `json:"task"`
}

// takenByColleague reports whether a task has left its addressee's worklist. Only that person may clear an announcement.
func takenByColleague(t *care.Task) bool {
	return t.Reason == announcementTask.Reason && t.TakenBy != "" && t.TakenBy != t.Staff
}

func returnAnnouncement() care.Action {
	return care.Do(systemStep("fleet.return-announcement", "把通告退回本人"), func(d *care.Deed, in takenTask) error {
		t, rec, err := care.Read(d, care.TaskKind, in.Task)
		if err != nil {
			return err
		}
		if !takenByColleague(&t) {
			return nil
		}
		t.TakenBy, t.Taken = "", time.Time{}
		t.Handovers++
		_, err = care.Write(d, care.TaskKind, protocol.Draft{Ref: rec.Ref}, &t)
		return err
	})
}

// announcementTaken undoes the worklist's 认领, with which a new operator could hide their own appointment from the others.
func announcementTaken() care.Reaction {
	return care.Reaction{
		Name:  "fleet-announcement-taken",
		Place: care.InCounty,
		On:    []protocol.ActionName{"today.take"},
		Do: func(_ protocol.Reader, c protocol.Change) ([]care.Request, error) {
			for _, w := range c.Writes {
				if w.Ref.Kind != care.KindTask {
					continue
				}
				var t care.Task
				if err := w.Decode(&t); err != nil {
					return nil, err
				}
				if !takenByColleague(&t) {
					continue
				}
				in, err := protocol.Encode(takenTask{w.Ref.ID})
				return []care.Request{{Actor: care.Machine("fleet"), Name: "fleet.return-announcement", Input: in}}, err
			}
			return nil, nil
		},
	}
}

func announcements() care.View {
	view := care.View{
		Name:    "fleet.announcements",
		Purpose: care.ForOperations,
		Roles:   care.Apart,
		Place:   care.InCounty,
		Reads:   4, // the viewer's own tasks, which are labelled above an administrator's clearance
	}
	return care.Show(view, func(l *care.Look, in list.Query) (screen.Table, error) {
		q := AllAnnouncements.NewestFirst()
		row := func(f care.Found[Announcement]) (list.Values, error) { return announcementRow(l, f.Ref.ID, &f.Value) }
		return list.List[list.Values]{
			Title:   "管理员通告",
			Empty:   "暂无通告",
			Hint:    "新的管理员和升级包会列在这里",
			Path:    announcementsPath,
			History: true,
			Columns: list.Headed([]screen.Column{
				{Label: "时间"}, {Label: "事项"}, {Label: "操作人"}, {Label: "处理", Hidden: true},
			}),
			Rows: list.Mapped(care.Each(l, AnnouncementKind, q), row),
		}.Show(l, in)
	})
}

func announcementRow(l *care.Look, id care.ID, a *Announcement) (list.Values, error) {
	cells := []screen.Cell{{Text: screen.Stamp(a.At)}, {Mark: &screen.Mark{Kind: screen.Info, Text: eventWords[a.Event]}, Note: a.Subject}, {Text: "—"}, {}}
	if a.By != "" {
		cells[2].Text = care.StaffLabel(l, a.By)
	}
	task, err := care.ReadOrNone(l, care.TaskKind, announcementTaskID(id, l.Actor.ID))
	if task.State == "open" && task.For == l.Actor.Role {
		fields := []screen.Hidden{{Name: "announcement", Value: string(id)}, {Name: "next", Value: announcementsPath}}
		cells[3].Buttons = []screen.Button{{Label: "已知悉", Action: "/do/" + string(acknowledgeAction(l.Actor.Role)), Fields: fields}}
	}
	return list.Row("", cells), err
}

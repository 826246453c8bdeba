package identity

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

const (
	outsideChange     = "outside-change" // the reason of the home station's task
	outsideChangePath = "/identity/change/"
)

// openTask asks the home station's doctor to check a change with the resident. The task is about whoever made it.
func (a *announcement) openTask(d *care.Deed) error {
	id := outsideChange + "-" + a.Event
	return care.Task{
		Reason: outsideChange,
		For:    care.Doctor,
		Site:   a.Home,
		About:  care.StaffRef(a.By),
		Person: a.Person,
		Words:  taskTexts[a.What],
		Path:   outsideChangePath + string(id),
	}.Open(d, id, protocol.SiteScope(a.Home))
}

type changeInput struct {
	Task care.ID `json:"task"`
}

// read gives the task to a doctor of its station only, so that the author of a change cannot dismiss it.
func (in changeInput) read(r protocol.Reader, doctor care.ID) (care.Task, error) {
	t, err := care.ReadOrNone[care.Task](r, protocol.Ref{Kind: care.KindTask, ID: in.Task})
	if err != nil {
		return t, err
	}
	station, err := stationOf(r, r.Site(), doctor)
	if err != nil {
		return t, err
	}
	if t.Reason != outsideChange || t.Site != station {
		return t, protocol.Refuse("no-such-task", "本站没有这项待核实的变更").Offer("/")
	}
	return t, nil
}

func reviewChange() care.Action {
	return care.Do(care.Action{
		Name: "identity.review-change", Title: "核实资料变更", Roles: []care.Role{care.Doctor},
		Purpose: care.ForIdentity, Lane: protocol.Clinical,
	}, func(d *care.Deed, in changeInput) error {
		if _, err := in.read(d, d.Actor.ID); err != nil {
			return err
		}
		return care.CloseTask(d, in.Task, "checked")
	})
}

// changePage has the purpose of care because tasks are held for it.
func changePage() care.View {
	return care.Show(care.View{
		Name: "identity.change", Roles: []care.Role{care.Doctor}, Purpose: care.ForCare, Personal: true,
	}, func(l *care.Look, in changeInput) (EditPage, error) {
		t, err := in.read(l, l.Actor.ID)
		if err != nil {
			return EditPage{}, err
		}
		p, err := care.ReadOrNone[care.Person](l, care.ResidentRef(t.Person)) // gone a month after a move
		if err != nil {
			return EditPage{}, err
		}
		author, err := care.ReadOrNone[care.StaffMember](l, t.About)
		if err != nil {
			return EditPage{}, err
		}
		l.Saw(t.Person, 1)
		head := HeadOf(t.Person, &p, l)
		return EditPage{Head: head, Form: Form{
			Action: "/do/identity.review-change",
			Hidden: []screen.Hidden{{Name: "task", Value: string(in.Task)}, {Name: "next", Value: "/"}},
			Note: &screen.Notice{Kind: screen.Warn, Title: t.Words, Text: author.Name + " " + screen.Stamp(t.Opened),
				Action: &screen.Button{Label: "打开居民资料更正", Icon: "user-round", Href: head.Href}},
			Submit: screen.Button{Label: "已经核实", Look: screen.Primary, Icon: "check"},
		}}, nil
	})
}

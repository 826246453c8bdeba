package safety

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

func categoryLabel(code string) string {
	for _, c := range categories {
		if c.Value == code {
			return c.Label
		}
	}
	return ""
}

// progress is an open complaint's state, as the resident is told. It rests on the record alone: an offline station
// cannot know whether a deadline was met.
func (m *Matter) progress() screen.Mark {
	switch {
	case m.awaitsOwner() && m.assignment().Vendor != "":
		return screen.Mark{Kind: screen.Calm, Text: "正在找厂家处理"}
	case m.awaitsOwner():
		return screen.Mark{Kind: screen.Calm, Text: "已交给专人处理"}
	}
	return screen.Mark{Kind: screen.Calm, Text: "正在处理"}
}

// showComplaint adds the assignments, and the forms that the user may fill in.
func (p *OnePage) showComplaint(l *care.Look, m *Matter) (err error) {
	p.Photo = m.Photo.Ref != ""
	p.Assignments = screen.Table{Caption: "转办记录", Columns: []screen.Column{
		{Label: "类别"}, {Label: "负责人"}, {Label: "设备厂商"}, {Label: "期限"}, {Label: "办理结果"},
	}}
	for i, a := range m.Assignments {
		result := screen.Cell{Text: a.Result}
		if i == len(m.Assignments)-1 && m.ownerOverdue(l.Now()) {
			result.Mark = &screen.Mark{Kind: screen.Bad, Text: "超过期限"}
		}
		p.Assignments.Rows = append(p.Assignments.Rows, screen.Row{Cells: []screen.Cell{
			{Text: categoryLabel(a.Category)}, {Text: care.StaffLabel(l, a.Owner)}, {Text: a.Vendor}, {Text: screen.Stamp(a.Due)}, result,
		}})
	}
	if m.Sort != Complaint || m.State != "open" || l.Site() != protocol.County {
		return nil
	}
	if m.awaitsOwner() && m.ownedBy(l.Actor) {
		p.Result = []screen.Field{{Name: "result", Label: "办理结果", Type: "textarea", MaxLength: maxResult}}
	}
	if l.Actor.Role == care.Supervisor {
		p.Assign, err = assignFields(l)
	}
	return err
}

func assignFields(r protocol.Reader) ([]screen.Field, error) {
	owners := []screen.Option{{Label: "请选择"}}
	staff, err := care.All(r, care.StaffKind, care.AllStaff)
	for i := range staff {
		if s := &staff[i].Value; ownerRole(s) != "" {
			owners = append(owners, screen.Option{Value: string(staff[i].Ref.ID), Label: s.Name})
		}
	}
	return []screen.Field{
		{Name: "category", Label: "类别", Type: "select", Options: append([]screen.Option{{Label: "请选择"}}, categories...)},
		{Name: "owner", Label: "负责人", Type: "select", Options: owners},
		{Name: "vendor", Label: "设备厂商", Hint: "由负责人联系厂商，系统不向厂商发送资料", MaxLength: maxVendor, Optional: true},
		{Name: "due", Label: "期限", Type: "date", Value: care.AfterWorkdays(r.Now(), 2).In(care.Zone).Format(time.DateOnly)},
	}, err
}

func photo() care.View {
	v := care.View{Name: "safety.photo", Roles: ownerRoles, Purpose: care.ForOperations, Personal: true}
	return care.Show(v, func(l *care.Look, in matterInput) (care.Blob, error) {
		m, err := read(l, in.Matter)
		if err != nil {
			return care.Blob{}, err
		}
		if !sees(l.Actor, &m) || m.Photo.Ref == "" {
			return care.Blob{}, protocol.Refuse("not-found", "没有找到这张照片")
		}
		l.Saw(m.Person, 1)
		return m.Photo, nil
	})
}

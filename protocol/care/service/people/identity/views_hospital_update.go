package identity

import (
	"cmp"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// HospitalUpdatesPage compares the hospital's reports with a resident's record.
type HospitalUpdatesPage struct {
	Head    screen.Person
	Updates []UpdateReview // newest first
}

// Frame puts the person on top of the page.
func (p HospitalUpdatesPage) Frame(c *screen.Chrome) { c.Person = &p.Head }

// UpdateReview is what still differs in one report.
type UpdateReview struct {
	Summary   string
	At        time.Time
	OtherName bool // the hospital may mean somebody else
	Rows      []UpdateRow
	Done      screen.Button
}

// UpdateRow is one difference and the way to settle it.
type UpdateRow struct {
	Label, Ours, Theirs string
	Action              *screen.Button
}

// Table draws the rows.
func (u UpdateReview) Table() screen.Table {
	out := screen.Table{Columns: []screen.Column{{Label: "不同之处"}, {Label: "这里登记的"}, {Label: "医院登记的"}, {Label: "核实后可以"}}}
	for _, row := range u.Rows {
		cells := []screen.Cell{{Text: row.Label}, {Text: row.Ours}, {Text: row.Theirs}, {}}
		if row.Action != nil {
			cells[3].Buttons = []screen.Button{*row.Action}
		}
		out.Rows = append(out.Rows, screen.Row{Cells: cells})
	}
	return out
}

func hospitalUpdates() care.View {
	return care.Show(care.View{
		Name: "identity.hospital-updates", Roles: care.Clinicians, Purpose: care.ForIdentity, Personal: true,
	}, func(l *care.Look, in care.AboutPerson) (out HospitalUpdatesPage, err error) {
		p, _, err := resident(l, in.Person)
		if err != nil {
			return out, err
		}
		l.Saw(in.Person, 1)
		out.Head = HeadOf(in.Person, &p, l)
		q := HospitalUpdatesByPerson.For(in.Person).NewestFirst()
		found, err := care.All(l, HospitalUpdateKind, q)
		for _, f := range found {
			if !f.Value.Open {
				continue
			}
			review, err := reviewUpdate(l, f.Ref, f.Value)
			if err != nil {
				return out, err
			}
			out.Updates = append(out.Updates, review)
		}
		return out, err
	})
}

// post is a button that runs an action on the resident and returns to this page.
func (u *HospitalUpdate) post(label, action string, fields ...screen.Hidden) *screen.Button {
	return &screen.Button{Label: label, Action: "/do/identity." + action, Fields: append(fields,
		screen.Hidden{Name: "person", Value: string(u.Person)}, screen.Hidden{Name: "next", Value: hospitalUpdatesPath(u.Person)})}
}

func reviewUpdate(l *care.Look, ref protocol.Ref, u HospitalUpdate) (out UpdateReview, err error) {
	p, _, err := resident(l, u.Person)
	if err != nil {
		return out, err
	}
	update := screen.Hidden{Name: "update", Value: string(ref.ID)}
	out = UpdateReview{Summary: u.summary(), At: u.At, Done: *u.post("核对完毕，其余不改", "close-hospital-update", update)}
	u.dropAgreed(&p)
	out.OtherName = u.Name != ""
	add := func(differs bool, row UpdateRow) {
		if l.Actor.Role != care.Doctor { // only who may edit the record sees whole values
			row = UpdateRow{Label: row.Label, Theirs: "与这里不同，由村医查看和更正"}
		}
		if differs {
			out.Rows = append(out.Rows, row)
		}
	}
	form := func(label, page string) *screen.Button {
		return &screen.Button{Label: label, Href: "/identity/person/" + string(u.Person) + "/" + page}
	}
	adopt := func(field string) *screen.Button {
		return u.post("采用医院的资料", "adopt-hospital-update", update, screen.Hidden{Name: "field", Value: field})
	}
	edit, death := form("更正居民资料", "edit"), form("登记死亡", "death")
	if u.Died != "" && !out.OtherName {
		death = u.post("登记死亡", "death", screen.Hidden{Name: "date", Value: u.Died})
	}
	add(u.Name != "", UpdateRow{"姓名", p.Name, u.Name, edit})
	add(u.Sex != "", UpdateRow{"性别", care.SexWord(p.Sex), care.SexWord(u.Sex), edit})
	add(u.Birth != "", UpdateRow{"出生日期", p.BirthText(), u.Birth, edit})
	add(u.Phone != "", UpdateRow{"手机号", orNone(p.Phone), u.Phone, adopt("phone")})
	add(u.Address != "", UpdateRow{"住址", orNone(p.Address), u.Address, adopt("address")})
	add(u.Dead, UpdateRow{"死亡日期", orNone(p.Died), cmp.Or(u.Died, "已死亡，日期不详"), death})
	add(u.Alive, UpdateRow{"死亡日期", p.Died, "医院记为在世", form("撤销死亡登记", "death")})
	if u.Merged {
		row, settled, err := u.mergeRow(l, &p)
		add(!settled, row)
		return out, err
	}
	return out, nil
}

func (u *HospitalUpdate) mergeRow(l *care.Look, p *care.Person) (row UpdateRow, settled bool, err error) {
	row = UpdateRow{Label: "医院合并的档案", Ours: p.Name, Theirs: "另一个编号在县里没有单独的档案"}
	if u.Other == "" {
		return row, false, nil
	}
	other, err := care.ReadOrNone(l, care.ResidentKind, u.Other)
	if err != nil || other.Name == "" {
		row.Theirs = "另一份档案在其他村站，请向医院核实"
		return row, false, err
	}
	row.Theirs = other.Name + " " + care.Born(other.Birth, l.Now())
	row.Action = u.post("两份资料是同一个人", "same", screen.Hidden{Name: "other", Value: string(u.Other)})
	if p.Document.Number == "" && other.Document.Number != "" { // the record with a document leads
		row.Action.Fields[0].Value, row.Action.Fields[1].Value = string(u.Person), string(u.Other)
	}
	settled, err = care.SamePerson(l, u.Person, u.Other)
	return row, settled, err
}

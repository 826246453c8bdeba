package identity

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/mask"
)

// Helpers is who may act for a resident.
type Helpers struct {
	Rows []HelperRow
	None screen.Empty
	More screen.Button

	Invitations []screen.Button // those that are still open
	Note        *screen.Notice
}

// HelperRow is one of them.
type HelperRow struct {
	Facts screen.Summary // under what they are to the person
	End   *screen.Button
}

func helpers() care.View {
	return care.Show(care.View{
		Name: "identity.helpers", Roles: []care.Role{care.Resident}, Purpose: care.ForIdentity, Personal: true,
	}, func(l *care.Look, _ struct{}) (Helpers, error) {
		me, _, _, err := aboutMe(l)
		if err != nil {
			return Helpers{}, err
		}
		out := Helpers{More: screen.Button{Label: "请一位家人代办", Icon: "user-plus", Look: screen.Primary, Href: "/identity/me/helper"},
			None: screen.Empty{Icon: "users", Title: "现在只有您自己能办", Text: "可以请子女或别的家人替您预约、看报告、问医生、续药。办哪些事、办多久由您定，随时可以取消。"}}
		if out.Invitations, err = invitationButtons(l, me); err != nil {
			return out, err
		}
		if out.Note, err = ownChangeNotice(l, me); err != nil {
			return out, err
		}
		all, err := standing(l, care.RelationsByWard, me)
		for i := range all {
			r := &all[i]
			row := HelperRow{Facts: screen.Summary{Title: kinWord(r), Rows: []screen.SummaryRow{
				{Key: "身份证", Value: orNone(r.Known)}, {Key: "可以代办的事", Value: orWhole(errandWord(r))}, {Key: "到哪一天", Value: lastDay(r)}}}}
			if r.Named != "" {
				row.Facts.Rows = slices.Insert(row.Facts.Rows, 0, screen.SummaryRow{Key: "怎么称呼", Value: r.Named, Recorded: true})
			}
			if r.Verified != "" { // otherwise typing a stranger's ID number would reveal their name
				helper, err := care.ReadOrNone(l, care.ResidentKind, r.Guardian)
				if err != nil {
					return out, err
				}
				if helper.Name != "" {
					row.Facts.Rows = slices.Insert(row.Facts.Rows, 0, screen.SummaryRow{Key: "姓名", Value: mask.Call(helper.Name)})
				}
			}
			if !r.Guards() {
				row.End = &screen.Button{Label: "不再请他代办", Icon: "x", Action: "/do/identity.end-relation", Fields: []screen.Hidden{
					{Name: "guardian", Value: string(r.Guardian)}, {Name: "ward", Value: string(r.Ward)}, {Name: "next", Value: "/identity/me/helpers"}}}
			}
			out.Rows = append(out.Rows, row)
		}
		return out, err
	})
}

func kinWord(r *care.Relation) string {
	if len(r.Errands) == 0 {
		return care.CodedLabel(relations, r.Relation)
	}
	return care.CodedLabel(kinship, r.Relation)
}

func orWhole(word string) string {
	if word == "" {
		return guarded.Label
	}
	return word
}

// lastDay is the last day of a relation, which ends when the day does.
func lastDay(r *care.Relation) string {
	if r.Until.IsZero() || r.Basis == care.BasisUndocumented {
		return "没有期限"
	}
	return r.Until.In(care.Zone).AddDate(0, 0, -1).Format("2006-01-02")
}

// entrustForm asks the doctor to whom somebody says it. The person is asked one thing after another (HelperPage).
func entrustForm(person care.ID, next string) Form {
	out := Form{
		Action: "/do/identity.entrust",
		Hidden: []screen.Hidden{{Name: "person", Value: string(person)}, {Name: "next", Value: next}},
		Fields: []screen.Field{
			{Name: "number", Label: "代办人的身份证号", EndsInX: true, Width: 20, MaxLength: 18},
			{Name: "name", Label: "代办人的姓名", Hint: "代办人还没有档案的，填写后同时建档", Optional: true, Width: 20, MaxLength: 50},
			{Name: "phone", Label: "代办人的手机号", Type: "tel", Hint: "用于在手机上登录", Optional: true, Width: 12, MaxLength: 24},
		},
		Choices: []screen.Choices{
			{Name: "relation", Legend: "代办人是本人的什么人", Options: optionsOf(kinship)},
			{Name: "errands", Legend: "可以代办哪些事", Many: true, Options: append(optionsOf(errands), screen.Option{Value: guarded.Code, Label: guarded.Label, Note: "只有法院指定的监护人"})},
			{Name: "lasts", Legend: "可以代办多久", Options: optionsOf(lasting)},
			{Name: "basis", Legend: "授权方式", Options: optionsOf(words)},
		},
		Submit: screen.Button{Label: "登记代办人", Look: screen.Primary, Icon: "check", Key: "F2"},
	}
	out.Choices[1].Options[0].Checked, out.Choices[2].Options[1].Checked = true, true
	return out
}

func entrustPage() care.View {
	return care.Show(care.View{
		Name: "identity.entrust-form", Roles: []care.Role{care.Doctor}, Purpose: care.ForIdentity, Personal: true,
	}, func(l *care.Look, in care.AboutPerson) (EditPage, error) {
		p, _, err := resident(l, in.Person)
		if err != nil {
			return EditPage{}, err
		}
		l.Saw(in.Person, 1)
		back := chartPath(in.Person) + consentsTab
		return EditPage{Head: HeadOf(in.Person, &p, l), back: back, Form: entrustForm(in.Person, back)}, nil
	})
}

// personPage is where somebody sees who acts for a person.
func personPage(d *care.Deed, person protocol.ID) string {
	if d.Actor.Role == care.Resident {
		return "/identity/me/helpers"
	}
	return chartPath(person) + consentsTab
}

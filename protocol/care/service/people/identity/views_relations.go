package identity

import (
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// actorsTable lists who may act for somebody, and lets the village doctor end it.
func actorsTable(l *care.Look, person care.ID, child, doctor bool) (screen.Table, error) {
	t := screen.Table{Caption: "谁可以替本人办理", Columns: []screen.Column{{Label: "姓名"}, {Label: "是本人的"}, {Label: "可以代办的事"}, {Label: "到哪一天"},
		{Label: "凭什么"}, {Label: "操作", Hidden: true}}}
	if child {
		t.Caption = "监护人"
	}
	all, err := guardians(l, person)
	for i := 0; i < len(all) && err == nil; i++ {
		r := &all[i]
		var who screen.Cell
		who, err = relative(l, r.Guardian, r.Known)
		row := screen.Row{Cells: []screen.Cell{who, {Text: kinWord(r)}, {Text: orWhole(errandWord(r))}, {Text: lastDay(r)}, {Text: basisWord(r)}, {}}}
		if doctor {
			row.Cells[5].Buttons = []screen.Button{{Label: "不再由他代办", Action: "/do/identity.end-relation", Look: screen.Quiet,
				Fields: []screen.Hidden{{Name: "guardian", Value: string(r.Guardian)}, {Name: "ward", Value: string(r.Ward)}, {Name: "next", Value: chartPath(person) + consentsTab}}}}
		}
		t.Rows = append(t.Rows, row)
	}
	return t, err
}

// wardsTable lists for whom somebody may act.
func wardsTable(l *care.Look, person care.ID) (screen.Table, error) {
	t := screen.Table{Caption: "本人可以替谁办理", Columns: []screen.Column{{Label: "姓名"}, {Label: "可以代办的事"}, {Label: "到哪一天"}}}
	all, err := standing(l, care.RelationsByGuardian, person)
	for i := 0; i < len(all) && err == nil; i++ {
		var who screen.Cell
		who, err = relative(l, all[i].Ward, all[i].Called)
		t.Rows = append(t.Rows, screen.Row{Cells: []screen.Cell{who, {Text: orWhole(errandWord(&all[i]))}, {Text: lastDay(&all[i])}}})
	}
	return t, err
}

// relative is somebody's name and page, or what else is known of who is not at this station. They are not logged as
// seen: a page about several people has no allergy banner, and its audit entry names nobody.
func relative(l *care.Look, id care.ID, known string) (screen.Cell, error) {
	p, _, err := care.Read(l, care.ResidentKind, id)
	if errors.Is(err, protocol.ErrNotFound) {
		return screen.Cell{Text: "（不在本站）", Note: known}, nil
	}
	return screen.Cell{Text: p.Name, Href: "/identity/person/" + string(id)}, err
}

func basisWord(r *care.Relation) string {
	switch {
	case len(r.Errands) == 0:
		return care.CodedLabel(bases, r.Basis)
	case r.Basis == "self":
		return "本人在自助机上登记"
	}
	return care.CodedLabel(words, r.Basis)
}

package example

import (
	"net/url"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

const pageSize = 10

// history is one page of a person's doses, newest first.
type history struct {
	Person  care.ID
	Table   screen.Table
	Earlier string       // address of the next page; empty on the last
	Vaccine screen.Field // of the desk's form
}

type pageInput struct {
	After string `json:"after"`
}

type personInput struct {
	care.AboutPerson
	After string `json:"after"`
}

func personView() care.View {
	return care.Show(care.View{
		Name:     "example.person",
		Roles:    care.Roles(care.Doctor),
		Purpose:  care.ForCare,
		Consent:  care.ConsentHealth,
		Personal: true,
	}, func(l *care.Look, in personInput) (history, error) {
		page, err := list(l, in.Person, chartPath+string(in.Person), in.After)
		page.Vaccine = screen.Field{Name: "vaccine", Label: "疫苗名称", MaxLength: maxVaccine}
		return page, err
	})
}

func mineView() care.View {
	return care.Show(care.View{
		Name:     "example.mine",
		Roles:    care.Roles(care.Resident),
		Purpose:  care.ForCare,
		Errand:   care.ErrandResults,
		Personal: true,
	}, func(l *care.Look, in pageInput) (history, error) {
		return list(l, care.Self(l.Actor), minePath, in.After)
	})
}

func list(l *care.Look, person care.ID, path, after string) (history, error) {
	query := protocol.Query{Kind: kindImmunization, Index: "person", Match: []string{string(person)}, Latest: true}
	doses, next, err := care.List[Immunization](l, query, pageSize, after)
	if err != nil {
		return history{}, err
	}
	l.Saw(person, len(doses))
	page := history{Person: person, Table: screen.Table{
		Columns: []screen.Column{{Label: "时间"}, {Label: "疫苗名称"}, {Label: "医生"}},
		Empty:   &screen.Empty{Icon: "syringe", Title: "暂无接种记录"},
	}}
	for _, dose := range doses {
		page.Table.Rows = append(page.Table.Rows, screen.Row{Cells: []screen.Cell{
			{Text: screen.Stamp(dose.Value.At)},
			{Text: dose.Value.Vaccine},
			{Text: care.StaffLabel(l, dose.Value.Doctor)},
		}})
	}
	if next != "" {
		page.Earlier = path + "?after=" + url.QueryEscape(next)
	}
	return page, nil
}

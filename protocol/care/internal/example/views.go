package example

import (
	"net/url"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

// personPage is a patient's doses, and the form for another.
type personPage struct {
	Person  care.ID
	Table   screen.Table
	Vaccine screen.Field
}

type personInput struct {
	care.AboutPerson
	list.Query // search, page, print and export
}

func personView() care.View {
	return care.Show(care.View{
		Name:     "example.person",
		Roles:    care.Roles(care.Doctor),
		Purpose:  care.ForCare,
		Consent:  care.ConsentHealth,
		Personal: true,
	}, func(l *care.Look, in personInput) (page personPage, err error) {
		page.Person, page.Vaccine = in.Person, screen.Field{Name: "vaccine", Label: "疫苗名称", MaxLength: maxVaccine}
		page.Table, err = doseList(l, in.Person).Show(l, in.Query)
		l.Saw(in.Person, max(len(page.Table.Rows), 1))
		return page, err
	})
}

type row = care.Found[Immunization]

func doseList(l *care.Look, person care.ID) list.List[row] {
	return list.List[row]{
		Title: "预防接种",
		Empty: "暂无接种记录",
		Path:  chartPath + string(person),
		Rows:  care.Each(l, immunizationKind, immunizationsByPerson.For(person).NewestFirst()),
		Columns: []list.Column[row]{
			{Label: "时间", Value: func(d *row) any { return d.Value.At }},
			{Label: "疫苗名称", Value: func(d *row) any { return d.Value.Vaccine }},
			{Label: "医生", Value: func(d *row) any { return care.StaffLabel(l, d.Value.Doctor) }},
			{Label: "留观结束", Value: func(d *row) any { return d.Value.Observed }},
			{Label: "操作", Value: observeButton, PageOnly: true},
		},
	}
}

func observeButton(d *row) any {
	if !d.Value.Observed.IsZero() {
		return nil
	}
	fields := []screen.Hidden{{Name: "immunization", Value: string(d.Ref.ID)}, {Name: "next", Value: chartPath + string(d.Value.Person)}}
	return screen.Cell{Buttons: []screen.Button{{Label: "留观无异常", Action: "/do/example.observe", Fields: fields}}}
}

const minePageSize = 10

// minePage is some of a resident's own doses, newest first. A kiosk has no search or export, so it is no declared list.
type minePage struct {
	Doses   screen.Summary
	Earlier string // address of the next page; empty on the last
}

type mineInput struct {
	After string `json:"after"`
}

func mineView() care.View {
	return care.Show(care.View{
		Name:     "example.mine",
		Roles:    care.Roles(care.Resident),
		Purpose:  care.ForCare,
		Errand:   care.ErrandResults,
		Personal: true,
	}, func(l *care.Look, in mineInput) (page minePage, _ error) {
		mine := immunizationsByPerson.For(care.Self(l.Actor)).NewestFirst()
		doses, next, err := care.List(l, immunizationKind, mine, minePageSize, in.After)
		if err != nil {
			return page, err
		}
		l.Saw(care.Self(l.Actor), len(doses))
		for _, d := range doses {
			page.Doses.Rows = append(page.Doses.Rows, screen.SummaryRow{Key: screen.Stamp(d.Value.At), Value: d.Value.Vaccine, Recorded: true})
		}
		if next != "" {
			page.Earlier = minePath + "?after=" + url.QueryEscape(next)
		}
		return page, nil
	})
}

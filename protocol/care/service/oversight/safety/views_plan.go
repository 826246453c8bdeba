package safety

import (
	"bytes"
	"encoding/csv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// PlansPage is the emergency plans: everybody who works here reads them.
type PlansPage struct {
	Plans []PlanRow
	New   []screen.Field // nil: the looker writes none
}

// PlanRow is one plan.
type PlanRow struct {
	ID                 care.ID
	Title, Words, Lead string
	Mark               screen.Mark
	Drills             []Drill
	Fields             []screen.Field
}

func plansPage() care.View {
	return care.Show(care.View{Name: "safety.plans", Roles: care.Staff, Purpose: care.ForOperations}, func(l *care.Look, _ struct{}) (PlansPage, error) {
		var page PlansPage
		writes := (l.Actor.Role == care.Supervisor || l.Actor.Role == care.Security) && l.Site() == protocol.County
		all, err := plansOf(l)
		if err != nil {
			return page, err
		}
		for _, p := range all {
			leader, _, err := care.Read(l, care.StaffKind, p.Value.Leads)
			if err != nil {
				return page, err
			}
			row := PlanRow{ID: p.Ref.ID, Title: p.Value.Title, Words: p.Value.Words, Lead: leader.Name, Drills: p.Value.Drills, Mark: screen.Mark{Kind: screen.Good, Text: "按时演练"}}
			if l.Now().After(p.Value.due()) {
				row.Mark = screen.Mark{Kind: screen.Bad, Text: "该演练了"}
			}
			if writes {
				apart := "-" + string(p.Ref.ID)
				row.Fields = []screen.Field{{Name: "on", Apart: apart, Label: "演练日期", Type: "date"}, {Name: "words", Apart: apart, Label: "参加人员及结果", Type: "textarea", MaxLength: mostWords}}
			}
			page.Plans = append(page.Plans, row)
		}
		if writes {
			page.New, err = planFields(l)
		}
		return page, err
	})
}

func planFields(r protocol.Reader) ([]screen.Field, error) {
	staff, err := care.All(r, care.StaffKind, care.AllStaff)
	leads := screen.Field{Name: "leads", Label: "负责人", Type: "select"}
	for _, s := range staff {
		if !s.Value.Suspended {
			leads.Options = append(leads.Options, screen.Option{Value: string(s.Ref.ID), Label: s.Value.Name})
		}
	}
	return []screen.Field{{Name: "title", Label: "预案名称", MaxLength: 100}, {Name: "words", Label: "处置流程及联系人", Type: "textarea", MaxLength: mostWords}, leads,
		{Name: "months", Label: "演练周期（月）", Type: "number", Width: 4, Value: "12"}}, err
}

// export gives the regulator what happened, when and how it was dealt with: no names, no words
// that people wrote.
func export() care.View {
	return care.Show(care.View{Name: "safety.export", Reads: 4, Roles: []care.Role{care.Supervisor}, Purpose: care.ForOperations, Place: care.InCounty, Personal: true},
		func(l *care.Look, _ struct{}) (care.File, error) {
			all, err := care.All(l, MatterKind, AllMatters.Since(l.Now().AddDate(-1, 0, 0)))
			if err != nil {
				return care.File{}, err
			}
			l.Saw("", len(all))
			var out bytes.Buffer
			out.WriteString("\ufeff") // spreadsheets know UTF-8 by it
			w := csv.NewWriter(&out)
			account := matterRows(all)
			err = w.WriteAll(append([][]string{account.Columns}, account.Rows...))
			return care.File{Name: "质量与安全-" + l.Now().In(care.Zone).Format("2006-01-02") + ".csv", Type: "text/csv; charset=utf-8", Data: out.Bytes()}, err
		})
}

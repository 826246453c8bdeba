package identity

import (
	"regexp"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
)

// PregnancyInput is the input of identity.pregnancy.
type PregnancyInput struct {
	Person care.ID `json:"person"`
	Status string  `json:"status"`
	Until  string  `json:"until,omitzero" form:"day"`
}

// Subject implements care.Subjected.
func (in PregnancyInput) Subject() protocol.ID { return in.Person }

// pregnancyChoices spells out "unknown", so that an unanswered form cannot erase a pregnancy.
var pregnancyChoices = []struct {
	value, label string
	status       chart.PregnancyStatus
}{
	{"pregnant", "妊娠中", chart.PregnancyYes},
	{"breastfeeding", "产后哺乳", chart.PregnancyBreastfeeding},
	{"no", "未孕或妊娠已结束", chart.PregnancyNo},
	{"unknown", "不详，需询问", chart.PregnancyUnknown},
}

func recordPregnancy() care.Action {
	return care.Do(care.Action{
		Name: "identity.pregnancy", Title: "登记孕产状态", Roles: care.Clinicians,
		Purpose: care.ForCare, Lane: protocol.Clinical,
	}, func(d *care.Deed, in PregnancyInput) error {
		p, _, err := resident(d, in.Person)
		if err != nil {
			return err
		}
		if p.Sex == "1" && in.Status != "no" {
			return protocol.Refuse("pregnancy-sex", "这位居民登记为男性，请先核对资料").OnField("status")
		}
		for _, c := range pregnancyChoices {
			if c.value == in.Status {
				return statePregnancy(d, in, c.status)
			}
		}
		return protocol.Refuse("pregnancy-status", "请选择孕产状态").OnField("status")
	})
}

// pregnantState matches the ICD-10 codes that say no more than that somebody is pregnant.
var pregnantState = regexp.MustCompile(`^Z(32\.1|3[3-5])[^,]*$`)

// statePregnancy also resolves a diagnosis such as 早孕 when the pregnancy ends. Complications stay for a doctor to decide.
func statePregnancy(d *care.Deed, in PregnancyInput, status chart.PregnancyStatus) error {
	if err := chart.RecordPregnancy(d, in.Person, status, in.Until); err != nil {
		return err
	}
	s, err := chart.SummaryOf(d, in.Person, summary.Pregnancy, summary.Condition)
	if err != nil {
		return err
	}
	ended := s.Pregnancy.Status == summary.None || s.Pregnancy.Status == summary.Breastfeeding
	for _, e := range s.Conditions {
		if !ended || e.Protected || !pregnantState.MatchString(e.ICD()) {
			continue
		}
		resolved := e.Decide(summary.Resolved, "")
		resolved.Source = s.Pregnancy.Source
		if _, err := chart.RecordStatement(d, resolved); err != nil {
			return err
		}
	}
	return nil
}

func pregnancyForm() care.View {
	view := care.View{Name: "identity.pregnancy-form", Roles: care.Clinicians, Purpose: care.ForIdentity}
	return factForm("", view, func(_ *care.Look, _ care.ID, _ *care.Person, f *Form) error {
		options := []screen.Option{{Label: "请选择"}}
		for _, c := range pregnancyChoices {
			options = append(options, screen.Option{Value: c.value, Label: c.label})
		}
		f.Action = "/do/identity.pregnancy"
		f.Fields = []screen.Field{
			{Name: "status", Label: "孕产状态", Type: "select", Options: options, Width: 20},
			{Name: "until", Label: "预产期或截止日期", Type: "date", Optional: true, Width: 12,
				Hint: "过了这一天，状态变为不详。不填则沿用原日期；新登记按妊娠 280 天、哺乳 180 天、未孕 28 天计"},
		}
		return nil
	})
}

// pregnancyRows shows the status to those who may read the person's health data.
func pregnancyRows(l *care.Look, person care.ID) (rows []screen.SummaryRow, err error) {
	if !contains(care.CareTeam, l.Actor.Role) {
		return nil, nil
	}
	now, err := chart.PregnancyOf(l, person)
	if err != nil || now.Status == chart.PregnancyNo && now.Until == "" {
		return nil, err
	}
	if now.By != l.Actor.ID {
		if may, err := l.MayShow(person, care.ConsentHealth); !may || err != nil {
			return nil, err
		}
	}
	for _, c := range pregnancyChoices {
		if c.status == now.Status {
			rows = append(rows, screen.SummaryRow{Key: "孕产状态", Value: c.label})
		}
	}
	if now.Until != "" {
		row := screen.SummaryRow{Key: "状态有效至", Value: now.Until}
		if now.SelfReported {
			row.Mark = &screen.Mark{Kind: screen.Calm, Text: "本人自述，待核实"}
		}
		if now.FromNote {
			row.Mark = &screen.Mark{Kind: screen.Calm, Text: chart.ReporterLabel(summary.ByProse)}
		}
		rows = append(rows, row)
	}
	return rows, nil
}

// pregnancySection is a chart.SummarySection. It is absent where sex or age rule pregnancy out.
func pregnancySection(l *care.Look, person care.ID, _ *summary.Summary) (t screen.Table, _ []screen.Button, _ error) {
	rows, err := pregnancyRows(l, person)
	if len(rows) == 0 {
		return t, nil, err
	}
	t.Caption, t.Rows, rows[0].Key = "孕产状态", []screen.Row{{}}, "状态"
	for _, row := range rows {
		cell := screen.Cell{Text: row.Value}
		if row.Mark != nil {
			cell.Note = row.Mark.Text
		}
		t.Columns, t.Rows[0].Cells = append(t.Columns, screen.Column{Label: row.Key}), append(t.Rows[0].Cells, cell)
	}
	return t, []screen.Button{{Label: "登记孕产状态", Href: "/identity/person/" + string(person) + "/pregnancy"}}, nil
}

// pregnancyQuestion is a chart.SummaryQuestions: a pregnancy that only a note or the resident states.
func pregnancyQuestion(_ *care.Look, person care.ID, s *summary.Summary, next string) ([]screen.Prompt, error) {
	by := s.Pregnancy.Reporter
	if unconfirmed := by == summary.ByProse || by == summary.ByResident; !unconfirmed || !s.Pregnancy.Holds() {
		return nil, nil
	}
	answer := func(label, status string) screen.Button {
		return screen.Button{Label: label, Action: "/do/identity.pregnancy", Fields: []screen.Hidden{
			{Name: "person", Value: string(person)},
			{Name: "status", Value: status},
			{Name: "next", Value: next},
		}}
	}
	return []screen.Prompt{{
		Question: "患者目前是否妊娠",
		Source:   chart.ReporterLabel(by),
		Quote:    care.Abridge(s.Pregnancy.Passage),
		Answers:  []screen.Button{answer("是，确认妊娠", "pregnant"), answer("未孕或妊娠已结束", "no")},
	}}, nil
}

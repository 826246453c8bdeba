package medicine

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/medicine/starter"
)

// StarterPage is the starter order sets, for approval.
type StarterPage struct {
	Version  int // of the approval; zero: there is none yet
	Approver string
	Approved int
	Rows     []StarterRow
}

// StarterRow is a set.
type StarterRow struct {
	Digest, Name string
	Lines        []StarterLine
	Ticked       bool
}

// StarterLine is a usual dose in words.
type StarterLine struct {
	Name, Strength, Dose, Often string
	Routes                      []string
	Days                        int
}

func starterLine(l *starter.SetLine) StarterLine {
	out := StarterLine{Name: l.Names[0], Strength: l.Strength, Dose: string(l.Dose) + " " + l.Unit, Days: l.Days}
	out.Often = chart.Dosage{Often: l.Often, AsNeeded: l.AsNeeded}.FrequencyLabel()
	for _, route := range l.Routes {
		out.Routes = append(out.Routes, care.WordOf(staffRoutes, route))
	}
	return out
}

func starterPage() care.View {
	return care.Show(keeperView("medicine.starter"), func(l *care.Look, _ struct{}) (StarterPage, error) {
		a, err := care.ReadOrNone(l, starterKind, starterRef.ID)
		if err != nil {
			return StarterPage{}, err
		}
		page := StarterPage{Version: a.Version}
		if a.Version > 0 {
			page.Approver = care.StaffLabel(l, a.By)
		}
		for _, s := range starter.Sets() {
			row := StarterRow{Digest: s.Digest, Name: s.Name, Ticked: a.has(&s)}
			if row.Ticked {
				page.Approved++
			}
			for i := range s.Lines {
				row.Lines = append(row.Lines, starterLine(&s.Lines[i]))
			}
			page.Rows = append(page.Rows, row)
		}
		return page, nil
	})
}

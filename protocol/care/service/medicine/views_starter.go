package medicine

import (
	"slices"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicine/starter"
)

// StarterPage is the starter formulary, for approval in bulk.
type StarterPage struct {
	Version         int // of the approval; zero: everything is a draft
	Approver        string
	Approved, Total int
	Sections        []StarterSection
}

// StarterSection is the medicines, the herbs or the order sets.
type StarterSection struct {
	Title string
	Rows  []StarterRow
}

// StarterRow is a generic or a set.
type StarterRow struct {
	Digest  string
	Names   []string
	Lines   []StarterLine
	Leaflet chart.Leaflet
	Ticked  bool
}

// StarterLine is a usual dose in words.
type StarterLine struct {
	Name                  string // only in a set
	Strength, Dose, Often string
	Routes                []string
	Days                  int
}

func starterLine(l *starter.SetLine) StarterLine {
	out := StarterLine{Strength: l.Strength, Dose: string(l.Dose) + " " + l.Unit, Days: l.Days}
	out.Often = chart.Dosage{Often: l.Often, AsNeeded: l.AsNeeded}.FrequencyLabel()
	for _, route := range l.Routes {
		out.Routes = append(out.Routes, care.WordOf(chart.Routes, route))
	}
	if l.Days > 0 {
		out.Name = l.Names[0]
	}
	return out
}

func starterPage() care.View {
	return care.Show(keeperView("medicine.starter"), func(l *care.Look, _ struct{}) (StarterPage, error) {
		a, err := care.ReadOrNone[StarterApproval](l, starterRef)
		if err != nil {
			return StarterPage{}, err
		}
		page := StarterPage{Version: a.Version}
		if a.Version > 0 {
			page.Approver = care.StaffLabel(l, a.By)
		}
		add := func(title string, row StarterRow) {
			if !slices.ContainsFunc(page.Sections, func(s StarterSection) bool { return s.Title == title }) {
				page.Sections = append(page.Sections, StarterSection{Title: title})
			}
			if page.Total++; a.has(row.Digest) {
				page.Approved++
			}
			row.Ticked = a.Version == 0 || a.has(row.Digest)
			last := &page.Sections[len(page.Sections)-1]
			last.Rows = append(last.Rows, row)
		}
		for _, g := range starter.Generics() {
			title, line := "西药和中成药", starterLine(&starter.SetLine{Usage: g.Usage})
			if g.Herb {
				title, line.Strength = "中药饮片", g.Counted
			}
			add(title, StarterRow{Digest: g.Digest, Names: g.Names, Lines: []StarterLine{line}, Leaflet: g.Leaflet})
		}
		for _, s := range starter.Sets() {
			row := StarterRow{Digest: s.Digest, Names: []string{s.Name}}
			for i := range s.Lines {
				row.Lines = append(row.Lines, starterLine(&s.Lines[i]))
			}
			add("全县组套", row)
		}
		return page, nil
	})
}

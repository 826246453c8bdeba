package record

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
)

type pageInput struct {
	Page int `json:"page,omitzero"`
}

// mine is a resident's visits. Others see the screen too, so the list names no specially protected condition.
func mine() care.View {
	return care.Show(care.View{
		Name: "record.mine", Roles: []care.Role{care.Resident}, Purpose: care.ForCare, Errand: care.ErrandResults, Personal: true,
	}, func(l *care.Look, in pageInput) (screen.Pick, error) {
		me := care.Self(l.Actor)
		out := screen.Pick{Label: "看病记录", Path: "/record", Page: in.Page, None: screen.Empty{Icon: "clipboard-list", Title: "还没有看病记录", Text: "医生看完病写好以后，您在这里能看到诊断和医嘱"}}
		found, err := care.All(l, chart.VisitNoteKind, chart.VisitNotesByPerson.For(me).NewestFirst())
		if err != nil {
			return out, err
		}
		marks, err := problemMarksOf(l, me)
		for i := 0; i < len(found) && err == nil; i++ {
			var who string
			who, err = doctorName(l, found[i].Value.By)
			tile := screen.Tile{Label: screen.Stamp(found[i].Value.At), Note: who, Icon: "clipboard-list", Href: "/record/read/" + string(found[i].Ref.ID)}
			if !care.Protected(found[i].Head()) {
				standing, _ := marks.divide(l, found[i].Ref.ID, &found[i].Value)
				tile.Subject = care.Nameable(standing)
			}
			out.All = append(out.All, tile)
		}
		if err != nil {
			return out, err
		}
		l.Saw(me, len(found))
		out.Facts, err = ownSummary(l, me)
		return out, err
	})
}

// ReadPage is a note as its person reads it: what to do, what it is, and then the rest.
type ReadPage struct {
	Plan    string
	What    string
	InError string // the diagnoses that a doctor has taken back, which What lacks
	Rest    screen.Summary

	Warning *screen.Notice
	Print   *screen.Button
}

func read() care.View {
	return care.Show(care.View{
		Name: "record.read", Roles: []care.Role{care.Resident}, Purpose: care.ForCare, Errand: care.ErrandResults, Personal: true,
	}, func(l *care.Look, in noteInput) (ReadPage, error) {
		n, rec, err := find(l, in.Note)
		if err != nil {
			return ReadPage{}, err
		}
		if err := l.Own(n.Person); err != nil {
			return ReadPage{}, err
		}
		l.Saw(n.Person, 1)
		out := ReadPage{Plan: n.Plan}
		marks, err := problemMarksOf(l, n.Person)
		if err != nil {
			return out, err
		}
		out.What, out.InError = marks.divide(l, in.Note, &n)
		protected, err := care.IsProtected(l, rec.Head())
		if err != nil {
			return out, err
		}
		if !protected && l.Site() != protocol.County {
			out.Print = printButton(in.Note)
		}
		var plain string
		if out.Warning, plain, err = copiedHistory(l, &n); err != nil {
			return out, err
		}
		if out.Warning != nil {
			out.Warning.Title, out.Warning.Action = plain, nil
		}
		n.Plan, n.Diagnosis, n.Code = "", "", ""
		out.Rest, err = noteTable(l, &n, n.At)
		return out, err
	})
}

// outward is what a doctor of another county reads.
func outward(r protocol.Reader, person care.ID) ([]care.Told, error) {
	conditions, err := chart.SummaryOf(r, person, summary.Condition)
	if err != nil {
		return nil, err
	}
	// A summary has the newest only.
	found, _, err := care.First(r, chart.VisitNoteKind, chart.VisitNotesByPerson.For(person).NewestFirst(), care.ToldMost)
	var out []care.Told
	for i := 0; i < len(found) && err == nil; i++ {
		n := &found[i].Value
		if care.Protected(found[i].Head()) {
			continue // it never leaves the county by itself
		}
		n.Diagnosis, n.Code = prose.StandingDiagnoses(&conditions, found[i].Ref.ID, n.Diagnosis, n.Code)
		t := care.Told{At: n.At, Title: "门诊病历", Words: n.Diagnosis}
		n.Diagnosis = "" // it heads the entry
		for _, line := range n.Lines() {
			t.Lines = append(t.Lines, care.ToldLine{Name: line.Label, Value: line.Value})
		}
		t.Where, err = care.PlaceName(r, n.Site)
		out = append(out, t)
	}
	return out, err
}

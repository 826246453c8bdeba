package record

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/clinical/diagnosis"
)

const termWeeks = 42 // a pregnancy in a note counts until it would have lasted this long

// facts is care.ChartFacts: the problems and prose of all notes, and a pregnancy that they show.
func facts(r protocol.Reader, person care.ID, f *care.PatientFacts) error {
	notes, err := care.All[Note](r, protocol.Query{
		Kind: Kind, Index: "person", Match: []string{string(person)}, Latest: true,
	})
	if err != nil {
		return err
	}
	marks, err := problemMarksOf(r, person)
	if err != nil {
		return err
	}
	who, err := care.ReadOrNone[care.Person](r, care.ResidentRef(person))
	if err != nil {
		return err
	}
	reviews, err := allergyReviewsOf(r, person)
	if err != nil {
		return err
	}
	var protected []care.Problem // listed last, so that an alert names a record that its reader can see if there is one
	seen, resolved := map[care.Problem]bool{}, map[string]bool{}
	undecided := who.MayBePregnant(r.Now())
	for i := range notes {
		n, id := &notes[i].Value, notes[i].Ref.ID
		n.Past = reviews.past(n)
		source := care.FactSource{Ref: notes[i].Ref, At: n.At, Protected: care.Locked(&notes[i].Record)}
		prose := strings.Join(append(n.narrative(), n.Past), "。")
		f.Narratives = append(f.Narratives, care.Narrative{Text: prose, Allergies: n.Allergies, Source: source})
		problems, marked := n.factProblems(func(name string) string { return marks.status(r, id, name) }, resolved)
		if undecided && n.At.AddDate(0, 0, 7*termWeeks).After(r.Now()) {
			narrative := strings.Join(append(n.narrative(), newlyPregnant(notes[i:])), "。")
			if marked { // the narrative would repeat the diagnosis that was closed
				narrative = ""
			}
			reading := readPregnancy(problems, narrative)
			undecided = reading.Pregnant == clinical.Unknown
			if reading.Pregnant == clinical.Yes && n.At.AddDate(0, 0, 7*max(termWeeks-reading.Weeks, 2)).After(r.Now()) {
				f.Pregnancy = care.PregnancyFact{Status: care.PregnancyYes, Source: source}
			}
		}
		for _, p := range problems {
			if p.Source.Protected = source.Protected; seen[p] {
				continue
			}
			if seen[p], p.Source = true, source; source.Protected {
				protected = append(protected, p)
			} else {
				f.Problems = append(f.Problems, p)
			}
		}
	}
	for _, p := range reviews.standingPast() {
		if p.Source.Protected {
			protected = append(protected, p)
		} else {
			f.Problems = append(f.Problems, p)
		}
	}
	f.Problems = append(f.Problems, protected...)
	return nil
}

// narrative is the sections that describe the patient at the visit.
func (w *Words) narrative() (out []string) {
	for _, s := range care.NoteSections {
		if s.Safety == care.ReadAsNarrative {
			out = append(out, *s.Text(w.Text()))
		}
	}
	return out
}

// factProblems lists a note's diagnoses and past history. resolved collects the names that this note and later ones
// have closed. marked reports that a diagnosis of this note is closed or was entered in error.
func (n *Note) factProblems(status func(name string) string, resolved map[string]bool) (out []care.Problem, marked bool) {
	all := diagnoses(&care.Visit{Diagnosis: n.Diagnosis, Code: n.Code})
	for _, d := range all {
		s, name := status(d.Name), diagnosis.Canonical(d.Name)
		marked = marked || s != problemActive
		resolved[name] = resolved[name] || s == problemResolved
		if s != problemInError {
			out = append(out, care.Problem{Code: d.Code, Text: d.Name, Past: resolved[name]})
		}
	}
	unpaired := n.Code != "" && !slices.ContainsFunc(all, func(e diagnosis.Entry) bool { return e.Code != "" })
	if unpaired && !marked { // after a mark nobody can tell which of the codes still holds
		out = append(out, care.Problem{Code: n.Code})
	}
	if n.Past != "" && n.Past != "无" {
		out = append(out, care.Problem{Text: n.Past, Past: true})
	}
	return out, marked
}

func readPregnancy(problems []care.Problem, narrative string) clinical.PregnancyReading {
	var codes, names []string
	for _, p := range problems {
		if !p.Past {
			codes, names = append(codes, p.Code), append(names, p.Text)
		}
	}
	return clinical.ReadPregnancy(strings.Join(codes, ","), strings.Join(names, "；"), narrative)
}

// newlyPregnant is a phrase such as 现孕12周 in the first note's past history. Forms carry that field over from
// visit to visit, so the phrase counts only in the note that introduced it.
func newlyPregnant(newestFirst []care.Found[Note]) string {
	phrase := clinical.PregnantNow(newestFirst[0].Value.Past)
	if len(newestFirst) > 1 && strings.Contains(newestFirst[1].Value.Past, phrase) {
		return ""
	}
	return phrase
}

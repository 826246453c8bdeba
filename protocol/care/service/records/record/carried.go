package record

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
)

// wordingOf identifies an allergy or past illness within a note's text. Another clause can make an allergy severe.
func wordingOf(s *summary.Statement) string {
	if s.Severe {
		return s.Name + s.Detail + clinical.SevereReaction
	}
	return cmp.Or(s.Passage, s.Name+s.Detail)
}

// allergyText writes an allergy history from the summary. It leaves out what only a note's prose proposes,
// and then repeats no earlier denial either: the doctor has to answer.
func allergyText(s *summary.Summary) string {
	var parts []string
	oldestFirst := func(a, b summary.Entry) int { return a.At.Compare(b.At) }
	for _, e := range sorting.SortedStableFunc(slices.Values(s.Allergies), oldestFirst) {
		if slices.ContainsFunc(e.Holding(), func(h *summary.Statement) bool { return h.Passage == "" }) {
			parts = append(parts, prose.AllergyWords(&e))
		}
	}
	if len(s.Allergies) == 0 && !s.Withholds(summary.Allergy) && len(s.AllergyAnswers) > 0 {
		return s.AllergyAnswers[0].Name
	}
	return strings.Join(parts, "；")
}

// markCarried lists what a new note only repeats of the summary.
func markCarried(d *care.Deed, n *chart.Note) error {
	s, err := chart.ShownSummary(d, n.Person, summary.Allergy, summary.Condition)
	if err != nil {
		return err
	}
	known := map[string]bool{}
	for _, a := range prose.Allergies(allergyText(&s)) {
		known[wordingOf(&a)] = a.Holds()
	}
	for _, c := range s.ConditionHistory() {
		known[c.Passage] = true
	}
	for _, stated := range slices.Concat(prose.Allergies(n.Allergies), prose.PastConditions(n.Past)) {
		if known[wordingOf(&stated)] {
			n.Carried = append(n.Carried, wordingOf(&stated))
		}
	}
	return nil
}

// standing prefills a new note's allergies and past history. It takes nothing from a protected record.
func standing(l *care.Look, person care.ID) (out Words, _ error) {
	may, err := l.MayShow(person, care.ConsentHealth)
	if err != nil {
		return out, err
	}
	if !may {
		return out, nil
	}
	return carriedHistory(l, person)
}

// carriedHistory is standing for a caller that has checked consent.
func carriedHistory(r protocol.Reader, person care.ID) (out Words, _ error) {
	s, err := chart.ShownSummary(care.WithoutProtected(r), person, summary.Allergy, summary.Condition)
	if err != nil {
		return out, err
	}
	past, err := pastText(r, person)
	if err != nil {
		return out, err
	}
	var wrong []string
	for _, c := range prose.PastConditions(past) {
		if e, _ := s.Find(summary.Condition, c.Key); e.Status == summary.InError {
			wrong = append(wrong, c.Passage)
		}
	}
	out.Past = prose.WithoutPast(past, wrong)
	held, err := chart.HeldStatements(r, person, summary.Allergy)
	if err != nil {
		return out, err
	}
	if len(held) > 0 { // as under any open report, an earlier denial is not repeated
		s.AllergyAnswers = nil
	}
	out.Allergies = allergyText(&s)
	return out, nil
}

// pastText is the past history as the doctors last worded it. It looks no further back than a protected note.
func pastText(r protocol.Reader, person care.ID) (string, error) {
	q := chart.VisitNotesByPerson.For(person).NewestFirst()
	notes, _, err := care.First(r, chart.VisitNoteKind, q, lastNotes) // each note carries the field forward
	if err != nil {
		return "", err
	}
	patient, err := care.ReadOrNone(r, care.ResidentKind, person)
	if err != nil {
		return "", err
	}
	reviews, err := allergyReviewsOf(r, person)
	if err != nil {
		return "", err
	}
	past := carriedPast{home: patient.Home}
	for i := 0; i < len(notes) && !care.Protected(notes[i].Head()); i++ {
		past.addOlder(notes[i].Value.Site, reviews.past(&notes[i].Value))
	}
	for _, p := range reviews.standingPast() {
		if !p.Source.Protected && p.Text != care.Withheld {
			past.text = prose.WithPast(past.text, []string{p.Text})
		}
	}
	return past.text, nil
}

// carriedPast collects the past history for a new note, from the newest note back. A visited station writes one without
// seeing the chart, so its latest adds to the earlier history and does not replace it.
type carriedPast struct {
	home     protocol.Site
	text     string
	visited  []protocol.Site
	complete bool
}

func (p *carriedPast) addOlder(site protocol.Site, history string) {
	if history == "" || p.complete || slices.Contains(p.visited, site) {
		return
	}
	p.text = prose.WithPast(history, prose.PastClauses(p.text))
	p.visited = append(p.visited, site)
	p.complete = p.home == "" || site == p.home || site == protocol.County
}

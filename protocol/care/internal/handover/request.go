package handover

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/bedside"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
)

// IncompleteChart ends the allergies of a request from a site that lacks a part of the chart.
const IncompleteChart = "既往记录不全，过敏和用药请当面核实"

// Request is what the village already holds of a request to the county.
type Request struct {
	Diagnosis, Illness         string // from the visit
	Treatment                  string // the recent visits' orders, and the plan of this one
	Past, Allergies, Medicines string // from the summary
}

// join leaves out the empty texts.
func join(texts ...string) (out string) {
	for _, text := range texts {
		if text = strings.TrimRight(text, "。； \n"); text != "" {
			out += "；" + text
		}
	}
	return strings.TrimPrefix(out, "；")
}

// treatmentDays is how far before its visit a request looks for treatment: the usual length of an acute episode.
const treatmentDays = 14

// visitSpan is how far apart the notes of one attendance can be.
const visitSpan = 12 * time.Hour

func notesSince(person care.ID, from time.Time) protocol.Query {
	return chart.VisitNotesByPerson.For(person).Since(from)
}

// findVisit reads the named note, or else the latest within visitSpan. Without one it gives an empty note of now.
func findVisit(l *care.Look, person, note care.ID) (visit care.Found[chart.Note], _ error) {
	q := notesSince(person, time.Time{})
	if q.Latest = true; note == "" {
		q.From = l.Now().Add(-visitSpan)
	}
	for f, err := range care.Each(care.WithoutProtected(l), chart.VisitNoteKind, q) {
		if err != nil {
			return visit, fmt.Errorf("read the visit: %w", err)
		}
		if note == "" || f.Ref.ID == note {
			return f, nil
		}
	}
	visit.Indexed = l.Now()
	return visit, nil
}

// treatmentText words the medicines and procedures of the visits since a time. The request's own visit, and any other
// within visitSpan of it, also give their plan and every prescription line, since first aid is recorded nowhere else.
// It reports whether an order is among them.
func treatmentText(l *care.Look, person care.ID, since, visit time.Time) (_ string, hasOrders bool, _ error) {
	var lines []string
	for f, err := range care.Every(care.WithoutProtected(l), notesSince(person, since)) {
		if err != nil {
			return "", false, err
		}
		given, err := bedside.GivenAt(l, person, f.Ref.ID)
		if err != nil {
			return "", false, err
		}
		orders := join(given.Procedures, given.Medicines)
		if f.Indexed.Sub(visit).Abs() <= visitSpan {
			orders = join(given.Procedures, given.Ordered)
			note, _, err := care.Read(l, chart.VisitNoteKind, f.Ref.ID)
			if err != nil {
				return "", false, err
			}
			if note.Plan != "" {
				lines = append(lines, f.Indexed.In(care.Zone).Format("2006-01-02 15:04")+" 医嘱原文："+note.Plan)
			}
		}
		if orders != "" {
			lines, hasOrders = append(lines, dayOf(f.Indexed)+" "+orders), true
		}
	}
	return strings.Join(lines, "\n"), hasOrders, nil
}

func dayOf(t time.Time) string { return t.In(care.Zone).Format(time.DateOnly) }

// pastHistory leaves out the present illness: the visit's diagnoses, and the others of its day that are not chronic.
func pastHistory(s summary.Summary, visit *care.Found[chart.Note]) string {
	chronic, _ := s.Problems()
	var earlier []summary.Entry
	for _, e := range s.Conditions {
		lasting := slices.ContainsFunc(chronic, func(c summary.Entry) bool { return c.Key == e.Key })
		present := func(c *summary.Statement) bool {
			diagnosed := c.Source.Kind == chart.KindVisitNote && !c.History
			return diagnosed && (c.Source == visit.Ref || !lasting && dayOf(c.At) == dayOf(visit.Indexed))
		}
		if e.Current = slices.DeleteFunc(e.Holding(), present); len(e.Current) == 0 {
			continue
		}
		if present(&e.Statement) {
			e.Statement = *e.Current[0]
		}
		earlier = append(earlier, e)
	}
	s.Conditions = earlier
	text := s.PastHistory()
	if s.Pregnancy.Holds() && s.Pregnancy.Reported() {
		return join("妊娠期（"+chart.ReporterLabel(s.Pregnancy.Reporter)+"）", text)
	}
	if s.Pregnancy.Holds() {
		return join("妊娠期", text)
	}
	if text == "" && len(prose.PastConditions(visit.Value.Past)) == 0 {
		return visit.Value.Past // such as 无
	}
	return text
}

// Diagnosis is that of a note, without what a doctor has marked as entered in error.
func Diagnosis(r protocol.Reader, person, id care.ID, note *chart.NoteText) (string, error) {
	conditions, err := chart.SummaryOf(r, person, summary.Condition)
	if err != nil {
		return "", fmt.Errorf("read the conditions: %w", err)
	}
	text, _ := prose.StandingDiagnoses(&conditions, id, note.Diagnosis, note.Code)
	return text, nil
}

// Draft proposes a request. It copies nothing that is specially protected, since schedulers read the request.
func Draft(l *care.Look, person, note care.ID, reportedAllergy string) (Request, error) {
	in := Request{Allergies: reportedAllergy}
	visit, err := findVisit(l, person, note)
	if err != nil {
		return in, err
	}
	n := &visit.Value
	in.Illness = join(n.Complaint, n.Illness, n.Findings, n.Results)
	if in.Diagnosis, err = Diagnosis(l, person, visit.Ref.ID, &n.NoteText); err != nil {
		return in, err
	}
	episode := visit.Indexed.AddDate(0, 0, -treatmentDays)
	var hasOrders bool
	if in.Treatment, hasOrders, err = treatmentText(l, person, episode, visit.Indexed); err != nil {
		return in, fmt.Errorf("read the treatment: %w", err)
	}
	err = care.NeedChart(l, person)
	visitOnly := care.IsRefusal(err)
	if err != nil && !visitOnly {
		return in, err
	}
	if in.Allergies, err = AllergyText(l, person, reportedAllergy); err != nil {
		return in, fmt.Errorf("read the allergies: %w", err)
	}
	if visitOnly { // it reads all allergies, but only its own records of the rest
		in.Allergies = join(strings.TrimSuffix(in.Allergies, IncompleteChart), IncompleteChart)
		n.Past = "" // a denial could contradict the chart
	}
	s, err := chart.ShownSummary(care.WithoutProtected(l), person, summary.Condition, summary.Medicine, summary.Pregnancy)
	if err != nil {
		return in, err
	}
	in.Past, in.Medicines = pastHistory(s, &visit), medicineText(&s, episode)
	if !hasOrders { // long-term treatment was prescribed earlier
		in.Treatment = strings.TrimSpace(in.Medicines + "\n" + in.Treatment)
	}
	return in, nil
}

// AllergyText gives a denial only if nothing else is charted or reported, and says if this site lacks a part of the chart.
func AllergyText(l *care.Look, person care.ID, reported string) (string, error) {
	known, err := chart.KnownAllergies(l, l.Roster(), person)
	if err != nil {
		return "", err
	}
	var texts []string
	for _, a := range known {
		if !a.None || len(known) == 1 {
			texts = append(texts, a.Words)
		}
	}
	text := prose.WithAllergies(strings.Join(texts, "；"), reported)
	unfetched, err := care.HistoryUnknown(l, person)
	if unfetched || care.RecordsMissing(l) {
		text = strings.TrimPrefix(text+"；"+IncompleteChart, "；")
	}
	return text, err
}

// medicineText lists the medicines in use, and then those that were stopped since a time.
func medicineText(s *summary.Summary, since time.Time) string {
	var texts []string
	for _, m := range chart.MedicineLines(s) {
		if m.LastDay != "" {
			m.Note += " 用到 " + m.LastDay
		}
		texts = append(texts, strings.Join(strings.Fields(m.Name+" "+m.Value+" "+m.Note+" "+m.Usual), " "))
	}
	for _, e := range s.Ended {
		if e.Fact == summary.Medicine && e.Status == summary.Stopped && !e.At.Before(since) && e.Changes(&e.Statement) {
			texts = append(texts, dayOf(e.At)+" 已"+strings.TrimSuffix(chart.StopWords(&e.Statement), "。"))
		}
	}
	return strings.Join(texts, "；")
}

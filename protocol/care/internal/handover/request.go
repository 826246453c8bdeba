package handover

import (
	"fmt"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
)

// IncompleteChart ends the allergies of a request from a site that lacks a part of the chart.
const IncompleteChart = "既往记录不全，过敏和用药请当面核实"

// Request is what the village already holds of a request to the county.
type Request struct {
	Diagnosis, Illness, Treatment string // from the visit
	Past, Allergies, Medicines    string // from the summary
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

// addVisit reads the named note, or else the latest of the last 12 hours.
func (in *Request) addVisit(l *care.Look, person, note care.ID) error {
	q := protocol.Query{Kind: care.KindVisitNote, Index: "person", Match: []string{string(person)}, Latest: true}
	if note == "" {
		q.From = l.Now().Add(-12 * time.Hour)
	}
	for f, err := range care.Each[care.NoteText](care.WithoutProtected(l), q) {
		if err != nil {
			return fmt.Errorf("read the visit: %w", err)
		}
		if note != "" && f.Ref.ID != note {
			continue
		}
		n := f.Value
		in.Diagnosis, in.Illness = n.Diagnosis, join(n.Complaint, n.Illness, n.Findings, n.Results)
		prescribed, err := signed(l, person, f.Indexed)
		for _, s := range prescribed {
			if s.Source == f.Ref {
				in.Treatment = join(in.Treatment, s.Title()+" "+s.Detail)
			}
		}
		in.Treatment = join(in.Treatment, care.WithoutRecheck(n.Plan))
		return err
	}
	return nil
}

// Draft proposes a request. It copies nothing that is specially protected, since schedulers read the request.
func Draft(l *care.Look, person, note care.ID, reportedAllergy string) (Request, error) {
	in := Request{Allergies: reportedAllergy}
	err := in.addVisit(l, person, note)
	if err != nil {
		return in, err
	}
	err = care.NeedChart(l, person)
	if _, visitOnly := protocol.AsRefusal(err); visitOnly {
		return in, nil // this station's notes alone could deny a charted allergy
	}
	if err != nil {
		return in, err
	}
	if in.Allergies, err = AllergyText(l, person, reportedAllergy); err != nil {
		return in, fmt.Errorf("read the allergies: %w", err)
	}
	s, err := care.ShownSummary(care.WithoutProtected(l), person, summary.Condition, summary.Medicine, summary.Pregnancy)
	if err != nil {
		return in, err
	}
	in.Past, in.Medicines = s.PastHistory(), medicineText(&s)
	if s.Pregnancy.Holds() {
		in.Past = join("妊娠期", in.Past)
	}
	return in, nil
}

// AllergyText gives a denial only if nothing else is charted or reported, and says if this site lacks a part of the chart.
func AllergyText(l *care.Look, person care.ID, reported string) (string, error) {
	known, err := care.KnownAllergies(l, l.Roster(), person)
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

func medicineText(s *summary.Summary) string {
	var texts []string
	for _, m := range care.MedicineLines(s) {
		texts = append(texts, strings.Join(strings.Fields(m.Name+" "+m.Value+" "+m.Note+" "+m.Usual), " "))
	}
	return strings.Join(texts, "；")
}

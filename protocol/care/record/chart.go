package record

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/clinical/diagnosis"
)

// acuteDays is how long a diagnosis that is known to be self-limiting stays on the problem list.
const acuteDays = 90

// contactOnly matches ICD-10 codes that give only a reason for the visit: examination, counselling or a repeat prescription.
var contactOnly = regexp.MustCompile(`^(Z(0[0-2]|71|76)[^,]*,?)+$`)

var chart = []care.Contribution{
	care.ChartFacts(facts),
	care.ChartSummary{Panel: care.ChartProblems, Items: problems},
	care.SignOfLife{Last: lastNoted, Question: "这位居民 %s 还有门诊病历。请核对姓名和日期；确实无误，请勾选后再登记"},
	care.Timeline(care.ChartTimeline{Label: "门诊病历", Icon: "clipboard-list", Kind: Kind}, timelineItem),
}

func lastNoted(r protocol.Reader, person care.ID) (time.Time, error) {
	q := protocol.Query{Kind: Kind, Index: "person", Match: []string{string(person)}, Latest: true, Shut: true}
	for rec, err := range care.Every(r, q) {
		return rec.Indexed, err
	}
	return time.Time{}, nil
}

func timelineItem(r protocol.Reader, id care.ID, n *Note) (care.ChartItem, error) {
	doctor, err := doctorName(r, n.By)
	item := care.ChartItem{
		At:     n.At,
		Title:  cmp.Or(care.Abridge(n.Diagnosis), "门诊病历"),
		Detail: care.Abridge(n.Complaint) + " · " + doctor,
		Path:   "/record/note/" + string(id),
	}
	if mark := n.timeMark(r.Now()); mark != nil {
		item = item.Marked(*mark)
	}
	return item, err
}

// problems lists each diagnosis of the person's notes once, the chronic ones first. One that a doctor closed
// is left out of that note and the earlier ones.
func problems(r protocol.Reader, person care.ID) ([]care.ChartItem, error) {
	q := protocol.Query{Kind: Kind, Index: "person", Match: []string{string(person)}, Latest: true}
	notes, err := care.All[noteDiagnosis](r, q)
	marks, marksErr := problemMarksOf(r, person)
	var chronic, locked, other []care.ChartItem
	seen, closed := map[string]bool{}, map[string]bool{}
	for i := range notes {
		n := &notes[i].Value
		item := care.ChartItem{At: n.At, Path: "/record/note/" + string(notes[i].Ref.ID)}
		if item.Locked = care.Locked(&notes[i].Record); item.Locked {
			locked = append(locked, item)
			continue
		}
		isClosed := func(name string) bool { return marks.status(r, notes[i].Ref.ID, name) != problemActive }
		for _, d := range n.entries(isClosed) {
			if seen[d.Name] || contactOnly.MatchString(d.Code) {
				continue
			}
			seen[d.Name], item.Title, item.Detail = true, d.Name, d.Code
			name := diagnosis.Canonical(d.Name)
			closed[name] = closed[name] || isClosed(d.Name)
			switch course := diagnosis.CourseOf(d); {
			case closed[name]:
			case course == diagnosis.Chronic:
				chronic = append(chronic, item)
			case course != diagnosis.Acute || n.At.AddDate(0, 0, acuteDays).After(r.Now()):
				other = append(other, item)
			}
		}
	}
	return slices.Concat(chronic, locked[:min(len(locked), 1)], other), cmp.Or(err, marksErr)
}

// noteDiagnosis is what the problem list reads of each of a patient's notes. It has no Rest, which would copy the text.
type noteDiagnosis struct {
	At        time.Time `json:"at"`
	Diagnosis string    `json:"diagnosis"`
	Code      string    `json:"code"`
}

// entries also splits a list of known names that each have a code, such as 高血压、糖尿病. A list that a doctor closed
// stays whole, so that closing it as a duplicate does not close the same diagnoses of earlier notes.
func (n *noteDiagnosis) entries(isClosed func(name string) bool) []diagnosis.Entry {
	stated := diagnoses(&care.Visit{Diagnosis: n.Diagnosis, Code: n.Code})
	if strings.Count(n.Code, ",") < len(stated) { // no more codes than statements
		return stated
	}
	listed := diagnosis.Split(n.Diagnosis, n.Code)
	known := len(diagnosis.Starter().Code(n.Diagnosis)) == len(listed)
	unnamed := slices.ContainsFunc(listed, func(e diagnosis.Entry) bool { return e.Name == "" })
	closed := slices.ContainsFunc(stated, func(e diagnosis.Entry) bool { return isClosed(e.Name) })
	if !known || unnamed || closed {
		return stated
	}
	return listed
}

// diagnoses splits a note's diagnosis at semicolons. Codes are paired with names only if there are as many of each.
func diagnoses(n *care.Visit) (out []diagnosis.Entry) {
	names := diagnosis.Statements(n.Diagnosis)
	codes := strings.Split(n.Code, ",")
	if len(names) == 1 {
		codes = []string{n.Code}
	}
	for i, name := range names {
		out = append(out, diagnosis.Entry{Name: name})
		if len(codes) == len(names) {
			out[i].Code = codes[i]
		}
	}
	return out
}

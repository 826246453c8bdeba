package record

import (
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/noteplan"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
)

// absentFindings begins the examination of a patient for whom somebody else came.
const absentFindings = "患者未到场，未行体格检查。代取药人："

var (
	resultAdapter = care.StatementAdapter{
		Facts: []summary.Fact{summary.Result},
		Kinds: []protocol.Kind{chart.KindVisitNote},
		Read:  proposedResults,
	}
	recheckAdapter = care.StatementAdapter{
		Facts: []summary.Fact{summary.Recheck},
		Kinds: []protocol.Kind{chart.KindVisitNote},
		Read:  examinations,
	}
)

// proposedResults reads every section but the plan, whose numbers are targets. Forms copy the histories and diagnoses
// forward, so these propose only in the note that introduced them.
func proposedResults(r protocol.Reader, person care.ID, _ []summary.Fact) (out []summary.Statement, _ error) {
	notes, err := noteVersions(r, person)
	if err != nil {
		return nil, err
	}
	who, err := care.ReadOrNone(r, care.ResidentKind, person)
	if err != nil {
		return nil, err
	}
	texts, passages := map[string]bool{}, map[string]bool{}
	for _, n := range notes {
		day := n.At.In(care.Zone)
		for _, section := range chart.NoteSections {
			text := *section.Text(&n.NoteText)
			if copied := texts[text] && section.Name != "results"; copied || section.Safety == chart.NotRead {
				continue
			}
			texts[text] = true
			for _, s := range prose.Results(text, day) {
				if section.Safety != chart.ReadAsNarrative && passages[s.Passage] {
					continue
				}
				passages[s.Passage] = true
				measured, err := n.filedAsReading(r, section.Name, &s)
				if err != nil {
					return nil, err
				}
				if measured {
					continue
				}
				s.Sample.Patient = clinical.Patient{Age: clinical.AgeAt(who.Birth, day), Sex: clinical.ParseSex(who.Sex)}
				out = append(out, n.sign(s, len(out)))
			}
		}
	}
	return out, nil
}

// filedAsReading reports the glucose of the visit's own vital signs, which begin the examination and have their own alarm.
func (n *noteVersion) filedAsReading(r protocol.Reader, section string, s *summary.Statement) (bool, error) {
	if section != "findings" || s.Key != "random-glucose" {
		return false, nil
	}
	if vitals, _, _ := strings.Cut(clinical.FoldText(n.Findings), "。"); s.Position >= len(vitals) {
		return false, nil
	}
	return care.Exists(r, protocol.Ref{Kind: "observation", ID: n.ref.ID})
}

// examinations says what each visit measured. Collecting medicines for an absent patient answers no recheck,
// and an online case is no return visit.
func examinations(r protocol.Reader, person care.ID, wanted []summary.Fact) (out []summary.Statement, _ error) {
	since, err := chart.RechecksSince(r, person, wanted)
	if since.IsZero() {
		return nil, err
	}
	notes, err := noteVersions(r, person)
	for _, n := range notes {
		if absent := strings.HasPrefix(n.Findings, absentFindings); !absent && !n.At.Before(since) {
			items := prose.Measured(n.Findings + "。" + n.Results)
			if !strings.HasPrefix(n.Findings, noteplan.NotExamined) {
				items = append(items, summary.Visited)
			}
			out = append(out, summary.Examined(n.ref, n.At, items))
		}
	}
	return out, err
}

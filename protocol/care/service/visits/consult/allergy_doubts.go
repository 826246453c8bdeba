package consult

import (
	"fmt"
	"hash/crc32"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/cache"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/clinical"
)

// doubtAnswers are a prescriber's answers about the drugs that the conversation names as possible allergies.
type doubtAnswers struct {
	Doubt map[string]doubtAnswer `json:"doubt,omitempty"` // by doubtKey
}

type doubtAnswer struct {
	Allergic string `json:"allergic,omitempty"` // "yes" or "no"
}

// allergyDoubt is the question about one drug.
type allergyDoubt struct{ Field, Allergen, Quote string }

func doubtKey(s *summary.Statement) string {
	return fmt.Sprintf("d%x", crc32.ChecksumIEEE([]byte(s.Key)))
}

func doubtField(s *summary.Statement) string { return "doubt." + doubtKey(s) + ".allergic" }

func allergyDoubtsOf(l *care.Look, c *consultation.Case) (out []allergyDoubt, _ error) {
	a, err := allergiesOf(l, c, l)
	if err != nil {
		return nil, err
	}
	for _, s := range a.doubtful() {
		out = append(out, allergyDoubt{doubtField(&s), allergyWords(&s), care.Abridge(s.Passage)})
	}
	return out, nil
}

// addTo writes the answers into a note's history, where the prescription checks find them. It refuses an
// open question, also one that a message raised after the form was shown.
func (in doubtAnswers) addTo(history *string, d *care.Deed, c *consultation.Case) error {
	a, err := allergiesFor(c, d.Actor, d, d)
	if err != nil {
		return err
	}
	for _, s := range a.doubtful() {
		switch in.Doubt[doubtKey(&s)].Allergic {
		case "yes":
			*history = prose.WithAllergies(*history, allergyWords(&s))
		case "no":
			if s.Code != "" && !prose.Answers(*history, strings.Fields(s.Code)) {
				*history = strings.TrimPrefix(*history+clinical.AllergyDenial(s.Name), "；")
			}
		default:
			const words = "问诊中提到了可能过敏的药，请先核实，再开处方"
			return protocol.Refuse("allergy-unanswered", words).OnField(doubtField(&s))
		}
	}
	return nil
}

// possibleAllergies adds to allergiesIn any drug that the resident names after a doctor has spoken of allergies, which
// is too unsure for the summary. An answer to the card ends that question.
func possibleAllergies(messages []care.Found[Entry]) []summary.Statement {
	named, asked := allergiesIn(messages), false
	for i := range messages {
		switch m := &messages[i]; {
		case m.Value.Role != care.Resident:
			asked = asked || strings.Contains(m.Value.Text, "过敏")
		case m.Value.Label == labelAllergies:
			asked = false
		case asked:
			for _, s := range prose.NamedDrugs(m.Value.Text) {
				s.Source, s.At, s.Protected = m.Ref, m.Value.At, care.Locked(&m.Record)
				named = append(named, s)
			}
		}
	}
	return named
}

type doubtsKey care.ID

// doubtReader brings a name to the prescribing checks whenever it arrives.
var doubtReader = chart.FactReader(doubtFacts)

func doubtFacts(r protocol.Reader, person care.ID, f *chart.PatientFacts) error {
	size := func(list []chart.AllergyDoubt) int { return cache.SizeOf("", list) }
	list, err := care.Derived(r, doubtsKey(person), size, func(r protocol.Reader) (out []chart.AllergyDoubt, _ error) {
		cases, err := conversationsOf(r, person)
		if err != nil {
			return nil, err
		}
		for _, messages := range cases {
			doubts, err := unsettledDoubts(r, messages)
			if err != nil {
				return nil, err
			}
			out = append(out, doubts...)
		}
		sorting.SortStableFunc(out, func(a, b chart.AllergyDoubt) int { return a.Source.At.Compare(b.Source.At) })
		return out, nil
	})
	f.AllergyDoubts = append(f.AllergyDoubts, list...)
	return err
}

// unsettledDoubts leaves out what the allergy history of the case's note has named since.
func unsettledDoubts(r protocol.Reader, messages []care.Found[Entry]) (out []chart.AllergyDoubt, _ error) {
	named := slices.DeleteFunc(possibleAllergies(messages), isNoDrug)
	if len(named) == 0 {
		return nil, nil
	}
	other, err := messages[0].Value.opensCaseOfAnother(r)
	if err != nil {
		return nil, err
	}
	if other {
		return nil, nil
	}
	note, err := care.ReadOrNone(r, chart.VisitNoteKind, messages[0].Value.Case)
	if err != nil {
		return nil, err
	}
	for _, s := range named {
		codes := strings.Fields(s.Code)
		if note.At.Before(s.At) || !prose.Answers(note.Allergies, codes) {
			out = append(out, chart.AllergyDoubt{Codes: codes, Source: chart.StatementSource(&s)})
		}
	}
	return out, nil
}

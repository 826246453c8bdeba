package consult

import (
	"fmt"
	"hash/crc32"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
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

func (c *Case) allergyDoubts(l *care.Look) (out []allergyDoubt, _ error) {
	a, err := c.allergies(l, l)
	if err != nil {
		return nil, err
	}
	for _, s := range a.doubtful() {
		out = append(out, allergyDoubt{doubtField(&s), allergyWords(&s), care.Abridge(s.Passage)})
	}
	return out, nil
}

// addTo writes the confirmed allergies into a note's history, where the prescription checks find them. It refuses an
// open question, also one that a message raised after the form was shown.
func (in doubtAnswers) addTo(history *string, d *care.Deed, c *Case) error {
	a, err := c.allergiesFor(d.Actor, d, d)
	if err != nil {
		return err
	}
	for _, s := range a.doubtful() {
		switch in.Doubt[doubtKey(&s)].Allergic {
		case "yes":
			*history = prose.WithAllergies(*history, allergyWords(&s))
		case "no":
		default:
			const words = "问诊中提到了可能过敏的药，请先核实，再开处方"
			return protocol.Refuse("allergy-unanswered", words).OnField(doubtField(&s))
		}
	}
	return nil
}

package prose

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
)

// Allergens is the meaning of an allergy history as a whole.
func Allergens(history string) clinical.AllergyHistory {
	return clinical.Drugs().ReadAllergies(history, nil)
}

// AllergensAmong is Allergens with the names of a catalogue's products.
func AllergensAmong(history string, products *clinical.ProductNames) clinical.AllergyHistory {
	return clinical.Drugs().ReadAllergies(history, products)
}

// Allergies reads an allergy history (过敏史) as one statement for each allergen, or as one that says None or Unknown.
func Allergies(history string) (out []summary.Statement) {
	if history = strings.TrimSpace(history); history == "" {
		return nil
	}
	whole := Allergens(history)
	switch {
	case whole.Allergic == clinical.No:
		return []summary.Statement{{Fact: summary.Allergy, Status: summary.None, Name: history}}
	case !namesAllergy(history):
		return []summary.Statement{{Fact: summary.Allergy, Status: summary.Unknown, Name: history}}
	}
	var codes []string
	unread := false
	for _, clause := range AllergyClauses(history) {
		for _, item := range listedAllergens(clause) {
			read := Allergens(item)
			codes, unread = append(codes, read.Allergens...), unread || read.Unread
			s := allergy(item, read, whole)
			s.Wording = clause
			out = append(out, s)
		}
	}
	slices.Sort(codes)
	// Clauses that depend on each other, as in 青、链霉素, stay together.
	sameMeaning := slices.Equal(slices.Compact(codes), whole.Allergens) && unread == whole.Unread
	if len(out) == 0 || !sameMeaning {
		return []summary.Statement{allergy(history, whole, whole)}
	}
	return out
}

var conjunction = regexp.MustCompile(`以及|[和及与 /]`)

// listedAllergens splits 青霉素和头孢过敏, if every part is understood.
func listedAllergens(clause string) []string {
	parts := conjunction.Split(clause, -1)
	doubtful := func(part string) bool {
		read := Allergens(part)
		return len(read.Allergens) == 0 || read.Unread
	}
	if len(parts) == 1 || strings.ContainsAny(clause, "(（，,") || slices.ContainsFunc(parts, doubtful) {
		return []string{clause}
	}
	return parts
}

// withReaction matches 青霉素（皮疹） and 青霉素过敏，表现为皮疹.
var withReaction = regexp.MustCompile(`^([^(（，,；;]+)(?:[(（]([^()（）]+)[)）]|[，,]([^()（）；;]+))$`)

func allergy(text string, read, whole clinical.AllergyHistory) summary.Statement {
	s := summary.Statement{Fact: summary.Allergy, Status: summary.Active, Name: text, Wording: text, Unread: read.Unread}
	if whole.Allergic != clinical.Yes {
		s.Status = summary.Suspected
	}
	if m := withReaction.FindStringSubmatch(text); m != nil {
		if name := Allergens(m[1]); namesAllergy(m[1]) && slices.Equal(name.Allergens, read.Allergens) {
			s.Name, s.Detail, s.Unread = strings.TrimSpace(m[1]), strings.TrimSpace(m[2]+m[3]), name.Unread
		}
	}
	s.Code = strings.Join(read.Allergens, " ")
	s.Key = cmp.Or(s.Code, plainAllergen(s.Name), s.Name)
	s.Severe = slices.ContainsFunc(read.Allergens, func(code string) bool { return slices.Contains(whole.Severe, code) })
	return s
}

// AllergyWords is an entry as an allergy history states it, so that a reader of that text learns its severity too.
func AllergyWords(e *summary.Entry) string {
	words := e.AllergyWords()
	if !e.Severe || len(Allergens(words).Severe) > 0 {
		return words
	}
	if !strings.HasSuffix(words, "）") {
		return words + clinical.SevereReaction
	}
	return strings.TrimSuffix(words, "）") + "，" + strings.TrimPrefix(clinical.SevereReaction, "（")
}

// StatedAllergy is one statement in its own words.
func StatedAllergy(s *summary.Statement) string {
	if s.Wording != "" {
		return s.Wording
	}
	return AllergyWords(&summary.Entry{Statement: *s, Current: []*summary.Statement{s}})
}

// allergyCues are the characters without which no sentence states an allergy. Testing for them spares most the parser.
const allergyCues = "敏肿试克疹团"

// MentionedAllergies proposes the drug allergies that a narrative states, and that the allergy history beside it
// neither records nor denies. Each has its sentence as Passage.
func MentionedAllergies(narrative, history string) (out []summary.Statement) {
	for sentence := range strings.SplitSeq(narrative, "。") {
		if !strings.ContainsAny(sentence, allergyCues) {
			continue
		}
		for _, name := range OmittedAllergens(sentence, history) {
			s := allergy(name, Allergens(name), Allergens(sentence))
			s.Status, s.Reporter, s.Passage = summary.Active, summary.ByProse, strings.TrimSpace(sentence)
			out = append(out, s)
		}
	}
	return out
}

// OmittedAllergens names the allergens of MentionedAllergies.
func OmittedAllergens(narrative, history string) []string {
	return clinical.Drugs().OmittedAllergens(narrative, history)
}

// Answers reports whether an allergy history records or denies an allergen by name.
func Answers(history string, codes []string) bool {
	return clinical.Drugs().HistoryNames(history, codes)
}

// SuspectedReactions finds the passages that may tell of a reaction, but are too vague to propose an allergy.
func SuspectedReactions(narrative string) []clinical.SuspectedReaction {
	return remembered(reading{reader: "reactions", text: narrative}, func() []clinical.SuspectedReaction {
		return clinical.Drugs().SuspectedReactions(narrative)
	})
}

// Asserts reports whether an allergy history states an allergy to one of some space-separated codes.
func Asserts(history, codes string) bool {
	asserted := Allergens(history).Allergens
	return slices.ContainsFunc(strings.Fields(codes), func(code string) bool { return slices.Contains(asserted, code) })
}

// ClausesNaming joins the clauses of a text that name one of some space-separated codes.
func ClausesNaming(text, codes string) (joined string) {
	for _, c := range cut(text, "；;。\n，,") {
		if Answers(c.text, strings.Fields(codes)) {
			joined += c.text
		}
	}
	return joined
}

package advice

import (
	"slices"
	"strings"

	"xiangyi/protocol/care/advice/internal/medication"
	"xiangyi/protocol/care/advice/knowledge"
	"xiangyi/protocol/triage"
)

// restrictedTraits are those of the groups for which an adult's advice on medicines does not hold.
var restrictedTraits = []string{knowledge.Child, knowledge.Teen, knowledge.Pregnant, knowledge.Breastfeeding}

// restrictedGroups lists the patient's restrictedTraits. The text counts beside the danger screen, whose choice for
// adults begins at 12 years and whose maternal group also covers the weeks after birth.
func (q *Inquiry) restrictedGroups() []string {
	stated := knowledge.ReadCues(q.aboutPatient()).Traits
	statesBirth := slices.Contains(stated, knowledge.Breastfeeding) && !slices.Contains(stated, knowledge.Pregnant)
	return slices.DeleteFunc(union(q.Traits, stated), func(trait string) bool {
		if trait == knowledge.Pregnant && statesBirth {
			return q.Charted != triage.Maternal
		}
		return !slices.Contains(restrictedTraits, trait)
	})
}

// contraindications are those of the medicines that the question names. They do not depend on the article that answers.
func (q *Inquiry) contraindications() []medication.Contraindication {
	return medication.Contraindicated(q.Text, q.restrictedGroups())
}

// answerMedicineQuestion arranges the article for a question about a medicine. The notes on medicines for the patient's
// group lead, and the sentences that forbid a medicine are repeated outside the folded steps.
func (s *shownArticle) answerMedicineQuestion(q *Inquiry) {
	groups := q.restrictedGroups()
	leads := func(n knowledge.Note) bool {
		return slices.Contains(groups, knowledge.TraitOf(n.Label).Code) && medication.Mentioned(n.Text)
	}
	for _, n := range s.Notes {
		if leads(n) {
			s.Lead = append(s.Lead, n)
		}
	}
	s.Notes = slices.DeleteFunc(s.Notes, leads)
	for _, n := range s.Cautions {
		if leads(n) {
			s.LeadCautions = append(s.LeadCautions, n)
		}
	}
	s.Cautions = slices.DeleteFunc(s.Cautions, leads)

	if len(q.contraindications()) > 0 && s.Article.Fits(triage.Adult) {
		s.dropAdultDosing()
	}
	if s.Unfolded() {
		return
	}
	for _, sentence := range s.Article.Prohibitions() {
		folded := !hasSentence(s.Passage, sentence) && !hasSentence(s.Article.Summary, sentence)
		if folded && medication.Mentioned(sentence) {
			s.MedicineRules = append(s.MedicineRules, sentence)
		}
	}
}

// hasSentence ignores the sentence's full stop, which stands for a semicolon in some texts.
func hasSentence(text, sentence string) bool {
	return strings.Contains(text, strings.TrimSuffix(sentence, "。"))
}

// dropAdultDosing removes the general advice on medicines, which would read as permission after a contraindication.
// What forbids something stays.
func (s *shownArticle) dropAdultDosing() {
	onMedicines, prohibitions := s.Article.Category == knowledge.Medicines, s.Article.Prohibitions()
	forbids := func(text string) bool {
		return slices.ContainsFunc(prohibitions, func(sentence string) bool { return hasSentence(text, sentence) })
	}
	general := func(step string) bool {
		if medication.Mentioned(step) {
			return !forbids(step)
		}
		return onMedicines
	}
	if general(s.Passage) {
		s.Passage = ""
	}
	s.Steps = slices.DeleteFunc(s.Steps, general)
	if onMedicines && !forbids(s.Article.Summary) {
		s.Article.Summary = ""
	}
	s.Article.EnglishSummary = ""
}

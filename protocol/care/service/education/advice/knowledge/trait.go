package knowledge

import (
	"slices"
	"strings"
	"sync"

	"xiangyi/protocol/care/service/education/advice/internal/medication"
	"xiangyi/protocol/clinical"
)

// Codes of the traits that do not follow from a diagnosis or a medicine.
const (
	Child         = "child"
	Teen          = "teen" // 12 to 17, whom the danger screen counts as adults
	Elderly       = "elderly"
	Pregnant      = "pregnant"
	Breastfeeding = "breastfeeding"
	Allergy       = "allergy"
)

// Trait is something about a person that changes advice.
type Trait struct {
	Code, Label string
	ICD, ATC    []string // prefixes of the diagnoses and medicines that imply it
	Sign        string   // words by which the red-flag rules know it
	Caution     string   // stands in where an article has no note
}

// Traits lists all traits.
var Traits = sync.OnceValue(func() (out []Trait) {
	for _, r := range dataRows("traits.txt") {
		out = append(out, Trait{r[0], r[1], strings.Fields(r[2]), strings.Fields(r[3]), r[4], r[5]})
	}
	return out
})

// TraitOf finds a trait by code or label. An unknown one is the zero Trait.
func TraitOf(name string) Trait {
	for _, t := range Traits() {
		if t.Code == name || t.Label == name {
			return t
		}
	}
	return Trait{}
}

// NotesFor gives the article's notes for the traits, and general cautions where it has none. Mothers and
// teenagers always get one or the other, since an adult's medicine can harm them or the baby.
func (a *Article) NotesFor(traits []string) (own, general []Note) {
	own = slices.DeleteFunc(a.TraitNotes(), func(n Note) bool { return !slices.Contains(traits, TraitOf(n.Label).Code) })
	for _, code := range traits {
		t := TraitOf(code)
		covered := a.Audience == t.Label || slices.ContainsFunc(own, func(n Note) bool { return n.Label == t.Label })
		vulnerable := code == Pregnant || code == Breastfeeding || code == Teen
		if !covered && t.Caution != "" && (vulnerable || len(own) == 0) {
			general = append(general, Note{t.Label, t.Caution})
		}
	}
	return slices.CompactFunc(own, func(a, b Note) bool { return a.Text == b.Text }), general
}

// Cues is what a question says apart from its subject.
type Cues struct {
	Traits   []string
	Distress bool
	Other    bool // it mentions a relative, so the asker's profile may not apply
	Beyond   bool // general advice may be wrong here: after chemotherapy or surgery, or for an animal
	FollowUp bool // it refers to the previous answer
}

var cueWords, teenWords = vocabulary("cues.txt"), vocabulary("teen.txt")

// ReadCues reads a question.
func ReadCues(text string) (c Cues) {
	for _, m := range cueWords().Locate(text) {
		trait, byMedicine := strings.CutPrefix(m.Concept, "takes-")
		switch {
		case m.Concept == "despair": // its phrases contain negations
			c.Distress = true
		case m.Negated:
		case m.Concept == "distress":
			c.Distress = true
		case m.Concept == "beyond":
			c.Beyond = true
		case m.Concept == "other":
			c.Other = true
		case m.Concept == "follow-up":
			c.FollowUp = c.FollowUp || strings.HasPrefix(clinical.FoldText(text), m.Text)
		case byMedicine && onlyAskedAbout(text, m):
		case !m.Hypothetical && !slices.Contains(c.Traits, trait):
			c.Traits = append(c.Traits, trait)
		}
	}
	if len(concepts(teenWords(), clinical.FoldText(text))) > 0 {
		c.Traits = append(c.Traits, Teen)
	}
	return c
}

func onlyAskedAbout(text string, medicine clinical.Located) bool {
	runes := []rune(clinical.FoldText(text))
	before := string(runes[:medicine.Start])
	if strings.HasPrefix(medicine.Text, "打") { // the cue for insulin includes its verb
		before += "打"
	}
	return medication.OnlyAskedAbout(before, string(runes[medicine.End:]))
}

package chart

import (
	"context"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
)

// Banner is a page's Head with the facts that a clinician must not overlook.
type Banner struct {
	care.Head

	Allergies []Allergy // each once, as of the latest note that says so, newest first; none: nobody wrote anything down
	Pregnancy PregnancyStatus
	Summary   string // the path on which the reader can edit these; empty if they cannot

	PregnancyUnconfirmed bool // only a note or the resident states it

	EGFR []summary.Statement // the latest result, and a lower one that is proposed or held; never a protected one
}

// ShowWhile is care.Engine.ShowWhile with the banner's type.
func ShowWhile(ctx context.Context, e *care.Engine, r care.Request, draw func(body any, banner *Banner)) error {
	return e.ShowWhile(ctx, r, func(body any, b care.Banner) {
		banner, _ := b.(*Banner) // nil if the page is about nobody
		draw(body, banner)
	})
}

func readBanner(l *care.Look, r protocol.Reader, head care.Head) (care.Banner, error) {
	out := &Banner{Head: head}
	if r == nil {
		return out, nil
	}
	pregnancy, err := PregnancyOf(care.WithoutProtected(r), head.ID)
	if err != nil {
		return nil, err
	}
	out.Pregnancy, out.PregnancyUnconfirmed = pregnancy.Status, pregnancy.FromNote || pregnancy.SelfReported
	if !out.VisitOnly {
		if out.EGFR, err = bannerEGFR(r, head.ID); err != nil {
			return nil, err
		}
	}
	if paths := care.Contributions[SummaryPath](l.Roster()); len(paths) > 0 && slices.Contains(care.Clinicians, l.Actor.Role) {
		out.Summary = paths[0](head.ID)
	}
	allergies, err := UnmaskedAllergies(r, l.Roster(), head.ID)
	if err != nil {
		return nil, err
	}
	out.Allergies = maskAllergies(allergies)
	return out, nil
}

// Allergy is what a doctor wrote down about somebody's allergies.
type Allergy struct {
	Words string
	None  bool // there are none
	At    time.Time

	Unknown bool   // it could not be established
	Codes   string // space-separated substance and class codes of package clinical
	Severe  string // those of the allergens, as codes, whose reaction was anaphylaxis or a severe skin reaction

	Source string // zh-CN: who reported it, until a clinician confirms it

	Protected bool // Words quote an unconfirmed, protected text, so only the drugs that they name are shown
	Held      bool // its item waits for a person to file it
}

// AllergyOf describes an allergy of the summary.
func AllergyOf(e *summary.Entry) Allergy {
	severe := ""
	if e.Severe && !strings.Contains(e.Code, " ") { // of several allergens, only the words tell which
		severe = e.Code
	}
	return Allergy{
		Words:     prose.AllergyWords(e),
		Unknown:   e.Status == summary.Suspected,
		Codes:     e.Code,
		Severe:    severe,
		At:        e.At,
		Source:    SourceLabel(&e.Statement),
		Protected: e.Protected && e.Reported(),
		Held:      e.OnlyHeld(),
	}
}

// Allergies tells what a service knows of somebody's.
type Allergies func(protocol.Reader, care.ID) ([]Allergy, error)

func (Allergies) IsContribution() {}

// KnownAllergies is what the services of a roster know of somebody's: each thing once, the newest first.
// It is masked for display, and has nothing held; checks use UnmaskedAllergies.
func KnownAllergies(r protocol.Reader, roster []care.Service, person care.ID) ([]Allergy, error) {
	all, err := FiledAllergies(r, roster, person)
	return maskAllergies(all), err
}

func maskAllergies(all []Allergy) (shown []Allergy) {
	for _, a := range all {
		shown = append(shown, a.masked()...)
	}
	return eachOnce(shown)
}

// masked replaces words that mention a specially protected disease by their allergens and a pointer to the note.
func (a Allergy) masked() (out []Allergy) {
	if !a.Protected && len(clinical.ProtectedTerms(a.Words, false)) == 0 {
		return []Allergy{a}
	}
	var names []string
	for _, code := range prose.Allergens(a.Words).Allergens {
		names = append(names, clinical.Drugs().Name(code))
	}
	if !a.Protected {
		names = append(names, otherAllergens(a.Words)...)
	}
	if a.Words = strings.Join(names, "、"); a.Words != "" {
		out = append(out, a)
	}
	a.Words = "见受特别保护的病历"
	return append(out, a)
}

// otherAllergens keeps the clauses that the drug tables do not understand, such as a food, without protected terms.
func otherAllergens(words string) (out []string) {
	separates := func(r rune) bool { return strings.ContainsRune("。；;，,、（）()\n", r) }
	for clause := range strings.FieldsFuncSeq(words, separates) {
		clause = strings.TrimSpace(clause)
		terms := diseaseTerms(clause)
		if len(prose.Allergens(clause).Allergens) > 0 || clause == "" {
			continue
		}
		if len(terms) > 0 && !strings.Contains(clause, "过敏") {
			continue // history, not an allergen
		}
		for _, term := range terms {
			clause = strings.ReplaceAll(strings.ToUpper(clinical.FoldText(clause)), term, "**")
		}
		if len(diseaseTerms(clause)) == 0 {
			out = append(out, clause)
		}
	}
	return out
}

// diseaseTerms are the protected terms but for medicines, which show as allergens.
func diseaseTerms(text string) []string {
	return slices.DeleteFunc(clinical.ProtectedTerms(text, false), clinical.ProtectedMedicine)
}

func recordedAllergies(r protocol.Reader, from []Allergies, person care.ID) (out []Allergy, err error) {
	for _, tell := range from {
		said, err := tell(r, person)
		if err != nil {
			return nil, err
		}
		out = append(out, said...)
	}
	return eachOnce(out), nil
}

// eachOnce keeps what was said last, and of what was said before that which differs.
func eachOnce(said []Allergy) (out []Allergy) {
	slices.SortStableFunc(said, func(a, b Allergy) int { return b.At.Compare(a.At) })
	for _, a := range said {
		if a.Unknown && len(out) > 0 && out[0].At.After(a.At) && !prose.Allergens(a.Words).Unread {
			continue // a later note has the answer
		}
		if !slices.ContainsFunc(out, func(b Allergy) bool { return a.None && b.None || a.Words == b.Words }) {
			out = append(out, a)
		}
	}
	return out
}

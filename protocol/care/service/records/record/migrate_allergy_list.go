package record

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/internal/merge"
)

// KindAllergies is the kind of Allergies records. ID: the person.
const KindAllergies protocol.Kind = "allergies"

// Allergies is the list in which releases up to 0.6 repeated a person's allergy histories. Nothing adds to it any more,
// but it may be the only record of an allergy, and a station's revisions of it may arrive late and need merging.
type Allergies struct {
	Person care.ID        `json:"person"`
	Said   []Said         `json:"said"` // each words once, the latest first
	Coded  []CodedAllergy `json:"coded,omitempty"`
	Rest   protocol.Rest  `json:",unknown"`
}

var AllergiesKind = care.Declare[Allergies](KindAllergies, protocol.ClassHealth, protocol.RetainClinical,
	care.Kind{Edits: allergyEdits, Merge: mergeAllergies, Decider: care.Doctor, Stands: true})

// add takes what was said, wherever and in whatever order it comes.
func (a *Allergies) add(more ...Said) {
	for _, s := range more {
		at := slices.IndexFunc(a.Said, func(t Said) bool { return t.Words == s.Words })
		switch {
		case at < 0:
			a.Said = append(a.Said, s)
		case s.At.After(a.Said[at].At):
			a.Said[at].At = s.At
		}
	}
	sorting.SortFunc(a.Said, func(s, t Said) int { return cmp.Or(t.At.Compare(s.At), cmp.Compare(s.Words, t.Words)) })
}

// coding returns the stored coding of a history, or codes free text that has none.
func (a *Allergies) coding(words string) CodedAllergy {
	if i := slices.IndexFunc(a.Coded, func(c CodedAllergy) bool { return c.Words == words }); i >= 0 {
		return a.Coded[i]
	}
	return codeAllergy(words)
}

// addCoded is commutative. Where two program versions coded the same words differently, the cautious reading stays.
func (a *Allergies) addCoded(more ...CodedAllergy) {
	for _, c := range more {
		i := slices.IndexFunc(a.Coded, func(old CodedAllergy) bool { return old.Words == c.Words })
		if i < 0 {
			a.Coded = append(a.Coded, c)
			continue
		}
		old := &a.Coded[i]
		if old.Status == AllergyNone || c.Status == AllergyPresent {
			old.Status = c.Status
		}
		old.Partial = old.Partial || c.Partial
		old.Allergens = slices.Compact(sorting.Sorted(slices.Values(slices.Concat(old.Allergens, c.Allergens))))
	}
	sorting.SortFunc(a.Coded, func(x, y CodedAllergy) int { return strings.Compare(x.Words, y.Words) })
}

// allergyEdits merge by statement, so that a corrected one stays away and a new one stays.
var allergyEdits = care.MergeRules{
	Keys: map[string][]string{"said": {"words"}, "coded": {"words"}},
	Finish: merge.Finishing(func(a *Allergies) error {
		a.add()
		a.addCoded()
		return nil
	}),
}

// mergeAllergies keeps what both sites say, where that is contested: rather a warning too many.
var mergeAllergies = merge.Decoded(func(x, y *Allergies) (*Allergies, bool) {
	x.add(y.Said...)
	x.addCoded(y.Coded...)
	return x, true
})

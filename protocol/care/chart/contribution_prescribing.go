package chart

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// UnmaskedAllergies is KnownAllergies with the original words and then the held allergies, for safety checks only.
func UnmaskedAllergies(r protocol.Reader, roster []care.Service, person care.ID) ([]Allergy, error) {
	filed, err := FiledAllergies(r, roster, person)
	if err != nil {
		return nil, err
	}
	return withHeldAllergies(r, person, filed)
}

// FiledAllergies is UnmaskedAllergies without the held ones.
func FiledAllergies(r protocol.Reader, roster []care.Service, person care.ID) ([]Allergy, error) {
	return recordedAllergies(care.Unmasked(r), care.Contributions[Allergies](roster), person)
}

// RuleSetStatus tells which prescribing rules this site applies and who approved them, for pages that show alerts.
type RuleSetStatus func(protocol.Reader) ([]care.Sentence, error)

func (RuleSetStatus) IsContribution() {}

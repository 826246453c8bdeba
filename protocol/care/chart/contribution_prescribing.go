package chart

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// BodyWeight gives a person's latest trustworthy weight since a time, in kilograms; zero if there is none.
// Prescribing asks for it when the patient facts have no recent weight. New services contribute FactReader.
type BodyWeight func(r protocol.Reader, person care.ID, since time.Time) (float64, error)

func (BodyWeight) IsContribution() {}

// UnmaskedAllergies is KnownAllergies with the original words, for safety checks only.
func UnmaskedAllergies(r protocol.Reader, roster []care.Service, person care.ID) ([]Allergy, error) {
	return recordedAllergies(care.Unmasked(r), care.Contributions[Allergies](roster), person)
}

// RuleSetStatus tells which prescribing rules this site applies and who approved them, for pages that show alerts.
type RuleSetStatus func(protocol.Reader) ([]care.Sentence, error)

func (RuleSetStatus) IsContribution() {}

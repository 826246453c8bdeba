package chart

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
)

// FactReader adds what one service's records say about a person. Its reader does not mask.
type FactReader func(r protocol.Reader, person care.ID, facts *PatientFacts) error

func (FactReader) IsContribution() {}

// HeldFactReader is a FactReader of held items, which FiledFactsOf leaves out.
type HeldFactReader FactReader

func (HeldFactReader) IsContribution() {}

// establishedDays is how long after its last day a dose still counts as the patient's own.
const establishedDays = 180

// maxGapDays is how long after its last day a supply can be continued. After that the medicine is started again.
const maxGapDays = 14

// FactsOf gathers a person's facts from the services of a roster. It reads specially protected records too: check
// MayShowFact before showing anything of a fact, or of a conclusion from it. Held items count, so conclusions are for staff.
func FactsOf(r protocol.Reader, roster []care.Service, person care.ID) (PatientFacts, error) {
	return gatherFacts(r, roster, person, true)
}

// FiledFactsOf is FactsOf without held items, for conclusions that a resident reads.
func FiledFactsOf(r protocol.Reader, roster []care.Service, person care.ID) (PatientFacts, error) {
	return gatherFacts(r, roster, person, false)
}

func gatherFacts(r protocol.Reader, roster []care.Service, person care.ID, held bool) (f PatientFacts, err error) {
	summaryOf, allergiesOf := SummaryOf, FiledAllergies
	readers := care.Contributions[FactReader](roster)
	if held {
		summaryOf, allergiesOf = CheckedSummary, UnmaskedAllergies
		for _, add := range care.Contributions[HeldFactReader](roster) {
			readers = append(readers, FactReader(add))
		}
	}
	r = care.NewSummaryReader(r)
	if f.Summary, err = summaryOf(r, person); err != nil {
		return PatientFacts{}, err
	}
	if err := f.addSummary(r, person); err != nil {
		return PatientFacts{}, err
	}
	for _, add := range readers {
		if err := add(r, person, &f); err != nil {
			return PatientFacts{}, fmt.Errorf("gather patient facts: %w", err)
		}
	}
	if f.Allergies, err = allergiesOf(r, roster, person); err != nil {
		return PatientFacts{}, err
	}
	for i, a := range f.Allergies {
		if a.Severe == "" {
			f.Allergies[i].Severe = strings.Join(prose.Allergens(a.Words).Severe, " ")
		}
	}
	return f, nil
}

// Course is a check's input for the patient, without any medicine.
func (f *PatientFacts) Course(person care.ID, who *care.Person) Course {
	c := Course{Person: person, Birth: who.Birth, Sex: who.Sex, Facts: *f}
	c.Pregnant, c.Nursing = f.Pregnancy.Status == PregnancyYes, f.Pregnancy.Status == PregnancyBreastfeeding
	for _, a := range f.Allergies {
		if !a.None {
			c.Allergies, c.Allergens = append(c.Allergies, a.Words), append(c.Allergens, strings.Fields(a.Codes)...)
		}
	}
	return c
}

// addSummary fills the facts that come from the patient summary.
func (f *PatientFacts) addSummary(r protocol.Reader, person care.ID) error {
	pregnancy, err := pregnancyIn(r, person, &f.Summary.Pregnancy)
	if err != nil {
		return err
	}
	f.Pregnancy = PregnancyFact{Status: pregnancy.Status, Source: StatementSource(&f.Summary.Pregnancy.Statement)}
	f.addResults()
	f.Problems = problemsIn(&f.Summary)
	return nil
}

// problemsIn lists protected problems last, so that an alert names a record that its reader can see if there is one.
func problemsIn(s *summary.Summary) (open []Problem) {
	var protected []Problem
	seen := map[Problem]bool{}
	for _, c := range s.ConditionHistory() {
		p := Problem{Code: c.Code, Text: cmp.Or(c.Passage, c.Name), Past: c.History || c.Status == summary.Resolved}
		if p.Source.Protected = c.Protected; seen[p] {
			continue
		}
		seen[p] = true
		if p.Source = StatementSource(c); c.Protected {
			protected = append(protected, p)
		} else {
			open = append(open, p)
		}
	}
	return append(open, protected...)
}

// MedicationFacts is the FactReader of medicines. It sets the established doses and the outside medicines.
func MedicationFacts(r protocol.Reader, person care.ID, f *PatientFacts) (err error) {
	s := f.Summary
	if s.Today == "" {
		if s, err = CheckedSummary(r, person, summary.Medicine); err != nil {
			return err
		}
	}
	f.Established, f.Continuing, f.Outside = nil, nil, nil
	for i := range s.Medicines {
		for _, order := range s.Medicines[i].Holding() {
			switch {
			case order.Order.Medicine == "":
				source := care.FactSource{Ref: MedicationStatementKind.Ref(order.ID), At: order.At, Protected: order.Protected}
				f.Outside = append(f.Outside, OutsideMedicine{order.Name, clinical.Drugs().Lookup(order.Name), source})
			case order.Stored && !order.Reported(): // it was taken when the doctor decided, whatever the supply
				decided := order.At.In(care.Zone).Format(time.DateOnly)
				f.addEstablished(care.Today(r), DosageOf(order.Order), max(cmp.Or(order.Until, forGood), decided))
			}
		}
	}
	supplies, err := MedicationSince(r, person, care.Today(r).AddDate(0, 0, -establishedDays))
	for i := range slices.Backward(supplies) {
		if t := &supplies[i].Value; t.Medicine != "" && t.Ended == "" && t.Statement == "" {
			f.addEstablished(care.Today(r), t.Dosage, t.Until)
		}
	}
	return err
}

// addEstablished takes dosages newest first, each with the last day on which it is known to be taken.
func (f *PatientFacts) addEstablished(today time.Time, d Dosage, until string) {
	within := func(days int) bool { return until >= today.AddDate(0, 0, -days).Format(time.DateOnly) }
	if within(establishedDays) {
		f.Established = append(f.Established, d)
	}
	superseded := slices.ContainsFunc(f.Continuing, func(newer Dosage) bool { return newer.Medicine == d.Medicine })
	if within(maxGapDays) && !superseded {
		f.Continuing = append(f.Continuing, d)
	}
}

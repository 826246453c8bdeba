package chart

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
)

// PatientFacts is what the chart says about a person that safety checks depend on. A zero field is unknown, not normal.
type PatientFacts struct {
	Summary summary.Summary // with protected statements

	Problems  []Problem // each once, newest first, protected ones last; none that was entered in error
	Pregnancy PregnancyFact
	Allergies []Allergy // unmasked
	Outside   []OutsideMedicine

	Narratives    []Narrative // newest first
	AllergyDoubts []AllergyDoubt

	Established []Dosage // what was handed out or adjusted in the last half year, newest first
	Continuing  []Dosage // of those, each medicine's newest, unless it ran out over two weeks ago

	// Each is the latest of its kind, however old. A check decides whether that is recent enough: see Measurement.Within.
	Weight     Measurement // kg
	Creatinine Measurement // µmol/L
	EGFR       Measurement // mL/min/1.73 m², as reported or derived from creatinine
	Potassium  Measurement // mmol/L
	ALT, AST   Measurement // U/L
	Bilirubin  Measurement // total, µmol/L
	Platelets  Measurement // 10⁹/L

	Vitals map[clinical.Vital]VitalSign // the latest within VitalsValidity

	// HeldVitals are all those of held items within VitalsValidity. They may raise an alert, and never prevent one.
	HeldVitals map[clinical.Vital][]VitalSign
}

// VitalsValidity is how long a vital sign counts in the checks.
const VitalsValidity = 24 * time.Hour

// AddHeldVital adds to HeldVitals.
func (f *PatientFacts) AddHeldVital(v clinical.Vital, sign VitalSign) {
	if f.HeldVitals == nil {
		f.HeldVitals = map[clinical.Vital][]VitalSign{}
	}
	f.HeldVitals[v] = append(f.HeldVitals[v], sign)
}

// VitalSign is a reading in a unit of clinical.AssessVital.
type VitalSign struct {
	clinical.Quantity
	Source care.FactSource
}

// Problem is a diagnosis or a history that a clinician wrote.
type Problem struct {
	Code    string // ICD-10 codes, separated by commas; may be empty
	Text    string // as written, so it may hold a denial or a relative's condition: see clinical.ReadDiseases
	Current bool   // it is a diagnosis of the visit that is being prescribed for
	Past    bool   // it is a note's past history (既往史), or a diagnosis that a doctor marked as resolved
	Source  care.FactSource
}

// Narrative is a note's prose, which can tell of a reaction to a medicine that no allergy history has.
type Narrative struct {
	Text      string
	Allergies string // the same note's allergy history
	Source    care.FactSource
}

// AllergyDoubt is a drug that a resident named in a consultation, perhaps as an allergy, and that its note does not settle.
type AllergyDoubt struct {
	Codes  []string // substances and classes of package clinical
	Source care.FactSource
}

// PregnancyFact is the pregnancy status that statements and notes lead to.
type PregnancyFact struct {
	Status PregnancyStatus
	Source care.FactSource
}

// Measurement is a value in the unit that PatientFacts gives.
type Measurement struct {
	Value  float64
	Source care.FactSource

	Unreadable care.FactSource // set in place of both if the latest result's value or unit was not understood
}

// Known reports whether there is a value.
func (m Measurement) Known() bool { return !m.Source.At.IsZero() }

// Within reports whether there is a value from the last days.
func (m Measurement) Within(days int, now time.Time) bool {
	return m.Known() && !m.Source.At.Before(now.AddDate(0, 0, -days))
}

// OutsideMedicine is a current medicine that the county's catalogue lacks.
type OutsideMedicine struct {
	Name       string          // as written
	Substances []string        // codes of package clinical; none if the name was not understood
	Source     care.FactSource // the medication list, with the ID of its statement
}

// LatestVitals gives the latest usable value of each vital sign since a time, in the units of clinical.AssessVital.
type LatestVitals func(r protocol.Reader, person care.ID, since time.Time) (map[clinical.Vital]clinical.Quantity, error)

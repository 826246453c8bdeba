package medicine

import (
	"fmt"
	"slices"
	"strconv"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
)

// criticalValue is a result or vital sign that counts as a disease while it is critical.
type criticalValue struct {
	key     string // of an analyte, or a clinical.Vital
	grade   clinical.Assessment
	disease string
	days    int
}

var criticalGrades = map[string]clinical.Assessment{"low": clinical.CriticalLow, "high": clinical.CriticalHigh}

func parseCriticalValue(f []string) (c criticalValue, err error) {
	c = criticalValue{key: f[0], grade: criticalGrades[f[1]], disease: f[2]}
	isVital := len(clinical.CriticalLimits(clinical.Vital(c.key), clinical.Patient{})) > 0
	_, isDisease := clinical.FindDisease(c.disease)
	if !isVital && clinical.FindAnalyte(c.key) == nil || c.grade == "" || !isDisease {
		return c, fmt.Errorf("unknown value, grade or disease in %q", f)
	}
	c.days, err = strconv.Atoi(f[3])
	return c, err
}

// gradedPatient is what the limits of vital signs depend on.
func (h *hearing) gradedPatient() clinical.Patient {
	patient := clinical.Patient{Age: clinical.AgeAt(h.Birth, h.now), Sex: clinical.ParseSex(h.Sex)}
	if h.Pregnant {
		patient.Pregnant = clinical.Yes
	}
	return patient
}

// readCriticalValues adds to what readProblems found. A vital sign that is being typed has no time.
func (h *hearing) readCriticalValues() {
	patient := h.gradedPatient()
	h.criticalResults, h.heldDiseases = map[string]*summary.Statement{}, map[string]care.FactSource{}
	for _, c := range h.criticalValues {
		if _, diagnosed := h.diseases[c.disease]; diagnosed {
			continue
		}
		recent := func(s care.FactSource) bool { return s.At.IsZero() || !s.At.Before(h.now.AddDate(0, 0, -c.days)) }
		vital := clinical.Vital(c.key)
		critical := func(sign chart.VitalSign) bool {
			return recent(sign.Source) && clinical.AssessVital(vital, sign.Quantity, patient).Assessment == c.grade
		}
		if sign, measured := h.Facts.Vitals[vital]; measured && critical(sign) {
			h.diseases[c.disease] = sign.Source
			continue
		}
		if at := slices.IndexFunc(h.Facts.HeldVitals[vital], critical); at >= 0 {
			h.heldDiseases[c.disease] = h.Facts.HeldVitals[vital][at].Source
		}
		results := h.Facts.Summary.CriticalResults
		at := slices.IndexFunc(results, func(e summary.Entry) bool {
			// A clot that does not form, or a laboratory's bare flag, has no direction.
			graded := e.Assessment() == c.grade || e.Assessment() == clinical.Critical && c.grade == clinical.CriticalHigh
			return e.Key == c.key && graded && recent(chart.StatementSource(&e.Statement))
		})
		if at >= 0 {
			result := &results[at].Statement
			h.diseases[c.disease], h.criticalResults[c.disease] = chart.StatementSource(result), result
		}
	}
}

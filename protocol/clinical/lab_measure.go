package clinical

import (
	"math"
	"regexp"
	"strings"
)

// LabMeasure names a blood value on which prescribing depends.
type LabMeasure string

// The measures, with the unit in which Measure gives each.
const (
	MeasureCreatinine LabMeasure = "creatinine" // µmol/L
	MeasureEGFR       LabMeasure = "egfr"       // mL/min/1.73 m²
	MeasurePotassium  LabMeasure = "potassium"  // mmol/L
	MeasureALT        LabMeasure = "alt"        // U/L
	MeasureAST        LabMeasure = "ast"        // U/L
	MeasureBilirubin  LabMeasure = "bilirubin"  // total, µmol/L
	MeasurePlatelets  LabMeasure = "platelets"  // 10⁹/L
)

// labMeasures gives each measure's row of analytes.txt, and the span in which the upper end of a reference range
// lies in the row's unit. That identifies the unit where a laboratory leaves it out.
var labMeasures = []struct {
	measure   LabMeasure
	row       string
	low, high float64
}{
	{MeasureCreatinine, "creatinine", 30, 150},
	{MeasurePotassium, "potassium", 4.5, 6.5},
	{MeasureALT, "alt", 25, 80},
	{MeasureAST, "ast", 25, 80},
	{MeasureBilirubin, "tbil", 15, 30},
	{MeasurePlatelets, "platelets", 280, 600},
}

var (
	labEGFR     = regexp.MustCompile(`肾小球滤过率|^e?gfr\b`)
	labEGFRCode = regexp.MustCompile(`^(33914-3|48642-3|62238-1|69405-9|98979-8)$`) // LOINC (recalled)
	labMarkers  = strings.NewReplacer("↑", "", "↓", "")
)

// Measure identifies a result and converts its value. which is empty for any other test. readable is false if the
// value or its unit is not understood, or if a remark such as 溶血 may invalidate it.
func (r LabResult) Measure() (which LabMeasure, value float64, readable bool) {
	text := strings.TrimSpace(labMarkers.Replace(r.Value))
	if strings.Trim(r.Unit, "0123456789") != "" {
		text = strings.TrimSuffix(text, r.Unit)
	}
	q, ok := labQuantity(text, r.Unit)
	ok = ok && q.Value > 0
	if r.isEGFR() {
		if strings.Contains(strings.ToLower(r.Unit), "ml/s") {
			q.Value *= 60
		}
		return MeasureEGFR, q.nearest(), ok
	}
	a, _ := r.analyte()
	for _, m := range labMeasures {
		if a == nil || a != labAnalytes()[m.row] {
			continue
		}
		if converted, convertible := a.inStandardUnit(q); convertible {
			return m.measure, converted.nearest(), ok
		}
		_, high, ranged := LabInterval(r.Range, Patient{})
		return m.measure, q.nearest(), ok && ranged && high >= m.low && high <= m.high
	}
	return "", 0, false
}

// isEGFR tells the filtration rate from the gene EGFR, whose mutations are counted in per cent.
func (r LabResult) isEGFR() bool {
	return labEGFRCode.MatchString(r.Code) || labEGFR.MatchString(FoldText(r.Name)) && r.Unit != "%"
}

// assessEGFR never returns Normal.
func (r LabResult) assessEGFR(p Patient) Assessment {
	_, value, readable := r.Measure()
	usual, applies := labLimit(labAnalytes()["estimated-gfr"].usual, p)
	if readable && applies && usual.assess(Quantity{Value: value}) == Low {
		return Low
	}
	return NotAssessed
}

// nearest is the possible value that is closest to the stated one, so that "<15" is below 15.
func (q Quantity) nearest() float64 {
	switch q.Comparator {
	case LessThan:
		return math.Nextafter(q.Value, math.Inf(-1))
	case GreaterThan:
		return math.Nextafter(q.Value, math.Inf(1))
	}
	return q.Value
}

// EstimateGFR applies the CKD-EPI 2021 creatinine equation (Inker et al., N Engl J Med 2021; 385: 1737; recalled, not
// opened) to a creatinine in µmol/L. It is for adults only. An unknown sex counts as female, which gives less.
func EstimateGFR(creatinine float64, p Patient) (egfr float64, ok bool) {
	years, known := p.Age.Years()
	if !known || years < 18 || creatinine <= 0 {
		return 0, false
	}
	kappa, alpha, factor := 0.7, -0.241, 1.012
	if p.Sex == Male {
		kappa, alpha, factor = 0.9, -0.302, 1
	}
	ratio := creatinine / 88.4 / kappa
	egfr = 142 * math.Pow(min(ratio, 1), alpha) * math.Pow(max(ratio, 1), -1.2) * math.Pow(0.9938, float64(years))
	return egfr * factor, true
}

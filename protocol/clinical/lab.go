package clinical

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strings"
)

// LabResult is one observation as a laboratory reported it.
type LabResult struct {
	Code, Name  string
	Value, Unit string
	Range       string     // the laboratory's reference range
	Flag        Assessment // the laboratory's own interpretation
	Context     string     // panel title and specimen, which tell blood from other fluids
}

// Assess interprets the result for a patient. The laboratory's flag is never lowered. Normal needs the laboratory's
// own range or flag and nothing against it: the built-in limits can only raise concern.
func (r LabResult) Assess(p Patient) Assessment {
	if strings.Contains(r.Name, "空腹") {
		p.Fasting = Yes
	}
	value := strings.TrimSpace(r.Value)
	for _, arrow := range labArrows {
		if rest, ok := strings.CutSuffix(value, arrow.text); ok {
			value, r.Flag = strings.TrimSpace(rest), Worst(r.Flag, arrow.flag)
		}
	}
	if strings.Trim(r.Unit, "0123456789") != "" {
		value = strings.TrimSuffix(value, r.Unit)
	}
	var own Assessment
	if q, ok := labQuantity(value, r.Unit); ok {
		own = r.assessNumber(q, p)
	} else if own = r.assessWords(p); r.criticalWhenPositive() || r.failsToClot() {
		own = Critical
	} else if own == NotAssessed {
		own = cmp.Or(r.assessAnnotated(p), r.assessMixed(p))
	}
	if r.Flag.IsAbnormal() {
		return Worst(r.Flag, own)
	}
	return own
}

var (
	labArrows = []struct {
		text string
		flag Assessment
	}{{"↑↑", CriticalHigh}, {"↓↓", CriticalLow}, {"↑", High}, {"↓", Low}}
	labDecimalComma = regexp.MustCompile(`^([<>=]*\d+),(\d{1,2})$`)
	labRechecked    = regexp.MustCompile(` *\(已?复[查核检测]\)$`)
	labNoMeasure    = regexp.MustCompile(`^(?:小时|分钟|[天日号周月次管万千]|h后|days?|hours?)`)
	labRepeats      = regexp.MustCompile(`^[\d.]+(?:，(?:[1-9]|0\.)[\d.]*)+$`)
	labThousands    = regexp.MustCompile(`\b([1-9]\d{0,2}),(\d{3})\b`)
	labAnnotated    = regexp.MustCompile(`^[↑↓*!★▲▼ ]*([<>≤≥=]* *\d+(?:\.\d+)?) *(\(.*\)|[^\d+]*|[×x*]10.*)$`)
)

// assessAnnotated finds a critical value inside text such as "6.9(溶血)", "↑6.9" or "6.9mmol/L". Any milder result stays
// not assessed, because the remark may invalidate it.
func (r LabResult) assessAnnotated(p Patient) Assessment {
	value := narrowASCII(r.Value)
	if repeats := strings.Split(r.Value, "，"); labRepeats.MatchString(r.Value) { // repeats of OBX-5
		worst := NotAssessed
		for _, r.Value = range repeats {
			worst = Worst(worst, r.assessAnnotated(p))
		}
		return worst
	}
	if unit, _ := ParseUnit(r.Unit); unit == "/uL" || unit == "10*9/L" || unit == "U/L" { // never given to three decimals
		value, r.Range = labThousands.ReplaceAllString(value, "$1$2"), labThousands.ReplaceAllString(r.Range, "$1$2")
	}
	m := labAnnotated.FindStringSubmatch(value)
	if m == nil || labNoMeasure.MatchString(m[2]) {
		return NotAssessed
	}
	if _, known := ParseUnit(m[2]); known && strings.Contains(m[2], "/") {
		r.Unit = m[2]
	}
	if q, ok := ParseQuantity(m[1], r.Unit); ok {
		if got := r.assessNumber(q, p); got.IsCritical() {
			return got
		}
	}
	return NotAssessed
}

// labQuantity also reads "7,2", which cannot be a thousands separator, and "7.2(已复查)".
func labQuantity(value, unit string) (Quantity, bool) {
	value = labRechecked.ReplaceAllString(narrowASCII(value), "")
	return ParseQuantity(labDecimalComma.ReplaceAllString(value, "$1.$2"), unit)
}

func (r LabResult) assessNumber(q Quantity, p Patient) Assessment {
	clauses, readable := refClauses(r.Range, r.Unit, p)
	builtIn := r.assessBuiltIn(q, clauses, p)
	switch {
	case builtIn.IsCritical():
		return builtIn
	case readable:
		return refAssess(clauses, q)
	case r.Flag == Normal && builtIn == NotAssessed && !r.strangeUnit(q) && !refContradicts(r.Range, q):
		return Normal
	case r.Flag == NotAssessed && strings.TrimSpace(r.Range) == "":
		return builtIn
	}
	return NotAssessed
}

// strangeUnit reports a test with built-in limits that cannot be applied, because its unit is not understood.
func (r LabResult) strangeUnit(q Quantity) bool {
	a, _ := r.analyte()
	_, known := ParseUnit(r.Unit)
	return a != nil && !known && q.Unit != a.unit && !r.isEGFR()
}

// assessBuiltIn compares q with the table's limits. It never returns Normal.
func (r LabResult) assessBuiltIn(q Quantity, stated []refClause, p Patient) Assessment {
	if r.isEGFR() {
		return r.assessEGFR(p)
	}
	a, coded := r.analyte()
	if a == nil {
		return NotAssessed
	}
	safe, hasCritical := labLimit(a.critical, p)
	converted, convertible := a.inStandardUnit(q)
	// A range that reaches into the critical zone shows that a name or a unit means something else.
	fits := len(stated) > 0 && hasCritical
	for _, c := range stated {
		if c.low <= 0 && (strings.Contains(r.Name, "血糖") || strings.Contains(r.Name, "餐后")) { // "<7.8" after a meal; the name rules out urine
			c.low = c.high
		}
		for _, end := range []float64{max(c.low, 0), c.high} {
			bound := Quantity{Value: end, Unit: q.Unit}
			if convertible {
				bound, _ = a.inStandardUnit(bound)
			}
			fits = fits && (math.IsInf(end, 1) || safe.assess(bound) == Normal)
		}
	}
	switch {
	case !convertible && fits:
		converted = q
	case !convertible:
		return NotAssessed
	case labTroponin.MatchString(r.Name) && refAssess(stated, q) == High: // cut-offs differ widely between assays
	case !coded && !fits && (len(stated) > 0 || q.Unit == "/uL" || LabPositive(r.Range) != Unknown):
		return NotAssessed
	}
	if got := safe.assess(converted); hasCritical && got.IsAbnormal() {
		return map[Assessment]Assessment{Low: CriticalLow, High: CriticalHigh}[got]
	}
	if usual, ok := labLimit(a.usual, p); ok && usual.assess(converted).IsAbnormal() {
		return usual.assess(converted)
	}
	return NotAssessed
}

// labLimit picks the first clause of a table cell that is known to hold for p.
func labLimit(cell string, p Patient) (refInterval, bool) {
	clauses, _ := refClauses(cell, "", p)
	i := slices.IndexFunc(clauses, func(c refClause) bool { return c.applies == Yes })
	if i < 0 {
		return refInterval{}, false
	}
	return clauses[i].refInterval, true
}

var (
	labSterile  = regexp.MustCompile(`(?:血液?|脑脊液)(?:需氧|厌氧|细菌)*培养|(?:blood|csf) culture|疟原虫|隐球菌`)
	labOrganism = regexp.MustCompile(`^[^无未]*(?:[球杆]菌|埃希氏?菌|伯氏?菌|单胞菌|念珠菌|沙门氏?菌|菌生长)|` +
		`(?i)^(?:\w+coccus|escherichia|e\. ?coli|klebsiella|pseudomonas|candida|salmonella|gram.(?:posi|nega)tive)`)
	labTroponin = regexp.MustCompile(`(?i)肌钙蛋白|troponin|\bc?tn[it]\b`)
)

// failsToClot reports a clotting time beyond the instrument's scale.
func (r LabResult) failsToClot() bool {
	if !strings.Contains(r.Value, "不凝") {
		return false
	}
	a, _ := r.analyte()
	return a != nil && a.unit == "s"
}

// criticalWhenPositive reports an organism found in blood or spinal fluid (source W of the table), or a positive
// rapid troponin test (source C).
func (r LabResult) criticalWhenPositive() bool {
	return LabPositive(r.Value) == Yes && (labSterile.MatchString(strings.ToLower(r.Name)) || labTroponin.MatchString(r.Name)) ||
		labOrganism.MatchString(r.Value) && labSterile.MatchString(strings.ToLower(r.Name+" "+r.Context))
}

package clinical

import (
	_ "embed"
	"fmt"
	"strings"
	"sync"
)

// Vital names a vital sign that has limits.
type Vital string

// The vital signs.
const (
	VitalSystolic    Vital = "systolic"
	VitalDiastolic   Vital = "diastolic"
	VitalPulse       Vital = "pulse"
	VitalRespiration Vital = "respiration"
	VitalTemperature Vital = "temperature"
	VitalOxygen      Vital = "oxygen"
	VitalGlucose     Vital = "glucose"
)

// VitalLimitsVersion identifies the table of limits. Store it with an assessment.
const VitalLimitsVersion = "vitals/2026-12"

var vitalUnits = map[Vital]Unit{
	VitalSystolic: "mm[Hg]", VitalDiastolic: "mm[Hg]", VitalPulse: "/min", VitalRespiration: "/min",
	VitalTemperature: "Cel", VitalOxygen: "%", VitalGlucose: "mmol/L",
}

// VitalResult is the interpretation of one vital sign.
type VitalResult struct {
	Assessment Assessment
	Rule       string // the red-flag rule of a critical result, such as RF13
	Low, High  string // the normal range as printed; empty if there is none for this patient
}

// AssessVital compares a measurement with the limits for a patient. It is not assessed if the vital sign or unit is
// unknown, or if the verdict depends on something unknown. A value with a comparator is never normal.
func AssessVital(v Vital, q Quantity, p Patient) VitalResult {
	unit, ok := vitalUnits[v]
	if ok && q.Unit != unit {
		q, ok = q.InMolar(unit, GlucoseMolarMass)
	}
	if !ok {
		return VitalResult{}
	}
	rows := vitalTable()[v]
	for i := range rows {
		if rows[i].fits(p) {
			return rows[i].assess(q, p)
		}
	}
	return VitalResult{}
}

// CriticalLimit is a limit at which AssessVital gives a critical result, in the unit of the table.
type CriticalLimit struct {
	Comparator Comparator
	Value      float64
	Rule       string
}

// CriticalLimits lists a patient's limits, for a client that must compare values without this package.
func CriticalLimits(v Vital, p Patient) (limits []CriticalLimit) {
	for _, row := range vitalTable()[v] {
		if !row.fits(p) {
			continue
		}
		for _, l := range []vitalLimit{row.criticalLow, row.criticalHigh} {
			if l.Comparator != Exactly {
				limits = append(limits, CriticalLimit{l.Comparator, l.Value, l.rule})
			}
		}
		break
	}
	return limits
}

// vitalRow is one row of the table.
type vitalRow struct {
	underDays, underYears                int
	pregnant                             bool
	fasting                              Tristate
	criticalLow, low, high, criticalHigh vitalLimit
	normalLow, normalHigh                string
}

func (r *vitalRow) fits(p Patient) bool {
	days, known := p.Age.Days()
	years, _ := p.Age.Years()
	return (r.underDays == 0 || known && days < r.underDays) &&
		(r.underYears == 0 || known && years < r.underYears) &&
		(!r.pregnant || p.Pregnant == Yes) &&
		(r.fasting == Unknown || r.fasting == p.Fasting)
}

func (r *vitalRow) assess(q Quantity, p Patient) VitalResult {
	var out VitalResult
	if _, known := p.Age.Days(); known {
		out.Low, out.High = r.normalLow, r.normalHigh
	}
	switch {
	case r.criticalLow.metBy(q):
		out.Assessment, out.Rule = CriticalLow, r.criticalLow.rule
	case r.criticalHigh.metBy(q):
		out.Assessment, out.Rule = CriticalHigh, r.criticalHigh.rule
	case r.low.metBy(q):
		out.Assessment = Low
	case r.high.metBy(q):
		out.Assessment = High
	case out.Low != "" && r.normal(q):
		out.Assessment = Normal
	}
	return out
}

func (r *vitalRow) normal(q Quantity) bool {
	low, high := dataNumber(r.normalLow), dataNumber(r.normalHigh)
	if !strings.Contains(r.normalHigh, ".") { // a range of whole numbers: 139.5 belongs to 90-139
		return q.AtOrAbove(low) && q.Below(high+1)
	}
	return q.AtOrAbove(low) && q.AtOrBelow(high)
}

// vitalLimit is a cell such as ">=180 RF13". Nothing meets the zero value.
type vitalLimit struct {
	Quantity
	rule string
}

func (l vitalLimit) metBy(q Quantity) bool {
	switch l.Comparator {
	case LessThan:
		return q.Below(l.Value)
	case AtMost:
		return q.AtOrBelow(l.Value)
	case AtLeast:
		return q.AtOrAbove(l.Value)
	case GreaterThan:
		return q.Above(l.Value)
	}
	return false
}

//go:embed data/vital_limits.txt
var vitalLimitsText string

var vitalTable = sync.OnceValue(func() map[Vital][]vitalRow {
	table := map[Vital][]vitalRow{}
	for _, cells := range dataRows(vitalLimitsText, 9) {
		table[Vital(cells[0])] = append(table[Vital(cells[0])], parseVitalRow(cells))
	}
	return table
})

func parseVitalRow(cells []string) vitalRow {
	r := vitalRow{
		criticalLow:  parseVitalLimit(cells[3]),
		low:          parseVitalLimit(cells[4]),
		high:         parseVitalLimit(cells[6]),
		criticalHigh: parseVitalLimit(cells[7]),
	}
	r.normalLow, r.normalHigh, _ = strings.Cut(cells[5], "-")
	if age := cells[1]; strings.HasSuffix(age, "d") {
		r.underDays = int(dataNumber(strings.Trim(age, "<d")))
	} else if age != "" {
		r.underYears = int(dataNumber(strings.Trim(age, "<y")))
	}
	for _, state := range strings.Fields(cells[2]) {
		switch state {
		case "pregnant":
			r.pregnant = true
		case "fasting":
			r.fasting = Yes
		case "fed":
			r.fasting = No
		default:
			panic(fmt.Sprintf("clinical: unknown state %q", state))
		}
	}
	return r
}

func parseVitalLimit(cell string) vitalLimit {
	limit, rule, _ := strings.Cut(cell, " ")
	q, _ := ParseQuantity(limit, "")
	if cell != "" && q.Comparator == Exactly {
		panic(fmt.Sprintf("clinical: cell %q is not a limit", cell))
	}
	return vitalLimit{q, rule}
}

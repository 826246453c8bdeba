package clinical

import (
	_ "embed"
	"fmt"
	"slices"
	"strings"
	"sync"
)

//go:embed data/analytes.txt
var analyteTable string

// Analyte is a row of data/analytes.txt, which describes the cells.
type Analyte struct {
	Field     string
	Key       string // its LabMeasure, or else Field
	Label     string // zh-CN
	LOINC     string
	Forms     []string
	Units     []string // one empty unit for a ratio or a grade
	Reference string
	Names     []string // in prose
	IsMeasure bool
	Best      float64

	least, low, high, most float64

	reportedAs         []string
	unit               Unit
	molarMass, valence float64
	critical, usual    string
}

// Analytes lists the table's rows. Callers must not change it.
var Analytes = sync.OnceValue(func() (out []Analyte) {
	for _, row := range dataRows(analyteTable, 14) {
		a, err := parseAnalyte(row)
		if err != nil {
			panic(fmt.Sprintf("clinical: analyte %s: %v", row[0], err))
		}
		out = append(out, a)
	}
	return out
})

func parseAnalyte(row []string) (Analyte, error) {
	a := Analyte{
		Field:      row[0],
		Key:        row[0],
		Label:      row[1],
		Forms:      strings.Fields(row[2]),
		Units:      strings.Split(row[3], " "),
		Reference:  row[4],
		IsMeasure:  row[6] != "",
		Names:      strings.Fields(row[7]),
		reportedAs: strings.Fields(strings.ToLower(row[8])),
		molarMass:  dataNumber(row[9]),
		valence:    dataNumber(row[10]),
		critical:   row[11],
		usual:      row[13],
	}
	a.LOINC = a.reportedAs[0]
	a.unit, _ = ParseUnit(a.Units[0])
	for _, cell := range []string{a.critical, a.usual} {
		if _, ok := refClauses(cell, "", Patient{}); !ok && cell != "" {
			return a, fmt.Errorf("unreadable limits %q", cell)
		}
	}
	if row[5] != "" {
		if _, err := fmt.Sscan(row[5], &a.least, &a.low, &a.high, &a.most); err != nil {
			return a, fmt.Errorf("read spans: %w", err)
		}
	}
	if a.IsMeasure {
		if _, err := fmt.Sscan(row[6], &a.Key, &a.Best); err != nil {
			return a, fmt.Errorf("read measure: %w", err)
		}
	}
	return a, nil
}

// labAnalytes indexes the rows that have limits, by LOINC code and by lower-case name.
var labAnalytes = sync.OnceValue(func() map[string]*Analyte {
	index := map[string]*Analyte{}
	for i := range Analytes() {
		a := &Analytes()[i]
		if a.critical+a.usual == "" {
			continue
		}
		for _, name := range a.reportedAs {
			index[name] = a
		}
	}
	return index
})

// FindAnalyte gives nil for an unknown Key.
func FindAnalyte(key string) *Analyte {
	if i := slices.IndexFunc(Analytes(), func(a Analyte) bool { return a.Key == key }); i >= 0 {
		return &Analytes()[i]
	}
	return nil
}

// CheckedAnalyte identifies a result that prescribing depends on: a LabMeasure, or a test with critical limits. It is
// nil for any other.
func (r LabResult) CheckedAnalyte() *Analyte {
	if r.isEGFR() {
		return FindAnalyte(string(MeasureEGFR))
	}
	if a, _ := r.analyte(); a != nil && a.critical != "" {
		return a
	}
	return nil
}

// InBlood reports whether the specimen is blood, and not urine.
func (a *Analyte) InBlood() bool { return !slices.Contains(a.Forms, "urinalysis") }

// IsNumber is false for a dipstick grade.
func (a *Analyte) IsNumber() bool { return a.most > 0 }

// Convert gives a typed value in the standard unit. It fails if the value is unreadable or impossible.
func (a *Analyte) Convert(text, unit string) (value float64, ok bool) {
	if a.IsMeasure {
		_, value, ok = LabResult{Code: a.LOINC, Value: text, Unit: unit}.Measure()
	} else { // it has one unit
		q, isNumber := ParseQuantity(text, "")
		value, ok = q.Value, isNumber
	}
	if possible := value >= a.least && value <= a.most; !ok || !possible {
		return 0, false
	}
	return value, true
}

// Likely reports whether a value in the standard unit needs no second look.
func (a *Analyte) Likely(value float64) bool { return value >= a.low && value <= a.high }

func (a *Analyte) inStandardUnit(q Quantity) (Quantity, bool) {
	if q.Unit == "" && a.valence == 1 && a.molarMass == 0 { // mmol/L and mEq/L, the only units in use, are equal
		q.Unit = a.unit
	}
	if q.Unit == "meq/L" && a.valence > 0 {
		q.Value, q.Unit = q.Value/a.valence, "mmol/L"
	}
	return q.InMolar(a.unit, a.molarMass)
}

package summary

import (
	"slices"
	"strings"
	"sync"

	"xiangyi/protocol/clinical"
)

// The keys of the analytes that the summary relates to each other. All keys are those of clinical.Analyte.
const (
	Creatinine = string(clinical.MeasureCreatinine)
	EGFR       = string(clinical.MeasureEGFR)
)

// Analyte is a row of the table of analytes.
type Analyte = clinical.Analyte

// Analytes lists the tests whose latest result the summary holds, whatever its grade. Callers must not change it.
var Analytes = sync.OnceValue(func() []Analyte {
	return slices.DeleteFunc(slices.Clone(clinical.Analytes()), func(a Analyte) bool { return !a.IsMeasure })
})

// Rows splits a data file into cells at |, without its comments.
func Rows(table string) (rows [][]string) {
	for line := range strings.Lines(table) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		cells := strings.Split(line, "|")
		for i := range cells {
			cells[i] = strings.TrimSpace(cells[i])
		}
		rows = append(rows, cells)
	}
	return rows
}

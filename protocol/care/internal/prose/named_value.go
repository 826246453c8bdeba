package prose

import (
	"regexp"
	"slices"
	"strings"

	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
)

// NamedValue is a number that a text gives as the result of a blood test.
type NamedValue struct {
	Analytes []*clinical.Analyte // that the words before it can mean, the likeliest first
	Text     string
}

// Cells under the microscope, or a dipstick grade.
var urineFinding = regexp.MustCompile(`^(?:[-~]\d+)?(?:\+| ?个?/[hl]p)`)

// NamedValues finds the values of all analytes, where Results finds only those that a note can propose.
func NamedValues(text string) (out []NamedValue) {
	text = clinical.FoldText(text)
	byEnd := map[int]int{} // 糖化血红蛋白 8.2 ends where 血红蛋白 8.2 does
	for _, s := range resultsIn(text, clinical.Analytes()) {
		end := s.Position + len(s.Passage)
		if urineFinding.MatchString(text[end:]) || isTumourMarker(&s) {
			continue
		}
		if _, seen := byEnd[end]; !seen {
			byEnd[end] = len(out)
			out = append(out, NamedValue{Text: s.Sample.Text})
		}
		if v, a := &out[byEnd[end]], clinical.FindAnalyte(s.Key); !slices.Contains(v.Analytes, a) {
			v.Analytes = append(v.Analytes, a)
		}
	}
	return out
}

// isTumourMarker tells CA125 from a calcium by its impossible value.
func isTumourMarker(s *summary.Statement) bool {
	return strings.HasPrefix(s.Passage, "ca") && s.Sample.Unit == "" && !s.Holds()
}

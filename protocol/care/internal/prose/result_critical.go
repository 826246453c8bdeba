package prose

import (
	"regexp"
	"slices"
	"strings"

	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
)

// otherSpecimen matches a sentence so far whose last test is not of blood.
var otherSpecimen = regexp.MustCompile(`(?:[尿便]常规|尿检|尿液|尿沉渣|镜检|白带|脑脊液|[胸腹]水)(?:[潜隐]血|[^。血])*$`)

// Laboratories also write 钙离子 for total calcium, which is not critical within these values (mmol/L).
const lowestTotalCalcium, highestTotalCalcium = 1.62, 3.24

// mayBeCritical reports whether s, one of all that a folded text names, is a blood test with critical limits. A misread
// value would open an urgent task, so wordings that usually mean something else are left out.
func mayBeCritical(a *clinical.Analyte, s *summary.Statement, text string, all []summary.Statement) bool {
	if !s.Holds() || (clinical.LabResult{Code: a.LOINC}).CheckedAnalyte() == nil {
		return false
	}
	end := s.Position + len(s.Passage)
	hasLongerName := func(o summary.Statement) bool { // 糖化血红蛋白 11 is no haemoglobin
		return o.Position < s.Position && o.Position+len(o.Passage) == end
	}
	if slices.ContainsFunc(all, hasLongerName) || urineFinding.MatchString(text[end:]) {
		return false
	}
	perLitre := strings.HasSuffix(s.Passage, "/l")
	switch {
	case a.Key == "wbc" && !perLitre, strings.HasPrefix(s.Passage, "glu"):
		return !otherSpecimen.MatchString(text[:s.Position]) && !strings.HasPrefix(text[end:], "/")
	case a.Key == "neut" && !perLitre: // 中性粒细胞 0.45 is a fraction
		return strings.Contains(s.Passage, "绝对值")
	case strings.HasPrefix(s.Passage, "钙离子"):
		return s.Sample.Value < lowestTotalCalcium || s.Sample.Value > highestTotalCalcium
	}
	return true
}

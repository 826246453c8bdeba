package triage

import (
	"slices"

	"xiangyi/protocol/clinical"
)

// diagnosisQuestion confirms a named emergency: yes is an alarm.
const diagnosisQuestion = "now:diagnosis"

// namesEmergency reports whether a clause gives somebody a diagnosis that would make a report urgent, such as an embolism.
// A clause about the past, a guess or a question about the disease in general does not count.
func (e *Engine) namesEmergency(p passage) bool {
	if !hasUrgentFinding(p.text) {
		return false
	}
	return slices.ContainsFunc(e.splitClauses(p), func(c clause) bool {
		personal := !c.asks() && c.cues["care"] == 0 || c.cues["person"]+c.cues["report"] > 0
		past := c.cues["old"] > 0 && c.cues["now"] == 0
		return personal && !past && c.cues["guess"] == 0 && p.topics[c.start] != general && hasUrgentFinding(p.text[c.start:c.end])
	})
}

func hasUrgentFinding(text []rune) bool {
	return slices.ContainsFunc(clinical.ReportFindings(string(text)), func(f clinical.ReportFinding) bool { return f.Emergency })
}

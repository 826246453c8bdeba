package offlineform

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/clinical"
)

// The red-flag rules that a form names itself. The table of vital limits has others.
const (
	RulePregnancy = "RF08"
	RulePressure  = "RF13"
	RuleGlucose   = "RF14"
	RuleOther     = "RF15"
)

// Limit says which values of a control make the form's action raise an alarm. form.js of package round mirrors MetBy.
type Limit struct {
	Field      string              `json:"field"`
	Comparator clinical.Comparator `json:"comparator,omitempty"` // with Value; empty: one of Codes
	Value      float64             `json:"value,omitzero"`
	Codes      []string            `json:"codes,omitempty"`
	Rule       string              `json:"rule"` // selects the Advice
}

// MetBy reports whether a value of the control is dangerous.
func (l *Limit) MetBy(text string) bool {
	if l.Comparator == clinical.Exactly {
		return slices.Contains(l.Codes, text)
	}
	n, isNumber := protocol.Decimal(text).Float()
	if !isNumber {
		return false
	}
	return map[clinical.Comparator]bool{
		clinical.LessThan:    n < l.Value,
		clinical.AtMost:      n <= l.Value,
		clinical.AtLeast:     n >= l.Value,
		clinical.GreaterThan: n > l.Value,
	}[l.Comparator]
}

// VitalLimits are a patient's critical limits of a vital sign.
func VitalLimits(field string, v clinical.Vital, p clinical.Patient) (limits []Limit) {
	for _, l := range clinical.CriticalLimits(v, p) {
		limits = append(limits, Limit{Field: field, Comparator: l.Comparator, Value: l.Value, Rule: l.Rule})
	}
	return limits
}

// Advice is the Contribution of first aid, as zh-CN lines by red-flag rule.
type Advice map[string][]string

// IsContribution implements care.Contribution.
func (Advice) IsContribution() {}

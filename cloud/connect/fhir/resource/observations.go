package resource

import (
	"cmp"
	"regexp"
	"slices"

	"xiangyi/protocol/care/records/observation"
)

const (
	pressurePanel = "85354-9"
	systolic      = "8480-6"
	diastolic     = "8462-4"
	meanPressure  = "8478-0"
	glucose       = "14743-9"
)

var loincCode = regexp.MustCompile(`^\d{1,6}-\d$`)

// profileCodes are the general codes that the vital signs profiles want beside a specific one.
var profileCodes = map[string]string{"8331-1": "8310-5", "8328-7": "8310-5", "8333-7": "8310-5", "8332-9": "8310-5"}

func isPressure(m observation.Value) bool {
	return m.Code == systolic || m.Code == diastolic || m.Code == meanPressure
}

// split gives each value its own Observation, except that the blood pressures share one.
func split(values []observation.Value) (groups [][]observation.Value) {
	pressure := -1
	for i, m := range values {
		if isPressure(m) && pressure >= 0 {
			groups[pressure] = append(groups[pressure], m)
			continue
		}
		if isPressure(m) {
			pressure = len(groups)
		}
		groups = append(groups, values[i:i+1:i+1])
	}
	return groups
}

func readings(o *observation.Observation) int { return len(split(o.Values)) }

var clockSuspect = extension("clock-suspect", "valueBoolean", true)

func vitalSign(v *view, o *observation.Observation) Object {
	groups := split(o.Values)
	if v.Part >= len(groups) {
		return nil
	}
	group, category := groups[v.Part], "vital-signs"
	if group[0].Code == glucose {
		category = "laboratory"
	}
	wrong := o.Status == observation.EnteredInError || o.Quality == observation.Demo
	out := Object{
		"extension", List{
			When(o.ClockSuspect, clockSuspect),
			When(group[0].Code == glucose, extension("meal", "valueCode", string(o.Meal))),
		},
		"status", cmp.Or(When(wrong, "entered-in-error"), "final"),
		"category", List{concept(terminology+"observation-category", category, "")},
		"subject", v.subject(),
		"effectiveDateTime", o.ObservedAt,
	}
	if !isPressure(group[0]) {
		return append(out, measurement(&group[0])...)
	}
	for _, code := range []string{systolic, diastolic} { // the profile requires both
		if !slices.ContainsFunc(group, func(m observation.Value) bool { return m.Code == code }) {
			group = append(group, observation.Value{Code: code})
		}
	}
	components := make(List, len(group))
	for i := range group {
		components[i] = measurement(&group[i])
	}
	return append(out, "code", concept(loinc, pressurePanel, ""), "component", components)
}

// measurement gives no quantity for what the station could not accept, and says why a value is in doubt.
func measurement(m *observation.Value) Object {
	code := Object{"text", m.Code}
	if loincCode.MatchString(m.Code) {
		code = Object{"coding", List{coding(loinc, m.Code), coding(loinc, profileCodes[m.Code])}}
	}
	out := Object{"code", code, "interpretation", List{interpretation(string(m.Flag), m.Doubt)}}
	if m.Value == "" || m.Unit == "" || m.Quality == observation.Invalid || m.Doubt == "unknown-unit" {
		why := cmp.Or(m.Absent, m.Doubt) + " " + string(m.Comparator)
		return append(out, "dataAbsentReason", concept(terminology+"data-absent-reason", "error", why))
	}
	value := Object{"value", m.Value, "comparator", string(m.Comparator), "unit", m.Unit}
	if code.Get("coding") != nil { // the unit of an unknown measurement is as the instrument spelt it
		value = append(value, "system", ucum, "code", m.Unit)
	}
	return append(out, "valueQuantity", value)
}

// interpretation passes on an unknown flag as text.
func interpretation(flag, text string) Object {
	if !slices.Contains([]string{"N", "L", "H", "LL", "HH", "A", "AA"}, flag) {
		return Object{"text", cmp.Or(flag, text)}
	}
	return concept(terminology+"v3-ObservationInterpretation", flag, text)
}

package chart

import (
	"math"
	"regexp"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/codec/normal"
)

// asNeededPrefix marks a form's frequency as the limit of a dose that is taken when needed.
const asNeededPrefix = "prn-"

// asNeededLimits are the frequencies that can be such a limit.
var asNeededLimits = []string{"qd", "bid", "tid", "qid", "q8h", "q6h", "q4h"}

// FrequencyChoices lists what a form offers as frequency. Dosage.Choose reads the answer.
func FrequencyChoices() (out []care.Coded) {
	for _, f := range Frequencies {
		out = append(out, care.Coded{f.Code, f.Label})
	}
	for _, code := range asNeededLimits {
		d := Dosage{Often: code, AsNeeded: true}
		out = append(out, care.Coded{d.FrequencyChoice(), d.FrequencyLabel()})
	}
	return out
}

// FrequencyChoice is the dosage's value among FrequencyChoices.
func (d Dosage) FrequencyChoice() string {
	if d.AsNeeded {
		return asNeededPrefix + d.Often
	}
	return d.Often
}

// Choose splits one of FrequencyChoices in Often into Often and AsNeeded. ok is false if they are no such choice.
func (d Dosage) Choose() (_ Dosage, ok bool) {
	if limit, asNeeded := strings.CutPrefix(d.Often, asNeededPrefix); asNeeded {
		d.Often, d.AsNeeded = limit, true
	}
	return d, care.CodedLabel(FrequencyChoices(), d.FrequencyChoice()) != ""
}

// FrequencyLabel says in Chinese how often the dose is taken.
func (d Dosage) FrequencyLabel() string {
	f, _ := FrequencyOf(d.Often)
	if d.AsNeeded && f.Label != "" {
		return "必要时，最多" + f.Label
	}
	return f.Label
}

// DoseRange is the dose without its unit: 0.5, or 0.25～0.5.
func (d Dosage) DoseRange() string {
	return d.FormatDose(func(dose protocol.Decimal) string { return string(dose) })
}

// FormatDose words the dose, or both ends of a range. A unit that the ends share is stated once: 1～2 片.
func (d Dosage) FormatDose(format func(protocol.Decimal) string) string {
	high := format(d.Dose)
	if d.DoseMin == "" || high == "" {
		return high
	}
	_, unit, _ := strings.Cut(high, " ")
	return strings.TrimSuffix(format(d.DoseMin), " "+unit) + "～" + high
}

// strengthForm matches 0.5g, 100ml:2g, 125mg/5ml and 20mg/ml. A compound's strength does not match.
var strengthForm = regexp.MustCompile(`^(?:([\d.]+)ml[:∶])?([\d.]+)(g|mg|μg|ug)(?:/([\d.]*)(ml))?$`)

// DoseAmounts gives a dose in milligrams and, for a liquid, in millilitres, from the strength printed on the pack.
// Each is zero where the unit and strength do not determine it.
func DoseAmounts(dose protocol.Decimal, unit, strength string) (mg, ml float64) {
	in := func(value, from string, to clinical.Unit) float64 {
		q, parsed := clinical.ParseQuantity(value, from)
		if q, ok := q.In(to); parsed && ok {
			return q.Value
		}
		return 0
	}
	mg, ml = in(string(dose), unit, "mg"), in(string(dose), unit, "mL")
	m := strengthForm.FindStringSubmatch(strings.ToLower(strings.ReplaceAll(normal.Text(strength), " ", "")))
	if m == nil || m[1]+m[5] == "" || m[1] != "" && m[5] != "" {
		return mg, ml
	}
	volume := 1.0
	if m[1]+m[4] != "" {
		volume = in(m[1]+m[4], "mL", "mL")
	}
	switch mass := in(m[2], m[3], "mg"); {
	case mass == 0 || volume == 0:
	case ml > 0:
		mg = ml * mass / volume
	default:
		ml = mg * volume / mass
	}
	return mg, ml
}

// ShortNumber writes a derived amount with three significant digits, and never with an exponent.
func ShortNumber(v float64) string {
	if v < 100 {
		v, _ = strconv.ParseFloat(strconv.FormatFloat(v, 'g', 3, 64), 64) // it has just been written as a number
	} else {
		v = math.Round(v)
	}
	return strconv.FormatFloat(v, 'f', -1, 64)
}

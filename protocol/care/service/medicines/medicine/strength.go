package medicine

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/clinical"
)

// minBagMillilitres tells a ready-made infusion from an ampoule.
const minBagMillilitres = 50

// These read a folded strength or unit. The escapes are 毫升, 万, 国际 and 单位.
var (
	volumePattern     = regexp.MustCompile(`([\d.]+)(?:ml|\x{6beb}\x{5347})`)
	massPattern       = regexp.MustCompile(`([\d.]+)(g|mg|μg|ug)`)
	percentPattern    = regexp.MustCompile(`([\d.]+)%`)
	internationalUnit = regexp.MustCompile(`^(\x{4e07})?(?i:i?u|(?:\x{56fd}\x{9645})?\x{5355}\x{4f4d})$`)
)

// measures are what one dose unit of a product holds. Zero is unknown.
type measures struct {
	mg, ml, iu float64
	container  float64 // millilitres in a bag, bottle or ampoule
}

// measuresOf reads the dose unit and the strength. potency is the substance's units in a milligram, or zero.
func measuresOf(m *chart.Medicine, potency float64) (u measures) {
	u.mg, u.ml = chart.DoseAmounts("1", m.Unit, m.Strength)
	if unit := internationalUnit.FindStringSubmatch(m.Unit); unit != nil {
		u.iu = 1
		if unit[1] != "" {
			u.iu = 10_000
		}
	}
	strength := clinical.FoldDrugName(m.Strength)
	switch {
	case m.Injectable():
		u.readInjection(m, strength)
	case u.mg == 0 && m.Unit == m.Piece && strength != "" && massPattern.FindString(strength) == strength:
		u.mg = slices.Min(masses(strength))
	}
	switch {
	case potency == 0:
	case u.iu > 0:
		u.mg = u.iu / potency
	default:
		u.iu = u.mg * potency
	}
	return u
}

// readInjection fills the gaps from looser strengths, such as 100ml:0.5g:0.9g or 10% 10ml.
func (u *measures) readInjection(m *chart.Medicine, strength string) {
	each, _ := m.Each.Float()
	if each <= 0 {
		return
	}
	if u.ml == 0 {
		u.ml = firstNumber(volumePattern, strength) / each
	}
	u.container = u.ml * each
	all := masses(strength)
	mgPerML := 10 * firstNumber(percentPattern, strength+" "+clinical.FoldDrugName(m.Generic))
	switch {
	case u.mg > 0:
	case len(all) == 0:
		u.mg = u.ml * mgPerML
	case u.container >= minBagMillilitres: // the larger figures are the carrier's salt or sugar
		u.mg = slices.Min(all) / each
	default:
		u.mg = all[0] / each
	}
}

// masses are in milligrams; one that cannot be read is zero.
func masses(strength string) (out []float64) {
	for _, m := range massPattern.FindAllStringSubmatch(strength, -1) {
		q, _ := clinical.ParseQuantity(m[1], m[2])
		q, _ = q.In("mg")
		out = append(out, q.Value)
	}
	return out
}

func firstNumber(pattern *regexp.Regexp, text string) float64 {
	m := pattern.FindStringSubmatch(text)
	if m == nil {
		return 0
	}
	n, _ := strconv.ParseFloat(m[1], 64) // zero if malformed
	return n
}

// perUnit converts the dose unit into the amount with which a limit's unit begins: mg for mg/kg.
func (d *drug) perUnit(unit string) (float64, bool) {
	scale := d.unit.mg
	switch amount, _, _ := strings.Cut(unit, "/"); amount {
	case "iu":
		scale = d.unit.iu
	case "ml":
		scale = d.unit.ml
	}
	return scale, scale > 0
}

// doseIn is the single dose in such a unit, or zero.
func (d *drug) doseIn(unit string) float64 {
	dose, _ := d.dosage.Dose.Float()
	scale, _ := d.perUnit(unit)
	return dose * scale
}

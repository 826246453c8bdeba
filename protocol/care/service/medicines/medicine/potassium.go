package medicine

import (
	"strings"

	"xiangyi/protocol/care/chart"
)

// The refusal of undiluted potassium is no row of the rule set, so that no county can switch it off. Concentrations
// are in mg/ml of potassium chloride, from the label that rules/sources.txt calls potassium-chloride.
const (
	maxPotassiumConcentration     = 10  // 1 %, for an emergency under ECG monitoring
	ampoulePotassiumConcentration = 100 // assumed for a concentrate whose strength cannot be read
)

// isPotassiumConcentrate is true of any potassium product but a ready-made infusion.
func (ref *reference) isPotassiumConcentrate(d *drug) bool {
	switch {
	case !ref.sets["@injected-potassium"].fits(d):
		return false
	case d.unit.container < minBagMillilitres:
		return true
	case d.unit.mg == 0:
		return !ref.sets["@in-glucose"].fits(d) && !ref.sets["@in-saline"].fits(d)
	}
	return d.unit.mg/d.unit.ml > maxPotassiumConcentration
}

// potassium refuses a concentrate on any route but a diluted drip. An ampoule may be drunk.
func (h *hearing) potassium(d *drug) {
	parenteral := strings.HasPrefix(d.dosage.Route, "4") || d.Injectable() && d.dosage.Route != "1"
	if !parenteral || !h.isPotassiumConcentrate(d) {
		return
	}
	b := d.bag
	if b == nil || b.drops == 0 || !b.diluted || h.potassiumTooStrong(b) {
		const words = "钾盐注射剂推注或高浓度输入可致心脏停搏，不能开具。请与溶媒写同一组号，稀释到 0.3％ 以下静脉滴注，并写明滴速"
		h.say(chart.GradeBlocked, "potassium-undiluted", words, d.line)
		return
	}
	chlorideUnknown := h.sets["@potassium-chloride"].fits(d) && d.unit.mg == 0
	if b.unsized || chlorideUnknown || d.unit.mg+d.unit.ml == 0 {
		h.say(chart.GradeNeedsReason, "potassium-unmeasured", "从目录的规格算不出钾的浓度和速度，请人工核算，并请药师更正目录", d.line)
	}
}

func (h *hearing) potassiumTooStrong(b *bag) bool {
	mg := 0.0
	for _, d := range b.additives {
		switch {
		case !h.sets["@injected-potassium"].fits(d):
		case d.unit.mg > 0:
			mg += d.doseIn("mg")
		case h.isPotassiumConcentrate(d):
			mg += d.doseIn("ml") * ampoulePotassiumConcentration
		}
	}
	return !b.unsized && mg > b.ml*maxPotassiumConcentration*(1+epsilon)
}

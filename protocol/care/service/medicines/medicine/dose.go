package medicine

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/clinical"
)

const (
	adultDoseMonths  = 14 * 12
	smallChildMonths = 6 * 12
	maxUsualMultiple = 4
	epsilon          = 1e-9 // relative error of decimals held as floats
	roundingMargin   = 1.1  // a dose by weight is rounded to what can be measured
	titrationMargin  = 1.25 // a step up from the patient's established dose
)

// dose compares a line with the catalogue entry, and reports what the dose rules could not check.
func (h *hearing) dose(d *drug) {
	dose, ok := d.dosage.Dose.Float()
	often, known := chart.FrequencyOf(d.dosage.Often)
	if !ok || dose <= 0 || !known || d.dosage.Days <= 0 {
		h.say(chart.GradeBlocked, "dosage-missing", "请写清单次剂量、频次和天数", d.line)
		return
	}
	if len(d.Routes) == 0 {
		h.unchecked("route-unchecked", "目录里没有给药途径，用法未核对，请查说明书", d)
	} else if !slices.Contains(d.Routes, d.dosage.Route) {
		h.say(chart.GradeNeedsReason, "route", "说明书上没有这种用法", d.line)
	}
	day := dose * dosesADay(often.Code)
	limit, limited := d.Most.Float()
	usual, hasUsual := d.Usual.Float()
	ceiling, inCatalogue := h.ceilings(d), d.Version > 0
	switch {
	case limited && day > limit*(1+epsilon) && d.Herb():
		h.herbMaximum(d, day)
	case limited && day > limit*(1+epsilon):
		h.say(chart.GradeNeedsReason, "dose-high", "一天用到 %s %s，说明书上最多 %s %s", d.line,
			strconv.FormatFloat(day, 'g', 6, 64), d.Unit, string(d.Most), d.Unit)
	case inCatalogue && !limited && !ceiling.found && !hasUsual:
		h.unchecked("dose-unchecked", "目录里没有常用量和一天的最大量，剂量未核对，请查说明书", d)
	case h.isEstablished(d, dose, day):
	case d.bag != nil && (ceiling.byRoute || h.isPlainFluid(d)): // the usual dose is one bag, or that for the muscle
	case hasUsual && dose > usual*maxUsualMultiple*(1+epsilon):
		h.say(chart.GradeNeedsReason, "dose-high", "一次用量是常用量（%s %s）的 4 倍以上，请核对剂量和单位", d.line, string(d.Usual), d.Unit)
	case !limited && !ceiling.found && !d.local() && hasUsual && day > usual*dosesADay(d.Often)*(1+epsilon):
		h.unchecked("dose-unchecked", "超过常用量，而目录里没有一天的最大量，剂量上限未核对", d)
	}
	h.divisible(d, dose)
	if h.isChild() && (d.bag == nil || !h.isPlainFluid(d)) { // a fluid is checked as a bag
		h.childDose(d, dose, ceiling.child, ceiling.byWeight)
	}
}

func (h *hearing) isChild() bool { return h.months >= 0 && h.months < adultDoseMonths }

// isEstablished reports whether the patient already takes about this much. The catalogue's usual dose of a titrated
// medicine is only where treatment starts.
func (h *hearing) isEstablished(d *drug, dose, day float64) bool {
	return slices.ContainsFunc(h.established, func(e chart.Dosage) bool {
		was, ok := e.Dose.Float()
		return ok && e.Medicine == d.id && dose <= was*titrationMargin && day <= was*dosesADay(e.Often)*titrationMargin
	})
}

// ceiling says whether a rule limits the amount of a line, and whether one does so for a child, by weight or by route.
type ceiling struct{ found, child, byWeight, byRoute bool }

func (h *hearing) ceilings(d *drug) (c ceiling) {
	isLimit := func(clause []term) bool { return condition{clause}.has("dose", "day") }
	for _, i := range h.rulesAbout(d) {
		r := &h.aid.rules[i]
		limits := slices.IndexFunc(r.when, isLimit)
		if r.grade == 0 || len(r.sets) > 1 || limits < 0 || r.when.has(bagTerms...) || !h.reaches(r, r.sets[0], d) {
			continue
		}
		rest := slices.DeleteFunc(slices.Clone(r.when), isLimit)
		measurable := func(substance string) bool { return pick{d, substance}.measurable(r) }
		if !slices.ContainsFunc(r.sets[0].selects(d), measurable) || h.evaluate(rest, d).holds != clinical.Yes {
			continue
		}
		for _, t := range r.when[limits] {
			if _, ok := d.perUnit(t.unit); ok {
				c.found = true
				c.byWeight = c.byWeight || t.perKg()
				c.child = c.child || c.byWeight || rest.has("age")
				c.byRoute = c.byRoute || rest.has("route") && r.grade == chart.GradeNeedsReason
			}
		}
	}
	return c
}

// amount tests a term about the dose, its frequency or the length of the course.
func (h *hearing) amount(t *term, d *drug) verdict {
	often, known := chart.FrequencyOf(d.dosage.Often)
	usual, hasUsual := chart.FrequencyOf(d.Often)
	if !known {
		return verdictOf(false)
	}
	times, doses, days := float64(often.Times)/float64(often.Days), 1.0, 1.0
	if often.Times > 0 {
		days = float64(d.dosage.Days)
		doses = math.Ceil(times*days - epsilon)
	}
	dose, _ := d.dosage.Dose.Float()
	scale, ok := d.perUnit(t.unit)
	var value float64
	switch t.kind {
	case "times":
		return verdictOf(t.compare(times))
	case "doses":
		return verdictOf(t.compare(doses))
	case "usual-times":
		return verdictOf(hasUsual && t.compare(float64(usual.Times)/float64(usual.Days)))
	case "times-ratio":
		return verdictOf(usual.Times > 0 && times > 0 && t.compare(times*float64(usual.Days)/float64(usual.Times)))
	case "pieces":
		each, _ := d.Each.Float()
		return verdictOf(each > 0 && t.compare(dose/each*dosesADay(often.Code)))
	case "days":
		value, ok = days, true
	case "dose":
		value = dose * scale
	case "day":
		value = dose * scale * dosesADay(often.Code)
	case "course":
		value = dose * scale * doses
	}
	if ok && t.perKg() {
		kg, _ := h.weight()
		if kg == 0 {
			return h.noWeight(t)
		}
		value /= kg * roundingMargin
	}
	v := verdictOf(ok && t.compare(value))
	v.exceeded = t
	return v
}

// limitWords states the limit of a dose rule that has no message of its own.
func (r *rule) limitWords(v *verdict) (string, []any) {
	t := v.exceeded
	withUnit := func(number string) string {
		return strings.TrimSpace(number + " " + strings.Replace(t.unit, "iu", "IU", 1))
	}
	limit := []any{withUnit(strconv.FormatFloat(t.limit, 'f', -1, 64))}
	if words := bagLimitWords[t.kind]; words != "" {
		return words, []any{withUnit(chart.ShortNumber(v.measured)), limit[0]}
	}
	if t.kind == "day" && r.when.has("egfr") {
		return "肾功能减退：一天用量超过上限（%s），应减量或延长间隔", limit
	}
	switch t.kind {
	case "dose":
		return "一次用量超过这位患者的上限（%s），请核对", limit
	case "day":
		return "一天用量超过这位患者的上限（%s），请核对", limit
	case "course":
		return "疗程总量超过这位患者的上限（%s），请核对", limit
	}
	return "疗程超过上限（%s 天），请核对", limit
}

// weight is the recorded one or, for a child without a plausible one, that of a heavy child of the same age.
func (h *hearing) weight() (kg float64, recorded bool) {
	if h.isChild() && (h.WeightKg <= 0 || h.WeightKg > 2*heavyWeightKg(h.months)) { // it must not raise the limit
		return heavyWeightKg(h.months), false
	}
	return max(h.WeightKg, 0), h.WeightKg > 0
}

// dosesADay counts a weekly or single dose as one on its day.
func dosesADay(frequency string) float64 {
	often, _ := chart.FrequencyOf(frequency)
	return float64(max(1, often.Times/max(1, often.Days)))
}

// Dosage forms (CV08.50.002) that come in pieces.
var (
	splittableForms = []string{"01", "02", "06", "07", "12"}
	wholeForms      = []string{"04", "05", "19", "20", "21", "22"}
)

// divisible catches a number of tablets typed as milligrams: tablets divide into quarters or thirds at best.
func (h *hearing) divisible(d *drug, dose float64) {
	each, ok := d.Each.Float()
	whole := slices.Contains(wholeForms, d.Form)
	if !ok || each <= 0 || !whole && !slices.Contains(splittableForms, d.Form) {
		return
	}
	dividesInto := func(parts float64) bool {
		n := dose / each * parts
		return n > 0.5 && math.Abs(n-math.Round(n)) < 0.03
	}
	switch {
	case !dividesInto(4) && !dividesInto(3):
		h.say(chart.GradeNeedsReason, "dose-indivisible", "每片（粒）含 %s %s，分不出 %s %s，请核对剂量和单位", d.line,
			string(d.Each), d.Unit, string(d.dosage.Dose), d.Unit)
	case whole && !dividesInto(1):
		h.say(chart.GradeInfo, "dose-split", "缓释、控释、肠溶制剂和胶囊一般不能分开用，请查说明书", d.line)
	}
}

// childDose falls back on the catalogue's usual dose where no rule limits a child's.
func (h *hearing) childDose(d *drug, dose float64, ceiling, byWeight bool) {
	if _, recorded := h.weight(); byWeight && !recorded {
		h.unchecked("dose-child", "没有近期体重，儿童剂量未按体重核对，请填写体重", d)
	}
	usual, hasUsual := d.Usual.Float()
	suitsChildren := d.local() || h.sets["@child-dose"].covers(d)
	if ceiling || suitsChildren && hasUsual && dose <= usual {
		return
	}
	h.unchecked("dose-child", "没有这种药按体重的剂量资料，儿童剂量未核对，请查说明书", d)
	solid := slices.Contains(splittableForms, d.Form) || slices.Contains(wholeForms, d.Form)
	if suitsChildren {
		usual, solid = 2*usual, false
	}
	if hasUsual && h.months < smallChildMonths && !d.local() && (dose > usual || solid && dose == usual) {
		h.say(chart.GradeNeedsReason, "dose-child-high", "不满 6 岁却用到了成人的剂量，请核对", d.line)
	}
}

// heavyWeightKg roughly follows the 97th centile of the WHO growth charts (recalled). Without a recorded weight it
// still exposes a dose that is too high for nearly any child of that age.
func heavyWeightKg(months int) float64 {
	m := float64(months)
	switch {
	case months < 6:
		return 5.5 + 0.85*m
	case months < 72:
		return 9 + 0.26*m
	}
	return 28 + 0.42*(m-72)
}

package medicine

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care/chart"
)

const (
	intravenous  = "404" // CV06.00.102
	formInfusion = "18"  // CV08.50.002
	dropsPerML   = 20    // of a standard giving set
	timingMargin = 1.1   // drops are counted by eye
)

// Kinds of term that are about the bag. The first two lists are those that check a push and a drip.
var (
	pushTerms = []string{"push", "undiluted"}
	dripTerms = []string{"concentration", "minutes", "speed", "drops"}
	bagTerms  = slices.Concat(pushTerms, dripTerms, []string{"shares-bag", "diluent", "additives", "volume", "day-volume"})
)

// bag is the intravenous lines that are mixed and given together, in a bag or a syringe.
type bag struct {
	members   []*drug
	additives []*drug // all but the plain fluids
	drops     float64 // a minute; zero: a push
	ml        float64 // a powder counts as nothing
	diluted   bool    // it has a fluid, or comes ready-made
	unsized   bool    // the volume of a fluid is unknown
}

// fillBags runs once h.drugs is complete, since bags point into it.
func (h *hearing) fillBags() {
	groups := map[int]*bag{}
	for i := range h.drugs {
		d := &h.drugs[i]
		if d.line < 0 || d.dosage.Route != intravenous {
			continue
		}
		b := groups[d.preparation.Group]
		if b == nil || d.preparation.Group == 0 {
			b = &bag{}
			groups[d.preparation.Group] = b
		}
		d.bag, b.members = b, append(b.members, d)
		b.drops = max(b.drops, float64(d.preparation.Rate))
		b.ml += d.doseIn("ml")
		if !h.isPlainFluid(d) {
			b.additives = append(b.additives, d)
		}
		if h.isCarrier(d) {
			b.diluted = true
			b.unsized = b.unsized || d.unit.ml == 0
		}
	}
}

// isPlainFluid is true of saline, glucose, Ringer's solution and water, with no medicine in them.
func (ref *reference) isPlainFluid(d *drug) bool {
	return ref.sets["@infusion-fluid"].covers(d) && !ref.sets["@injected-potassium"].fits(d)
}

func (ref *reference) isCarrier(d *drug) bool {
	readyMade := d.unit.container >= minBagMillilitres || d.Form == formInfusion && d.unit.container == 0
	return ref.isPlainFluid(d) || readyMade && !ref.isPotassiumConcentrate(d)
}

// infusion tests a term about a line's bag. None holds on another route.
func (h *hearing) infusion(t *term, d *drug) verdict {
	b := d.bag
	if b == nil {
		return verdictOf(false)
	}
	switch t.kind {
	case "push":
		return verdictOf(b.drops == 0)
	case "undiluted":
		return verdictOf(!b.diluted)
	case "shares-bag":
		return verdictOf(slices.ContainsFunc(b.additives, func(other *drug) bool { return other != d }))
	case "additives":
		return verdictOf(t.compare(float64(len(b.additives))))
	case "diluent":
		dilutes := func(other *drug) bool { return other != d && h.isCarrier(other) && h.sets[t.value].fits(other) }
		return verdictOf(slices.ContainsFunc(b.members, dilutes))
	}
	timed := t.kind == "minutes" || t.kind == "speed" || t.kind == "drops"
	if timed && b.drops == 0 || !b.diluted && t.kind != "drops" { // push and undiluted are the terms for these
		return verdictOf(false)
	}
	return h.bagLimit(t, d)
}

func (h *hearing) bagLimit(t *term, d *drug) (v verdict) {
	value := h.bagMeasure(t, d)
	if value == 0 {
		const words = "从目录的规格算不出液量或含量，浓度和输注速度未核对"
		return verdict{gaps: []gap{{code: "infusion-unmeasured", words: words}}}
	}
	if t.perKg() {
		kg, _ := h.weight()
		if kg == 0 {
			return h.noWeight(t)
		}
		value /= kg
	}
	margin := 1.0
	if t.kind == "minutes" {
		margin = timingMargin
	}
	v = verdictOf(t.compare(value * margin))
	v.exceeded, v.measured = t, value
	return v
}

// bagMeasure is in the term's unit, but for the whole patient. Zero is unknown.
func (h *hearing) bagMeasure(t *term, d *drug) (value float64) {
	b := d.bag
	mlPerMinute := b.drops / dropsPerML
	switch {
	case t.kind == "drops":
		return b.drops
	case t.unit == "ml/kg/h":
		return mlPerMinute * 60
	case b.unsized || b.ml == 0:
		return 0
	case t.kind == "volume":
		return b.ml
	case t.kind == "day-volume":
		return h.dayVolume()
	case t.kind == "minutes":
		return b.ml / mlPerMinute
	case t.kind == "concentration":
		return h.amountInBag(d, t.unit) / b.ml
	case strings.HasSuffix(t.unit, "/h"):
		return h.amountInBag(d, t.unit) / b.ml * mlPerMinute * 60
	}
	return h.amountInBag(d, t.unit) / b.ml * mlPerMinute
}

// amountInBag adds up potassium chloride, which a bag may get from several products.
func (h *hearing) amountInBag(d *drug, unit string) float64 {
	amount, chloride := d.doseIn(unit), h.sets["@potassium-chloride"]
	for _, other := range d.bag.additives {
		if other != d && chloride.fits(d) && chloride.fits(other) {
			amount += other.doseIn(unit)
		}
	}
	return amount
}

// addOtherFluids adds up what the patient's other prescriptions infuse in a day.
func (h *hearing) addOtherFluids(r protocol.Reader) error {
	for _, line := range h.Infusions {
		m, found, err := chart.FindMedicine(r, line.Medicine)
		if err != nil {
			return err
		}
		if !found {
			continue
		}
		d := h.drug(&m, line.Medicine, -1)
		d.dosage = line
		if h.isCarrier(&d) {
			h.otherFluids += d.doseIn("ml") * dosesADay(line.Often)
		}
	}
	return nil
}

// dayVolume is the millilitres of the patient's fluids in a day, without the ampoules that are added to them.
func (h *hearing) dayVolume() float64 {
	ml := h.otherFluids
	for i := range h.drugs {
		if d := &h.drugs[i]; d.bag != nil && h.isCarrier(d) {
			ml += d.doseIn("ml") * dosesADay(d.dosage.Often)
		}
	}
	return ml
}

// bagLimitWords state a measure and its limit, for a rule without a message.
var bagLimitWords = map[string]string{
	"concentration": "配好后浓度约 %s，超过上限（%s），请加大溶媒量",
	"minutes":       "这一组约 %s 分钟滴完，应不少于 %s 分钟，请减慢滴速",
	"speed":         "输注速度约 %s，超过上限（%s），请减慢滴速",
	"drops":         "滴速每分钟 %s 滴，超过这位患者用这组药的上限（%s 滴）",
	"volume":        "这一组液量约 %s，超过这位患者的上限（%s）",
	"day-volume":    "一天输液量约 %s，超过这位患者的上限（%s）",
}

// infusionGaps reports what no rule says about an intravenous line.
func (h *hearing) infusionGaps(d *drug) {
	b := d.bag
	if b == nil {
		return
	}
	unchecked := chart.Finding{Grade: chart.GradeInfo, Unchecked: true}
	if _, recorded := h.weight(); h.isChild() && !recorded && b.drops > 0 {
		unchecked.Code, unchecked.Words = "infusion-weight", "没有近期体重，儿童的液量和滴速未按体重核对，请填写体重"
		h.report(unchecked, b.members...)
	}
	if len(b.additives) > 1 {
		unchecked.Code, unchecked.Words = "mixture-unchecked", "几种药同瓶，系统只核对了常见的配伍禁忌，请查配伍表"
		h.report(unchecked, b.additives...)
	}
	if !h.isPlainFluid(d) && !h.hasInfusionRule(d) {
		h.unchecked("infusion-unchecked", "没有这种药这样静脉给药的规则，浓度、速度和溶媒未核对，请查说明书", d)
	}
}

// hasInfusionRule leaves out the rules for all medicines or all herbal ones, which say nothing about this one.
func (h *hearing) hasInfusionRule(d *drug) bool {
	kinds := dripTerms
	if d.bag.drops == 0 {
		kinds = pushTerms
	}
	for _, i := range h.rulesAbout(d) {
		r := &h.aid.rules[i]
		if r.grade == 0 || len(r.sets) > 1 || r.sets[0].all || r.sets[0].herbal || !r.when.has(kinds...) {
			continue
		}
		counts := func(substance string) bool { return !d.diluent[substance] && pick{d, substance}.measurable(r) }
		if slices.ContainsFunc(r.sets[0].selects(d), counts) {
			return true
		}
	}
	return false
}

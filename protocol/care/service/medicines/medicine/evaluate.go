package medicine

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
)

// verdict is the value of a condition or a term for one drug.
type verdict struct {
	holds    clinical.Tristate
	basis    []care.FactSource // the facts that made it hold
	gaps     []gap             // the facts that it needed, and that are missing or old
	exceeded *term             // the dose limit that made it hold
	measured float64           // what a limit on the bag was compared with

	results []*summary.Statement // among the facts, those that the alert names
}

// gap is a check that could not be made.
type gap struct {
	code  protocol.Code
	words string
	basis []care.FactSource
}

func verdictOf(holds bool, basis ...care.FactSource) verdict {
	if holds {
		return verdict{holds: clinical.Yes, basis: basis}
	}
	return verdict{holds: clinical.No}
}

// evaluate uses three-valued logic, so that a missing fact is reported only where it could change the outcome.
func (h *hearing) evaluate(c condition, d *drug) verdict {
	all := verdict{holds: clinical.Yes}
	for _, clause := range c {
		one := verdictOf(false)
		for i := 0; i < len(clause) && one.holds != clinical.Yes; i++ {
			switch v := h.test(&clause[i], d); {
			case clause[i].not:
				if v.holds == clinical.No {
					one = verdictOf(true)
				}
			case v.holds == clinical.Yes:
				one = v
			case v.holds == clinical.Unknown:
				one.holds, one.gaps = clinical.Unknown, append(one.gaps, v.gaps...)
			}
		}
		switch one.holds {
		case clinical.No:
			return one
		case clinical.Unknown:
			all.holds = clinical.Unknown
		}
		all.basis, all.gaps = append(all.basis, one.basis...), append(all.gaps, one.gaps...)
		all.results = append(all.results, one.results...)
		if one.exceeded != nil {
			all.exceeded, all.measured = one.exceeded, one.measured
		}
	}
	return all
}

func (h *hearing) test(t *term, d *drug) verdict {
	switch t.kind {
	case "any-route":
		return verdictOf(true)
	case "as-needed":
		return verdictOf(d.dosage.AsNeeded)
	case "unprescribed":
		return verdictOf(h.unprescribed)
	case "refill":
		return verdictOf(h.isRefill(d))
	case "route":
		return verdictOf(strings.HasPrefix(d.route(), t.value))
	case "female":
		return verdictOf(clinical.ParseSex(h.Sex) == clinical.Female)
	case "male":
		return verdictOf(clinical.ParseSex(h.Sex) == clinical.Male)
	case "pregnant":
		return h.pregnancy(h.Pregnant, chart.PregnancyYes)
	case "nursing":
		return h.pregnancy(h.Nursing, chart.PregnancyBreastfeeding)
	case "age": // the prescription service reports an unknown age, once
		age := map[string]int{"y": h.months / 12, "m": h.months, "d": h.days}[t.unit]
		return verdictOf(h.months >= 0 && t.compare(float64(age)))
	case "weight":
		if h.WeightKg <= 0 {
			return h.noWeight(t)
		}
		return verdictOf(t.compare(h.WeightKg))
	case "disease", "icd":
		source, found := h.diagnosed(t)
		v := verdictOf(found, source)
		if result := h.criticalResults[t.value]; result != nil {
			v.results = append(v.results, result)
		}
		return v
	case "egfr":
		return h.withOtherSamples(t, h.kidneyFunction(t))
	case "potassium", "alt", "ast", "bilirubin", "platelets":
		return h.withOtherSamples(t, h.laboratory(t))
	}
	if slices.Contains(bagTerms, t.kind) {
		return h.infusion(t, d)
	}
	return h.amount(t, d)
}

func (h *hearing) pregnancy(is bool, status chart.PregnancyStatus) verdict {
	fact := h.Facts.Pregnancy
	switch {
	case is && fact.Status == status && !fact.Source.At.IsZero():
		return verdictOf(true, fact.Source)
	case !is && h.PregnancyUnknown:
		const words = "这种药孕期或哺乳期禁用或慎用，但还不知道是否怀孕或哺乳，请询问"
		return verdict{gaps: []gap{{code: "pregnancy-unchecked", words: words}}}
	}
	return verdictOf(is)
}

func (h *hearing) noWeight(t *term) verdict {
	if t.optional {
		return verdictOf(false)
	}
	return verdict{gaps: []gap{{code: "weight-unchecked", words: "没有近期体重，与体重有关的限制未核对，请填写体重"}}}
}

// readProblems finds the diseases that count today, each with the newest note that may be shown.
func (h *hearing) readProblems() {
	h.diseases = map[string]care.FactSource{}
	for _, p := range h.Facts.Problems {
		for _, m := range prose.Diseases(p.Code, p.Text) {
			old := !p.Current && !p.Source.At.IsZero() && p.Source.At.Before(h.now.AddDate(0, 0, -m.Days))
			if m.Days > 0 && (p.Past || m.Past || old) {
				continue
			}
			if before, seen := h.diseases[m.Code]; !seen || before.Protected && !p.Source.Protected {
				h.diseases[m.Code] = p.Source
			}
		}
	}
}

// sign is a disease that is also read in the text of recent notes.
type sign struct {
	disease string
	days    int
}

// readSigns adds to what readProblems found. A note that is being typed has no time.
func (h *hearing) readSigns() {
	for _, s := range h.signs {
		asserts := func(m clinical.DiseaseMention) bool { return m.Code == s.disease && !m.Past }
		for _, n := range h.Facts.Narratives {
			_, found := h.diseases[s.disease]
			old := !n.Source.At.IsZero() && n.Source.At.Before(h.now.AddDate(0, 0, -s.days))
			if !found && !old && slices.ContainsFunc(prose.Diseases("", n.Text), asserts) {
				h.diseases[s.disease] = n.Source
			}
		}
	}
}

func (h *hearing) diagnosed(t *term) (source care.FactSource, found bool) {
	if t.kind == "disease" {
		source, found = h.diseases[t.value]
		if !found && !t.not { // a held reading may raise an alert, and never prevents one
			source, found = h.heldDiseases[t.value]
		}
		return source, found
	}
	i := slices.IndexFunc(h.Facts.Problems, func(p chart.Problem) bool { return t.icd.Contains(p.Code) })
	if i < 0 {
		return source, false
	}
	return h.Facts.Problems[i].Source, true
}

// result is a laboratory fact with the days for which it counts, and the notice for when it is missing or older.
func (h *hearing) result(kind string) (m chart.Measurement, days int, missing gap) {
	liver := gap{code: "liver-unchecked", words: "没有半年内的肝功能结果，肝功能禁忌未核对"}
	switch f := &h.Facts; kind {
	case "egfr":
		return f.EGFR, 365, gap{code: "egfr-unchecked", words: "没有一年内的肌酐或 eGFR 结果，肾功能禁忌未核对"}
	case "potassium":
		return f.Potassium, 90, gap{code: "potassium-unchecked", words: "没有 90 天内的血钾结果，血钾禁忌未核对"}
	case "platelets":
		return f.Platelets, 180, gap{code: "platelets-unchecked", words: "没有半年内的血小板计数，血小板禁忌未核对"}
	case "alt":
		return f.ALT, 180, liver
	case "ast":
		return f.AST, 180, liver
	}
	return h.Facts.Bilirubin, 180, liver
}

// laboratory reports an old result that was beyond the limit, or a recent one that cannot be read, even for
// an optional term.
func (h *hearing) laboratory(t *term) verdict {
	m, days, missing := h.result(t.kind)
	switch {
	case m.Within(days, h.now):
		return verdictOf(t.compare(m.Value), m.Source)
	case m.Known() && t.compare(m.Value):
		missing.words, missing.basis = "与这种药有关的检验上次结果异常，但已过期，禁忌未核对，请复查", []care.FactSource{m.Source}
	case m.Unreadable.At.After(h.now.AddDate(0, 0, -days)):
		missing.words = "与这种药有关的检验，最近一次结果的数值或单位无法识别，禁忌未核对，请查看报告"
		missing.basis = []care.FactSource{m.Unreadable}
	case t.optional:
		return verdictOf(false)
	case m.Known():
		missing.basis = []care.FactSource{m.Source}
	}
	return verdict{gaps: []gap{missing}}
}

// kidneyStage is the eGFR that a diagnosis stands for.
type kidneyStage struct {
	disease string
	egfr    float64
	staged  bool // else any recent result overrules it
}

// kidneyFunction also counts a diagnosis, unless a later result overrules it, and a low result however old: lost
// kidney function seldom returns.
func (h *hearing) kidneyFunction(t *term) verdict {
	v := h.laboratory(t)
	if v.holds == clinical.Yes || !strings.HasPrefix(t.op, "<") {
		return v
	}
	m, days, _ := h.result(t.kind)
	if m.Known() && t.compare(m.Value) {
		v.holds, v.basis = clinical.Yes, []care.FactSource{m.Source}
		return v
	}
	for _, stage := range h.kidney {
		source, diagnosed := h.diseases[stage.disease]
		if !diagnosed {
			continue
		}
		later := !source.At.IsZero() && m.Source.At.After(source.At)
		if t.compare(stage.egfr) && !(m.Within(days, h.now) && (later || !stage.staged)) {
			return verdictOf(true, source)
		}
		break
	}
	return v
}

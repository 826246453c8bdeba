package prescription

import (
	"cmp"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sig"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// surfaceRoutes are those by which a dose need not be measured: eye, throat, wound, skin, and other local use.
var surfaceRoutes = []string{"607", "609", "611", rx.OnSkin, "699"}

// mayBeUnmeasured leaves out drops and patches, which are counted, and whatever is usually swallowed or injected.
func mayBeUnmeasured(m *chart.Medicine, route string) bool {
	local := len(m.Routes) > 0 && slices.Contains(surfaceRoutes, m.Routes[0]) && slices.Contains(surfaceRoutes, route)
	counted := m.Form == rx.Patch || sig.SameUnit(m.Unit, "drop")
	return local && !counted && m.Usual != ""
}

// isDose reports whether a text could be the dose of some medicine.
func isDose(text string) bool {
	_, high := sig.Range(text)
	n, _ := sig.Quantity(high)
	return n > 0 || sig.Unmeasured(text)
}

// setDose converts a dose that was typed in words, so that quantities and checks see it in the medicine's own unit.
func setDose(l *chart.PrescriptionLine, m *chart.Medicine, text string) error {
	if text != "" {
		l.Unmeasured, l.DoseMin = sig.Unmeasured(text), ""
	}
	low, high := sig.Range(text)
	switch {
	case l.Unmeasured && !mayBeUnmeasured(m, l.Route):
		l.Unmeasured = false
		return protocol.Refuse("dose-unit", "%s：只有涂抹、外洗的药可以写“适量”，请写明每次用多少", l.Name).OnField("dose")
	case l.Unmeasured:
		l.Dose, l.DoseMin = m.Usual, ""
	case low != "":
		_, lowUnit := sig.Quantity(low)
		if lowUnit == "" { // then neither end has one
			low, high = low+m.Unit, high+m.Unit
		}
		l.DoseMin, l.Dose = sig.Dose(m, low), sig.Dose(m, high)
		return checkRange(l, m)
	case l.DoseMin != "":
		return checkRange(l, m)
	case text != "":
		if l.Dose = sig.Dose(m, text); l.Dose == "" {
			quoted := []rune(text)
			return protocol.Refuse("dose-unit", "%s：“%s”无法换算。请写一个数和单位，例如 %s", l.Name,
				string(quoted[:min(len(quoted), rx.MaxQuotedDose)]), string(cmp.Or(m.Usual, m.Each))+m.Unit).OnField("dose")
		}
	case looksLikeGrams(m, l.Dose):
		return protocol.Refuse("dose-unit", "%s：剂量 %s 是毫克还是克？请写上单位 mg 或 g", l.Name, string(l.Dose)).OnField("dose")
	}
	return nil
}

// checkRange allows a range only where the patient chooses the dose. The record of an injection has no amount of its
// own, and the upper end of a diluent would understate the concentration.
func checkRange(l *chart.PrescriptionLine, m *chart.Medicine) error {
	low, _ := l.DoseMin.Float()
	high, _ := l.Dose.Float()
	switch {
	case low <= 0 || low >= high || looksLikeGrams(m, l.DoseMin):
		l.DoseMin, l.Dose = "", ""
		return protocol.Refuse("dose-unit", "%s：剂量范围请从小到大写，并带上这种药的单位，例如 1-2%s", l.Name,
			cmp.Or(m.Piece, m.Unit)).OnField("dose")
	case rx.GivenByStaff(l):
		return protocol.Refuse("dose-unit", "%s：注射和输液请写确定的剂量，不能写范围", l.Name).OnField("dose")
	}
	return nil
}

// looksLikeGrams reports whether a bare number of milligrams is under a hundredth of a piece. On paper, a dose without
// a unit means grams.
func looksLikeGrams(m *chart.Medicine, dose protocol.Decimal) bool {
	n, _ := dose.Float()
	each, _ := m.Each.Float()
	return m.Unit == "mg" && n > 0 && 100*n < each
}

// limitUnmeasured keeps 适量 from justifying any quantity. It allows what the usual dose takes, or a few packs.
func limitUnmeasured(l *chart.PrescriptionLine, m *chart.Medicine) error {
	const fewPacks = 3
	if !l.Unmeasured {
		return nil
	}
	usual := l.Dosage
	usual.Unmeasured = false
	needs, _ := rx.PacksFor(m, &usual)
	if most := max(needs, fewPacks); l.Packs > most {
		const words = "%s：写“适量”最多开 %d %s。需要更多，请写明每次用多少"
		return protocol.Refuse("quantity-many", words, l.Name, most, rx.PackUnit(m)).OnField(quantityField)
	}
	return nil
}

// typedDose is what the form's box has for a saved dosage.
func typedDose(d *chart.Dosage) string {
	if d.Unmeasured {
		return rx.UnmeasuredDose
	}
	return d.DoseRange()
}

// typedChoice gives the value of the form's list "often" or "route" for a typed text, or none. was is the list's value.
func typedChoice(list, text, was string) string {
	if list == "route" {
		return sig.Route(text)
	}
	d, _ := chart.Dosage{Often: was}.Choose()
	d.Often, d.AsNeeded = sig.Frequency(text, d.Often)
	if _, offered := d.Choose(); !offered {
		return ""
	}
	return d.FrequencyChoice()
}

// adjustedLine gives a medicine in use another dose, typed as a number or in words.
func adjustedLine(r protocol.Reader, e *summary.Entry, dose protocol.Decimal, text string) (chart.PrescriptionLine, error) {
	m, _, err := chart.FindMedicine(r, e.Order.Medicine)
	if err != nil {
		return chart.PrescriptionLine{}, err
	}
	if text != "" && !m.SameStrength(e.Order.Strength, e.Order.Unit) { // its pieces are not those that the patient has
		m = chart.Medicine{Usual: e.Order.Dose}
	}
	m.Unit = e.Order.Unit
	line := chart.PrescriptionLine{Dosage: chart.DosageOf(e.Order), Name: e.Name}
	line.Dose, line.DoseMin, line.Unmeasured = dose, "", false
	err = setDose(&line, &m, text)
	return line, err
}

// listedDose reads a dose that was typed on the medication list.
func listedDose(r protocol.Reader, e *summary.Entry, text string) (low, dose protocol.Decimal, _ error) {
	line, err := adjustedLine(r, e, "", text)
	return line.DoseMin, line.Dose, err
}

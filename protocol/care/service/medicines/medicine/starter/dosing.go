package starter

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/codec/drugspec"
	"xiangyi/protocol/codec/normal"
)

const (
	drop       = "滴"
	sachet     = "袋"
	dropsPerMl = 20
	maxPieces  = 6 // in a dose that needs no second look

	maxSpoonMillilitres = 10   // labels state the strength of a liquid for a spoonful
	percentMargin       = 0.03 // relative: a salt's weight is rounded
)

var (
	doseSyntax    = regexp.MustCompile(`^(\d+(?:\.\d+)?)(mg|g|μg|ml|IU|[片粒丸袋包支瓶枚贴揿喷吸滴])?$`)
	doseSpelling  = strings.NewReplacer(" ", "", "毫克", "mg", "微克", "μg", "ug", "μg", "毫升", "ml", "克", "g", "单位", "IU", "iu", "IU")
	pieceSynonyms = strings.NewReplacer("包", "袋", "瓶", "支", "丸", "粒", "喷", "揿", "吸", "揿")

	// Dosage forms, by CV08.50.002.
	ointments  = []string{"26", "48", "49", "52"}
	halvable   = []string{"01", "02", "06", "07", "12", "53", "54", "71"}
	takenWhole = []string{"04", "05", "19", "20", "21", "22", "57", "58", "60", "63"}
)

// ParseDose reads a number with an optional unit, such as 0.5g or 2片. Both are empty if the text is neither.
func ParseDose(text string) (dose protocol.Decimal, unit string) {
	m := doseSyntax.FindStringSubmatch(doseSpelling.Replace(strings.ToLower(normal.Text(text))))
	if m == nil {
		return "", ""
	}
	n, _ := strconv.ParseFloat(m[1], 64) // the pattern admits only numbers
	return decimal(n), m[2]
}

func decimal(n float64) protocol.Decimal {
	return protocol.Decimal(strconv.FormatFloat(math.Round(n*1e6)/1e6, 'f', -1, 64))
}

// amountsIn lists those quantities of a text that convert to a unit.
func amountsIn(text, unit string) (out []float64) {
	all, _ := drugspec.Amounts(text)
	for _, a := range all {
		if n, ok := a.In(unit); ok {
			out = append(out, n)
		}
	}
	return out
}

func counted(unit string) bool { return unit != drop && amountsIn(unit, unit) == nil }

// SamePiece reports whether two words name the same piece of a pack, as 袋 and 包 do.
func SamePiece(a, b string) bool { return pieceSynonyms.Replace(a) == pieceSynonyms.Replace(b) }

// Container reports whether the form comes in bottles, tubes or ampoules, which lists often price singly.
func (f Form) Container() bool { return SamePiece(f.Piece, "支") }

// Content says how many dose units one piece of a product holds. each is empty if the specification does not tell, and
// sure is false if it can be read in another way.
func Content(form Form, s drugspec.Spec, unit string) (each protocol.Decimal, piece string, sure bool) {
	if counted(unit) {
		plaster := unit == "贴" && form.Piece == unit && s.Piece == "片" // lists count plasters in either word
		if !plaster && !SamePiece(cmp.Or(s.Piece, form.Piece), unit) {
			return "", "", false
		}
		return "1", unit, true
	}
	amounts, volumes := amountsIn(s.Strength, unit), amountsIn(s.Strength, "ml")
	switch {
	case len(volumes) > 1:
		amounts = nil
	case len(amounts) > 1 && SamePiece(form.Piece, "揿"): // 14g:28mg is what the can holds, not a puff
		amounts = nil
	case unit == drop && len(volumes) == 1:
		amounts = []float64{volumes[0] * dropsPerMl}
	case slices.Contains(ointments, form.Code) && amounts != nil: // dosed by the ointment, not by what it holds
		amounts = []float64{slices.Max(amounts)}
	}
	if len(amounts) == 0 || amounts[0] <= 0 {
		return "", "", false
	}
	_, whole := drugspec.Amounts(s.Strength)
	perVolume := len(volumes) == 1 && strings.Contains(s.Strength, "/") // 125mg/5ml may not be the whole bottle
	spoonful := len(volumes) == 1 && volumes[0] <= maxSpoonMillilitres && form.Piece == "瓶" && s.Count == 1
	return decimal(amounts[0]), cmp.Or(s.Piece, form.Piece), whole && len(amounts) == 1 && !perVolume && !spoonful
}

// percent is the concentration that a strength or name states; zero if neither does.
func percent(name, strength string) float64 {
	stated, grams, volumes := amountsIn(strength+name, "%"), amountsIn(strength, "g"), amountsIn(strength, "ml")
	switch {
	case len(volumes) == 1 && len(grams) > 0:
		return 100 * grams[0] / volumes[0]
	case len(stated) > 0:
		return stated[0]
	case len(grams) == 2:
		return 100 * slices.Min(grams) / slices.Max(grams)
	}
	return 0
}

// ConcentrationsAgree is false if a name states one concentration, and the strength another.
func ConcentrationsAgree(name, strength string) bool {
	named, measured := percent(name, ""), percent("", strength)
	return named == 0 || measured == 0 || math.Abs(named-measured) <= percentMargin*named
}

func (u *Usage) sameConcentration(name, strength string) bool {
	own := percent("", u.Strength)
	if counted(u.Unit) || own == 0 && u.Unit != "ml" {
		return drugspec.SameStrength(u.Strength, strength)
	}
	return math.Abs(percent(name, strength)-own) <= percentMargin*own
}

// HoldsFor reports whether the dose gives as much of the substance in a product as in the common strength.
func (u *Usage) HoldsFor(name, strength string) bool {
	ofProduct := counted(u.Unit) || u.Unit == "ml" || u.Unit == drop || slices.Contains(ointments, FormOf(name).Code)
	return !ofProduct || u.sameConcentration(name, strength)
}

// Concentrated reports whether a product has at least twice the common concentration, as atropine for poisoning has.
func (u *Usage) Concentrated(name, strength string) bool {
	own := percent("", u.Strength)
	return own > 0 && percent(name, strength) >= (2-percentMargin)*own
}

// Measurable reports whether a dose is a few whole pieces of a product, or halves of those that can be halved.
func Measurable(m *chart.Medicine, dose protocol.Decimal) bool {
	amount, _ := dose.Float()
	each, _ := m.Each.Float()
	pieces := amount / each
	whole := func(n float64) bool { return math.Abs(n-math.Round(n)) < 1e-6 }
	switch {
	case m.Unit == m.Piece || !counted(m.Piece):
		return true
	case pieces > maxPieces:
		return false
	case slices.Contains(halvable, m.Form):
		return whole(2 * pieces)
	}
	return whole(pieces) || !slices.Contains(takenWhole, m.Form)
}

// Suits reports whether the dose is a likely one for a product's strength: Measurable, and for another strength than the
// common one, half a piece, one or two. A weaker sachet of a generic that lists none is likely made for children.
func (u *Usage) Suits(m *chart.Medicine) bool {
	if !Measurable(m, u.Dose) {
		return false
	}
	dosedInPieces := slices.Contains(halvable, m.Form) || slices.Contains(takenWhole, m.Form)
	if !dosedInPieces || m.Unit == m.Piece || drugspec.SameStrength(u.Strength, m.Strength) {
		return true
	}
	dose, _ := u.Dose.Float()
	each, _ := m.Each.Float()
	common := amountsIn(u.Strength, u.Unit)
	weaker := len(common) > 0 && each < common[0]
	listedForm := slices.ContainsFunc(u.Names, func(name string) bool { return FormOf(name).Code == m.Form })
	if weaker && !listedForm && m.Piece == sachet {
		return false
	}
	return slices.Contains([]protocol.Decimal{"0.5", "1", "2"}, decimal(dose/each))
}

// DosageOf writes the line for a product of the catalogue. ok is false if that is another medicine, or cannot give the dose.
func (l *SetLine) DosageOf(id care.ID, m *chart.Medicine) (d chart.Dosage, ok bool) {
	if !l.Named(m.Generic) || !l.HoldsFor(m.Generic, m.Strength) || !slices.Contains(m.Routes, l.Routes[0]) {
		return d, false
	}
	d = chart.Dosage{Medicine: id, Dose: l.Dose, Route: l.Routes[0], Often: l.Often, Days: l.Days, AsNeeded: l.AsNeeded}
	if m.Unit != l.Unit {
		converted := amountsIn(string(l.Dose)+l.Unit, m.Unit)
		if len(converted) != 1 {
			return d, false
		}
		d.Dose = decimal(converted[0])
	}
	return d, Measurable(m, d.Dose)
}

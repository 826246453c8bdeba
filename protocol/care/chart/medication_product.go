package chart

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/drugspec"
	"xiangyi/protocol/codec/normal"
)

// The values of Medicine.Split.
const (
	SplitYes = "yes"
	SplitNo  = "no"
)

var (
	// measuredPieces are drawn from one container.
	measuredPieces = []string{"ml", "毫升", "g", "克", "mg", "iu", "u", "单位", "揿", "喷", "吸", "泡", "滴", "次", "cm"}
	// multiDoseForms are gels, syrups, tinctures, lotions, drops, ointments, sprays and inhalers (CV08.50.002).
	multiDoseForms = []string{"26", "30", "34", "37", "43", "44", "45", "48", "49", "52", "57", "58", "60"}
)

// Splittable reports whether loose pieces of a pack may be sold (拆零). Unless the catalogue says otherwise, tablets,
// sachets and ampoules may, and doses that share one container may not.
func (m *Medicine) Splittable() bool {
	switch {
	case m.Pack <= 1:
		return false
	case m.Split != "":
		return m.Split == SplitYes
	case slices.Contains(multiDoseForms, m.Form):
		return IsContainer(m.Piece)
	}
	return !slices.Contains(measuredPieces, strings.ToLower(m.Piece))
}

// SameStrength reports whether a dose that was written for a strength and unit still means the same amount.
func (m *Medicine) SameStrength(strength, unit string) bool {
	return m.Unit == unit && (m.Herb() || drugspec.SameStrength(m.Strength, strength))
}

// HasSpecification reports whether nothing in a list's specification contradicts the entry. A herb's specification is
// its grade or bag size, which the catalogue does not keep.
func (m *Medicine) HasSpecification(text string) bool {
	s := drugspec.Parse(text)
	return m.hasPack(s.Count) && m.hasStrength(s.Strength)
}

func (m *Medicine) hasPack(count int) bool {
	oneContainer := count == 1 && slices.Contains(measuredPieces, strings.ToLower(m.Piece))
	return m.Herb() || count == 0 || count == m.Pack || oneContainer
}

func (m *Medicine) hasStrength(strength string) bool {
	return m.Herb() || strength == "" || drugspec.SameStrength(strength, m.Strength) || m.samePotency(strength)
}

// samePotency accepts an injection's strength that one side states both by mass and in units, as in 0.48g（80万单位）,
// and the other in one of these ways.
func (m *Medicine) samePotency(strength string) bool {
	halfOf := func(half, both string) bool {
		amounts, whole := drugspec.Amounts(both)
		if !whole || len(amounts) != 2 {
			return false
		}
		units := amounts[0].Unit + amounts[1].Unit
		same := func(a drugspec.Amount) bool {
			return drugspec.SameStrength(half, strconv.FormatFloat(a.Value, 'f', -1, 64)+a.Unit)
		}
		return (units == "mgIU" || units == "IUmg") && slices.ContainsFunc(amounts, same)
	}
	return m.Injectable() && (halfOf(strength, m.Strength) || halfOf(m.Strength, strength))
}

// ProductKey folds a product's or maker's name for comparison.
func ProductKey(name string) string {
	return strings.ToLower(strings.ReplaceAll(normal.Text(name), " ", ""))
}

// RowPreview is how a service understood one row of an import, before anything is written.
type RowPreview struct {
	Reading   []string          // what the row becomes, in phrases that a page translates where it can
	Doubt     *protocol.Refusal // a guess that the user must confirm, on the field that it is about
	Unchanged bool              // the records already say this
}

// OverTheCounter is the Medicine.Supply of a product whose pack has the OTC mark.
const OverTheCounter = "otc"

// SupplyClasses are the values of Medicine.Supply.
var SupplyClasses = []care.Coded{{Code: "rx", Label: "处方药"}, {Code: OverTheCounter, Label: "非处方药"}}

// InsuranceCodeShape is that of a medicine's national code. T is for herbal pieces, and with 19 digits for granules.
var InsuranceCodeShape = regexp.MustCompile(`^(X[0-9A-Z]{22}|[ZJ][0-9A-Z]{19}|T[0-9]{9}|T[0-9]{19})$`)

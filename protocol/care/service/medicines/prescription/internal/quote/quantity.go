package quote

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
)

// Product is a medicine with the pack size and price that it was prescribed with.
type Product struct {
	Code    string
	Name    string
	Herb    bool
	Price   care.Fen // of a pack
	PerKg   care.Fen // of a herb, in place of Price
	PerPack int      // pieces; of a herb, one gram
	Piece   string   // 片, 支
	Unit    string   // of a pack: 盒, 瓶
}

// Line prices the pieces that follow those which went out before. Rounding applies to the running total, so the parts of
// a prescription add up to its signed price.
func (p *Product) Line(before, pieces int) billing.BillLine {
	per := max(p.PerPack, 1)
	l := billing.BillLine{
		Type:     billing.LineMedicine,
		Code:     p.Code,
		Name:     p.Name,
		Unit:     p.Unit,
		Price:    p.Price,
		PerKg:    p.PerKg,
		Quantity: pieces / per,
		Pieces:   pieces % per,
		PerPack:  per,
		Piece:    p.Piece,
	}
	if p.Herb {
		l.Type = billing.LineHerb
	}
	after := before + pieces
	l.Fen = l.Cost(after/per, after%per) - l.Cost(before/per, before%per)
	return l
}

// Words gives a line's quantity with its units, in Chinese: 2 盒, 6 片, or 1 盒 2 支.
func Words(l *billing.BillLine) string {
	var words []string
	for _, part := range l.QuantityParts() {
		words = append(words, strconv.Itoa(part.Count), part.Unit)
	}
	return strings.Join(words, " ")
}

// CoursePieces is how many pieces a dosage uses. It is zero if the medicine's entry does not say how much a piece has,
// and for an unmeasured dose.
func CoursePieces(m *chart.Medicine, d *chart.Dosage) int {
	dose, doseKnown := d.Dose.Float()
	each, eachKnown := m.Each.Float()
	often, oftenKnown := chart.FrequencyOf(d.Often)
	if !doseKnown || !eachKnown || !oftenKnown || dose <= 0 || each <= 0 || d.Days <= 0 || d.Unmeasured {
		return 0
	}
	doses := 1.0
	if often.Times > 0 {
		doses = math.Ceil(float64(often.Times*d.Days) / float64(often.Days))
	}
	const epsilon = 1e-9 // decimals are not exact in a float
	pieces := dose / each
	if singleUse(m) {
		pieces = math.Ceil(pieces - epsilon)
	}
	return int(math.Ceil(doses*pieces - epsilon))
}

// singleUse reports whether what a dose leaves in a vial, ampoule or bag is discarded. Insulin and purely
// subcutaneous products come in pens and vials for many doses.
func singleUse(m *chart.Medicine) bool {
	const subcutaneous = "401"                                // CV06.00.102
	const powderVial, ampoule, infusionBag = "15", "16", "18" // CV08.50.002
	multiDose := slices.Equal(m.Routes, []string{subcutaneous}) || strings.Contains(m.Generic, "胰岛素")
	return slices.Contains([]string{powderVial, ampoule, infusionBag}, m.Form) && !multiDose
}

package chart

import (
	"fmt"
	"math/big"
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/normal"
)

// FormHerb is the Medicine.Form of decoction pieces (中药饮片), for which CV08.50.002 has no code. They are dosed and
// stocked by the gram: Unit and Piece are g, and Each and Pack are 1. Their price is Medicine.PerKg.
const FormHerb = "herb"

const gramsPerKg = 1000

// Herb reports whether the medicine belongs on a herbal formula, and on no other prescription.
func (m *Medicine) Herb() bool { return m.Form == FormHerb }

// PackCost prices packs. With a price a kilogram they are grams, and their total is rounded to the nearest fen.
func PackCost(price, perKg care.Fen, packs int) care.Fen {
	switch {
	case perKg == 0:
		return price * care.Fen(packs)
	case packs < 0:
		return -PackCost(price, perKg, -packs)
	}
	return (perKg*care.Fen(packs) + gramsPerKg/2) / gramsPerKg
}

// Cost prices packs, or grams of a herb.
func (m *Medicine) Cost(packs int) care.Fen { return PackCost(m.Fen, m.PerKg, packs) }

// UnitPrice is the price of a pack, or of a gram of a herb, in yuan.
func (m *Medicine) UnitPrice() string { return GramPrice(m.Cost(gramsPerKg)) }

// GramPrice writes the price of a gram in yuan, with two to five decimals.
func GramPrice(perKg care.Fen) string {
	return (perKg / gramsPerKg).Yuan() + strings.TrimRight(fmt.Sprintf("%03d", perKg%gramsPerKg), "0")
}

var herbUnits = map[string]int{
	"g": 1, "1g": 1, "10g": 10, "100g": 100, "500g": 500, "斤": 500, "kg": 1000, "1kg": 1000, "1000g": 1000,
}

var herbUnitSpelling = strings.NewReplacer("千克", "kg", "公斤", "kg", "克", "g", "每", "", " ", "")

// HerbGrams reads a unit by which herbs are sold, such as 10g or 公斤.
func HerbGrams(unit string) (int, bool) {
	grams, ok := herbUnits[herbUnitSpelling.Replace(strings.ToLower(normal.Text(unit)))]
	return grams, ok
}

// ParseHerbPrice reads yuan for so many grams, or for the unit that the text names: 0.38元/10g, 38/kg. It refuses
// fractions of a fen a kilogram.
func ParseHerbPrice(text string, grams int) (perKg care.Fen, ok bool) {
	text, unit, hasUnit := strings.Cut(normal.Text(text), "/")
	if hasUnit {
		grams, _ = HerbGrams(unit)
	}
	number, err := normal.Number(strings.Trim(text, "¥￥元 "))
	if err != nil {
		return 0, false
	}
	fen, ok := new(big.Rat).SetString(number)
	decimalComma := strings.Contains(text, ",") && !strings.Contains(text, ".")
	if !ok || grams <= 0 || decimalComma {
		return 0, false
	}
	fen.Mul(fen, big.NewRat(100*gramsPerKg, int64(grams)))
	if !fen.IsInt() || fen.Sign() < 0 || fen.Cmp(big.NewRat(care.MaxPrice, 1)) > 0 {
		return 0, false
	}
	return care.Fen(fen.Num().Int64()), true
}

package medicine

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/medicine/starter"
	"xiangyi/protocol/codec/drugspec"
	"xiangyi/protocol/codec/normal"
)

const (
	// maxGramPrice, in fen a kilogram, is up to where a herb's price without a unit may be that of a gram.
	maxGramPrice = 1000_00

	// A price beyond these bounds more likely has the wrong unit. The herb prices are in fen a kilogram.
	minUsualHerbPrice = 1_00
	maxUsualHerbPrice = 10_000_00
	maxPriceFactor    = 3 // between the catalogue's price and the list's

	smallestUnit = "最小单位" // what hospital systems call a piece
)

// readPrice gives the price of a pack. Lists often price an ampoule or a tablet, to four decimals.
func (p *productReading) readPrice() error {
	text, unit, _ := strings.Cut(normal.Text(p.Price), "/")
	unit = cmp.Or(strings.TrimSpace(unit), p.PriceUnit)
	e := &p.entry
	if unit == smallestUnit {
		unit = e.Piece
	}
	inner := drugspec.PiecesIn(p.Specification, unit)
	byPiece := e.Pack > 1 && (starter.SamePiece(unit, e.Piece) || unit != "" && unit == p.spec.Piece)
	switch {
	case inner > 0 || byPiece:
		perThousand, ok := chart.ParseHerbPrice(text, 1)
		if !ok {
			return badPrice()
		}
		e.Price = chart.PackCost(0, perThousand, e.Pack/max(inner, 1)).Yuan()
		if unit != e.Piece {
			p.unsure("priceUnit", "看不出是整包还是单个的价格，按单个乘以包装数量计，请核对")
		}
	case unit == "" || slices.Contains(chart.PackUnits(), unit) || unit == e.Piece:
		e.Price = text
	default:
		return protocol.Refuse("price-unit", "计价单位请写盒，或规格里的最小单位").OnField("priceUnit")
	}
	return nil
}

// readHerbPrice takes the unit from the price itself, else from its own column. A bag's weight is in the specification.
func (p *productReading) readHerbPrice() error {
	text, unit, _ := strings.Cut(normal.Text(p.Price), "/")
	unit = cmp.Or(strings.TrimSpace(unit), p.PriceUnit)
	grams, byWeight := chart.HerbGrams(unit)
	bag := bagGrams(p.Specification)
	byBag := bag > 0 && starter.SamePiece(unit, "袋")
	if byBag {
		grams = 10 // divides any price of up to four decimals
	}
	perKg, ok := chart.ParseHerbPrice(text, max(grams, 1))
	switch {
	case !ok:
		return badHerbPrice()
	case byBag:
		perKg = care.Fen(math.Round(float64(perKg) * float64(grams) / bag))
	case byWeight:
	case unit != "" || perKg >= maxGramPrice:
		return protocol.Refuse("price-unit", "请写明计价单位：克、10g 或 kg").OnField("price")
	default:
		p.unsure("price", "没有写计价单位，按每克计，请核对")
	}
	p.entry.Price = perKg.Yuan() + "/kg"
	return nil
}

// bagGrams is the weight in 3g/袋. It is zero for 5g*100袋, where 袋 may mean the outer bag.
func bagGrams(specification string) float64 {
	s := drugspec.Parse(specification)
	if grams, known := chart.HerbGrams(s.Strength); known && s.Count <= 1 {
		return float64(grams)
	}
	grams, unit := starter.ParseDose(s.Strength)
	if unit != "g" || s.Count > 1 {
		return 0
	}
	n, _ := grams.Float()
	return n
}

// compareWithUsualPrice doubts a price that a wrong unit would explain.
func (p *productReading) compareWithUsualPrice() {
	after := p.entry.content(chart.Medicine{})
	// A thousand packs, or a kilogram of a herb.
	now, was := after.Cost(gramsPerKg), care.Fen(0)
	if p.before != nil {
		was = p.before.Cost(gramsPerKg)
	}
	switch {
	case now == 0:
		p.unsure("price", "价格是 0，请核对")
	case was > 0:
		if max(now, was) > maxPriceFactor*min(now, was) {
			p.unsure("price", "与原价相差 3 倍以上，请核对价格和计价单位")
		}
	case p.Herb && (now < minUsualHerbPrice || now > maxUsualHerbPrice):
		p.unsure("price", "饮片很少是这个价格，请核对价格和计价单位")
	}
}

package rx

import (
	"cmp"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription/internal/quote"
)

// PacksFor is how many packs last for a dosage. ok is false where the medicine's entry does not say how much a piece has,
// and for 适量, which proposes one pack.
func PacksFor(m *chart.Medicine, d *chart.Dosage) (packs int, ok bool) {
	if d.Unmeasured {
		return 1, false
	}
	pieces := quote.CoursePieces(m, d)
	if pieces == 0 || m.Pack <= 0 {
		return 0, false
	}
	return DivideUp(pieces, m.Pack), true
}

// PackUnit is what a medicine's packs are counted in.
func PackUnit(m *chart.Medicine) string { return m.PackedIn() }

// bulkPack is the size from which a short course is counted out of a pack.
const bulkPack = 100

// SplitPack cuts a line of whole packs to its course: for vials that staff give, for a class II psychotropic beyond its
// statutory supply, and for a short course from a bulk pack unless the doctor typed the number of packs.
func SplitPack(l *chart.PrescriptionLine, m *chart.Medicine, packsTyped bool) {
	course, b := quote.CoursePieces(m, &l.Dosage), LineBalance{PrescriptionLine: *l, Entry: *m}
	if course == 0 || course >= PackedPieces(l) || !m.Splittable() {
		return
	}
	fromBulk := !packsTyped && l.Packs == 1 && m.Pack >= bulkPack && l.Days <= UsualDays
	if GivenByStaff(l) || b.StatutoryLimit() < PackedPieces(l) || fromBulk {
		l.Pieces = course
	}
}

// ComputedLine has the quantity that a dosage gives when none is typed.
func ComputedLine(m *chart.Medicine, d chart.Dosage) chart.PrescriptionLine {
	l := NewLine(m, d)
	l.Packs, _ = PacksFor(m, &d)
	SplitPack(&l, m, false)
	return l
}

// PackedPieces is the pieces in a line's packs.
func PackedPieces(l *chart.PrescriptionLine) int { return l.Packs * max(l.PerPack, 1) }

// ProductOf is a line's medicine at the price and pack size with which it was signed.
func ProductOf(l *chart.PrescriptionLine) *quote.Product {
	return &quote.Product{
		Code:    string(l.Medicine),
		Name:    l.Name,
		Herb:    l.Herb,
		Price:   l.Fen,
		PerKg:   l.PerKg,
		PerPack: l.PerPack,
		Piece:   l.Piece,
		Unit:    chart.PackUnitOf(l.PackUnit, l.Herb, l.PerPack, l.Piece),
	}
}

// OrderedLine is a line's quantity and price as they are signed.
func OrderedLine(l *chart.PrescriptionLine) billing.BillLine {
	return ProductOf(l).Line(0, cmp.Or(l.Pieces, PackedPieces(l)))
}

// QuantityWords is that quantity with its unit, in Chinese.
func QuantityWords(l *chart.PrescriptionLine) string {
	ordered := OrderedLine(l)
	return quote.Words(&ordered)
}

// SkinTestChoices are the values of Line.Test. The last is only read: a result is a record of its own.
var SkinTestChoices = []care.Coded{{TestBefore, "用药前做皮试"}, {TestSpared, "说明书写明不用做"}, {"negative", "皮试阴性"}}

// DayOf is the date in the county's time zone, as yyyy-mm-dd.
func DayOf(at time.Time) string { return at.In(care.Zone).Format(time.DateOnly) }

// NewLine is a line with what the medicine's entry says today.
func NewLine(m *chart.Medicine, d chart.Dosage) chart.PrescriptionLine {
	return chart.PrescriptionLine{
		Dosage:   d,
		Name:     m.Generic,
		Strength: m.Strength,
		Unit:     m.Unit,
		Fen:      m.Fen,
		PerPack:  m.Pack,
		PerKg:    m.PerKg,
		Piece:    m.Piece,
		PackUnit: m.PackUnit,
	}
}

// UsableMedicine refuses a medicine that is not in the catalogue, or was withdrawn.
func UsableMedicine(r protocol.Reader, id care.ID) (chart.Medicine, error) {
	m, found, err := chart.FindMedicine(r, id)
	if err == nil && (!found || !m.Usable(r.Now())) {
		err = protocol.Refuse("medicine-out", "这种药不在药品目录里，或已停用，请换一种").OnField("medicine")
	}
	return m, err
}

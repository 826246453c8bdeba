package rx

import (
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription/internal/quote"
)

// classIIDays is the supply of a class II psychotropic that needs no reason (处方管理办法, article 23).
const classIIDays = 7

// IsClassII reports whether a medicine is a class II psychotropic.
func IsClassII(m *chart.Medicine) bool { return m.Controlled().Special == "psychotropic-2" }

// StatutoryLimit is the most pieces of a line that may go out. The prescription check counts days, and a line is
// rounded up to whole packs, so a class II psychotropic is cut to its course if its packs last longer than a week.
func (b *LineBalance) StatutoryLimit() int {
	course, week := quote.CoursePieces(&b.Entry, &b.Dosage), b.Dosage
	if course == 0 || !IsClassII(&b.Entry) {
		return PackedPieces(&b.PrescriptionLine)
	}
	week.Days = classIIDays
	if PackedPieces(&b.PrescriptionLine) <= quote.CoursePieces(&b.Entry, &week) {
		return PackedPieces(&b.PrescriptionLine)
	}
	return min(b.Dispensable(course), PackedPieces(&b.PrescriptionLine))
}

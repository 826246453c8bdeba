package prescription

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sig"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/quote"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// quantityField is the order form's box 数量.
const quantityField = "quantity"

const maxTypedQuantity = 9999

// countedQuantity gives the line's quantity in a single unit: pieces if it splits a pack, and otherwise packs.
func countedQuantity(l *chart.PrescriptionLine, m *chart.Medicine) (n int, unit string) {
	if l.Pieces > 0 {
		return l.Pieces, m.Piece
	}
	return l.Packs, rx.PackUnit(m)
}

// typedQuantity is what the box has for a saved line. It is empty if the quantity is to follow a changed dose.
func typedQuantity(l *chart.PrescriptionLine, m *chart.Medicine) string {
	if l.Packs == 0 || followsDose(l, m) {
		return ""
	}
	n, unit := countedQuantity(l, m)
	return strconv.Itoa(n) + unit
}

// readQuantity reads 6片 or 1盒 as pieces. A bare number is in the unit that the box shows, which is that of the
// computed quantity.
func readQuantity(l *chart.PrescriptionLine, m *chart.Medicine, text string) (pieces int, _ error) {
	computed := rx.ComputedLine(m, l.Dosage)
	_, unit := countedQuantity(&computed, m)
	n, named := sig.Quantity(text)
	if n < 1 || n > maxTypedQuantity || n != math.Trunc(n) {
		return 0, protocol.Refuse("quantity-wrong", "%s：数量请写正整数，可以带单位，例如 2%s", l.Name, unit).OnField(quantityField)
	}
	switch unit = cmp.Or(named, unit); {
	case unit == m.Piece: // a 包 may hold several 袋
		return int(n), nil
	case sig.SameUnit(unit, rx.PackUnit(m)):
		return int(n) * max(m.Pack, 1), nil
	case sig.SameUnit(unit, m.Piece):
		return int(n), nil
	}
	units := strings.Join(slices.Compact([]string{rx.PackUnit(m), m.Piece}), " / ")
	return 0, protocol.Refuse("quantity-wrong", "%s：数量的单位不对，这种药按 %s 计", l.Name, units).OnField(quantityField)
}

// setQuantity gives the line exactly the typed quantity, or says why it cannot be signed.
func setQuantity(l *chart.PrescriptionLine, m *chart.Medicine, text string) error {
	pieces, err := readQuantity(l, m, text)
	if err != nil {
		return err
	}
	l.Packs = rx.DivideUp(pieces, m.Pack)
	splits := pieces < rx.PackedPieces(l)
	if splits && !m.Splittable() {
		return protocol.Refuse("quantity-whole", "%s不能拆零，请按整包装开", l.Name).OnField(quantityField)
	}
	if splits {
		l.Pieces = pieces
	}
	if exceedsCourse(l, m) {
		return tooMuch(l, m).OnField(quantityField)
	}
	return nil
}

// exceedsCourse allows the rest of the last pack, except where SplitPack would cut that off.
func exceedsCourse(l *chart.PrescriptionLine, m *chart.Medicine) bool {
	needs, known := rx.PacksFor(m, &l.Dosage)
	if !known {
		return false
	}
	b, cut := rx.LineBalance{PrescriptionLine: *l, Entry: *m}, *l
	if l.Pieces == 0 {
		rx.SplitPack(&cut, m, true)
	}
	return l.Packs > needs || cut.Pieces != l.Pieces || cmp.Or(l.Pieces, rx.PackedPieces(l)) > b.StatutoryLimit()
}

func tooMuch(l *chart.PrescriptionLine, m *chart.Medicine) *protocol.Refusal {
	computed := rx.ComputedLine(m, l.Dosage)
	n, unit := countedQuantity(&computed, m)
	course := quote.CoursePieces(m, &l.Dosage)
	couldSplit := computed.Pieces == 0 && m.Splittable() && course < rx.PackedPieces(&computed)
	if couldSplit {
		return protocol.Refuse("quantity-many", "%s：%d %s就够了。拆零请带上单位，例如 %d%s", l.Name, n, unit, course, m.Piece)
	}
	return protocol.Refuse("quantity-many", "%s：%d %s就够了", l.Name, n, unit)
}

// addShortQuantities remarks on each line whose quantity runs out before its course ends. The doctor may mean that.
func (p *orderPreview) addShortQuantities(r protocol.Reader, lines []chart.PrescriptionLine) error {
	for _, l := range lines {
		m, _, err := chart.FindMedicine(r, l.Medicine)
		if err != nil {
			return err
		}
		if course := quote.CoursePieces(&m, &l.Dosage); !l.AsNeeded && cmp.Or(l.Pieces, rx.PackedPieces(&l)) < course {
			args := []any{l.Days, course, l.Piece}
			p.Alerts = append(p.Alerts, rx.Said{Kind: screen.Warn, Words: "数量不够用 %d 天，需要 %d %s", Args: args, With: l.Name})
		}
	}
	return nil
}

// followsDose reports whether the line has the quantity that its dosage gives when no number of packs is typed.
func followsDose(l *chart.PrescriptionLine, m *chart.Medicine) bool {
	computed := rx.ComputedLine(m, l.Dosage)
	unsplitVials := l.Pieces == 0 && rx.GivenByStaff(l) // a stored line can have whole packs of vials
	return computed.Packs == l.Packs && (computed.Pieces == l.Pieces || unsplitVials)
}

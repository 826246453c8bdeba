package chart

import "slices"

const box = "盒"

// containers hold a liquid, a powder or loose tablets. One can be a pack itself, or a piece in a box.
var containers = []string{"瓶", "袋", "支", "包", "管", "罐"}

// PackUnits are the values of Medicine.PackUnit.
func PackUnits() []string { return append([]string{box}, containers...) }

// IsContainer reports whether a unit is a bottle, bag, vial or the like. A box is none.
func IsContainer(unit string) bool { return slices.Contains(containers, unit) }

// PackUnitOf is what the packs of a catalogue entry, prescription line or lot are counted in. Where no unit is stored,
// a single container goes by its own name, and anything else is a box.
func PackUnitOf(stored string, herb bool, perPack int, piece string) string {
	switch {
	case herb:
		return "克"
	case stored != "":
		return stored
	case perPack == 1 && IsContainer(piece):
		return piece
	}
	return box
}

// PackedIn is what the medicine's packs are counted in.
func (m *Medicine) PackedIn() string { return PackUnitOf(m.PackUnit, m.Herb(), m.Pack, m.Piece) }

// UnitCount is a number of packs or pieces. Unit is in Chinese, which a page translates.
type UnitCount struct {
	Count int
	Unit  string
}

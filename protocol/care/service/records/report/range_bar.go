package report

import (
	"xiangyi/protocol/care/screen/rangebar"
	"xiangyi/protocol/clinical"
)

// Bar places the value in its range. It is nil unless the value is an exact number and the range has two limits that
// hold for everybody.
func (l Line) Bar() *rangebar.Bar {
	value, isNumber := clinical.ParseQuantity(l.Value, "")
	if !isNumber || value.Comparator != clinical.Exactly {
		return nil
	}
	low, high, ok := clinical.LabInterval(l.Range, clinical.Patient{})
	if !ok {
		return nil
	}
	return rangebar.New(value.Value, low, high, l.Mark)
}

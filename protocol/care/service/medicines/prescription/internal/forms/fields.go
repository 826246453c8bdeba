package forms

import (
	"cmp"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// ListPage is a list of prescriptions.
type ListPage struct {
	Back  string
	Table screen.Table
}

// Frame leads back to the person, if it is about one.
func (p ListPage) Frame(c *screen.Chrome) { c.Back = p.Back }

// CounterFields gives a page the fields that the counter's templates need.
type CounterFields struct{}

// ScanField takes traceability codes.
func (CounterFields) ScanField() screen.Field {
	return screen.Field{Name: "codes", Label: "扫追溯码", Type: "textarea", Optional: true}
}

// WhyField takes the reason for giving less than was prescribed.
func (CounterFields) WhyField() screen.Field {
	return screen.Field{Name: "why", Label: "少发的原因", Hint: "比处方少发时要写", MaxLength: 100, Optional: true}
}

// StaffName falls back on the ID of an account that this site lacks.
func StaffName(r protocol.Reader, id care.ID) (string, error) {
	s, err := care.ReadOrNone(r, care.StaffKind, id)
	return cmp.Or(s.Name, string(id)), err
}

// PatientName is empty for a patient whom this site lacks.
func PatientName(r protocol.Reader, id care.ID) (string, error) {
	p, err := care.ReadOrNone(r, care.ResidentKind, id)
	return p.Name, err
}

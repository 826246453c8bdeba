// Package bedside connects the treatments and bedside tests of a visit to the services that assess or list them.
package bedside

import (
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
)

// Glucose is a capillary glucose as it is typed.
type Glucose struct {
	Sugar    protocol.Decimal `json:"sugar,omitempty"`                       // mmol/L
	OffScale string           `json:"offScale,omitempty" form:"words=sugar"` // HI or LO, in place of Sugar
	Meal     string           `json:"meal,omitempty"`
}

// Glucometer is the contribution of the service that stores and assesses vital signs.
type Glucometer struct {
	care.Contribution // nil; it only marks the type

	Fields func() []screen.Field // of a Glucose
	File   func(d *care.Deed, reading, person care.ID, g Glucose) error
	Void   func(d *care.Deed, reading care.ID, reason string) error
	// Read gives the value and its assessment. The text is empty if the reading is void or has no glucose.
	Read func(r protocol.Reader, reading care.ID) (screen.Cell, error)
	// Latest gives a patient's last usable glucose, however it was measured, or nil.
	Latest func(r protocol.Reader, person care.ID) (*chart.Item, error)
}

// LatestGlucose is Glucometer.Latest of the roster. The caller checks consent.
func LatestGlucose(l *care.Look, person care.ID) (*chart.Item, error) {
	meters := care.Contributions[Glucometer](l.Roster())
	if len(meters) == 0 {
		return nil, nil
	}
	item, err := meters[0].Latest(l, person)
	if errors.Is(err, protocol.ErrNoIndex) { // it is being built, and the visit can be written meanwhile
		return nil, nil
	}
	return item, err
}

// Orders is the contribution that words a visit's orders: brief has names and counts, and full also the results.
type Orders struct {
	care.Contribution // nil; it only marks the type

	Text func(l *care.Look, note care.ID) (brief, full string, err error)
	// Given words what was prescribed, given and done at a visit, without protected prescriptions.
	Given func(l *care.Look, person, note care.ID) (Given, error)
}

// Given is the treatment of one visit. Each text is empty if there was none.
type Given struct {
	Medicines  string // with usage, skin tests, hand-out and doses
	Ordered    string // Medicines, and the lines that do not stand; one that has not gone out says how far it has come
	Names      string // of those that were handed out or injected
	Procedures string // that were performed
	Results    string // of the tests that have no report
}

// GivenAt is Orders.Given of the roster. It is empty for a viewer who may read the note, but not its orders.
func GivenAt(l *care.Look, person, note care.ID) (Given, error) {
	orders := care.Contributions[Orders](l.Roster())
	if len(orders) == 0 {
		return Given{}, nil
	}
	given, err := orders[0].Given(l, person, note)
	if _, refused := protocol.AsRefusal(err); refused {
		return Given{}, nil
	}
	return given, err
}

// Text is Orders.Text of the roster. Both texts are empty for a visit without orders.
func Text(l *care.Look, note care.ID) (brief, full string, err error) {
	if all := care.Contributions[Orders](l.Roster()); len(all) > 0 {
		return all[0].Text(l, note)
	}
	return "", "", nil
}

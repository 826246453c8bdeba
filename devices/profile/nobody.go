package profile

import (
	"errors"
	"fmt"
	"math/big"
	"slices"

	"xiangyi/devices"
)

// maxNobodyCelsius leaves room below the alarm limit for hypothermia, 35 °C.
const maxNobodyCelsius = 33

// Nobody reports whether a value is what the model shows while nobody is there. A value in an unknown unit is not.
func (p *Profile) Nobody(r devices.Reading) bool {
	at := slices.IndexFunc(p.Measures, func(m Measure) bool { return m.Code == r.Code })
	if at < 0 {
		return false
	}
	m := p.Measures[at]
	below, above := m.NobodyBelow.Rat(), m.NobodyAbove.Rat()
	if r.Value == "" && r.Comparator == "<" { // LO is below the display range
		return below != nil && m.Least.Rat().Cmp(below) <= 0
	}
	r = devices.Kept(r)
	v := r.Value.Rat()
	if v == nil || r.Unit != devices.Terms[r.Code].Unit {
		return false
	}
	return below != nil && v.Cmp(below) < 0 || above != nil && v.Cmp(above) > 0
}

func (m *Measure) checkNobody() error {
	if above := m.NobodyAbove.Rat(); above != nil && above.Cmp(m.Most.Rat()) < 0 {
		return errors.New("nobodyAbove must not be below most")
	}
	below := m.NobodyBelow.Rat()
	switch {
	case below == nil:
	case below.Cmp(m.Most.Rat()) >= 0:
		return errors.New("nobodyBelow must be below most")
	case m.Code == devices.BodyTemperature && below.Cmp(big.NewRat(maxNobodyCelsius, 1)) > 0:
		return fmt.Errorf("a nobodyBelow over %d Cel would hide hypothermia", maxNobodyCelsius)
	}
	return nil
}

package staffhome

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/reception"
)

// receptionBar is what a station's home page offers above its patients.
type receptionBar struct {
	reception.Desk
	Doctor bool
}

// Reception is for the template.
func (p *Page) Reception() receptionBar { return p.reception }

// addReception lists the day's patients for a doctor, and for the rest of a team.
func (p *Page) addReception(l *care.Look, list chart.DayPatients) error {
	p.reception.Doctor = l.Actor.Role == care.Doctor
	_, err := l.Section(func() (err error) { // addPatients reports damage
		p.reception.Desk, err = reception.DeskOf(l)
		return err
	})
	if err != nil {
		return err
	}
	if p.reception.Doctor || p.reception.Team {
		return p.addPatients(l, list)
	}
	return nil
}

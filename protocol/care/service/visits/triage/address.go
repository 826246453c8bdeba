package triage

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
)

var addressView = care.Show(care.View{
	Name:     "triage.address",
	Roles:    care.Roles(care.Visitor, care.Resident),
	Errand:   care.ErrandAny,
	Purpose:  care.ForCare,
	Personal: true,
}, emergencyDetails)

// emergencyDetails is the address, with the way to say who is ill.
func emergencyDetails(l *care.Look, _ struct{}) (screen.Address, error) {
	out, err := address(l)
	if err != nil {
		return out, err
	}
	out.WhoIsIll, err = patientQuestion(l)
	return out, err
}

// address is what a caller reads out to 120: the station's at a kiosk, and the registered home on a phone.
func address(l *care.Look) (screen.Address, error) {
	if l.Site() != protocol.County {
		places, err := screening.PlacesToday(l, "")
		if err != nil {
			return screen.Address{}, err
		}
		if len(places) == 0 || places[0].Site != l.Site() {
			return screen.Address{}, nil
		}
		return screen.Address{Name: places[0].Name, Street: places[0].Address, Phone: places[0].Phone}, nil
	}
	if l.Actor.Role != care.Resident {
		return screen.Address{}, nil
	}
	p, err := care.ReadOrNone(l, care.ResidentKind, care.Self(l.Actor))
	l.Saw(care.Self(l.Actor), 1)
	return screen.Address{Street: p.Address, Home: true}, err
}

package screening

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/triage"
)

var errandPaths = map[triage.Errand]string{
	triage.ErrandRenewal: "/consult/renewal",
	triage.ErrandBooking: "/appointment",
	triage.ErrandReport:  "/report",
	triage.ErrandPayment: "/payment",
}

// ErrandButton leads to the service that a text asks for. It is nil if there is none, or the county has closed it.
func ErrandButton(l *care.Look, errand triage.Errand) (*screen.Button, error) {
	for _, s := range l.Roster() {
		for _, p := range s.Pages {
			if p.Path != errandPaths[errand] || p.Entry == nil || !p.Channels.Has(care.Kiosk) {
				continue
			}
			button := &screen.Button{Label: p.Entry.Label, Icon: p.Entry.Icon, Href: p.Path, Look: screen.Primary}
			if p.Entry.Item == "" {
				return button, nil
			}
			open, err := care.ItemOpen(l, p.Entry.Item)
			if err != nil {
				return nil, err
			}
			if open {
				return button, nil
			}
		}
	}
	return nil, nil
}

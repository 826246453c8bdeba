package visit

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// needRegisteredName refuses before the doctor has typed a visit that could not be saved, and leads to registration.
func needRegisteredName(l *care.Look, person care.ID) error {
	err := care.NeedRegisteredName(l, person)
	if no, refused := protocol.AsRefusal(err); refused {
		return no.Offer("/identity/register")
	}
	return err
}

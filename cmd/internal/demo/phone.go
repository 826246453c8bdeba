package demo

import (
	"fmt"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/identity"
)

// PhoneUser is a fictional resident whose number is registered from the start, so that the phone channel can be tried
// without a visit to the kiosk.
func PhoneUser() identity.Registration {
	return identity.Registration{Name: "孙体验", Phone: "13800000088", Listed: true,
		Type: care.DocumentCard, Number: Checked("99010119850618188")}
}

// PhoneResident registers PhoneUser at the last of the sites.
func PhoneResident(sites []protocol.Site) []care.Request {
	in := PhoneUser()
	if len(sites) > 0 {
		in.Home = sites[len(sites)-1]
	}
	input, err := protocol.Encode(in)
	if err != nil {
		panic(fmt.Sprintf("demo: phone resident: %v", err)) // a constant of this file is wrong
	}
	doctor := care.Actor{ID: "v12", Role: care.Doctor, Method: care.ByPassword, Assurance: 2}
	return []care.Request{{Actor: doctor, Name: "identity.register", Input: input, Key: "demo:phone-resident"}}
}

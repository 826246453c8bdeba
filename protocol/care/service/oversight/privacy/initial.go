package privacy

import (
	"fmt"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Agreed is a partner that a county begins with: registered and assessed by one person, approved by another.
func Agreed(in NewUse, risk, measures string, supervisor, security care.ID) []care.Request {
	return []care.Request{
		beginning("privacy.register", in.To, protocol.Actor{ID: supervisor, Role: care.Supervisor, Method: care.ByPassword}, &in),
		beginning("privacy.assess", in.To, protocol.Actor{ID: supervisor, Role: care.Supervisor, Method: care.ByPassword}, &Assessment{Use: in.To, Risk: risk, Measures: measures}),
		beginning("privacy.admit", in.To, protocol.Actor{ID: security, Role: care.Security, Method: care.ByPassword, Assurance: 2}, &Named{in.To}),
	}
}

func beginning(name protocol.ActionName, partner care.ID, who protocol.Actor, in any) care.Request {
	raw, err := protocol.Encode(in)
	if err != nil {
		panic(fmt.Sprintf("%s of %s: %v", name, partner, err)) // inputs are our own structs
	}
	return care.Request{Actor: who, Name: name, Input: raw, Key: "begin:" + string(name) + ":" + string(partner)}
}

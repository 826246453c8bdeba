package demo

import (
	"xiangyi/cmd/internal/democlock"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/oversight/privacy"
	"xiangyi/protocol/care/service/oversight/subscribers"
)

// FHIRClientID is the client_id of the demonstration's regulator.
const FHIRClientID = "demo"

// FHIRClient registers that regulator and its agreement. It sees prescribers, and so not the prescribed drugs.
func FHIRClient(keys, endpoint string) []care.Request {
	in := subscribers.Registration{Name: FHIRClientID, Title: "示例省监管平台", Why: "互联网诊疗监管", Keys: keys, Endpoints: endpoint}
	for _, g := range subscribers.Grants {
		if g.Name != subscribers.GrantDrugs && g.Name != subscribers.GrantMedicinesInUse {
			in.Reads = append(in.Reads, g.Name)
		}
	}
	raw, err := protocol.Encode(in)
	if err != nil {
		panic(err) // a struct of strings
	}
	officer := protocol.Actor{ID: "e01", Role: care.Security, Method: care.ByPassword, Assurance: 2}
	return append([]care.Request{{Actor: officer, Name: "subscribers.fhir-register", Input: raw, Key: "demo:fhir"}},
		agreements(democlock.Now(), privacy.NewUse{
			To: subscribers.ClientPartner(in.Name), Title: in.Title, Data: "脱敏后的诊疗记录", Why: in.Why,
			Ground: care.ByDuty, Contract: "示例协议-监管",
		})...)
}

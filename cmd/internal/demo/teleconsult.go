package demo

import (
	"fmt"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/visits/consult"
)

// teleconsultations opens the service and files both villages' agreements with the county hospital.
func teleconsultations() (out []care.Request) {
	add := func(who protocol.Actor, name protocol.ActionName, in any) {
		raw, err := protocol.Encode(in)
		if err != nil {
			panic(err) // a constant of this file is wrong
		}
		out = append(out, care.Request{Actor: who, Name: name, Input: raw, Key: fmt.Sprintf("demo:teleconsult:%d", len(out))})
	}
	supervisor := protocol.Actor{ID: "q01", Role: care.Supervisor, Method: care.ByPassword}
	item := catalogue.Named{ID: care.ID(consultation.Teleconsult)}
	add(protocol.Actor{ID: "o01", Role: care.Operator, Method: care.ByPassword}, "catalogue.submit", item)
	add(supervisor, "catalogue.online", item)
	for _, station := range []care.ID{"v01", "v02"} {
		add(supervisor, "consult.file-agreement", consult.AgreementTerms{
			Station: station, Hospital: "c1", Number: "示例协议-" + string(station), From: "2024-01-01", Until: "2099-12-31",
		})
	}
	return out
}

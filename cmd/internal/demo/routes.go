package demo

import (
	"fmt"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/visits/triage"
)

// routes enters the directions within the hospital, and puts triage online.
func routes() (out []care.Request) {
	scheduler := care.Actor{ID: "setup", Role: care.Scheduler, Method: care.ByItself}
	for _, in := range triage.SampleRoutes() {
		input, err := protocol.Encode(in)
		if err != nil {
			panic(fmt.Sprintf("demo: route: %v", err)) // the samples are constants
		}
		key := "demo:route-" + string(in.Stage)
		out = append(out, care.Request{Actor: scheduler, Name: "triage.set-route", Input: input, Key: key})
	}
	step := func(name protocol.ActionName, who care.ID, role care.Role) care.Request {
		return care.Request{
			Actor: care.Actor{ID: who, Role: role, Method: care.ByPassword},
			Name:  name,
			Input: []byte(`{"id":"` + triage.Item + `"}`),
			Key:   "demo:triage:" + string(name),
		}
	}
	return append(out, step("catalogue.submit", "o01", care.Operator), step("catalogue.online", "q01", care.Supervisor))
}

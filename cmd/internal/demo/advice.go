package demo

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/education/advice"
)

// healthAdvice opens the service. Its starter articles stay marked as not reviewed.
func healthAdvice() []care.Request {
	step := func(id care.ID, role care.Role, name protocol.ActionName) care.Request {
		return care.Request{
			Actor: protocol.Actor{ID: id, Role: role, Method: care.ByPassword},
			Name:  name, Input: []byte(`{"id":"` + advice.Item + `"}`), Key: "demo:" + string(name) + ":" + advice.Item,
		}
	}
	return []care.Request{step("o01", care.Operator, "catalogue.submit"), step("q01", care.Supervisor, "catalogue.online")}
}

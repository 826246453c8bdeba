package demo

import (
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/visits/order"
)

// orders puts self-ordered tests and check-ups online, with the offerings whose responsible doctor is enrolled.
func orders(enrolled []Person) (out []care.Request) {
	add := func(who care.Actor, name protocol.ActionName, key string, in any) {
		raw, err := protocol.Encode(in)
		if err != nil {
			panic(err) // the samples are constants
		}
		out = append(out, care.Request{Actor: who, Name: name, Input: raw, Key: fmt.Sprintf("demo:%s:%s", name, key)})
	}
	operator := care.Actor{ID: "o01", Role: care.Operator, Method: care.ByPassword}
	supervisor := care.Actor{ID: "q01", Role: care.Supervisor, Method: care.ByPassword}
	for _, o := range order.SampleOfferings() {
		if slices.ContainsFunc(enrolled, func(p Person) bool { return p.ID == o.Doctor }) {
			add(supervisor, "order.set-offering", o.Code, o)
		}
	}
	for _, s := range order.SampleSchedules() {
		add(supervisor, "order.set-schedule", string(s.Org)+string(s.Category), s)
	}
	for _, item := range []string{order.TestItem, order.CheckupItem} {
		add(operator, "catalogue.submit", item, catalogue.Named{ID: care.ID(item)})
		add(supervisor, "catalogue.online", item, catalogue.Named{ID: care.ID(item)})
	}
	return out
}

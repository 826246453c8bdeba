package demo

import (
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/people/licensing"
)

// onlineDoctors have their hospital's approval for online care. The others are absent from the doctor list.
var onlineDoctors = []care.ID{"d01", "d02", "d04", "d05"}

// consultations opens questions and report interpretation. The township centre publishes no price, so it is free.
func consultations(staff []Person) (out []care.Request) {
	add := func(who protocol.Actor, name protocol.ActionName, key any, in any) {
		raw, err := protocol.Encode(in)
		if err != nil {
			panic(err) // a constant of this file is wrong
		}
		out = append(out, care.Request{Actor: who, Name: name, Input: raw, Key: fmt.Sprintf("demo:%s:%s", name, key)})
	}
	operator := protocol.Actor{ID: "o01", Role: care.Operator, Method: care.ByPassword}
	supervisor := protocol.Actor{ID: "q01", Role: care.Supervisor, Method: care.ByPassword}
	for _, t := range []consultation.Type{consultation.Question, consultation.Interpretation} {
		add(operator, "catalogue.submit", t, catalogue.Named{ID: care.ID(t)})
		add(supervisor, "catalogue.online", t, catalogue.Named{ID: care.ID(t)})
	}
	for _, p := range []catalogue.PriceInput{
		{Code: "online-question", Name: "图文问诊服务费", Price: "8"},
		{Code: "interpret", Name: "报告解读服务费", Price: "6"},
	} {
		p.Organisation, p.Unit, p.Basis = "c1", "次", "示例收费文件"
		add(operator, "catalogue.price", p.Code, p)
	}
	for _, p := range staff {
		if slices.Contains(onlineDoctors, p.ID) {
			add(care.Machine("setup"), "dossier.add", "online-"+p.ID, licensing.Entry{
				Holder: licensing.Holder{Of: "staff", ID: p.ID}, Sort: care.Online,
				Number: "示例授权-" + string(p.ID), Organisation: p.Organisation, From: "2024-01-01",
			})
		}
	}
	return out
}

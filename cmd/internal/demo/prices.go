package demo

import (
	"fmt"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/catalogue"
)

// prices are what the demonstration's hospitals and stations charge. The amounts are made up.
func prices() (out []care.Request) {
	for n, p := range []catalogue.PriceInput{
		{Organisation: "c1", Code: "SL-01", Name: "普通门诊诊查费", Unit: "次", Price: "10", Basis: "示例收费文件", Visit: "all"},
		{Organisation: "c1", Code: "SL-03", Name: "副主任医师门诊诊查费", Unit: "次", Price: "20", Basis: "示例收费文件", Visit: "232"},
		{Organisation: "c1", Code: "SL-02", Name: "血常规", Unit: "次", Price: "18.50", Basis: "示例收费文件"},
		{Organisation: "c2", Code: "SL-01", Name: "普通门诊诊查费", Unit: "次", Price: "5", Basis: "示例收费文件", Visit: "all"},
	} {
		in, err := protocol.Encode(p)
		if err != nil {
			panic(err) // a constant of this file is wrong
		}
		out = append(out, care.Request{Actor: protocol.Actor{ID: "o01", Role: care.Operator, Method: care.ByPassword}, Name: "catalogue.price", Input: in, Key: fmt.Sprintf("demo:price-%d", n)})
	}
	return append(out, stationPriceLists()...)
}

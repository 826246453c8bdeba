package sample

import (
	"fmt"
	"slices"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/visits/payment"
)

// treatmentFees complete the seeded price lists, which have intramuscular injection, infusion, skin test and dressing.
// The amounts are invented.
var treatmentFees = []catalogue.PriceInput{
	{Code: "zs-ih", Name: "皮下注射", Unit: "次", Price: "1.80", Type: "subcutaneous"},
	{Code: "zs-jt", Name: "静脉注射", Unit: "次", Price: "3.60", Type: "push"},
	{Code: "wh", Name: "雾化吸入", Unit: "次", Price: "7.50", Type: "treatment"},
	{Code: "xy", Name: "吸氧", Unit: "小时", Price: "3.20", Type: "treatment"},
	{Code: "qcfh", Name: "清创缝合（小）", Unit: "次", Price: "42", Type: "treatment"},
	{Code: "cx", Name: "拆线", Unit: "次", Price: "9.50", Type: "treatment"},
	{Code: "xt", Name: "快速血糖测定", Unit: "次", Price: "4.30", Type: "glucose"},
	{Code: "zc", Name: "普通针刺", Unit: "次", Price: "16.50", Type: "treatment"},
	{Code: "aj", Name: "艾灸", Unit: "次", Price: "13", Type: "treatment"},
	{Code: "bg", Name: "拔罐", Unit: "次", Price: "9", Type: "treatment"},
}

// countyFee is on the county's price list, which applies at every village station. Like an imported item, it states no type.
var countyFee = catalogue.PriceInput{Organisation: billing.CountyList, Code: "exyd", Name: "耳穴压豆", Unit: "次", Price: "8"}

// publishTreatmentFees gives every station those fees, with invented insurance codes.
func (h *history) publishTreatmentFees() {
	var codes []payment.Mapping
	var stations []care.ID
	for _, s := range h.stations {
		stations = append(stations, care.ID(s.name))
	}
	for i, fee := range append(slices.Clone(treatmentFees), countyFee) {
		lists := stations
		if fee.Organisation != "" {
			lists = []care.ID{fee.Organisation}
		}
		for _, list := range lists {
			fee.Organisation, fee.Basis = list, "示例收费文件"
			h.do(h.county.site, staff("operator"), "catalogue.price", fee)
		}
		codes = append(codes, payment.Mapping{
			Type: payment.CodeService, Own: fee.Code, Code: fmt.Sprintf("98%013d-%s", i+1, fee.Code),
		})
	}
	h.mapInsuranceCodes(codes)
}

package demo

import (
	"fmt"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/oversight/privacy"
)

// sampleStock has a batch near its expiry and a nearly empty shelf. Other medicines' stock is unknown.
var sampleStock = []struct {
	place, medicine care.ID
	batch           string
	days, packs     int
}{
	{"v01", "amlodipine-5", "B2501", 60, 2},
	{"v01", "amlodipine-5", "B2601", 540, 20},
	{"v01", "valsartan-80", "B2601", 400, 1},
	{"v01", "loratadine-10", "B2601", 300, 12},
	{"v02", "amlodipine-5", "B2601", 540, 1},
	{"c1", "amlodipine-5", "B2601", 540, 300},
	{"c1", "valsartan-80", "B2601", 400, 200},
}

// pharmacies opens renewals, with prices, stock a courier and the policy for later review.
func pharmacies(now time.Time) []care.Request {
	courier := prescription.CourierEntry{Place: "c1", Name: "示例邮政", Open: true}
	out := agreements(now, privacy.NewUse{
		To: courier.ID(), Title: courier.Name, Data: "收件人姓名、地址、电话", Why: "本人申请送药上门",
		Ground: care.ByContract, Contract: "示例合同-配送",
	})
	add := func(id care.ID, role care.Role, name protocol.ActionName, key, in any) {
		raw, err := protocol.Encode(in)
		if err != nil {
			panic(err) // a constant of this file is wrong
		}
		who := protocol.Actor{ID: id, Role: role, Method: care.ByPassword}
		out = append(out, care.Request{Actor: who, Name: name, Input: raw, Key: fmt.Sprintf("demo:%s:%v", name, key)})
	}
	item := catalogue.Named{ID: care.ID(consultation.Renewal)}
	add("o01", care.Operator, "catalogue.submit", item.ID, item)
	add("q01", care.Supervisor, "catalogue.online", item.ID, item)
	add("q01", care.Supervisor, "prescription.courier", courier.ID(), courier)
	add("q01", care.Supervisor, "prescription.offline-policy", "county", laterReview())
	for _, p := range []catalogue.PriceInput{
		{Code: "revisit", Name: "网上复诊诊查费", Price: "10"},
		{Code: "revisit-video", Name: "网上复诊诊查费（视频）", Price: "15"},
	} {
		p.Organisation, p.Unit, p.Basis = "c1", "次", "示例收费文件"
		add("o01", care.Operator, "catalogue.price", p.Code, p)
	}
	for i, s := range sampleStock {
		lot := medicationdispense.Lot{Batch: s.batch, Expires: now.AddDate(0, 0, s.days).Format(time.DateOnly), Packs: s.packs}
		add("y01", care.Pharmacist, "prescription.stock-in", i, prescription.StockIn{Place: s.place, Medicine: s.medicine, Lot: lot})
	}
	return append(out, scannedDelivery(now))
}

package demo

import (
	"xiangyi/cmd/internal/democlock"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/service/oversight/privacy"
	"xiangyi/protocol/care/service/visits/payment"
)

// payments puts the payment item online, and registers the providers that receive personal data.
func payments() []care.Request {
	step := func(name protocol.ActionName, who care.ID, role care.Role) care.Request {
		return care.Request{
			Actor: protocol.Actor{ID: who, Role: role, Method: care.ByPassword},
			Name:  name,
			Input: []byte(`{"id":"` + billing.PaymentItem + `"}`),
			Key:   "demo:payment:" + string(name),
		}
	}
	insurer := privacy.NewUse{
		To: payment.Insurer, Title: "示例医保中心", Data: "姓名、证件号、诊断和费用明细",
		Why: "本人选择医保结算", Ground: care.ByContract, Contract: "示例协议-医保",
	}
	lender := privacy.NewUse{
		To: payment.Lender, Title: "示例农商银行", Data: "姓名和证件号",
		Why: "本人申请信用就医", Ground: care.ByContract, Contract: "示例协议-信用就医",
	}
	return append(append(agreements(democlock.Now(), insurer, lender), insuranceCodes(democlock.Now())...),
		step("catalogue.submit", "o01", care.Operator), step("catalogue.online", "q01", care.Supervisor))
}

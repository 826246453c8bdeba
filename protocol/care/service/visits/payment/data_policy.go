package payment

import (
	_ "embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
)

//go:embed fields.txt
var fieldTable string

//go:embed names.json
var nameTable []byte

//go:embed access.txt
var accessTable string

func init() {
	care.Register(care.Policy{
		Service:     "payment",
		Access:      accessTable,
		Fields:      fieldTable,
		Names:       nameTable,
		Labels:      kindLabels,
		Protections: protections,
		Exceptions:  accessExceptions,
		Undelegated: []string{billing.OrderPath("")}, // see addressee
	})
}

var kindLabels = map[protocol.Kind]care.KindLabel{
	billing.KindPayment: {Name: "缴费", News: "您有新的缴费消息"},
	billing.KindRefund:  {Name: "退款||upload", News: "您有新的退款消息"},
	"pay-print":         {Name: "缴费凭证"},
}

var protections = map[protocol.Kind]care.Protection{
	"pay-order": {Addressed: true, Cashiers: true},
	billing.KindEstimate: {
		Source:  care.Source{Kind: chart.KindPrescription, Field: "prescription"},
		Except:  []string{"lines[].code"},
		Removed: []string{"lines[].lots", "lines[].codes"},
	},
}

var accessExceptions = []care.Exception{
	// Whoever takes money sees the bill, whose lines come from what was ordered.
	{
		Name:   "payment",
		Waives: care.WaiveConsent | care.WaiveRelationship,
		Roles:  []care.Role{care.Finance, care.Pharmacist, care.Cashier},
		For: []protocol.ActionName{
			"payment.confirm-insurance", "payment.self-pay", "payment.order", "payment.orders", "payment.start",
			"payment.cash", "payment.return-cash", "payment.close-till", "payment.till", "payment.refund",
			"payment.resolve", "payment.difference", "payment.differences", "payment.debts", "payment.tender",
			"payment.await-insurance", "payment.person", ActPrint, BrowserFile,
		},
	},
	{
		Name:   "payment",
		Waives: care.WaiveConsent,
		Roles:  []care.Role{care.Doctor},
		For: []protocol.ActionName{
			"payment.confirm-insurance", "payment.await-insurance", "payment.self-pay", "payment.order",
			"payment.person", "payment.start", "payment.print", "payment.cash", "payment.return-cash",
			"payment.debts", "payment.tender", BrowserFile,
		},
	},
	{
		Name:   "payment",
		Waives: care.WaiveRelationship,
		Roles:  []care.Role{care.Doctor},
		Kinds:  []protocol.Kind{"payment", "refund", "pay-debt", care.KindResident},
		For:    []protocol.ActionName{"payment.till", "payment.close-till"},
	},
}

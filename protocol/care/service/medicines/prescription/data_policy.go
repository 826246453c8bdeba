package prescription

import (
	_ "embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/visitmove"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

//go:embed fields.txt
var fieldTable string

//go:embed names.json
var nameTable []byte

//go:embed access.txt
var accessTable string

func init() {
	care.Register(care.Policy{
		Service:     "prescription",
		Access:      accessTable,
		Fields:      fieldTable,
		Names:       nameTable,
		Labels:      kindLabels,
		Protections: protections,
		Exceptions:  accessExceptions,
	})
}

var kindLabels = map[protocol.Kind]care.KindLabel{
	"drug-review":  {Name: "处方||upload"},
	KindPrint:      {Name: "输液单", Slip: "瓶签"}, // other papers' jobs are about the prescription
	"drug-stop":    {Name: "处方作废||upload"},
	"prescription": {Name: "处方", Slip: "取药凭条", News: "您的处方有新消息"},
}

// How a record names the prescription whose protection it inherits.
var (
	byField  = care.Source{Kind: chart.KindPrescription, Field: "prescription"}
	bySameID = care.Source{Kind: chart.KindPrescription, SameID: true}
)

var protections = map[protocol.Kind]care.Protection{
	"prescription": {Document: true, Coded: []string{"diagnosis", "code"}, Except: []string{"lines[].medicine"}},
	"hand-out": {
		Source:  byField,
		Except:  []string{"lines[].medicine", "drawn[].medicine"},
		Removed: []string{"lines[].batch", "drawn"},
	},
	billing.KindSale: {
		Source:  byField,
		Except:  []string{"lines[].code"},
		Removed: []string{"lines[].lots", "lines[].codes"},
	},
	// Another village dispenses from the sheet alone, and cannot open the patient's records.
	"drug-choice": {Source: bySameID, Coded: []string{"sheet.diagnosis"}, Except: []string{
		"sheet.lines[].medicine", "sheet.lines[].name",
	}},
	chart.KindSkinTest:             {Source: byField, Except: []string{"medicine"}, ForSafety: true},
	"drug-dose":                    {Source: byField, Except: []string{"medicine"}},
	stock.KindRecallOutcome:        {Source: byField, Except: []string{"medicine"}},
	administration.KindPerformance: {Flag: "protected", Together: true},
	"drug-review":                  {Source: bySameID},
	"drug-stop":                    {Source: bySameID},
}

var accessExceptions = []care.Exception{
	// Returns and deliveries outlast the pharmacist's relationship, without which there is no opening.
	{
		Name:   "pharmacy",
		Waives: care.WaiveOpening,
		Roles:  []care.Role{care.Pharmacist},
		For:    []protocol.ActionName{"prescription.take-back", "prescription.return-sale", "prescription.track"},
	},

	// An allergy can always be recorded. Without consent the pages show only a test's form, and only a positive result is taken.
	{
		Name:   "allergy",
		Waives: care.WaiveConsent,
		For:    []protocol.ActionName{"prescription.treatment", "prescription.injections"},
	},
	{
		Name:   "allergy",
		Waives: care.WaiveConsent | care.WaiveOpening,
		For:    []protocol.ActionName{administration.ActSkinTest},
	},

	// An alarm reaches a doctor and is dealt with, whatever the patient agreed to.
	{
		Name:   "alarm",
		Waives: care.WaiveConsent | care.WaiveOpening,
		Roles:  []care.Role{care.Doctor, care.CountyDoctor},
		For:    []protocol.ActionName{"prescription.contacted"},
	},
	// The author may read what they wrote, as may whoever has to contact the patient about it. The view asks everybody
	// else for consent itself.
	{
		Name:   "author",
		Waives: care.WaiveConsent,
		Roles:  care.Clinicians,
		For:    []protocol.ActionName{"prescription.sheet"},
	},
	// Care that has begun can be ended or handed on after a withdrawal.
	{
		Name:   "ending",
		Waives: care.WaiveConsent,
		For:    []protocol.ActionName{"prescription.cancel", "prescription.take-back"},
	},
	// The author goes on with a prescription that became protected while they wrote it.
	{
		Name:   "draft",
		Waives: care.WaiveOpening,
		Kinds:  []protocol.Kind{"prescription", medicationrequest.KindReview},
		For:    []protocol.ActionName{"prescription.compose", "prescription.settle"},
	},
	// A pharmacist reviews every prescription, and whoever dispenses may hold the dispensing sheet alone.
	{
		Name:   "pharmacy",
		Waives: care.WaiveConsent | care.WaiveRelationship,
		Roles:  []care.Role{care.Pharmacist},
		For: []protocol.ActionName{
			"prescription.queue", "prescription.return", "prescription.counter", "prescription.back",
			"prescription.hand-out", "prescription.take-back", "prescription.shipments", "prescription.track",
			"prescription.sale", "prescription.sales", "prescription.return-sale", counter.ViewRequote,
		},
	},
	{
		Name:   "pharmacy",
		Waives: care.WaiveConsent,
		Roles:  []care.Role{care.Doctor},
		For: []protocol.ActionName{
			"prescription.counter", "prescription.back", "prescription.hand-out", "prescription.sale",
			"prescription.sales", "prescription.return-sale", counter.ViewRequote,
		},
	},
	// The pharmacist at the counter need not be the one who reviewed the prescription.
	{
		Name:   "pharmacy",
		Waives: care.WaiveRelationship,
		For:    []protocol.ActionName{"prescription.take-over"},
	},
	// A visit that was recorded without consent is charged too. Its medicines need the consent.
	{
		Name:   "payment",
		Waives: care.WaiveConsent,
		Kinds: []protocol.Kind{
			chart.KindVisitNote, billing.KindSale, billing.KindEstimate, administration.KindTreatmentPlan, administration.KindPerformance,
			visitmove.Kind,
		},
		For: []protocol.ActionName{"prescription.checkout", counter.ViewCharge},
	},
	// A cashier prices a visit from its orders, and reads neither a diagnosis nor a medicine's name there.
	{
		Name:   "payment",
		Waives: care.WaiveConsent | care.WaiveRelationship | care.WaiveOpening,
		Roles:  []care.Role{care.Cashier},
		For:    []protocol.ActionName{counter.ViewCharge, counter.ViewRequote, counter.ActCheckout},
	},
	// Finance refunds a sale by line, and reads no medicine's name.
	{
		Name:   "payment",
		Waives: care.WaiveConsent | care.WaiveRelationship | care.WaiveOpening,
		Roles:  []care.Role{care.Finance, care.Cashier},
		For:    []protocol.ActionName{"prescription.sale", rx.ActReturnSale},
	},
	// These read in order to warn or to count, and show nothing of what they read.
	{
		Name:   "safety-check",
		Waives: care.WaiveInChecks,
		For: []protocol.ActionName{
			"prescription.places", "prescription.options", "prescription.read", "prescription.sheet",
			"prescription.handover",
		},
	},
	// A pharmacy warns everybody to whom it gave a stopped batch, however long ago. The list names nobody whose
	// prescription is protected.
	{
		Name:   "recall",
		Waives: care.WaiveConsent | care.WaiveRelationship | care.WaiveInChecks,
		For:    []protocol.ActionName{stock.ViewRecall},
	},
	{
		Name:   "recall",
		Waives: care.WaiveConsent | care.WaiveRelationship | care.WaiveOpening,
		For:    []protocol.ActionName{stock.ActRecordRecall},
	},
	// Quality control is a legal duty.
	{
		Name:   "quality",
		Waives: care.WaiveConsent | care.WaiveRelationship,
		Kinds:  []protocol.Kind{"drug-appraisal", "prescription", "resident"},
		For: []protocol.ActionName{
			"prescription.appraisals", "prescription.appraise", "prescription.findings", "prescription.answer",
		},
	},
	// Whoever holds a printed report or prescription checks it by its code.
	{
		Name:   "verification",
		Waives: care.WaiveConsent | care.WaiveRelationship,
		Kinds: []protocol.Kind{
			"report", "report-code", "resident", "prescription", "drug-review", "drug-stop", "drug-offline",
			"hand-out",
		},
		For: []protocol.ActionName{"prescription.check"},
	},
}

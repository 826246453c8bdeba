package report

import (
	_ "embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

//go:embed fields.txt
var fieldTable string

//go:embed names.json
var nameTable []byte

//go:embed access.txt
var accessTable string

func init() {
	care.Register(care.Policy{
		Service:     "report",
		Access:      accessTable,
		Fields:      fieldTable,
		Names:       nameTable,
		Labels:      kindLabels,
		Protections: protections,
		Statements:  []care.StatementAdapter{adapter, heldAdapter},
		Exceptions:  accessExceptions,
	})
}

var kindLabels = map[protocol.Kind]care.KindLabel{
	"report": {Name: "检查检验报告", News: "您有新的报告消息"},
}

var protections = map[protocol.Kind]care.Protection{
	"report": {Document: true, Coded: []string{"title", "conclusion"}, Also: []string{
		"items[].code", "items[].name", "items[].value", "panels[].title", "panels[].attachments[].name",
	}},
	// Its page applies the rule for reports to the original text.
	"report-held": {Except: []string{
		"report.conclusion", "report.comment", "report.panels[].conclusion", "report.panels[].comment",
	}},
}

var accessExceptions = []care.Exception{
	// An alarm reaches a doctor and is dealt with, whatever the patient agreed to.
	{
		Name:   "alarm",
		Waives: care.WaiveConsent | care.WaiveOpening,
		Roles:  []care.Role{care.Doctor, care.CountyDoctor},
		For:    []protocol.ActionName{"report.handle"},
	},
	{
		Name:   "alarm",
		Waives: care.WaiveConsent,
		Kinds:  []protocol.Kind{"report-handled"},
		For:    []protocol.ActionName{"report.desk"},
	},
	{
		Name:   "alarm",
		Waives: care.WaiveConsent,
		Kinds:  []protocol.Kind{"report", "report-handled", "media"},
		For:    []protocol.ActionName{"report.staff"},
	},
	// A result is filed under its patient whatever they agreed to; reading it then follows the rule.
	{
		Name:   "incoming",
		Waives: care.WaiveConsent | care.WaiveRelationship | care.WaiveOpening,
		Kinds:  []protocol.Kind{"report-held", "task"},
		For: []protocol.ActionName{
			"report.desk", "report.held", "report.matching", "report.attach", "report.return",
		},
	},
	{
		Name:   "incoming",
		Waives: care.WaiveConsent | care.WaiveRelationship | care.WaiveOpening,
		For:    []protocol.ActionName{"report.attach"},
	},
	// Staff find a person before any relationship exists. Numbers are masked.
	{
		Name:   "directory",
		Waives: care.WaiveRelationship,
		Roles:  []care.Role{care.Doctor, care.CountyDoctor, care.Pharmacist},
		Kinds:  []protocol.Kind{"resident"},
		For:    []protocol.ActionName{"report.matching"},
	},
	// Quality control is a legal duty.
	{
		Name:   "quality",
		Waives: care.WaiveConsent | care.WaiveRelationship,
		Roles:  []care.Role{care.Supervisor},
		For:    []protocol.ActionName{"report.prints"},
	},
	// Whoever holds a printed report or prescription checks it by its code.
	{
		Name:   "verification",
		Waives: care.WaiveConsent | care.WaiveRelationship,
		Kinds: []protocol.Kind{
			"report", "report-code", "resident", "prescription", "drug-review", "drug-stop", "drug-offline",
			"hand-out",
		},
		For: []protocol.ActionName{"report.verify"},
	},
	// Returning a held version ends the dispute that it raised over another patient's report.
	{
		Name:   "dispute",
		Waives: care.WaiveConsent | care.WaiveRelationship | care.WaiveOpening,
		Kinds:  []protocol.Kind{"report"},
		For:    []protocol.ActionName{"report.return"},
	},
}

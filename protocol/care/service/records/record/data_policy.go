package record

import (
	_ "embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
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
		Service:     "record",
		Access:      accessTable,
		Fields:      fieldTable,
		Names:       nameTable,
		Labels:      kindLabels,
		Protections: protections,
		Statements:  []care.StatementAdapter{noteAdapter, resultAdapter, recheckAdapter},
		Exceptions:  accessExceptions,
	})
}

var kindLabels = map[protocol.Kind]care.KindLabel{
	"visit-note": {Name: "门诊病历"},
	KindPrint:    {Name: "看病记录"},
}

var protections = map[protocol.Kind]care.Protection{
	chart.KindVisitNote: {Document: true, Coded: []string{"diagnosis", "code"}},
	KindDraft:           {Flag: "protected"},
	"note-protection":   {Addressed: true},
}

var accessExceptions = []care.Exception{
	// The law has a doctor record what they did and found (医师法 24), and correct it.
	{
		Name:   "note",
		Waives: care.WaiveConsent,
		For:    []protocol.ActionName{"record.write", "record.correct", "record.answer"},
	},
	// The author may read and relabel what they wrote. Each of these asks everybody else for consent itself.
	{
		Name:   "author",
		Waives: care.WaiveConsent,
		Roles:  care.Clinicians,
		For:    []protocol.ActionName{"record.note", "record.protection", "record.protect", "record.release"},
	},
	// Notes that are held back from the hospital are listed by time and author. In the county a doctor sees their own.
	{
		Name:   "worklist",
		Waives: care.WaiveConsent | care.WaiveRelationship,
		Roles:  care.Clinicians,
		Kinds:  []protocol.Kind{"visit-note", "note-protection"},
		For:    []protocol.ActionName{"record.withheld"},
	},
	// Quality control is a legal duty: peer review of notes, and the supervisor's oversight.
	{
		Name:   "quality",
		Waives: care.WaiveConsent | care.WaiveRelationship,
		Kinds:  []protocol.Kind{"note-review", "visit-note", "resident"},
		For:    []protocol.ActionName{"record.judge", "record.findings", "record.answer"},
	},
	{
		Name:   "quality",
		Waives: care.WaiveConsent | care.WaiveRelationship,
		Roles:  []care.Role{care.Supervisor},
		For:    []protocol.ActionName{"record.quality", "record.withheld"},
	},
	// A wrong record must go even without consent. The view asks everybody but the author for it.
	{
		Name:   "withdrawal",
		Waives: care.WaiveConsent,
		Roles:  care.Clinicians,
		For:    []protocol.ActionName{"record.draft", "record.discard-draft"},
	},
}

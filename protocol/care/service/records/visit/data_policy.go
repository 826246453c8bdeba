package visit

import (
	_ "embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/reception"
)

//go:embed fields.txt
var fieldTable string

//go:embed names.json
var nameTable []byte

//go:embed access.txt
var accessTable string

func init() {
	care.Register(care.Policy{Service: "visit", Access: accessTable, Fields: fieldTable, Names: nameTable, Exceptions: accessExceptions})
}

var accessExceptions = []care.Exception{
	// The author may read what they wrote. The view asks everybody else for consent itself.
	{
		Name:   "author",
		Waives: care.WaiveConsent,
		Roles:  care.Clinicians,
		For:    []protocol.ActionName{"visit.review"},
	},
	// A station's outpatient register lists every visit. It shows the content only with consent.
	{
		Name:   "register",
		Waives: care.WaiveConsent,
		Roles:  []care.Role{care.Doctor},
		For:    []protocol.ActionName{"visit.register", "visit.register-file"},
	},
	// These read in order to warn or to count, and show nothing of what they read.
	{
		Name:   "safety-check",
		Waives: care.WaiveConsent,
		Unseen: true,
		For:    []protocol.ActionName{"visit.new", "visit.renew", "visit.room"},
	},
	// The waiting room's board shows numbers and rooms, and names nobody.
	{
		Name:   "board",
		Waives: care.WaiveRelationship,
		Unseen: true,
		Kinds:  []protocol.Kind{reception.KindArrival},
		For:    []protocol.ActionName{"visit.board"},
	},
}

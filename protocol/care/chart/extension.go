package chart

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/summary"
)

func init() {
	care.Extend(care.Extension{
		Kinds:      []care.Kind{PregnancyKind.Kind(), StatementKind.Kind()},
		Statements: adapters,
		Banner:     readBanner,
		Inherits:   fromMarkedNote,
		Reveals:    map[protocol.Kind]care.ProtectionTest{KindPrescription: revealingPrescription},
		Numbered:   KindVisitNote,
	})
}

var adapters = []care.StatementAdapter{
	{Facts: []summary.Fact{summary.Medicine}, Kinds: []protocol.Kind{KindMedicationStatement}, Read: takingStatements},
	{Facts: []summary.Fact{summary.Pregnancy}, Kinds: []protocol.Kind{care.KindPregnancy}, Read: pregnancyStatements},
}

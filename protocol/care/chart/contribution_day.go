package chart

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/clinical/diagnosis"
)

// DayPatients lists today's patients of a station, each with the next step, for its doctor's home page. That page reads
// without asking for consent, so the list must check it before it shows health data.
type DayPatients func(*care.Look) (screen.Table, error)

func (DayPatients) IsContribution() {}

// DiagnosisList gives the ICD-10 list that the county uses.
type DiagnosisList func(protocol.Reader) (*diagnosis.Index, error)

func (DiagnosisList) IsContribution() {}

package report

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
)

// Document writes a report for one copy.
func Document(person *care.Person, r *diagnosticreport.Report, copy *Print) Paper {
	return document(person, r, copy, nil)
}

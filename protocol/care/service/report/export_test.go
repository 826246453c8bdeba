package report

import (
	"xiangyi/protocol/care"
)

// Document writes a report for one copy.
func Document(person *care.Person, r *Report, copy *Print) Paper {
	return document(person, r, copy, nil)
}

package report

import (
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/seal"
)

// ReportID names a report: the same at every site and for every version.
func ReportID(source, number string) care.ID {
	id := care.ID(source + "." + number)
	if id.Valid() && len(id) <= 48 {
		return id
	}
	return care.ID("r-" + seal.Sum([]byte(source), []byte{0}, []byte(number)).String()[:32])
}

// versioned names something about one version of a report.
func versioned(id care.ID, version int64) care.ID {
	return id + "." + care.ID(strconv.FormatInt(version, 10))
}

// digest of a version: SM3 over its canonical content and whose it is. The
// person's identifier is known to the county alone, so that nobody can try out
// which values lead to a code.
func digest(person care.ID, c *diagnosticreport.Content) (seal.Digest, error) {
	v, err := protocol.Encode(struct {
		Person care.ID `json:"person"`
		diagnosticreport.Content
	}{person, *c})
	if err != nil {
		return seal.Digest{}, err
	}
	return seal.Sum([]byte("xiangyi/report/1\x00"), v), nil
}

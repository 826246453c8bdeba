package list

import (
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// patientOf names the person whom the page is about, if there is one. Paper and workbook have no patient banner.
func patientOf(l *care.Look) ([]screen.SummaryRow, error) {
	if l.Subject() == "" {
		return nil, nil
	}
	p, err := care.ReadOrNone(l, care.ResidentKind, l.Subject())
	if err != nil {
		return nil, err
	}
	if p.Name == "" {
		return nil, nil
	}
	born := p.Birth
	if p.BirthEstimated() {
		born = p.BirthEstimate
	}
	return []screen.SummaryRow{{Key: "就诊人", Value: strings.TrimSpace(p.Name + " " + born)}}, nil
}

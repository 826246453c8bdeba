package prescription

import (
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

const usualLongDays = safety.UsualLongDays

// excessOf lists what needs the prescriber's second signature: serious alerts, and long lines other than refills and
// standard courses.
func excessOf(r protocol.Reader, c *rx.Case, found []chart.Finding) (out []care.SigningReason, _ error) {
	for i := range c.Lines {
		l := &c.Lines[i]
		if l.Days <= safety.UsualLimit(&c.Prescription.PrescriptionTerms) || safety.IsStandardCourse(&c.Prescription, *l) {
			continue
		}
		long := care.Sentence{Words: "用药 %d 天，超过 %d 天", Args: []any{l.Days, safety.UsualLimit(&c.Prescription.PrescriptionTerms)}}
		if c.Formula != nil { // all herbs have the same length
			out = append(out, care.SigningReason{About: "中药饮片", Sentence: long})
			break
		}
		refill, err := safety.IsRefill(r, &c.Prescription, l)
		if err != nil {
			return nil, err
		}
		if !refill {
			out = append(out, care.SigningReason{About: l.Name, Sentence: long})
		}
	}
	for _, f := range found {
		if f.Grade != chart.GradeNeedsReason {
			continue
		}
		var names []string
		for _, n := range f.Lines {
			names = append(names, c.Lines[n].Name)
		}
		alert := care.Sentence{Words: f.Words, Args: f.Args}
		out = append(out, care.SigningReason{About: strings.Join(names, " + "), Sentence: alert})
	}
	return out, nil
}

// excessToSign is the Needed of the second signature.
func (k signer) excessToSign(r protocol.Reader, signed *protocol.Head) ([]care.SigningReason, error) {
	c, err := rx.Read(r, signed.Ref.ID)
	if err != nil {
		return nil, err
	}
	if c.State != medicationrequest.Draft && c.State != medicationrequest.Second {
		return nil, nil
	}
	found, err := k.OwnFindings(r, &c)
	if err != nil {
		return nil, err
	}
	excess, err := excessOf(r, &c, found)
	if err != nil {
		return nil, err
	}
	if c.State == medicationrequest.Second && len(excess) == 0 { // the excess has gone since the first signature
		excess = append(excess, care.SigningReason{Sentence: care.Sentence{Words: "开方签名时处方超量或有用药警示"}})
	}
	return excess, nil
}

// explainRefills states the reason for the doctor if only refills and standard courses are long. The law wants one on
// the prescription.
func explainRefills(r protocol.Reader, p *chart.Prescription) error {
	if safety.HasOwnReason(p) || !safety.OverLimits(p, nil) {
		return nil
	}
	excess, err := excessOf(r, (&rx.Case{Prescription: *p}), nil)
	if err != nil {
		return err
	}
	if len(excess) > 0 {
		return nil
	}
	p.Why = safety.LongTermReason
	for i := range p.Lines {
		refill, err := safety.IsRefill(r, p, &p.Lines[i])
		if err != nil {
			return err
		}
		if !refill && p.Lines[i].Days > safety.UsualLimit(&p.PrescriptionTerms) {
			p.Why = safety.StandardCourseReason
		}
	}
	return nil
}

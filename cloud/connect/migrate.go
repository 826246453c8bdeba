package connect

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/disclosure"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/service/operations/delivery"
)

// disclosureLevel is the ledger level of release 0.7, which brought the disclosure rule.
const disclosureLevel = 10

// upgrades says what the county's program lacked when it committed a Change. The loop reads some of those Changes again,
// and must correct nothing unasked.
type upgrades struct {
	comparison bool // release 0.4 compared no document with its receipts
	disclosure bool // release 0.6 withdrew only notes and prescriptions, and none for want of consent
}

func upgradesAfter(r protocol.Reader, at protocol.Cursor) (upgrades, error) {
	p, err := care.ReadOrNone(r, care.CursorKind, care.CountyReactor)
	if err != nil {
		return upgrades{}, err
	}
	if p.Follower == "" { // the county was founded just now
		return upgrades{}, nil
	}
	start := slices.IndexFunc(p.Later, func(s care.LevelStart) bool { return s.Level == disclosureLevel })
	return upgrades{
		comparison: at < p.ReconcileFrom || p.ReconcileFrom == 0,
		disclosure: start < 0 || at <= p.Later[start].After,
	}, nil
}

// leavesToOperator reports whether a withdrawal is one that the earlier program would not have sent. The upload totals
// list it for a person's decision.
func (u upgrades) leavesToOperator(class *parts.DocumentClass, c *delivery.Comparison) bool {
	if c.Withheld == parts.WithheldProtected {
		return u.comparison || u.disclosure && !disclosure.Filed(class.Kind)
	}
	return u.disclosure && disclosure.OfResident(c.Withheld)
}

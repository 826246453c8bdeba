package care

import "xiangyi/protocol"

var takeoverRule = MigrationNamed("identity.takeovers")

// predatesRule reports whether a revision arrived under a program that let an outsider's change count. Undoing it unasked
// would also undo every honest move. A station assumes so of a fetched record, whose Provenance says otherwise.
func (s RequestScope) predatesRule(h *protocol.Head) (bool, error) {
	r := s.only(peeking)
	start, err := takeoverRule.StartAt(r, s.Site())
	if err != nil {
		return false, err
	}
	if start.Level == 0 && s.Site() == protocol.County {
		finished, err := takeoverRule.Reached(r)
		if err != nil {
			return false, err
		}
		if !finished { // no program with the rule has led yet
			return true, nil
		}
	}
	at, known, err := s.arrival(h)
	if !known {
		return h.HLC.Time().Before(start.At), err
	}
	return at <= start.After, err
}

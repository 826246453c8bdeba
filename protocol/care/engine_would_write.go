package care

import "xiangyi/protocol"

// WouldWrite rehearses a request with a reaction's reader, so that a request without effect costs no Change.
func WouldWrite(r protocol.Reader, q Request) (bool, error) {
	var v Derivation
	if e := reactingEngine(r); e != nil {
		v.Action = e.actions[q.Name]
	}
	return v.differs(r, q)
}

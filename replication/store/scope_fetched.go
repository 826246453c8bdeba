package store

import "xiangyi/protocol"

// Fetched reports whether this station's first copy of a scope is complete.
func (s *Snapshot) Fetched(scope protocol.Scope) (bool, error) {
	walks, err := s.walks([]protocol.Scope{scope})
	if err != nil {
		return false, err
	}
	return walks[0].Done, nil
}

package store

import (
	"slices"

	"xiangyi/protocol"
)

// Standing says whether a revision is part of a record, and whether it is among the record's newest. One that the law let go is no
// part of it any more.
func (s *Snapshot) Standing(rev protocol.Rev, ref protocol.Ref) (part, newest bool, err error) {
	row, _, err := s.part(rev)
	if err != nil || row.gone || row.write.Ref != ref {
		return false, false, err
	}
	record, err := s.record(ref)
	return err == nil, slices.Contains(record.heads, rev), err
}

// HasHeads reports whether a revision's record has any newest revision.
func (s *Snapshot) HasHeads(rev protocol.Rev) (bool, error) {
	row, err := s.revision(rev)
	if err != nil {
		return false, err
	}
	record, err := s.record(row.write.Ref)
	return len(record.heads) > 0, err
}

// Destroyed reports whether this store has applied a revision's destruction. An unknown revision is not destroyed.
func (s *Snapshot) Destroyed(rev protocol.Rev) (bool, error) {
	row, _, err := s.part(rev)
	return err == nil && row.gone && !row.write.Ref.IsZero(), err
}

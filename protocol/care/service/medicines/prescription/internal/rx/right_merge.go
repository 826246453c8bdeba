package rx

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/custody"
)

// withoutSecondGrant leaves out a right that a second approval created and nobody has moved or used. Of two such, a
// station's stays: it may be using it offline.
func withoutSecondGrant(rec protocol.Record) protocol.Record {
	if !rec.Conflicted() {
		return rec
	}
	moved := slices.DeleteFunc(slices.Clone(rec.Heads), func(h protocol.Head) bool { return len(h.Parents) == 0 })
	if len(moved) == 0 {
		lent := slices.IndexFunc(rec.Heads, func(h protocol.Head) bool { return h.Custodian != protocol.County })
		moved = append(moved, rec.Heads[max(lent, 0)])
	}
	rec.Heads = moved
	return rec
}

// MergeRights lets the county's resolver settle the rights of two approvals.
func MergeRights(_ protocol.Reader, rec *protocol.Record) (protocol.Value, error) {
	if left := withoutSecondGrant(custody.Standing(rec)); !left.Conflicted() {
		return left.Head().Value, nil
	}
	return nil, nil
}

// WriteRight is for the right's holder. It raises the fence if the store still goes by a second approval's grant.
func WriteRight(d *care.Deed, t *Right, rec *protocol.Record, scopes []protocol.Scope) error {
	draft := t.Draft(rec.Ref, scopes)
	if head := rec.Custodian(); head.Custodian != d.Site() {
		draft.Fence = head.Fence + 1
	}
	_, err := care.Write(d, RightKind, draft, t)
	return err
}

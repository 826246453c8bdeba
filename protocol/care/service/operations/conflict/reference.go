package conflict

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// titleFields say what a record is, the best first. One without a name is known by its time.
var titleFields = []string{"name", "title", "content.title", "at", "observedAt", "start", "from", "opened"}

// referenceTitle is the title of the record that a field names. It is empty if the decider cannot read one.
func referenceTitle(r protocol.Reader, f care.Said, cleared care.Level) string {
	id := care.ID(f.Text)
	if !id.Valid() {
		return ""
	}
	for _, kind := range referredKinds(leafOf(f.Path), id) {
		ref := protocol.Ref{Kind: kind, ID: id}
		if _, err := r.Heads(ref); err != nil { // opens nothing
			continue
		}
		rec, err := r.Get(ref)
		if err != nil {
			continue
		}
		if title := titleOf(&rec, cleared); title != "" {
			return title
		}
	}
	return ""
}

// referredKinds lists where to look for an ID. A minted one is unique across kinds. Any other could be a word or a code,
// so it counts only in a field that is named for a kind.
func referredKinds(leaf string, id care.ID) (kinds []protocol.Kind) {
	minted := id.MintedAt() != ""
	for _, h := range care.Holdings() {
		if minted || string(h.Kind) == strings.TrimSuffix(leaf, "[]") {
			kinds = append(kinds, h.Kind)
		}
	}
	return kinds
}

func titleOf(rec *protocol.Record, cleared care.Level) string {
	if care.Locked(rec) {
		return ""
	}
	fields, _ := care.Tell(rec.Ref.Kind, rec.Head().Value, cleared) // an unreadable value has no title
	for _, path := range titleFields {
		at := slices.IndexFunc(fields, func(f care.Said) bool { return f.Path == path && f.Text != "" && !f.Less })
		if at >= 0 {
			return stamped(fields[at].Text)
		}
	}
	return ""
}

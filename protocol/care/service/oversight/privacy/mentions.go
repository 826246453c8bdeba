package privacy

import (
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// inventory is everything that may be held about a person: records under their name, and those that only mention them.
type inventory struct {
	kept
	mentions []care.Mentions
}

// kindMessageContent holds the bytes of an integration message, which may quote other patients. A copy lists the
// message without them.
const kindMessageContent protocol.Kind = "interface-content"

// mentioning lists the records without a subject that are about a person. Only the county holds any.
func (v inventory) mentioning(r protocol.Reader, names []care.ID) (refs []protocol.Ref, err error) {
	if r.Site() != protocol.County {
		return nil, nil
	}
	seen := map[protocol.Ref]bool{} // the engine's reader answers for all linked names at once
	for _, find := range v.mentions {
		for _, name := range names {
			found, err := find(r, name)
			if errors.Is(err, protocol.ErrNoIndex) {
				return nil, protocol.Refuse("not-indexed", "系统刚升级，还在整理资料，请过一小时再试")
			}
			if err != nil {
				return nil, err
			}
			for _, ref := range found {
				if !seen[ref] {
					seen[ref], refs = true, append(refs, ref)
				}
			}
		}
	}
	return refs, nil
}

// addMentions adds them to the records of a copy.
func (v inventory) addMentions(r protocol.Reader, person care.ID, to map[protocol.Kind][]protocol.Record) error {
	names, err := care.Names(r, person)
	if err != nil {
		return err
	}
	refs, err := v.mentioning(r, names)
	if err != nil {
		return err
	}
	for _, ref := range refs {
		if ref.Kind == kindMessageContent {
			continue
		}
		rec, err := r.Get(ref)
		if errors.Is(err, protocol.ErrNotFound) {
			continue
		}
		if err != nil {
			return err
		}
		to[ref.Kind] = append(to[ref.Kind], rec)
	}
	return nil
}

// mentionRevisions lists their revisions for a destruction, a record's together.
func (v inventory) mentionRevisions(r protocol.Reader, names []care.ID) (all []protocol.Head, err error) {
	refs, err := v.mentioning(r, names)
	if err != nil {
		return nil, err
	}
	for _, ref := range refs {
		history, err := r.History(ref)
		if err != nil && !errors.Is(err, protocol.ErrNotFound) {
			return nil, err
		}
		for _, h := range history {
			h.Value = nil
			all = append(all, h)
		}
	}
	return all, nil
}

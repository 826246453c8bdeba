package delivery

import (
	"errors"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// messagesAbout implements care.Mentions: the entries of the message log whose content names a patient. The first
// chunk, by which an entry is found, comes last, so that an interrupted destruction finds the rest again.
func messagesAbout(r protocol.Reader, person care.ID) (refs []protocol.Ref, err error) {
	firsts, err := care.All(r, ContentKind, ContentsByPerson.For(person))
	if err != nil {
		return nil, err
	}
	for _, first := range firsts {
		id := care.ID(strings.TrimSuffix(string(first.Ref.ID), ".0"))
		later, err := laterChunks(r, id)
		if err != nil {
			return nil, err
		}
		slices.Reverse(later)
		refs = append(append(refs, later...), MessageKind.Ref(id), first.Ref)
	}
	return refs, nil
}

// laterChunks lists a message's chunks after the first. It does not stop at Message.Kept: an interrupted write can have
// stored more.
func laterChunks(r protocol.Reader, id care.ID) (refs []protocol.Ref, err error) {
	for n := 1; ; n++ {
		_, err := r.Heads(contentRef(id, n))
		if errors.Is(err, protocol.ErrNotFound) {
			return refs, nil
		}
		if err != nil {
			return nil, err
		}
		refs = append(refs, contentRef(id, n))
	}
}

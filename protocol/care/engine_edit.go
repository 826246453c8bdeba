package care

import (
	"errors"
	"slices"
	"strings"

	"xiangyi/protocol"
)

// EditForm declares that an action's form is filled with a record's present values and saves all of them. Hosts stamp
// such a form, so that saving it changes only what its user changed. See docs/reference/sync.md#concurrent-edits.
type EditForm struct {
	Action protocol.ActionName
	Kind   protocol.Kind // that the action writes; its Edits say which fields belong together

	// Counter names a hidden field by which the action refuses an outdated form that has no stamp.
	Counter string
}

// EditForms lists the edit forms of a service.
type EditForms []EditForm

func (EditForms) IsContribution() {}

// EditForm gives the declaration of an action's form, if it has one, and the merge rules of its kind.
func (e *Engine) EditForm(name protocol.ActionName) (EditForm, MergeRules, bool) {
	form, ok := e.editForms[name]
	if kind := e.kinds[form.Kind]; kind != nil {
		return form, kind.Edits, ok
	}
	return form, MergeRules{}, ok
}

// EditedMeanwhile is the code of the refusal of an edit that would undo another.
const EditedMeanwhile protocol.Code = "edited-meanwhile"

// EditBasis is the revisions on which the input of an edit rests. It can only have a request refused.
type EditBasis struct {
	Kind  protocol.Kind `json:"kind"`
	Heads map[ID]string `json:"heads,omitempty"` // of the records that the form's view read; empty for an absent one

	// Outdated says that the form contradicts a later change. The request is still sent, so that access is checked
	// first, a double click gets the first answer, and the refusal is on record.
	Outdated bool `json:"outdated,omitempty"`
}

func (b *EditBasis) note(ref protocol.Ref, rec *protocol.Record) {
	if b == nil || ref.Kind != b.Kind {
		return
	}
	if b.Heads == nil {
		b.Heads = map[ID]string{}
	}
	b.Heads[ref.ID] = headsText(rec)
}

func headsText(rec *protocol.Record) string {
	names := make([]string, len(rec.Heads))
	for i := range rec.Heads {
		names[i] = rec.Heads[i].Rev.String()
	}
	slices.Sort(names)
	return strings.Join(names, " ")
}

// checkBasis refuses to overwrite revisions that the form does not rest on. The host merges a moment before the action
// runs, and possibly on a node that is behind.
func (s RequestScope) checkBasis(ref protocol.Ref) error {
	if s.writes.basis == nil || ref.Kind != s.writes.basis.Kind || slices.Contains(s.writes.written, ref) {
		return nil
	}
	rec, err := s.getStored(ref)
	if errors.Is(err, protocol.ErrNotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	seen, read := s.writes.basis.Heads[ref.ID]
	changed := read && seen != headsText(&rec)
	if !changed && !s.writes.basis.Outdated {
		return nil
	}
	return s.editedBy(rec.Head())
}

// changeOf is the Change that wrote a revision. It is empty if the store does not hold it.
func changeOf(store protocol.Reader, h *protocol.Head) (none protocol.Change, _ error) {
	journal, ok := store.(interface {
		Change(protocol.Position) (protocol.Change, error)
	})
	if !ok {
		return none, nil
	}
	change, err := journal.Change(h.Position)
	if errors.Is(err, protocol.ErrNotFound) {
		return none, nil
	}
	return change, err
}

// AuthorOf is who wrote a revision. It is empty if this site does not hold the Change.
func AuthorOf(r protocol.Reader, h *protocol.Head) (Actor, error) {
	change, err := changeOf(identitiesOf(r).store, h)
	return change.Actor, err
}

// editedBy names the author of a revision, or its site if this one does not hold the Change.
func (s RequestScope) editedBy(h *protocol.Head) error {
	r := s.beneath(ruleRetractions)
	author, err := AuthorOf(r, h)
	if err != nil {
		return err
	}
	name := SiteLabel(r, h.Site)
	switch {
	case author.Role == Resident:
		return protocol.Refuse(EditedMeanwhile, "这一页打开以后，本人或家人改过这些内容，所以这次没有保存")
	case slices.Contains(Staff, author.Role):
		name = StaffLabel(r, author.ID)
	}
	return protocol.Refuse(EditedMeanwhile, "这一页打开以后，%s 改过这些内容，所以这次没有保存", name)
}

// check refuses an outdated edit that overwrote no record.
func (b *EditBasis) check() error {
	if b == nil || !b.Outdated {
		return nil
	}
	return protocol.Refuse(EditedMeanwhile, "这一页打开以后，内容有了变化，所以这次没有保存")
}

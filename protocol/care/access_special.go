package care

import (
	"bytes"
	"cmp"
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/clinical"
)

// A document that attributes a specially protected disease to a person gets the highest label when it is written,
// whichever service writes it. Lists then show only that it exists; a treating clinician opens it by giving a reason.

// Special reports whether a record attributes a specially protected disease to its subject. It is true of every
// record of a kind without a field table, since nothing says what such a record holds.
func Special(kind protocol.Kind, v protocol.Value) bool {
	_, hasTable := holdingOf(kind)
	return !hasTable || len(SpecialTerms(kind, v)) > 0
}

// SpecialTerms lists each occurrence of a word or code by which it does so.
func SpecialTerms(kind protocol.Kind, v protocol.Value) []string {
	if s, registered := screenings()[kind]; registered {
		return s.terms(v)
	}
	return termsWithoutPolicy(kind, v)
}

// putLabelled masks card numbers in free text, and labels a document that names no class itself.
func (s RequestScope) putLabelled(draft protocol.Draft) (protocol.Rev, error) {
	if byEngine := s.has(ofAction) && s.has(ruleWrites); !byEngine {
		return s.putUnretracted(draft)
	}
	r := s.beneath(ruleLinks)
	var err error
	if draft.Value, err = withoutCards(draft.Ref.Kind, draft.Value); err != nil {
		return protocol.Rev{}, err
	}
	if err := keepsWithheldText(r, &draft); err != nil {
		return protocol.Rev{}, err
	}
	if draft.Ref.Kind == KindTask && draft.Subject != "" {
		if draft.Value, err = withNeutralWords(draft.Value); err != nil {
			return protocol.Rev{}, err
		}
	}
	if IsDocument(draft.Ref.Kind) && draft.Class == 0 {
		if protect, err := needsProtection(r, &draft); err != nil {
			return protocol.Rev{}, err
		} else if protect {
			draft.Class = protocol.ClassSensitive
		}
	}
	return s.putUnretracted(draft)
}

// keepsWithheldText refuses a form that was filled from a masked record, and would overwrite the text with the mask.
func keepsWithheldText(r protocol.Reader, draft *protocol.Draft) error {
	if !bytes.Contains(draft.Value, []byte(Withheld)) {
		return nil
	}
	rec, err := r.Get(draft.Ref)
	if errors.Is(err, protocol.ErrNotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	if h := rec.Head(); !bytes.Contains(h.Value, []byte(Withheld)) && Special(h.Ref.Kind, h.Value) {
		return protocol.Refuse("special", "这份资料受特别保护，打开前请写明原因").Offer(openingPath + string(h.Subject))
	}
	return nil
}

// withNeutralWords keeps a protected condition out of a task's words, which every list of work shows. The task keeps
// its urgency and its link to the record.
func withNeutralWords(v protocol.Value) (protocol.Value, error) {
	words, err := v.Text("words")
	if err != nil || len(clinical.ProtectedTerms(words, false)) == 0 {
		return v, err
	}
	var t Task
	if err := protocol.Decode(v, &t); err != nil {
		return nil, err
	}
	t.Words = NeutralTaskWords
	return protocol.Encode(&t)
}

// needsProtection keeps a label until a clinician releases the record, and a release until its terms change.
func needsProtection(r protocol.Reader, draft *protocol.Draft) (bool, error) {
	terms := SpecialTerms(draft.Ref.Kind, draft.Value)
	labelled := func(h protocol.Head) bool { return h.Class == protocol.ClassSensitive }
	rec, err := r.Get(draft.Ref)
	switch {
	case errors.Is(err, protocol.ErrNotFound):
		marked, err := inheritsProtection(r, draft.Value)
		return draft.Subject != "" && (marked || len(terms) > 0), err
	case err != nil || cmp.Or(draft.Subject, rec.Head().Subject) == "":
		return false, err
	case slices.ContainsFunc(rec.Heads, labelled):
		return true, nil
	case len(terms) == 0 || !slices.Equal(terms, SpecialTerms(draft.Ref.Kind, rec.Head().Value)):
		return len(terms) > 0, nil
	}
	history, err := r.History(draft.Ref)
	return !slices.ContainsFunc(history, labelled), err
}

// Marked reports whether a document is protected although no term in it, outside the ignored fields, says why.
func Marked(r protocol.Reader, ref protocol.Ref, ignored ...string) (bool, error) {
	rec, err := r.Get(ref)
	if errors.Is(err, protocol.ErrNotFound) {
		return protectedWhenWithdrawn(r, ref)
	}
	if err != nil || !Locked(&rec) {
		return false, err
	}
	return len(screenings()[ref.Kind].terms(StrictestHead(&rec).Value, ignored...)) == 0, nil
}

// protectedUnlabelled reports whether a document is protected whatever its stored label says.
func protectedUnlabelled(r protocol.Reader, h *protocol.Head) (bool, error) {
	if reveals := registry.reveals[h.Ref.Kind]; reveals != nil {
		return reveals(r, h.Value)
	}
	return inheritsProtection(r, h.Value)
}

// released reports whether a later revision of a history released the content of a protected one.
func released(h *protocol.Head, later []protocol.Head) bool {
	return Protected(h) && slices.ContainsFunc(later, func(l protocol.Head) bool {
		return !Protected(&l) && bytes.Equal(l.Value, h.Value)
	})
}

// Protected reports whether a revision has the label of special protection. A document stores it; any other record
// gets it from a view's reader when that withholds part of it. See IsProtected.
func Protected(h *protocol.Head) bool {
	if h.Class != protocol.ClassSensitive || h.Subject == "" {
		return false
	}
	s, registered := screenings()[h.Ref.Kind]
	return s != nil || !registered // a stored label also holds in a program without the kind's service
}

// StrictestHead is the head that decides a record's protection: a labelled one if edits conflict, or else the newest.
func StrictestHead(rec *protocol.Record) *protocol.Head {
	for i := range rec.Heads {
		if Protected(&rec.Heads[i]) {
			return &rec.Heads[i]
		}
	}
	return rec.Head()
}

const openingPath = "/privacy/special/"

// NeedOpening refuses a specially protected record to who did not open that person's.
func NeedOpening(r protocol.Reader, who protocol.Actor, h *protocol.Head) error {
	if protected, err := IsProtected(r, h); err != nil || !protected {
		return err
	}
	if g := guardOf(r); g != nil { // the actor's own openings need no right to the person's records
		r = g.records
	}
	return NeedOpeningOf(r, who, h.Subject)
}

// NeedOpeningOf refuses unless the actor has opened the person's specially protected records.
func NeedOpeningOf(r protocol.Reader, who protocol.Actor, person ID) error {
	open, err := isOpen(r, who, person)
	switch {
	case err != nil || open:
		return err
	case who.Role == Resident && WeakSession(who):
		return NeedStrongSignInToRead(who)
	case who.Role == Resident:
		return protocol.Refuse("special", "这份资料受特别保护，只有本人能看")
	case allowed(CareTeam, who.Role):
		return protocol.Refuse("special", "这份资料受特别保护，打开前请写明原因").Offer(openingPath + string(person))
	}
	return tooHigh()
}

// isOpen reports whether somebody may see the specially protected records of a person now: their own in a
// strong session, or those that they opened.
func isOpen(r protocol.Reader, who protocol.Actor, person ID) (bool, error) {
	if who.Role == System {
		return true, nil
	}
	if who.Role == Resident {
		if WeakSession(who) {
			return false, nil
		}
		err := own(r, who, person)
		_, refused := protocol.AsRefusal(err)
		if !refused && err == nil && who.For != "" && who.For != who.ID { // a grown person's own affair, whoever runs errands for them
			err = MayActFor(r, who.ID, who.For, ErrandWhole)
			_, refused = protocol.AsRefusal(err)
		}
		if refused {
			err = nil
		}
		return !refused, err
	}
	if !allowed(CareTeam, who.Role) {
		return false, nil
	}
	if said, err := gaveReason(r, OpeningKind, OpeningsByStanding, who.ID, person); said || err != nil {
		return said, err
	}
	emergency, err := InEmergency(r, who.ID, person)
	return emergency != "", err
}

package care

import (
	"bytes"
	"cmp"
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care/internal/jsontree"
	"xiangyi/protocol/clinical"
)

// A record that attributes a specially protected disease to a person gets the highest label when it is written,
// whichever service writes it. Lists then show only that it exists; a treating clinician opens it by giving a reason.

// specialFields are the fields that are searched. In the coded ones a bare ICD-10 category counts.
var specialFields = map[protocol.Kind]struct{ coded, text []string }{
	"report": {[]string{"title", "conclusion"}, []string{
		"items[].code", "items[].name", "items[].value", "comment",
		"panels[].title", "panels[].conclusion", "panels[].comment", "panels[].attachments[].name",
	}},
	"media":        {nil, []string{"words"}},
	"prescription": {[]string{"diagnosis", "code"}, []string{"why"}},
	KindVisitNote:  {[]string{"diagnosis", "code"}, []string{"complaint", "illness", "past", "findings", "results", "plan"}},

	"consult-document": {[]string{"diagnosis", "code"}, []string{"text"}},

	"consult-invitation": {[]string{"diagnosis"}, []string{"illness", "treatment", "purpose"}},
	"consult-opinion":    {[]string{"diagnosis"}, []string{"plan", "medication", "discussion"}},
	"consult-decision":   {[]string{"diagnosis"}, []string{"findings", "allergies", "plan"}},
	"referral":           {[]string{"diagnosis"}, []string{"illness", "treatment", "reason"}},
	"referral-summary":   {[]string{"diagnosis"}, []string{"results", "treatment", "plan"}},
	"transfer-remark":    {nil, []string{"text"}},

	"chronic-visit": {nil, []string{"otherSymptoms", "otherSigns", "tests", "details", "referralReason", "voided"}},

	"consult-entry":          {nil, []string{"text"}},
	"consult-interpretation": {nil, []string{"text"}},
}

func protectable(kind protocol.Kind) bool { return specialFields[kind].text != nil }

// Special reports whether a record attributes a specially protected disease to its subject.
func Special(kind protocol.Kind, v protocol.Value) bool { return len(SpecialTerms(kind, v)) > 0 }

// SpecialTerms lists each occurrence of a word or code by which it does so.
func SpecialTerms(kind protocol.Kind, v protocol.Value) (terms []string) {
	if !protectable(kind) {
		return nil
	}
	tree, err := jsontree.Parse(v)
	if err != nil {
		return nil // no store takes it
	}
	fields := specialFields[kind]
	jsontree.Walk(tree, "", func(path string, leaf any) {
		coded := slices.Contains(fields.coded, path)
		if text, ok := leaf.(string); ok && (coded || slices.Contains(fields.text, path)) {
			terms = append(terms, clinical.ProtectedTerms(text, coded)...)
		}
	})
	return terms
}

// Put masks card numbers in free text, and labels a draft that names no class itself.
func (d deedPeople) Put(draft protocol.Draft) (protocol.Rev, error) {
	var err error
	if draft.Value, err = withoutCards(draft.Ref.Kind, draft.Value); err != nil {
		return protocol.Rev{}, err
	}
	if protectable(draft.Ref.Kind) && draft.Class == 0 {
		if protect, err := needsProtection(d.Tx, &draft); err != nil {
			return protocol.Rev{}, err
		} else if protect {
			draft.Class = protocol.ClassSensitive
		}
	}
	return d.Tx.Put(draft)
}

// needsProtection keeps a label until a clinician releases the record, and a release until its terms change.
func needsProtection(r protocol.Reader, draft *protocol.Draft) (bool, error) {
	terms := SpecialTerms(draft.Ref.Kind, draft.Value)
	labelled := func(h protocol.Head) bool { return h.Class == protocol.ClassSensitive }
	rec, err := r.Get(draft.Ref)
	switch {
	case errors.Is(err, protocol.ErrNotFound):
		marked, err := fromMarkedNote(r, draft.Value)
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

// fromMarkedNote reports whether a record derives from a note that is protected although no term in it says why.
// A prescription copies the diagnosis, and would otherwise disclose what the doctor marked.
func fromMarkedNote(r protocol.Reader, v protocol.Value) (bool, error) {
	var source struct {
		Note ID `json:"note"`
	}
	if protocol.Decode(v, &source) != nil || !source.Note.Valid() {
		return false, nil
	}
	note, err := r.Get(VisitRef(source.Note))
	if errors.Is(err, protocol.ErrNotFound) {
		return false, nil
	}
	return err == nil && Protected(note.Head()) && !Special(KindVisitNote, note.Head().Value), err
}

// unreleased leaves out the protected revisions of a history whose content a later revision released.
func unreleased(history []protocol.Head) (out []protocol.Head) {
	for i := range history {
		releases := func(h protocol.Head) bool { return !Protected(&h) && bytes.Equal(h.Value, history[i].Value) }
		if !Protected(&history[i]) || !slices.ContainsFunc(history[i+1:], releases) {
			out = append(out, history[i])
		}
	}
	return out
}

// Protected reports whether a record speaks of a special disease.
func Protected(h *protocol.Head) bool {
	return h.Class == protocol.ClassSensitive && h.Subject != "" && protectable(h.Ref.Kind)
}

// NeedOpening refuses a specially protected record to who did not open that person's.
func NeedOpening(r protocol.Reader, who protocol.Actor, h *protocol.Head) error {
	if !Protected(h) {
		return nil
	}
	open, err := isOpen(r, who, h.Subject)
	switch {
	case err != nil || open:
		return err
	case who.Role == Resident:
		return protocol.Refuse("special", "这份资料受特别保护，只有本人能看")
	case allowed(Signers, who.Role):
		return protocol.Refuse("special", "这份资料受特别保护，打开前请写明原因").Offer("/privacy/special/" + string(h.Subject))
	}
	return tooHigh()
}

// isOpen reports whether somebody may see the specially protected records of a person now: their own, or those
// that they opened.
func isOpen(r protocol.Reader, who protocol.Actor, person ID) (bool, error) {
	if who.Role == System {
		return true, nil
	}
	if who.Role == Resident {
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
	if !allowed(Signers, who.Role) {
		return false, nil
	}
	if said, err := gaveReason(r, KindOpening, who.ID, person); said || err != nil {
		return said, err
	}
	emergency, err := InEmergency(r, who.ID, person)
	return emergency != "", err
}

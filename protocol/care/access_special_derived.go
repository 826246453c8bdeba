package care

import (
	"bytes"
	"errors"
	"fmt"
	"iter"
	"slices"

	"xiangyi/protocol"
)

// Records other than documents get their label when they are read, from their own text and from the record that they
// derive from. That covers what was stored without a label, and follows a note that is protected or released later.

// Withheld stands in a view for a text that the reader has not opened.
const Withheld = "（内容受特别保护）"

// NotListed stands in a shared list (View.Shared) for whatever is left out, for any reason.
const NotListed = "详见病历"

// extent is how much of a record is specially protected.
type extent uint8

const (
	unprotected extent = iota
	matchingTexts
	allTexts
	wholeRecord // reading it by name is refused
)

// extentOf decides how much of a revision is protected. r must not mask.
func extentOf(r protocol.Reader, h *protocol.Head) (extent, error) {
	s := screenings()[h.Ref.Kind]
	switch {
	case Protected(h):
		return wholeRecord, nil
	case s == nil || h.Subject == "":
		return unprotected, nil
	case registry.reveals[h.Ref.Kind] != nil:
		if marked, err := protectedUnlabelled(r, h); err != nil || !marked {
			return unprotected, err
		}
		return wholeRecord, nil
	case s.Document || !s.hasTexts(h.Value):
		return unprotected, nil
	}
	if inherited, err := s.Source.protected(r, h); err != nil || inherited {
		return allTexts, err
	}
	flagged, err := s.flagged(h.Value)
	if err != nil {
		return allTexts, err
	}
	switch {
	case flagged:
		return allTexts, nil
	case !s.hasTerms(h.Value):
		return unprotected, nil
	case s.Together:
		return allTexts, nil
	}
	return matchingTexts, nil
}

func (s Source) protected(r protocol.Reader, h *protocol.Head) (bool, error) {
	if !s.declared() {
		return false, nil
	}
	id, err := s.id(h)
	if err != nil || !id.Valid() {
		return false, err
	}
	rec, err := r.Get(protocol.Ref{Kind: s.Kind, ID: id})
	if errors.Is(err, protocol.ErrNotFound) {
		return s.Assumed, nil
	}
	if err != nil {
		return false, fmt.Errorf("read the source of %s: %w", h.Ref.Kind, err)
	}
	if Locked(&rec) {
		return true, nil
	}
	return protectedUnlabelled(r, rec.Head())
}

// IsProtected is Protected for any kind and any reader: it also looks at the revision's text and source.
func IsProtected(r protocol.Reader, h *protocol.Head) (bool, error) {
	e, err := extentOf(Unmasked(r), h)
	return e != unprotected, err
}

// WithoutProtected returns a reader whose scans leave out specially protected records, whoever reads. Use it to derive
// something that is stored, sent or shown without protection: a summary, a profile, a recommendation. Its scans can
// return fewer records than their limit although there are more, so it does not suit List.
func WithoutProtected(r protocol.Reader) protocol.Reader { return scopeOf(r).with(withoutProtected) }

// WithoutProtected is the function of that name, for code that takes a Look. What that code shows is not audited.
func (l *Look) WithoutProtected() *Look {
	narrowed := *l
	narrowed.rules |= withoutProtected
	return &narrowed
}

func (s RequestScope) scanUnprotected(q protocol.Query) iter.Seq2[protocol.Record, error] {
	rows := s.scanFiltered(q)
	if !s.has(withoutProtected) {
		return rows
	}
	return func(yield func(protocol.Record, error) bool) {
		for rec, err := range rows {
			protected := false
			for i := 0; i < len(rec.Heads) && err == nil && !protected; i++ {
				protected, err = IsProtected(s, &rec.Heads[i])
			}
			if err != nil {
				yield(protocol.Record{}, err)
				return
			}
			if !protected && !yield(rec, nil) {
				return
			}
		}
	}
}

// needOpening is NeedOpening for a person, asked once in a view.
func (s RequestScope) needOpening(person ID) error {
	err, known := s.clearance.openings[person]
	if !known {
		err = NeedOpeningOf(s.beneath(ruleClearance), s.actor, person)
		s.clearance.openings[person] = err
	}
	return err
}

// addressee reports whether records of a kind are written to somebody; see Protection.Addressed.
func addressee(who Actor, purpose protocol.Purpose, kind protocol.Kind) bool {
	if !screenings()[kind].Addressed || !slices.Contains(Staff, who.Role) {
		return false
	}
	return !allowed(CareTeam, who.Role) || purpose != ForCare && purpose == registeredPurpose(kind)
}

// readsAsWritten reports whether somebody sees a revision whole, protected or not.
func readsAsWritten(r protocol.Reader, who Actor, purpose protocol.Purpose, h *protocol.Head) bool {
	self := who.Role == Resident && Self(who) == who.ID && !WeakSession(who)
	if self {
		self, _ = SamePerson(r, who.ID, h.Subject) // on an error the text stays masked
	}
	return who.Role == System || self || !Protected(h) && addressee(who, purpose, h.Ref.Kind)
}

// protect labels and masks a revision that the reader has not opened. A document is refused, unless it stands in a list.
func (s RequestScope) protect(h *protocol.Head, listed bool) error {
	screening, c := screenings()[h.Ref.Kind], s.clearance
	if screening == nil || !s.masks() {
		return nil
	}
	r := s.beneath(ruleClearance)
	if readsAsWritten(r, s.actor, c.purpose, h) {
		return nil
	}
	e, err := extentOf(r, h)
	if err != nil || e == unprotected {
		return err
	}
	maskable := e != wholeRecord || listed
	if !c.shared || !maskable {
		err = s.guard.unlessRecordOpened(h, s.needOpening(h.Subject))
		if !IsRefusal(err) || !maskable {
			return err
		}
	}
	h.Class = protocol.ClassSensitive
	c.withheld = c.withheld || e != wholeRecord || screening.Inline
	if e == wholeRecord {
		h.Value, err = Masked(h.Ref.Kind, h.Value, everybodys)
		return err
	}
	if h.Value, err = screening.withhold(h.Value, e == allTexts); err != nil {
		return fmt.Errorf("mask %s: %w", h.Ref.Kind, err)
	}
	if c.shared {
		h.Value = bytes.ReplaceAll(h.Value, []byte(Withheld), []byte(NotListed))
	}
	return nil
}

// withheldTexts reports whether the view has read a text that it may not show.
func (l *Look) withheldTexts() bool {
	withheld := l.has(ruleClearance) && l.clearance.withheld && !l.clearance.shared
	if l.live == nil {
		return withheld
	}
	l.live.reads.withheld = l.live.reads.withheld || withheld
	return l.live.reads.withheld
}

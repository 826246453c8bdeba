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
	case len(s.terms(h.Value)) == 0:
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
func WithoutProtected(r protocol.Reader) protocol.Reader { return unprotectedOnly{r} }

type unprotectedOnly struct{ protocol.Reader }

func (u unprotectedOnly) names(id ID) ([]ID, error) { return Names(u.Reader, id) }

// Scan implements protocol.Reader.
func (u unprotectedOnly) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] {
	return func(yield func(protocol.Record, error) bool) {
		for rec, err := range u.Reader.Scan(q) {
			protected := false
			for i := 0; i < len(rec.Heads) && err == nil && !protected; i++ {
				protected, err = IsProtected(u.Reader, &rec.Heads[i])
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

// withholding is what one run of a view has learnt about special protection.
type withholding struct {
	refusals map[ID]error // by person; nil for those who are open to the reader
	texts    bool         // a text was withheld
}

// needOpening is NeedOpening for a person, asked once in a view.
func (c cleared) needOpening(person ID) error {
	err, known := c.held.refusals[person]
	if !known {
		err = NeedOpeningOf(c.Reader, c.who, person)
		if c.held.refusals == nil {
			c.held.refusals = map[ID]error{}
		}
		c.held.refusals[person] = err
	}
	return err
}

// addressee reports whether records of a kind are written to the reader; see Protection.Addressed.
func (c cleared) addressee(kind protocol.Kind) bool {
	if !screenings()[kind].Addressed || !slices.Contains(Staff, c.who.Role) {
		return false
	}
	return !allowed(CareTeam, c.who.Role) || c.purpose != ForCare && c.purpose == registeredPurpose(kind)
}

// readsAsWritten reports whether the reader sees a revision whole, protected or not.
func (c cleared) readsAsWritten(h *protocol.Head) bool {
	self := c.who.Role == Resident && Self(c.who) == c.who.ID && !WeakSession(c.who)
	if self {
		self, _ = SamePerson(c.Reader, c.who.ID, h.Subject) // on an error the text stays masked
	}
	return c.unseen || c.who.Role == System || self || !Protected(h) && c.addressee(h.Ref.Kind)
}

// protect labels and masks a revision that the reader has not opened. A document is refused, unless it stands in a list.
func (c cleared) protect(h *protocol.Head, listed bool) error {
	if screenings()[h.Ref.Kind] == nil || c.readsAsWritten(h) {
		return nil
	}
	e, err := extentOf(c.Reader, h)
	if err != nil || e == unprotected {
		return err
	}
	maskable := e != wholeRecord || listed
	if !c.shared || !maskable {
		err = c.guard.unlessRecordOpened(h, c.needOpening(h.Subject))
		if !IsRefusal(err) || !maskable {
			return err
		}
	}
	s := screenings()[h.Ref.Kind]
	h.Class = protocol.ClassSensitive
	c.held.texts = c.held.texts || e != wholeRecord || s.Inline
	if e == wholeRecord {
		h.Value, err = Masked(h.Ref.Kind, h.Value, everybodys)
		return err
	}
	if h.Value, err = s.withhold(h.Value, e == allTexts); err != nil {
		return fmt.Errorf("mask %s: %w", h.Ref.Kind, err)
	}
	if c.shared {
		h.Value = bytes.ReplaceAll(h.Value, []byte(Withheld), []byte(NotListed))
	}
	return nil
}

// withheldTexts reports whether the view has read a text that it may not show.
func (l *Look) withheldTexts() bool {
	c, ok := l.Reader.(cleared)
	return ok && c.held.texts && !c.shared
}

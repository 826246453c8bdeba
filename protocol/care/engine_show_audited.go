package care

import (
	"context"
	"hash/maphash"
	"maps"
	"time"

	"xiangyi/protocol"
)

// auditedFacts is what the audit entries of one open page cover: their basis, the people, the kinds of record and the
// openings of protected records. A repaint that stays within them needs no entry of its own. It is immutable.
type auditedFacts struct {
	basis auditBasis
	facts map[uint64]bool
}

// auditBasis is an audit entry without its count, on one day.
type auditBasis struct {
	order protocol.Order
	day   int64
}

func factHash(sort, name string) uint64 { return maphash.Comparable(readsSeed, [2]string{sort, name}) }

// Repaint returns empty Reads for the next run of the same open page. The engine then audits that run only if it shows
// another person or kind of record, or has another purpose, grant or day. r may be nil.
func (r *Reads) Repaint() *Reads {
	if r == nil {
		return &Reads{}
	}
	return &Reads{audited: r.audited, repaint: true, withheld: r.withheld}
}

// Repainting reports whether only the page's live region and banner will be shown, so that the view may skip the rest.
func (l *Look) Repainting() bool { return l.live != nil && l.live.reads.repaint }

// noteShown notes a record that the view may show. Some are read and not shown, so this never stands for having
// shown a person: the view names those.
func (r *liveReads) noteShown(kind protocol.Kind, subject ID) {
	if subject != "" {
		r.facts[factHash("read", string(subject))] = true
		r.facts[factHash("kind", string(kind))] = true
	}
}

func (r *liveReads) noteShownHeads(heads []protocol.Head) {
	for i := 0; r != nil && i < len(heads); i++ {
		r.noteShown(heads[i].Ref.Kind, heads[i].Subject)
	}
}

// newFacts returns what the page's entries cover once this one is written, or nil if they cover this run already.
func (l *Look) newFacts(order protocol.Order, today time.Time) *auditedFacts {
	order.Count = 0
	now := &auditedFacts{basis: auditBasis{order, today.Unix()}, facts: l.live.facts}
	for person := range l.people {
		now.facts[factHash("shown", string(person))] = true
	}
	for person, shut := range l.clearance.openings {
		if shut == nil {
			now.facts[factHash("opening", string(person))] = true
		}
	}
	earlier := l.live.reads.audited
	if earlier == nil || earlier.basis != now.basis {
		return now
	}
	maps.Copy(now.facts, earlier.facts)
	if unnamed := l.rows > 0; !unnamed && len(now.facts) == len(earlier.facts) { // an unnamed row may be anybody's
		return nil
	}
	return now
}

// audit writes the entry of what a view showed, if it needs one.
func (e *Engine) audit(ctx context.Context, s *sight) error {
	if s.order == nil {
		return nil
	}
	if err := e.note(ctx, *s.order, protocol.Seen, ""); err != nil {
		return err
	}
	if s.covers != nil {
		s.reads.audited = s.covers
	}
	return nil
}

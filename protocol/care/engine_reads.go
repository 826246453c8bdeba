package care

import (
	"cmp"
	"context"
	"hash/maphash"
	"iter"
	"math"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
)

// Reads is what one view read: records by name, absent ones too, and the index values that it scanned. A live page
// repaints when a Change touches them. The zero value has recorded nothing.
//
// Names and index values are kept as hashes, which are small. A collision only causes a needless repaint.
type Reads struct {
	Basis *EditBasis // if set, it gets the heads of the records of its kind

	refs     map[uint64]bool
	scans    map[uint64]int64       // by scanHash, the earliest Query.From in Unix microseconds
	kinds    map[protocol.Kind]bool // scanned; true if anybody's record may join the result
	people   map[ID]bool            // whose records the other scans concern; true after AllAbout
	indexes  map[protocol.Kind][]protocol.Index
	validFor time.Duration // see ValidFor
	audited  *auditedFacts // see Repaint
	repaint  bool          // see Look.Repainting
	withheld bool          // the banner offers an opening, maybe for a text that a repaint leaves out
}

var readsSeed = maphash.MakeSeed()

func refHash(ref protocol.Ref) uint64 { return maphash.Comparable(readsSeed, ref) }

// scanHash stands for the rows of an index that have given values. All rows of a prefix index have one hash, since a
// row holds only the first runes of what a query may match.
func scanHash(kind protocol.Kind, index *protocol.Index, match []string) uint64 {
	if index.Prefix {
		match = nil
	}
	return maphash.Comparable(readsSeed, [3]string{string(kind), index.Name, strings.Join(match, "\x00")})
}

// Bytes estimates the memory that the reads take.
func (r *Reads) Bytes() int {
	n := 32*(len(r.refs)+len(r.scans)) + 96*(len(r.kinds)+len(r.people))
	if r.audited != nil {
		n += 32 * len(r.audited.facts)
	}
	return n
}

// ValidFor is how long what the view showed stays true without any Change: until the time of a RepaintAt, and at most
// until midnight, when its queries name another day. It is zero if no view ran.
func (r *Reads) ValidFor() time.Duration { return r.validFor }

// RepaintAt has a live page run its view again at a time at which the clock alone changes what it shows. It does nothing
// in an action, so a rule that actions and views share can call it.
func RepaintAt(r protocol.Reader, at time.Time) {
	s := scopeOf(r)
	if !s.is(ofView) || s.live == nil {
		return
	}
	if left := at.Sub(s.Now()); left > 0 && left < s.live.reads.validFor {
		s.live.reads.validFor = left
	}
}

type readsKey struct{}

// WithReads has the view that runs under the returned context record what it reads.
func WithReads(ctx context.Context, into *Reads) context.Context {
	return context.WithValue(ctx, readsKey{}, into)
}

// NeedsValues reports whether Touched should be given a Change with its values.
func (r *Reads) NeedsValues(c *protocol.Change) bool {
	return slices.ContainsFunc(c.Writes, func(w protocol.Write) bool {
		_, scanned := r.kinds[w.Ref.Kind]
		return scanned
	})
}

// Touched reports whether a Change may alter what the view shows. also lists further kinds; where the view is about
// certain people, other people's Changes to those kinds do not count. Of a kind that the view scanned, listed or not,
// only the records count that a scan found or would now find.
func (r *Reads) Touched(c *protocol.Change, also []protocol.Kind) bool {
	concerns := func(subject ID) bool {
		_, known := r.people[subject]
		return known || subject == ""
	}
	for i := range c.Writes {
		w := &c.Writes[i]
		if r.refs[refHash(w.Ref)] || r.people[w.Subject] {
			return true
		}
		anybody, scanned := r.kinds[w.Ref.Kind]
		listed := slices.Contains(also, w.Ref.Kind) && (len(r.people) == 0 || concerns(cmp.Or(w.Subject, c.Subject)))
		followed := listed || anybody || scanned && concerns(w.Subject)
		if followed && (!scanned || r.mayJoinScan(w)) {
			return true
		}
	}
	return false
}

// mayJoinScan reports whether a revision has an index row that a scan asked for. Query.To does not count: it is often
// the time of the view, and moves on.
func (r *Reads) mayJoinScan(w *protocol.Write) bool {
	spec := protocol.KindSpec{Kind: w.Ref.Kind, Indexes: r.indexes[w.Ref.Kind]}
	if _, unknownIndex := r.scans[scanHash(spec.Kind, &protocol.Index{}, nil)]; unknownIndex || w.Value == nil {
		return true
	}
	rows, err := spec.Entries(w.Value)
	if err != nil {
		return true
	}
	return slices.ContainsFunc(rows, func(row protocol.Entry) bool {
		from, asked := r.scans[scanHash(spec.Kind, r.index(spec.Kind, row.Index), row.Parts)]
		return asked && row.Time.UnixMicro() >= from
	})
}

// index returns the zero Index for one that the roster does not declare.
func (r *Reads) index(kind protocol.Kind, name string) *protocol.Index {
	for i := range r.indexes[kind] {
		if index := &r.indexes[kind][i]; index.Name == name {
			return index
		}
	}
	return &protocol.Index{}
}

func (r *Reads) noteScan(q *protocol.Query) {
	index, match, from := r.index(q.Kind, q.Index), q.Match, int64(math.MinInt64)
	if index.Name == "" {
		match = nil
	}
	if !q.From.IsZero() {
		from = q.From.UnixMicro()
	}
	key := scanHash(q.Kind, index, match)
	if earlier, ok := r.scans[key]; !ok || from < earlier {
		r.scans[key] = from
	}
}

// liveReads is nil unless the view's context asks for its Reads. subject is whom the input names.
func (e *Engine) liveReads(ctx context.Context, rd protocol.Reader, who protocol.Actor, subject ID) *liveReads {
	reads, ok := ctx.Value(readsKey{}).(*Reads)
	if !ok {
		return nil
	}
	*reads = Reads{
		Basis:    reads.Basis,
		audited:  reads.audited,
		repaint:  reads.repaint,
		withheld: reads.withheld,
		refs:     map[uint64]bool{},
		scans:    map[uint64]int64{},
		kinds:    map[protocol.Kind]bool{},
		people:   map[ID]bool{},
		indexes:  e.indexes,
		validFor: Midnight(rd).AddDate(0, 0, 1).Sub(rd.Now()),
	}
	if who.Role == Resident {
		subject = cmp.Or(subject, who.For, who.ID)
	}
	if subject != "" {
		reads.people[subject] = false
	}
	return &liveReads{reads: reads, subjects: map[ID]ID{}, facts: map[uint64]bool{}, onePerson: subject != ""}
}

// liveReads fills a view's Reads. If it is nil, it notes no read by name.
type liveReads struct {
	reads     *Reads
	subjects  map[ID]ID       // of the minted records that were read
	facts     map[uint64]bool // see auditedFacts
	onePerson bool
}

func (r *liveReads) noteRef(ref protocol.Ref) {
	if r != nil {
		r.reads.refs[refHash(ref)] = true
	}
}

func (r *liveReads) noteGet(ref protocol.Ref, rec *protocol.Record) {
	if r != nil {
		r.noteFound(ref, subjectOf(rec))
		r.reads.Basis.note(ref, rec)
	}
}

func (r *liveReads) noteAllAbout(person ID) {
	if r != nil && person != "" {
		r.reads.people[person] = true
	}
}

func (r *liveReads) noteQuery(q *protocol.Query) {
	owner := r.owner(q)
	if _, known := r.reads.people[owner]; !known && owner != "" {
		r.reads.people[owner] = false
	}
	r.reads.kinds[q.Kind] = r.reads.kinds[q.Kind] || owner == "" && !r.onePerson
	r.reads.noteScan(q)
}

func (r *liveReads) noteScan(q protocol.Query, rows iter.Seq2[protocol.Record, error]) iter.Seq2[protocol.Record, error] {
	r.noteQuery(&q)
	return func(yield func(protocol.Record, error) bool) {
		for rec, err := range rows {
			if err == nil && !q.Shut {
				r.reads.Basis.note(rec.Ref, &rec)
			}
			if err == nil {
				r.noteFound(rec.Ref, subjectOf(&rec))
			}
			if !yield(rec, err) {
				return
			}
		}
	}
}

func subjectOf(rec *protocol.Record) ID {
	if len(rec.Heads) == 0 {
		return ""
	}
	return rec.Head().Subject
}

// noteFound keeps the subject of a record whose ID was minted from a position. A plain ID such as a terminal's
// also names things of other people.
func (r *liveReads) noteFound(ref protocol.Ref, subject ID) {
	r.noteRef(ref)
	r.noteShown(ref.Kind, subject)
	if subject != "" && strings.Count(string(ref.ID), ".") >= 3 {
		r.subjects[ref.ID] = subject
	}
}

// owner is the one person whose records a query can find: it matches on the person, or on one of their records.
func (r *liveReads) owner(q *protocol.Query) ID {
	for _, index := range r.reads.indexes[q.Kind] {
		if at := slices.Index(index.Fields, "person"); index.Name == q.Index && at >= 0 && at < len(q.Match) {
			return ID(q.Match[at])
		}
	}
	for _, text := range q.Match {
		if subject := r.subjects[ID(text)]; subject != "" {
			return subject
		}
	}
	return ""
}

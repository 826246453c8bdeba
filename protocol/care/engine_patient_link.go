package care

import (
	"cmp"
	"errors"
	"fmt"
	"iter"
	"slices"
	"time"

	"xiangyi/protocol"
)

// KindSame is the kind of records that say: these two are one person. ID: the record that is not
// opened any more. Nothing is moved, so that it can be taken back: whoever asks through the
// Engine for what is kept of a person gets what is kept under either name.
const KindSame protocol.Kind = "same-person"

// Same is one of them.
type Same struct {
	Person ID            `json:"person"` // the record that people open
	Other  ID            `json:"other"`
	On     bool          `json:"on"` // false: somebody looked, and they are two
	By     ID            `json:"by"`
	At     time.Time     `json:"at"`
	Rest   protocol.Rest `json:",unknown"`
}

var (
	SameKind            = Declare[Same](KindSame, protocol.ClassPersonal, protocol.RetainClinical, Kind{Subject: "person", Decider: Doctor})
	AllSameRecords      = SameKind.Index(protocol.Index{Name: "all", Time: "at"})
	SameRecordsByPerson = SameKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
	SameRecordsByOther  = SameKind.Index(protocol.Index{Name: "other", Fields: []string{"other"}, Time: "at"})
)

// links is the state of the stage that makes linked records one person.
type links struct {
	indexes map[protocol.Kind][]protocol.Index // nil: scans by person are not merged
	known   map[ID][]ID
	linked  map[ID]bool // every record that has a link; nil until all links were read
	listAt  int         // the size of known at which to try that again
}

// withLinks adds that stage. It reads the links anew, so it finds those that the transaction has written so far.
func (s RequestScope) withLinks(indexes map[protocol.Kind][]protocol.Index) RequestScope {
	s = s.fork()
	s.links = &links{indexes: indexes}
	return s.with(ruleLinks)
}

// resolvesLinks is false for a reader straight from the store. A narrowed scope leaves links to what it narrows.
func (s RequestScope) resolvesLinks() bool { return s.has(ruleLinks) || s.narrowed() }

// linked adds the identity and link rules to a scope that lacks them.
func (s RequestScope) linked() RequestScope {
	if s.resolvesLinks() {
		return s
	}
	if !s.has(ruleIdentity) {
		s = s.another()
	}
	return s.withLinks(nil)
}

func (s RequestScope) allAboutLinked(person ID) (out []protocol.Head, err error) {
	if !s.has(ruleLinks) {
		return s.allAboutStored(person)
	}
	all, err := s.names(person)
	for i := 0; i < len(all) && err == nil; i++ {
		var some []protocol.Head
		some, err = s.allAboutStored(all[i])
		out = append(out, some...)
	}
	return out, err
}

// names lists the records of the person of a record, the main one first. Sites that link while apart can leave a chain
// or a cycle, so it follows links in both directions.
func (s RequestScope) names(id ID) ([]ID, error) {
	if err := s.listLinked(); err != nil {
		return nil, err
	}
	if s.links.linked != nil && !s.links.linked[id] {
		return []ID{id}, nil
	}
	if all, there := s.links.known[id]; there {
		return all, nil
	}
	all, second := []ID{id}, map[ID]int{}
	for i := 0; i < len(all); i++ {
		for _, index := range []protocol.Query{SameRecordsByOther, SameRecordsByPerson} {
			found, err := All(s.beneath(ruleLinks), SameKind, index.For(all[i]))
			if err != nil {
				return nil, err
			}
			for _, link := range found {
				if same := link.Value; same.On && (same.Person == all[i] || same.Other == all[i]) {
					second[same.Other] = 1
					all = appendNew(appendNew(all, same.Person), same.Other)
				}
			}
		}
	}
	slices.SortFunc(all, func(a, b ID) int { return cmp.Or(second[a]-second[b], cmp.Compare(a, b)) })
	if s.links.known == nil {
		s.links.known = map[ID][]ID{}
	}
	for _, each := range all {
		s.links.known[each] = slices.Clip(all)
	}
	return s.links.known[id], nil
}

// listLinked reads all links once they are no more than the people asked about so far, each of whom costs two scans.
// It tries at the first person, at the 16th and at each fourfold, so a page about a few people opens no foreign link.
func (s RequestScope) listLinked() error {
	if s.links.linked != nil || len(s.links.known) < s.links.listAt {
		return nil
	}
	s.links.listAt = max(16, 4*len(s.links.known))
	q := AllSameRecords
	q.Shut = len(s.links.known) == 0
	found, more, err := First(s.beneath(ruleLinks), SameKind, q, len(s.links.known))
	if more || err != nil {
		return err
	}
	s.links.linked = map[ID]bool{}
	for _, link := range found {
		s.links.linked[link.Value.Person], s.links.linked[link.Value.Other] = true, true
	}
	return nil
}

func appendNew[T comparable](ids []T, id T) []T {
	if slices.Contains(ids, id) {
		return ids
	}
	return append(ids, id)
}

// Linked gives a store's reader the rules by which linked records are one person, as in actions and views. Reactions and
// chores read through it.
func (e *Engine) Linked(r protocol.Reader) protocol.Reader {
	s := e.begin(r)
	s.links = &links{indexes: e.indexes}
	return s.with(ruleLinks | ofReaction)
}

// reactingEngine is nil unless the reader is from Engine.Linked.
func reactingEngine(r protocol.Reader) *Engine {
	if s := scopeOf(r); s.is(ofReaction) {
		return s.engine
	}
	return nil
}

// Names lists the linked records of a person, the main one first. It works on any reader.
func Names(r protocol.Reader, id ID) ([]ID, error) {
	if id == "" {
		return []ID{id}, nil
	}
	s := scopeOf(r)
	if s.has(filtered) {
		return Names(s.store, id)
	}
	return s.beneath(ruleClearance).linked().names(id)
}

// SamePerson reports whether two IDs name one record, or linked ones. Use it in place of == on a person's ID.
func SamePerson(r protocol.Reader, a, b ID) (bool, error) {
	if a == b || a == "" || b == "" {
		return a == b, nil
	}
	all, err := Names(r, a)
	return slices.Contains(all, b), err
}

// ReadLinked reads a record whose ID is the person's, under each of their linked records that has one.
func ReadLinked[T any](r protocol.Reader, c Collection[T], person ID) ([]Found[T], error) {
	return ReadLinkedBy(r, c, person, func(id ID) ID { return id })
}

// ReadLinkedBy is ReadLinked of a record whose ID derives from the person's.
func ReadLinkedBy[T any](r protocol.Reader, c Collection[T], person ID, derive func(ID) ID) ([]Found[T], error) {
	records, err := c.declared.linked(r, person, derive)
	if err != nil {
		return nil, err
	}
	return concatDecoded[T](nil, records)
}

func (d *declaration) linked(r protocol.Reader, person ID, derive func(ID) ID) (out []protocol.Record, _ error) {
	all, err := Names(r, person)
	if err != nil {
		return nil, err
	}
	for _, id := range all {
		rec, err := r.Get(d.ref(derive(id)))
		if errors.Is(err, protocol.ErrNotFound) {
			continue
		}
		if err != nil {
			return nil, fmt.Errorf("read %s: %w", d.kind.Kind, err)
		}
		out = append(out, rec)
	}
	return out, nil
}

// Main is the record that people open of the person of a record.
func Main(r protocol.Reader, id ID) (ID, error) {
	all, err := Names(r, id)
	if err != nil {
		return id, err
	}
	return all[0], nil
}

// scanLinked also finds what is kept under a person's other names, where an index begins with the person.
func (s RequestScope) scanLinked(q protocol.Query) iter.Seq2[protocol.Record, error] {
	if !s.has(ruleLinks) {
		return s.scanUnretracted(q)
	}
	if q.Kind == KindResident && len(q.Match) > 0 {
		return s.scanResidents(q)
	}
	byPerson := func(x protocol.Index) bool { return x.Name == q.Index && len(x.Fields) > 0 && x.Fields[0] == "person" }
	if q.Kind == KindSame || len(q.Match) == 0 || !slices.ContainsFunc(s.links.indexes[q.Kind], byPerson) {
		return s.scanUnretracted(q)
	}
	names, err := s.names(ID(q.Match[0]))
	if err == nil && len(names) == 1 {
		return s.scanUnretracted(q)
	}
	if err != nil {
		return func(yield func(protocol.Record, error) bool) { yield(protocol.Record{}, err) }
	}
	return s.mergeScans(q, names)
}

// mergeScans interleaves the scans of a person's names. It reads one record ahead in each, so a caller that stops early does
// not pay for the whole history.
func (s RequestScope) mergeScans(q protocol.Query, names []ID) iter.Seq2[protocol.Record, error] {
	type cursor struct {
		next func() (protocol.Record, error, bool)
		rec  protocol.Record
		err  error
		ok   bool
	}
	order := func(a, b *cursor) int {
		if q.Latest {
			a, b = b, a
		}
		return cmp.Or(a.rec.Indexed.Compare(b.rec.Indexed), cmp.Compare(a.rec.Ref.ID, b.rec.Ref.ID))
	}
	return func(yield func(protocol.Record, error) bool) {
		var open []*cursor
		for _, name := range names {
			one := q
			one.Match = append([]string{string(name)}, q.Match[1:]...)
			next, stop := iter.Pull2(s.scanUnretracted(one))
			defer stop()
			c := &cursor{next: next}
			c.rec, c.err, c.ok = next()
			open = append(open, c)
		}
		for shown := 1; ; shown++ {
			if i := slices.IndexFunc(open, func(c *cursor) bool { return c.err != nil }); i >= 0 {
				yield(protocol.Record{}, open[i].err)
				return
			}
			if open = slices.DeleteFunc(open, func(c *cursor) bool { return !c.ok }); len(open) == 0 {
				return
			}
			c := slices.MinFunc(open, order)
			if !yield(c.rec, nil) || shown == q.Limit {
				return
			}
			c.rec, c.err, c.ok = c.next()
		}
	}
}

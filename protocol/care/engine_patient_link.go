package care

import (
	"cmp"
	"errors"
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

// SameRef names what is known of a record that may be somebody's second.
func SameRef(other ID) protocol.Ref { return protocol.Ref{Kind: KindSame, ID: other} }

// SameKind describes them to a store.
var SameKind = Kind{Record: Same{}, KindSpec: protocol.KindSpec{Kind: KindSame, Class: protocol.ClassPersonal, Retention: protocol.RetainClinical, Indexes: []protocol.Index{
	{Name: "all", Time: "at"}, {Name: "person", Fields: []string{"person"}, Time: "at"}, {Name: "other", Fields: []string{"other"}, Time: "at"}}},
	Decider: Doctor}

// people answers for who is one person, during one look or deed.
type people struct {
	protocol.Reader
	indexes map[protocol.Kind][]protocol.Index
	known   map[ID][]ID
	linked  map[ID]bool // every record that has a link; nil until all links were read
	listAt  int         // the size of known at which to try that again
	roster  []Service   // of an action; see LastSignOfLife
	engine  *Engine     // of a reaction; see Derivation.differs
}

// deedPeople is the same for a transaction.
type deedPeople struct {
	protocol.Tx
	*people
}

// The transaction's own, where both have a method.
func (d deedPeople) Get(ref protocol.Ref) (protocol.Record, error)           { return d.people.Get(ref) }
func (d deedPeople) Heads(ref protocol.Ref) ([]protocol.Rev, error)          { return d.Tx.Heads(ref) }
func (d deedPeople) History(ref protocol.Ref) ([]protocol.Head, error)       { return d.Tx.History(ref) }
func (d deedPeople) Now() time.Time                                          { return d.Tx.Now() }
func (d deedPeople) Site() protocol.Site                                     { return d.Tx.Site() }
func (d deedPeople) PersonID(kind, number string) protocol.ID                { return d.Tx.PersonID(kind, number) }
func (d deedPeople) Clock() protocol.ClockState                              { return d.Tx.Clock() }
func (d deedPeople) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] { return d.people.Scan(q) }
func (d deedPeople) AllAbout(person ID) ([]protocol.Head, error)             { return d.people.AllAbout(person) }

// AllAbout implements protocol.Reader for all names of a person.
func (p *people) AllAbout(person ID) (out []protocol.Head, err error) {
	all, err := p.names(person)
	for i := 0; i < len(all) && err == nil; i++ {
		var some []protocol.Head
		some, err = p.Reader.AllAbout(all[i])
		out = append(out, some...)
	}
	return out, err
}

// names lists the records of the person of a record, the main one first. Sites that link while apart can leave a chain
// or a cycle, so it follows links in both directions.
func (p *people) names(id ID) ([]ID, error) {
	if err := p.listLinked(); err != nil {
		return nil, err
	}
	if p.linked != nil && !p.linked[id] {
		return []ID{id}, nil
	}
	if all, there := p.known[id]; there {
		return all, nil
	}
	all, second := []ID{id}, map[ID]int{}
	for i := 0; i < len(all); i++ {
		for _, index := range []string{"other", "person"} {
			links, err := All[Same](p.Reader, protocol.Query{Kind: KindSame, Index: index, Match: []string{string(all[i])}})
			if err != nil {
				return nil, err
			}
			for _, link := range links {
				if s := link.Value; s.On && (s.Person == all[i] || s.Other == all[i]) {
					second[s.Other] = 1
					all = appendNew(appendNew(all, s.Person), s.Other)
				}
			}
		}
	}
	slices.SortFunc(all, func(a, b ID) int { return cmp.Or(second[a]-second[b], cmp.Compare(a, b)) })
	if p.known == nil {
		p.known = map[ID][]ID{}
	}
	for _, each := range all {
		p.known[each] = slices.Clip(all)
	}
	return p.known[id], nil
}

// listLinked reads all links once they are no more than the people asked about so far, each of whom costs two scans.
// It tries at the first person, at the 16th and at each fourfold, so a page about a few people opens no foreign link.
func (p *people) listLinked() error {
	if p.linked != nil || len(p.known) < p.listAt {
		return nil
	}
	p.listAt = max(16, 4*len(p.known))
	q := protocol.Query{Kind: KindSame, Index: "all", Shut: len(p.known) == 0}
	links, more, err := First[Same](p.Reader, q, len(p.known))
	if more || err != nil {
		return err
	}
	p.linked = map[ID]bool{}
	for _, link := range links {
		p.linked[link.Value.Person], p.linked[link.Value.Other] = true, true
	}
	return nil
}

func appendNew[T comparable](ids []T, id T) []T {
	if slices.Contains(ids, id) {
		return ids
	}
	return append(ids, id)
}

// linkAware is a reader that knows which records are linked.
type linkAware interface{ names(ID) ([]ID, error) }

// linksOf finds the engine's reader behind r. It is nil for a reader straight from the store.
func linksOf(r protocol.Reader) linkAware {
	switch run := r.(type) {
	case *Look:
		r = run.Reader
	case *Deed:
		r = run.Tx
	}
	aware, _ := r.(linkAware)
	return aware
}

// Linked wraps a store's reader as actions and views have it, with linked records as one person. Reactions and chores
// read through it.
func (e *Engine) Linked(r protocol.Reader) protocol.Reader {
	return &people{Reader: e.established(r), indexes: e.indexes, engine: e}
}

// Names lists the linked records of a person, the main one first. It works on any reader.
func Names(r protocol.Reader, id ID) ([]ID, error) {
	if id == "" {
		return []ID{id}, nil
	}
	if aware := linksOf(r); aware != nil {
		return aware.names(id)
	}
	return (&people{Reader: Established(r)}).names(id)
}

// SamePerson reports whether two IDs name one record, or linked ones. Use it in place of == on a person's ID.
func SamePerson(r protocol.Reader, a, b ID) (bool, error) {
	if a == b || a == "" || b == "" {
		return a == b, nil
	}
	all, err := Names(r, a)
	return slices.Contains(all, b), err
}

// ReadLinked reads a record whose ID derives from the person's, under each of their linked records that has one.
func ReadLinked[T any](r protocol.Reader, person ID, ref func(ID) protocol.Ref) ([]Found[T], error) {
	all, err := Names(r, person)
	if err != nil {
		return nil, err
	}
	var out []Found[T]
	for _, id := range all {
		v, rec, err := Read[T](r, ref(id))
		if errors.Is(err, protocol.ErrNotFound) {
			continue
		}
		if err != nil {
			return nil, err
		}
		out = append(out, Found[T]{Record: rec, Value: v})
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

// Scan implements protocol.Reader: where an index begins with the person, what is kept under their
// other names is found too, in the order of the index.
func (p *people) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] {
	if q.Kind == KindResident && len(q.Match) > 0 {
		return p.scanResidents(q)
	}
	at := slices.IndexFunc(p.indexes[q.Kind], func(x protocol.Index) bool { return x.Name == q.Index && len(x.Fields) > 0 && x.Fields[0] == "person" })
	if at < 0 || q.Kind == KindSame || len(q.Match) == 0 {
		return p.Reader.Scan(q)
	}
	names, err := p.names(ID(q.Match[0]))
	if err == nil && len(names) == 1 {
		return p.Reader.Scan(q)
	}
	if err != nil {
		return func(yield func(protocol.Record, error) bool) { yield(protocol.Record{}, err) }
	}
	return p.merge(q, names)
}

// merge interleaves the scans of a person's names. It reads one record ahead in each, so a caller that stops early does
// not pay for the whole history.
func (p *people) merge(q protocol.Query, names []ID) iter.Seq2[protocol.Record, error] {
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
			next, stop := iter.Pull2(p.Reader.Scan(one))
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

package collision

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

// Collision is a record that was created twice.
type Collision struct {
	Ref    protocol.Ref
	First  protocol.ID // patient of the record that keeps the ID; empty for a record about nobody
	Second protocol.ID // patient of the one that moves, by their new ID if that collided too
}

// Plan is what one rejournaled journal needs.
type Plan struct {
	Collisions []Collision    // also those that are repaired
	Repairs    []Repair       // what is left to do
	Records    []protocol.Ref // a later revision of one of these calls for a new Plan
}

// journal is the Changes that a station journaled again under one incarnation.
type journal struct {
	s       *store.Snapshot
	site    protocol.Site
	copies  []protocol.Change
	writes  map[written]bool
	was     map[protocol.Position]protocol.HLC // by original position
	minted  *regexp.Regexp                     // matches the IDs that the site mints
	renamed map[string]string
}

// written identifies a revision under every position. Its time alone does not: two clones can write at one instant.
type written struct {
	at    protocol.HLC
	ref   protocol.Ref
	value string
}

// Find examines the Changes that a site journaled again under an incarnation. It changes nothing.
func Find(s *store.Snapshot, site protocol.Site, inc protocol.Incarnation) (Plan, error) {
	j, err := load(s, site, inc)
	if err != nil {
		return Plan{}, fmt.Errorf("read the rejournaled changes of %s: %w", site, err)
	}
	var plan Plan
	if plan.Collisions, err = j.collisions(); err != nil {
		return Plan{}, fmt.Errorf("find collisions of %s: %w", site, err)
	}
	plan.Records = j.affected()
	for _, ref := range plan.Records {
		repair, err := j.repair(ref)
		if err != nil {
			return Plan{}, fmt.Errorf("plan the repair of %s: %w", ref, err)
		}
		if len(repair.steps) > 0 {
			plan.Repairs = append(plan.Repairs, repair)
		}
	}
	return plan, nil
}

func load(s *store.Snapshot, site protocol.Site, inc protocol.Incarnation) (*journal, error) {
	copies, err := s.Copies(site, inc)
	if err != nil {
		return nil, err
	}
	j := &journal{
		s:       s,
		site:    site,
		copies:  copies,
		writes:  map[written]bool{},
		was:     map[protocol.Position]protocol.HLC{},
		minted:  regexp.MustCompile(regexp.QuoteMeta(string(site)) + `\.[0-9a-z]+\.[0-3]\.[0-9a-z]+-[0-9a-z]+`),
		renamed: map[string]string{},
	}
	for i := range copies {
		c := &copies[i]
		j.was[c.Was] = c.HLC
		for n := range c.Writes {
			j.writes[written{c.HLC, c.Writes[n].Ref, string(c.Writes[n].Value)}] = true
		}
	}
	return j, nil
}

func (j *journal) wrote(h *protocol.Head) bool {
	return h.Site == j.site && j.writes[written{h.HLC, h.Ref, string(h.Value)}]
}

// collisions finds the records that both this journal and another history created, and gives their IDs new names.
func (j *journal) collisions() ([]Collision, error) {
	var out []Collision
	for i := range j.copies {
		c := &j.copies[i]
		for n := range c.Writes {
			w := &c.Writes[n]
			if len(w.Parents) > 0 || !j.minted.MatchString(string(w.Ref.ID)) {
				continue
			}
			g, err := j.graph(w.Ref)
			if err != nil {
				return nil, err
			}
			for _, root := range g.foreignRoots() {
				collides, err := j.rename(c, n, root)
				if err != nil {
					return nil, err
				}
				if collides {
					out = append(out, Collision{Ref: w.Ref, First: root.Subject, Second: w.Subject})
				}
			}
		}
	}
	for i := range out {
		out[i].Second = replace(j, out[i].Second)
	}
	return out, nil
}

// rename renames those IDs within the name of a write's record that mean something else to another root of it. Two
// histories may also both create a record that is named after an older one: that is an ordinary conflict.
func (j *journal) rename(c *protocol.Change, n int, other *protocol.Head) (collides bool, err error) {
	w := &c.Writes[n]
	if other.Site != j.site && other.Subject == w.Subject {
		return false, nil
	}
	for _, id := range j.minted.FindAllString(string(w.Ref.ID), -1) {
		cut := strings.LastIndexByte(id, '-')
		rev, err := protocol.ParseRev(id[:cut] + "~" + id[cut+1:])
		if err != nil {
			continue // it only looks like an ID
		}
		at, own := j.was[rev.Position]
		if !own && id == string(w.Ref.ID) && rev == other.Rev && int(rev.N) == n {
			at, own = c.HLC, true // journaled again more than once, so Was names only the last position
		}
		if !own {
			twice, err := j.mintedForTwoPatients(rev, c, n, other)
			if err != nil {
				return false, err
			}
			if twice {
				j.renamed[id], collides = cmp.Or(j.renamed[id], newID(rev, c.HLC)), true
			}
			continue
		}
		reused, err := j.reused(rev.Position, at, other)
		if err != nil {
			return false, err
		}
		// If this Change minted the record, so did any other root of the site. That decides when a restored county has
		// lost the original position, and the other root was journaled again more than once.
		mints := id == string(w.Ref.ID) && c.Was == rev.Position && int(rev.N) == n
		// Two clones can mint at one instant. The root at the position itself is foreign by its content.
		anotherMint := other.Rev == rev || other.Site == j.site && other.N == rev.N && other.HLC != at
		if reused || mints && anotherMint {
			j.renamed[id], collides = newID(rev, at), true
		}
	}
	return collides, nil
}

// mintedForTwoPatients decides when both roots were journaled again more than once, so that neither names the position
// in its ID. A copy keeps its lane and the order of its writes.
func (j *journal) mintedForTwoPatients(id protocol.Rev, c *protocol.Change, n int, other *protocol.Head) (bool, error) {
	w := &c.Writes[n]
	fits := func(r protocol.Rev) bool { return r.Site == id.Site && r.Lane == id.Lane && r.N == id.N }
	if w.Ref.ID != id.ID() || !fits(c.Rev(n)) || !fits(other.Rev) || other.Subject == w.Subject {
		return false, nil
	}
	original, err := j.s.Change(id.Position)
	if errors.Is(err, protocol.ErrNotFound) {
		return true, nil
	}
	if err != nil {
		return false, err
	}
	namedAfterIt := slices.ContainsFunc(original.Writes, func(o protocol.Write) bool {
		return o.Ref.ID == w.Ref.ID && o.Ref.Kind != w.Ref.Kind
	})
	return !namedAfterIt, nil
}

// reused reports whether a Change of another time stands, or stood, at a position.
func (j *journal) reused(p protocol.Position, at protocol.HLC, other *protocol.Head) (bool, error) {
	c, err := j.s.Change(p)
	if err == nil {
		return c.HLC != at, nil
	}
	if !errors.Is(err, protocol.ErrNotFound) {
		return false, err
	}
	c, err = j.s.Change(other.Position)
	return err == nil && c.Was == p, err
}

// newID has the form of a minted ID. It depends only on the Change that minted the old one, so every round and every
// node chooses the same.
func newID(rev protocol.Rev, at protocol.HLC) string {
	sum := seal.Sum([]byte("xiangyi/collision/1\x00"), []byte(rev.String()+" "+strconv.FormatUint(uint64(at), 10)))
	rev.Incarnation = protocol.Incarnation(binary.BigEndian.Uint64(sum[:]))
	return string(rev.ID())
}

// replace puts the new IDs into a text.
func replace[S ~string](j *journal, text S) S {
	return S(j.minted.ReplaceAllStringFunc(string(text), func(id string) string {
		if renamed, ok := j.renamed[id]; ok {
			return renamed
		}
		return id
	}))
}

// mentions reports whether a write has a renamed ID anywhere.
func (j *journal) mentions(w *protocol.Write) bool {
	text := fmt.Sprint(w.Ref.ID, " ", w.AllScopes(), " ", string(w.Value))
	return replace(j, text) != text
}

// affected lists the records in which the journal used a renamed ID.
func (j *journal) affected() []protocol.Ref {
	if len(j.renamed) == 0 {
		return nil
	}
	var out []protocol.Ref
	for i := range j.copies {
		for n := range j.copies[i].Writes {
			if w := &j.copies[i].Writes[n]; j.mentions(w) && !slices.Contains(out, w.Ref) {
				out = append(out, w.Ref)
			}
		}
	}
	return out
}

package care

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/seal"
)

// reconcileWrites runs the Immediate derivations whose sources an action has written.
func (e *Engine) reconcileWrites(tx RequestScope, who Actor) error {
	for i := range e.derivations {
		v := &e.derivations[i]
		if !v.Immediate {
			continue
		}
		var writes []protocol.Write
		for _, ref := range tx.writes.written {
			if !v.reads(ref.Kind) {
				continue
			}
			rec, err := tx.Get(ref)
			if errors.Is(err, protocol.ErrNotFound) {
				continue // the action went on after a failed write
			}
			if err != nil {
				return fmt.Errorf("reconcile %s: %w", v.Kind, err)
			}
			writes = append(writes, rec.Head().Write)
		}
		r := tx
		if tx.writes.scansCreated = v.tasks != nil; tx.writes.scansCreated {
			r = tx.withLinks(e.indexes) // a task may be under a linked record
			if !slices.ContainsFunc(tx.writes.written, func(ref protocol.Ref) bool { return ref.Kind == KindTask }) {
				writes = exceptOfNewResident(tx.Site(), writes)
			}
		}
		sources, err := v.sourcesOf(r, writes)
		if err != nil {
			return err
		}
		for _, in := range sources {
			d := &Deed{RequestScope: tx.forAction(&v.Action, who, nil).with(ofAction), Actor: who}
			if err := v.Reconcile(d, in.source()); err != nil {
				return err
			}
		}
	}
	return nil
}

// reads reports whether a write of this kind can change a source or an input.
func (v *Derivation) reads(kind protocol.Kind) bool {
	return kind == KindRetraction || kind == v.Source && !v.ofChart() || slices.Contains(v.Inputs, kind)
}

func (v *Derivation) ofChart() bool { return v.Source == KindResident }

// react requests a run for each source whose derived records a Change has left out of date.
func (v *Derivation) react(r protocol.Reader, c protocol.Change) (out []Request, _ error) {
	sources, err := v.sourcesOf(r, c.Writes)
	if err != nil {
		return nil, err
	}
	for _, in := range sources {
		service, _, _ := strings.Cut(string(v.Action.Name), ".")
		q := Request{Actor: Machine(ID(service)), Name: v.Action.Name}
		if q.Input, err = protocol.Encode(&in); err != nil {
			return nil, err
		}
		differs, err := v.differs(r, q)
		if err != nil {
			return nil, fmt.Errorf("rehearse %s: %w", q.Name, err)
		}
		if differs {
			// The default key counts requests, and would shift when a retry finds some of them done.
			q.Key = seal.Sum([]byte(q.Name), q.Input, []byte(c.Position.String())).String()[:32]
			out = append(out, q)
		}
	}
	return out, nil
}

// differs rehearses a run, so that one without effect costs no Change. A refusal counts, to put it on record. So does
// every run for a reader that is not from Engine.Linked.
func (v *Derivation) differs(r protocol.Reader, q Request) (bool, error) {
	e := reactingEngine(r)
	if e == nil {
		return true, nil
	}
	tried := newRehearsal()
	err := e.attempt(&v.Action, scopeOf(r).rehearsing(tried), q.Actor, v.Action.read(q.Input))
	if IsRefusal(err) {
		return true, nil
	}
	return len(tried.trying) > 0, err
}

// sourcesOf lists, each once, the sources that some writes concern. r must not hide withdrawn records.
func (v *Derivation) sourcesOf(r protocol.Reader, writes []protocol.Write) (out []reconcileInput, _ error) {
	for i := range writes {
		sources, err := v.concerned(r, &writes[i])
		if err != nil {
			return nil, fmt.Errorf("find the source of %s: %w", v.Kind, err)
		}
		for _, in := range sources {
			if in.source().Valid() && !slices.Contains(out, in) {
				out = append(out, in)
			}
		}
	}
	return out, nil
}

func (v *Derivation) concerned(r protocol.Reader, w *protocol.Write) ([]reconcileInput, error) {
	if v.tasks != nil {
		return v.tasks.concerned(r, w)
	}
	ref, revised := w.Ref, len(w.Parents) > 0 || slices.Contains(v.Appended, w.Ref.Kind)
	if ref.Kind == KindRetraction {
		t, err := ReadOrNone(r, RetractionKind, ref.ID)
		if err != nil {
			return nil, err
		}
		ref, revised = t.About, true
	}
	switch isInput := slices.Contains(v.Inputs, ref.Kind); {
	case ref.Kind == KindSame, ref.Kind == KindResident && revised:
		if v.IgnoresIdentity {
			return nil, nil
		}
		return v.sourcesAbout(r, appendNew([]ID{ref.ID}, w.Subject)...)
	case isInput && revised, v.ofChart() && (isInput || ref.Kind == v.Kind):
		return v.sourcesAbout(r, w.Subject)
	case ref.Kind == v.Source && !v.ofChart():
		return []reconcileInput{{Person: w.Subject, Source: ref.ID}}, nil
	case ref.Kind == v.Kind:
		in, err := v.namedBy(r, ref)
		if errors.Is(err, protocol.ErrNotFound) {
			return nil, nil // if it has a source, that one's arrival brings both here
		}
		return []reconcileInput{in}, err
	}
	return nil, nil
}

func (v *Derivation) sourcesAbout(r protocol.Reader, people ...ID) (out []reconcileInput, _ error) {
	for _, person := range people {
		if v.ofChart() {
			out = append(out, reconcileInput{Person: person})
			continue
		}
		revisions, err := r.AllAbout(person)
		if err != nil {
			return nil, err
		}
		for _, h := range revisions {
			if h.Ref.Kind == v.Source {
				out = append(out, reconcileInput{Person: h.Subject, Source: h.Ref.ID})
			}
		}
	}
	return out, nil
}

// namedBy finds the source of a derived record, or gives ErrNotFound.
func (v *Derivation) namedBy(r protocol.Reader, derived protocol.Ref) (reconcileInput, error) {
	id := derived.ID
	if v.By != "" {
		record, _, err := Read(r, As[any](derived.Kind), derived.ID)
		if err != nil {
			return reconcileInput{}, err
		}
		id = ID(textAt(record, v.By))
	}
	if !id.Valid() {
		return reconcileInput{}, protocol.ErrNotFound
	}
	source, err := r.Get(protocol.Ref{Kind: v.Source, ID: id})
	if err != nil {
		return reconcileInput{}, err
	}
	return reconcileInput{Person: source.Head().Subject, Source: id}, nil
}

// textAt gives the string at a path such as "about.id" in a decoded record, or "".
func textAt(field any, path string) string {
	for name := range strings.SplitSeq(path, ".") {
		members, _ := field.(map[string]any)
		field = members[name]
	}
	text, _ := field.(string)
	return text
}

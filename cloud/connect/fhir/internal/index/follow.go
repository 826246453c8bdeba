package index

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/cloud/connect/fhir/resource"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/disclosure"
	"xiangyi/protocol/care/service/visits/consult"
)

const batchSize = 1024

// use is a slot of Version.Revs that the records of a kind fill.
type use struct {
	source, slot int
	prefix       string
}

var uses = func() map[protocol.Kind][]use {
	out := map[protocol.Kind][]use{}
	for i, s := range resource.Sources {
		out[s.Kind] = append(out[s.Kind], use{source: i})
		for n, c := range s.Companions {
			out[c.Kind] = append(out[c.Kind], use{i, n + 1, c.Prefix})
		}
	}
	return out
}()

func relevant(c *protocol.Change) bool {
	return slices.ContainsFunc(c.Writes, func(w protocol.Write) bool {
		kind := w.Ref.Kind
		read := slices.Contains(disclosure.ResidentKinds, kind) || resource.IsInput(kind)
		return read || uses[kind] != nil || kind == protocol.KindDestroyed
	})
}

// CatchUp indexes what the feed held when it was called. undated reports that some of that still waits for a county
// Change.
func (x *Index) CatchUp(ctx context.Context) (head Head, undated bool, err error) {
	select {
	case x.turn <- struct{}{}:
		defer func() { <-x.turn }()
	case <-ctx.Done():
		return head, false, ctx.Err()
	}
	last := x.config.Feed.Last()
	if last == 0 {
		return head, false, protocol.ErrClosed // or not yet filled; neither is a reason to rebuild
	}
	if last < x.progress.Cursor {
		err = x.reset()
	}
	for more := true; more && err == nil; more = x.progress.Cursor < last {
		err = x.step(ctx)
	}
	return x.progress.Head, x.progress.Undated != 0, err
}

// step reads the last indexed Change again, to check that this is still the same ledger, and a batch after it.
func (x *Index) step(ctx context.Context) error {
	items, err := x.config.Feed.Next(ctx, max(x.progress.Cursor, 1)-1, batchSize, relevant)
	if err != nil {
		return err
	}
	if x.progress.Cursor > 0 {
		if items[0].Cursor != x.progress.Cursor || items[0].Change.Position.String() != x.progress.Change {
			return x.reset()
		}
		items = items[1:]
	}
	restores, err := x.config.Restores(ctx)
	if err != nil {
		return err
	}
	tx, err := x.db.Begin(true)
	if err != nil {
		return err
	}
	defer tx.Rollback()                                                  // has no effect after Commit
	tx.Bucket(versions).FillPercent, tx.Bucket(times).FillPercent = 1, 1 // their keys only grow
	w := writer{sealedTx: sealedTx{keys: x.keys, tx: tx}, ids: x.config.IDs, restores: restores, progress: x.progress}
	for i := range items {
		w.apply(&items[i])
	}
	if x.unsaved += len(items); w.dirty || x.unsaved >= batchSize {
		if w.putProgress(w.progress); w.err == nil {
			w.err, x.unsaved = tx.Commit(), 0
		}
	}
	if w.err != nil {
		return fmt.Errorf("write FHIR index: %w", w.err)
	}
	x.progress = w.progress
	return nil
}

// writer applies Changes in one transaction.
type writer struct {
	progress
	sealedTx
	ids      resource.IDs
	restores []Restore
}

// tracked is the current state of a record for one source.
type tracked struct {
	Record  care.ID
	Subject care.ID
	Date    int64
	Locked  bool
	Revs    []string
	Clocks  []protocol.HLC
	Parts   int             // the most that it ever had: a dropped part becomes a deletion
	Cursor  protocol.Cursor // of its newest versions
}

func (w *writer) apply(item *protocol.Item) {
	c := &item.Change
	w.Cursor, w.Change = item.Cursor, c.Position.String()
	for n := range c.Writes {
		write := &c.Writes[n]
		for _, u := range uses[write.Ref.Kind] {
			w.revise(u, &protocol.Head{Rev: c.Rev(n), Write: *write, HLC: c.HLC})
		}
		if typ, of := resource.Affected(write); typ != "" {
			w.refresh(typ, of, write.Subject)
		}
		if note, locked := resource.LockedCase(write); locked {
			w.republishChildren(note, "Media")
		}
		if write.Ref.Kind == consult.KindCallConsent {
			id, _ := write.Value.Text("case") // an erased record has none
			w.put(cases, []byte(write.Ref.ID), []byte(id))
		}
		if affects, withholds := disclosure.Restricts(write); affects {
			w.restrict(write, withholds)
		}
		if disclosure.Imports(write) {
			w.flag(write.Subject, "")
		}
		w.followSummary(write)
		if write.Ref.Kind == protocol.KindDestroyed {
			w.erase(write.Value)
		}
	}
	if c.Site != protocol.County {
		return
	}
	at := max(c.HLC.Time().UnixMicro(), w.Head.Time.UnixMicro()+1)
	for _, r := range w.restores { // stations give back the lost county's Changes, with their old clocks
		if w.Cursor >= r.Resumed {
			at = max(at, r.At.UnixMicro()+1)
		}
	}
	if w.Head = (Head{w.Cursor, time.UnixMicro(at)}); w.Undated != 0 {
		w.putRaw(times, number(w.Undated), number(at))
		w.Undated = 0
	}
}

// recordKey gives all segments of a stream one key.
func recordKey(source int, id care.ID) []byte {
	if resource.Sources[source].Kind == consult.KindCallSegment {
		id = id[:strings.LastIndexByte(string(id), '.')+1]
	}
	return append([]byte{byte(source)}, id...)
}

func (w *writer) load(source int, id care.ID) *tracked {
	slots := 1 + len(resource.Sources[source].Companions)
	t := &tracked{Record: id, Revs: make([]string, slots), Clocks: make([]protocol.HLC, slots)}
	key := recordKey(source, id)
	if stored := w.get(records, key); stored != nil {
		w.fail(t.decode(key, stored))
	}
	return t
}

func (w *writer) revise(u use, h *protocol.Head) {
	id, ok := strings.CutPrefix(string(h.Ref.ID), u.prefix)
	t := w.load(u.source, care.ID(id))
	if !ok || t.Record != care.ID(id) {
		return
	}
	// Of concurrent revisions the newest is served, as protocol.Record.Head does.
	follows := slices.ContainsFunc(h.Parents, func(p protocol.Rev) bool { return p.String() == t.Revs[u.slot] })
	if follows || h.HLC >= t.Clocks[u.slot] {
		if t.Revs[u.slot], t.Clocks[u.slot] = h.Rev.String(), h.HLC; u.slot == 0 {
			t.describe(&resource.Sources[u.source], h)
		}
	}
	w.put(revisions, []byte(h.Rev.String()), appendNames(nil, h.Rev.String(), string(h.Ref.Kind), string(h.Ref.ID)))
	for _, parent := range w.parents(&h.Write) {
		w.add(children, []byte(parent.String()), recordKey(u.source, t.Record))
	}
	relabelled := u.slot == 0 && t.Locked != care.Protected(h)
	if relabelled {
		t.Locked = !t.Locked
	}
	w.publish(u.source, t)
	if !relabelled {
		return
	}
	if h.Ref.Kind == consult.KindEntry && t.Parts > 0 { // locked text withholds the media of its whole case
		note, _ := resource.LockedCase(&h.Write)
		w.republishChildren(note, "Communication", "Media")
	}
	w.republishChildren(h.Ref)
}

func (t *tracked) describe(s *resource.Source, h *protocol.Head) {
	if resource.TypeOf(s.Type).Patient {
		t.Subject = h.Subject
	}
	switch {
	case care.Protected(h): // locked from the start, it leaves no trace
	case s.Parts == nil:
		t.Parts = 1
	default:
		t.Parts = max(t.Parts, s.Parts(h.Value))
	}
	text, _ := h.Value.Text(s.Date) // an erased record has no date
	if at, err := time.Parse(time.RFC3339, text); err == nil {
		t.Date = at.UnixMilli()
	} else if day, err := time.ParseInLocation(time.DateOnly, text, care.Zone); err == nil {
		t.Date = day.UnixMilli()
	}
}

// publish adds a version of each of a record's resources at the current cursor.
func (w *writer) publish(source int, t *tracked) {
	s := &resource.Sources[source]
	for part := range t.Parts {
		id := w.ids.Of(s.Type, s.Kind, t.Record, part)
		key := slices.Concat(typePrefix(s.Type), number(w.Cursor), id[:])
		oldKey := slices.Concat(typePrefix(s.Type), number(t.Cursor), id[:])
		old := row(w.tx.Bucket(versions).Get(oldKey))
		first := old == nil || t.Cursor == w.Cursor && old.first()
		if old != nil {
			w.putRaw(versions, oldKey, slices.Concat(number(w.Cursor), old[8:]))
		}
		w.putRaw(versions, key, w.newRow(key, source, part, first, t))
		w.putRaw(byID, slices.Concat(id[:], key), nil)
		if t.Subject != "" {
			w.putRaw(byPatient, slices.Concat(w.patientPrefix(w.ids.Patient(t.Subject), s.Type), key), nil)
		}
		w.Undated = w.Cursor
	}
	t.Cursor = w.Cursor
	key := recordKey(source, t.Record)
	w.put(records, key, t.encode(key))
}

func (w *writer) erase(value protocol.Value) {
	var d protocol.Destroyed
	if protocol.Decode(value, &d) != nil {
		return // the store destroys nothing either
	}
	for _, rev := range d.Revisions {
		names := parseNames(w.get(revisions, []byte(rev)), rev)
		if len(names) != 2 {
			continue // of a kind that is not served
		}
		kind, id := names[0], names[1]
		for _, u := range uses[protocol.Kind(kind)] {
			if t := w.load(u.source, care.ID(strings.TrimPrefix(id, u.prefix))); t.Revs[u.slot] == rev {
				w.publish(u.source, t)
			}
		}
	}
	for _, person := range d.Persons {
		w.republish(person)
	}
}

// followSummary adds the allergens and products that a write names, and renews the patient's other ones.
func (w *writer) followSummary(write *protocol.Write) {
	for typ, names := range resource.SummaryChanges(write) {
		w.refresh(typ, protocol.Ref{}, write.Subject)
		source := slices.IndexFunc(resource.Sources, func(s resource.Source) bool { return s.Type == typ })
		for _, name := range slices.DeleteFunc(names, func(name string) bool { return name == "" }) {
			t := w.load(source, w.ids.Entry(write.Subject, name))
			t.Subject, t.Parts = write.Subject, 1
			w.publish(source, t)
		}
	}
}

package cluster

import (
	"context"
	"crypto/rand"
	"log/slog"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

// forkedCounty is a county's store, to which two histories of the station v01 come.
type forkedCounty struct {
	*store.DB
	t    *testing.T
	keys seal.Keyring
	at   protocol.Cursor
	now  protocol.HLC
}

func newForkedCounty(t *testing.T) *forkedCounty {
	c := &forkedCounty{t: t, keys: seal.Derived(seal.Secrets{County: [32]byte{1}, Site: [32]byte{2}})}
	kinds := care.Kinds(nil)
	for _, kind := range []protocol.Kind{"note", "allergy", care.ResidentKind.Ref("").Kind} {
		kinds = append(kinds, protocol.KindSpec{Kind: kind, Class: protocol.ClassHealth, Retention: protocol.RetainClinical})
	}
	core := store.CoreOptions{Disk: store.NewDisk(), Site: protocol.County, Authority: true, Keys: c.keys, Rand: rand.Reader, Kinds: kinds}
	var err error
	if c.DB, err = store.Open(store.Options{CoreOptions: core, Now: time.Now, Ballast: -1}); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.Close() })
	return c
}

func v01At(inc protocol.Incarnation, seq protocol.Seq) protocol.Position {
	return protocol.Position{Site: "v01", Incarnation: inc, Lane: protocol.Clinical, Seq: seq}
}

func mintedAt(seq protocol.Seq) protocol.ID { return protocol.Rev{Position: v01At(1, seq)}.ID() }

func (c *forkedCounty) arrive(change protocol.Change, ref protocol.Ref, subject protocol.ID, value string, parents ...protocol.Rev) protocol.Rev {
	c.t.Helper()
	c.now++
	change.HLC, change.Outcome = c.now, protocol.Done
	change.Writes = []protocol.Write{{Ref: ref, Subject: subject, Value: protocol.Value(value), Parents: parents, Class: protocol.ClassHealth}}
	protocol.CommitAll(c.keys, &change)
	if err := c.Absorb(store.Arrival{From: c.at, Position: c.at + 1, Changes: []protocol.Change{change}}); err != nil {
		c.t.Fatal(err)
	}
	c.at++
	return change.Rev(0)
}

// heldAt is a Change of the history that reached the county first; copyOf is one of the restored disk.
func heldAt(seq protocol.Seq) protocol.Change { return protocol.Change{Position: v01At(1, seq)} }
func copyOf(seq protocol.Seq) protocol.Change {
	return protocol.Change{Position: v01At(2, seq), Was: v01At(1, seq)}
}

// separate runs one round over all that is stored.
func (c *forkedCounty) separate() {
	c.t.Helper()
	s := &separator{ledger: c, log: slog.New(slog.DiscardHandler), watched: map[protocol.Ref][]store.Lane{}}
	if err := s.examine(c.t.Context(), store.Lane{Site: "v01", Incarnation: 2}); err != nil {
		c.t.Fatal(err)
	}
}

// chart lists the values in a patient's records, with all their history.
func (c *forkedCounty) chart(person protocol.ID) (out string) {
	c.t.Helper()
	err := c.View(c.t.Context(), func(r protocol.Reader) error {
		all, err := r.AllAbout(person)
		for _, about := range all {
			rec, err := r.Get(about.Ref)
			if err != nil {
				return err
			}
			if rec.Conflicted() {
				c.t.Errorf("%s has %d heads", rec.Ref, len(rec.Heads))
			}
			if rec.Head().Subject != person {
				continue
			}
			history, err := r.History(about.Ref)
			if err != nil {
				return err
			}
			for _, h := range history {
				out += string(h.Value)
			}
		}
		return err
	})
	if err != nil {
		c.t.Fatal(err)
	}
	return out
}

func (c *forkedCounty) expectChart(person protocol.ID, has, lacks string) {
	c.t.Helper()
	chart := c.chart(person)
	for word := range strings.FieldsSeq(has) {
		if !strings.Contains(chart, word) {
			c.t.Errorf("%s lacks %s: %s", person, word, chart)
		}
	}
	for word := range strings.FieldsSeq(lacks) {
		if strings.Contains(chart, word) {
			c.t.Errorf("%s has %s: %s", person, word, chart)
		}
	}
}

func (c *forkedCounty) tasks() (out []care.Task) {
	c.t.Helper()
	err := c.View(c.t.Context(), func(r protocol.Reader) error {
		found, err := caretest.Collect[care.Task](r, care.TasksByFor.Where(string(care.Supervisor), "open"))
		for _, f := range found {
			out = append(out, f.Value)
		}
		return err
	})
	if err != nil {
		c.t.Fatal(err)
	}
	return out
}

func (c *forkedCounty) expectTaskNaming(names ...string) {
	c.t.Helper()
	tasks := c.tasks()
	if len(tasks) != 1 || tasks[0].Now || !strings.Contains(tasks[0].Words, names[0]) || !strings.Contains(tasks[0].Words, names[1]) {
		c.t.Errorf("tasks %+v, want one that names %v", tasks, names)
	}
}

func (c *forkedCounty) twoNotes() (note protocol.Ref, first, second protocol.Rev) {
	c.arrive(protocol.Change{Position: v01At(9, 1)}, care.ResidentKind.Ref("x"), "x", `{"name":"甲示例"}`)
	c.arrive(protocol.Change{Position: v01At(9, 2)}, care.ResidentKind.Ref("y"), "y", `{"name":"乙示例"}`)
	note = protocol.Ref{Kind: "note", ID: mintedAt(1)}
	return note, c.arrive(heldAt(1), note, "x", `{"text":"angina"}`), c.arrive(copyOf(1), note, "y", `{"text":"strain"}`)
}

func TestCollidingNotesKeepTheirPatients(t *testing.T) {
	c := newForkedCounty(t)
	note, _, second := c.twoNotes()
	c.separate()
	c.expectChart("x", "angina", "strain")
	c.expectChart("y", "strain", "angina")
	c.expectTaskNaming("甲示例", "乙示例")

	last := c.Last()
	if c.separate(); c.Last() != last {
		t.Error("a second round wrote again")
	}

	// The station amends its note before it hears of the repair.
	c.arrive(protocol.Change{Position: v01At(2, 2)}, note, "y", `{"text":"amended"}`, second)
	c.separate()
	c.expectChart("x", "angina", "strain amended")
	c.expectChart("y", "strain amended", "angina")
}

func TestAChoiceBetweenCollidingNotesIsUndone(t *testing.T) {
	c := newForkedCounty(t)
	note, first, second := c.twoNotes()
	c.arrive(protocol.Change{Position: v01At(9, 3), Action: "conflict.decide"}, note, "y", `{"text":"strain"}`, first, second)
	c.separate()
	c.expectChart("x", "angina", "strain")
	c.expectChart("y", "strain", "angina")
}

func TestMergedResidentsBecomeTwoAgain(t *testing.T) {
	c := newForkedCounty(t)
	id := mintedAt(1)
	resident := care.ResidentKind.Ref(id)
	first := c.arrive(heldAt(1), resident, id, `{"name":"丙示例"}`)
	c.arrive(heldAt(2), protocol.Ref{Kind: "allergy", ID: "of." + id}, id, `{"to":"penicillin"}`)
	second := c.arrive(copyOf(1), resident, id, `{"name":"丁示例"}`)
	c.arrive(copyOf(2), protocol.Ref{Kind: "allergy", ID: "of." + id}, id, `{"to":"aspirin"}`)
	note := protocol.Ref{Kind: "note", ID: mintedAt(3)} // its own ID is free
	c.arrive(copyOf(3), note, id, `{"person":"`+string(id)+`","text":"cough"}`)
	c.arrive(protocol.Change{Position: v01At(9, 1), Action: "conflict.resolve"}, resident, id, `{"name":"丁示例"}`, first, second)

	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan struct{})
	go func() {
		defer close(done)
		(&separator{ledger: c, log: slog.New(slog.DiscardHandler)}).run(ctx)
	}()
	_, err := protocol.News(ctx, c, 0, func(change *protocol.Change) bool { return change.Action == "collision.report" })
	cancel()
	if <-done; err != nil {
		t.Fatal(err)
	}

	var moved protocol.ID
	err = c.View(t.Context(), func(r protocol.Reader) error {
		rec, err := r.Get(note)
		if err == nil {
			moved = rec.Head().Subject
		}
		return err
	})
	if err != nil || moved == id {
		t.Fatalf("the note is about %s, %v", moved, err)
	}
	c.expectChart(id, "丙示例 penicillin", "丁示例 aspirin cough")
	c.expectChart(moved, "丁示例 aspirin cough "+string(moved), "丙示例 penicillin "+string(id))
	c.expectTaskNaming("丙示例", "丁示例")
}

func TestARecordNamedAfterAnOlderOneIsAnOrdinaryConflict(t *testing.T) {
	c := newForkedCounty(t)
	id := mintedAt(1)
	c.arrive(heldAt(1), care.ResidentKind.Ref(id), id, `{"name":"丙示例"}`)
	allergies := protocol.Ref{Kind: "allergy", ID: "of." + id}
	c.arrive(heldAt(2), allergies, id, `{"to":"penicillin"}`)
	c.arrive(protocol.Change{Position: v01At(2, 1), Was: v01At(1, 2)}, allergies, id, `{"to":"aspirin"}`)
	last := c.Last()
	if c.separate(); c.Last() != last {
		t.Error("one patient's two entries were separated")
	}
}

func TestCollisionWithoutPatientsAsksForNoCharts(t *testing.T) {
	c := newForkedCounty(t)
	ref := protocol.Ref{Kind: "note", ID: mintedAt(1)}
	c.arrive(heldAt(1), ref, "", `{"text":"received"}`)
	c.arrive(copyOf(1), ref, "", `{"text":"counted"}`)
	c.separate()
	if tasks := c.tasks(); len(tasks) != 1 || !strings.Contains(tasks[0].Words, "不属于任何居民") || strings.Contains(tasks[0].Words, "两人") {
		t.Errorf("tasks %+v, want one about the station's own records", tasks)
	}
}

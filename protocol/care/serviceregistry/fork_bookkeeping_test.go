package serviceregistry_test

import (
	"bytes"
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/operations/conflict"
)

// putRaw writes as a station of 0.4 does: over all heads, without the engine.
func putRaw(t *testing.T, s *caretest.Site, f *fork, v protocol.Value) {
	_, err := s.Model.Do(t.Context(), protocol.Order{Action: "bare.put"}, func(tx protocol.Tx) error {
		_, err := tx.Put(protocol.Draft{Ref: f.ref(), Subject: "x", Value: v, Scopes: []protocol.Scope{protocol.CatalogueScope}})
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestRecordsCreatedTwiceMergeUnlessTheyAreEvents(t *testing.T) {
	bare := bareKinds()
	w := caretest.New(t, bare, conflict.Service([]care.Service{bare}))
	sites := []*caretest.Site{w.County(), w.Station("v01")}
	forks := forksOf(t, 2, func(k care.Kind) bool {
		ruled := k.Custody || k.MergeHistory != nil || k.Merge != nil && !k.MergesByField()
		return hasTopLevelField(k, "at") && !ruled && !care.IsIdentityRecord(k.Kind)
	})
	for _, f := range forks {
		for i, s := range sites {
			var record map[string]any
			if err := protocol.Decode(f.base, &record); err != nil {
				t.Fatal(err)
			}
			for name, value := range map[string]any{"at": w.Now().AddDate(0, 0, i), "by": fmt.Sprint("d", i), "site": []string{"county", "v01"}[i]} {
				if hasTopLevelField(f.kind, name) {
					record[name] = value
				}
			}
			putRaw(t, s, &f, finished(t, f.kind, record))
		}
	}
	w.Settle()
	for _, f := range forks {
		if rec := f.readAt(sites[1]); rec.Conflicted() == f.kind.MergesByField() {
			t.Errorf("%s has %d heads", f.kind.Kind, len(rec.Heads))
		} else if rec.Conflicted() {
			f.wantOneTask(t, sites[0])
		}
	}
}

func TestEveryKindKeepsWhatAnOldStationDidNotSee(t *testing.T) {
	bare := bareKinds()
	for _, mergedFirst := range []bool{false, true} {
		w := caretest.New(t, bare, conflict.Service([]care.Service{bare}))
		county, old := w.County(), w.Station("v01")
		forks := forksOf(t, 2, care.Kind.MergesByField)
		put := func(s *caretest.Site, value func(fork) protocol.Value) {
			w.Advance(time.Minute)
			for _, f := range forks {
				putRaw(t, s, &f, value(f))
			}
		}
		put(county, func(f fork) protocol.Value { return f.base })
		w.Settle()
		put(county, func(f fork) protocol.Value { return f.edits[0] })
		put(old, func(f fork) protocol.Value { return f.edits[1] })
		old.Upload()
		if mergedFirst {
			old.Cut()
			w.Settle()
			old.Restore()
		}
		put(old, func(f fork) protocol.Value { return f.edits[1] })
		w.Settle()
		for _, f := range forks {
			if rec := f.readAt(old); rec.Conflicted() || !bytes.Equal(rec.Head().Value, f.want) {
				t.Errorf("%s, merged first %v: %d heads\n got %s\nwant %s", f.kind.Kind, mergedFirst, len(rec.Heads), rec.Head().Value, f.want)
			}
		}
	}
}

package credentials

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"testing"
	"testing/iotest"
	"time"

	"xiangyi/edge/stationapi"
	"xiangyi/protocol"
	"xiangyi/protocol/enrol"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
	"xiangyi/replication/store/storetest"
)

// village is a station's disk, over years.
type village struct {
	*testing.T
	dir string
	now time.Time
	all int
}

func newVillage(t *testing.T) *village {
	v := &village{T: t, dir: t.TempDir(), now: time.Date(2030, 5, 6, 4, 0, 0, 0, time.UTC)}
	key, err := seal.NewPrivateKey(rand.Reader)
	v.must(err)
	v.must(v.papers(rand.Reader).change(func(h *held) {
		h.Welcome = enrol.Welcome{Site: "v01", Secret: make([]byte, 32), CountyKey: key.Public().Marshal(), At: v.now}
	}))
	return v
}

func (v *village) must(err error) {
	v.Helper()
	if err != nil {
		v.Fatal(err)
	}
}

func (v *village) papers(random io.Reader) *Papers {
	v.Helper()
	p, err := Open(Config{Path: filepath.Join(v.dir, "papers.json"), Now: func() time.Time { return v.now }, Rand: random, Log: slog.New(slog.DiscardHandler)})
	v.must(err)
	return p
}

// start is that of the program, as far as secrets go. renews is whether it runs long enough that values come under the newest one.
func (v *village) start(renews bool) (s seal.Secrets, needs []uint32) {
	v.Helper()
	p := v.papers(rand.Reader)
	p.Turn()
	s, _, err := p.Secrets()
	v.must(err)
	d, err := store.Open(store.Options{CoreOptions: store.CoreOptions{Dir: filepath.Join(v.dir, "store"), Site: "v01", Keys: seal.Derived(s), Rand: rand.Reader,
		Kinds: storetest.Kinds(), Own: true, Small: true}, Now: func() time.Time { return v.now }, Ballast: -1})
	v.must(err)
	look := func(see func(*store.Snapshot) error) { v.Helper(); v.must(d.Snapshot(v.Context(), see)) }
	look(func(s *store.Snapshot) (err error) { needs, err = s.Secrets(); return err })
	v.must(p.Keep(needs))
	for range 3 {
		v.all++
		_, err := d.Do(v.Context(), protocol.Order{Action: "visit.write", Lane: protocol.Clinical}, func(tx protocol.Tx) error {
			_, err := tx.Put(protocol.Draft{Ref: protocol.Ref{Kind: "visit", ID: protocol.ID(fmt.Sprint("r", v.all))}, Value: protocol.Value(`{"at":"2030-05-06T08:00:00Z","ward":"east"}`)})
			return err
		})
		v.must(err)
	}
	for d.Renew(); renews; time.Sleep(time.Millisecond) {
		look(func(look *store.Snapshot) (err error) {
			renews, err = look.Renewing(s.Newest())
			renews = renews || look.RenewingRows(s.Newest())
			return err
		})
	}
	look(func(s *store.Snapshot) error {
		for n := range v.all {
			if r, err := s.Get(protocol.Ref{Kind: "visit", ID: protocol.ID(fmt.Sprint("r", n+1))}); err != nil || r.Head().Value == nil {
				return fmt.Errorf("visit %d: %w", n+1, err)
			}
		}
		return nil
	})
	v.must(d.Close())
	return s, needs
}

func TestAStationChangesItsSecretOnceAYear(t *testing.T) {
	v := newVillage(t)
	if s, _ := v.start(true); s.Newest() != seal.First {
		t.Errorf("a new one has secret %d", s.Newest())
	}
	v.now = v.now.Add(turnTime + time.Hour)
	p := v.papers(rand.Reader)
	p.Turn() // and the power goes before the records hear of it
	for range 2 {
		if s, _ := v.start(false); s.Newest() != 2 {
			t.Errorf("a year later it has secret %d", s.Newest())
		}
	}
	v.start(true)
	if err := stationapi.AskTurn(filepath.Join(v.dir, "papers.json")); err != nil {
		t.Fatal(err)
	}
	if s, _ := v.start(true); s.Newest() != 3 {
		t.Errorf("somebody asked for the next, and it has secret %d", s.Newest())
	}
	v.start(true)
	s, needs := v.start(true)
	if len(needs) != 1 || needs[0] != 3 || len(s.Later) != 1 {
		t.Errorf("it needs %v, and keeps %d later secrets", needs, len(s.Later))
	}
}

func TestAStationThatCannotDrawASecretGoesOn(t *testing.T) {
	v := newVillage(t)
	v.now = v.now.Add(turnTime + time.Hour)
	p := v.papers(iotest.ErrReader(errors.New("no randomness")))
	p.Turn()
	if s, _, err := p.Secrets(); err != nil || s.Newest() != seal.First {
		t.Errorf("it has secret %d, %v", s.Newest(), err)
	}
	if _, err := os.Stat(stationapi.TurnFile(p.Path)); err == nil {
		t.Error("nobody asked for it")
	}
}

func TestThePapersKeepWhatTheRecordsNeed(t *testing.T) {
	v := newVillage(t)
	p := v.papers(rand.Reader)
	for range 3 {
		v.must(p.turn())
	}
	for _, tt := range []struct {
		needs []uint32
		keeps int
	}{{nil, 3}, {[]uint32{1}, 3}, {[]uint32{3, 2}, 3}, {[]uint32{3}, 2}, {[]uint32{4, 3}, 2}, {[]uint32{4}, 1}} {
		v.must(p.Keep(tt.needs))
		if s, _, err := v.papers(rand.Reader).Secrets(); err != nil || len(s.Later) != tt.keeps || s.Newest() != 4 {
			t.Errorf("the records need %v, and it keeps %d up to %d, %v", tt.needs, len(s.Later), s.Newest(), err)
		}
	}
}

package backup

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/ledger"
	"xiangyi/cloud/nodeapi"
)

// spoilingPlace damages the full backups that it stores, while told to.
type spoilingPlace struct {
	archive.Place
	spoil bool
}

func (p *spoilingPlace) Put(ctx context.Context, name string, write func(io.Writer) error) error {
	return p.Place.Put(ctx, name, func(w io.Writer) error {
		if err := write(w); err != nil || !p.spoil || !strings.HasSuffix(name, ".xyb") {
			return err
		}
		_, err := w.Write([]byte{0})
		return err
	})
}

func TestOnlyProvenBackupsCountAndRotate(t *testing.T) {
	c := newCounty(t)
	place := &spoilingPlace{Place: c.place}
	m := c.manager(place)
	fulls := func() (names []string) {
		all, err := ledger.Chains(t.Context(), place, "")
		c.must(err)
		for _, chain := range all {
			names = append(names, chain.Whole)
		}
		return names
	}
	nextDay := func() error { c.days.Add(1); c.write(); return m.fullIfDue(t.Context()) }

	// An older release's backup is proven where it lies.
	old, err := c.ledger.WriteBackup(t.Context(), place, c.now())
	c.must(err)
	m.last = chain{At: c.now(), Whole: c.now(), Size: old.Size, Made: old}
	c.must(m.fullIfDue(t.Context()))
	if s := m.State(); s.Proven != old.Name || !slices.Equal(fulls(), []string{old.Name}) {
		t.Fatalf("after an upgrade: %+v with %v", s, fulls())
	}

	place.spoil = true
	for range 2 {
		if err := nextDay(); !errors.Is(err, ledger.ErrUnsound) {
			t.Fatalf("a damaged full backup: %v", err)
		}
	}
	if s := m.State(); s.Fault != nodeapi.BackupUnsound || !slices.Equal(fulls(), []string{old.Name}) {
		t.Fatalf("after damaged ones: %+v with %v", s, fulls())
	}
	chain, _, err := ledger.NewestProven(t.Context(), place)
	c.must(err)
	_, size, err := ledger.ProveChain(t.Context(), place, chain, t.TempDir(), c.trust, nil)
	if head, _ := c.ledger.Head(t.Context()); err != nil || size != head.Size {
		t.Fatalf("the proven chain holds %d of %d entries: %v", size, head.Size, err)
	}

	// With the proven chain gone, the damaged one is kept but does not count.
	c.must(os.Remove(filepath.Join(c.place.String(), chain.Links[0])))
	at := m.State().At
	if err := nextDay(); !errors.Is(err, ledger.ErrUnsound) || len(fulls()) != 2 || !m.State().At.IsZero() {
		t.Fatalf("without a chain to continue: %v, %+v with %v", err, m.State(), fulls())
	}

	place.spoil = false
	c.must(nextDay())
	if s := m.State(); s.Fault != "" || !s.At.After(at) || !slices.Equal(fulls(), []string{s.Proven}) {
		t.Fatalf("after a sound one: %+v with %v", s, fulls())
	}
}

func TestStatusNeverCallsAMissingBackupProven(t *testing.T) {
	c := newCounty(t)
	m := c.manager(c.place)
	m.Since = 0
	for _, days := range []int64{365, 0} { // a wrong clock, then the right one
		c.days.Store(days)
		c.write()
		c.must(m.fullIfDue(t.Context()))
	}
	made := m.State()
	c.must(os.Remove(made.Path))
	m.checkPresenceIfDue(t.Context())
	if s := m.State(); s.Fault != nodeapi.BackupMissing || s.Proven != "" || s.Path != "" || !s.At.IsZero() {
		t.Errorf("without its file: %+v", s)
	}
	c.must(m.fullIfDue(t.Context()))
	if s := m.State(); s.Fault != "" || s.Proven == "" || m.checkPresence(t.Context()) != nil {
		t.Errorf("after the next round: %+v", s)
	}
}

package backup

import (
	"context"
	"crypto/rand"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/ledger"
	"xiangyi/protocol"
)

// slowPlace runs a function in the middle of writing a full backup, and before reading one for its proof.
type slowPlace struct {
	archive.Place
	writing, proving func()
}

func once(f *func()) {
	if run := *f; run != nil {
		*f = nil
		run()
	}
}

func (p *slowPlace) Put(ctx context.Context, name string, write func(io.Writer) error) error {
	return p.Place.Put(ctx, name, func(w io.Writer) error {
		err := write(w)
		if strings.HasSuffix(name, ".xyb") {
			once(&p.writing)
		}
		return err
	})
}

func (p *slowPlace) Open(ctx context.Context, name string) (io.ReadCloser, error) {
	if strings.HasSuffix(name, ".xyb") {
		once(&p.proving)
	}
	return p.Place.Open(ctx, name)
}

func shortLog(o *ledger.Options) {
	o.Timeouts.TrailingLogs, o.Timeouts.SnapshotThreshold, o.Timeouts.SnapshotInterval = 4, 1, 5*time.Millisecond
}

// writeLarge adds about 40 KB to the log, which is trimmed by whole files of 4 MB.
func (c *county) writeLarge() {
	noise := make([]byte, 40<<10)
	rand.Read(noise)
	_, err := c.ledger.Do(c.Context(), protocol.Order{Action: "test.large"}, func(tx protocol.Tx) error {
		value := fmt.Appendf(nil, `{"noise":"%s"}`, base64.StdEncoding.EncodeToString(noise))
		_, err := tx.Put(protocol.Draft{Ref: protocol.Ref{Kind: "noise", ID: tx.NewID()}, Value: value})
		return err
	})
	c.must(err)
}

// increment expects a scheduled increment to hold the newest command.
func (c *county) increment(m *Manager) {
	c.Helper()
	done := make(chan error, 1)
	go func() {
		m.startBackup(c.Context(), CatchUpTime)
		_, err := m.incrementalBackup(c.Context())
		done <- err
	}()
	select {
	case err := <-done:
		c.must(err)
	case <-time.After(20 * time.Second):
		c.Fatal("the increment waits")
	}
	if command, _ := c.ledger.State(); m.current().Made.Index < command {
		c.Fatalf("the chain ends at entry %d of %d", m.current().Made.Index, command)
	}
}

func TestIncrementsGoOnDuringASlowFullBackup(t *testing.T) {
	for _, phase := range []string{"write", "proof"} {
		t.Run(phase, func(t *testing.T) {
			c := newCounty(t, shortLog)
			place := &slowPlace{Place: c.place}
			m := c.manager(place)
			c.write()
			c.must(m.fullIfDue(t.Context()))
			old := m.State().Proven
			busy := func() {
				for range 40 {
					for range 3 {
						c.writeLarge()
					}
					c.increment(m)
				}
				time.Sleep(100 * time.Millisecond) // for raft to trim
				if s := m.State(); s.Proven != old || s.Fault != "" {
					t.Errorf("meanwhile: %+v", s)
				}
			}
			if phase == "write" {
				place.writing = busy
			} else {
				place.proving = busy
			}
			c.days.Add(1)
			c.must(m.fullIfDue(t.Context()))
			c.write()
			c.increment(m)
			chains, err := ledger.Chains(t.Context(), c.place, "")
			c.must(err)
			if len(chains) != 1 || chains[0].Whole == old {
				t.Errorf("not rotated: %+v", chains)
			}
			c.expectRestorable()
		})
	}
}

func TestIncrementsBeginBeforeTheFirstProofEnds(t *testing.T) {
	c := newCounty(t)
	place := &slowPlace{Place: c.place}
	m := c.manager(place)
	place.proving = func() {
		c.write()
		c.increment(m)
		if s := m.State(); s.Proven != "" || !s.At.IsZero() {
			t.Errorf("it counts before its proof: %+v", s)
		}
	}
	c.write()
	c.must(m.fullIfDue(t.Context()))
	if s := m.State(); s.At.IsZero() || m.current().Made.Number == 0 {
		t.Errorf("afterwards: %+v", s)
	}
	c.expectRestorable()
}

func TestTheLogWaitsForIncrementsThatFailed(t *testing.T) {
	c := newCounty(t, shortLog)
	c.write()
	m := c.manager(c.place)
	c.must(m.fullIfDue(t.Context()))
	for range 120 {
		c.writeLarge()
	}
	time.Sleep(100 * time.Millisecond) // for raft to trim
	c.increment(m)
	c.expectRestorable()
}

func TestAProofThatCouldNotRunIsRepeatedAndIsNoVerdict(t *testing.T) {
	crash := true
	c := newCounty(t, func(o *ledger.Options) {
		o.TestRestore = func(ctx context.Context, backup io.Reader, dir string) error {
			if crash {
				return errors.New("signal: killed")
			}
			return ledger.TestRestore(ctx, backup, dir, o.Keys, o.Rand)
		}
	})
	m := c.manager(c.place)
	c.write()
	if err := m.fullIfDue(t.Context()); err == nil || m.State().Fault != errUntested.Error() {
		t.Fatalf("%v: %+v", err, m.State())
	}
	whole := m.current().Made.Whole
	if chains, err := ledger.Chains(t.Context(), c.place, ""); err != nil || chains[0].Failed || chains[0].Proven {
		t.Fatalf("%+v: %v", chains, err)
	}
	crash = false
	c.must(m.fullIfDue(t.Context()))
	if s := m.State(); s.Fault != "" || s.Proven != whole {
		t.Errorf("afterwards: %+v", s)
	}
}

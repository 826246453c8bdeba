package store

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/seal"
)

// thief has what every site of the county has, and not this one's own secret; owner has that alone.
type thief struct{ seal.Keyring }
type owner struct{ seal.Keyring }

func (thief) Renewed(uint32, string, uint8) seal.Key { return seal.Key{1} }
func (owner) Person(string, uint8) seal.Key          { return seal.Key{1} }

// opens counts the values that somebody can read.
func opens(t *testing.T, o Options, keys seal.Keyring) (n int) {
	t.Helper()
	o.Keys = keys
	d := openDB(t, o)
	must(t, d.look(func(s *Snapshot) error {
		for seq := protocol.Seq(1); ; seq++ {
			c, err := s.Change(protocol.Position{Site: "v01", Incarnation: d.Incarnation(), Lane: protocol.Clinical, Seq: seq})
			switch {
			case errors.Is(err, protocol.ErrNotFound):
				return nil
			case errors.Is(err, seal.ErrOpen):
			case err != nil:
				return err
			case len(c.Writes[0].Value) > 0:
				n++
			}
		}
	}))
	must(t, d.Close())
	return n
}

func TestOlderValuesAreSealedAnewWhileTheStationWorks(t *testing.T) {
	o := stationOptions(t.TempDir())
	o.Resume = true // opens reads one lane
	d := openDB(t, o)
	const before, during = 3*renewStep + 7, 20
	for i := range before {
		do(t, d, order, putVisit(protocol.ID(fmt.Sprint("r", i)), "east"))
	}
	must(t, d.Close())
	if got := opens(t, o, thief{o.Keys}); got != before {
		t.Fatalf("the thief reads %d of %d values: this test looks for the wrong thing", got, before)
	}

	d = openDB(t, o)
	d.Renew()
	for i := range during {
		do(t, d, order, putVisit(protocol.ID(fmt.Sprint("r", i)), "west"))
	}
	must(t, d.Close()) // in the middle, most likely
	d = openDB(t, o)
	d.Renew()
	for renewing := true; renewing; time.Sleep(time.Millisecond) {
		must(t, d.look(func(s *Snapshot) (err error) { renewing, err = s.Renewing(seal.First); return err }))
	}
	must(t, d.Verify(t.Context()))
	must(t, d.Close())
	if got := opens(t, o, owner{o.Keys}); got != before+during {
		t.Errorf("the station reads %d of its %d values", got, before+during)
	}
	if got := opens(t, o, thief{o.Keys}); got != 0 {
		t.Errorf("the thief still reads %d values", got)
	}
}

func TestANewStationBeginsWithItsOwnKeys(t *testing.T) {
	o := stationOptions(t.TempDir())
	o.Resume = true // opens reads one lane
	o.Own = true
	d := openDB(t, o)
	do(t, d, order, putVisit("a", "east"))
	must(t, d.Close())
	if got := opens(t, o, thief{o.Keys}); got != 0 {
		t.Error("the thief reads it")
	}
	if got := opens(t, o, owner{o.Keys}); got != 1 {
		t.Error("the station does not")
	}
}

func TestWhatWasWrittenSinceIsNotSealedAgain(t *testing.T) {
	d := openDB(t, stationOptions(t.TempDir()))
	do(t, d, order, putVisit("old", "east"))
	piece := func() (rows int) {
		must(t, d.core.Update(func(b *Batch) error {
			_, err := b.Renew(seal.First, 1)
			_, rows = b.Size()
			return err
		}))
		return rows
	}
	if rows := piece(); rows != 1 {
		t.Fatalf("%d rows to say that it begins", rows)
	}
	if rows := piece(); rows != 2 {
		t.Fatalf("%d rows for the older value and the place: this test looks for the wrong thing", rows)
	}
	do(t, d, order, putVisit("new", "east"))
	if rows := piece(); rows != 1 {
		t.Errorf("%d rows for a value under the station's own key, want the place alone", rows)
	}
}

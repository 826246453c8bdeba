package uplink

import (
	"context"
	"encoding/hex"
	"log/slog"
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/seal"
	"xiangyi/replication"
	"xiangyi/replication/blobs"
	"xiangyi/replication/store"
)

type anySignature struct{}

func (anySignature) Verify(_, _ []byte) error { return nil }

// drain is an uplink with a real store and sender, whose link and time are a model.
type drain struct {
	*Uplink
	t      *testing.T
	source *rand.ChaCha8
	random *rand.Rand
	now    time.Time
	photos []Photo

	rate      float64 // bytes a second, which each message misses by up to a fifth
	trip      time.Duration
	estimates map[time.Time]time.Duration
	next      time.Time // of the next estimate
}

func newDrain(t *testing.T, seed byte) *drain {
	d := &drain{t: t, source: rand.NewChaCha8([32]byte{seed}), now: time.Unix(1.9e9, 0), estimates: map[time.Time]time.Duration{}}
	d.random = rand.New(d.source)
	keys, log := seal.Derived(seal.Secrets{County: [32]byte{1}, Site: [32]byte{2}}), slog.New(slog.DiscardHandler)
	start := d.now
	db, err := store.Open(store.Options{Now: func() time.Time { return start }, CoreOptions: store.CoreOptions{
		Dir: t.TempDir(), Site: "v01", Keys: keys, Rand: rand.NewChaCha8([32]byte{seed, 1}), Small: true, Log: log,
		Kinds: []protocol.KindSpec{{Kind: "note", Class: protocol.ClassHealth, Retention: protocol.RetainClinical}},
	}})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { db.Close() })
	d.Uplink = &Uplink{Config: Config{Store: db, Photos: func(context.Context) ([]Photo, error) { return d.photos, nil }}}
	d.urgent = &replication.Sender{
		Journal: db, Lanes: []protocol.Lane{protocol.Urgent, protocol.Clinical, protocol.Administrative, protocol.Media},
		Keys: keys, County: anySignature{}, Rand: d.source, Log: log,
		Now: func() time.Time { return d.now }, Delivered: d.speed.delivered,
	}
	return d
}

// write journals Changes with up to size bytes that do not compress.
func (d *drain) write(lane protocol.Lane, count, size int) {
	for range count {
		noise := make([]byte, 1+d.random.IntN(size))
		_, _ = d.source.Read(noise) // does not fail
		value, err := protocol.Encode(map[string]string{"text": hex.EncodeToString(noise)})
		if err != nil {
			d.t.Fatal(err)
		}
		order := protocol.Order{Actor: protocol.Actor{ID: "d1", Role: "doctor"}, Action: "note.write", Purpose: "care", Lane: lane, Subject: "p1"}
		if _, err = d.Store.Do(d.t.Context(), order, func(tx protocol.Tx) error {
			_, err := tx.Put(protocol.Draft{Ref: protocol.Ref{Kind: "note", ID: tx.NewID()}, Subject: "p1", Value: value})
			return err
		}); err != nil {
			d.t.Fatal(err)
		}
	}
}

func (d *drain) transmission(bytes int) time.Duration {
	return time.Duration(float64(bytes) / d.rate * (0.8 + 0.4*d.random.Float64()) * float64(time.Second))
}

func (d *drain) estimate() {
	if d.now.Before(d.next) {
		return
	}
	lines, err := d.Store.Lines()
	if err != nil {
		d.t.Fatal(err)
	}
	s, err := d.measure(d.t.Context(), lines, true, d.now)
	if err != nil {
		d.t.Fatal(err)
	}
	d.estimates[d.now], d.next = time.Duration(s.Seconds)*time.Second, d.now.Add(2*sampleInterval)
}

// sendChanges keeps the link full, as the sender's window does.
func (d *drain) sendChanges() {
	var flying []replication.Departure
	for d.urgent.Begin(); ; flying = flying[1:] {
		if err := d.urgent.Fill(func(x replication.Departure) { flying = append(flying, x) }); err != nil {
			d.t.Fatal(err)
		}
		if len(flying) == 0 {
			return
		}
		f, err := protocol.DecodeFrame(flying[0].Frame)
		if err != nil {
			d.t.Fatal(err)
		}
		d.now = d.now.Add(d.transmission(len(flying[0].Frame)))
		receipt := protocol.Receipt{Status: protocol.OK, Site: f.Site, Incarnation: f.Incarnation, Lane: f.Lane,
			HighWater: f.First + protocol.Seq(f.Count) - 1, Hash: f.Last}
		if err := d.urgent.Land(flying[0], receipt, nil); err != nil {
			d.t.Fatal(err)
		}
		d.estimate()
	}
}

// sendPhotos waits for the answer to each chunk, and to three questions about each photo, as blobs.Mover does.
func (d *drain) sendPhotos() {
	for ; len(d.photos) > 0; d.photos = d.photos[1:] {
		d.now = d.now.Add(3 * d.trip)
		for chunk, left := 1, int(d.photos[0].Bytes); left > 0; chunk, left = chunk+1, left-blobs.ChunkSize {
			sent, size := d.now, min(left, blobs.ChunkSize)
			d.now = d.now.Add(d.transmission(size) + d.trip)
			d.speed.delivered(size, sent, d.now)
			d.chunkSent(d.photos[0].Ref, chunk)
			d.estimate()
		}
	}
}

func TestEstimateIsWithinAThirdAfterTheFirstTenth(t *testing.T) {
	for seed, c := range []struct {
		kbps   float64
		trip   time.Duration
		photos int
	}{{64, 300 * time.Millisecond, 35}, {256, 300 * time.Millisecond, 35}, {64, 300 * time.Millisecond, 2}, {32, 0, 0}} {
		if testing.Short() && c.photos != 2 {
			continue
		}
		d := newDrain(t, byte(seed))
		d.rate, d.trip = c.kbps*1000/8, c.trip
		d.write(protocol.Urgent, 10, 200)
		d.write(protocol.Clinical, 210, 4000)
		d.write(protocol.Administrative, 600, 8)
		for i := range c.photos {
			d.photos = append(d.photos, Photo{Ref: blobs.Ref{byte(i + 1)}, Bytes: 100_000 + d.random.Uint64N(400_000), At: d.now})
		}
		began := d.now
		d.sendChanges()
		d.sendPhotos()
		tenth, worst, judged := d.now.Sub(began)/10, 0.0, 0
		for at, estimate := range d.estimates {
			// In the last tenth, one frame in flight is a large share of what remains.
			if left := d.now.Sub(at); at.Sub(began) >= tenth && left >= tenth {
				worst, judged = max(worst, math.Abs(estimate.Seconds()/left.Seconds()-1)), judged+1
			}
		}
		t.Logf("%+v: %v in all, worst error of %d estimates %.2f", c, 10*tenth, judged, worst)
		if judged < 5 || worst > 1.0/3 {
			t.Errorf("%+v: too few estimates, or one is off by more than a third", c)
		}
	}
}

func TestSpeedIgnoresSingleSavesAndAStallEndsTheEstimate(t *testing.T) {
	var m speedometer
	start := time.Unix(1.9e9, 0)
	at := func(seconds time.Duration) time.Time { return start.Add(seconds * time.Second) }
	expect := func(when string, now time.Time, want float64, wantMoving bool) {
		t.Helper()
		if rate, moving := m.read(now); math.Round(rate) != want || moving != wantMoving {
			t.Errorf("%s: %v B/s, moving %t", when, rate, moving)
		}
	}
	m.delivered(2000, at(0), at(1))
	expect("too little", at(1), 0, false)
	m.delivered(16_000, at(100), at(102))
	m.delivered(200, at(103), at(104))
	expect("a chunk and a save", at(104), 8000, true)
	expect("stalled", at(200), 8000, false)
	m.delivered(16_000, at(300), at(301))
	expect("another upload", at(301), 16_000, true)
}

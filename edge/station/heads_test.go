package station

import (
	"crypto/rand"
	"encoding/binary"
	"errors"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/proof"
	"xiangyi/protocol/seal"
)

func TestAStationHoldsTheCountyToItsHeads(t *testing.T) {
	key, err := seal.NewPrivateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	leaves := func(n int, salt byte) (out []seal.Digest) {
		for i := range n {
			out = append(out, seal.Sum([]byte{0, salt}, binary.BigEndian.AppendUint64(nil, uint64(i))))
		}
		return out
	}
	published := func(since, n int, salt byte) *protocol.PublishedHead {
		all := leaves(n, salt)
		p := &protocol.PublishedHead{Since: uint64(since), Head: proof.Head{Log: "county", Size: uint64(n), Root: proof.Root(all), At: time.Date(2031, 3, 1, n%24, 0, 0, 0, time.UTC)}}
		if err := p.Head.Sign(key, rand.Reader); err != nil {
			t.Fatal(err)
		}
		if p.Grown, err = proof.Consistency(uint64(since), uint64(n), func(from, to uint64) (seal.Digest, error) { return proof.Root(all[from:to]), nil }); err != nil {
			t.Fatal(err)
		}
		return p
	}
	check := key.Public()
	known := func() *heads {
		h := &heads{county: check}
		for _, p := range []*protocol.PublishedHead{published(0, 5, 1), published(5, 9, 1), published(14, 30, 1) /* one was missed */, published(30, 31, 1)} {
			if err := h.take(p); err != nil {
				t.Fatal(err)
			}
		}
		return h
	}
	forged := published(31, 40, 1)
	forged.Head.Size++
	for name, tt := range map[string]struct {
		next *protocol.PublishedHead
		want error
	}{
		"another past":     {published(31, 40, 2), proof.ErrInconsistent},
		"shorter":          {published(20, 30, 1), proof.ErrInconsistent},
		"not the county's": {forged, proof.ErrHead},
	} {
		h := known()
		if err := h.take(tt.next); !errors.Is(err, tt.want) || h.state().Broken == "" || h.state().Size != 31 {
			t.Errorf("%s: %v, %+v", name, err, h.state())
		}
	}
	restored := func(last uint64) *protocol.PublishedHead { // from a backup of 20 entries
		p := published(20, 24, 3)
		p.Head.Log = "county.2"
		from, newest := published(0, 20, 1).Head, published(0, 31, 1).Head
		newest.Size = last
		r := proof.Restored{Log: p.Head.Log, From: from, Last: newest}
		if err := errors.Join(p.Head.Sign(key, rand.Reader), r.Last.Sign(key, rand.Reader), r.Sign(key, rand.Reader)); err != nil {
			t.Fatal(err)
		}
		p.Restored = []proof.Restored{r}
		return p
	}
	h := known()
	if err := h.take(restored(31)); err != nil || h.state().Lost != 11 || h.state().Size != 24 {
		t.Errorf("a county that says what it lost: %v, %+v", err, h.state())
	}
	if err := known().take(restored(30)); !errors.Is(err, proof.ErrInconsistent) {
		t.Errorf("a county that says less than it lost: %v", err)
	}
	silent := restored(31)
	silent.Restored = nil
	if err := known().take(silent); !errors.Is(err, proof.ErrInconsistent) {
		t.Errorf("a county that came back in silence: %v", err)
	}
	if s := known().state(); s.Broken != "" || s.Size != 31 {
		t.Errorf("%+v", s)
	}
}

// Another key signs for the county from a day on. Whoever copied the one before is heard no more, also if he vouches for a key of his own.
func TestAStationFollowsTheCountysKeys(t *testing.T) {
	var keys [3]*seal.PrivateKey
	for i := range keys {
		var err error
		if keys[i], err = seal.NewPrivateKey(rand.Reader); err != nil {
			t.Fatal(err)
		}
	}
	from := time.Date(2031, 3, 1, 12, 0, 0, 0, time.UTC)
	word := func(next int) proof.Handover {
		h, err := proof.HandOver(rand.Reader, keys[0].Public(), keys[next].Public(), from, func(p seal.PublicKey) proof.Signer {
			if p.Equal(keys[0].Public()) {
				return keys[0]
			}
			return keys[next]
		})
		if err != nil {
			t.Fatal(err)
		}
		return h
	}
	size := 0
	published := func(by int, at time.Time, words ...proof.Handover) *protocol.PublishedHead {
		size++
		p := &protocol.PublishedHead{Since: uint64(size) + 7 /* one was missed */, Head: proof.Head{Log: "county", Size: uint64(size), At: at, Keys: words}}
		if err := p.Head.Sign(keys[by], rand.Reader); err != nil {
			t.Fatal(err)
		}
		return p
	}
	h := &heads{county: keys[0].Public()}
	believes := func(when string, want ...bool) {
		t.Helper()
		for i, key := range keys {
			sig, err := key.Sign(rand.Reader, []byte("a receipt"))
			if err != nil {
				t.Fatal(err)
			}
			if err := h.Verify([]byte("a receipt"), sig); (err == nil) != want[i] {
				t.Errorf("%s: a receipt by key %d: %v", when, i, err)
			}
		}
	}
	believes("it knows one key", true, false, false)
	for _, p := range []*protocol.PublishedHead{published(0, from.Add(-9*time.Hour)), published(0, from.Add(-time.Hour), word(1))} {
		if err := h.take(p); err != nil {
			t.Fatal(err)
		}
	}
	believes("before the day", true, true, false)
	if err := h.take(published(0, from.Add(-time.Minute), word(2))); !errors.Is(err, proof.ErrHandover) {
		t.Errorf("who copied the old key vouches for his own: %v", err)
	}
	if err := h.take(published(1, from.Add(time.Minute), word(1))); err != nil {
		t.Fatal(err)
	}
	believes("after it", false, true, false)
	if err := h.take(published(0, from.Add(time.Hour), word(1))); !errors.Is(err, proof.ErrHead) {
		t.Errorf("the old key signs a head after its day: %v", err)
	}
}

// A box that starts alone after days does not say that it is up to date.
func TestAPageSaysHowOldItIsAfterAStartWithoutALine(t *testing.T) {
	now := time.Date(2031, 3, 4, 1, 0, 0, 0, time.UTC)
	for name, tt := range map[string]struct {
		heard, saved, head, want time.Time
		old                      bool
	}{
		"the county answers":        {heard: now, head: now.Add(-time.Hour), want: now},
		"alone since yesterday":     {heard: now.Add(-10 * time.Hour), head: now, want: now.Add(-10 * time.Hour), old: true},
		"alone since before it ran": {head: now.AddDate(0, 0, -3), want: now.AddDate(0, 0, -3), old: true},
		"after a power cut":         {saved: now.Add(-time.Minute), head: now.Add(-time.Hour), want: now.Add(-time.Minute)},
		"with an older store":       {saved: now.Add(-time.Minute), head: now.Add(-5 * time.Hour), want: now.Add(-5 * time.Hour)},
		"saved under a fast clock":  {saved: now.Add(time.Minute), head: now.Add(-time.Hour), want: now.Add(-time.Hour)},
		"never heard of a county":   {},
	} {
		if f := knownUntil(tt.heard, tt.saved, tt.head, now); !f.AsOf.Equal(tt.want) || f.Old != tt.old {
			t.Errorf("%s: %+v", name, f)
		}
	}
}

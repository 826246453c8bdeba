package intake_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"xiangyi/edge/intake"
	"xiangyi/protocol"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/host/keystore"
)

// shut is a room whose station's safe is shut.
type shut struct {
	*room
	waiting *intake.Waiting
	key     *keystore.Key // nobody has it there
}

func openShut(t *testing.T) *shut {
	t.Helper()
	s, key, err := keystore.New(rand.Reader, time.Now())
	if err != nil {
		t.Fatal(err)
	}
	public, err := s.WaitingKey()
	if err != nil {
		t.Fatal(err)
	}
	return &shut{open(t), &intake.Waiting{Dir: filepath.Join(t.TempDir(), "waiting"), To: public, Rand: rand.Reader}, key}
}

// keep takes messages as a shut station does, until something waits and the broker has nothing left.
func (s *shut) keep() {
	s.t.Helper()
	k := &intake.Keeper{Line: s.in.Line, Measured: intake.Measured{Boot: 9, Now: time.Now}, Waiting: s.waiting}
	ctx, cancel := context.WithTimeout(s.t.Context(), 20*time.Second)
	defer cancel()
	done := make(chan error, 1)
	go func() { done <- k.Run(ctx) }()
	for {
		left, err := s.broker.Left()
		if err != nil {
			s.t.Fatal(err)
		}
		if left == 0 && s.waiting.Count() > 0 {
			break
		}
		select {
		case <-ctx.Done():
			s.t.Fatalf("%d messages are left, %d wait", left, s.waiting.Count())
		case <-time.After(5 * time.Millisecond):
		}
	}
	cancel()
	<-done
}

func TestWhatCameWhileTheSafeWasShutEntersTheRecordWithItsTime(t *testing.T) {
	s := openShut(t)
	publish := s.monitor()
	began := time.Now()
	publish("birth", birth, true)
	s.keep() // it has subscribed: the broker keeps what comes from now on
	publish("vitals/-", spot(1, "187"))
	publish("vitals/-", spot(2, "128"))
	s.keep()
	kept := time.Now()
	files, err := os.ReadDir(s.waiting.Dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range files {
		raw, err := os.ReadFile(filepath.Join(s.waiting.Dir, f.Name()))
		if err != nil || bytes.Contains(raw, []byte("8480-6")) || bytes.Contains(raw, []byte("bp-1")) {
			t.Errorf("%s can be read: %v", f.Name(), err)
		}
	}
	if err := s.waiting.Take(t.Context(), s.key, s.in, nil); err != nil {
		t.Fatal(err)
	}
	values := ""
	for _, c := range s.changes(vitalsigns.Record, 2) {
		var held vitalsigns.Held
		if err := protocol.Decode(c.Writes[0].Value, &held); err != nil {
			t.Fatal(err)
		}
		values += string(held.Reading.Values[0].Value) + " "
		if at := held.Reading.Received; at.Before(began) || at.After(kept) {
			t.Errorf("it came between %v and %v, and is on record at %v", began, kept, at)
		}
	}
	if !strings.Contains(values, "187") || !strings.Contains(values, "128") || s.waiting.Count() != 0 {
		t.Errorf("on record: %s; %d still wait", values, s.waiting.Count())
	}
}

func TestADamagedFileHoldsUpNothing(t *testing.T) {
	s := openShut(t)
	publish := s.monitor()
	publish("birth", birth, true)
	s.keep()
	publish("vitals/-", spot(1, "128"))
	s.keep()
	first := filepath.Join(s.waiting.Dir, "000000000001.waits")
	if err := os.WriteFile(first, []byte("torn"), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := s.waiting.Take(t.Context(), s.key, s.in, nil); err != nil {
		t.Fatal(err)
	}
	s.changes(vitalsigns.Record, 1)
	if _, err := os.Stat(first + ".damaged"); err != nil || s.waiting.Count() != 0 {
		t.Errorf("what was damaged was not kept: %v; %d wait", err, s.waiting.Count())
	}
	s.waiting = &intake.Waiting{Dir: s.waiting.Dir, To: s.waiting.To, Rand: rand.Reader} // the next power cut
	publish("vitals/-", spot(2, "130"))
	s.keep()
	if _, err := os.Stat(first); err == nil {
		t.Error("what came next has the name of what was damaged, and would take its place")
	}
}

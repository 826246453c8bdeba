package fingerprint

import (
	"context"
	"errors"
	"net"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/devices"
)

func TestAFingerIsKnownWhereItWasEnrolled(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		near, far := net.Pipe()
		s, m := &Simulated{}, Open(near)
		go func() { _ = s.Serve(far) }() // ends with the pipe
		defer far.Close()
		defer m.Close()
		ctx := t.Context()
		soon, cancel := context.WithTimeout(ctx, time.Second)
		defer cancel()
		if _, err := m.Identify(soon); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("without a finger: %v", err)
		}
		s.Lay("thumb of one")
		if _, err := m.Identify(ctx); !errors.Is(err, devices.ErrStranger) {
			t.Errorf("a stranger: %v", err)
		}
		if err := m.Enrol(ctx, 7); err != nil {
			t.Fatal(err)
		}
		if place, err := m.Identify(ctx); err != nil || place != 7 {
			t.Errorf("known at %d, %v", place, err)
		}
		if err := m.Enrol(ctx, 8); !errors.Is(err, devices.ErrKnown) {
			t.Errorf("the same finger for somebody else: %v", err)
		}
		s.Lay("thumb of another")
		if _, err := m.Identify(ctx); !errors.Is(err, devices.ErrStranger) {
			t.Errorf("another's finger: %v", err)
		}
		if err := m.Forget(ctx, 7); err != nil || len(s.Knows()) != 0 {
			t.Errorf("forgotten: %v, it keeps %v", err, s.Knows())
		}
	})
}

func TestAModuleThatIsSilentLosesItsLine(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		near, far := net.Pipe()
		defer far.Close()
		go func() { _, _ = far.Read(make([]byte, 64)) }() // hears, and says nothing
		m := Open(near)
		begun := time.Now()
		if _, err := m.Identify(t.Context()); err == nil || devices.Unrecognised(err) || time.Since(begun) != answerTime {
			t.Errorf("after %v: %v", time.Since(begun), err)
		}
	})
}

func TestConfirmationCodes(t *testing.T) {
	for code, want := range map[byte]error{0x17: devices.ErrUnclear, 0x0B: devices.ErrFull} {
		if err := (answer{confirm: code}).err(); !errors.Is(err, want) || !devices.Unrecognised(err) {
			t.Errorf("%#x: %v", code, err)
		}
	}
	if err := (answer{confirm: 0x42}).err(); devices.Unrecognised(err) || !strings.Contains(err.Error(), "0x42") {
		t.Error(err)
	}
}

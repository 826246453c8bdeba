package face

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

func TestAFaceIsKnownWhereItWasEnrolled(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		near, far := net.Pipe()
		s, e := &Simulated{}, Open(near)
		go func() { _ = s.Serve(far) }() // ends with the pipe
		defer far.Close()
		defer e.Close()
		ctx := t.Context()
		soon, cancel := context.WithTimeout(ctx, time.Second)
		defer cancel()
		if _, err := e.Identify(soon); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("with nobody there: %v", err)
		}
		for _, c := range []struct {
			face string
			want error
		}{{"one", devices.ErrStranger}, {"a picture", devices.ErrUnclear}} {
			s.Show(c.face)
			if _, err := e.Identify(ctx); !errors.Is(err, c.want) {
				t.Errorf("%s: %v", c.face, err)
			}
		}
		s.Show("one")
		if err := e.Enrol(ctx, 7); err != nil {
			t.Fatal(err)
		}
		if place, err := e.Identify(ctx); err != nil || place != 7 {
			t.Errorf("known at %d, %v", place, err)
		}
		if err := e.Enrol(ctx, 8); !errors.Is(err, devices.ErrKnown) {
			t.Errorf("the same face for somebody else: %v", err)
		}
		if err := e.Forget(ctx, 7); err != nil || len(s.Knows()) != 0 {
			t.Errorf("forgotten: %v, it keeps %v", err, s.Knows())
		}
	})
}

func TestAnInstrumentThatSpeaksOtherwiseLosesItsLine(t *testing.T) {
	for _, says := range []string{"", "hello\n", `{"ok":false,"why":"licence"}` + "\n", strings.Repeat("x", longest+1)} {
		synctest.Test(t, func(t *testing.T) {
			near, far := net.Pipe()
			defer far.Close()
			go func() {
				_, _ = far.Read(make([]byte, 256)) // the question
				_, _ = far.Write([]byte(says))
			}()
			if err := Open(near).Forget(t.Context(), 1); err == nil || devices.Unrecognised(err) {
				t.Errorf("%.20q: %v", says, err)
			}
		})
	}
}

func TestSlowStartIsAwaitedOnlyOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		near, far := net.Pipe()
		go func() {
			time.Sleep(20 * time.Second)
			_, _ = far.Read(make([]byte, 256))
			_, _ = far.Write([]byte(`{"ok":true,"place":3}` + "\n"))
		}()
		e := Open(near)
		if place, err := e.Identify(t.Context()); place != 3 || err != nil {
			t.Errorf("place %d, %v", place, err)
		}
		start := time.Now()
		if err := e.Forget(t.Context(), 3); err == nil || time.Since(start) != grace {
			t.Errorf("%v after %v", err, time.Since(start))
		}
	})
}

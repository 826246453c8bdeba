package scripted

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"
)

func TestPlayStopsAtTheFirstFailedCheck(t *testing.T) {
	for name, check := range map[string]func(*Script){
		"Check":      func(*Script) { Check(errors.New("the slip")) },
		"Must":       func(*Script) { Must(0, errors.New("the slip")) },
		"Expect":     func(*Script) { Expect("the slip", 1, 2) },
		"Contains":   func(*Script) { Contains("the slip", "number 7", "number", "8") },
		"Eventually": func(s *Script) { s.Eventually(func() { Failf("the slip") }) },
	} {
		s := &Script{Ctx: t.Context()}
		var got []Result
		err := s.Play(func(r Result) error { got = append(got, r); return nil }, []Step{
			{"first", time.Minute, func() string { return "passed" }},
			{"second", 20 * time.Millisecond, func() string { check(s); t.Errorf("%s went on", name); return "" }},
			{"third", time.Minute, func() string { return "passed" }},
		})
		if err == nil || len(got) != 2 {
			t.Fatalf("%s: error %v, reported %+v", name, err, got)
		}
		if !got[0].OK || got[1].OK || !strings.Contains(got[1].Detail, "the slip") {
			t.Errorf("%s: reported %+v", name, got)
		}
	}
}

func TestTryHidesNoOtherPanic(t *testing.T) {
	defer func() {
		if r := recover(); r != "a bug" {
			t.Errorf("recovered %v", r)
		}
	}()
	t.Errorf("Try returned %v", Try(func() { panic("a bug") }))
}

func TestWaitingEndsWithWhatWasMissing(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Millisecond)
	defer cancel()
	err := Try(func() { (&Script{Ctx: ctx}).Poll(time.Millisecond, func() { Failf("the slip") }) })
	if err == nil || !strings.Contains(err.Error(), "the slip") {
		t.Errorf("%v", err)
	}
}

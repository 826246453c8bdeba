package locked

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"time"

	"xiangyi/edge/intake"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/visits/alarm"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
)

const (
	callsFile = "calls.json"
	aboutSign = "xiangyi waiting sign 1"
	// quietTime is how long the desk can silence the bell, as a nurse can at an open station.
	quietTime = 5 * time.Minute
)

// calls is why a locked station rings. It is stored, so that it rings on after another power cut.
type calls struct {
	Called   time.Time `json:"called,omitzero"`   // the last press at the kiosk
	Sign     []byte    `json:"sign,omitempty"`    // the last red flag that was chosen, sealed to the keystore
	Critical time.Time `json:"critical,omitzero"` // the last critical reading
}

func callsPath(w *intake.Waiting) string { return filepath.Join(w.Dir, callsFile) }

// readCalls takes a damaged file for a call.
func readCalls(w *intake.Waiting, now time.Time) (c calls, err error) {
	raw, err := os.ReadFile(callsPath(w))
	if errors.Is(err, fs.ErrNotExist) {
		return c, nil
	}
	if err != nil {
		return c, fmt.Errorf("read the calls of the locked station: %w", err)
	}
	if json.Unmarshal(raw, &c) != nil {
		return calls{Called: now}, nil
	}
	return c, nil
}

// bell is the state of a locked station's alarms.
type bell struct {
	mu sync.Mutex
	calls
	flag       string // of Sign, while this process lasts
	quietUntil time.Time
}

// ring changes the calls. The bell sounds even if they cannot be stored.
func (r *room) ring(change func(*bell)) {
	r.bell.mu.Lock()
	defer r.bell.mu.Unlock()
	change(&r.bell)
	r.bell.quietUntil = time.Time{}
	if err := r.storeCalls(); err != nil {
		r.Log.Error("a call rings, but will not become an alarm after the unlock", "err", err)
	}
}

func (r *room) storeCalls() (err error) {
	if r.bell.flag != "" {
		if r.bell.Sign, err = seal.SealTo(r.waiting.To, r.Rand, []byte(r.bell.flag), []byte(aboutSign)); err != nil {
			return err
		}
	}
	raw, err := json.Marshal(r.bell.calls)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(r.waiting.Dir, 0o700); err != nil {
		return err
	}
	return keystore.Write(callsPath(r.waiting), raw)
}

// call is a press at the kiosk. flag is empty for the call button.
func (r *room) call(flag string) {
	r.ring(func(b *bell) {
		b.Called = r.Now()
		if flag != "" {
			b.flag = flag
		}
	})
}

func (r *room) criticalReading() { r.ring(func(b *bell) { b.Critical = r.Now() }) }

func (r *room) quiet() {
	r.bell.mu.Lock()
	defer r.bell.mu.Unlock()
	r.bell.quietUntil = r.Now().Add(quietTime)
}

// RaiseCalls turns a call that was made while the station was locked into an alarm. A critical reading raises its own
// when it is recorded.
func RaiseCalls(ctx context.Context, w *intake.Waiting, k *keystore.Key, e *care.Engine, terminal care.ID, now time.Time) error {
	c, err := readCalls(w, now)
	if err != nil {
		return err
	}
	if !c.Called.IsZero() {
		flag, _ := k.OpenWaiting(c.Sign, []byte(aboutSign)) // without it, the alarm names no sign
		in := alarm.KioskCall{KioskDanger: care.KioskDanger{Terminal: terminal, Flag: string(flag)}, WhileLocked: c.Called}
		input, err := protocol.Encode(in)
		if err != nil {
			return err
		}
		key := fmt.Sprint("locked-call:", c.Called.UnixNano())
		_, err = e.Do(ctx, care.Request{Actor: care.Machine("alarm"), Name: alarm.ActAtKiosk, Input: input, Key: key})
		if err != nil {
			return fmt.Errorf("raise the call of the locked station: %w", err)
		}
	}
	if err := os.Remove(callsPath(w)); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

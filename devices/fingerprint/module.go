package fingerprint

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"xiangyi/devices"
	"xiangyi/devices/frame"
)

// Module is an open fingerprint module. It implements devices.Recogniser.
type Module struct {
	conn    io.ReadWriteCloser
	decoder *frame.Decoder
}

// Open takes a connection to a module over. It sends nothing.
func Open(conn io.ReadWriteCloser) *Module { return &Module{conn, EF01.New()} }

// Close implements devices.Recogniser. It may be called twice.
func (m *Module) Close() error { return m.conn.Close() }

const (
	ok          = 0x00
	noFinger    = 0x02
	captured    = 0x03 // badly
	unordered   = 0x06
	featureless = 0x07
	notFound    = 0x09
	apart       = 0x0A // two pictures of two fingers
	beyond      = 0x0B // the module's capacity
	residual    = 0x17 // a trace on the sensor, or the finger was not moved

	answerTime = 3 * time.Second        // a module that says nothing for so long is gone
	lookEvery  = 100 * time.Millisecond // for a finger
	places     = 1000                   // that are searched; a module has fewer
)

// Identify implements devices.Recogniser.
func (m *Module) Identify(ctx context.Context) (int, error) {
	if err := m.picture(ctx, 1); err != nil {
		return 0, err
	}
	return m.search()
}

// Enrol implements devices.Recogniser. The finger is looked at twice, and lifted
// between.
func (m *Module) Enrol(ctx context.Context, place int) error {
	if err := m.picture(ctx, 1); err != nil {
		return err
	}
	at, err := m.search()
	if err == nil && at != place {
		return devices.ErrKnown
	}
	if err != nil && !errors.Is(err, devices.ErrStranger) {
		return err
	}
	if err := m.finger(ctx, false); err != nil {
		return err
	}
	if err := m.picture(ctx, 2); err != nil {
		return err
	}
	for _, body := range [][]byte{{0x05}, {0x06, 1, byte(place >> 8), byte(place)}} {
		if _, err := m.ask(body...); err != nil {
			return err
		}
	}
	return nil
}

// Forget implements devices.Recogniser.
func (m *Module) Forget(_ context.Context, place int) error {
	_, err := m.ask(0x0C, byte(place>>8), byte(place), 0, 1)
	return err
}

// picture waits for a finger and takes what makes it different into a buffer.
func (m *Module) picture(ctx context.Context, buffer byte) error {
	if err := m.finger(ctx, true); err != nil {
		return err
	}
	_, err := m.ask(0x02, buffer)
	return err
}

// finger waits until one lies there, or none does.
func (m *Module) finger(ctx context.Context, there bool) error {
	look := time.NewTicker(lookEvery)
	defer look.Stop()
	for {
		a, err := m.exchange(0x01)
		if err != nil {
			return err
		}
		switch {
		case a.confirm == ok && there, a.confirm == noFinger && !there:
			return nil
		case a.confirm != ok && a.confirm != noFinger && a.confirm != captured:
			return a.err()
		}
		select {
		case <-look.C:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// search looks for the picture in buffer 1 at all places.
func (m *Module) search() (place int, err error) {
	a, err := m.ask(0x04, 1, 0, 0, places>>8, places&0xFF)
	if err == nil && len(a.data) < 2 {
		err = errors.New("fingerprint module: an answer without a place")
	}
	if err != nil {
		return 0, err
	}
	return int(a.data[0])<<8 | int(a.data[1]), nil
}

// answer is what the module confirms, and what comes with it.
type answer struct {
	confirm byte
	data    []byte
}

func (a answer) err() error {
	switch a.confirm {
	case ok:
		return nil
	case notFound:
		return devices.ErrStranger
	case noFinger, captured, unordered, featureless, apart, residual:
		return devices.ErrUnclear
	case beyond:
		return devices.ErrFull
	}
	return fmt.Errorf("fingerprint module: code %#02x %s", a.confirm, meanings[a.confirm])
}

// ask is an exchange that must be confirmed.
func (m *Module) ask(body ...byte) (answer, error) {
	a, err := m.exchange(body...)
	if err == nil {
		err = a.err()
	}
	return a, err
}

// exchange sends a command and waits for its answer. A module that gives none
// loses its line: what it says later must meet nobody.
func (m *Module) exchange(body ...byte) (answer, error) {
	late := time.AfterFunc(answerTime, func() { m.conn.Close() })
	defer late.Stop()
	if _, err := m.conn.Write(command(body...)); err != nil {
		return answer{}, fmt.Errorf("fingerprint module: %w", err)
	}
	chunk := make([]byte, 64)
	for {
		n, err := m.conn.Read(chunk)
		for _, e := range m.decoder.Feed(chunk[:max(n, 0)]) {
			if e.Type == "ack" {
				return answer{e.Raw[9], e.Raw[10 : len(e.Raw)-2]}, nil
			}
		}
		if err != nil {
			return answer{}, fmt.Errorf("fingerprint module: %w", err)
		}
	}
}

// Package face speaks to an instrument that recognises faces: a program or a
// terminal of some maker, behind a line of JSON that DESIGN.md describes. It sees
// no picture and no template.
package face

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"time"

	"xiangyi/devices"
)

// Engine is an open instrument. It implements devices.Recogniser.
type Engine struct {
	conn  io.ReadWriteCloser
	in    *bufio.Scanner
	slack time.Duration // beyond the time that the next question allows
}

// Open takes a connection over. It sends nothing.
func Open(conn io.ReadWriteCloser) *Engine {
	e := &Engine{conn, bufio.NewScanner(conn), startTime}
	e.in.Buffer(nil, longest)
	return e
}

const longest = 4 << 10 // of a line

// Close implements devices.Recogniser. It may be called twice.
func (e *Engine) Close() error { return e.conn.Close() }

type question struct {
	Do      string `json:"do"`
	Place   int    `json:"place,omitempty"`
	Seconds int    `json:"seconds,omitempty"`
}

type answer struct {
	OK    bool   `json:"ok"`
	Place int    `json:"place,omitempty"`
	Why   string `json:"why,omitempty"`
}

const (
	lookTime  = 2  // seconds for one look: who leaves the page is looked at no longer
	enrolTime = 30 // seconds
	grace     = 2 * time.Second
	startTime = time.Minute // for the first answer: a program loads its models first
)

// Identify implements devices.Recogniser.
func (e *Engine) Identify(ctx context.Context) (int, error) {
	for {
		a, err := e.ask(question{Do: "identify", Seconds: lookTime})
		if !errors.Is(err, errNobody) {
			return a.Place, err
		}
		if ctx.Err() != nil {
			return 0, ctx.Err()
		}
	}
}

// Enrol implements devices.Recogniser.
func (e *Engine) Enrol(ctx context.Context, place int) error {
	_, err := e.ask(question{Do: "enrol", Place: place, Seconds: enrolTime})
	if errors.Is(err, errNobody) {
		return context.DeadlineExceeded
	}
	return err
}

// Forget implements devices.Recogniser.
func (e *Engine) Forget(_ context.Context, place int) error {
	_, err := e.ask(question{Do: "forget", Place: place})
	return err
}

var errNobody = errors.New("nobody is there")

var whys = map[string]error{
	"nobody": errNobody, "stranger": devices.ErrStranger, "unclear": devices.ErrUnclear,
	"known": devices.ErrKnown, "full": devices.ErrFull,
}

// ask waits for the answer to one question. An instrument that gives none in time
// loses its line: what it says later must meet nobody.
func (e *Engine) ask(q question) (answer, error) {
	late := time.AfterFunc(time.Duration(q.Seconds)*time.Second+e.slack, func() { e.conn.Close() })
	e.slack = grace
	defer late.Stop()
	b, err := json.Marshal(q)
	if err != nil {
		return answer{}, err
	}
	if _, err := e.conn.Write(append(b, '\n')); err != nil {
		return answer{}, fmt.Errorf("face: %w", err)
	}
	if !e.in.Scan() {
		return answer{}, fmt.Errorf("face: no answer: %w", errors.Join(io.ErrUnexpectedEOF, e.in.Err()))
	}
	var a answer
	if err := json.Unmarshal(e.in.Bytes(), &a); err != nil {
		return a, fmt.Errorf("face: answer: %w", err)
	}
	if a.OK {
		return a, nil
	}
	if err, known := whys[a.Why]; known {
		return a, err
	}
	return a, fmt.Errorf("face: the instrument says %.40q", a.Why)
}

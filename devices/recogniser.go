package devices

import (
	"context"
	"errors"
)

// Recogniser knows people by a finger or a face. What a finger or a face looks
// like stays in the instrument: the host keeps the number of a place there, and
// which person that is. One goroutine uses it at a time.
type Recogniser interface {
	// Identify waits for somebody and gives the place where they are known. The
	// error is the context's when nobody came, ErrStranger or ErrUnclear.
	Identify(ctx context.Context) (place int, err error)
	// Enrol looks at somebody, as often as it needs, and keeps them at a place.
	// The error is the context's when nobody came, ErrKnown or ErrUnclear.
	Enrol(ctx context.Context, place int) error
	// Forget empties a place. An empty one is no error.
	Forget(ctx context.Context, place int) error
	Close() error
}

// What a recogniser says of who stands before it. Any other error is one of its
// line: it must be opened again.
var (
	ErrStranger = errors.New("somebody whom it does not know")
	ErrUnclear  = errors.New("not seen clearly")
	ErrKnown    = errors.New("known at another place already")
	ErrFull     = errors.New("no such place: it is full")
)

// Unrecognised reports whether an error is about who stands there, and not about
// the instrument.
func Unrecognised(err error) bool {
	return errors.Is(err, ErrStranger) || errors.Is(err, ErrUnclear) || errors.Is(err, ErrKnown) || errors.Is(err, ErrFull)
}

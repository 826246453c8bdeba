package appointment

import (
	"errors"
	"fmt"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/internal/merge"
)

// KindCounter is the kind of the counters of numbers: one a site and day, which
// only that site writes.
const KindCounter protocol.Kind = "number-counter"

// Counter is the last number that was given out.
type Counter struct {
	Last int           `json:"last"`
	Rest protocol.Rest `json:",unknown"`
}

var CounterKind = care.Declare[Counter](KindCounter, protocol.ClassInternal, protocol.RetainOperational,
	care.Kind{Merge: mergeCounter, Decider: care.Scheduler})

// number is one that is about to be given out.
type number struct {
	text    string
	ref     protocol.Ref
	counter Counter
}

// maxSkip keeps a station's number at 16 characters, the width of a 58 mm slip in large type.
const maxSkip = 30_000

// nextNumber prepares a number without asking anybody: the site, the day it was made (yymmdd) and a count,
// "V01-301126-20417". It can be said over the telephone and does not tell whose it is.
//
// A restored disk has an old counter. So the first number that an incarnation gives on a day skips ahead by an amount
// drawn from the incarnation, and two copies that book 15 times each that day overlap once in 1,000 restores. The number
// only labels a booking; its ID identifies it.
func nextNumber(d *care.Deed) (number, error) {
	date := d.Now().In(care.Zone).Format("060102")
	n := number{ref: CounterKind.Ref(care.ID(d.Site()) + "." + care.ID(date))}
	counter, record, err := care.Read(d, CounterKind, n.ref.ID)
	if err != nil && !errors.Is(err, protocol.ErrNotFound) {
		return n, err
	}
	n.counter = counter
	if now := incarnationOf(d); err != nil || record.Head().Incarnation != now {
		n.counter.Last += int(uint64(now) >> 32 % maxSkip)
	}
	n.counter.Last++
	n.text = fmt.Sprintf("%s-%s-%03d", strings.ToUpper(string(d.Site())), date, n.counter.Last)
	return n, nil
}

// incarnationOf is the incarnation that an action writes under, or zero in a dry run.
func incarnationOf(d *care.Deed) protocol.Incarnation {
	id := string(d.NewID())
	position, err := protocol.ParsePosition(id[:max(strings.LastIndexByte(id, '-'), 0)])
	if err != nil {
		return 0
	}
	return position.Incarnation
}

// use writes that the number is given out. It comes after the record that the
// Change is about.
func (n number) use(d *care.Deed) error {
	_, err := care.Write(d, CounterKind, protocol.Draft{Ref: n.ref, Scopes: own(d.Site())}, &n.counter)
	return err
}

// mergeCounter keeps the higher count of a site that was restored.
var mergeCounter = merge.Decoded(func(x, y *Counter) (*Counter, bool) {
	if y.Last > x.Last {
		x = y
	}
	return x, true
})

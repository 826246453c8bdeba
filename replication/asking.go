package replication

import (
	"cmp"
	"context"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/replication/store"
)

// question is a pull that left.
type question struct {
	pull   Pull
	asked  time.Time
	answer func() ([]byte, error)
	end    context.CancelFunc
	early  *Answer // that came before what it rests on, and waits for it
}

// deep is how many pulls leave behind the one whose answer is next, while scopes
// are walked: else the line would be idle while an answer is stored and the next
// question travels.
const deep = 2

// depart gives the pull whose answer is next.
func (d *Downlink) depart(ctx context.Context) (*question, error) {
	for len(d.ahead) <= deep {
		p, more, err := d.another()
		if err != nil {
			return nil, err
		}
		if !more {
			break
		}
		d.ahead = append(d.ahead, d.send(ctx, p))
	}
	f := d.ahead[0]
	d.ahead = d.ahead[1:]
	return f, nil
}

// another gives the pull that may leave behind those that are under way, if one may.
func (d *Downlink) another() (p Pull, may bool, err error) {
	if len(d.ahead) == 0 {
		p, err = d.ask(nil)
		return p, true, err
	}
	last := &d.ahead[len(d.ahead)-1].pull
	switch {
	case d.again, len(last.Walks) == 0: // what it brings decides what is asked next
		return p, false, nil
	case last.AsOf == 0 && !last.blind():
		// A box that was told nothing yet cannot name what it follows: the county can.
		p = *last
		p.Walks, p.Budget = []store.Walk{{Scope: followed}}, d.reach()
		return p, true, nil
	}
	var under []store.Walk
	unnamed := false
	for _, q := range d.ahead {
		if q.early != nil {
			under = append(under, q.early.Walks...)
			continue
		}
		under = append(under, q.pull.Walks...)
		unnamed = unnamed || q.pull.blind()
	}
	p, err = d.ask(under)
	if unnamed {
		// It brings the last scopes, nobody knows how many. The first are asked for
		// meanwhile when there are so many that the two do not meet, or when the station's
		// own, which tells of all others, did not come to its end.
		own := len(p.Walks) > 0 && p.Walks[0].Scope == protocol.SiteScope(d.Site)
		return p, p.AsOf > 0 && (own || len(p.Walks) > 0 && len(d.Shelf.Scopes()) > manyScopes), err
	}
	// Behind the last walks the digests are asked for, if the county need not wait
	// for news with its answer.
	return p, len(p.Walks) > 0 || p.Position < p.AsOf, err
}

// readAhead asks for the feed behind an answer that has more, so that the county reads while the station stores. Walks
// that are due go first.
func (d *Downlink) readAhead(ctx context.Context, a *Answer) error {
	if !a.More {
		return nil
	}
	p, err := d.ask(nil)
	if err != nil || len(p.Walks) > 0 {
		return err
	}
	p.Position, p.AsOf = a.Position, max(p.AsOf, a.AsOf)
	d.ahead = append(d.ahead, d.send(ctx, p))
	return nil
}

// followed stands in a walk for every scope that the station follows by the county's
// records, the last first.
const followed protocol.Scope = ""

// blind reports whether a pull asks so.
func (p *Pull) blind() bool { return len(p.Walks) == 1 && p.Walks[0].Scope == followed }

// manyScopes are more than a few answers bring.
const manyScopes = 256

// place fits the answer to a blind pull in, which was asked for before the box knew
// its position. One with scopes that are not followed here yet waits while other
// answers may bring them; one of a node that had not come to that position is worth
// nothing, and its scopes are asked for by name.
func (d *Downlink) place(q *question, a *Answer) (fits bool, err error) {
	at, err := d.Shelf.Position()
	if err != nil || len(a.Walks) == 0 || a.AsOf < at {
		return false, err
	}
	follows := map[protocol.Scope]bool{}
	for _, s := range d.Shelf.Scopes() {
		follows[s] = true
	}
	if slices.ContainsFunc(a.Walks, func(w store.Walk) bool { return !follows[w.Scope] }) {
		if len(d.ahead) > 0 {
			d.ahead = append(d.ahead, &question{pull: q.pull, end: q.end, early: a})
		}
		return false, nil
	}
	q.pull.Position, a.Position = at, at
	return true, nil
}

// send asks. Over a line that takes one question at a time it leaves when its answer
// is wanted.
func (d *Downlink) send(ctx context.Context, p Pull) *question {
	ctx, end := context.WithTimeout(ctx, pullTime)
	if d.Health != nil {
		p.Health = d.Health(d.healthLost)
		d.healthLost = false
	}
	if d.Clock != nil {
		p.Clock, p.WantsTime = d.Clock.Reading()
	}
	p.Evidence = d.evidence(p.Epoch)
	request := fromBox(d.Keys, AppendPull(nil, &p))
	if line, ok := d.Line.(Asker); ok {
		return &question{pull: p, end: end, answer: line.Ask(ctx, request), asked: d.now()}
	}
	return &question{pull: p, end: end, answer: func() ([]byte, error) { return d.Line.Pull(ctx, request) }, asked: d.now()}
}

// drop forgets the pulls that are ahead: they asked for what is no longer so.
func (d *Downlink) drop() {
	for _, q := range d.ahead {
		q.end()
	}
	d.ahead = nil
}

// ask makes the next pull; under way are walks that were asked for already.
func (d *Downlink) ask(under []store.Walk) (Pull, error) {
	p := Pull{Site: d.Site, Incarnation: d.Shelf.Incarnation(), Budget: max(d.Budget, d.feed)}
	lines, err := d.Shelf.Lines()
	if err != nil {
		return p, err
	}
	p.lines = lines
	for _, l := range lines {
		if l.Incarnation == p.Incarnation {
			continue
		}
		if n := len(p.Earlier); n == 0 || p.Earlier[n-1].Incarnation != l.Incarnation { // lines stand by incarnation
			p.Earlier = append(p.Earlier, Earlier{Incarnation: l.Incarnation})
		}
		p.Earlier[len(p.Earlier)-1].Tails[l.Lane] = l.Tail
	}
	if p.Position, err = d.Shelf.Position(); err != nil {
		return p, err
	}
	if p.Epoch, err = d.Shelf.Epoch(); err != nil {
		return p, err
	}
	p.Follows = d.follows()
	if p.AsOf, err = d.Shelf.AsOf(); err != nil {
		return p, err
	}
	if p.Walks, err = d.Shelf.NextWalks(d.again, cmp.Or(d.MostWalks, max(d.scopes, minWalks)), under); err != nil {
		return p, err
	}
	if d.again {
		for i := range p.Walks {
			p.Walks[i].After = nil
		}
	}
	if len(p.Walks) > 0 && p.AsOf > 0 { // the first answer says what to ask for: the sooner, the better
		p.Budget = d.reach()
	}
	return p, nil
}

const (
	// mostReach and leastReach bound what one answer may bring while scopes are
	// walked, in bytes before they are packed, to a tenth or so. It begins with
	// some budgets: a walk brings nothing else than what was asked for.
	mostReach  = 512 << 10
	leastReach = 16 << 10
	budgets    = 4
	// swift is how soon an answer comes that could have been twice as large: a cut
	// costs what was under way.
	swift = 1500 * time.Millisecond
	// minWalks scopes are two kilobytes of a pull.
	minWalks = 64
)

// reach is how much the next walk may bring.
func (d *Downlink) reach() uint32 {
	if d.walk == 0 {
		d.walk = min(max(budgets*d.Budget, leastReach), mostReach)
	}
	return d.walk
}

// widen lets the next pull ask for twice as many scopes as an answer brought, or twice as much of the feed, if the
// answer came soon. The feed's limit is lower than the walks', since saves wait while an answer is stored.
func (d *Downlink) widen(q *question, a *Answer) {
	factor := 1
	if d.now().Sub(q.asked) < swift {
		factor = 2
	}
	switch {
	case q.pull.blind():
	case len(a.Walks) > 0:
		d.scopes = min(factor*len(a.Walks), walkMost)
	case a.More:
		d.feed = min(uint32(factor)*q.pull.Budget, budgets*d.Budget)
	default:
		d.feed, d.scopes = 0, 0
	}
}

// learn fits it to the line: twice as much after an answer that came soon, half
// of it after one that did not come.
func (d *Downlink) learn(q *question, err error) {
	d.healthLost = d.healthLost || err != nil && q.pull.Health != nil
	if err != nil {
		d.feed, d.scopes = 0, 0
	}
	switch {
	case len(q.pull.Walks) == 0:
	case err != nil:
		d.walk = max(d.walk/2, leastReach)
	case d.now().Sub(q.asked) < swift:
		d.walk = min(2*d.walk, mostReach)
	}
}

// follows names what the station follows now. It hashes the list only when that has changed.
func (d *Downlink) follows() [8]byte {
	if scopes := d.Shelf.Scopes(); !slices.Equal(scopes, d.named) {
		d.named, d.name = scopes, SumScopes(slices.Sorted(slices.Values(scopes)))
	}
	return d.name
}

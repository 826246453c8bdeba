package gateway

import (
	"container/heap"
	"sync"
	"time"

	"xiangyi/protocol"
)

// Frames go into the ledger in turns. A station that sends as much as its line carries
// must not make another wait whose one frame says that somebody has chest pain: so what
// cannot enter yet waits here, a queue for each station, and the next to enter is the
// one that was let in least, by bytes, since it had something waiting. Within a station
// the more urgent lane goes first; a lane keeps its order.

const (
	// doorway bounds what is on its way through the ledger, in bytes and in frames:
	// enough for its batches to be large, and less than a second of its work.
	doorway       = 1 << 20
	doorwayFrames = 128
	// queueMost is what one station may have waiting. An honest one stays within its
	// credit, for each of its two connections.
	queueMost = 4 << 20
	// shared is what all stations together may have under way; each gets its part.
	shared      = 32 << 20
	leastCredit = 64 << 10
	mostCredit  = 1 << 20

	// New frames wait up to gatherTime for at least gatherFrames small ones that are in flight. They could not overtake
	// those anyway. A limit below a loaded node's commit time makes its groups small just when it has no CPU to spare.
	gatherTime   = 250 * time.Millisecond
	gatherFrames = 2
	smallFrame   = 2 << 10 // bytes, on average
)

// arrival is a frame at the door. Enter is called when its turn has come, one after the
// other; it must call done when the frame is through.
type arrival struct {
	site  string
	lane  protocol.Lane
	size  int
	enter func(done func())
}

// queue is what waits of a station.
type queue struct {
	site  string
	lanes [protocol.Lanes][]arrival
	bytes int
	spent uint64 // bytes that were let in, on the scale of turns.level
	at    int    // in the heap; -1: nothing waits
}

type turns struct {
	mu      sync.Mutex
	queues  map[string]*queue
	waiting byTurn
	level   uint64 // how far the one whose turn it was had come
	bytes   int    // on their way through the ledger
	frames  int
	wake    chan struct{}
	flush   func() // Leading.Flush
}

func newTurns() *turns { return &turns{queues: map[string]*queue{}, wake: make(chan struct{}, 1)} }

// put lets a frame wait for its turn. It is false when its station has too much waiting.
func (t *turns) put(a arrival) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	q := t.queues[a.site]
	if q == nil {
		q = &queue{site: a.site, at: -1}
		t.queues[a.site] = q
	}
	if q.bytes+a.size > queueMost {
		return false
	}
	q.lanes[a.lane] = append(q.lanes[a.lane], a)
	q.bytes += a.size
	if q.at < 0 {
		q.spent = max(q.spent, t.level) // who was silent has saved up nothing
		heap.Push(&t.waiting, q)
	}
	t.rouse()
	return true
}

func (t *turns) rouse() {
	select {
	case t.wake <- struct{}{}:
	default:
	}
}

// next takes the frame whose turn it is, if one waits and the doorway has room.
func (t *turns) next() (a arrival, ok bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if len(t.waiting) == 0 || t.bytes >= doorway || t.frames >= doorwayFrames {
		return a, false
	}
	q := t.waiting[0]
	for lane := range q.lanes {
		if len(q.lanes[lane]) > 0 {
			a, q.lanes[lane][0] = q.lanes[lane][0], arrival{} // the queue's memory keeps no frame
			q.lanes[lane] = q.lanes[lane][1:]
			break
		}
	}
	t.level = q.spent
	q.spent += uint64(a.size)
	q.bytes -= a.size
	if q.bytes == 0 {
		heap.Pop(&t.waiting)
		t.forget()
	} else {
		heap.Fix(&t.waiting, 0)
	}
	t.bytes, t.frames = t.bytes+a.size, t.frames+1
	return a, true
}

// forget drops queues that have nothing to remember, when there are many.
func (t *turns) forget() {
	if len(t.queues) < 2*len(t.waiting)+64 {
		return
	}
	for site, q := range t.queues {
		if q.at < 0 && q.spent <= t.level {
			delete(t.queues, site)
		}
	}
}

func (t *turns) done(size int) {
	t.mu.Lock()
	t.bytes, t.frames = t.bytes-size, t.frames-1
	t.mu.Unlock()
	t.rouse()
}

// run lets frames in until stop is closed.
func (t *turns) run(stop <-chan struct{}) {
	for {
		select {
		case <-stop:
			return
		case <-t.wake:
		}
		if t.enterGroup(stop) {
			t.gather()
		}
	}
}

// enterGroup lets in the frames whose turn it is, and reports whether there were any. The count is bounded because
// refused frames make room at once, and a stream of them must not put off the flush.
func (t *turns) enterGroup(stop <-chan struct{}) (entered bool) {
	for n := 0; n < doorwayFrames && !stopped(stop); n++ {
		a, ok := t.next()
		if !ok {
			break
		}
		entered = true
		a.enter(func() { t.done(a.size) })
	}
	if t.flush != nil {
		t.flush()
	}
	return entered
}

// gather is group commit: frames that arrive while several small ones are in flight enter together after them, and
// share their fsyncs and raft messages. A lone frame never waits, and large frames are batches already.
func (t *turns) gather() {
	frames, bytes := t.inFlight()
	if frames < gatherFrames || bytes > frames*smallFrame {
		return
	}
	defer t.rouse() // for the arrivals whose signal is taken here
	for limit := time.After(gatherTime); frames > 0; frames, _ = t.inFlight() {
		select {
		case <-t.wake:
		case <-limit:
			return
		}
	}
}

func (t *turns) inFlight() (frames, bytes int) {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.frames, t.bytes
}

func stopped(stop <-chan struct{}) bool {
	select {
	case <-stop:
		return true
	default:
		return false
	}
}

// credit is how much a station may have under way now: less when many have something
// waiting.
func (t *turns) credit() uint32 {
	t.mu.Lock()
	defer t.mu.Unlock()
	return uint32(min(max(shared/(len(t.waiting)+1), leastCredit), mostCredit))
}

// byTurn is a heap of stations with something waiting: who was let in least comes first.
type byTurn []*queue

func (b byTurn) Len() int           { return len(b) }
func (b byTurn) Less(i, j int) bool { return b[i].spent < b[j].spent }
func (b byTurn) Swap(i, j int)      { b[i], b[j] = b[j], b[i]; b[i].at, b[j].at = i, j }
func (b *byTurn) Push(q any)        { q.(*queue).at = len(*b); *b = append(*b, q.(*queue)) }
func (b *byTurn) Pop() any {
	old := *b
	q := old[len(old)-1]
	q.at, *b = -1, old[:len(old)-1]
	return q
}

package intake_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/service/records/vitalsigns"
)

var queueSeeds = flag.String("seeds", "1-20", "the seeds of TestQueueOfPatients, as FIRST-LAST")

const (
	queueLength     = 10
	seedsPerStation = 10
)

// A queue of patients uses one device, whose deliveries are cut, delayed and repeated while its clock is set and the
// station restarts. Every fifth seed has no faults. A failure prints what happened; repeat it with -seeds N-N.
func TestQueueOfPatients(t *testing.T) {
	var first, last int
	if _, err := fmt.Sscanf(*queueSeeds, "%d-%d", &first, &last); err != nil {
		t.Fatalf("-seeds: %v", err)
	}
	for from := first; from <= last; from += seedsPerStation {
		t.Run(fmt.Sprint("from-", from), func(t *testing.T) {
			t.Parallel()
			var names []care.ID
			for seed := from; seed <= min(last, from+seedsPerStation-1); seed++ {
				names = append(names, care.ID(fmt.Sprint("seed-", seed)))
			}
			s := openQueueStation(t, names)
			for i, name := range names {
				t.Run(string(name), func(t *testing.T) {
					s.t = t
					newQueue(s, name, from+i).play()
				})
			}
		})
	}
}

// measurement is the truth about one value, which is unique in its queue.
type measurement struct {
	patient  care.ID
	systolic int
	taken    time.Time
	clock    time.Time // the device's; zero without one
	turn     care.ID
	started  time.Time // its turn
	answered bool      // its turn got a reading
	payload  string    // kept for retransmission

	stored         bool // the station acknowledged it
	mustBeFiled    bool
	mustBeHeld     bool // it may answer an earlier turn that got no reading
	unrecognisable bool // late without any sign of it, as the manual lists
}

func (m *measurement) stamp(layout string) string {
	if m.clock.IsZero() {
		return ""
	}
	return m.clock.Format(layout)
}

type queue struct {
	*queueStation
	rand   *rand.Rand
	name   care.ID
	faulty bool
	device queueDevice

	clockless bool
	heartbeat func(clock time.Time) // nil without heartbeats
	skew      time.Duration         // how far the device's clock is ahead
	unsettled int                   // prompt readings that may still be held after the clock was set

	all       []*measurement
	backlog   []func()       // what arrives when the link is back
	overtaken []*measurement // they arrive early in the turn after the next
	turnUsed  bool           // by an unrecognisable reading
	events    []string
}

func newQueue(s *queueStation, name care.ID, seed int) *queue {
	s.advance(s.now().Truncate(time.Hour).Add(time.Hour).Sub(s.now()))
	q := &queue{queueStation: s, rand: rand.New(rand.NewPCG(uint64(seed), 0)), name: name, faulty: seed%5 != 0}
	skews := []time.Duration{0, 0, 90 * time.Second, -90 * time.Second, -25 * time.Minute, 430 * time.Minute, -9000 * time.Hour}
	q.skew = skews[q.rand.IntN(len(skews))]
	switch q.rand.IntN(6) {
	case 0:
		q.device = newSerialCuff(q)
	case 1, 2:
		q.device, q.clockless = newHL7Monitor(q), q.chance(5)
	default:
		cuff := &mqttCuff{wire: wire{queue: q}, qos: byte(1 + q.rand.IntN(2)), clean: q.chance(2), boot: 1}
		q.device = cuff
		switch q.rand.IntN(3) {
		case 0:
			q.clockless = true
		case 1:
			q.heartbeat = cuff.heartbeat
		default:
			q.skew = skews[q.rand.IntN(4)] // a larger one holds the first two readings; clock steps cover that
		}
		q.note("QoS %d, clean session %t, heartbeats %t", cuff.qos, cuff.clean, q.heartbeat != nil)
	}
	q.note("%T, clockless %t, clock ahead by %v", q.device, q.clockless, q.skew)
	return q
}

func (q *queue) note(format string, args ...any) {
	q.events = append(q.events, q.now().Format("15:04:05 ")+fmt.Sprintf(format, args...))
}

func (q *queue) chance(oneIn int) bool { return q.rand.IntN(oneIn) == 0 }

// fault spares the first patient: a device's first message has nothing to be compared with.
func (q *queue) fault(oneIn int) bool { return q.faulty && len(q.all) > 0 && q.chance(oneIn) }

func (q *queue) wait(least, most int) {
	q.advance(time.Duration(least*1000+q.rand.IntN((most-least)*1000)) * time.Millisecond)
}

func (q *queue) play() {
	defer func() {
		q.plug()
		q.device.disconnect()
		if q.t.Failed() {
			q.t.Log("\n" + strings.Join(q.events, "\n"))
		}
	}()
	began := q.store.Last()
	for n := range queueLength {
		q.betweenPatients(n)
		q.turn(n)
	}
	q.betweenPatients(queueLength)
	q.flush()
	q.verify(began)
}

func (q *queue) betweenPatients(n int) {
	monitor, isHL7 := q.device.(*hl7Monitor)
	serial, isSerial := q.device.(*serialCuff)
	if isSerial {
		serial.connect()
		q.wait(120, 121) // the manual's limit for a clock without seconds
	}
	q.wait(10, []int{30, 240, 1500}[q.rand.IntN(3)])
	if q.intakeStopped || q.fault(30) {
		q.note("the station restarts")
		q.stop()
		q.device.disconnect()
		q.start()
		if isHL7 {
			monitor.plugIn()
		}
	}
	// Steps are hours and all differ: the manual excepts a step that equals a delay.
	if !q.clockless && q.fault(10) {
		step := time.Duration(1-2*q.rand.IntN(2)) * 3 * time.Hour << n
		q.note("the device's clock is set by %v", step)
		q.skew, q.unsettled = q.skew+step, 3
	}
	if isHL7 && q.fault(6) {
		q.note("a connection is left idle")
		monitor.abandon()
	}
	if q.heartbeat != nil && q.backlog == nil {
		q.heartbeat(q.now().Add(q.skew))
	}
}

func (q *queue) turn(n int) {
	m := &measurement{patient: patientID(n), systolic: 110 + 10*q.rand.IntN(11) + n}
	who := protocol.Actor{ID: m.patient, Role: care.Resident, Method: care.ByCard, Terminal: q.terminals[q.name]}
	q.noteAnswer()
	m.turn, m.started = q.do(who, "exam.start", vitalsigns.Start{Person: m.patient, What: observation.Pressure}).About.ID, q.now()
	q.note("%s starts", m.patient)
	q.turnUsed = false
	q.wait(1, 10)
	wasDown := q.backlog != nil
	if !q.chance(4) {
		q.flush()
	}
	if len(q.overtaken) > 0 && q.backlog == nil && q.overtaken[0] != q.all[n-1] {
		q.device.deliver(q.overtaken[0])
		q.overtaken = q.overtaken[1:]
	}
	if _, isSerial := q.device.(*serialCuff); !isSerial && q.backlog == nil && q.fault(6) {
		q.note("an earlier message is sent again")
		q.device.deliver(q.all[q.rand.IntN(n)])
	}
	q.wait(5, 60)
	m.taken = q.now()
	if !q.clockless {
		m.clock = m.taken.Add(q.skew)
	}
	q.note("%s measures %d", m.patient, m.systolic)
	switch {
	case q.backlog != nil:
		q.delay(m)
	case q.clockless && q.fault(4): // may leave the device a reading behind for several turns
		q.delay(m)
	case q.clockless && q.fault(6):
		q.note("this message is overtaken by the next")
		q.overtaken = append(q.overtaken, m)
	case wasDown: // the manual excepts a link that is always equally late
		q.device.deliver(m)
	case q.fault(5):
		q.delay(m)
	case q.fault(4):
		if resume := q.device.interrupt(m); resume != nil {
			q.backlog = append(q.backlog, resume)
		}
	case q.fault(40):
		q.note("the station goes down, its broker last")
		q.stopIntake()
		q.intakeStopped = true
		q.device.deliver(m)
	default:
		q.device.deliver(m)
	}
	q.all = append(q.all, m)
	if w := q.page(m); w.Offer != nil && w.Offer.Figures[0].Figure == fmt.Sprint(m.systolic, "/80") && !q.chance(4) {
		q.note("%s confirms what the display shows", m.patient)
		q.do(who, vitalsigns.Confirm, w.Offer.Confirmation)
		m.mustBeHeld, m.mustBeFiled = false, true
	}
}

// page is what the kiosk shows in a measurement's turn.
func (q *queue) page(m *measurement) vitalsigns.Wait {
	who := protocol.Actor{ID: m.patient, Role: care.Resident, Method: care.ByCard, Terminal: q.terminals[q.name]}
	page, err := q.engine.Show(q.t.Context(), care.Request{Actor: who, Name: vitalsigns.Waits, Input: fmt.Appendf(nil, `{"session":%q}`, m.turn)})
	q.must(err)
	return page.(vitalsigns.Wait)
}

// noteAnswer looks whether the last turn has ended with a reading.
func (q *queue) noteAnswer() {
	if len(q.all) > 0 {
		last := q.all[len(q.all)-1]
		last.answered = q.page(last).Result != nil
	}
}

// emptyTurns reports whether an earlier turn without a reading must cast doubt on an untimed one, since it is recent,
// and whether one may, since no later turn was answered.
func (q *queue) emptyTurns() (must, may bool) {
	for _, m := range q.all {
		may = !m.answered
		must = must || may && q.now().Before(m.started.Add(vitalsigns.SessionLasts+10*time.Minute))
	}
	return must, must || may
}

func (q *queue) delay(m *measurement) {
	q.note("the link is stalled")
	q.backlog = append(q.backlog, func() {
		if q.heartbeat != nil {
			q.heartbeat(m.clock)
		}
		q.device.deliver(m)
	})
}

func (q *queue) flush() {
	for _, send := range q.backlog {
		send()
	}
	q.backlog = nil
}

// arrived decides, from the truth and the manual alone, what the station owes a measurement.
func (q *queue) arrived(m *measurement, markedDuplicate bool) {
	delay := q.now().Sub(m.taken)
	q.note("%d arrives after %v", m.systolic, delay)
	isNew := !m.stored // the station drops a repeat, so it answers no turn
	must, may := q.emptyTurns()
	switch {
	case isNew && q.clockless && must:
		m.mustBeHeld = true
	case delay == 0 && q.clockless && may:
	case delay == 0:
		q.unsettled = max(q.unsettled-1, 0)
		m.mustBeFiled = q.unsettled == 0 && !q.turnUsed
	case q.unsettled > 0:
		q.unsettled = 3
	case q.clockless && isNew && !markedDuplicate:
		m.unrecognisable, q.turnUsed = true, true
	}
	m.stored = true
}

// recorded returns the filed and held readings by systolic value, and those whose Change wrote an urgent task. A held
// reading that was confirmed counts as filed.
func (q *queue) recorded(after protocol.Cursor) (records map[string][]observation.Observation, alarmed map[string]bool) {
	items, err := q.store.Next(q.t.Context(), after, 1000, protocol.AllValues)
	q.must(err)
	records, alarmed = map[string][]observation.Observation{}, map[string]bool{}
	for _, item := range items {
		var held vitalsigns.Held
		var task care.Task
		for _, w := range item.Change.Writes {
			switch {
			case w.Ref.Kind == observation.KindObservation:
				q.must(protocol.Decode(w.Value, &held.Reading))
			case w.Ref.Kind == vitalsigns.KindHeld && item.Change.Action == vitalsigns.Record:
				q.must(protocol.Decode(w.Value, &held))
			case w.Ref.Kind == care.KindTask:
				q.must(protocol.Decode(w.Value, &task))
			}
		}
		if len(held.Reading.Values) == 0 {
			continue
		}
		value := held.Reading.Values[0].Figure()
		if item.Change.Action == vitalsigns.Confirm {
			records[value][0] = held.Reading
		} else {
			records[value], alarmed[value] = append(records[value], held.Reading), task.Now
		}
	}
	return records, alarmed
}

func (q *queue) verify(after protocol.Cursor) {
	records, alarmed := q.recorded(after)
	for _, m := range q.all {
		value := fmt.Sprint(m.systolic)
		got := records[value]
		if !m.stored && len(got) == 0 {
			continue
		}
		if len(got) != 1 {
			q.t.Errorf("%s of %s was acknowledged, and is on record %d times", value, m.patient, len(got))
			continue
		}
		switch o := got[0]; {
		case m.unrecognisable:
		case o.Person == "":
			if m.mustBeFiled || !q.faulty {
				q.t.Errorf("%s of %s came in time, and was held", value, m.patient)
			}
		case m.mustBeHeld:
			q.t.Errorf("%s of %s had no time, followed an empty turn, and was filed unconfirmed for %s", value, m.patient, o.Person)
		case o.Person != m.patient:
			q.t.Errorf("%s of %s was filed for %s", value, m.patient, o.Person)
		case o.ObservedAt.Sub(m.taken).Abs() > 2*time.Minute && !q.clockless:
			q.t.Errorf("%s was measured at %v, and is dated %v", value, m.taken, o.ObservedAt)
		}
		if m.systolic >= 180 && !alarmed[value] {
			q.t.Errorf("%s raised no alarm", value)
		}
	}
}

package fleet

import (
	"slices"
	"time"

	"xiangyi/protocol"
)

// Photos stands for photos and recordings among the lanes. They leave after every Change.
const Photos protocol.Lane = protocol.Lanes

// Sync is what a station has yet to upload, as the station measures it.
type Sync struct {
	Queues  []Queue `json:"queues,omitempty"` // those that are not empty
	Kbps    uint64  `json:"kbps,omitzero"`    // of the last sizeable upload; 0: none since the start
	Seconds uint64  `json:"left,omitzero"`    // until all queues are empty; 0: they are, or nothing moves
}

// Queue is what waits in one lane. Its keys are short because a report has at most 1 KiB.
type Queue struct {
	Lane   protocol.Lane `json:"l"`
	Count  uint64        `json:"n"`
	Bytes  uint64        `json:"b"` // on the uplink, estimated
	Oldest time.Time     `json:"t"`
	// Incarnation and Held are the position after which the first Change waits. Photos have none.
	Incarnation protocol.Incarnation `json:"i,omitzero"`
	Held        protocol.Seq         `json:"h,omitzero"`
}

// LaneMark is how far the ledger holds one lane of a station.
type LaneMark struct {
	Incarnation protocol.Incarnation
	Lane        protocol.Lane
	Seq         protocol.Seq
	Newest      time.Time // when the Change at Seq was written
}

// remaining leaves out what has arrived since the report. Changes of a later incarnation count until the next report.
func (q Queue) remaining(marks []LaneMark) Queue {
	for _, m := range marks {
		if m.Lane != q.Lane || m.Incarnation != q.Incarnation || m.Seq <= q.Held {
			continue
		}
		arrived := uint64(m.Seq - q.Held)
		if arrived >= q.Count {
			return Queue{Lane: q.Lane}
		}
		q.Bytes -= q.Bytes * arrived / q.Count
		q.Count, q.Held, q.Oldest = q.Count-arrived, m.Seq, m.Newest
	}
	return q
}

// queues gives each lane and then Photos, or nil for a report without Sync.
func (m *Machine) queues() []Queue {
	h := m.Contact.Health
	if h == nil || h.Sync == nil {
		return nil
	}
	all := make([]Queue, Photos+1)
	for lane := range Photos + 1 {
		all[lane].Lane = lane
	}
	for _, q := range h.Sync.Queues {
		if q.Lane <= Photos {
			all[q.Lane] = q.remaining(m.Marks)
		}
	}
	return all
}

// DeliveredBefore is the time before which all of a station's Changes are in the ledger, or zero without a report. It
// trusts neither clock alone: a station whose clock is behind still dates its records in the past.
func (m *Machine) DeliveredBefore() time.Time {
	h := m.Contact.Health
	if h == nil {
		return time.Time{}
	}
	bounds := []time.Time{m.Contact.Reported, h.Clock}
	if h.Sync == nil && h.Waiting > 0 {
		bounds = append(bounds, h.Oldest)
	}
	for _, q := range m.queues() {
		if q.Count > 0 && q.Lane != Photos {
			bounds = append(bounds, q.Oldest)
		}
	}
	return slices.MinFunc(bounds, time.Time.Compare)
}

// SyncState is a station's sync as the desk, the portal and the metrics give it. A zero time is unknown.
type SyncState struct {
	Now      time.Time
	Reported time.Time
	Current  bool      // the counts describe the present; otherwise they are the last known
	Complete time.Time // everything from before has arrived, photos too if the station counts them
	Changes  uint64    // that wait
	Photos   uint64
	Queues   []Queue // each lane, then Photos; nil if the station does not report them
	Kbps     uint64
	Done     time.Time
	Week     Week
}

// Waits reports whether anything is known to wait.
func (s SyncState) Waits() bool { return s.Changes+s.Photos > 0 }

// currentFor is how long after a contact a station's counts still stand. It pulls every 25 seconds, and the other nodes
// hear of that a little later.
const currentFor = time.Minute

// SyncState is what the county can tell of a station at now.
func (m *Machine) SyncState(now time.Time) SyncState {
	c := &m.Contact
	online := c.Online.With(c.At, now)
	s := SyncState{Now: now, Reported: c.Reported, Week: online.week(now)}
	if c.Health == nil {
		return s
	}
	s.Current = m.reporting() && now.Sub(c.At) <= currentFor && online.unbrokenSince(c.Reported, now)
	s.Complete, s.Queues = m.DeliveredBefore(), m.queues()
	sync := c.Health.Sync
	if sync == nil {
		s.Changes = c.Health.Waiting
		return s
	}
	for _, q := range s.Queues[:Photos] {
		s.Changes += q.Count
	}
	photos := s.Queues[Photos]
	if photos.Count > 0 && photos.Oldest.Before(s.Complete) {
		s.Complete = photos.Oldest
	}
	s.Photos, s.Kbps = photos.Count, sync.Kbps
	done := c.Reported.Add(time.Duration(sync.Seconds) * time.Second)
	overdue := now.Sub(done) > time.Minute
	if s.Current && s.Waits() && sync.Seconds > 0 && !overdue {
		s.Done = done
	}
	return s
}

// OwnSyncState is a station's state as it sees it itself, which is current also without an uplink.
func OwnSyncState(sync Sync, online History, now time.Time) SyncState {
	own := Machine{Contact: Contact{At: now, Reported: now, Health: &Health{Clock: now, Sync: &sync}}}
	s := own.SyncState(now)
	s.Week = online.week(now)
	return s
}

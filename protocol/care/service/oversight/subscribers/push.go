package subscribers

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Kinds of the scheduled push to a regulator (cloud/connect/regulator).
const (
	KindBatch    protocol.Kind = "regulator-batch"
	KindSchedule protocol.Kind = "regulator-schedule"
)

// Batch says that one data class of one period is due to a subscriber. It holds no rows: they are read when it is sent.
// It is written again when it becomes Final, and when its rows change.
type Batch struct {
	Subscriber string `json:"subscriber"`
	Class      string `json:"class"`
	From       string `json:"from"`  // a day
	Until      string `json:"until"` // inclusive
	Final      bool   `json:"final,omitzero"`

	Digest   string          `json:"digest,omitempty"` // of the rows when it was queued; empty: it is not compared again
	Unsynced []protocol.Site `json:"unsynced,omitempty"`

	Rest protocol.Rest `json:",unknown"`
}

var (
	BatchKind = care.Declare[Batch](KindBatch, protocol.ClassInternal, protocol.RetainAudit,
		care.Kind{Decider: care.Security})
	BatchesBySubscriber = BatchKind.Index(protocol.Index{Name: "subscriber", Fields: []string{"subscriber"}})
)

// Schedule is the first day that has no Batch yet, and the first that has no final one. ID: the subscriber's name.
type Schedule struct {
	Next      string `json:"next"`
	NextFinal string `json:"nextFinal"`

	Rest protocol.Rest `json:",unknown"`
}

var ScheduleKind = care.Declare[Schedule](KindSchedule, protocol.ClassInternal, protocol.RetainAudit,
	care.Kind{Decider: care.Security})

// Named reads a subscriber; the zero one if there is none.
func Named(r protocol.Reader, name string) (Subscriber, error) {
	return care.ReadOrNone(r, SubscriberKind, care.ID(name))
}

func withPush(s care.Service) care.Service {
	s.Kinds = append(s.Kinds,
		BatchKind.Kind(),
		ScheduleKind.Kind())
	return s
}

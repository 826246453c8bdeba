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

// Schedule is the first day that has no Batch yet, and the first that has no final one. ID: the subscriber's name.
type Schedule struct {
	Next      string `json:"next"`
	NextFinal string `json:"nextFinal"`

	Rest protocol.Rest `json:",unknown"`
}

// Named reads a subscriber; the zero one if there is none.
func Named(r protocol.Reader, name string) (Subscriber, error) {
	return care.ReadOrNone[Subscriber](r, subscriberRef(name))
}

func withPush(s care.Service) care.Service {
	spec := func(k protocol.Kind, indexes ...protocol.Index) protocol.KindSpec {
		return protocol.KindSpec{Kind: k, Class: protocol.ClassInternal, Retention: protocol.RetainAudit, Indexes: indexes}
	}
	s.Kinds = append(s.Kinds,
		care.Kind{Record: Batch{}, KindSpec: spec(KindBatch, protocol.Index{Name: "subscriber", Fields: []string{"subscriber"}}), Decider: care.Security},
		care.Kind{Record: Schedule{}, KindSpec: spec(KindSchedule), Decider: care.Security})
	return s
}

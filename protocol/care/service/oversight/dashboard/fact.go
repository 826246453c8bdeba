package dashboard

import (
	"time"

	"xiangyi/protocol"
)

// Topic is what a record is counted under. Its value is stored.
type Topic string

// The twelve functions of the standard.
const (
	Triage         Topic = "triage"
	Appointment    Topic = "appointment"
	Payment        Topic = "payment"
	Question       Topic = "question"
	Report         Topic = "report"
	Interpretation Topic = "interpretation"
	Renewal        Topic = "renewal"
	Advice         Topic = "advice"
	Order          Topic = "order"
	Teleconsult    Topic = "teleconsult"
	Checkup        Topic = "checkup"
	Lecture        Topic = "lecture"
)

// The topics of a place's own outpatient work.
const (
	Visit Topic = "visit"
	Sale  Topic = "sale"  // and returns
	Queue Topic = "queue" // counts only for the wait

	Referral Topic = "referral" // a success has come back with its summary
)

// The topics of quality and station health.
const (
	Rating        Topic = "rating"
	Complaint     Topic = "complaint"
	Prescription  Topic = "prescription"
	Repair        Topic = "repair"
	Alarm         Topic = "alarm"
	AlarmOutcome  Topic = "alarm-outcome"
	ScreeningMiss Topic = "screening-miss"

	Unreadable Topic = "unreadable" // shown as not counted
)

// The topics of surveys, besides Rating.
const (
	Survey       Topic = "survey" // a success has an answer
	Dissatisfied Topic = "dissatisfied"
	Unclear      Topic = "unclear"
	LongWait     Topic = "long-wait"
)

// Fact is what one record counts for in its present state. Without a Topic it counts for nothing.
type Fact struct {
	Topic   Topic
	Site    protocol.Site // empty: where the record was first written
	At      time.Time     // decides the month
	Open    bool          // it has no outcome yet
	Success bool          // completed, satisfied, passed or on time

	Fen int64 // revenue; negative for a return

	WaitFrom, WaitTo time.Time // a wait counts if both are set and in order

	More []Fact // under further topics, at this one's site and time
}

// Source gives the Fact of a record from its revisions, oldest first. An error counts the record as unreadable.
type Source func(revisions []protocol.Head) (Fact, error)

// Sources says which kinds are counted, and how.
type Sources map[protocol.Kind]Source

// FromHistory makes a Source that sees every revision.
func FromHistory[T any](fact func([]T) Fact) Source {
	return func(revisions []protocol.Head) (Fact, error) {
		values := make([]T, len(revisions))
		for i := range revisions {
			if err := revisions[i].Decode(&values[i]); err != nil {
				return Fact{}, err
			}
		}
		return fact(values), nil
	}
}

// FromLatest makes a Source that sees the newest revision.
func FromLatest[T any](fact func(*T) Fact) Source {
	source := FromHistory(func(values []T) Fact { return fact(&values[0]) })
	return func(revisions []protocol.Head) (Fact, error) { return source(revisions[len(revisions)-1:]) }
}

func (f *Fact) tally() tally {
	t := tally{Topic: f.Topic, Count: 1, Fen: f.Fen}
	if f.Open {
		t.Open = 1
	} else if f.Success {
		t.Success = 1
	}
	if !f.WaitFrom.IsZero() && !f.WaitTo.Before(f.WaitFrom) {
		t.Waits, t.Seconds = 1, int64(f.WaitTo.Sub(f.WaitFrom)/time.Second)
	}
	return t
}

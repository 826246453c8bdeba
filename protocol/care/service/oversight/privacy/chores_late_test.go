package privacy

import (
	"fmt"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/datarequest"
)

// A late request stays open after its reminder, so a batch of the oldest would never reach the newer ones.
func TestEveryLateRequestIsRemindedOf(t *testing.T) {
	w := caretest.New(t, Service(nil))
	const late = 101
	for n := range late {
		q := datarequest.Request{Person: "P1", State: datarequest.Open, Asked: w.Now().AddDate(0, -2, 0), Due: w.Now().AddDate(0, -1, 0)}
		w.County().Seed(datarequest.RequestKind.Ref(care.ID(fmt.Sprint("R", n))), q.Person, &q)
	}
	w.County().Look(func(r protocol.Reader) error {
		due, err := lateRequests(r)
		if len(due) != late {
			t.Errorf("%d reminders, want %d", len(due), late)
		}
		return err
	})
}

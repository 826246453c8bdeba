package delivery

import (
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

func TestReplayAllReachesMessagesBehindTruncatedOnes(t *testing.T) {
	county := newCounty(t)
	start := time.Date(2026, 1, 1, 0, 0, 0, 0, care.Zone)
	var last protocol.Ref
	for n := range protocol.DefaultLimit + 1 {
		m := Message{System: care.Hospital, Outcome: Refused, At: start.Add(time.Duration(n) * time.Second), Size: 2, Kept: 1}
		if n == protocol.DefaultLimit {
			m.Kept = m.Size
		}
		last = protocol.Ref{Kind: KindMessage, ID: care.ID(fmt.Sprint("M", n))}
		county.Seed(last, "", &m)
	}
	county.Seed(contentRef(last.ID, 0), "", struct{}{})
	county.Do(operator, ReplayAll, SystemInput{System: care.Hospital})
	county.Look(func(r protocol.Reader) error {
		m, _, err := care.Read(r, MessageKind, last.ID)
		if m.Outcome != Replaying {
			t.Errorf("the complete message is %q", m.Outcome)
		}
		return err
	})
}

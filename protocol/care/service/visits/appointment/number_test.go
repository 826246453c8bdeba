package appointment

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

// started is a transaction of a station that has started again, under another incarnation.
type started struct {
	protocol.Tx
	as protocol.Incarnation
}

func (s started) NewID() protocol.ID {
	return protocol.Rev{Position: protocol.Position{Site: s.Site(), Incarnation: s.as, Seq: 1}}.ID()
}

func TestCopiesOfADiskGiveDifferentBookingNumbers(t *testing.T) {
	const before = protocol.Incarnation(7 << 32)
	now := func() time.Time { return time.Date(2030, 1, 7, 2, 0, 0, 0, time.UTC) }
	kinds := []protocol.KindSpec{{Kind: KindCounter, Class: protocol.ClassInternal, Retention: protocol.RetainOperational}}
	for after, want := range map[protocol.Incarnation]string{
		before:      "V01-300107-010", // no restart: the count is dense
		1200 << 32:  "V01-300107-1210",
		54321 << 32: "V01-300107-24331",
	} {
		disk := caretest.NewModel("v01", before, kinds, now)
		var got string
		for _, inc := range []protocol.Incarnation{before, before, after} {
			_, err := disk.Do(t.Context(), protocol.Order{Action: "appointment.book"}, func(tx protocol.Tx) error {
				d := care.NewDeed(started{tx, inc}, care.Actor{})
				n, err := nextNumber(d)
				if err != nil {
					return err
				}
				got = n.text
				return n.use(d)
			})
			if err != nil {
				t.Fatal(err)
			}
		}
		if got != want {
			t.Errorf("the third number under incarnation %x is %s, want %s", uint64(after), got, want)
		}
	}
}

package enroltest

import (
	"context"
	"crypto/rand"
	"log/slog"
	"testing"
	"time"

	"xiangyi/cmd/sandbox/county/loopback"
	"xiangyi/edge/station"
	"xiangyi/protocol/enrol"
)

func TestAStationWithADeadClockBatteryRenewsItsCertificate(t *testing.T) {
	o := open(t)
	p := o.box()
	o.must(o.join(p, o.codes[0]))
	first := p.Ends()
	o.ahead.Store(int64(enrol.RenewAt + week))
	p.Now = func() time.Time { return time.Now().AddDate(-10, 0, 0) }

	addr, err := loopback.Free(4)
	o.must(err)
	c := station.Config{
		Site:     "v01",
		Name:     "青石村卫生站",
		Dir:      t.TempDir(),
		Kiosk:    addr[0],
		Desk:     addr[1],
		Ops:      addr[2],
		MQTT:     addr[3],
		County:   []string{o.stations},
		Papers:   p,
		Terminal: "v01-kiosk",
		Theme:    "xiangyi",
		WidthPx:  1080,
		WidthMM:  398,
		Now:      p.Now,
		Rand:     rand.Reader,
		Log:      slog.New(slog.DiscardHandler),
	}
	c.TLS, err = p.TLS()
	o.must(err)
	c.Secrets, c.CountyKey, err = p.Secrets()
	o.must(err)
	s, err := station.Open(c)
	o.must(err)
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- s.Run(ctx) }()
	defer func() {
		cancel()
		<-ended
		o.must(s.Close())
	}()
	o.until("the next certificate", func() bool { return p.Ends().After(first) })
}

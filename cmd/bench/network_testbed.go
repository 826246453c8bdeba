package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"path/filepath"
	"time"

	"xiangyi/cloud/cluster"
	"xiangyi/edge/uplink"
	"xiangyi/protocol"
)

// Addresses inside a part's namespace, which has no way out.
const (
	tunName     = "path"
	countyIP    = "192.0.2.1"
	stationPort = 4222
	peerPort    = 5984
	portalPort  = 8080

	giveUp = time.Minute // on an alarm
)

// firewall sees each packet once, after the path. The set is a NAT's table of the station's ports.
const firewall = `table inet bench {
	set known { type inet_service; flags dynamic; }
	chain faults {}
	chain divert { type nat hook prerouting priority dstnat; }
	chain path {
		type filter hook prerouting priority raw;
		iifname != "path" accept
		jump faults
		tcp flags & (syn | ack) == syn add @known { tcp sport }
		tcp sport @known accept
		tcp dport @known accept
		drop
	}
}`

// testbed is a county, a station and both ends of PouchDB, whose packets cross one path.
type testbed struct {
	*run
	*meeting
	path   *packetPath
	uplink *uplink.Uplink
	host   int // the last byte of the station's address

	peer      *child
	arrived   chan time.Time // of each document at PouchDB's server
	peerStuck bool           // a document has not arrived, so no more are sent
}

func (r *run) onTestbed(measure func(*testbed) error) (err error) {
	if all, err := net.Interfaces(); err != nil || len(all) != 1 || all[0].Flags&net.FlagUp != 0 {
		return errors.Join(err, errors.New("this network namespace is not a new one"))
	}
	t := &testbed{run: r, host: 1, arrived: make(chan time.Time, 1)}
	if t.path, err = openPath(r.ctx); err != nil {
		return err
	}
	defer t.path.Close()
	if err := t.command("ip", "link set lo up\nlink set "+tunName+" up", "-batch", "-"); err != nil {
		return err
	}
	if err := t.renumber(); err != nil {
		return err
	}
	if err := t.nft(firewall); err != nil {
		return err
	}
	t.meeting, err = r.meet(time.Now, func(c *cluster.Config) { c.Stations, c.Web = fmt.Sprint("0.0.0.0:", stationPort), "0.0.0.0:443" })
	if err != nil {
		return err
	}
	defer t.meeting.Close()
	t.meeting.uplink.Servers, t.meeting.uplink.TLS.ServerName = []string{fmt.Sprint(countyIP, ":", stationPort)}, "n1"
	var stop func()
	if t.uplink, stop, err = runUplink(r.ctx, t.meeting.uplink); err != nil {
		return err
	}
	defer stop()
	if t.peer, err = r.startChild("node", filepath.Join(pouchPackage, "driver.cjs"), "live", r.dir, fmt.Sprint(countyIP, ":", peerPort)); err != nil {
		return err
	}
	defer t.peer.kill()
	go func() {
		for t.peer.out.Decode(new(string)) == nil {
			t.arrived <- time.Now()
		}
	}()
	took, err := t.alarms(0, nil)
	if err != nil || t.peerStuck || took.delivered() != nil {
		return errors.Join(err, errors.New("a record is not delivered without any fault"))
	}
	if err := protocol.Pause(r.ctx, 3*time.Second); err != nil {
		return err
	}
	return measure(t)
}

// delays are until our receipt, and until PouchDB's server has the document. Each is at most giveUp.
type delays struct{ ours, peer time.Duration }

func (d delays) delivered() error {
	if d.ours >= giveUp {
		return fmt.Errorf("an alarm has no receipt after %v", giveUp)
	}
	return nil
}

// alarms saves the same record, which is larger than a packet, in both systems. With a function to end a fault, that is
// called after hold, and the clock starts then.
func (t *testbed) alarms(hold time.Duration, end func() error) (delays, error) {
	record, began := reading(1500)(protocol.ID(word(24)), time.Now()), time.Now()
	if !t.peerStuck {
		if err := json.NewEncoder(t.peer.in).Encode(record); err != nil {
			return delays{}, err
		}
	}
	if _, err := t.backlog(t.ctx, protocol.Urgent, 1, func(protocol.ID, time.Time) any { return record }); err != nil {
		return delays{}, err
	}
	if end != nil {
		if err := protocol.Pause(t.ctx, hold); err != nil {
			return delays{}, err
		}
		if err := end(); err != nil {
			return delays{}, err
		}
		began = time.Now()
	}
	ctx, cancel := context.WithDeadline(t.ctx, began.Add(giveUp))
	defer cancel()
	if err := t.held(ctx, protocol.Urgent); err != nil && ctx.Err() == nil {
		return delays{}, err
	}
	took := delays{min(time.Since(began), giveUp), giveUp}
	if !t.peerStuck {
		select {
		case at := <-t.arrived:
			took.peer = at.Sub(began)
		case <-ctx.Done():
			t.peerStuck = true
		}
	}
	return took, t.ctx.Err()
}

func (t *testbed) report(metric string, d delays) error {
	f := Figure{Bench: "network", Metric: metric, Value: d.ours.Seconds(), Unit: "s"}
	if !t.peerStuck {
		t.emitBeside(f, "PouchDB", d.peer.Seconds())
		return d.delivered()
	}
	t.emit(f)
	t.emit(Figure{Bench: "network", Metric: metric + "_peer", Value: giveUp.Seconds(), Unit: "s, and not delivered"})
	return d.delivered()
}

// servePortal answers everything with a redirect to a sign-in page.
func servePortal() (stop func(), err error) {
	l, err := net.Listen("tcp4", fmt.Sprint(":", portalPort))
	if err != nil {
		return nil, err
	}
	s := &http.Server{ReadHeaderTimeout: 2 * time.Second, Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		http.Redirect(w, r, "/sign-in", http.StatusFound)
	})}
	s.SetKeepAlivesEnabled(false)
	go func() { _ = s.Serve(l) }() // it ends with stop
	return func() { s.Close() }, nil
}

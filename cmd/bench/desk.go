package main

import (
	"context"
	"fmt"
	"path/filepath"
	"time"

	"xiangyi/cmd/sandbox/peer/paper"
	"xiangyi/devices/printer/raw9100"
	"xiangyi/edge/printing"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

// clinicOf is a station's records on this disk, without screens around them.
func clinicOf(r *run, name string) (*store.DB, *care.Engine, error) {
	db, err := recordsIn(filepath.Join(r.dir, name), seal.Secrets{County: [32]byte{1}, Site: [32]byte{2}})
	if err != nil {
		return nil, nil, err
	}
	engine, err := care.NewEngine(db, care.Everywhere, nil, serviceregistry.Services())
	return db, engine, err
}

// slips measures how long somebody waits for a slip: from the touch, which is on
// this disk before it counts, until the printer has all of it.
func slips(r *run) error {
	db, engine, err := clinicOf(r, "slips")
	if err != nil {
		return err
	}
	defer db.Close()
	out, err := paper.Open(paper.Options{Slip: "127.0.0.1:0"})
	if err != nil {
		return err
	}
	defer out.Close()
	ctx, cancel := context.WithCancel(r.ctx)
	p := printing.New(printing.Config{Site: "v01", Engine: engine, Store: db, Log: quiet, Slips: raw9100.New(raw9100.Options{Addr: out.SlipAddr()})})
	ended := make(chan error, 1)
	go func() { ended <- p.Run(ctx) }()
	defer func() { cancel(); <-ended }()
	const person, booking = "p-1", "a-1"
	order := protocol.Order{Actor: care.Machine("bench"), Action: "appointment.book", Lane: protocol.Administrative}
	if _, err := db.Do(ctx, order, func(tx protocol.Tx) error {
		a := appointment.Appointment{Person: person, Number: "V01-300107-003", State: appointment.Booked, Org: "c1", Department: "c1-03",
			Start: tx.Now().Add(time.Hour), End: tx.Now().Add(2 * time.Hour), Site: "v01", At: tx.Now()}
		if _, err := care.Write(tx, care.ResidentKind, protocol.Draft{Ref: care.ResidentKind.Ref(person), Subject: person}, &care.Person{Name: "王样例", Sex: "2", Birth: "1950-03-07"}); err != nil {
			return err
		}
		return care.Put(tx, appointment.AppointmentKind, booking, &a)
	}); err != nil {
		return err
	}
	syncs, err := syncTimes(r.dir, 100)
	if err != nil {
		return err
	}
	who := care.Actor{ID: person, Role: care.Resident, Method: care.ByCard, Assurance: 2, Terminal: "v01-kiosk"}
	var waits []time.Duration
	for n := range 60 {
		began := time.Now()
		if _, err := engine.Do(ctx, care.Request{Actor: who, Name: "appointment.reprint", Input: []byte(`{"appointment":"` + booking + `"}`)}); err != nil {
			return fmt.Errorf("ask for a slip: %w", err)
		}
		at, err := slipAt(ctx, out, n)
		if err != nil {
			return err
		}
		waits = append(waits, at.Sub(began))
	}
	sync := percentile(syncs, 0.5)
	for metric, q := range map[string]float64{"p50_ms": 0.5, "p95_ms": 0.95} {
		v := percentile(waits, q)
		r.emit(Figure{Bench: "print.slip", Metric: metric, Value: v, Unit: "ms", Ratio: v / sync, RatioTo: "fsync p50"})
	}
	return nil
}

// slipAt is when the n-th slip was cut.
func slipAt(ctx context.Context, p *paper.Printer, n int) (time.Time, error) {
	for late := time.Now().Add(30 * time.Second); time.Now().Before(late); {
		if all := p.Slips(); len(all) > n {
			return all[n].At, nil
		}
		if err := protocol.Pause(ctx, time.Millisecond); err != nil {
			return time.Time{}, err
		}
	}
	return time.Time{}, fmt.Errorf("slip %d does not come out", n)
}

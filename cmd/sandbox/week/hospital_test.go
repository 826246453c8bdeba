package week

import (
	"context"
	"crypto/rand"
	"log/slog"
	"testing"
	"time"

	"xiangyi/cloud/connect"
	join "xiangyi/cloud/connect/hospital"
	"xiangyi/cloud/ledger"
	"xiangyi/cmd/internal/sololedger"
	"xiangyi/cmd/sandbox/peer/hospital"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

// clinic is the department of the hospital whose slots it keeps for the county; those of its
// other ones can only be asked for.
const clinic = care.ID("c1-03")

// keeps has the hospital keep the slots of one department, so that the station may sell them.
func (w *world) keeps() {
	w.t.Helper()
	sessions := map[care.ID]bool{}
	err := w.county.Store().View(context.Background(), func(r protocol.Reader) error {
		all, err := caretest.Collect[appointment.Slot](r, appointment.SlotsByHolder.Where(string(protocol.County), string(appointment.SlotBlocking)))
		for _, s := range all {
			if s.Value.Department == clinic {
				sessions[s.Value.Session] = true
			}
		}
		return err
	})
	if err != nil || len(sessions) == 0 {
		w.t.Errorf("the hospital has no clinics in %s, %v", clinic, err)
	}
	for session := range sessions {
		w.must(w.office, "appointment.confirm-block", appointment.BlockInput{Session: session}, "")
	}
}

// after is the county as the week left it, with real time and real connections.
type after struct {
	*testing.T
	store  protocol.Store
	engine *care.Engine
	began  time.Time
	week   time.Time // when it ended
	clinic *hospital.Hospital
}

func (a *after) now() time.Time { return a.week.Add(time.Since(a.began)) }

// theHospitalHears lets the hospital have its part of the week when the line is back. It loses one
// of its answers; each booking is there once.
func theHospitalHears(t *testing.T, disk *store.Disk, keys seal.Keyring, week time.Time, booked map[care.ID]bool) {
	a := &after{T: t, began: time.Now(), week: week}
	quiet := slog.New(slog.DiscardHandler)
	o := ledger.Options{Node: "n1", Keys: keys, Kinds: care.Kinds(serviceregistry.Services()), Rand: rand.Reader, Now: a.now, Log: quiet}
	node, err := sololedger.Open(t.Context(), o, disk)
	if err != nil {
		t.Fatal(err)
	}
	a.store = node.Store()
	if a.engine, err = care.NewEngine(a.store, care.InCounty, nil, serviceregistry.Services()); err != nil {
		t.Fatal(err)
	}
	if a.clinic, err = hospital.Open(hospital.Options{Addr: "127.0.0.1:0", Adopt: true, Quiet: true, Now: a.now}); err != nil {
		t.Fatal(err)
	}
	defer a.clinic.Close()
	a.clinic.LoseNextAck()
	ctx, cancel := context.WithCancel(t.Context())
	loop := &connect.Loop{Engine: a.engine, Store: a.store, Now: a.now, Log: quiet, SaveEvery: 200,
		Connector: join.New(join.Config{Addr: a.clinic.Addr(), Timeout: 5 * time.Second, Engine: a.engine, Store: a.store, Now: a.now, Log: quiet})}
	ended := make(chan error, 1)
	go func() { ended <- connect.Run(ctx, quiet, loop) }()
	defer func() { cancel(); <-ended }()
	a.expect(booked)
}

// expect waits until the hospital took every visit that is still to be, and counts.
func (a *after) expect(booked map[care.ID]bool) {
	a.Helper()
	ctx, cancel := context.WithTimeout(a.Context(), 2*time.Minute)
	defer cancel()
	due := map[care.ID]bool{}
	for {
		at, open := a.store.Last(), 0
		err := a.store.View(ctx, func(r protocol.Reader) (err error) {
			for id := range booked {
				var taken bool
				if due[id], taken, err = a.visit(r, id); err != nil {
					return err
				}
				if due[id] && !taken {
					open++
				}
			}
			return nil
		})
		if err != nil {
			a.Fatal(err)
		}
		if open == 0 {
			break
		}
		if _, err := a.store.Next(ctx, at, 1, protocol.AllValues); err != nil {
			a.Fatalf("the hospital did not take %d bookings: %v", open, err)
		}
	}
	a.count(due)
}

// visit reports whether the hospital has to hold a visit, and whether it said that it does.
func (a *after) visit(r protocol.Reader, id care.ID) (due, taken bool, err error) {
	v, rec, err := care.Read(r, appointment.AppointmentKind, id)
	if err != nil {
		return false, false, err
	}
	dep, _, err := care.Read(r, care.DepartmentKind, v.Department)
	if err != nil || !dep.Hospital || !v.Holding() {
		return false, false, err
	}
	all, err := care.Deliveries(r, rec.Ref)
	for _, d := range all {
		taken = taken || d.State == care.DeliveryAcknowledged
	}
	return true, taken, err
}

func (a *after) count(due map[care.ID]bool) {
	a.Helper()
	held, lost, visits := map[care.ID]int{}, 0, 0
	for _, b := range a.clinic.Bookings() {
		if !b.Cancelled {
			held[care.ID(b.Placer)]++
		}
	}
	told := map[care.ID]int{}
	for _, m := range a.clinic.Messages() {
		if m.Lost {
			lost++
		}
		if m.Type == "SRM^S01" {
			told[care.ID(m.Placer)]++
		}
	}
	for id, is := range due {
		if is {
			visits++
		}
		if is && (held[id] != 1 || told[id] != 1) || !is && held[id] != 0 {
			a.Errorf("booking %s (to be held: %v) is in the hospital %d times, which was told %d times", id, is, held[id], told[id])
		}
	}
	a.Logf("the hospital holds %d visits of this week, %d of its answers got lost", visits, lost)
	if visits == 0 || lost != 1 || len(held) != visits {
		a.Errorf("the hospital holds %d visits, %d are to be, %d answers got lost", len(held), visits, lost)
	}
}

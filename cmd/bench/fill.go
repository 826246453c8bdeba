package main

import (
	"context"
	"crypto/rand"
	"fmt"
	"path/filepath"
	"time"

	"xiangyi/cmd/internal/demo"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

const (
	password = "Bench-mark-1"
	people   = 1000
)

// records opens those of a box that is not running.
func (b *box) records() (*store.DB, error) {
	return recordsIn(filepath.Join(b.Dir, "store"), b.Secrets)
}

func recordsIn(dir string, secrets seal.Secrets) (*store.DB, error) {
	return openStore(dir, site, seal.Derived(secrets), time.Now)
}

// openStore opens a station's records on this disk.
func openStore(dir string, site protocol.Site, keys seal.Keyring, now func() time.Time) (*store.DB, error) {
	return store.Open(store.Options{Now: now, CoreOptions: store.CoreOptions{
		Dir: dir, Site: site, Keys: keys, Rand: rand.Reader, Kinds: care.Kinds(serviceregistry.Services()), Small: true, Log: quiet,
	}})
}

var villageDoctor = care.Actor{ID: "v11", Role: care.Doctor, Method: care.ByPassword, Assurance: 2, Terminal: "desk-1"}

// act runs an action of the services.
func act(ctx context.Context, engine *care.Engine, who care.Actor, name protocol.ActionName, in any) error {
	input, err := protocol.Encode(in)
	if err != nil {
		return err
	}
	if _, err := engine.Do(ctx, care.Request{Actor: who, Name: name, Input: input}); err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	return nil
}

// writeHistory stores clinical records directly, which is much faster than their actions.
func writeHistory(ctx context.Context, db protocol.Store, write func(protocol.Tx) error) error {
	_, err := db.Do(ctx, protocol.Order{Actor: care.Machine("bench"), Action: "bench.history", Lane: protocol.Clinical}, write)
	return err
}

// fill puts records into a box that is not running, through the same door as
// its screens: the demonstration's places and staff, residents with consent,
// and spot checks up to n records. It gives the residents.
func (b *box) fill(ctx context.Context, n int) ([]care.ID, error) {
	db, err := b.records()
	if err != nil {
		return nil, err
	}
	defer db.Close()
	engine, err := seededEngine(ctx, db)
	if err != nil {
		return nil, err
	}
	residents, err := registerAll(ctx, engine)
	if err != nil {
		return nil, err
	}
	return residents, enterAll(ctx, engine, residents, n-2*people)
}

// seededEngine writes the demonstration's places and staff at a station, as if they had come from the county.
func seededEngine(ctx context.Context, db *store.DB) (*care.Engine, error) {
	engine, err := care.NewEngine(db, care.Everywhere, nil, serviceregistry.Services())
	if err != nil {
		return nil, err
	}
	for _, q := range demo.Requests([]protocol.Site{"v01"}, map[string]string{"doctor1": password}) {
		if q.Name == "prescription.stock-in" {
			continue // a station refuses the stock of other sites
		}
		if q.Name == "payment.map-codes" {
			continue // its batches were made after the first day of a long history
		}
		if _, err := engine.Do(ctx, q); err != nil {
			return nil, fmt.Errorf("seed: %w", err)
		}
	}
	return engine, nil
}

func registerAll(ctx context.Context, engine *care.Engine) ([]care.ID, error) {
	out := make([]care.ID, people)
	return out, spread(people, func(i int) error {
		who, err := demo.Villager(ctx, engine, i)
		out[i] = who.ID
		return err
	})
}

func enterAll(ctx context.Context, engine *care.Engine, residents []care.ID, n int) error {
	return spread(n, func(i int) error {
		return act(ctx, engine, villageDoctor, "exam.enter", vitalsigns.Entry{Person: residents[i%len(residents)], Technique: "counted",
			Systolic: protocol.Decimal(fmt.Sprint(105 + i%40)), Diastolic: protocol.Decimal(fmt.Sprint(65 + i%20)), Pulse: protocol.Decimal(fmt.Sprint(60 + i%30))})
	})
}

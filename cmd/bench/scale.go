package main

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"time"

	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
)

// scaleStation is a station of one size, and its samples by metric.
type scaleStation struct {
	*box
	size      int
	residents []care.ID
	doctor    *formclient.Browser
	samples   map[string][]float64
}

// stationScale compares a station of 1,000,000 records with one of 100,000. They have the same number of residents,
// so each history is ten times as long. They take turns, so that noise hits both.
func stationScale(r *run) error {
	base := sized(r, 4_000, 100_000, 100_000)
	small, large := &scaleStation{size: base}, &scaleStation{size: 10 * base}
	for _, s := range []*scaleStation{small, large} {
		dir, err := os.MkdirTemp(r.dir, "station")
		if err != nil {
			return err
		}
		if s.box, err = newBox(&run{ctx: r.ctx, dir: dir, long: r.long, small: r.small}); err != nil {
			return err
		}
		defer s.stop()
		if err := s.prepare(r); err != nil {
			return fmt.Errorf("fill %d records: %w", s.size, err)
		}
	}
	for range 5 {
		if err := cmp.Or(small.restart(r), large.restart(r)); err != nil {
			return err
		}
	}
	for round := range 10 {
		if err := small.work(r.ctx, round); err != nil {
			return err
		}
		if err := large.work(r.ctx, round); err != nil {
			return err
		}
	}
	for _, m := range []struct{ name, unit string }{
		{"start", "ms"}, {"start_cpu", "ms"}, {"home", "ms"}, {"readings", "ms"}, {"chart", "ms"}, {"save", "ms"},
		{"visit_cpu", "ms"}, {"private", "MB"},
	} {
		base, grown := median(small.samples[m.name]), median(large.samples[m.name])
		r.emit(Figure{Bench: "station.scale", Metric: m.name + "_100k", Value: base, Unit: m.unit})
		r.emit(Figure{
			Bench: "station.scale", Metric: m.name + "_1m", Value: grown, Unit: m.unit,
			Ratio: grown / base, RatioTo: m.name + "_100k",
		})
	}
	return nil
}

func (s *scaleStation) sample(metric string, value float64) {
	s.samples[metric] = append(s.samples[metric], value)
}

// prepare fills the station and runs it until its feed consumers have caught up.
func (s *scaleStation) prepare(r *run) (err error) {
	s.samples = map[string][]float64{}
	const registration = 2 * people // a resident and a consent each
	if s.residents, err = s.fill(r.ctx, registration); err != nil {
		return err
	}
	if err := s.fillReadings(r, s.size-registration); err != nil {
		return err
	}
	if _, err := s.start(r.ctx); err != nil {
		return err
	}
	return s.settle(r.ctx)
}

// fillReadings gives every resident a reading every five days, oldest first. It writes to the store directly, ten
// readings a Change, since a million actions would take many minutes.
func (s *scaleStation) fillReadings(r *run, n int) error {
	const perChange = 10
	db, err := s.records()
	if err != nil {
		return err
	}
	defer db.Close()
	return spread(n/perChange, func(change int) error {
		return writeHistory(r.ctx, db, func(tx protocol.Tx) (err error) {
			for i := change * perChange; i < (change+1)*perChange && err == nil; i++ {
				at := tx.Now().Add(-time.Duration(n-i) * (5 * 24 * time.Hour / people))
				err = writePressure(tx, s.residents[i%people], at, i%19)
			}
			return err
		})
	})
}

func writePressure(tx protocol.Tx, person care.ID, at time.Time, offset int) error {
	value := func(code string, base int) observation.Value {
		return observation.Value{Code: code, Unit: "mm[Hg]", Value: protocol.Decimal(fmt.Sprint(base + offset)), Quality: observation.OK}
	}
	return care.Put(tx, observation.ObservationKind, tx.NewID(), &observation.Observation{
		Person: person, Site: site, Code: "85354-9", ObservedAt: at, Received: at, Status: observation.Final, Quality: observation.OK,
		Values: []observation.Value{value("8480-6", 110), value("8462-4", 65)},
	})
}

func (s *scaleStation) restart(r *run) error {
	s.stop()
	took, err := s.start(r.ctx)
	if err != nil {
		return err
	}
	s.sample("start", took.Seconds()*1000)
	s.sample("start_cpu", float64(s.cpu())*10)
	return awaitIdle(r.ctx, 1, s.cpu)
}

// work opens three pages and saves a reading for each of 20 residents whom the process has not yet read.
func (s *scaleStation) work(ctx context.Context, round int) (err error) {
	const visits = 20
	if s.doctor == nil {
		if s.doctor, err = s.signIn(ctx); err != nil {
			return err
		}
	}
	residents, before := s.residents[round*visits:][:visits], s.cpu()
	for _, person := range residents {
		id := string(person)
		for _, page := range [][2]string{{"home", "/"}, {"chart", "/identity/person/" + id}, {"readings", "/exam/person/" + id}} {
			began := time.Now()
			if _, err := s.doctor.Fetch(ctx, page[1]); err != nil {
				return err
			}
			s.sample(page[0], time.Since(began).Seconds()*1000)
		}
	}
	saves, _, err := s.series(s.doctor, residents, round)
	if err != nil {
		return err
	}
	for _, took := range saves {
		s.sample("save", took.Seconds()*1000)
	}
	s.sample("visit_cpu", float64(s.cpu()-before)*10/visits)
	_, private, err := residentMB(s.State().PID)
	s.sample("private", private)
	return err
}

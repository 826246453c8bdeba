package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"time"

	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

const counterPatients = 40

var (
	counterMedicines = []care.ID{"amlodipine-5", "loratadine-10", "valsartan-80"}
	cashier          = care.Actor{ID: "v11", Role: care.Doctor, Method: care.ByPassword, Assurance: 2}
)

// counterPages compares pages of two station processes, with three months and three years of sales. Requests alternate
// between them, so that other load on the machine affects both alike.
func counterPages(r *run) error {
	var desks [2]*formclient.Browser
	for i, days := range []int{sized(r, 24, 1095, 1095), sized(r, 2, 91, 91)} {
		own := *r
		own.dir = filepath.Join(r.dir, fmt.Sprint(days))
		if err := os.Mkdir(own.dir, 0o700); err != nil {
			return err
		}
		b, err := newBox(&own)
		if err != nil {
			return err
		}
		defer b.stop()
		if err := b.fillSales(r.ctx, days, sized(r, 1, 1, 30)); err != nil {
			return fmt.Errorf("fill %d days: %w", days, err)
		}
		desks[i], err = b.openDesk(r.ctx)
		if err != nil {
			return err
		}
	}
	for _, page := range []struct{ name, path, says string }{
		{"close", "/payment/till", "payment.close-till"},
		{"stock", "/prescription/stock", "/prescription/receipt/"},
		{"ledger", "/prescription/stock/amlodipine-5", "本批结存"},
		{"register", "/visit/register", "list-filters"},
		{"injections", "/prescription/injections", "list-filters"},
		{"bookings", "/appointment/today", "list-filters"},
		{"home", "/", "/visit/note/"},
	} {
		var took [2][]time.Duration
		for n := range sized(r, 10, 200, 200) {
			began := time.Now()
			text, err := desks[n%2].Fetch(r.ctx, page.path)
			if err != nil {
				return err
			}
			took[n%2] = append(took[n%2], time.Since(began))
			if !strings.Contains(string(text), page.says) {
				return fmt.Errorf("%s lacks %s", page.path, page.says)
			}
		}
		years, months := percentile(took[0], 0.5), percentile(took[1], 0.5)
		r.emit(Figure{
			Bench:   "counter." + page.name,
			Metric:  "p50_ms",
			Value:   years,
			Unit:    "ms",
			Ratio:   years / months,
			RatioTo: "three months",
		})
	}
	return nil
}

// openDesk starts the station, and signs its doctor in.
func (b *box) openDesk(ctx context.Context) (*formclient.Browser, error) {
	if _, err := b.start(ctx); err != nil {
		return nil, err
	}
	doctor, err := b.signIn(ctx)
	if err != nil {
		return nil, err
	}
	return doctor, b.settle(ctx)
}

// fillSales plays the days up to today through the real actions: receipts every five days, cash sales, and a close.
func (b *box) fillSales(ctx context.Context, days, perDay int) error {
	var daysAgo atomic.Int64
	daysAgo.Store(int64(days))
	now := func() time.Time { return time.Now().AddDate(0, 0, -int(daysAgo.Load())) }
	db, err := openStore(filepath.Join(b.Dir, "store"), site, seal.Derived(b.Secrets), now)
	if err != nil {
		return err
	}
	defer db.Close()
	engine, err := seededEngine(ctx, db)
	if err != nil {
		return err
	}
	c := salesCounter{db: db, engine: engine}
	for i := range counterPatients {
		who, err := demo.Villager(ctx, engine, i)
		if err != nil {
			return err
		}
		c.patients = append(c.patients, who.ID)
	}
	for day := range days {
		if err := c.closeTill(ctx); err != nil {
			return err
		}
		daysAgo.Add(-1)
		if day%5 == 0 {
			lot := medicationdispense.Lot{Batch: fmt.Sprint("B", day), Expires: now().AddDate(2, 0, 0).Format(time.DateOnly), Packs: 5 * perDay}
			if err := c.receive(ctx, lot); err != nil {
				return err
			}
		}
		for range perDay {
			if err := c.sell(ctx); err != nil {
				return err
			}
		}
	}
	return nil
}

type salesCounter struct {
	db       *store.DB
	engine   *care.Engine
	patients []care.ID
	sales    int
}

func (c *salesCounter) receive(ctx context.Context, lot medicationdispense.Lot) error {
	for _, id := range counterMedicines {
		if err := act(ctx, c.engine, cashier, "prescription.stock-in", prescription.StockIn{Place: "v01", Medicine: id, Lot: lot}); err != nil {
			return err
		}
	}
	return nil
}

func (c *salesCounter) closeTill(ctx context.Context) error {
	var till billing.Till
	err := c.db.View(ctx, func(r protocol.Reader) (err error) {
		till, err = care.ReadOrNone(r, billing.TillKind, billing.TillRef("v01", cashier.ID).ID)
		return err
	})
	if err != nil {
		return err
	}
	if till.Entries == 0 {
		return nil
	}
	return act(ctx, c.engine, cashier, "payment.close-till", payment.Count{Entries: till.Entries, Counted: (till.In - till.Out).Yuan()})
}

func (c *salesCounter) sell(ctx context.Context) error {
	c.sales++
	id, person := care.ID(fmt.Sprintf("%016d", c.sales)), c.patients[c.sales%counterPatients]
	if err := writeHistory(ctx, c.db, func(tx protocol.Tx) error { return writeSentVisit(tx, id, person) }); err != nil {
		return err
	}
	return act(ctx, c.engine, cashier, "prescription.checkout", map[string]any{"note": id, "paid": billing.SoldCash, "verified": "已人工核对"})
}

// writeSentVisit stores a prescription that the demo's policy lets an offline station dispense. It leaves out the
// signature, whose key derivation would take most of the time.
func writeSentVisit(tx protocol.Tx, id, person care.ID) error {
	note := chart.Note{Person: person, Site: "v01", By: cashier.ID, At: tx.Now(), NoteText: chart.NoteText{
		Complaint: "复诊配药", Allergies: "无", Diagnosis: "原发性高血压", Code: "I10",
	}}
	if err := care.Put(tx, chart.VisitNoteKind, id, &note); err != nil {
		return err
	}
	p := chart.Prescription{Person: person, Site: "v01", By: cashier.ID, At: tx.Now(), Note: id}
	p.Diagnosis, p.Code = note.Diagnosis, note.Code
	p.PrescriptionTerms = chart.PrescriptionTerms{Where: prescription.Here, Asked: true, Expects: "no", Valid: 1}
	for _, medicine := range counterMedicines {
		m, _, err := chart.FindMedicine(tx, medicine)
		if err != nil {
			return err
		}
		p.Lines = append(p.Lines, chart.PrescriptionLine{
			Dosage:   chart.Dosage{Medicine: medicine, Dose: m.Each, Route: "1", Often: "qd", Days: 1},
			Name:     m.Generic,
			Strength: m.Strength,
			Unit:     m.Unit,
			Packs:    1,
			Fen:      m.Fen,
		})
	}
	rev, err := care.Write(tx, chart.PrescriptionKind, protocol.Draft{Ref: chart.PrescriptionKind.Ref(id), Subject: person}, &p)
	if err != nil {
		return err
	}
	return care.Put(tx, medicationrequest.ReviewKind, id, &medicationrequest.Review{
		Person:   person,
		By:       cashier.ID,
		Site:     "v01",
		Revision: rev.String(),
		State:    medicationrequest.Sent,
		Signed:   tx.Now(),
		At:       tx.Now(),
		Until:    p.Until(),
	})
}

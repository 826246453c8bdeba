package main

import (
	"bytes"
	"crypto/tls"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"time"

	connector "xiangyi/cloud/connect"
	"xiangyi/cloud/connect/regulator"
	"xiangyi/cmd/internal/demo"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/oversight/subscribers"
	"xiangyi/protocol/enrol"
)

// rowSink counts the rows of a class: each opens a bracket, as do the members columns, unsynced and rows.
type rowSink struct{ brackets int }

func (s *rowSink) Write(b []byte) (int, error) {
	s.brackets += bytes.Count(b, []byte{'['})
	return len(b), nil
}

// regulatorMonth delivers the class records of a month, and of a month with ten times the visits, over /v1/ and by push.
func regulatorMonth(r *run) error {
	l, engine, stop, err := r.fhirLedger()
	if err != nil {
		return err
	}
	defer stop()
	for _, q := range demo.Subscriber("province") {
		if _, err := engine.Do(r.ctx, q); err != nil {
			return err
		}
	}
	var sink rowSink
	receiver := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, q *http.Request) {
		_, _ = io.Copy(&sink, q.Body) // the count shows a failure
		fmt.Fprint(w, `{"receipt": 1}`)
	}))
	defer receiver.Close()
	client, identity := receiver.Client(), receiver.TLS.Certificates
	client.Transport.(*http.Transport).TLSClientConfig.Certificates = identity
	desk, err := regulator.Open(regulator.Config{
		Listen: "127.0.0.1:0", TLS: &tls.Config{Certificates: identity}, Engine: engine, Dir: r.dir,
		Who: func(enrol.Box) string { return "province" }, Log: slog.New(slog.DiscardHandler),
	})
	if err != nil {
		return err
	}
	defer desk.Close()
	go func() { _ = desk.Run(r.ctx) }() // a failure shows in the fetch
	pusher := regulator.Pusher{Engine: engine, Dir: r.dir}
	pusher.Push = regulator.Push{Subscriber: "province", URL: receiver.URL, Road: client.Transport}
	visits := sized(r, 300, 18_000, 18_000)
	var deliveries []monthDelivery
	for i, month := range []string{"2025-04", "2025-06"} {
		batch, n := subscribers.Batch{Subscriber: "province", Class: "records", From: month + "-01", Until: month + "-30"}, visits*(1+9*i)
		letter, err := r.fillMonth(l, &pusher, &batch, n)
		if err != nil {
			return err
		}
		deliveries = append(deliveries, monthDelivery{"regulator.push", n, func() error {
			_, err := letter.Send(r.ctx)
			return err
		}}, monthDelivery{"regulator.fetch", n, func() error {
			resp, err := client.Get("https://" + desk.Addr() + "/v1/records?from=" + batch.From + "&until=" + batch.Until)
			if err != nil {
				return err
			}
			defer resp.Body.Close()
			_, err = io.Copy(&sink, resp.Body)
			return err
		}})
	}
	return r.measureMonths(deliveries, &sink)
}

type monthDelivery struct {
	bench   string
	visits  int
	deliver func() error
}

// measureMonths delivers each month twice: for the time, and for the heap, whose sampling forces collections. By then
// the store's caches are as full for the small month as for the large one.
func (r *run) measureMonths(deliveries []monthDelivery, sink *rowSink) error {
	for _, figure := range []Figure{{Metric: "time", Unit: "s"}, {Metric: "peak_heap", Unit: "MB"}} {
		small := map[string]float64{}
		for _, d := range deliveries {
			f, began, done := figure, time.Now(), make(chan error, 1)
			sink.brackets, f.Bench = 0, d.bench
			go func() { done <- d.deliver() }()
			for sampling := f.Unit == "MB"; sampling; sampling = len(done) == 0 {
				time.Sleep(100 * time.Millisecond)
				f.Value = max(f.Value, liveHeapMB())
			}
			if err := <-done; err != nil {
				return err
			}
			if rows := sink.brackets - 3; rows != d.visits {
				return fmt.Errorf("%s delivered %d rows, want %d", d.bench, rows, d.visits)
			}
			if f.Unit == "s" {
				f.Value = time.Since(began).Seconds()
			}
			if base, ok := small[d.bench]; ok {
				f.Metric, f.Ratio, f.RatioTo = f.Metric+"_10x", f.Value/base, "a tenth of the visits"
			}
			small[d.bench] = f.Value
			r.emit(f)
		}
	}
	return nil
}

// fillMonth spreads n notes over a batch's 30 days, and returns its push.
func (r *run) fillMonth(store protocol.Store, p *regulator.Pusher, b *subscribers.Batch, n int) (letter connector.Letter, err error) {
	const perChange = 60
	order := protocol.Order{Actor: care.Machine("bench"), Action: "bench.fill", Lane: protocol.Clinical}
	first, _ := time.ParseInLocation(time.DateOnly, b.From, care.Zone) // a constant
	for from := 0; from < n && err == nil; from += perChange {
		_, err = store.Do(r.ctx, order, func(tx protocol.Tx) (err error) {
			for i := from; i < from+perChange && err == nil; i++ {
				person, at := care.ID(fmt.Sprint("p", i%5000)), first.Add(30*24*time.Hour/time.Duration(n)*time.Duration(i))
				note := chart.Note{Person: person, Site: "v01", By: "v11", At: at, NoteText: chart.NoteText{Diagnosis: "高血压", Code: "I10"}}
				err = care.Put(tx, chart.VisitNoteKind, tx.NewID(), &note)
			}
			return err
		})
	}
	if err != nil {
		return nil, err
	}
	ref := subscribers.BatchKind.Ref(care.ID(b.From))
	change, err := store.Do(r.ctx, order, func(tx protocol.Tx) error {
		if err := care.Put(tx, subscribers.BatchKind, ref.ID, b); err != nil {
			return err
		}
		who := subscribers.Subscriber{Name: b.Subscriber, Reads: []string{b.Class}, Key: "bench"}
		return care.Put(tx, subscribers.SubscriberKind, care.ID(who.Name), &who)
	})
	if err != nil {
		return nil, err
	}
	err = store.View(r.ctx, func(rd protocol.Reader) (err error) {
		letter, err = p.Letter(rd, connector.Item{Ref: ref, Rev: change.Rev(0)})
		return err
	})
	return letter, err
}

package main

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"regexp"
	"time"

	deliver "xiangyi/cloud/connect"
	"xiangyi/cloud/connect/platform"
	"xiangyi/cmd/sandbox/peer/region"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/attestation"
)

// platformUpload measures a first upload from a ledger on disk to a platform that answers in 200 ms, beside one with
// a single request in flight. Each patient's registration and notes lie together, which is the harder order.
func platformUpload(r *run) error {
	const visits = 4
	l, engine, stop, err := r.fhirLedger()
	if err != nil {
		return err
	}
	defer stop()
	patients := sized(r, 20, 200, 2000)
	order := protocol.Order{Actor: care.Machine("bench"), Action: "bench.fill", Lane: protocol.Clinical}
	if _, err := l.Do(r.ctx, order, func(tx protocol.Tx) error {
		hospital := &care.Organisation{Name: "示范县人民医院", Type: "county-hospital", Code: "12990101000000019T"}
		if err := care.Put(tx, care.OrganisationKind, "c1", hospital); err != nil {
			return err
		}
		return care.Put(tx, care.StaffKind, "v11", &care.StaffMember{Name: "林医生", Organisation: "c1"})
	}); err != nil {
		return err
	}
	for i := range patients * visits {
		if _, err := l.Do(r.ctx, order, func(tx protocol.Tx) error { return signedVisit(tx, i/visits, i%visits) }); err != nil {
			return err
		}
	}
	loop := deliver.Loop{Engine: engine, Store: l, Now: time.Now, Log: quiet}
	serial, err := upload(r.ctx, loop, "serial", 1, sized(r, 5, 50, 200))
	if err != nil {
		return err
	}
	parallel, err := upload(r.ctx, loop, "parallel", 0, patients*(1+visits))
	if err != nil {
		return err
	}
	r.emit(Figure{Bench: "platform.upload", Metric: "serial_items_s", Value: serial, Unit: "1/s"})
	r.emit(Figure{Bench: "platform.upload", Metric: "items_s", Value: parallel, Unit: "1/s", Ratio: parallel / serial, RatioTo: "one request in flight"})
	return nil
}

// signedVisit is a visit whose note may leave the county.
func signedVisit(tx protocol.Tx, patient, visit int) error {
	ref, err := fhirVisit(tx, patient, visit)
	if err != nil {
		return err
	}
	note, err := tx.Get(ref)
	if err != nil {
		return err
	}
	draft := protocol.Draft{Ref: attestation.SignatureKind.Ref(tx.NewID()), Subject: note.Head().Subject}
	_, err = care.Write(tx, care.As[map[string]any](draft.Ref.Kind), draft, &map[string]any{
		"record":   ref.String(),
		"revision": note.Head().String(),
		"as":       "author",
		"signer":   "v11",
		"name":     "林医生",
		"at":       tx.Now(),
	})
	return err
}

// upload runs until a new platform has so many items, checks each patient's order, and gives the items a second.
func upload(ctx context.Context, loop deliver.Loop, name string, width, items int) (float64, error) {
	peer := &region.Platform{Delay: 200 * time.Millisecond}
	peer.Set(region.Slow, "")
	host := httptest.NewServer(peer)
	defer host.Close()
	loop.Connector = platform.New(platform.Config{
		ID: name, URL: host.URL, Sender: "XIANGYI-01", Receiver: "PLATFORM", Organisation: "c1", Now: time.Now,
		Road:    &http.Transport{MaxIdleConnsPerHost: platform.MaxParallel},
		Mapping: &platform.Mapping{Standard: platform.WST846, Send: []string{"person", "note"}, Parallel: width},
	})
	ctx, cancel := context.WithTimeout(ctx, 15*time.Minute)
	began, ended := time.Now(), make(chan error, 1)
	go func() { ended <- loop.Run(ctx) }()
	defer func() { cancel(); <-ended }()
	for len(peer.Filed()) < items {
		if err := protocol.Pause(ctx, 20*time.Millisecond); err != nil {
			return 0, fmt.Errorf("%d of %d items arrived: %w", len(peer.Filed()), items, err)
		}
	}
	took := time.Since(began) + peer.Delay // the last one is filed before it is answered
	latest := map[string]string{}
	for _, m := range peer.Filed() {
		at := "!" // the registration; visit n is in month n of 2025
		if m.Type != "" {
			at = string(visitMonth.Find(m.Document))
		}
		if at <= latest[m.Patient] {
			return 0, fmt.Errorf("patient %s: %q arrived after %q", m.Patient, at, latest[m.Patient])
		}
		latest[m.Patient] = at
	}
	return float64(items) / took.Seconds(), nil
}

var visitMonth = regexp.MustCompile(`"20250[1-4]`)

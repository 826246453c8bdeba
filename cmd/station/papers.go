package main

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"time"

	"xiangyi/cmd/internal/boot"
	"xiangyi/edge/credentials"
	"xiangyi/edge/enrolpage"
	"xiangyi/edge/keystore"
	"xiangyi/edge/station"
	"xiangyi/protocol"
	"xiangyi/protocol/enrol"
	"xiangyi/protocol/retry"
	"xiangyi/replication/link"
)

// begin writes the configuration of a box that has none, beside which its records will
// lie, as -enrol finds it.
func begin(path string) error {
	if _, err := os.Stat(path); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	dir, err := filepath.Abs(filepath.Dir(path))
	if err != nil {
		return err
	}
	b, err := json.MarshalIndent(map[string]any{"papers": filepath.Join(dir, "papers.json"), "dir": filepath.Join(dir, "data"),
		"kiosk": "127.0.0.1:8081", "desk": "127.0.0.1:8082", "ops": "127.0.0.1:8083", "mqtt": "127.0.0.1:1883",
		"screenWidthPx": 1080, "screenWidthMM": 398}, "", "  ")
	if err == nil {
		err = os.MkdirAll(dir, 0o700)
	}
	if err == nil {
		err = os.WriteFile(path, b, 0o600)
	}
	return err
}

func openPapers(f *file, ks *keystore.Keystore, road link.Road, log *slog.Logger) (*credentials.Papers, error) {
	if f.Papers == "" {
		return nil, errors.New(`configuration: to enrol this station, name its "papers", a file that will be made`)
	}
	c := credentials.Config{Path: f.Papers, Files: ks, Road: road, Now: time.Now, Rand: rand.Reader, Log: log}
	c.Admitted = func(w enrol.Welcome) error { return escrowAtEnrolment(ks, w) }
	if err := f.carryOver(&c, ks.Key()); err != nil {
		return nil, err
	}
	return credentials.Open(c)
}

// joinTries is how often a code is shown while the county does not answer.
const joinTries = 20

// join enrols this box with a code from the command line.
func join(ctx context.Context, path, text string, log *slog.Logger) error {
	invitation, err := enrol.ParseInvitation(text)
	if err != nil {
		return err
	}
	if err := begin(path); err != nil {
		return err
	}
	var f file
	if err := boot.Load(path, &f); err != nil {
		return err
	}
	opened, err := f.open(ctx, log)
	if err != nil {
		return err
	}
	road, err := f.GM.Road(opened.Key)
	if err != nil {
		return err
	}
	p, err := openPapers(&f, opened.Keystore, road, log)
	if err != nil {
		return err
	}
	if len(invitation.Nodes) == 0 {
		invitation.Nodes = f.County
	}
	for try := 0; ; try++ {
		err := p.Join(ctx, invitation)
		refusal, refused := protocol.AsRefusal(err)
		switch {
		case err == nil:
			w, _ := p.Welcome()
			log.Info("station enrolled: compare its fingerprint with the portal's, and start it", "site", string(w.Site), "fingerprint", p.Fingerprint())
			return f.checkInAtJoin(ctx, opened, p, road)
		case refused:
			return fmt.Errorf("the county refused the enrolment (%s): %s", refusal.Code, refusal.Words)
		case errors.Is(err, credentials.ErrNoCounty), errors.Is(err, enrol.ErrForged), try == joinTries:
			return err
		}
		log.Warn("the county does not answer; the code is shown again", "err", err)
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(retry.Delay(time.Second, 10*time.Second, try)):
		}
	}
}

// admitted fills in what the county gave this box. A box that it gave nothing yet asks for
// the code on all its screens until it did.
func (f *file) admitted(ctx context.Context, c *station.Config, log *slog.Logger) error {
	p, err := openPapers(f, c.Keystore, c.Road, log)
	if err != nil {
		return err
	}
	w, in := p.Welcome()
	if !in {
		if err := f.ask(ctx, p, log); err != nil {
			return err
		}
		w, _ = p.Welcome()
	}
	c.Papers, c.Site, c.Name, c.Refill = p, w.Site, w.Name, w.Refill
	if err := f.applyToEnrolled(c); err != nil {
		return err
	}
	c.PageTLS = f.pageTLS(log)
	c.Theme, c.Check = cmp.Or(f.Theme, w.Theme), cmp.Or(f.Check, w.Check)
	if c.Terminal = f.Terminal; c.Terminal == "" {
		c.Terminal = w.Terminal
	}
	if len(c.County) == 0 {
		c.County = p.County()
	}
	if c.TLS, err = p.TLS(); err != nil {
		return err
	}
	p.Turn()
	c.Secrets, c.CountyKey, err = p.Secrets()
	return err
}

// ask serves the page that asks for the code.
func (f *file) ask(ctx context.Context, p *credentials.Papers, log *slog.Logger) error {
	page, err := p.Enter()
	if err != nil {
		return err
	}
	log.Info("waiting for the enrolment code", "kiosk", f.Kiosk, "desk", f.Desk, "fingerprint", p.Fingerprint())
	status := func() any { return map[string]string{"waits": "for a code", "fingerprint": p.Fingerprint()} }
	doors := enrolpage.Doors{Kiosk: f.Kiosk, Desk: f.Desk, Ops: f.Ops, NotReady: errors.New("not enrolled")}
	return doors.Serve(ctx, page, page, status, page.Done(), log)
}

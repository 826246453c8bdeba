package main

import (
	"context"
	"fmt"
	"iter"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"xiangyi/cmd/internal/testcluster"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol"
)

// box is a station process whose county never runs: a station does not need one.
type box struct{ *testcluster.StationHost }

func newBox(r *run) (*box, error) {
	if err := r.build("station"); err != nil {
		return nil, err
	}
	g, err := testcluster.Open(testcluster.Options{Dir: r.dir, Nodes: 1})
	if err != nil {
		return nil, err
	}
	var devices []map[string]any
	for i := range publishers {
		d := device(i)
		devices = append(devices, map[string]any{"name": d.Name, "secret": d.Secret, "plaintext": true, "terminal": "v01-kiosk"})
	}
	host, err := g.AddStationHost("v01", filepath.Join(r.dir, "station"), map[string]any{"devices": devices})
	return &box{host}, err
}

// start runs the station, and gives the time from its start to the first page that it serves.
func (b *box) start(ctx context.Context) (time.Duration, error) {
	kiosk, err := formclient.NewBrowser(b.Kiosk)
	if err != nil {
		return 0, err
	}
	defer kiosk.Close()
	ctx, cancel := context.WithTimeout(ctx, 2*time.Minute)
	defer cancel()
	began := time.Now()
	if err := b.Start(); err != nil {
		return 0, err
	}
	err = formclient.Poll(ctx, 5*time.Millisecond, func() error {
		p, err := kiosk.Open(ctx, "/")
		if err != nil {
			return err
		}
		return p.OK()
	})
	if err != nil {
		said, _ := os.ReadFile(b.Log) // the error stands without it
		return 0, fmt.Errorf("the station does not serve: %w; it said: %s", err, said)
	}
	return time.Since(began), nil
}

// signIn returns the village doctor's browser at the desk.
func (b *box) signIn(ctx context.Context) (*formclient.Browser, error) {
	doctor, err := formclient.NewBrowserBy(b.Desk, &http.Transport{}) // which accepts gzip, as a real browser does
	if err != nil {
		return nil, err
	}
	return doctor, doctor.EnterStaff(ctx, "doctor1", password, password+"-own")
}

// settle waits until the station has nothing to do: its followers read the
// feed of what was filled in behind their back, once, and a station that runs
// is not in that state.
func (b *box) settle(ctx context.Context) error { return awaitIdle(ctx, 4, b.cpu) }

// awaitIdle returns after so many half seconds in a row in which cpu, in ticks, grew by at most a tenth of a core.
func awaitIdle(ctx context.Context, periods int, cpu func() int) error {
	calm := 0
	for last := cpu(); calm < periods; {
		if err := protocol.Pause(ctx, 500*time.Millisecond); err != nil {
			return err
		}
		now := cpu()
		if calm++; now-last > 5 { // of 50 ticks
			calm = 0
		}
		last = now
	}
	return nil
}

// cpu is the process's time so far, in ticks of 10 ms.
func (b *box) cpu() int { return cpuOf(b.State().PID) }

func cpuOf(pid int) int {
	raw, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		return 0
	}
	fields := strings.Fields(string(raw))
	if len(fields) < 15 {
		return 0
	}
	user, _ := strconv.Atoi(fields[13])
	system, _ := strconv.Atoi(fields[14])
	return user + system
}

// stop shuts the station down, and waits.
func (b *box) stop() {
	_ = b.Stop(time.Minute) // how it ends does not matter here
}

var quiet = slog.New(slog.DiscardHandler)

func lines(s string) iter.Seq[string] { return strings.SplitSeq(s, "\n") }

package week

import (
	"context"
	"crypto/rand"
	"errors"
	"log/slog"
	mrand "math/rand/v2"
	"net/http"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"xiangyi/cloud/ledger"
	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/internal/sololedger"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/devices/fingerprint"
	"xiangyi/edge/clock"
	"xiangyi/edge/desk"
	"xiangyi/edge/kiosk"
	"xiangyi/edge/printing"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/seal"
	"xiangyi/replication/blobs"
	"xiangyi/replication/store"
)

const (
	site     = protocol.Site("v01")
	terminal = care.ID("v01-kiosk")
	password = "Demo-pass-1"
)

// world is a county of one node, moved by hand, and a station that runs.
type world struct {
	t      *testing.T
	dice   *mrand.Rand
	key    *seal.PrivateKey
	look   *web.Look
	ledger *store.Disk // the county's
	county *ledger.Replica
	office *care.Engine
	rest   func() // ends the county's reactions and chores

	disk   *store.Disk // Badger looks at itself twenty times a second, which is long in a week
	db     *store.DB
	engine *care.Engine
	blobs  *blobs.Store
	kiosk  *kiosk.Kiosk
	desk   *desk.Desk
	card   *reader
	finger fingerprint.Simulated
	quit   func()
	log    *slog.Logger
	hurry  bool // time is real

	power     power
	offset    atomic.Int64 // of the station's clock, nanoseconds
	told      map[string]int
	booked    map[care.ID]bool  // appointments that a screen showed as made
	posted    map[string]bool   // forms that were answered as done
	opened    map[string]bool   // pages, by role
	addresses map[string]string // the newest of each page
	clinics   []formclient.Link // of this day, as the screens list them
	words     map[string]string // passwords that staff chose, by login

	day    int
	paper  *paper
	visits map[string]int    // of pages, by role and sort
	heard  map[string]string // the newest answer to each form
}

// sleep lets time pass.
func (w *world) sleep(d time.Duration) {
	if w.hurry {
		d = min(d, 100*time.Millisecond)
	}
	time.Sleep(d)
}

var theme = screen.ThemeNamed("xiangyi")

// looks are the pages' templates, read before the clock is replaced.
func looks(t *testing.T) *web.Look {
	t.Helper()
	look, err := web.LoadLook(serviceregistry.Screens(serviceregistry.Services()), []screen.Theme{theme}, []screen.Metric{{WidthPx: 1080, WidthMM: 398}})
	if err != nil {
		t.Fatal(err)
	}
	return look
}

func newWorld(t *testing.T, look *web.Look, seed uint64) *world {
	t.Helper()
	w := &world{t: t, hurry: seed == 0, told: map[string]int{}, booked: map[care.ID]bool{}, posted: map[string]bool{}, opened: map[string]bool{}, addresses: map[string]string{}, visits: map[string]int{}, words: map[string]string{}, heard: map[string]string{}, look: look, dice: mrand.New(mrand.NewPCG(seed, 11)), disk: store.NewDisk(), ledger: store.NewDisk(), card: newReader(), paper: &paper{}}
	w.disk.Fault = w.power.fate
	w.log = slog.New(complaints{slog.DiscardHandler, w})
	var err error
	if w.key, err = seal.NewPrivateKey(rand.Reader); err != nil {
		t.Fatal(err)
	}
	secrets := seal.Derived(seal.Secrets{County: [32]byte{1}, Site: [32]byte{2}})
	if w.blobs, err = blobs.Open(blobs.Options{Dir: t.TempDir(), Keys: secrets, Rand: rand.Reader, Now: time.Now, Log: w.log}); err != nil {
		t.Fatal(err)
	}
	w.found()
	w.start()
	return w
}

// complaints fails the test when a page or a chore says that something failed.
type complaints struct {
	slog.Handler
	*world
}

func (c complaints) Enabled(_ context.Context, l slog.Level) bool { return l >= slog.LevelError }

func (c complaints) Handle(_ context.Context, r slog.Record) error {
	if c.power.out() {
		return nil
	}
	text := r.Message
	r.Attrs(func(a slog.Attr) bool { text += " " + a.String(); return true })
	c.t.Errorf("%s", text)
	return nil
}

// found makes the county and lets it plan its clinics.
func (w *world) found() {
	services := serviceregistry.Services()
	o := ledger.Options{
		Node: "n1", Keys: w.countyKeys(), Kinds: care.Kinds(services), Rand: rand.Reader, Now: time.Now, Log: slog.New(slog.DiscardHandler),
	}
	var err error
	if w.county, err = sololedger.Open(context.Background(), o, w.ledger); err != nil {
		w.t.Fatal(err)
	}
	if w.office, err = care.NewEngine(w.county.Store(), care.InCounty, nil, services); err != nil {
		w.t.Fatal(err)
	}
	passwords := map[string]string{}
	for _, p := range demo.People() {
		passwords[p.Login] = password
	}
	defer w.colleagues()
	for _, q := range demo.Requests([]protocol.Site{site, "v02"}, passwords) {
		if _, err := w.office.Do(context.Background(), q); err != nil {
			w.t.Fatalf("%s: %v", q.Name, err)
		}
	}
	w.rest = w.busy(w.office, w.county.Store(), care.InCounty)
	w.sleep(30 * time.Minute)
}

// busy runs a place's reactions and chores until the function that it gives.
func (w *world) busy(engine *care.Engine, s protocol.Store, place care.Place) func() {
	ctx, cancel := context.WithCancel(context.Background())
	services := serviceregistry.Services()
	quiet := slog.New(slog.DiscardHandler) // contended batches are tried again
	var work sync.WaitGroup
	for _, run := range []func(context.Context) error{
		(&care.Reactor{Engine: engine, Store: s, Place: place, Name: "reactions", Log: quiet, Reactions: care.Reactions(services, place),
			Pause: func(ctx context.Context, _ int) error { return protocol.Pause(ctx, time.Second) }}).Run,
		(&care.Clerk{Engine: engine, Store: s, Roster: services, Log: quiet,
			Pause: func(ctx context.Context) error { return protocol.Pause(ctx, 30*time.Minute) }}).Run,
	} {
		work.Go(func() {
			if err := run(ctx); !errors.Is(err, context.Canceled) && !w.power.out() {
				w.t.Errorf("reactions or chores ended: %v", err)
			}
		})
	}
	return func() { cancel(); work.Wait() }
}

func (w *world) countyKeys() seal.Keyring {
	return seal.Derived(seal.Secrets{County: [32]byte{1}, Site: [32]byte{2}, Key: w.key})
}

func (w *world) keys() seal.Keyring {
	return seal.Derived(seal.Secrets{County: [32]byte{1}, Site: [32]byte{3}})
}

// start opens the station on its disk, and its screens.
func (w *world) start() {
	services := serviceregistry.Services()
	var err error
	w.power.back()
	began := time.Now()
	watch := clock.New(w.now, func() time.Duration { return time.Since(began) })
	if w.db, err = store.Open(store.Options{CoreOptions: store.CoreOptions{Disk: w.disk, Site: site, Keys: w.keys(), Rand: rand.Reader,
		Kinds: care.Kinds(services), Small: true, Log: slog.New(slog.DiscardHandler)}, Now: w.now, Clock: watch.State, Ballast: -1}); err != nil {
		w.t.Fatal(err)
	}
	if w.engine, err = care.NewEngine(w.db, care.AtStation, nil, services); err != nil {
		w.t.Fatal(err)
	}
	if w.kiosk, err = kiosk.New(kiosk.Config{Web: w.web("kiosk", terminal), Reader: w.card, Knows: w.glass(), Place: "青石村卫生站", Theme: theme,
		Metric: screen.Metric{WidthPx: 1080, WidthMM: 398}, Fresh: w.fresh, Log: w.log}); err != nil {
		w.t.Fatal(err)
	}
	if w.desk, err = desk.New(desk.Config{Web: w.web("desk", "desk-1"), Place: "青石村卫生站", Theme: theme, Fresh: w.fresh}); err != nil {
		w.t.Fatal(err)
	}
	busy := w.busy(w.engine, w.db, care.AtStation)
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- w.kiosk.Run(ctx) }()
	prints := printing.New(printing.Config{Site: site, Engine: w.engine, Store: w.db, Slips: w.paper, Pages: pages{w.paper}, Log: w.log})
	printed := make(chan error, 1)
	go func() { printed <- prints.Run(ctx) }()
	minded := make(chan error, 1)
	go func() { minded <- w.minds().Run(ctx) }()
	w.quit = func() {
		cancel()
		out := w.power.out()
		if err := <-printed; !errors.Is(err, context.Canceled) && !out {
			w.t.Errorf("printing ended: %v", err)
		}
		if err := <-minded; !errors.Is(err, context.Canceled) && !out {
			w.t.Errorf("nobody minds the devices: %v", err)
		}
		if err := <-ended; !errors.Is(err, context.Canceled) && !out {
			w.t.Errorf("the kiosk ended: %v", err)
		}
		w.kiosk.Close()
		w.desk.Close()
		busy()
		if err := w.db.Close(); err != nil && !out {
			w.t.Errorf("closing: %v", err)
		}
	}
}

// restart is a process that ends and begins again.
func (w *world) restart() {
	w.quit()
	w.start()
	w.sleep(time.Second) // its screens are up
}

// now is what the station's clock shows.
func (w *world) now() time.Time { return time.Now().Add(time.Duration(w.offset.Load())) }

func (w *world) fresh(context.Context) screen.Freshness {
	f := screen.Freshness{AsOf: time.Now()}
	waiting, err := w.db.Waiting()
	if err != nil && !w.power.out() {
		w.t.Errorf("waiting: %v", err)
	}
	for _, n := range waiting.Count {
		f.Sync.Left += int(n)
	}
	f.Sync.State = screen.SyncWaiting
	return f
}

func (w *world) web(name string, terminal care.ID) web.Config {
	sessions := &web.Sessions{Cookie: "xiangyi-" + name, Key: seal.Derive([]byte("week"), "sessions", []byte(name)), Rand: rand.Reader, Now: w.now}
	return web.Config{
		Engine: w.engine, Store: w.db, Roster: serviceregistry.Services(), Screens: w.look.Screens, Words: w.look.Words, Static: http.NotFoundHandler(),
		Blobs: blobs.Named{Store: w.blobs}, Sessions: sessions, Terminal: terminal, Wait: 10 * time.Second, Now: w.now, Rand: rand.Reader, Log: w.log,
		Closed: func(ctx context.Context) map[string]bool {
			home, err := catalogue.At(ctx, w.engine, terminal)
			if err != nil && !w.power.out() {
				w.t.Errorf("the catalogue cannot be read: %v", err)
			}
			return home.Closed
		},
	}
}

package station

import (
	"cmp"
	"context"
	"errors"
	"net"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"xiangyi/devices/driver"
	"xiangyi/devices/registry"
	"xiangyi/devices/voice"
	"xiangyi/edge/broker"
	"xiangyi/edge/clock"
	"xiangyi/edge/desk"
	"xiangyi/edge/intake"
	"xiangyi/edge/kiosk"
	"xiangyi/edge/locked"
	"xiangyi/edge/printing"
	"xiangyi/edge/update"
	"xiangyi/edge/uplink"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/visits/alarm"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/ops"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/retry"
	"xiangyi/protocol/seal"
	"xiangyi/replication"
	"xiangyi/replication/blobs"
	"xiangyi/replication/scrub"
	"xiangyi/replication/store"
)

// Station is an open one.
type Station struct {
	Config
	keys        seal.Keyring
	roster      []care.Service
	clock       *clock.Watch
	store       *store.DB
	repair      *store.Repair
	engine      *care.Engine
	broker      *broker.Broker
	intake      *intake.Intake
	measured    *intake.Measured
	registry    *registry.Registry
	uplink      *uplink.Uplink
	uplinkOpen  atomic.Bool // uplink is set; the store, which opens before it, asks for its state
	kiosk       *kiosk.Kiosk
	speaker     *voice.Speaker
	bell        web.StationBell
	desk        *desk.Desk
	blobs       *blobs.Store
	blobsSeen   protocol.Watcher // by the courier alone: before this, errands were listed
	blobsAnew   protocol.Cursor  // by it too: the county's return after which it has all photos again; 0: it never came back
	printing    *printing.Printing
	cards       *cardReader // nil: the station has none
	traits      map[protocol.Method]*recogniser
	updater     *update.Updater // nil: the program is changed by hand
	host        ops.Host
	heads       heads
	heardBefore time.Time // when the county last answered before this start; zero: unknown
	reporter    reporter
	contacts    contacts
	rows        store.RowWatch
	checks      *scrub.Runner
	standing    atomic.Pointer[protocol.Refusal] // why the county takes nothing from here; nil: as far as is known it does
	stranded    atomic.Bool                      // not level since the start or an outage: see awaitLevel

	listeners []net.Listener
	emptied   atomic.Bool // what waited for the safe is in the record
	closing   sync.Once
	closed    error
}

// Open makes everything ready. Nothing is served before Run.
func Open(c Config) (*Station, error) { return openDespiteDamage(c) }

func hostOf(c Config) ops.Host {
	return ops.Host{
		Started:  c.Now(),
		Now:      c.Now,
		TLS:      c.TLS,
		Expiries: c.Expiries,
		Disk:     func() (uint64, uint64, error) { return c.Disk.Room(c.Dir) },
		Volume:   func() (uint64, uint64, error) { return store.FreeSpace(c.Dir) },
	}
}

func open(c Config) (_ *Station, err error) {
	s := &Station{Config: c, keys: seal.Derived(c.Secrets), roster: serviceregistry.Services(), host: hostOf(c)}
	if err := care.CheckReferences(s.roster); err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, s.Close())
		}
	}()
	if err = store.Claim(c.Dir, c.Site, c.Secrets); err != nil {
		return nil, err
	}
	if err = c.moveWitness(); err != nil {
		return nil, err
	}
	s.openClock()
	s.checkCertificatesBySiteTime()
	if s.store, s.repair, err = store.OpenRepairing(store.Options{
		CoreOptions: store.CoreOptions{Dir: filepath.Join(c.Dir, "store"), Site: c.Site, Keys: s.keys, Rand: c.Rand,
			Kinds: care.Kinds(s.roster), Own: true, Encrypt: true, Small: true, Log: c.Log},
		Witness: c.Witness, Mark: c.Mark, Owner: store.OwnerOf(c.Site, &c.Secrets),
		Now: s.Now, Clock: s.clockState, Refill: c.Refill, Free: func() (uint64, uint64, error) { return c.Disk.Room(c.Dir) },
	}); err != nil {
		return nil, err
	}
	s.openChecks(&c)
	if err = s.keepSecrets(); err != nil {
		return nil, err
	}
	newest, err := s.store.Newest()
	if err != nil {
		return nil, err
	}
	s.resumeClock(newest)
	if err = s.openBlobs(); err != nil {
		return nil, err
	}
	s.openUpdates()
	s.offerSync()
	if s.engine, err = care.NewEngine(s.store, care.AtStation, nil, s.roster); err != nil {
		return nil, err
	}
	for i, addr := range []string{c.Kiosk, c.Desk, c.Ops} {
		own := cmp.Or(c.PageTLS, c.TLS)
		if i == 2 {
			own = nil // figures and names of machines, for collectors
		}
		l, err := web.Listen(addr, own, web.Village)
		if err != nil {
			return nil, err
		}
		s.listeners = append(s.listeners, l)
	}
	if err = s.openInstruments(); err != nil {
		return nil, err
	}
	if err = s.openMeasured(); err != nil {
		return nil, err
	}
	if err = s.openUplink(); err != nil {
		return nil, err
	}
	if err = s.openScreens(); err != nil {
		return nil, err
	}
	s.mountLectures()
	s.printing, err = s.openPrinting()
	return s, err
}

// openUplink starts connecting.
func (s *Station) openUplink() error {
	doors, err := s.doors(context.Background())
	if err != nil {
		return err
	}
	s.heads.county = s.CountyKey
	if err = s.lookAtHead(context.Background()); err != nil { // receipts may carry a key that only this tells of
		return err
	}
	s.uplink, err = uplink.Open(uplink.Config{Site: s.Site, Store: s.store, Servers: doors, TLS: s.TLS, Clock: s.clock, Road: s.Road, Keys: s.keys,
		County: &s.heads, Rand: s.Rand, Log: s.Log, Alarm: s.differed, Health: s.health, Head: s.heads.evidence, Damaged: s.damaged(),
		Alarms: replication.Alarms{Ringing: alarm.Ringing, Linked: care.Names},
		Blobs:  s.blobs, Errands: s.errands, NextErrands: s.nextErrands, Photos: s.waitingPhotos})
	s.uplinkOpen.Store(err == nil)
	return err
}

// clockState is what actions and views know of the clock and the uplink.
func (s *Station) clockState() protocol.ClockState {
	state := s.clock.State()
	state.Connected = s.uplinkOpen.Load() && s.uplink.Up()
	return state
}

// openInstruments starts the broker and its reader.
func (s *Station) openInstruments() (err error) {
	devices, terminals := []broker.Device{}, map[care.ID]care.ID{}
	for _, d := range s.Devices {
		devices = append(devices, d.Device)
		terminals[care.ID(d.Name)] = d.Terminal
	}
	profiles, err := s.deviceProfiles()
	if err != nil {
		return err
	}
	key := seal.DeriveSecret(s.Secrets.Site[:], "xiangyi broker")
	var line intake.Line
	if s.broker, line, err = intake.Open(broker.Config{Site: s.Site, Dir: filepath.Join(s.Dir, "mqtt"), Key: key[:], Listen: s.MQTT, TLS: s.MQTTS,
		Devices: devices, Log: s.Log}, s.Rand); err != nil {
		return err
	}
	aside := &asideDir{dir: filepath.Join(s.Dir, "aside"), keys: s.keys, rand: s.Rand, now: s.Now}
	s.intake = &intake.Intake{Config: intake.Config{Line: line, Profiles: profiles, Clocks: driver.LoadClocks(s.Dir, s.Log),
		Terminals: terminals, Engine: s.engine, Aside: aside.keep, Now: s.Now, ClockOffset: s.ClockOffset, Correction: s.clock.Correction, Log: s.Log}}
	return nil
}

// hear takes what instruments publish: first what they said while the safe was shut.
func (s *Station) hear(ctx context.Context) error {
	if s.Safe != nil {
		waiting, err := locked.Waiting(s.Dir, s.Safe, s.Rand)
		if err == nil {
			if err := locked.RaiseCalls(ctx, waiting, s.Key, s.engine, cmp.Or(s.Terminal, "kiosk"), s.Now()); err != nil {
				s.Log.Error("a call to the locked station is no alarm yet, and is kept for the next start", "err", err)
			}
			err = locked.Collect(ctx, waiting, s.Key, s.Site, s.Log)
		}
		if err == nil {
			err = waiting.Take(ctx, s.Key, s.intake, s.measured)
		}
		if err != nil {
			return err
		}
		s.emptied.Store(true)
	}
	return s.intake.Run(ctx)
}

// sureTime is after how long a program is no longer exchanged for the one before it.
const sureTime = time.Hour

// renew has values that an older program wrote sealed under this station's own keys.
func (s *Station) renew(ctx context.Context) error {
	for {
		if err := protocol.Pause(ctx, sureTime); err != nil {
			return err
		}
		s.store.Renew()
	}
}

// keepSecrets has the papers forget what the records need no more.
func (s *Station) keepSecrets() error {
	_, missing := s.store.Missing() // the absent store may need any of them
	if s.Papers == nil || missing {
		return nil
	}
	var needs []uint32
	err := s.store.Snapshot(context.Background(), func(look *store.Snapshot) (err error) { needs, err = look.Secrets(); return err })
	if err != nil {
		return err
	}
	if err := s.Papers.Keep(needs); err != nil {
		s.Log.Warn("the papers keep a secret that nothing needs", "err", err)
	}
	return nil
}

// grace is how long open requests may take when the station stops.
const grace = 2 * time.Second

// Run serves until the context ends or the disk fails.
func (s *Station) Run(ctx context.Context) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var work sync.WaitGroup
	ended := make(chan error, 1) // the first end is that of all
	run := func(f func(context.Context) error) {
		work.Go(func() {
			err := s.despiteDamage(ctx, f)
			select {
			case ended <- err:
			default:
			}
		})
	}
	history := s.store.Last() // before anything is served
	run(s.watchDisk)
	run(s.repairStore)
	run(s.watchMissing)
	run(s.watchHeads)
	run(s.saveTime)
	run(s.saveHeard)
	run(s.watchStanding)
	run(s.watchDoors)
	if s.Unlock != nil {
		run(s.checkIn)
	}
	run(s.tendKeystore)
	run(s.renewDocumentCertificate)
	run(s.hear)
	run(s.runMeasured)
	run(s.begin)
	run(s.uplink.Run)
	run(s.kiosk.Run)
	run(s.watchBell)
	run(s.cacheLectures)
	run(s.retainBlobs)
	run(s.printing.Run)
	run(s.watchEquipment)
	if s.Setup != nil {
		run(s.keepDeviceSetup)
	}
	if s.Diagnostics != nil {
		run(s.serveDiagnostics)
	}
	run(s.update)
	run(func(ctx context.Context) error { return s.react(ctx, history) })
	run(s.renew)
	run(s.checks.Run)
	run(s.host.Forecast.Run)
	run((&care.Clerk{Engine: s.engine, Store: s.store, Roster: s.roster, Pause: minute, Log: s.Log, Release: s.Release}).Run)
	run(web.Serve(s.listeners[0], s.Panel.Only(s.unlessEmpty(s.kiosk), Elsewhere, s.Log), grace))
	run(web.Serve(s.listeners[1], s.unlessEmpty(s.desk), grace))
	run(web.Serve(s.listeners[2], s.ops(), grace))
	err := <-ended
	cancel()
	s.kiosk.Close()
	s.desk.Close()
	work.Wait()
	return err
}

// watchDisk ends the station when a write failed.
func (s *Station) watchDisk(ctx context.Context) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-s.store.Failed():
		return store.ErrDisk
	}
}

// react runs the services' reactions that belong to a station.
func (s *Station) react(ctx context.Context, history protocol.Cursor) error {
	r := care.Reactor{Engine: s.engine, Store: s.store, Place: care.AtStation, Name: string(s.Site) + ".reactions", Log: s.Log,
		Reactions: care.Reactions(s.roster, care.AtStation), Pause: backOff, FeedEnd: history}
	return r.Run(ctx)
}

func minute(ctx context.Context) error { return protocol.Pause(ctx, time.Minute) }

func backOff(ctx context.Context, try int) error {
	return protocol.Pause(ctx, retry.Delay(100*time.Millisecond, 10*time.Second, try))
}

// Close frees everything. It may be called twice, and after a failed Open.
func (s *Station) Close() error {
	s.closing.Do(func() {
		if s.uplink != nil {
			s.uplink.Close()
		}
		for _, l := range s.listeners {
			_ = l.Close() // closed already by its server, most often
		}
		if s.broker != nil {
			s.broker.Close()
		}
		if s.store != nil {
			s.closed = s.store.Close()
		}
	})
	return s.closed
}

// openChecks prepares the background checks of the store, and the capacity forecast.
func (s *Station) openChecks(c *Config) {
	s.host.Forecast = ops.NewForecast(c.Dir, c.Disk.Usage, c.Now, c.Log)
	s.rows.Now, s.rows.Log = s.Now, c.Log
	s.checks = scrub.Open(filepath.Join(c.Dir, "CHECKS"), s.keys, s.Now, c.Log, s.store.Jobs(&s.rows, scrub.StationBudget)...)
}

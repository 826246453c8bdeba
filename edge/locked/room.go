package locked

import (
	"cmp"
	"context"
	"crypto/tls"
	"io"
	"log/slog"
	"net/http"
	"path/filepath"
	"sync"
	"time"

	"xiangyi/devices/registry"
	"xiangyi/edge/broker"
	"xiangyi/edge/enrolpage"
	"xiangyi/edge/intake"
	"xiangyi/edge/unlock"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/stations"
	"xiangyi/protocol/host/keystore"
)

// Config of a shut station.
type Config struct {
	enrolpage.Doors
	Safe     *keystore.Safe
	Keystore string        // path of its file
	County   *unlock.Asker // nil: the county is not asked
	// Find looks for a key that opens the safe by itself, such as one on a USB drive; nil while there is none.
	Find       func() *keystore.Key
	Site       protocol.Site                   // whose records lie here; empty: nobody's yet, and no instrument has anywhere to send
	Place      string                          // as people call it
	Address    screen.Address                  // that a caller reads out to 120
	GuardKiosk func(http.Handler) http.Handler // keeps other computers from the kiosk; nil: none
	Dir        string                          // of the station

	MQTT         string           // where instruments publish
	MQTTS        *tls.Certificate // and the certificate that they find there
	Devices      []broker.Device
	DeviceModels map[care.ID]string // of those whose messages a profile maps
	Instruments  []registry.Placed
	Models       string              // folder of profiles of models that are not shipped; empty: none
	Terminals    map[care.ID]care.ID // where each instrument at a port stands

	Now  func() time.Time
	Rand io.Reader
	Log  *slog.Logger
}

// room is one that waits.
type room struct {
	Config
	waiting *intake.Waiting

	opened chan struct{}
	mu     sync.Mutex
	key    *keystore.Key
	how    stations.Unlock
	tries  tries
	bell   bell
}

// lookTime is between two looks for a USB drive that somebody may have put in.
const lookTime = 2 * time.Second

// Wait serves until the safe is open, and gives its key. All addresses and ports are free again then.
func Wait(ctx context.Context, c Config) (*keystore.Key, error) {
	waiting, err := Waiting(c.Dir, c.Safe, c.Rand)
	if err != nil {
		return nil, err
	}
	r := &room{Config: c, waiting: waiting, opened: make(chan struct{})}
	if r.bell.calls, err = readCalls(waiting, c.Now()); err != nil {
		c.Log.Error("earlier calls do not ring", "err", err)
	}
	kiosk, desk, err := r.pages()
	if err != nil {
		return nil, err
	}
	if c.GuardKiosk != nil {
		kiosk = c.GuardKiosk(kiosk)
	}
	ctx, cancel := context.WithCancel(ctx)
	var work sync.WaitGroup
	work.Go(func() { r.look(ctx) })
	if c.County != nil {
		work.Go(func() { r.askCounty(ctx) })
	}
	if c.Site != "" {
		work.Go(func() { r.keep(ctx) })
	}
	c.Log.Warn("the safe is shut: somebody has to open it at the desk", "desk", c.Desk)
	status := func() any { return map[string]any{"waits": "for the safe to be opened", "readings": waiting.Count()} }
	err = c.Serve(ctx, kiosk, desk, status, r.opened, c.Log)
	cancel()
	work.Wait()
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.key != nil && r.how.Method != stations.ByCounty {
		if err := unlock.Note(c.Keystore, r.how); err != nil {
			c.Log.Error("the county will not hear of this unlock", "err", err)
		}
	}
	return r.key, err
}

// countyRefusal says why the county has not unlocked the station.
func (r *room) countyRefusal() *protocol.Refusal {
	if r.County == nil {
		return unlock.ErrNoTicket
	}
	return cmp.Or(r.County.Refusal(), protocol.Refuse("unreached", "还没有连上县中心，正在重试"))
}

func (r *room) askCounty(ctx context.Context) {
	if k, err := r.County.Run(ctx); err == nil { // it fails only when ctx ends
		r.open(k, stations.Unlock{Method: stations.ByCounty})
	}
}

// Folder is where that lies, in a station's directory.
func Folder(dir string) string { return filepath.Join(dir, "waiting") }

// Waiting is where a station keeps what instruments say while its safe is shut.
func Waiting(dir string, s *keystore.Safe, rand io.Reader) (*intake.Waiting, error) {
	to, err := s.WaitingKey()
	return &intake.Waiting{Dir: Folder(dir), To: to, Rand: rand}, err
}

// open is called by whoever found a key.
func (r *room) open(k *keystore.Key, how stations.Unlock) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.key == nil {
		how.At = r.Now()
		r.key, r.how = k, how
		r.Log.Info("the safe is open", "by", string(how.Method))
		close(r.opened)
	}
}

// look opens the safe as soon as a key lies there.
func (r *room) look(ctx context.Context) {
	tick := time.NewTicker(lookTime)
	defer tick.Stop()
	for {
		if k := r.Find(); k != nil {
			r.open(k, stations.Unlock{Method: stations.ByKey})
			return
		}
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
	}
}

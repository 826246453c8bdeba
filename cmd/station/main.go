// Command station runs one village health station: kiosk, desk, instruments,
// printers and the line to the county, in one process.
package main

import (
	"context"
	"crypto/rand"
	"errors"
	"flag"
	"log/slog"

	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/internal/democlock"
	"xiangyi/cmd/internal/version"
	"xiangyi/devices/registry"
	"xiangyi/edge/attach"
	"xiangyi/edge/printing"
	"xiangyi/edge/station"
	"xiangyi/edge/update"
	"xiangyi/protocol/care"
	"xiangyi/protocol/host/callers"
	"xiangyi/protocol/host/dictation"
	"xiangyi/replication/store"
)

// file is the configuration file.
type file struct {
	Dir         string           `json:"dir" is:"file"`
	Witness     string           `json:"witness" is:"file"`
	Kiosk       string           `json:"kiosk"`
	Panel       callers.Machines `json:"panel"` // the computer with the kiosk's screen, if it is another
	Desk        string           `json:"desk"`
	Ops         string           `json:"ops"`
	MQTT        string           `json:"mqtt"`
	County      []string         `json:"county"`
	Papers      string           `json:"papers" is:"file"` // enrolment credentials
	Safe        boot.Safe        `json:"safe"`
	GM          boot.GM          `json:"gm"`
	Devices     []device         `json:"devices"`
	Instruments []instrument     `json:"instruments"`
	Models      string           `json:"models" is:"file"` // folder of profiles of models that are not shipped
	Terminal    care.ID          `json:"terminal"`
	Theme       string           `json:"theme"`
	Check       string           `json:"check"`
	WidthPx     int              `json:"screenWidthPx"`
	WidthMM     float64          `json:"screenWidthMM"`
	Printers    struct {
		Slips string `json:"slips"`
		Pages string `json:"pages"`

		SlipModel printing.SlipModel `json:"slipModel"`
		PagesPin  string             `json:"pagesCertificate"`
	} `json:"printers"`
	Reader  string `json:"reader"` // host:port, or a port as instruments have it; so the next three
	Scanner string `json:"scanner"`
	Finger  string `json:"finger"`
	Face    string `json:"face"`
	Clips   string `json:"clips" is:"file"`

	LectureCacheMB int32 `json:"lectureCacheMB"`

	Updates updates        `json:"updates"`
	Disk    store.DiskSize `json:"disk"` // bytes of it that the rules about free room look at; 0: 64 GiB

	Dictation dictation.Config `json:"dictation"`

	manualCredentials
	retiredBroker

	setup *attach.Setup // see withAttached
}

func main() {
	watch := flag.Bool("supervise", false, "run the right version of the station, and change it when the county wants another")
	code := flag.String("enrol", "", "enrol this station, and exit: the one-time code, and where the county is (\"K7Q2-M9TD-4HRX-0WEB n1.county.example:4222\")")
	exitIfChecking := boot.CheckFlag(check)
	boot.Main("station", func(ctx context.Context, path string, log *slog.Logger) error {
		exitIfChecking(path)
		if *code != "" {
			return join(ctx, path, *code, log)
		}
		if *watch {
			return supervise(ctx, path, log)
		}
		return run(ctx, path, log)
	})
}

func run(ctx context.Context, path string, log *slog.Logger) error {
	limitMemory()
	var recent recentLog
	log = recent.tee(log)
	var f file
	if err := boot.Load(path, &f); err != nil {
		return boot.Explain(err, path, check)
	}
	boot.StationDependencies.Warn(log, &f)
	opened, err := f.open(ctx, log)
	if err != nil {
		return err
	}
	for {
		if err := f.withAttached(log).serve(ctx, path, opened, &recent, log); !errors.Is(err, station.ErrReopen) {
			return err
		}
	}
}

// serve returns station.ErrReopen only after it has closed the station. The keystore stays unlocked meanwhile.
func (f *file) serve(ctx context.Context, path string, opened station.Opened, recent *recentLog, log *slog.Logger) error {
	c, err := f.config(ctx, opened, log)
	if err != nil {
		return boot.Explain(err, path, check)
	}
	c.SwapExposed = func() bool { return boot.ServiceSwapExposed(path) }
	c.Diagnostics = recent.bundle(path)
	s, err := station.Open(c)
	if err != nil {
		return boot.Explain(err, path, check)
	}
	log.Info("station is open", "site", string(c.Site), "kiosk", f.Kiosk, "desk", f.Desk)
	err = s.Run(ctx)
	if errors.Is(err, update.ErrRestart) {
		log.Info("the station ends for another version")
		return s.Close()
	}
	if errors.Is(err, station.ErrReopen) && ctx.Err() == nil {
		log.Warn("the station opens its store again", "err", err)
		if err := s.Close(); err != nil {
			return err
		}
		return station.ErrReopen
	}
	if ctx.Err() == nil {
		return err // its disk failed, most likely, and closing would wait for it without end
	}
	return s.Close()
}

func (f *file) config(ctx context.Context, opened station.Opened, log *slog.Logger) (station.Config, error) {
	c := station.Config{Opened: opened, Witness: f.Witness,
		Dir: f.Dir, Kiosk: f.Kiosk, Panel: f.Panel, Desk: f.Desk, Ops: f.Ops, MQTT: f.MQTT, County: f.County,
		Models: f.Models, Terminal: f.Terminal, Theme: f.Theme, WidthPx: f.WidthPx, WidthMM: f.WidthMM,
		LectureBudget: int64(f.LectureCacheMB) << 20,
		ClockOffset:   democlock.Offset(),
		SlipModel:     f.Printers.SlipModel,
		PagesPin:      f.Printers.PagesPin,
		Slips:         f.Printers.Slips, Pages: f.Printers.Pages, Reader: f.Reader, Scanner: f.Scanner, Finger: f.Finger, Face: f.Face, Clips: f.Clips, Disk: f.Disk, Now: democlock.Now, Rand: rand.Reader, Log: log,
	}
	for _, d := range f.Devices {
		c.Devices = append(c.Devices, station.Device{Device: d.broker(), Model: d.Model, Terminal: d.Terminal})
	}
	for _, i := range f.Instruments {
		c.Instruments = append(c.Instruments, station.Instrument{
			Placed: registry.Placed{Device: i.Name, Model: i.Model, Address: i.Port, Calibrated: i.Calibrated}, Terminal: i.Terminal})
	}
	c.Unprotected, c.Setup = f.unprotectedDevices(), f.setup
	c.Mark = boot.StationMark(f.Papers, f.Secrets, string(f.Site))
	var err error
	if c.MQTTS, err = f.brokerCertificate(); err != nil {
		return c, err
	}
	if c.Dictation, err = dictation.New(f.Dictation); err != nil {
		return c, err
	}
	if c.Check, err = boot.Origin(f.Check); err != nil {
		return c, err
	}
	c.Release = version.Release
	if c.Updates, err = f.Updates.config(f.Dir); err != nil {
		return c, err
	}
	network, err := f.network(f.GM, opened.Key, log)
	if err != nil {
		return c, err
	}
	configured, err := boot.Expiries(f, "")
	if err != nil {
		return c, err
	}
	c.Road, c.Expiries = network, boot.WithRenewals(configured, network.Tunnel)
	if f.isManual() {
		err = f.manualCredentials.load(&c)
	} else {
		err = f.admitted(ctx, &c, log)
	}
	if err != nil {
		return c, err
	}
	c.Unlock, err = f.unlockHost(&c)
	return c, err
}

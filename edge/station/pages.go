package station

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	"xiangyi/devices/voice"
	"xiangyi/edge/desk"
	"xiangyi/edge/kiosk"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/doccert"
	"xiangyi/protocol/host/ops"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/seal"
	"xiangyi/replication/blobs"
	"xiangyi/replication/scrub"
)

// doTime is how long a page waits for its deed: the disk is here.
const doTime = 10 * time.Second

// Elsewhere is what somebody reads who opens the kiosk's pages on another computer.
const Elsewhere = "自助机的页面只在自助机上打开。自助机的屏幕接在另一台电脑上时，请在 station.json 的 panel 里写上那台电脑的地址。 / " +
	"The kiosk's pages open at the kiosk alone. If its screen hangs on another computer, list that one's address under panel in station.json."

func (s *Station) openScreens() error {
	s.speaker = &voice.Speaker{Engine: voice.Program{}, Clips: s.Clips}
	theme := screen.ThemeNamed(s.Theme)
	metric := screen.Metric{WidthPx: s.WidthPx, WidthMM: s.WidthMM}
	look, err := web.LoadLook(serviceregistry.Screens(s.roster), []screen.Theme{theme}, []screen.Metric{metric})
	if err != nil {
		return err
	}
	kioskWeb := s.web(look, "kiosk", s.Terminal)
	kioskWeb.Lacks = s.kioskLacks
	if s.kiosk, err = kiosk.New(kiosk.Config{
		Web: kioskWeb, Reader: s.reader(), Knows: s.knows(), Scanner: s.scanner(), Place: s.Name, Theme: theme, Metric: metric, Fresh: s.fresh, Line: s.hears, Log: s.Log, Address: s.Check,
		Speaker: s.speaker, Transcriber: s.Dictation, HasClinics: s.hasClinics,
	}); err != nil {
		return err
	}
	deskWeb := s.web(look, "desk", "desk-1")
	deskWeb.Lacks = s.lacksPrinter
	s.desk, err = desk.New(desk.Config{
		Web: deskWeb, Place: s.Name, Theme: theme, Fresh: s.freshForStaff, Address: s.Check,
		CallVoice: s.kiosk.Voice, Password: s.keepSlot, Clock: s.clock,
	})
	if err != nil {
		return err
	}
	s.mountCalls()
	return s.mountDeviceSetup()
}

func (s *Station) web(look *web.Look, name string, terminal care.ID) web.Config {
	sessions := &web.Sessions{Cookie: "xiangyi-" + name, Key: seal.Derive(s.Secrets.Passing(), "sessions", []byte(name)), Rand: s.Rand, Now: s.Now}
	menu := &catalogue.Menu{Feed: s.store, Now: s.Now, Read: func(ctx context.Context) (map[string]bool, error) { return s.offline(ctx, terminal) }}
	return web.Config{
		Engine: s.engine, Store: s.store, Roster: s.roster, Screens: look.Screens, Words: look.Words, Static: look.Static,
		Sessions: sessions, Bell: &s.bell, Terminal: terminal, Wait: doTime, Now: s.Now, Rand: s.Rand, Log: s.Log,
		Blobs: blobs.Named{Store: s.blobs}, DraftDir: filepath.Join(s.Dir, "drafts"), Identity: doccert.Identity(s.documentCertificate),
		Closed: func(ctx context.Context) map[string]bool {
			closed, err := menu.Closed(ctx)
			if err != nil {
				s.Log.Warn("the catalogue cannot be read", "err", err)
			}
			return closed
		},
	}
}

// offline lists the service items that a screen does not offer now.
func (s *Station) offline(ctx context.Context, terminal care.ID) (map[string]bool, error) {
	home, err := catalogue.At(ctx, s.engine, terminal)
	if terminal != s.Terminal {
		for _, c := range care.Capabilities {
			delete(home.Closed, c) // what the kiosk can do is no matter of the desk
		}
	}
	return home.Closed, err
}

// fresh says how fresh a page is, and what has not left: computed from the
// journal and its receipts, never from "the last exchange went well".
func (s *Station) fresh(context.Context) screen.Freshness {
	line := s.uplink.State()
	f := knownUntil(s.onSiteTime(line.Fresh.Heard), s.heardBefore, s.heads.state().At, s.Now())
	// An empty outbox says nothing of the uplink, so residents' pages need this too. They do not show the advice.
	f.Sync.Network = screen.NetworkAdvice(string(line.Fault))
	waiting, err := s.store.Waiting()
	if err != nil {
		f.Sync.State, f.Sync.Stuck = screen.SyncAttention, 1
		return f
	}
	for _, n := range waiting.Count {
		f.Sync.Left += int(n)
	}
	_, alarm := s.store.Alarm()
	_, missing := s.store.Missing()
	switch {
	case alarm || missing:
		f.Sync.State, f.Sync.Stuck = screen.SyncAttention, 1
	case s.standing.Load() != nil, slices.Contains(line.Stuck[:], true):
		f.Sync.State, f.Sync.Stuck = screen.SyncAttention, max(f.Sync.Left, 1)
	case f.Sync.Left == 0:
		f.Sync.State = screen.SyncDelivered
	case line.Up && time.Since(line.Heard) < 15*time.Second:
		f.Sync.State = screen.SyncSending
	default:
		f.Sync.State = screen.SyncWaiting
	}
	return f
}

// knownUntil says how old that is which this station has of the county: accounts that were closed, consents that were taken back.
// A station that starts without an uplink goes by the time saved before. A head comes every hour, so a saved time much
// later than the newest head is not about this store, which then goes by that head.
func knownUntil(heard, saved, head, now time.Time) (f screen.Freshness) {
	if f.AsOf = heard; heard.IsZero() {
		f.AsOf = head
		if saved.After(head) && saved.Sub(head) <= 2*time.Hour && !saved.After(now) {
			f.AsOf = saved
		}
	}
	f.Old = !f.AsOf.IsZero() && f.AsOf.In(screen.China).Format(time.DateOnly) != now.In(screen.China).Format(time.DateOnly)
	return f
}

// hears reports whether the county answers this station now. It answers a waiting question within half a
// minute, whether there is news or not.
func (s *Station) hears() bool {
	line := s.uplink.State()
	return line.Up && time.Since(line.Heard) < 45*time.Second
}

// freshForStaff also says why the county takes nothing, and what to do.
func (s *Station) freshForStaff(ctx context.Context) screen.Freshness {
	f := s.fresh(ctx)
	if refusal := s.standing.Load(); refusal != nil {
		f.Sync.Reason = refusal.Words
	}
	if s.damaged() {
		f.Warning = web.Unreadable().Words
	} else if words := s.missingWarning(); words != "" {
		f.Warning = words
	} else if _, alarm := s.store.Alarm(); alarm {
		f.Warning = web.Incomplete().Words
	}
	line := s.uplink.State()
	showSync(&f.Sync, line.Sync)
	f.Sync.Reason = cmp.Or(f.Sync.Reason, f.Warning)
	if slices.Contains(line.Stuck[:], true) {
		f.Sync.Reason = cmp.Or(f.Sync.Reason, fleet.Stuck.Words())
	}
	f.Warning = cmp.Or(f.Warning, s.clockWarning())
	if line.Fresh.Unwalked > fewCharts {
		f.Loading = line.Fresh.Unwalked
	}
	return f
}

// fewCharts are no first load: each missing one says so on its own pages.
const fewCharts = 50

// ops is the operators' door of this station. It serves people whatever its line
// does, and so is ready while its disk is.
func (s *Station) ops() http.Handler {
	mux := ops.Door{Log: s.Log, Measure: s.measure,
		Ready: func() error {
			select {
			case <-s.store.Failed():
				return errors.New("the disk failed")
			default:
				return nil
			}
		},
		Status: func(context.Context) (any, error) { return s.Status() },
	}.Handler()
	mux.HandleFunc("GET /verify", s.verify)
	mux.HandleFunc("GET /head", s.head)
	return mux
}

// measure writes this station's figures.
func (s *Station) measure(_ context.Context, m *ops.Metrics) error {
	st, err := s.Status()
	if err != nil {
		return err
	}
	m.Machine(st.Machine)
	st.Storage.Measure(m.Gauge)
	scrub.Measure(st.Checks, m.Gauge)
	m.Counter("xiangyi_blobs_damaged_total", "Blob files that failed verification.", float64(st.DamagedBlobs))
	m.Gauge("xiangyi_line_up", "The line to the county stands.", ops.Bool(st.Line))
	m.Gauge("xiangyi_waiting", "Changes that the county does not hold.", float64(st.Waiting))
	if !st.Oldest.IsZero() {
		m.Gauge("xiangyi_waiting_oldest_seconds", "Time of the oldest of them.", float64(st.Oldest.Unix()))
	}
	if !st.Heard.IsZero() {
		m.Gauge("xiangyi_county_heard_seconds", "When the county was heard last.", float64(st.Heard.Unix()))
	}
	m.Gauge("xiangyi_digest_equal", "Records and county's were equal when last compared.", ops.Bool(st.Compared && st.Equal))
	m.Gauge("xiangyi_digest_compared", "Records were compared with the county's since the start.", ops.Bool(st.Compared))
	m.Gauge("xiangyi_custody_frozen", "Custody is frozen.", ops.Bool(st.Alarm != ""))
	m.Gauge("xiangyi_parked", "Changes that came and could not be taken.", float64(st.Parked))
	m.Gauge("xiangyi_records", "Changes that this station knows of.", float64(st.Records))
	for lane, l := range st.Lanes {
		m.Gauge("xiangyi_lane_tail", "Changes of a lane of the present journal.", float64(l.Tail), "lane", strconv.Itoa(lane))
		m.Gauge("xiangyi_lane_held", "Those that the county holds.", float64(l.Held), "lane", strconv.Itoa(lane))
	}
	for _, d := range st.Devices {
		m.Gauge("xiangyi_device_online", "An instrument speaks.", ops.Bool(d.Online), "device", string(d.Name))
		m.Counter("xiangyi_device_refused_total", "Messages that were no reading.", float64(d.Refused), "device", string(d.Name))
	}
	return nil
}

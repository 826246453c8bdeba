// Package equipment tells the service of the same name how a station's devices
// stand: what changed, and nothing else. It decides what is worth telling, and
// knows neither instruments nor printers; the station looks at them for it.
package equipment

import (
	"context"
	"log/slog"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/equipment"
)

// Watch looks at the devices again and again. All fields are required.
type Watch struct {
	Site   protocol.Site
	Engine *care.Engine
	Store  protocol.Store
	Look   func(context.Context) ([]equipment.Said, error) // how all devices stand now
	Pause  func(context.Context) error                     // until the next look, some seconds
	Now    func() time.Time
	Log    *slog.Logger

	began time.Time
}

// told is what the records say of a device, and since when it has the faults that the last look saw.
type told struct {
	equipment.Said
	known  bool
	worked bool // this watch has seen it work, whatever the records say
	since  map[equipment.Fault]time.Time
}

// Run looks and tells until the context ends. What cannot be written now is told
// at the next look.
//
// It looks at once, so that what was mended while the station was off serves whoever comes first. New faults are believed after a
// minute: what just started is not broken, and who is away is known by then.
func (w *Watch) Run(ctx context.Context) error {
	w.began = w.Now()
	devices := map[care.ID]*told{}
	for failing := false; ; {
		err := w.look(ctx, devices)
		if err != nil && !failing && ctx.Err() == nil {
			w.Log.Warn("the states of the devices are not recorded for now", "err", err)
		}
		failing = err != nil
		if err := w.Pause(ctx); err != nil {
			return err
		}
	}
}

// recall reads the records at every look: on a replacement host they arrive after the start, and the county changes them.
func (w *Watch) recall(ctx context.Context, devices map[care.ID]*told) error {
	return w.Store.View(ctx, func(r protocol.Reader) error {
		last, err := equipment.Last(r, w.Site)
		if err != nil {
			return err
		}
		for _, t := range devices {
			t.known = false
		}
		for _, s := range last {
			if devices[s.Name] == nil {
				devices[s.Name] = &told{}
			}
			devices[s.Name].Said, devices[s.Name].known = s, true
		}
		return nil
	})
}

func (w *Watch) look(ctx context.Context, devices map[care.ID]*told) error {
	if err := w.recall(ctx, devices); err != nil {
		return err
	}
	seen, err := w.Look(ctx)
	if err != nil {
		return err
	}
	there := map[care.ID]bool{}
	for _, s := range seen {
		there[s.Name] = true
		t := devices[s.Name]
		if t == nil {
			t = &told{}
			devices[s.Name] = t
		}
		s.Faults, s.Unconfirmed = t.judge(s, w.Now().Sub(w.began) >= settles, w.Now())
		if s.Used.IsZero() {
			s.Used = t.Used // who looks has just started; the record knows
		}
		if s.Model == "" {
			s.Model, s.Firmware = t.Model, t.Firmware // it has not called yet
		}
		if t.known && !changed(t.Said, s) || !w.tell(ctx, s) {
			continue
		}
		t.Said, t.known = s, true
	}
	for name, t := range devices {
		if there[name] || ctx.Err() != nil {
			continue
		}
		if gone := (equipment.Said{Name: name, Sort: t.Sort, Removed: true}); !t.known || w.tell(ctx, gone) {
			delete(devices, name)
		}
	}
	return nil
}

// lasts is how long a new fault must be there, since cables are pulled and lids opened all day.
const lasts = 10 * time.Second

// settles is how long after the start no new fault is believed.
const settles = time.Minute

// judge gives the faults that open a repair or, if there is none, why the device is not known to work. Only a device
// that was seen working stays normal through a moment's trouble.
func (t *told) judge(s equipment.Said, settled bool, now time.Time) ([]equipment.Fault, equipment.Fault) {
	seen, firstLook := s.Faults, t.since == nil
	if s.Unconfirmed != "" {
		seen = append([]equipment.Fault{s.Unconfirmed}, seen...)
	}
	t.see(seen, now)
	t.worked = t.worked || len(seen) == 0
	faults := slices.DeleteFunc(slices.Clone(s.Faults), func(f equipment.Fault) bool { return !t.counts(f, settled, now) })
	if len(faults) > 0 || len(seen) == 0 {
		return faults, ""
	}
	unproven := !t.worked && t.Unconfirmed == ""
	if firstLook || unproven || !t.known || len(t.Faults) > 0 {
		return nil, seen[0]
	}
	for _, f := range seen {
		if now.Sub(t.since[f]) >= lasts {
			return nil, f
		}
	}
	return nil, t.Unconfirmed
}

// answers are the faults of a device that talks, and so has started.
var answers = []equipment.Fault{
	equipment.Unreadable, equipment.BadCredentials, equipment.BadVersion, equipment.BadClientID, equipment.Paused,
}

func (t *told) see(faults []equipment.Fault, now time.Time) {
	since := map[equipment.Fault]time.Time{}
	for _, f := range faults {
		if since[f] = now; !t.since[f].IsZero() {
			since[f] = t.since[f]
		}
	}
	t.since = since
}

// counts reports whether a fault that is seen now is one. What was told holds; who waits for paper
// is helped at once; and who switches everything off in the evening breaks nothing.
func (t *told) counts(f equipment.Fault, settled bool, now time.Time) bool {
	if slices.Contains(t.Faults, f) || f == equipment.OutOfPaper {
		return true
	}
	settled = settled || slices.Contains(answers, f)
	hour := now.In(care.Zone).Hour()
	return settled && now.Sub(t.since[f]) >= lasts && (f != equipment.Offline || opens <= hour && hour < closes)
}

// Between these hours a device that does not answer is missed by somebody.
const (
	opens  = 9
	closes = 17
)

// seldom is how exactly the time of last use is told.
const seldom = 15 * time.Minute

func changed(was, is equipment.Said) bool {
	used := is.Used.Sub(was.Used) >= seldom
	was.Used, is.Used = time.Time{}, time.Time{}
	same := slices.Equal(slices.Sorted(slices.Values(was.Faults)), slices.Sorted(slices.Values(is.Faults)))
	return used || !same || was.Sort != is.Sort || was.Model != is.Model || was.Firmware != is.Firmware ||
		was.Terminal != is.Terminal || !was.Due.Equal(is.Due) || was.Unconfirmed != is.Unconfirmed
}

func (w *Watch) tell(ctx context.Context, s equipment.Said) bool {
	in, err := protocol.Encode(&s)
	if err == nil {
		_, err = w.Engine.Do(ctx, care.Request{Actor: care.Machine("equipment"), Name: equipment.Report, Input: in})
	}
	if err != nil && ctx.Err() == nil {
		w.Log.Warn("how a device stands is told later", "device", string(s.Name), "err", err)
	}
	return err == nil
}

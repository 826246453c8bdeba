package fleet

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// plannedWaves are those of every update. The first is the canary: one online station, which the Pacer names.
func plannedWaves() []Wave { return []Wave{{}, {Share: 10}, {Share: 50}, {Share: 100}} }

const (
	// absentAfter is the silence after which no wave waits for a station. It outlasts a restart and a trial.
	absentAfter = 15 * time.Minute
	// stalledAfter is how long an online station may hold up a wave. A busy one switches within 28 hours.
	stalledAfter = 48 * time.Hour
	// maxSilentCanaries stops a program that breaks the uplink from taking one station after another.
	maxSilentCanaries = 3
)

// advancement is the input of fleet.advance.
type advancement struct {
	Rollout care.ID       `json:"rollout"`
	Open    int           `json:"open"`             // as the Pacer saw it, so that a repeated request skips no wave
	Canary  protocol.Site `json:"canary,omitempty"` // joins the first wave; empty: the next wave opens
}

func advance() care.Action {
	return care.Do(systemStep("fleet.advance", "自动开始下一批"), func(d *care.Deed, in advancement) error {
		return changeUpdate(d, in.Rollout, []State{Running}, func(u update) error {
			v := u.main()
			switch {
			case !v.Automatic, v.Open != in.Open, v.Open >= len(v.Waves):
				return errWrongState()
			case in.Canary != "":
				v.Waves[0].Sites = append(v.Waves[0].Sites, in.Canary)
			default:
				v.Open++
			}
			return nil
		})
	})
}

// Pacer opens the waves of a rollout. The leader has one for its term. It reads no clock, so a wrong one rushes
// nothing: a station is in contact while its last contact keeps changing. It is not safe for concurrent use.
type Pacer struct {
	stations map[protocol.Site]*presence
}

type presence struct {
	contact time.Time     // the last, only compared for equality
	heard   bool          // in this term
	silent  time.Duration // since contact changed
	awaited time.Duration // for how long it has held up the open wave
}

func (p *presence) online() bool { return p.heard && p.silent < OfflineAfter }
func (p *presence) absent() bool { return p.silent >= absentAfter }

func (p *Pacer) observe(all []Machine, elapsed time.Duration) {
	before := p.stations
	p.stations = map[protocol.Site]*presence{}
	for i := range all {
		m := &all[i]
		if m.Node || slices.Contains(m.Problems, NotInstalled) {
			continue
		}
		s := before[protocol.Site(m.Name)]
		switch {
		case s == nil:
			s = &presence{contact: m.Contact.At}
		case s.contact.Equal(m.Contact.At):
			s.silent += elapsed
		default:
			s.contact, s.heard, s.silent = m.Contact.At, true, 0
		}
		p.stations[protocol.Site(m.Name)] = s
	}
}

// Due lists what to run after a survey. elapsed is the time since the last one, by a timer.
func (p *Pacer) Due(r protocol.Reader, all []Machine, elapsed time.Duration) ([]care.Request, error) {
	p.observe(all, elapsed)
	u, err := currentUpdate(r)
	if err != nil || u == nil {
		return nil, err
	}
	v := u.main()
	if v.State != Running || v.Open >= len(v.Waves) {
		for _, s := range p.stations {
			s.awaited = 0
		}
		return nil, nil
	}
	reports, err := activeReports(r)
	if err != nil {
		return nil, err
	}
	w := p.assess(u, reports, elapsed)
	switch {
	case w.stalled != "":
		return systemRequest("fleet.halt", Trouble{u.id(), w.stalled})
	case w.waiting:
		return nil, nil
	case w.proven || v.Open > 1:
		return systemRequest("fleet.advance", advancement{Rollout: u.id(), Open: v.Open})
	case len(w.absent) >= maxSilentCanaries:
		return systemRequest("fleet.halt", Trouble{u.id(), slices.Max(w.absent)})
	case len(w.candidates) > 0:
		canary := slices.MinFunc(w.candidates, func(a, b protocol.Site) int {
			return cmp.Or(cmp.Compare(place(u.id(), a), place(u.id(), b)), cmp.Compare(a, b))
		})
		return systemRequest("fleet.advance", advancement{Rollout: u.id(), Open: v.Open, Canary: canary})
	}
	return nil, nil
}

// progress is how the open waves stand.
type progress struct {
	proven     bool            // one of their stations has passed its trial
	waiting    bool            // one is in contact and not done
	stalled    protocol.Site   // and has been so for too long
	absent     []protocol.Site // not done, and out of contact
	candidates []protocol.Site // online, outside the open waves, and in need of the update
}

// assess leaves out stations that never reported a version: nothing on them would fetch an update.
func (p *Pacer) assess(u update, reports []Software, elapsed time.Duration) (w progress) {
	for i := range reports {
		s := &reports[i]
		station := p.stations[s.Site]
		if station == nil {
			continue
		}
		wanted, included := u.versionFor(s.Site), u.main().turn(u.id(), s.Site)
		awaited := time.Duration(0)
		switch {
		case s.upToDate(wanted):
			w.proven = w.proven || included && s.Version == wanted
		case slices.Contains(u.main().Failed, s.Site):
		case !included:
			if station.online() {
				w.candidates = append(w.candidates, s.Site)
			}
		case station.absent():
			w.absent = append(w.absent, s.Site)
		default:
			w.waiting, awaited = true, station.awaited+elapsed
		}
		station.awaited = awaited
		if awaited >= stalledAfter {
			w.stalled = s.Site
		}
	}
	return w
}

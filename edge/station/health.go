package station

import (
	"cmp"
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"time"

	"xiangyi/edge/stationapi"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/equipment"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/host/ops"
	"xiangyi/replication"
	"xiangyi/replication/scrub"
	"xiangyi/replication/store"
)

// checkInterval spares a first load, which pulls many times a second.
const checkInterval = 10 * time.Second

// drainInterval is the least time between two reports of a backlog that is being uploaded.
const drainInterval = 20 * time.Second

// reporter decides when a pull carries the station's health: every few minutes, when its problems change, after an
// outage, and while and after a backlog drains. Only the downlink's goroutine uses it. Its times are monotonic.
type reporter struct {
	checked, sent time.Time
	problems      []fleet.Problem
	devices       []fleet.DeviceState
	backlog       bool // the last report had Changes that were more than just written
	waiting       bool // it had any Changes or photos, however new
	traffic       traffic
}

// health is uplink.Config.Health.
func (s *Station) health(lost bool) []byte {
	r, now := &s.reporter, time.Now()
	if lost {
		r.sent = time.Time{}
	}
	if now.Sub(r.checked) < checkInterval && !lost {
		return nil
	}
	st, err := s.Status()
	if err != nil {
		s.Log.Warn("the county gets no health report", "err", err)
		r.checked = now
		return nil
	}
	h := healthOf(&st)
	if sync, err := s.uplink.Sync(context.Background()); err == nil {
		h.Sync = &sync
	} else {
		s.Log.Warn("the health report lacks the lanes", "err", err)
	}
	if !r.due(&h, now) {
		return nil
	}
	h.Version = versionLabel(cmp.Or(string(s.Updates.Version), ops.Program()), s.Release)
	if h.Traffic, err = r.traffic.add(filepath.Join(s.Dir, "traffic.json"), s.uplink.Bytes(), s.Now()); err != nil {
		s.Log.Warn("the month's traffic is not saved", "err", err)
	}
	return encodeReport(h)
}

// encodeReport names fewer devices where a backlog leaves no room for all, since the county ignores a longer report.
func encodeReport(h fleet.Health) []byte {
	for {
		raw, _ := json.Marshal(h) // nil is no report
		if len(raw) <= replication.MaxHealth || len(h.DeviceStates) == 0 {
			return raw
		}
		h.DeviceStates = h.DeviceStates[:len(h.DeviceStates)-1]
	}
}

// versionLabel adds the build's release where it differs from the version that updates go by. That is whatever its
// package was numbered, and 0.0.0 for an installed build whose release is no valid version.
func versionLabel(version, release string) string {
	if release == "" || release == version {
		return version
	}
	return version + " (" + release + ")"
}

// due says whether to send a report.
func (r *reporter) due(h *fleet.Health, now time.Time) bool {
	reconnected := now.Sub(r.checked) >= fleet.OfflineAfter
	r.checked = now
	waiting, interval := h.Waiting > 0, fleet.ReportInterval
	if h.Sync != nil {
		waiting = waiting || len(h.Sync.Queues) > 0
		if time.Duration(h.Sync.Seconds)*time.Second >= checkInterval { // a shorter backlog is gone by the next pull
			interval = drainInterval
		}
	}
	problems, backlog := h.Problems(), h.Waiting > 0 && h.Clock.Sub(h.Oldest) > time.Minute
	unchanged := slices.Equal(problems, r.problems) && slices.Equal(h.DeviceStates, r.devices) && backlog == r.backlog
	drained := r.waiting && !waiting // new Changes prompt no report, so this at most doubles the reports
	if now.Sub(r.sent) < interval && unchanged && !drained && !reconnected {
		return false
	}
	r.sent, r.problems, r.devices = now, problems, h.DeviceStates
	r.backlog, r.waiting = backlog, waiting
	return true
}

func healthOf(st *stationapi.Status) fleet.Health {
	h := fleet.Health{
		Clock:       st.Machine.Now.UTC().Truncate(time.Second),
		Level:       protocol.SupportedLevel(),
		DiskFree:    st.Machine.DiskFree,
		DiskTotal:   st.Machine.DiskTotal,
		FreePercent: st.Machine.Volume.FreePercent(),
		Certificate: st.Machine.FirstExpiry(),
		Waiting:     st.Waiting,
		Oldest:      st.Oldest.UTC().Truncate(time.Second),
	}
	noteDevices(&h, st.Equipment)
	note := func(p fleet.Problem, has bool) {
		if has {
			h.Faults = append(h.Faults, p)
		}
	}
	note(fleet.Damaged, st.Storage.State == store.Damaged || st.Storage.State == store.Refilling)
	note(fleet.RecordsLost, st.Storage.Unsent || len(st.Unread) > 0)
	note(fleet.ProofBroken, st.Head.Broken != "")
	note(fleet.Stuck, len(st.Stuck) > 0)
	note(fleet.ClockWrong, st.Clock.Suspect)
	note(fleet.Frozen, st.Alarm != "")
	note(fleet.Differs, st.Compared && !st.Equal)
	note(fleet.Repaired, st.Storage.State == store.Repaired || st.DamagedBlobs > 0 || !st.Rows.Altered.IsZero() ||
		len(st.BrokerDamage) > 0)
	note(fleet.DeviceFault, st.MQTT != "" || len(st.Denied) > 0)
	note(fleet.DeviceUnprotected, len(st.Unprotected) > 0)
	note(st.ClearKeys, st.ClearKeys != "")
	note(fleet.SwapExposed, st.SwapExposed)
	note(fleet.Parked, st.Parked > 0)
	note(fleet.CheckLate, slices.ContainsFunc(st.Checks, scrub.Status.Late))
	if r := st.Machine.FirstToRunOut(); r.Known {
		h.Runway = &fleet.Runway{Resource: r.Name, Days: r.Days}
	}
	return h
}

// noteDevices names the faulty ones first, since the report may have no room for all. The host has problems of its own.
func noteDevices(h *fleet.Health, all []equipment.Said) {
	all = slices.DeleteFunc(slices.Clone(all), func(d equipment.Said) bool { return d.Sort == equipment.Box })
	slices.SortStableFunc(all, func(a, b equipment.Said) int { return len(b.Faults) - len(a.Faults) })
	h.Devices = len(all)
	for _, d := range all {
		states := d.States()
		switch {
		case len(states) == 0:
			continue
		case len(d.Faults) > 0:
			h.Faulty++
		default:
			h.Unconfirmed++
		}
		h.NoteDevice(fleet.DeviceState{Name: string(d.Name), Code: string(states[0])})
	}
}

// traffic counts the uplink's bytes in a calendar month, across restarts. A restart loses those since the last report.
type traffic struct {
	Month string `json:"month"`
	Bytes uint64 `json:"bytes"`

	counted uint64 // of the uplink's bytes since it opened
}

// add gives the month's total also when it cannot be saved.
func (t *traffic) add(path string, sinceOpen uint64, now time.Time) (uint64, error) {
	if t.Month == "" {
		raw, _ := os.ReadFile(path) // a missing or damaged file counts from zero
		_ = json.Unmarshal(raw, t)
	}
	if month := now.In(care.Zone).Format("2006-01"); month != t.Month {
		t.Month, t.Bytes = month, 0
	}
	t.Bytes, t.counted = t.Bytes+sinceOpen-t.counted, sinceOpen
	raw, err := json.Marshal(t)
	if err == nil {
		err = keystore.Write(path, raw)
	}
	return t.Bytes, err
}

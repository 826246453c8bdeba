package station

import (
	"errors"
	"fmt"
	"net/http"

	"xiangyi/devices/voice"
	"xiangyi/edge/diskimport"
	"xiangyi/edge/stationapi"
	"xiangyi/protocol"
	"xiangyi/protocol/care/screen"
	"xiangyi/replication/store"
)

// verify reads every table, and walks this station's whole journal: every value against its
// commitment, every Change against the hash chain; then all rows by which records are found, which it puts right.
func (s *Station) verify(w http.ResponseWriter, r *http.Request) {
	err := s.repair.Verify(r.Context())
	if err == nil {
		err = s.store.Verify(r.Context())
	}
	if err == nil {
		var altered []store.RowFault
		if altered, err = s.store.CheckRows(r.Context(), 0); len(altered) > 0 {
			err = errors.Join(fmt.Errorf("%d rows were altered, and are put right: %w", len(altered), altered[0]), err)
		}
	}
	if err != nil {
		http.Error(w, err.Error(), http.StatusConflict)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	_, _ = w.Write([]byte(`{"whole":true}`)) // the reader may have gone
}

// Status gathers it. Of a damaged store it gives what can be read.
func (s *Station) Status() (stationapi.Status, error) {
	st, err := s.status()
	st.Storage, st.DamagedBlobs = s.repair.Health().CheckedBy(s.checks), s.blobs.Damaged()
	st.Checks = s.checks.Status()
	st.Import = diskimport.StateOf(s.Dir)
	st.ClearKeys = s.clearKeys()
	if errors.Is(err, store.ErrDamaged) && st.Storage.State == store.Damaged {
		return st, nil
	}
	return st, err
}

func (s *Station) status() (stationapi.Status, error) {
	line := s.uplink.State()
	host, err := s.host.Machine()
	if err != nil {
		return stationapi.Status{}, err
	}
	st := stationapi.Status{Site: s.Site, Machine: host, Heard: line.Heard, Head: s.heads.state(), Rows: s.rows.State(), Incarnation: fmt.Sprintf("%016x", uint64(s.store.Incarnation())), Line: line.Up,
		Compared: line.Fresh.Compared, Equal: line.Fresh.Equal, Records: s.store.Last(), Devices: append(s.publishers(), s.measured.Known(s.registry.States())...)}
	st.LineFault, st.LineWords = line.Fault, screen.NetworkAdvice(string(line.Fault))
	st.Stuck = []int{}
	for lane, stuck := range line.Stuck {
		if stuck {
			st.Stuck = append(st.Stuck, lane)
		}
	}
	st.MQTT, st.Denied, st.Unprotected = s.mqttFault(), s.deniedDevices(), s.Unprotected
	st.SwapExposed = s.SwapExposed != nil && s.SwapExposed()
	c := s.clock.State()
	_, unchecked := s.clock.Reading()
	st.Clock = stationapi.Clock{Suspect: c.Suspect, Off: c.Error.Seconds(), Checked: !unchecked}
	if s.speaker.Works() != nil {
		st.Mute = voice.Package
	}
	if a, ok := s.store.Alarm(); ok {
		st.Alarm = string(a.Code)
	}
	if s.Papers != nil {
		st.Fingerprint = s.Papers.Fingerprint()
	}
	if refusal := s.standing.Load(); refusal != nil {
		st.Refused, st.Words = refusal.Code, refusal.Words
	}
	for lane := range protocol.Lane(protocol.Lanes) {
		tail, _, err := s.store.Tail(lane)
		if err != nil {
			return st, err
		}
		held, err := s.store.Held(lane)
		if err != nil {
			return st, err
		}
		st.Lanes = append(st.Lanes, stationapi.Lane{Tail: tail, Held: held})
	}
	if st.Position, err = s.store.Position(); err != nil {
		return st, err
	}
	sum, _, err := s.store.Digest()
	if err != nil {
		return st, err
	}
	st.Digest = fmt.Sprintf("%016x", uint64(sum))
	waiting, err := s.store.Waiting()
	for lane, n := range waiting.Count {
		st.Waiting += n
		if at := waiting.Oldest[lane]; at != 0 && (st.Oldest.IsZero() || at.Time().Before(st.Oldest)) {
			st.Oldest = at.Time()
		}
	}
	st.Unread, st.BrokerDamage = s.unread(), s.brokerDamage()
	parked, err2 := s.store.Parked()
	st.Parked = len(parked)
	if err == nil {
		err = err2
	}
	if err != nil {
		return st, err
	}
	st.Equipment, err = s.recordedEquipment()
	return st, err
}

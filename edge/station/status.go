package station

import (
	"errors"
	"fmt"
	"net/http"
	"time"

	"xiangyi/devices/voice"
	"xiangyi/edge/intake"
	"xiangyi/protocol"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/equipment"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/host/ops"
	"xiangyi/replication/link"
	"xiangyi/replication/scrub"
	"xiangyi/replication/store"
)

// Status is how a station stands.
type Status struct {
	Site        protocol.Site   `json:"site"`
	Incarnation string          `json:"incarnation"`
	Lanes       []Lane          `json:"lanes"`
	Position    protocol.Cursor `json:"position"` // of the ledger, up to which it heard
	Digest      string          `json:"digest"`   // over its scopes
	Compared    bool            `json:"compared"` // with the county's, at this position
	Equal       bool            `json:"equal"`
	Waiting     uint64          `json:"waiting"`         // Changes that the county does not hold
	Oldest      time.Time       `json:"oldest,omitzero"` // of those
	Stuck       []int           `json:"stuck"`           // lanes that do not advance although the uplink is up; nil only from earlier releases
	Line        bool            `json:"line"`
	LineFault   link.Fault      `json:"lineFault,omitempty"` // why there is none
	LineWords   string          `json:"lineWords,omitempty"` // zh-CN, what to do about it
	Heard       time.Time       `json:"heard,omitzero"`      // when the county was heard last, since the start
	Alarm       string          `json:"alarm"`
	Fingerprint string          `json:"fingerprint,omitempty"` // of a machine that came by a code: the portal shows the same
	Refused     protocol.Code   `json:"refused,omitempty"`     // why the county takes nothing from here
	Words       string          `json:"words,omitempty"`       // zh-CN, what to do about it
	Parked      int             `json:"parked"`
	Records     protocol.Cursor `json:"records"` // Changes that this station knows of
	Devices     []intake.Device `json:"devices"`
	MQTT        string          `json:"mqtt,omitempty"`        // why MQTT devices cannot be served
	Denied      []string        `json:"denied,omitempty"`      // device files that it may not open
	SwapExposed bool            `json:"swapExposed,omitempty"` // see Config
	Unprotected []string        `json:"unprotected,omitempty"` // see Config
	Unread      []Unread        `json:"unread,omitempty"`      // what instruments had said and this disk does not give back
	Head        HeadState       `json:"head"`                  // of the county's proof log
	Rows        store.RowState  `json:"rows"`                  // by which records are found
	Clock       Clock           `json:"clock"`
	Mute        string          `json:"mute,omitempty"` // the package without which pages cannot be read aloud
	Machine     ops.Machine     `json:"machine"`

	Storage      store.Health `json:"storage,omitzero"`
	DamagedBlobs int          `json:"damagedBlobs,omitempty"` // files; zero after a week without damage
	Import       Import       `json:"import,omitzero"`

	ClearKeys fleet.Problem `json:"clearKeys,omitempty"` // what is awaited before a locked disk shows nothing

	Checks []scrub.Status `json:"checks,omitempty"` // the background checks

	Equipment    []equipment.Said `json:"equipment,omitempty"`    // every device's state, as on the desk
	BrokerDamage []Unread         `json:"brokerDamage,omitempty"` // damaged files of the broker that held no reading
}

// Clock is how far the station's clock may be trusted.
type Clock struct {
	Suspect bool    `json:"suspect"`          // nothing in the station's custody is sold
	Off     float64 `json:"off_s"`            // at most
	Checked bool    `json:"checked,omitzero"` // against the county's, since it was last set
}

// Lane is one lane of the present incarnation.
type Lane struct {
	Tail protocol.Seq `json:"tail"`
	Held protocol.Seq `json:"held"`
}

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
func (s *Station) Status() (Status, error) {
	st, err := s.status()
	st.Storage, st.DamagedBlobs = s.repair.Health().CheckedBy(s.checks), s.blobs.Damaged()
	st.Checks = s.checks.Status()
	st.Import = importState(s.Dir)
	st.ClearKeys = s.clearKeys()
	if errors.Is(err, store.ErrDamaged) && st.Storage.State == store.Damaged {
		return st, nil
	}
	return st, err
}

func (s *Station) status() (Status, error) {
	line := s.uplink.State()
	host, err := s.host.Machine()
	if err != nil {
		return Status{}, err
	}
	st := Status{Site: s.Site, Machine: host, Heard: line.Heard, Head: s.heads.state(), Rows: s.rows.State(), Incarnation: fmt.Sprintf("%016x", uint64(s.store.Incarnation())), Line: line.Up,
		Compared: line.Fresh.Compared, Equal: line.Fresh.Equal, Records: s.store.Last(), Devices: append(s.intake.Devices(), s.measured.Known(s.registry.States())...)}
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
	st.Clock = Clock{Suspect: c.Suspect, Off: c.Error.Seconds(), Checked: !unchecked}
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
		st.Lanes = append(st.Lanes, Lane{tail, held})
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

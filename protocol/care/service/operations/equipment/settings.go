package equipment

import (
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/internal/merge"
)

// Use is what a configured device is for. A station has any number of instruments, and one device of each other use.
type Use string

// The uses.
const (
	PortInstrument Use = "instrument" // at a serial port or on TCP
	MQTTInstrument Use = "mqtt"
	CardReader     Use = "reader"
	Scanner        Use = "scanner"
	FingerReader   Use = "fingerprint"
	FaceReader     Use = "face"
	SlipPrinter    Use = "slips"
	PagePrinter    Use = "pages"
)

// DeviceName is the name of a station's one device of a use.
func (u Use) DeviceName() care.ID {
	if u == CardReader {
		return "cards"
	}
	return care.ID(u)
}

// Sort is how the device list groups a use.
func (u Use) Sort() Sort {
	switch u {
	case PortInstrument, MQTTInstrument:
		return Instrument
	case SlipPrinter, PagePrinter:
		return Printer
	}
	return Reader
}

// Setting is how a station reaches one device. It is in the station's scope, so a replacement host receives it.
// ID: as the Device's.
type Setting struct {
	Site    protocol.Site `json:"site,omitempty"`
	Name    care.ID       `json:"name"`
	Use     Use           `json:"kind,omitempty"`
	Address string        `json:"address,omitempty"` // of an MQTT instrument: where the station listens for it

	Model      string    `json:"model,omitempty"`     // of an instrument
	Terminal   care.ID   `json:"terminal,omitempty"`  // likewise
	Calibrated time.Time `json:"calibrated,omitzero"` // likewise

	Verifier    string `json:"verifier,omitempty"`    // of an MQTT password; empty: the instrument is not admitted
	Certificate string `json:"certificate,omitempty"` // SHA-256 of an MQTT instrument's or a page printer's
	Plaintext   bool   `json:"plaintext,omitzero"`    // an MQTT instrument may connect without TLS

	Columns    int    `json:"columns,omitzero"` // this and the next four are a slip printer's
	Charset    string `json:"charset,omitempty"`
	NoStatus   bool   `json:"noStatus,omitzero"`
	NoFence    bool   `json:"noFence,omitzero"`
	PartialCut bool   `json:"partialCut,omitzero"`

	Removed bool          `json:"removed,omitzero"`
	By      care.ID       `json:"by,omitempty"` // empty: from the configuration file
	At      time.Time     `json:"at,omitzero"`
	Rest    protocol.Rest `json:",unknown"`
}

// BrokerIdentity is the certificate that a station's MQTT instruments trust, and its key. ID: the site.
type BrokerIdentity struct {
	Certificate string        `json:"certificate,omitempty"` // PEM; empty after the host was revoked
	Key         string        `json:"key,omitempty"`         // PEM
	At          time.Time     `json:"at,omitzero"`
	Rest        protocol.Rest `json:",unknown"`
}

var (
	settingKind = care.Declare[Setting]("device-setting", protocol.ClassInternal, protocol.RetainAudit,
		care.Kind{Merge: merge.Latest("at"), Decider: care.Operator})
	settingsBySite = settingKind.Index(protocol.Index{Name: "site", Fields: []string{"site"}})

	brokerKind = care.Declare[BrokerIdentity]("broker-identity", protocol.ClassInternal, protocol.RetainAudit,
		care.Kind{Merge: merge.Latest("at"), Decider: care.Operator})
)

// Settings reads those of a station by name, the removed ones too. It leaves out what another station wrote.
func Settings(r protocol.Reader, site protocol.Site) (map[care.ID]Setting, error) {
	found, err := care.All(r, settingKind, settingsBySite.Where(string(site)))
	if err != nil {
		return nil, err
	}
	all := make(map[care.ID]Setting, len(found))
	for i := range found {
		f := &found[i]
		own, err := writtenBy(r, site, &f.Record)
		if err != nil {
			return nil, err
		}
		if own && f.Value.Site == site && f.Ref.ID == deviceID(site, f.Value.Name) {
			all[f.Value.Name] = f.Value
		}
	}
	return all, nil
}

// BrokerIdentityOf is zero if the station has recorded none, or another station wrote over it.
func BrokerIdentityOf(r protocol.Reader, site protocol.Site) (none BrokerIdentity, _ error) {
	identity, rec, err := care.Read(r, brokerKind, care.ID(site))
	if errors.Is(err, protocol.ErrNotFound) {
		return none, nil
	}
	if err != nil {
		return none, err
	}
	own, err := writtenBy(r, site, &rec)
	if err != nil {
		return none, err
	}
	if !own {
		return none, nil
	}
	return identity, nil
}

// writtenBy reports whether each head is a station's own revision, or one that the county made of such revisions alone.
// Any other record counts as missing, so the station's host records its own settings again.
func writtenBy(r protocol.Reader, site protocol.Site, rec *protocol.Record) (bool, error) {
	if !slices.ContainsFunc(rec.Heads, func(h protocol.Head) bool { return h.Site != site }) {
		return true, nil
	}
	history, err := r.History(rec.Ref)
	if err != nil {
		return false, err
	}
	own := map[protocol.Rev]bool{}
	foreign := func(rev protocol.Rev) bool { return !own[rev] }
	for _, h := range history {
		derived := h.Site == protocol.County && !slices.ContainsFunc(h.Parents, foreign)
		own[h.Rev] = h.Site == site || derived
	}
	return !slices.ContainsFunc(rec.Revs(), foreign), nil
}

// The actions by which a station records its settings.
const (
	Configure          protocol.ActionName = "equipment.configure"
	KeepBrokerIdentity protocol.ActionName = "equipment.keep-broker-identity"
)

// Configuration is the input of Configure. Without a device the action only decides who may configure one.
type Configuration struct {
	Device Setting `json:"device"`
}

const maxSettingBytes = 1 << 10

// Check implements care.Checked. Whether a setting is safe to use is for the host to check, each time it reads one.
func (in Configuration) Check() error {
	s := &in.Device
	size := len(s.Use) + len(s.Address) + len(s.Model) + len(s.Terminal) + len(s.Verifier) + len(s.Certificate) + len(s.Charset)
	if s.Name != "" && !deviceID("a", s.Name).Valid() || size > maxSettingBytes {
		return protocol.Refuse("bad-report", "这一条的内容不完整")
	}
	return nil
}

func configure() care.Action {
	return care.Do(care.Action{
		Name:    Configure,
		Title:   "添加或移除设备",
		Roles:   append(care.Roles(care.System), menders...),
		Purpose: care.ForOperations,
		Lane:    protocol.Administrative,
		Place:   care.AtStation,
	}, func(d *care.Deed, in Configuration) error {
		s := in.Device
		if s.Name == "" {
			return nil
		}
		s.Site = d.Site()
		if d.Actor.Role != care.System {
			s.By, s.At = d.Actor.ID, d.Now()
		}
		if s.At.IsZero() { // a setting that is recorded again keeps its time, and so loses against a newer one
			s.At = d.Now()
		}
		return writeSetting(d, &s)
	})
}

func writeSetting(d *care.Deed, s *Setting) error {
	_, err := care.Write(d, settingKind, inScopeOf(s.Site, settingKind.Ref(deviceID(s.Site, s.Name))), s)
	return err
}

func keepBrokerIdentity() care.Action {
	return care.Do(care.Action{
		Name:    KeepBrokerIdentity,
		Title:   "保存仪器接入证书",
		Roles:   care.Roles(care.System),
		Purpose: care.ForOperations,
		Lane:    protocol.Administrative,
		Place:   care.AtStation,
	}, func(d *care.Deed, in BrokerIdentity) error { return writeBrokerIdentity(d, d.Site(), in) })
}

func writeBrokerIdentity(d *care.Deed, site protocol.Site, v BrokerIdentity) error {
	v.At = d.Now()
	_, err := care.Write(d, brokerKind, inScopeOf(site, brokerKind.Ref(care.ID(site))), &v)
	return err
}

func inScopeOf(site protocol.Site, ref protocol.Ref) protocol.Draft {
	return protocol.Draft{Ref: ref, Scopes: []protocol.Scope{protocol.SiteScope(site)}}
}

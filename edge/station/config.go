package station

import (
	"context"
	"crypto/tls"
	"io"
	"log/slog"
	"time"

	"xiangyi/edge/attach"
	"xiangyi/edge/broker"
	"xiangyi/edge/credentials"
	stationkeys "xiangyi/edge/keystore"
	"xiangyi/edge/printing"
	"xiangyi/edge/unlock"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/host/callers"
	"xiangyi/protocol/host/dictation"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/host/ops"
	"xiangyi/protocol/seal"
	"xiangyi/replication/link"
	"xiangyi/replication/store"
)

// Config of a station.
type Config struct {
	Site  protocol.Site
	Name  string // as people call it
	Dir   string
	Kiosk string           // address of the patient's screen
	Panel callers.Machines // on which that is shown, if not on this one: who asks for its pages gets whoever lays a card down there
	Desk  string           // address of the doctor's screen
	Ops   string           // address of health and status
	MQTT  string           // address of the building's broker
	MQTTS *tls.Certificate // the broker's

	County    []string // the county's nodes
	TLS       *tls.Config
	Expiries  func() []ops.Expiry // of the configured certificates; nil: none
	Road      link.Road           // below that; nil: TCP
	Secrets   seal.Secrets
	CountyKey seal.PublicKey
	Papers    *credentials.Papers // of a box that came by a code; nil: TLS was set up by hand
	Opened
	Unlock *unlock.Host // nil: there is no keystore
	Refill bool         // this box takes another's place: nothing in custody is used before it is level

	Witness string // file that records the journal's end, best on another disk; empty: in Dir

	SwapExposed func() bool // whether the keys can reach a disk in clear; nil: never

	Mark store.MarkStore // outside Dir; nil: a missing Dir is taken for a new one

	Devices     []Device
	Unprotected []string      // devices that are refused for want of a secret or a source address
	Instruments []Instrument  // at serial ports and on TCP
	Setup       *attach.Setup // the settings behind the device fields here; nil: they are neither recorded nor added to
	Models      string        // folder of profiles of models that are not shipped; empty: none
	Terminal    care.ID       // of the kiosk's screen
	Theme       string
	Check       string  // where anybody can check a paper's code: "https://health.example"; empty: the code says only its path
	WidthPx     int     // of the kiosk's panel
	WidthMM     float64 //
	Slips       string  // slip printer, host:port or a serial port; empty: none
	Pages       string  // page printer, URL; empty: none
	Reader      string  // ID card reader, host:port or as port.Open takes it; empty: none
	Scanner     string  // of codes on paper, likewise; empty: none
	Finger      string  // fingerprint module, likewise; empty: none
	Face        string  // what recognises faces, likewise: devices/face/DESIGN.md; empty: none
	Clips       string  // folder of recorded sentences, as devices/voice describes it; empty: none

	SlipModel printing.SlipModel
	PagesPin  string // SHA-256 fingerprint of a self-signed page printer

	Dictation *dictation.Client // the kiosk's transcription server; nil: none

	Diagnostics func(context.Context) ([]byte, error) // packs a bundle for the portal; nil: requests stay unanswered

	Updates Updates
	Release string // that this program was built as; empty: none

	BlobBudget int64 // bytes of photos kept here; 0 for 8 GiB

	LectureBudget int64 // bytes of lecture videos kept here; 0 for 2 GiB, negative for none

	Disk store.DiskSize // of which photos and programs leave the records their part

	// ClockOffset is how far Now is ahead of the machine's clock. Only a sandbox has one.
	ClockOffset time.Duration

	Now  func() time.Time
	Rand io.Reader
	Log  *slog.Logger
}

// Opened is the station's unlocked keystore. It is zero only where a test gives a station its secrets directly.
type Opened struct {
	Safe     *keystore.Safe
	Key      *keystore.Key
	Keystore *stationkeys.Keystore
	PageTLS  *tls.Config // with which kiosk and desk answer other computers, also while locked; nil: TLS
}

// Device is an instrument and where it stands.
type Device struct {
	broker.Device
	Model    string // the profile that maps its own topics and JSON; empty: it uses the station's format
	Terminal care.ID
}

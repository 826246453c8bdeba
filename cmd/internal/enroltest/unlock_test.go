package enroltest

import (
	"crypto/rand"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"testing"
	"time"

	"xiangyi/edge/unlock"
	"xiangyi/protocol"
	"xiangyi/protocol/care/service/operations/stations"
	"xiangyi/protocol/host/escrow"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/host/ops"
	"xiangyi/protocol/seal"
	"xiangyi/replication/link"
)

// keystoreHost is an enrolled host with a keystore, which has checked in.
type keystoreHost struct {
	unlock.Host
	o *office
}

func (o *office) keystoreHost(site int) *keystoreHost {
	o.Helper()
	p := o.box()
	o.must(o.join(p, o.codes[site]))
	keystore, key, err := keystore.New(rand.Reader, time.Now())
	o.must(err)
	h := &keystoreHost{o: o}
	welcome, _ := p.Welcome()
	h.Keystore, h.Roots = filepath.Join(o.TempDir(), "safe.json"), welcome.Roots
	h.TLS, err = p.TLS()
	o.must(err)
	h.Rebind = func(county seal.PublicKey, host string) error {
		if _, err := keystore.Escrow(rand.Reader, time.Now(), key, county, host); err != nil {
			return err
		}
		return keystore.Save(h.Keystore)
	}
	h.start()
	return h
}

// start is what a station does once it is open.
func (h *keystoreHost) start() {
	h.o.Helper()
	h.o.must(h.Renew([]string{h.o.stations}, time.Now()))
	h.o.must(h.CheckIn(h.o.Context(), []string{h.o.stations}, time.Now()))
}

func (h *keystoreHost) copyDisk() string {
	h.o.Helper()
	dir := h.o.TempDir()
	h.o.must(os.CopyFS(dir, os.DirFS(filepath.Dir(h.Keystore))))
	return filepath.Join(dir, "safe.json")
}

func (o *office) ask(keystore string, road link.Road) error {
	a := unlock.Asker{Keystore: keystore, Road: road, Log: slog.New(slog.DiscardHandler)}
	_, err := a.Ask(o.Context())
	return err
}

// otherNetwork dials from a loopback address outside 127.0.0.0/24.
type otherNetwork struct{}

func (otherNetwork) Dial(network, address string) (net.Conn, error) {
	return (&net.Dialer{LocalAddr: &net.TCPAddr{IP: net.IPv4(127, 0, 9, 1)}}).Dial(network, address)
}

func TestCountyUnlocksTheHostAndNoCopy(t *testing.T) {
	o := open(t)
	h := o.keystoreHost(0)
	atRest := h.copyDisk()
	o.refused(o.ask(atRest, otherNetwork{}), "unlock-network")
	o.must(o.ask(h.Keystore, nil))
	o.must(o.ask(h.Keystore, nil)) // the power failed again before the station had started
	o.refused(o.ask(atRest, nil), "unlock-replayed")

	whileLocked := h.copyDisk()
	h.start()
	o.refused(o.ask(whileLocked, nil), "unlock-replayed")

	o.must(os.Remove(filepath.Join(filepath.Dir(h.Keystore), "unlock.json")))
	o.refused(o.ask(h.Keystore, nil), "unlock-no-ticket")
	h.Road = otherNetwork{} // staff open it at its new place
	h.start()
	o.refused(o.ask(h.Keystore, nil), "unlock-network")
	o.ahead.Store(int64(100 * 24 * time.Hour)) // its certificate has ended
	o.must(o.ask(h.Keystore, otherNetwork{}))
}

func TestCountyOpensNoOtherHostsSlot(t *testing.T) {
	o := open(t)
	own, other := o.keystoreHost(0), o.keystoreHost(1)
	keystore, err := keystore.Load(other.Keystore)
	o.must(err)
	for _, host := range []string{keystore.Locks[0].Host, escrow.HostID(ops.Own(own.TLS))} {
		keystore.Locks[0].Host = host
		o.must(keystore.Save(own.Keystore))
		o.refused(o.ask(own.Keystore, nil), "unlock-slot")
	}
}

func TestUnlockWaitsForAStaleConnection(t *testing.T) {
	o := open(t)
	h := o.keystoreHost(0)
	stale, err := link.Dial(link.Config{Site: "v01", Name: "clinical", Servers: []string{o.stations}, TLS: h.TLS, Log: slog.New(slog.DiscardHandler)})
	o.must(err)
	for !stale.Up() {
		o.must(protocol.Pause(t.Context(), 10*time.Millisecond))
	}
	o.refused(o.ask(h.Keystore, nil), stations.UnlockWait)
	stale.Close()
	a := unlock.Asker{Keystore: h.Keystore, Log: slog.New(slog.DiscardHandler)}
	_, err = a.Run(t.Context())
	o.must(err)
}

func TestUnlockSurvivesRotationAndRetirement(t *testing.T) {
	draw := func(s *seal.Secrets) error { return s.Draw(rand.Reader) }
	o := open(t, draw, draw, func(s *seal.Secrets) error { s.Retire(3); return nil })
	h := o.keystoreHost(0)
	retired, err := seal.Escrow(o.secrets, 2)
	o.must(err)
	o.must(h.Rebind(retired.Public(), escrow.HostID(ops.Own(h.TLS))))
	o.must(o.ask(h.Keystore, nil))

	h.start()
	keystore, err := keystore.Load(h.Keystore)
	o.must(err)
	if _, err := keystore.Open(retired); err == nil {
		t.Error("after a check-in, the retired secret still opens the keystore")
	}
	o.must(o.ask(h.Keystore, nil))
}

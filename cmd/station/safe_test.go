package main

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/hex"
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"log/slog"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	mqtt "github.com/eclipse/paho.mqtt.golang"

	"xiangyi/cmd/internal/boot"
	"xiangyi/cmd/sandbox/county/loopback"
	"xiangyi/cmd/sandbox/county/pki"
	"xiangyi/edge/locked"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

// openDesk is on the sign-in page of an unlocked station alone.
const openDesk = "登录角色"

const phrase = "青石桥 下 三只 灰鹅 1987"

// box is a station's machine, with its configuration and all its secrets in one folder.
type box struct {
	*testing.T
	dir    string
	at     file // as the configuration says it
	secret seal.Secrets
	stop   func()
}

func newBox(t *testing.T) *box {
	t.Helper()
	b := &box{T: t, dir: t.TempDir(), stop: func() {}}
	trust, err := pki.New()
	b.must(err)
	key, err := seal.NewPrivateKey(rand.Reader)
	b.must(err)
	_, err = rand.Read(b.secret.Site[:])
	b.must(err)
	b.secret.County, b.secret.Key = [32]byte{1}, key
	free, err := loopback.Free(5)
	b.must(err)
	b.at = file{Dir: b.path("data"), Kiosk: free[0], Desk: free[1], Ops: free[2], MQTT: free[3], County: free[4:],
		Terminal: "v01-kiosk", WidthPx: 1080, WidthMM: 398}
	b.at.manualCredentials = manualCredentials{Site: "v01", Name: "青石村卫生站", Secrets: b.path("secrets.json"), CountyKey: b.path("county.pub")}
	b.at.TLS, err = trust.Files(b.dir, "v01", "station")
	b.must(err)
	b.at.Devices = append(b.at.Devices, device{Name: "bp-1", Secret: "s", Plaintext: true, Terminal: "v01-kiosk"})
	b.must(boot.WriteSecrets(b.at.Secrets, b.secret))
	b.must(os.WriteFile(b.at.CountyKey, []byte(hex.EncodeToString(key.Public().Marshal())), 0o600))
	return b
}

func (b *box) path(name string) string { return filepath.Join(b.dir, name) }

func (b *box) must(err error) {
	b.Helper()
	if err != nil {
		b.Fatal(err)
	}
}

// start switches the power on; b.stop is a person who switches it off.
func (b *box) start() {
	b.Helper()
	raw, err := json.Marshal(&b.at)
	b.must(err)
	b.must(os.WriteFile(b.path("station.json"), raw, 0o600))
	ctx, cancel := context.WithCancel(b.Context())
	ended := make(chan error, 1)
	go func() { ended <- run(ctx, b.path("station.json"), slog.New(slog.NewTextHandler(b.Output(), nil))) }()
	stopped := false
	b.stop = func() {
		if cancel(); !stopped {
			stopped = true
			if err := <-ended; err != nil && !errors.Is(err, context.Canceled) {
				b.Errorf("the station ended with %v", err)
			}
		}
	}
	b.Cleanup(b.stop)
}

// sees waits until a screen shows a text.
func (b *box) sees(addr, text string) string {
	b.Helper()
	ctx, cancel := context.WithTimeout(b.Context(), 2*time.Minute)
	defer cancel()
	body := ""
	for ctx.Err() == nil {
		if r, err := http.Get("http://" + addr + "/"); err == nil {
			raw, err := io.ReadAll(r.Body)
			r.Body.Close()
			if body = string(raw); err == nil && strings.Contains(body, text) {
				return body
			}
		}
		select {
		case <-ctx.Done():
		case <-time.After(10 * time.Millisecond):
		}
	}
	b.Fatalf("%q is not seen, but\n%s", text, body)
	return ""
}

func (b *box) types(passphrase string) string {
	b.Helper()
	r, err := http.PostForm("http://"+b.at.Desk+"/open", url.Values{"passphrase": {passphrase}})
	b.must(err)
	defer r.Body.Close()
	raw, err := io.ReadAll(r.Body)
	b.must(err)
	return string(raw)
}

// measures publishes a reading as the monitor does, until the broker has it.
func (b *box) measures(seq, systolic string) {
	b.Helper()
	c := mqtt.NewClient(mqtt.NewClientOptions().AddBroker("tcp://" + b.at.MQTT).SetClientID("bp-1").SetUsername("bp-1").SetPassword("s").
		SetConnectRetry(true).SetConnectRetryInterval(20 * time.Millisecond))
	heard := func(tok mqtt.Token) {
		b.Helper()
		if !tok.WaitTimeout(30*time.Second) || tok.Error() != nil {
			b.Fatal("the monitor is not heard: ", tok.Error())
		}
	}
	heard(c.Connect())
	heard(c.Publish("xiangyi/v1/v01/bp-1/vitals/-", 1, false, `{"boot":3,"seq":`+seq+`,"readings":[{"code":"8480-6","value":`+systolic+`,"unit":"mm[Hg]"}]}`))
	c.Disconnect(10)
}

// recorded reads the readings of a station that does not run.
func (b *box) recorded() (all []observation.Observation) {
	b.Helper()
	db, err := store.Open(store.Options{CoreOptions: store.CoreOptions{Dir: filepath.Join(b.at.Dir, "store"), Site: "v01", Keys: seal.Derived(b.secret),
		Rand: rand.Reader, Kinds: care.Kinds(serviceregistry.Services()), Small: true, Log: slog.New(slog.DiscardHandler)}, Now: time.Now})
	b.must(err)
	defer db.Close()
	for at := protocol.Cursor(0); at < db.Last(); {
		items, err := db.Next(b.Context(), at, 100, protocol.AllValues)
		b.must(err)
		for _, it := range items {
			at = it.Cursor
			if it.Change.Action == vitalsigns.Record {
				var held vitalsigns.Held
				b.must(protocol.Decode(it.Change.Writes[0].Value, &held))
				all = append(all, held.Reading)
			}
		}
	}
	return all
}

func TestAfterAPowerCutReadingsWaitForTheDoctorAndNothingIsLost(t *testing.T) {
	b := newBox(t)
	b.start()
	b.sees(b.at.Desk, openDesk)
	b.stop()

	// An operator made its keystore by hand, and named it in the configuration.
	b.must(os.RemoveAll(filepath.Dir(boot.StationKeystore("", b.at.Secrets, "v01"))))
	s, key, err := keystore.New(rand.Reader, time.Now())
	b.must(err)
	b.must(s.AddPassphrase(rand.Reader, time.Now(), key, "石医生", phrase))
	drive, err := seal.NewPrivateKey(rand.Reader)
	b.must(err)
	b.must(s.AddKey(rand.Reader, time.Now(), key, "drawer", drive.Public()))
	b.at.Safe = boot.Safe{File: b.path("safe.json"), Keys: []string{b.path("usb/*.pem")}}
	b.must(s.Save(b.at.Safe.File))
	b.must(key.Take(rand.Reader, b.at.Secrets, b.at.TLS.Key))

	b.start()
	if page := b.sees(b.at.Kiosk, "马上呼叫村医"); strings.Contains(page, `name="passphrase"`) {
		t.Error("the kiosk asks for the passphrase")
	}
	began := time.Now()
	b.measures("1", "187")
	b.sees(b.at.Desk, "已经收好 1 条")
	if page := b.types(phrase + "!"); !strings.Contains(page, "口令有误") {
		t.Errorf("a wrong passphrase is answered with\n%s", page)
	}
	b.measures("2", "128")
	b.sees(b.at.Desk, "已经收好 2 条") // and the power goes
	b.stop()
	measured := time.Now()

	b.nothingOpens(drive)

	b.start()
	b.sees(b.at.Desk, "用开机口令解锁")
	if page := b.types(phrase); !strings.Contains(page, openDesk) {
		t.Errorf("the passphrase is answered with\n%s", page)
	}
	b.sees(b.at.Desk, openDesk)
	waiting, err := locked.Waiting(b.at.Dir, s, rand.Reader)
	b.must(err)
	for waiting.Count() > 0 {
		time.Sleep(5 * time.Millisecond)
	}
	b.stop()
	readings := b.recorded()
	if len(readings) != 2 {
		t.Fatalf("%d readings are on record, want 2", len(readings))
	}
	for _, r := range readings {
		if r.Received.Before(began) || r.Received.After(measured) {
			t.Errorf("measured between %v and %v, on record with %v", began, measured, r.Received)
		}
	}

	// Whoever has the key drive needs no passphrase.
	text, err := drive.MarshalPEM()
	b.must(err)
	b.start()
	b.sees(b.at.Desk, "用开机口令解锁")
	b.must(os.Mkdir(b.path("usb"), 0o700))
	b.must(os.WriteFile(b.path("usb/xiangyi.pem"), text, 0o600))
	b.sees(b.at.Desk, openDesk)
}

// nothingOpens looks through everything that lies on the box, as somebody does who copied it.
func (b *box) nothingOpens(drive *seal.PrivateKey) {
	b.Helper()
	pem, err := b.secret.Key.MarshalPEM()
	b.must(err)
	holder, err := drive.MarshalPEM()
	b.must(err)
	secrets := map[string][]byte{"the site's secret": b.secret.Site[:], "the site's secret, as text": []byte(hex.EncodeToString(b.secret.Site[:])),
		"the signing key": pem[40:80], "the key drive": holder[40:80], "a private key": []byte("PRIVATE KEY"), "a reading": []byte("8480-6"), "the passphrase": []byte(phrase)}
	files := 0
	b.must(filepath.WalkDir(b.dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		files++
		raw, err := os.ReadFile(path)
		for name, secret := range secrets {
			brokersOwn := name == "a private key" && path == b.at.statePath("mqtt.key") // it serves while locked, and opens no record
			if bytes.Contains(raw, secret) && !brokersOwn {
				b.Errorf("%s can be read in %s", name, path)
			}
		}
		return err
	}))
	if files < 10 {
		b.Errorf("only %d files lie there: this looks in the wrong place", files)
	}
	if _, err := boot.Secrets(b.at.Secrets, nil); !errors.Is(err, keystore.ErrShut) {
		b.Errorf("the secrets open without the safe: %v", err)
	}
}

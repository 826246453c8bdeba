package locked

import (
	"crypto/rand"
	"log/slog"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	mqtt "github.com/eclipse/paho.mqtt.golang"

	"xiangyi/edge/broker"
	"xiangyi/edge/intake"
	"xiangyi/protocol"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
)

func TestTheScreenIsSound(t *testing.T) { caretest.SoundScreens(t, screens, os.DirFS(".")) }

// Who stands at the desk and guesses is slowed down; who knows the passphrase waits with him, and no longer than ten minutes.
func TestGuessingIsSlow(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, key, err := keystore.New(rand.Reader, time.Now())
		if err != nil {
			t.Fatal(err)
		}
		drive, err := seal.NewPrivateKey(rand.Reader)
		if err != nil {
			t.Fatal(err)
		}
		if err := s.AddKey(rand.Reader, time.Now(), key, "drawer", drive.Public()); err != nil { // no passphrase fits, at no cost
			t.Fatal(err)
		}
		r := &room{Config: Config{Safe: s, Log: slog.New(slog.DiscardHandler)}, opened: make(chan struct{})}
		looked, began := 0, time.Now()
		for time.Since(began) < 24*time.Hour {
			refusal := r.trySignIn("doctor", "guess")
			if refusal == nil {
				t.Fatal("it opened")
			}
			if refusal.Code == "wrong" {
				looked++
			}
			time.Sleep(time.Second)
		}
		if looked < freeTries+100 || looked > 200 {
			t.Errorf("%d guesses were looked at in a day", looked)
		}
	})
}

// The power goes again before anybody took a reading from the broker. It is fetched days later, with the time at which it came.
func TestWhatABrokerKeptHasItsOwnTime(t *testing.T) {
	s, key, err := keystore.New(rand.Reader, time.Now())
	if err != nil {
		t.Fatal(err)
	}
	log := slog.New(slog.DiscardHandler)
	waiting, err := Waiting(t.TempDir(), s, rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	r := &room{Config: Config{Rand: rand.Reader}, waiting: waiting}
	dir, secret, err := r.newDir()
	if err != nil {
		t.Fatal(err)
	}
	b, _, err := intake.Open(broker.Config{Site: "v01", Dir: filepath.Join(dir, brokerStore), Key: secret, Listen: "127.0.0.1:0", Log: log,
		Devices: []broker.Device{{Name: "bp-1", Secret: "s", Plaintext: true}}}, rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	c := mqtt.NewClient(mqtt.NewClientOptions().AddBroker("tcp://" + b.Addr()).SetClientID("bp-1").SetUsername("bp-1").SetPassword("s"))
	for _, step := range []func() mqtt.Token{c.Connect, func() mqtt.Token {
		return c.Publish("xiangyi/v1/v01/bp-1/vitals/-", 1, false, `{"boot":3,"seq":1,"readings":[{"code":"8480-6","value":187,"unit":"mm[Hg]"}]}`)
	}} {
		if tok := step(); !tok.WaitTimeout(10*time.Second) || tok.Error() != nil {
			t.Fatal("the monitor is not heard: ", tok.Error())
		}
	}
	c.Disconnect(10)
	b.Close()
	kept := time.Now()

	if err := Collect(t.Context(), waiting, key, "v01", log); err != nil || waiting.Count() != 1 {
		t.Fatalf("%d wait, %v", waiting.Count(), err)
	}
	site := caretest.New(t, identity.Service(), vitalsigns.Service()).Station("v01")
	in := &intake.Intake{Config: intake.Config{Line: intake.Line{Site: "v01"}, Engine: site.Engine, Now: time.Now, Log: log}}
	if err := waiting.Take(t.Context(), key, in, nil); err != nil {
		t.Fatal(err)
	}
	items, err := site.Next(t.Context(), 0, 100, protocol.AllValues)
	if err != nil {
		t.Fatal(err)
	}
	var held vitalsigns.Held
	if err := protocol.Decode(items[0].Change.Writes[0].Value, &held); err != nil || held.Reading.Received.IsZero() || held.Reading.Received.After(kept) {
		t.Errorf("it came before %v, and is on record at %v, %v", kept, held.Reading.Received, err)
	}
}

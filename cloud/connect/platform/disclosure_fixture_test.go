package platform_test

import (
	"context"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing/synctest"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/hospital"
	"xiangyi/cloud/connect/hospital/profile"
	"xiangyi/cloud/connect/platform"
	"xiangyi/cmd/sandbox/peer/region"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/datarequest"
	"xiangyi/protocol/codec/hl7"
)

// outage is how a receiver fails.
type outage string

const (
	working  outage = ""
	down     outage = "down"     // nothing reaches it
	silent   outage = "silent"   // it files a message, and its answer is lost
	refusing outage = "refusing" // it files nothing, and says so
)

// receiver is an external system that notes what it holds of p1.
type receiver struct {
	mu     sync.Mutex
	outage outage
	peer   region.Platform
	hl7    []*hl7.Message
}

func (x *receiver) set(o outage) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.outage = o
}

func (x *receiver) state() outage {
	x.mu.Lock()
	defer x.mu.Unlock()
	return x.outage
}

func (x *receiver) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	switch x.state() {
	case down:
		w.WriteHeader(http.StatusServiceUnavailable)
	case refusing:
		w.WriteHeader(http.StatusUnprocessableEntity)
	case silent:
		x.peer.ServeHTTP(httptest.NewRecorder(), r)
		panic(http.ErrAbortHandler)
	default:
		x.peer.ServeHTTP(w, r)
	}
}

func (*receiver) Close() {}

func (x *receiver) Reach(context.Context) error {
	if x.state() == down {
		return connect.ErrAway
	}
	return nil
}

func (x *receiver) Call(_ context.Context, m *hl7.Message) (*hl7.Message, error) {
	x.mu.Lock()
	defer x.mu.Unlock()
	const header = "MSH|^~\\&|HIS||XIANGYI||20300107090000||"
	kind, _ := m.Type()
	query := m.First("QRD") != nil
	switch {
	case x.outage == refusing:
		return hl7.Decode([]byte(header + "ACK|1|P|2.5\rMSA|AE|1|no"))
	case !query:
		x.hl7 = append(x.hl7, m)
	}
	switch {
	case x.outage == silent:
		return nil, connect.ErrLost
	case query: // it cannot be asked
		return hl7.Decode([]byte(header + "ACK|1|P|2.5\rMSA|AE|1|no"))
	case kind == "SRM":
		return hl7.Decode([]byte(header + "SRR^S01|1|P|2.5\rMSA|AA\rSCH|a1|H1" + strings.Repeat("|", 23) + "Booked"))
	}
	return hl7.Decode([]byte(header + "ACK|1|P|2.5\rMSA|AA"))
}

// holds reports whether the last word on any record of a type leaves its content there, and counts the messages that had
// content. The type is a document's code, a platform's service, or an HL7 message type.
func (x *receiver) holds(typ string) (held bool, disclosures int) {
	x.mu.Lock()
	defer x.mu.Unlock()
	note := func(withdrawal bool) {
		if held = !withdrawal; held {
			disclosures++
		}
	}
	for _, m := range x.peer.Filed() {
		if m.Type == typ || m.Type == "" && typ == "person" && m.Patient == "p1" {
			note(strings.Contains(string(m.Document), "已作废"))
		}
	}
	for _, m := range x.hl7 {
		if kind, event := m.Type(); kind == typ || m.First("TXA").Text(2) == typ {
			note(event == "T11")
		}
	}
	return held, disclosures
}

func (f fixture) platformConfig(x *receiver, standard string) platform.Config {
	return platform.Config{
		ID: "a", URL: "http://127.0.0.1/", Sender: "XIANGYI-01", Receiver: "PLATFORM", Organisation: f.hospital,
		Mapping: &platform.Mapping{Standard: standard}, Road: inMemory{x}, Now: func() time.Time { return visitTime },
	}
}

func (f fixture) hospitalConfig(x *receiver) hospital.Config {
	profiles, err := profile.Parse([]byte(`[{"name": "his", "application": "HIS",
		"receives": ["bookings", "documents", "orders", "referrals"]}]`))
	if err != nil {
		f.t.Fatal(err)
	}
	return hospital.Config{
		Organisation: f.hospital, Engine: f.Engine, Store: f.Model, Now: time.Now, Log: slog.New(slog.DiscardHandler),
		Profiles: profiles, Transport: x,
	}
}

// run starts a leader's loop, and returns what stops it.
func (f fixture) run(c connect.Connector) (stop func()) {
	ctx, cancel := context.WithCancel(f.t.Context())
	l := &connect.Loop{Engine: f.Engine, Store: f.Model, Now: time.Now, Log: slog.New(slog.DiscardHandler), Connector: c}
	go func() { _ = l.Run(ctx) }()
	synctest.Wait()
	return func() { cancel(); synctest.Wait() }
}

// consent records a decision that is later than every record of the fixture.
func (f fixture) consent(person care.ID, given bool) {
	c := care.Consent{Person: person, Purpose: care.ConsentHealth, Given: given, At: visitTime.Add(time.Duration(f.Last()))}
	f.Seed(care.ConsentRef(person, c.Purpose), person, &c)
	synctest.Wait()
}

func (f fixture) erase() {
	f.put(datarequest.KindRequest, "q1", &datarequest.Request{Person: "p1", About: datarequest.Erase, State: datarequest.Granted, Answered: visitTime})
}

// relabel writes a record again under another class, as a doctor's mark or release does.
func (f fixture) relabel(ref protocol.Ref, class protocol.Class) {
	order := protocol.Order{Actor: care.Machine("test"), Action: "test.plant", Purpose: care.ForOperations}
	_, err := f.Model.Do(f.t.Context(), order, func(tx protocol.Tx) error {
		rec, err := tx.Get(ref)
		if err != nil {
			return err
		}
		_, err = tx.Put(protocol.Draft{Ref: ref, Subject: "p1", Class: class, Value: rec.Head().Value})
		return err
	})
	if err != nil {
		f.t.Fatal(err)
	}
	synctest.Wait()
}

package relay_test

import (
	"context"
	"crypto/rand"
	"log/slog"
	"sync/atomic"
	"testing"
	"time"

	"xiangyi/cloud/relay"
	"xiangyi/cloud/relay/relaytest"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/call"
	"xiangyi/protocol/seal"
	"xiangyi/replication/blobs"
)

var (
	patient       = caretest.Resident("anna")
	doctor        = caretest.Staff("d1", care.CountyDoctor)
	villageDoctor = caretest.Staff("vd1", care.Doctor)
	supervisor    = caretest.Staff("q1", care.Supervisor)
)

const caseID care.ID = "case1"

// fixture is a county with a relay on loopback, a station, and an accepted video case.
type fixture struct {
	*caretest.World
	t               *testing.T
	county, station *caretest.Site
	relay           *relay.Relay
	blobs           blobs.Named
	dir             string
	diskFull        atomic.Bool
}

func setUp(t *testing.T, c relay.Config) *fixture {
	w := caretest.New(t, serviceregistry.Services()...)
	f := &fixture{World: w, t: t, county: w.County(), station: w.Station("v01"), dir: t.TempDir()}
	f.station.Register(patient.ID, care.Person{Name: "Anna", Sex: "2", Birth: "1955-03-07"}, care.ConsentBasic, care.ConsentHealth)
	for _, who := range []care.Actor{doctor, villageDoctor} {
		f.county.Seed(care.StaffKind.Ref(who.ID), "", &care.StaffMember{Name: "Dr " + string(who.ID), Roles: []care.Role{who.Role}})
	}
	f.seedCase(caseID, consultation.Active)
	c.Listen, c.Engine, c.Now, c.Log = "127.0.0.1:0", f.county.Engine, time.Now, slog.New(slog.NewTextHandler(t.Output(), nil))
	store, err := blobs.Open(blobs.Options{
		Dir: f.dir, Keys: seal.Derived(seal.Secrets{Site: [32]byte{1}}), Rand: rand.Reader, Now: time.Now, Log: c.Log, Keeps: true,
		Free: func() (uint64, uint64, error) { return 1 << 40, 1 << 40, nil },
	})
	must(t, err)
	f.blobs = blobs.Named{Store: store}
	c.Store = func(mediaType string, data []byte) (string, error) {
		if f.diskFull.Load() {
			return "", protocol.ErrSpace
		}
		return f.blobs.Put(mediaType, data)
	}
	f.relay, err = relay.Open(c)
	must(t, err)
	t.Cleanup(f.relay.Close)
	return f
}

func (f *fixture) seedCase(id care.ID, state consultation.State) {
	f.county.Seed(consultation.CaseKind.Ref(id), patient.ID, &consultation.Case{
		ID: id, Type: consultation.Question, Mode: consultation.ByVideo, Person: patient.ID, Site: "v01", Terms: "1", Doctor: doctor.ID,
		State: state, At: f.Now(), Queued: f.Now(), Accepted: f.Now(), Answered: f.Now(),
	})
	f.Settle()
}

func (f *fixture) from(site protocol.Site) call.Transport {
	return func(ctx context.Context, request []byte) ([]byte, error) { return f.relay.Signal(ctx, site, request) }
}

// consent agrees to the recording where the user works.
func (f *fixture) consent(who care.Actor, id care.ID, mode consultation.Mode) (call.Transport, call.Request) {
	at, transport := f.station, f.from("v01")
	if who.Role == care.CountyDoctor {
		at, transport = f.county, f.from(protocol.County)
	}
	answer := at.Do(who, "consult.call-join", consult.CallJoin{Case: id, Mode: mode, Agreed: true})
	f.Settle()
	return transport, call.Request{Actor: who, Signal: call.Signal{Consent: answer.About.ID}}
}

func (f *fixture) dial(transport call.Transport, q call.Request) *relaytest.Client {
	c, err := relaytest.Join(f.t.Context(), transport, q)
	must(f.t, err)
	return c
}

func (f *fixture) join(who care.Actor) *relaytest.Client {
	return f.dial(f.consent(who, caseID, consultation.ByVideo))
}

func (f *fixture) segments() (out []consult.CallSegment) {
	f.county.Look(func(r protocol.Reader) error {
		found, err := caretest.Collect[consult.CallSegment](r, consult.AllCallSegments)
		for _, s := range found {
			out = append(out, s.Value)
		}
		return err
	})
	return out
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func eventually(t *testing.T, what string, done func() bool) {
	t.Helper()
	for deadline := time.Now().Add(time.Minute); !done(); time.Sleep(100 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("timed out: %s", what)
		}
	}
}

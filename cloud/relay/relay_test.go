package relay_test

import (
	"bytes"
	"crypto/tls"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/pion/turn/v5"

	"xiangyi/cloud/relay"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/host/call"
)

func expectProblem(t *testing.T, reply call.Reply, want call.Problem) {
	t.Helper()
	if reply.Problem != want {
		t.Errorf("problem %q, want %q", reply.Problem, want)
	}
}

func TestRecordsOnlyWhatWasAgreedAndEncryptsIt(t *testing.T) {
	t.Parallel()
	f := setUp(t, relay.Config{Segment: 100 * time.Millisecond})
	transport, voiceOnly := f.consent(patient, caseID, consultation.ByVoice)
	a := f.dial(transport, voiceOnly) // the client sends video regardless
	eventually(t, "talking alone", func() bool { return a.AudioSent.Load() > 25 })
	if len(f.segments()) > 0 {
		t.Error("a waiting party was recorded")
	}
	b := f.join(doctor)
	eventually(t, "audio both ways", func() bool { return a.Audio.Load() > 5 && b.Audio.Load() > 5 })
	f.seedCase(caseID, consultation.Closed)
	expectProblem(t, a.Heartbeat(t.Context()), call.Ended)
	expectProblem(t, b.Heartbeat(t.Context()), call.Ended)
	f.relay.Close()
	filmed := map[bool]int64{}
	for _, s := range f.segments() {
		filmed[s.Consent == voiceOnly.Consent] += s.Width
	}
	if len(filmed) != 2 || filmed[true] > 0 || filmed[false] == 0 || b.Video.Load() > 0 {
		t.Fatalf("video recorded, by voice-only consent: %v; %d packets forwarded", filmed, b.Video.Load())
	}
	ref := f.segments()[0].Blob.Ref
	_, plain, err := f.blobs.Read(ref)
	must(t, err)
	files, _ := filepath.Glob(filepath.Join(f.dir, "packs", "*", "*"))
	for _, name := range files {
		stored, err := os.ReadFile(name)
		must(t, err)
		if bytes.Contains(stored, plain[:16]) {
			t.Error("media are on disk in clear")
		}
		stored[len(stored)/2] ^= 1
		must(t, os.WriteFile(name, stored, 0o600))
	}
	if _, _, err := f.blobs.Read(ref); err == nil {
		t.Error("an altered segment passes as the one in the journal")
	}
}

func TestAdmissionAndLimits(t *testing.T) {
	t.Parallel()
	f := setUp(t, relay.Config{Options: relay.Options{MaxCalls: 1}})
	f.station.Cut()
	transport, q := f.consent(patient, caseID, consultation.ByVideo)
	expectProblem(t, f.dial(transport, q).Reply, call.Unreachable)
	f.station.Restore()
	f.Settle()
	expectProblem(t, f.dial(f.from("v02"), q).Reply, call.Ended)
	expectProblem(t, f.dial(transport, call.Request{Actor: villageDoctor, Signal: q.Signal}).Reply, call.Ended)
	first := f.dial(transport, q)
	expectProblem(t, first.Reply, "")
	for i := 1; i < call.MaxParties; i++ {
		expectProblem(t, f.join(caretest.Staff(care.ID(fmt.Sprint("vd", i)), care.Doctor)).Reply, "")
	}
	eventually(t, "six parties", func() bool { return len(first.Heartbeat(t.Context()).Peers) == call.MaxParties-1 })
	expectProblem(t, f.join(doctor).Reply, call.Busy)
	f.seedCase("case2", consultation.Active)
	expectProblem(t, f.dial(f.consent(doctor, "case2", consultation.ByVoice)).Reply, call.Busy)
	eventually(t, "a second browser", func() bool { return f.dial(transport, q).Reply.Problem == "" })
	expectProblem(t, first.Heartbeat(t.Context()), call.Replaced)
	q.Offer = strings.Repeat("\nm=audio ", 5)
	eventually(t, "a malformed offer", func() bool { return transport.Send(t.Context(), q).Problem == call.Unsupported })
	expectProblem(t, (&fixture{}).from("v01").Send(t.Context(), q), call.Disabled)
}

func TestFullDiskStopsTheCallAndKeepsItsMedia(t *testing.T) {
	t.Parallel()
	f := setUp(t, relay.Config{Segment: 100 * time.Millisecond})
	f.diskFull.Store(true)
	a, _ := f.join(patient), f.join(doctor)
	eventually(t, "the call stops", func() bool { return a.Heartbeat(t.Context()).Problem == call.NotRecording })
	f.diskFull.Store(false)
	f.relay.Close()
	f.county.Do(supervisor, "consult.call-review", consult.Explained{Case: caseID, Text: "audit"})
	got := caretest.Show[consult.CallRecording](f.county, supervisor, consult.ShowRecording, consult.ByCall{Call: f.segments()[0].Call})
	if len(got.Streams) != 2 || !got.Streams[0].Complete || !got.Streams[1].Complete {
		t.Errorf("streams: %+v", got.Streams)
	}
}

// turnAddress is the host and port of a TURN URL.
func turnAddress(url string) string { return url[strings.Index(url, ":")+1 : strings.Index(url, "?")] }

func listenUDP(t *testing.T, ip string) net.PacketConn {
	conn, err := net.ListenPacket("udp4", ip+":0")
	if err != nil {
		t.Skip(err)
	}
	t.Cleanup(func() { conn.Close() })
	return conn
}

func TestTURNReachesOnlyTheMediaServer(t *testing.T) {
	t.Parallel()
	certified := httptest.NewTLSServer(nil)
	defer certified.Close()
	f := setUp(t, relay.Config{Options: relay.Options{ListenTLS: "127.0.0.1:0"}, TLS: certified.TLS})
	transport, q := f.consent(patient, caseID, consultation.ByVoice)
	reply := f.dial(transport, q).Reply
	allocate := func(url, password string) (net.PacketConn, error) {
		socket := listenUDP(t, "127.0.0.1")
		if strings.HasSuffix(url, "tcp") {
			stream, err := net.Dial("tcp", turnAddress(url))
			must(t, err)
			t.Cleanup(func() { stream.Close() })
			if strings.HasPrefix(url, "turns:") {
				roots := certified.Client().Transport.(*http.Transport).TLSClientConfig.RootCAs
				stream = tls.Client(stream, &tls.Config{RootCAs: roots, ServerName: "127.0.0.1"})
			}
			socket = turn.NewSTUNConn(stream)
		}
		client, err := turn.NewClient(&turn.ClientConfig{
			TURNServerAddr: turnAddress(url), Conn: socket, Username: reply.TURN.Username, Password: password,
		})
		must(t, err)
		must(t, client.Listen())
		t.Cleanup(client.Close)
		return client.Allocate()
	}
	if len(reply.TURN.URLs) != 3 {
		t.Fatalf("want UDP, TCP and TLS: %v", reply.TURN.URLs)
	}
	otherPort, otherAddress := listenUDP(t, "127.0.0.1"), listenUDP(t, "127.0.0.2")
	for _, url := range reply.TURN.URLs {
		if _, err := allocate(url, "wrong"); err == nil {
			t.Errorf("%s: allocation with a wrong password", url)
		}
		conn, err := allocate(url, reply.TURN.Credential)
		must(t, err)
		if _, err := conn.WriteTo([]byte("x"), otherAddress.LocalAddr()); err == nil {
			t.Errorf("%s: permission for another address", url)
		}
		_, err = conn.WriteTo([]byte("x"), otherPort.LocalAddr())
		must(t, err)
	}
	must(t, otherPort.SetReadDeadline(time.Now().Add(300*time.Millisecond)))
	if _, _, err := otherPort.ReadFrom(make([]byte, 8)); err == nil {
		t.Error("a packet reached another port of the media server's address")
	}
	q.Party, q.Leave = reply.Party, true
	transport.Send(t.Context(), q)
	time.Sleep(300 * time.Millisecond)
	if _, err := allocate(reply.TURN.URLs[0], reply.TURN.Credential); err == nil {
		t.Error("credentials outlive the call")
	}
}

func TestOptionErrorsNameTheKey(t *testing.T) {
	const ok = "127.0.0.1:0"
	for options, key := range map[relay.Options]string{
		{}:                                   "listen:",
		{Listen: ":0"}:                       "listen:",
		{Listen: ok, Host: "turn:localhost"}: "host:",
		{Listen: ok, ListenTLS: "443"}:       "listenTLS:",
		{Listen: ok, MaxCalls: -1}:           "maxCalls:",
	} {
		if err := options.Check(); err == nil || !strings.HasPrefix(err.Error(), key) {
			t.Errorf("%+v: %v", options, err)
		}
	}
}

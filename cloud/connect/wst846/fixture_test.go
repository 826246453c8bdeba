package wst846

import (
	"bytes"
	"encoding/base64"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/hospital"
	"xiangyi/cloud/connect/internal/exampletest"
	"xiangyi/cloud/connect/internal/splittest"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/codec/hip"
	"xiangyi/protocol/codec/hip/hiptest"
	"xiangyi/protocol/codec/soap"
)

const identityNumber = "990101195003071028"

var (
	now     = time.Date(2030, 1, 7, 9, 0, 0, 0, care.Zone)
	planner = caretest.Staff("s01", care.Scheduler)
	quiet   = slog.New(slog.DiscardHandler)
)

// fixture is a county, and a hospital that acknowledges whatever reply does not override.
type fixture struct {
	*caretest.Site
	t       *testing.T
	person  care.ID
	config  *Config
	to      hospital.Config
	handler http.Handler
	sent    chan hip.Request
	reply   chan string
}

func setUp(t *testing.T) *fixture {
	f := &fixture{
		Site: caretest.New(t, serviceregistry.Services()...).County(), t: t, sent: make(chan hip.Request, 20), reply: make(chan string, 1),
	}
	f.Look(func(r protocol.Reader) error { f.person = r.PersonID(care.DocumentCard, identityNumber); return nil })
	f.Register(f.person, care.Person{Name: "石大妹", Sex: "2", Birth: "1950-03-07",
		Document: care.Document{Type: care.DocumentCard, Number: identityNumber}}, care.ConsentBasic, care.ConsentHealth)
	splittest.Split(t, f.Model, f.person)
	f.Seed(care.OrganisationKind.Ref("c1"), "", &care.Organisation{Name: "示范县人民医院", Type: "county-hospital", Code: "12990101000000019T"})
	f.Seed(care.StaffKind.Ref("d01"), "", &care.StaffMember{Name: "曾内科", Roles: []care.Role{care.CountyDoctor}, Organisation: "c1"})
	f.Seed(care.ItemRef(appointment.Item), "", &care.Item{Title: "预约挂号", State: care.ItemOnline})
	f.Do(planner, "appointment.set-department", appointment.DepartmentInput{Org: "c1", Code: "03", Name: "内科", Hospital: true})
	peer := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		raw, _ := io.ReadAll(r.Body)
		call, _ := soap.Open(raw)
		f.sent <- hip.Request{Action: call.Find("action").Text(), Body: []byte(call.Find("message").Text())}
		answer := accepted
		if len(f.reply) > 0 {
			answer = <-f.reply
		}
		_, _ = w.Write(soap.V12.Wrap([]byte(answer)))
	}))
	t.Cleanup(peer.Close)
	clock := func() time.Time { return now }
	f.config = &Config{URL: peer.URL, Sender: "XIANGYI-01", Receiver: "HOSPITAL", Taken: "号源已满"}
	f.to = hospital.Config{Engine: f.Engine, Store: f.Model, Now: clock, Log: quiet, Organisation: "c1"}
	f.handler = Handler(f.config, hospital.InboxConfig{Engine: f.Engine, Store: f.Model, Now: clock, Log: quiet, Organisation: "c1"})
	return f
}

const accepted = `<acknowledgement typeCode="AA"/>`

func (f *fixture) example(name string, replacements ...string) string {
	raw, err := os.ReadFile(exampletest.Dir + name + ".xml")
	if err != nil {
		f.t.Fatal(err)
	}
	return strings.NewReplacer(replacements...).Replace(string(raw))
}

func (f *fixture) register(document string) string {
	return f.example("DocumentRegister", "PENsaW5pY2FsRG9jdW1lbnQvPg==", base64.StdEncoding.EncodeToString([]byte(document)),
		`<versionNumber value="2"/>`, `<versionNumber value="1"/>`)
}

func post(body []byte) *http.Request {
	r := httptest.NewRequest(http.MethodPost, "/", bytes.NewReader(body))
	r.RemoteAddr = "127.0.0.1:1"
	r.Header.Set("Content-Type", hip.ContentType)
	return r
}

// receive hands the county a message twice, and expects an acknowledgement with some words both times.
func (f *fixture) receive(want, message string) (response []byte) {
	f.t.Helper()
	for range 2 {
		w := httptest.NewRecorder()
		f.handler.ServeHTTP(w, post(hip.Request{Action: "S0001", Body: []byte(message)}.SOAP()))
		response = w.Body.Bytes()
		if a, err := hiptest.ReadAnswer(response); a.Accepted != (want == "成功") || !strings.Contains(a.Text, want) || a.To == "" {
			f.t.Fatalf("answer %+v, %v; want %s", a, err, want)
		}
	}
	return response
}

// letter composes what a connector sends for the newest revision of a record.
func (f *fixture) letter(c connect.Connector, ref protocol.Ref) (l connect.Letter) {
	f.Look(func(r protocol.Reader) error {
		rec, err := r.Get(ref)
		if err == nil {
			l, err = c.Letter(f.Engine.ConnectorReader(r), connect.Item{Rev: rec.Head().Rev, Ref: ref, Subject: f.person})
		}
		return err
	})
	return l
}

// checkSent compares the next request with the manual's example.
func (f *fixture) checkSent(action string, replacements ...string) {
	f.t.Helper()
	if len(f.sent) != 1 {
		f.t.Fatalf("%d requests, want one %s", len(f.sent), action)
	}
	r := <-f.sent
	if r.Action != action {
		f.t.Fatalf("sent %s, want %s", r.Action, action)
	}
	stable := strings.NewReplacer(append(replacements, string(f.person), "p1")...)
	exampletest.Check(f.t, action, []byte(stable.Replace(string(r.Body))))
}

func recordsOf[T any](f *fixture, kind protocol.Kind) (out []care.Found[T]) {
	f.Look(func(r protocol.Reader) (err error) {
		out, err = caretest.Collect[T](r, protocol.Query{Kind: kind, Index: "person", Match: []string{string(f.person)}})
		return err
	})
	return out
}

func read[T any](f *fixture, ref protocol.Ref) (v T) {
	f.Look(func(r protocol.Reader) (err error) {
		v, _, err = care.Read(r, care.As[T](ref.Kind), ref.ID)
		return err
	})
	return v
}

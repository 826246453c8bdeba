package hospital

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/hospital/profile"
	"xiangyi/cloud/connect/internal/splittest"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/medicines/medicine"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/operations/delivery"
	people "xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/care/service/visits/referral"
	"xiangyi/protocol/codec/hl7"
)

// link is a county and a station, connected under the manual's profiles to a scripted hospital.
type link struct {
	*village
	county *county
	config Config
	sent   []*hl7.Message
	// answers replace the manual's by message type, as the segments after MSH. "" loses the next answer.
	answers map[string]string
}

func mustSucceed(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// fences returns the code blocks of one language in a page of the manual, with CR for line ends.
func fences(t testing.TB, page, language string) (out []string) {
	text, err := os.ReadFile("../../../docs/reference/" + page)
	mustSucceed(t, err)
	for _, block := range regexp.MustCompile("(?s)\n```"+language+"\n(.*?)```").FindAllStringSubmatch(string(text), -1) {
		out = append(out, strings.ReplaceAll(block[1], "\n", "\r"))
	}
	return out
}

// example is the manual's message of a type from the hospital, with pairs of texts replaced.
func (l *link) example(kind string, replace ...string) string {
	for _, m := range fences(l.t, "hospital.md", "hl7") {
		if strings.Contains(m, "||"+kind+"|") {
			return strings.NewReplacer(replace...).Replace(m)
		}
	}
	l.t.Fatalf("the manual has no %s", kind)
	return ""
}

// newLink replaces pairs of texts in the profiles.
func newLink(t *testing.T, replace ...string) *link {
	others := care.Service{Name: "others"}
	for _, k := range []protocol.Kind{care.KindOrganisation, care.KindItem, referral.KindLetter, referral.KindProgress} {
		others.Kinds = append(others.Kinds, care.Kind{KindSpec: protocol.KindSpec{
			Kind: k, Class: protocol.ClassPersonal, Retention: protocol.RetainClinical, Indexes: []protocol.Index{{Name: "all"}},
		}})
	}
	others.Kinds = append(others.Kinds, payment.Service(nil).Kinds...)
	services := []care.Service{others, people.Service(), appointment.Service(), report.Service(), record.Service(),
		medicine.Service(), prescription.Service(medicine.Judge, nil), delivery.Service(), caretest.DisclosureKinds()}
	v := &village{t: t, World: caretest.New(t, services...)}
	v.station = v.Station("v01")
	c := &county{Site: v.County(), world: v.World}
	c.Look(func(r protocol.Reader) error { c.person = r.PersonID("01", wang); return nil })
	c.Seed(care.StaffKind.Ref("d02"), "", &care.StaffMember{Name: "曾示例", Roles: []care.Role{care.CountyDoctor}, Organisation: "c1"})
	c.Seed(care.OrganisationKind.Ref("c1"), "", &care.Organisation{Name: "示范县人民医院", Code: "12445281000000019K"})
	c.Seed(care.ItemRef(appointment.Item), "", &care.Item{State: care.ItemOnline})
	c.Do(planner, "appointment.set-department", appointment.DepartmentInput{Org: "c1", Code: "03.04", Name: "心血管内科", Hospital: true})
	v.station.Register(c.person, care.Person{Name: "王样例", Sex: "2", Birth: "1950-03-07", Document: care.Document{Type: "01", Number: wang}},
		care.ConsentBasic, care.ConsentHealth)
	v.station.Register("p2", care.Person{Name: "王阿婆", Sex: "2", Birth: "1950-01-01"}, care.ConsentBasic)
	splittest.Split(t, v.station.Model, c.person)
	v.station.Seed(protocol.Ref{Kind: protocol.KindFollow, ID: "v01.c1"}, "", &protocol.Follow{Site: "v01", Scope: care.CampusScope("c1")})
	v.Settle()
	profiles, err := profile.Parse([]byte(strings.NewReplacer(replace...).Replace(fences(t, "hospital.md", "json")[0])))
	mustSucceed(t, err)
	log := slog.New(slog.DiscardHandler)
	v.inbox = NewInbox(InboxConfig{Organisation: "c1", Engine: c.Engine, Store: c.Model, Now: v.Now, Log: log, Profiles: profiles})
	l := &link{village: v, county: c, answers: map[string]string{}}
	l.config = Config{
		Organisation: "c1", Engine: c.Engine, Store: c.Model, Now: v.Now, Log: log, Profiles: profiles,
		Transport: l, Invoices: payment.BooksOf(services),
	}
	return l
}

func (*link) Reach(context.Context) error { return nil }
func (*link) Close()                      {}

func (l *link) Call(_ context.Context, m *hl7.Message) (*hl7.Message, error) {
	l.sent = append(l.sent, m)
	kind := outcome(m, nil).Type
	text := msh("ACK", "x", "")
	switch answer, scripted := l.answers[kind]; {
	case scripted && answer == "":
		delete(l.answers, kind)
		return nil, connect.ErrLost
	case scripted:
		text += answer
	case kind == "SRM^S01":
		text = l.example("SRR^S01")
	case m.First("QRD").Text(9) == "SOP":
		text = l.example("SQR^S25")
	default:
		text += "MSA|AA\rQAK||NF"
	}
	return hl7.Decode([]byte(text))
}

var errDrained = errors.New("end of the feed")

type finiteFeed struct{ *caretest.Model }

func (f finiteFeed) Next(ctx context.Context, at protocol.Cursor, n int, open func(*protocol.Change) bool) ([]protocol.Item, error) {
	if at >= f.Last() {
		return nil, errDrained
	}
	return f.Model.Next(context.WithoutCancel(ctx), at, n, open)
}

// deliver runs the connectors to the end of the feed, and returns the types of what they sent.
func (l *link) deliver() string {
	l.t.Helper()
	before, now := len(l.sent), l.Now()
	l.Settle()
	for _, c := range []connect.Connector{New(l.config), NewRecords(l.config)} {
		loop := connect.Loop{Connector: c, Engine: l.county.Engine, Store: finiteFeed{l.county.Model}, Log: l.config.Log,
			Now: func() time.Time { now = now.Add(time.Minute); return now }} // every retry is due
		if err := loop.Run(l.t.Context()); !errors.Is(err, errDrained) {
			l.t.Fatal(err)
		}
	}
	l.Settle()
	var kinds []string
	for _, m := range l.sent[before:] {
		kinds = append(kinds, outcome(m, nil).Type)
	}
	return strings.Join(kinds, " ")
}

func (l *link) is(what string, got, want any) {
	l.t.Helper()
	if got != want {
		l.t.Fatalf("%s: got %v, want %v", what, got, want)
	}
}

func stored[T any](s *caretest.Site, ref protocol.Ref) (out T) {
	s.Look(func(r protocol.Reader) (err error) {
		out, err = care.ReadOrNone(r, care.As[T](ref.Kind), ref.ID)
		return err
	})
	return out
}

func (l *link) places(foreign string) []care.ID {
	return stored[appointment.Published](l.County(), appointment.PublishedRef(foreign)).Slots
}

// states lists the places of a hospital's slot as the station sees them.
func (l *link) states(foreign string) string {
	var out []string
	for _, id := range l.places(foreign) {
		out = append(out, string(stored[appointment.Slot](l.station, appointment.SlotKind.Ref(id)).State))
	}
	return strings.Join(out, " ")
}

func (l *link) request(person care.ID, foreign string) care.ID {
	return l.station.Do(caretest.Resident(person), "appointment.request", appointment.RequestInput{Slot: l.places(foreign)[0]}).About.ID
}

func (l *link) book(foreign string) care.ID {
	return l.county.Do(planner, "appointment.book", appointment.Booking{Person: l.county.person, Slot: l.places(foreign)[0]}).About.ID
}

func (l *link) state(id care.ID) appointment.State {
	return stored[appointment.Appointment](l.station, appointment.AppointmentKind.Ref(id)).State
}

// receipt is the hospital's word on the newest revision of a record.
func (l *link) receipt(kind protocol.Kind, id care.ID) (out care.Delivery) {
	l.county.Look(func(r protocol.Reader) error {
		heads, err := r.Heads(protocol.Ref{Kind: kind, ID: id})
		if err == nil {
			out, err = care.ReadOrNone(r, care.DeliveryKind, care.DeliveryRef("hospital", heads[0]).ID)
		}
		return err
	})
	return out
}

func (l *link) seed(kind protocol.Kind, id care.ID, record any) {
	l.county.Seed(protocol.Ref{Kind: kind, ID: id}, l.county.person, record)
}

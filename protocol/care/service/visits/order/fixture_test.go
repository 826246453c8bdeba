package order_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/visits/order"
	"xiangyi/protocol/care/serviceregistry"
)

type form = map[string]any

const glucose, xray, basic, job, elder = "c1.14771-0", "c1.36643-5", "c1.basic", "c1.job", "c2.elder"

var (
	anna       = caretest.Resident("anna") // 30 years old
	bo         = caretest.Resident("bo")   // a man of 70
	village    = caretest.Staff("v11", care.Doctor)
	doctor     = caretest.Staff("d01", care.CountyDoctor)
	township   = caretest.Staff("d05", care.CountyDoctor)
	supervisor = caretest.Staff("q01", care.Supervisor)
	hospital   = care.Machine("hospital")
	services   = serviceregistry.Services()
)

// fixture is the whole roster with the sample allow-list, on a Monday.
type fixture struct {
	*caretest.World
	t               *testing.T
	county, station *caretest.Site
	slot            time.Time // Thursday morning
}

func setUp(t *testing.T) *fixture {
	w := caretest.New(t, services...)
	w.At(time.Date(2030, 1, 14, 9, 0, 0, 0, care.Zone))
	f := &fixture{w, t, w.County(), w.Station("v01"), w.Now().AddDate(0, 0, 3)}
	f.county.Run(catalogue.Initial()...)
	for _, item := range []string{order.TestItem, order.CheckupItem, billing.PaymentItem, "interpretation"} {
		f.county.Seed(care.ItemRef(item), "", &care.Item{State: care.ItemOnline})
	}
	for who, org := range map[care.Actor]care.ID{village: "v01", doctor: "c1", township: "c2", supervisor: "c1"} {
		f.county.Seed(care.StaffKind.Ref(who.ID), "", &care.StaffMember{Name: "Dr Li", Roles: []care.Role{who.Role}, Organisation: org})
	}
	f.register(anna, "2", "2000-01-01")
	f.register(bo, "1", "1960-01-01")
	for _, o := range order.SampleOfferings() {
		f.county.Do(supervisor, "order.set-offering", o)
	}
	for _, s := range order.SampleSchedules() {
		f.county.Do(supervisor, "order.set-schedule", s)
	}
	f.Settle()
	return f
}

func (f *fixture) register(who care.Actor, sex, birth string) {
	p := care.Person{Name: "Sample " + string(who.ID), Sex: sex, Birth: birth, Phone: "13800138000", Notices: care.NoticeWishes{SMS: true}}
	f.station.Register(who.ID, p, care.ConsentBasic, care.ConsentHealth)
}

func read[T any](at *caretest.Site, kind protocol.Kind, id care.ID) (v T) {
	at.Look(func(r protocol.Reader) (err error) {
		v, err = care.ReadOrNone(r, care.As[T](kind), id)
		return err
	})
	return v
}

// apply fills in a form, with "no" unless replies has "question=reply".
func (f *fixture) apply(at *caretest.Site, who care.Actor, offering string, replies ...string) care.ID {
	f.t.Helper()
	id := at.Do(who, "order.start", form{"person": who.ID, "offering": offering}).About.ID
	for _, q := range read[order.Application](at, order.KindApplication, id).Answers {
		at.Do(who, "order.answer", form{"id": id, "question": q.Question, "reply": "no"})
	}
	for _, r := range replies {
		question, reply, _ := strings.Cut(r, "=")
		at.Do(who, "order.answer", form{"id": id, "question": question, "reply": reply})
	}
	return id
}

func (f *fixture) order(at *caretest.Site, who care.Actor, offering string, replies ...string) care.ID {
	f.t.Helper()
	id := f.apply(at, who, offering, replies...)
	at.Do(who, "order.submit", form{"id": id, "start": f.slot})
	f.Settle()
	return id
}

func (f *fixture) get(id care.ID) servicerequest.ServiceRequest {
	f.Settle()
	return read[servicerequest.ServiceRequest](f.station, servicerequest.KindRequest, id)
}

func (f *fixture) expect(id care.ID, want servicerequest.Status) {
	f.t.Helper()
	if s := f.get(id); s.Status != want {
		f.t.Fatalf("status %q (%s %v), want %q", s.Status, s.Cause, s.Concerns, want)
	}
}

func (f *fixture) pay(id care.ID) error {
	defer f.Settle()
	_, err := f.station.Try(village, "payment.cash", form{"order": care.OrderID(servicerequest.RequestKind.Ref(id)), "shown": f.get(id).Fen})
	return err
}

func (f *fixture) must(err error) {
	f.t.Helper()
	if err != nil {
		f.t.Fatal(err)
	}
}

func (f *fixture) event(id care.ID, e order.Event) {
	f.county.Do(hospital, order.ActEvent, form{"id": id, "event": e})
	f.Settle()
}

// booked is an order that is paid and accepted.
func (f *fixture) booked(who care.Actor, offering string) care.ID {
	f.t.Helper()
	id := f.order(f.station, who, offering)
	f.must(f.pay(id))
	f.event(id, order.EventAccepted)
	return id
}

func (f *fixture) sign(who care.Actor, id care.ID) error {
	return f.county.ApplySignature(services, who, protocol.Ref{Kind: order.KindApplication, ID: id})
}

func (f *fixture) sheet(id care.ID) order.Sheet {
	return caretest.Show[order.Sheet](f.station, caretest.Resident(f.get(id).Person), "order.sheet", form{"id": id})
}

// expectTasks compares the topics of the open tasks about a record.
func (f *fixture) expectTasks(at *caretest.Site, id care.ID, want ...string) {
	f.t.Helper()
	f.Settle()
	var got []string
	at.Look(func(r protocol.Reader) error {
		all, err := caretest.Collect[care.Task](r, care.TasksByAbout.For(id))
		for _, t := range all {
			if t.Value.State == "open" && t.Value.Reason == "order" {
				got = append(got, strings.TrimSuffix(strings.TrimPrefix(string(t.Ref.ID), "order-"), "-"+string(id)))
			}
		}
		return err
	})
	if slices.Sort(got); !slices.Equal(got, want) {
		f.t.Fatalf("open tasks %v, want %v", got, want)
	}
}

// report files a check-up report of two panels.
func (f *fixture) report(who care.Actor, number, placer, value string, status diagnosticreport.Status, at time.Time) care.ID {
	panel := func(title string, item diagnosticreport.Item) diagnosticreport.Incoming {
		in := diagnosticreport.Incoming{Person: who.ID, Name: "Sample " + string(who.ID), Content: diagnosticreport.Content{
			Source: "c1", Issuer: "Hospital", Number: number, Category: diagnosticreport.Exam, Service: item.Code, Title: title,
			Issued: at, Status: status, Reviewer: "r1", Items: []diagnosticreport.Item{item},
		}}
		in.Panels = []diagnosticreport.Panel{in.AsPanel()}
		in.Panels[0].Order = placer
		return in
	}
	f.county.Do(hospital, report.Receive, report.Join(
		panel("Sugar", diagnosticreport.Item{Code: "GLU", Name: "Glucose", Value: value, Unit: "mmol/L", Range: "3.9-6.1"}),
		panel("Liver", diagnosticreport.Item{Code: "ALT", Name: "ALT", Value: "22", Unit: "U/L", Range: "7-40"})))
	f.Settle()
	return report.ReportID("c1", number)
}

func (f *fixture) wait(d time.Duration) {
	f.Advance(d)
	f.Chores()
	f.Settle()
}

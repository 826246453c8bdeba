package connecttest

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/connect"
	join "xiangyi/cloud/connect/hospital"
	"xiangyi/cmd/sandbox/peer/hospital"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/visits/order"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/codec/hl7"
)

// orderCounty takes no prepayment, so an order is released at once. Tests drive its connector step by step.
type orderCounty struct {
	*caretest.Site
	t      *testing.T
	world  *caretest.World
	inbox  *join.Inbox
	config join.Config
	people int
}

func newOrderCounty(t *testing.T) *orderCounty {
	w := caretest.New(t, serviceregistry.Services()...)
	w.At(time.Date(2030, 1, 14, 9, 0, 0, 0, care.Zone))
	c := &orderCounty{Site: w.County(), t: t, world: w}
	c.Run(catalogue.Initial()...)
	c.Seed(care.StaffKind.Ref("d01"), "", &care.StaffMember{Name: "曾示例", Roles: []care.Role{care.CountyDoctor}, Organisation: "c1"})
	for _, item := range []string{order.TestItem, order.CheckupItem} {
		c.Seed(care.ItemRef(item), "", &care.Item{State: care.ItemOnline})
	}
	supervisor := caretest.Staff("q01", care.Supervisor)
	for _, o := range order.SampleOfferings() {
		if o.Org == "c1" {
			c.Do(supervisor, "order.set-offering", o)
		}
	}
	for _, s := range order.SampleSchedules() {
		s.Capacity = 100
		c.Do(supervisor, "order.set-schedule", s)
	}
	var err error
	c.inbox, err = join.Listen(join.InboxConfig{Addr: "127.0.0.1:0", Organisation: "c1", Engine: c.Engine, Store: c.Model, Now: w.Now, Log: quiet})
	c.must(err)
	ended := make(chan error, 1)
	go func() { ended <- c.inbox.Run(t.Context()) }()
	t.Cleanup(func() { <-ended })
	c.config = join.Config{Engine: c.Engine, Store: c.Model, Now: w.Now, Log: quiet, Organisation: "c1"}
	return c
}

func (c *orderCounty) must(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

func (c *orderCounty) get(id care.ID) (s servicerequest.ServiceRequest) {
	c.world.Settle()
	c.Look(func(r protocol.Reader) (err error) {
		s, _, err = care.Read(r, servicerequest.RequestKind, id)
		return err
	})
	return s
}

// place orders for a new resident.
func (c *orderCounty) place(offering string) servicerequest.ServiceRequest {
	c.people++
	who := c.Register(care.ID(fmt.Sprint("p", c.people)), care.Person{Name: "王示例", Sex: "1", Birth: "1960-01-01"}, care.ConsentHealth)
	id := c.Do(who, "order.start", map[string]any{"person": who.ID, "offering": offering}).About.ID
	for _, q := range []string{"emergency", "fasting"} {
		c.Do(who, "order.answer", map[string]any{"id": id, "question": q, "reply": "no"})
	}
	c.Do(who, "order.submit", map[string]any{"id": id, "start": c.world.Now().AddDate(0, 0, 3)})
	return c.get(id)
}

func (c *orderCounty) withdraw(s servicerequest.ServiceRequest) {
	c.Do(caretest.Resident(s.Person), "order.cancel", order.ByID{ID: s.ID})
	c.world.Settle()
}

// transmit sends the newest revision, or asks what became of it, and settles a known answer.
func (c *orderCounty) transmit(id care.ID, ask bool) {
	c.t.Helper()
	h := join.New(c.config)
	defer h.Close()
	var letter connect.Letter
	c.Look(func(r protocol.Reader) error {
		rec, err := r.Get(servicerequest.RequestKind.Ref(id))
		if err != nil || len(h.Wants(&protocol.Change{Writes: []protocol.Write{rec.Head().Write}})) != 1 {
			return fmt.Errorf("nothing to transmit: %v", err)
		}
		letter, err = h.Letter(r, connect.Item{Ref: rec.Ref, Rev: rec.Head().Rev})
		return err
	})
	a, err := letter.Send(c.t.Context())
	if ask {
		a, _, err = letter.Ask(c.t.Context())
	}
	if err == nil {
		c.must(letter.Settle(c.t.Context(), a))
	}
}

func TestOrdersGoToTheHospitalAndBack(t *testing.T) {
	c := newOrderCounty(t)
	h, err := hospital.Open(hospital.Options{Addr: "127.0.0.1:0", County: c.inbox.Addr, Now: c.world.Now})
	c.must(err)
	defer h.Close()
	c.config.Addr = h.Addr()
	arrives := func(control string, err error) { t.Helper(); c.must(err); c.must(h.Wait(t.Context(), control)) }
	for i, offering := range []string{"c1.14771-0", "c1.24558-9", "c1.basic"} {
		s, dropped := c.place(offering), c.place(offering)
		c.transmit(s.ID, i == 1)
		accepted := c.get(s.ID)
		arrives(h.Sample(s.Number))
		sampled := c.get(s.ID)
		arrives(h.Complete(s.Number))
		if s = c.get(s.ID); accepted.Filler == "" || sampled.Status != servicerequest.Collected || s.Status != servicerequest.Completed {
			t.Fatalf("%s: filler %q, then %s, then %s", offering, accepted.Filler, sampled.Status, s.Status)
		}
		sheet := caretest.Show[report.Sheet](c.Site, caretest.Resident(s.Person), "report.read", map[string]any{"report": s.Reports[0]})
		if sectioned := len(sheet.Sections) > 1 && sheet.Conclusion != ""; sectioned != (s.Category == servicerequest.Checkup) {
			t.Errorf("%s: %+v", offering, sheet)
		}
		if g := sheet.Gallery; (g != nil && g.Studies[0].Accession == hospital.AccessionPrefix+string(s.Person)) != (s.Category == servicerequest.Ultrasound) {
			t.Errorf("%s: images %+v", offering, g)
		}
		c.transmit(dropped.ID, false)
		c.withdraw(dropped)
		if c.transmit(dropped.ID, i == 1); c.get(dropped.ID).Status != servicerequest.Cancelled || h.Orders()[2*i+1].Status != "CA" {
			t.Errorf("%s is not cancelled on both sides", offering)
		}
	}
}

func TestTheHospitalHearsOfAHoldAndItsRelease(t *testing.T) {
	c := newOrderCounty(t)
	h, err := hospital.Open(hospital.Options{Addr: "127.0.0.1:0", County: c.inbox.Addr, Now: c.world.Now})
	c.must(err)
	defer h.Close()
	c.config.Addr = h.Addr()
	id := c.place("c1.24558-9").ID
	c.transmit(id, false)
	for _, step := range []struct{ assessment, status string }{{"", "HD"}, {"确有必要", "SC"}} {
		s := c.get(id)
		s.Concerns, s.Assessment, s.Transmit = []string{"申请后登记了妊娠，须重新核实"}, step.assessment, true
		c.Seed(servicerequest.RequestKind.Ref(id), s.Person, &s)
		c.transmit(id, false)
		if got := h.Orders()[0].Status; got != step.status || c.get(id).Status != servicerequest.Active {
			t.Errorf("the hospital has %s, want %s; the county has %s", got, step.status, c.get(id).Status)
		}
	}
}

// cannedAnswer answers every message with its segments, in which # is the placer order number.
type cannedAnswer string

func (cannedAnswer) Reach(context.Context) error { return nil }
func (cannedAnswer) Close()                      {}
func (a cannedAnswer) Call(_ context.Context, m *hl7.Message) (*hl7.Message, error) {
	return hl7.Decode(fillerMessage("ORL^O22", string(a), m.First("ORC").Text(2)))
}

func fillerMessage(kind, body, placer string) []byte {
	return []byte(`MSH|^~\&|LIS|H|||20300114090000||` + kind + "|1|P|2.5.1\r" + strings.ReplaceAll(body, "#", placer))
}

func TestOnlyAnExplicitAnswerCancelsAnOrder(t *testing.T) {
	c := newOrderCounty(t)
	for answer, want := range map[cannedAnswer]servicerequest.Status{
		"MSA|AA\rORC|CR|#":      servicerequest.Cancelled,
		"MSA|AA":                servicerequest.Cancelling,
		"MSA|CA":                servicerequest.Cancelling,
		"MSA|AA\rORC|CR|other":  servicerequest.Cancelling,
		"MSA|AA\rORC|UC|#":      servicerequest.Cancelling,
		"MSA|AE\rERR|||204":     servicerequest.Cancelling,
		"MSA|AE\rORC|UC|#|||IP": servicerequest.Collected,
	} {
		s := c.place("c1.14771-0")
		c.config.Transport = cannedAnswer("MSA|AA")
		c.transmit(s.ID, false)
		c.withdraw(s)
		c.config.Transport = answer
		if c.transmit(s.ID, false); c.get(s.ID).Status != want {
			t.Errorf("%q: %s, want %s", answer, c.get(s.ID).Status, want)
		}
	}
	s := c.place("c1.14771-0")
	c.config.Transport = cannedAnswer("MSA|AA\rORC|UA|#")
	if c.transmit(s.ID, false); c.get(s.ID).Status != servicerequest.Cancelled {
		t.Error("a refused order stands")
	}
}

func TestUnclearOrderMessagesReachAPerson(t *testing.T) {
	c := newOrderCounty(t)
	c.place("c1.14771-0")
	tasks := func() (n int) {
		c.world.Settle()
		c.Look(func(r protocol.Reader) (err error) {
			n, err = care.Tally(r, care.TasksByFor.Where(string(care.CountyDoctor), "open"))
			return err
		})
		return n
	}
	const own, other = "PID|1||@^^^XY^PI||王示例\r", "PID|1||p1^^^XY^PI||王示例\r"
	const obr, final = "|R@|GLU^血糖|||||||||||||||||||||", "F|||||||r1\rOBX|1|NM|GLU^血糖||5.0|mmol/L|3.9-6.1|N|||F"
	for _, m := range []struct {
		kind, body string
		want       servicerequest.Status
		task       bool
	}{
		{"ORM^O01", "ORC|SC|#^XIANGYI|||ip", servicerequest.Collected, false},
		{"OML^O21", own + "ORC|OC|#", servicerequest.Cancelled, true},
		{"OML^O21", own + "ORC|SC|#|||ZZ", servicerequest.Active, true},
		{"OML^O21", other + "ORC|SC|#|||IP", servicerequest.Active, true},
		{"OML^O21", own + "ORC|SC|XY404|||IP", servicerequest.Active, true},
		{"ORU^R01", own + "OBR|1|#" + obr + "I", servicerequest.Collected, false},
		{"ORU^R01", own + "OBR|1|#" + obr + "O", servicerequest.Active, false},
		{"ORU^R01", own + "ORC|RE|#\rOBR|1|" + obr + final, servicerequest.Completed, false},
		{"ORU^R01", own + "OBR|1|404" + obr + final, servicerequest.Active, true},
		{"ORU^R01", other + "OBR|1|#" + obr + final, servicerequest.Active, true},
	} {
		s, before := c.place("c1.14771-0"), tasks()
		c.inbox.Hear(t.Context(), fillerMessage(m.kind, strings.ReplaceAll(m.body, "@", string(s.Person)), s.Number))
		if got, task := c.get(s.ID).Status, tasks() > before; got != m.want || task != m.task {
			t.Errorf("%q: %s, task %v", m.body, got, task)
		}
	}
	c.ShowRefused("no-report", caretest.Resident("p1"), "report.read", map[string]any{"report": report.ReportID("c1", fmt.Sprint("Rp", c.people))})
}

func TestTestsOfOneFormGoAsOneGroup(t *testing.T) {
	c := newOrderCounty(t)
	who := c.Register("p1", care.Person{Name: "王示例", Sex: "1", Birth: "1960-01-01"}, care.ConsentHealth)
	id := c.Do(who, "order.start", map[string]any{"person": who.ID, "offering": "c1.58410-2", "more": []string{"c1.24356-8"}}).About.ID
	c.Do(who, "order.answer", map[string]any{"id": id, "question": "emergency", "reply": "no"})
	c.Do(who, "order.submit", map[string]any{"id": id, "start": c.world.Now().AddDate(0, 0, 3)})
	sent := &recordingLine{cannedAnswer: "MSA|AA|1\rORC|OK|#|F1"}
	c.config.Transport = sent
	first := c.get(id)
	for i, member := range first.Requisition {
		c.transmit(member, false)
		s, orc := c.get(member), sent.messages[i].First("ORC")
		if orc.Text(2) != s.Number || orc.Text(4) != first.Number || sent.messages[i].First("OBR").Text(4) != s.Code {
			t.Errorf("%s goes as %v", s.Name, orc)
		}
	}
	if len(sent.messages) != 2 {
		t.Errorf("%d messages", len(sent.messages))
	}
}

type recordingLine struct {
	cannedAnswer
	messages []*hl7.Message
}

func (l *recordingLine) Call(ctx context.Context, m *hl7.Message) (*hl7.Message, error) {
	l.messages = append(l.messages, m)
	return l.cannedAnswer.Call(ctx, m)
}

package endings

import (
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/cmd/internal/demo"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/service/visits/order"
	"xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/care/service/visits/referral"
	"xiangyi/protocol/care/serviceregistry"
)

type form = map[string]any

var (
	services   = serviceregistry.Services()
	security   = caretest.Staff("e01", care.Security)
	supervisor = caretest.Staff("q01", care.Supervisor)
	scheduler  = caretest.Staff("s01", care.Scheduler)
	pharmacist = caretest.Staff("y01", care.Pharmacist)
	hospital   = care.Machine("hospital")
)

// place is a site with the village doctor who works there.
type place struct {
	*caretest.Site
	name   protocol.Site
	doctor care.Actor
}

// county has two stations, and a session of d01 and of d02 in three days.
type county struct {
	*caretest.World
	t        *testing.T
	hq       *place
	v01, v02 *place
	sessions map[care.ID]care.ID // by doctor
	lenient  bool                // a refusal ends a step instead of the test
	refused  bool
}

func newCounty(t *testing.T, roster []care.Service) *county {
	identity.CheapSecrets(t)
	c := &county{World: caretest.New(t, roster...), t: t, sessions: map[care.ID]care.ID{}}
	now := time.Now().In(care.Zone) // the demonstration's licences count from today
	c.At(time.Date(now.Year(), now.Month(), now.Day()+8-int(now.Weekday()), 9, 0, 0, 0, care.Zone))
	c.hq = &place{c.County(), protocol.County, caretest.Staff("v11", care.Doctor)}
	c.v01 = &place{c.Station("v01"), "v01", caretest.Staff("v11", care.Doctor)}
	c.v02 = &place{c.Station("v02"), "v02", caretest.Staff("v12", care.Doctor)}
	passwords := map[string]string{}
	for _, p := range demo.People() {
		passwords[p.Login] = "Demo-pass-1"
	}
	seeds := demo.Requests([]protocol.Site{"v01", "v02"}, passwords)
	c.hq.Run(slices.DeleteFunc(seeds, func(q care.Request) bool {
		timetable := q.Name == "appointment.set-pattern" || q.Name == "appointment.plan" // thousands of slots
		return timetable || strings.HasPrefix(string(q.Name), "advice.")
	})...)
	c.do(c.hq, care.Machine("payment"), payment.ActOffer, form{"methods": []billing.PayMethod{billing.PayWeChat}})
	for i, dep := range []care.ID{"c1-03", "c1-03.04"} {
		doctor := []care.ID{"d01", "d02"}[i]
		c.sessions[doctor] = c.do(c.hq, scheduler, "appointment.open", appointment.OpenInput{
			Doctor: doctor, Department: dep, Date: c.day(3), From: "08:00", To: "10:00", Minutes: 10, Places: 1,
		})
		c.do(c.hq, hospital, "appointment.confirm-block", appointment.BlockInput{Session: c.sessions[doctor]})
	}
	c.Settle()
	return c
}

func (c *county) day(ahead int) string { return c.Now().AddDate(0, 0, ahead).Format(time.DateOnly) }

// do runs an action a second after the last, and returns the first record that it wrote.
func (c *county) do(at *place, who care.Actor, name protocol.ActionName, in any) care.ID {
	c.t.Helper()
	if c.refused {
		return ""
	}
	c.Advance(time.Second)
	a, err := at.Try(who, name, in)
	c.check(name, err)
	return a.About.ID
}

func (c *county) check(name protocol.ActionName, err error) {
	c.t.Helper()
	if refusal, refused := protocol.AsRefusal(err); refused && c.lenient {
		c.refused = true
	} else if refused {
		c.t.Fatalf("%s: %v: %s", name, err, refusal.Words)
	} else if err != nil {
		c.t.Fatalf("%s: %v", name, err)
	}
}

func (c *county) sign(at *place, who care.Actor, ref protocol.Ref, as string) {
	c.t.Helper()
	if c.refused {
		return
	}
	signers := slices.DeleteFunc(care.AllKinds(services), func(k care.Kind) bool { return k.Kind != ref.Kind })
	signers[0].Signs = slices.DeleteFunc(slices.Clone(signers[0].Signs), func(s care.Signing) bool { return s.As != as })
	c.check("sign", at.ApplySignature([]care.Service{{Kinds: signers}}, who, ref))
}

func read[T any](at *place, kind protocol.Kind, id care.ID) (v T) {
	at.Look(func(r protocol.Reader) (err error) {
		v, err = care.ReadOrNone(r, care.As[T](kind), id)
		return err
	})
	return v
}

func all[T any](at *place, kind protocol.Kind, index string, match ...string) (found []care.Found[T]) {
	at.Look(func(r protocol.Reader) (err error) {
		found, err = care.All(r, care.As[T](kind), protocol.Query{Kind: kind, Index: index, Match: match})
		return err
	})
	return found
}

// tasks lists a role's open tasks for a reason.
func tasks(at *place, role care.Role, reason string) []care.Found[care.Task] {
	return slices.DeleteFunc(all[care.Task](at, care.KindTask, "for", string(role), "open"), func(f care.Found[care.Task]) bool {
		return f.Value.Reason != reason
	})
}

func (c *county) invoice(about protocol.Ref) (v *billing.Invoice) {
	c.hq.Look(func(r protocol.Reader) (err error) {
		v, err = payment.BooksOf(services).Invoice(r, care.OrderID(about))
		return err
	})
	return v
}

// register makes a resident of 66 who has consented.
func (c *county) register(at *place, name string) care.Actor {
	c.t.Helper()
	p := caretest.Resident(c.do(at, at.doctor, "identity.register", form{"name": name, "sex": "1", "birth": "1960-05-06"}))
	c.consent(at, p)
	return p
}

func (c *county) consent(at *place, p care.Actor) {
	c.t.Helper()
	for _, q := range identity.Initial() {
		var f identity.Agreement
		if protocol.Decode(q.Input, &f) == nil && (f.Purpose == care.ConsentBasic || f.Purpose == care.ConsentHealth) {
			c.do(at, p, "identity.consent", identity.Agreement{Person: p.ID, Purpose: f.Purpose, Version: f.Version})
		}
	}
}

// book sells a slot that the site holds.
func (c *county) book(at *place, p care.Actor, doctor care.ID) protocol.Ref {
	c.t.Helper()
	var slot care.ID
	for _, s := range all[appointment.Slot](at, appointment.KindSlot, "session", string(c.sessions[doctor])) {
		if s.Value.Holder == at.name && s.Value.State == appointment.SlotFree {
			slot = s.Ref.ID
		}
	}
	return appointment.AppointmentKind.Ref(c.do(at, p, "appointment.book", appointment.Booking{Person: p.ID, Slot: slot}))
}

func (c *county) order(at *place, p care.Actor) protocol.Ref {
	c.t.Helper()
	id := c.do(at, p, "order.start", form{"person": p.ID, "offering": "c1.basic"})
	if c.refused {
		return protocol.Ref{}
	}
	for _, q := range read[order.Application](at, order.KindApplication, id).Answers {
		c.do(at, p, "order.answer", form{"id": id, "question": q.Question, "reply": "no"})
	}
	now := c.Now()
	c.do(at, p, "order.submit", form{"id": id, "start": time.Date(now.Year(), now.Month(), now.Day()+3, 8, 0, 0, 0, care.Zone)})
	return servicerequest.RequestKind.Ref(id)
}

func (c *county) ask(at *place, p care.Actor, doctor care.ID) protocol.Ref {
	c.t.Helper()
	in := form{"person": p.ID, "agreed": true, "doctor": doctor, "text": "平时吃饭要注意什么？", "allergies": "无"}
	return protocol.Ref{Kind: "consult-case", ID: c.do(at, p, "consult.ask", in)}
}

// draft writes a note and an unsigned prescription.
func (c *county) draft(at *place, p care.Actor) protocol.Ref {
	c.t.Helper()
	note := c.do(at, at.doctor, "record.write", form{
		"person": p.ID, "complaint": "鼻痒1周", "illness": "晨起打喷嚏。", "past": "无", "allergies": "无", "findings": "鼻黏膜水肿。",
		"diagnosis": "过敏性鼻炎", "code": "J30.4", "plan": "戴口罩。",
	})
	id := c.do(at, at.doctor, "prescription.compose", caretest.NewOrder(note, nil, at.Row(caretest.Daily("loratadine-10", "10", 6))))
	return chart.PrescriptionKind.Ref(id)
}

// prescribe also has it reviewed, if the uplink allows.
func (c *county) prescribe(at *place, p care.Actor) protocol.Ref {
	c.t.Helper()
	ref := c.draft(at, p)
	c.sign(at, at.doctor, ref, prescription.AsPrescriber)
	if c.Settle(); !c.refused && read[medicationrequest.Review](c.hq, medicationrequest.KindReview, ref.ID).State == medicationrequest.Sent {
		c.sign(c.hq, pharmacist, ref, prescription.AsReviewer)
		c.Settle()
	}
	return ref
}

func (c *county) refer(at *place, p care.Actor, urgent bool) protocol.Ref {
	c.t.Helper()
	id := c.do(at, at.doctor, "referral.write", form{
		"person": p.ID, "department": "c1-03.04", "agreed": true, "diagnosis": "原发性高血压", "urgent": urgent,
		"illness": "高血压多年。", "treatment": "氨氯地平", "reason": "本站不能做心脏超声",
	})
	c.sign(at, at.doctor, protocol.Ref{Kind: referral.KindLetter, ID: id}, "author")
	return protocol.Ref{Kind: referral.KindProgress, ID: id}
}

// due is what a site would charge now.
func due(at *place, about protocol.Ref) (fen care.Fen) {
	at.Look(func(r protocol.Reader) error {
		if v, err := payment.BooksOf(services).Invoice(r, care.OrderID(about)); err == nil {
			fen = v.Due
		}
		return nil // the payment is then refused, with the reason
	})
	return fen
}

func (c *county) payCash(at *place, about protocol.Ref) protocol.Ref {
	c.t.Helper()
	c.Settle()
	c.do(at, at.doctor, "payment.cash", form{"order": care.OrderID(about), "shown": due(at, about)})
	c.Settle()
	return about
}

func (c *county) payOnline(p care.Actor, about protocol.Ref) protocol.Ref {
	c.t.Helper()
	c.Settle()
	start := payment.Start{Order: care.OrderID(about), Shown: due(c.hq, about), Method: billing.PayWeChat}
	number := c.do(c.hq, p, "payment.start", start)
	result := payment.Result{Number: number, Method: billing.PayWeChat, State: billing.PaymentPaid, Fen: start.Shown}
	c.do(c.hq, care.Machine("payment"), payment.ActResult, result)
	c.Settle()
	return about
}

// end records a patient's ending.
func (c *county) end(at *place, p care.Actor, cause care.EndingCause) {
	c.t.Helper()
	switch cause {
	case care.EndedByDeath:
		c.do(at, at.doctor, "identity.death", form{"person": p.ID, "date": c.day(0)})
	case care.EndedByMove:
		c.do(at, at.doctor, "ending.move-out", form{"person": p.ID})
	case care.EndedByClosure:
		c.do(at, p, "privacy.leave", form{"person": p.ID, "sure": true})
	}
}

func (c *county) takeBack(at *place, p care.Actor, cause care.EndingCause) {
	c.t.Helper()
	switch cause {
	case care.EndedByDeath:
		c.do(at, at.doctor, "identity.retract-death", form{"person": p.ID})
	case care.EndedByMove:
		c.do(at, at.doctor, "ending.move-back", form{"person": p.ID})
	case care.EndedByClosure:
		c.consent(at, p)
	}
}

func (c *county) suspend(staff care.ID, suspend bool) {
	c.t.Helper()
	c.do(c.hq, security, "identity.suspend-staff", form{"id": staff, "left": suspend, "reason": "已经离职"})
}

// confirmCancellations answers as the hospital does to an order that was not sampled.
func (c *county) confirmCancellations() {
	c.t.Helper()
	c.Settle()
	for _, s := range all[servicerequest.ServiceRequest](c.hq, servicerequest.KindRequest, "org", "c1", string(servicerequest.Cancelling)) {
		if !s.Value.Transmit && s.Value.Interfaced {
			c.t.Errorf("the hospital is not told of the cancellation of %s", s.Ref.ID)
		}
		c.do(c.hq, hospital, order.ActEvent, form{"id": s.Ref.ID, "event": order.EventCancelled})
	}
	c.Settle()
}

package endings

import (
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/people/ending"
	"xiangyi/protocol/care/service/records/followup"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/care/service/visits/referral"
)

var causes = []care.EndingCause{care.EndedByDeath, care.EndedByMove, care.EndedByClosure}

func (c *county) want(what string, got, want any) {
	c.t.Helper()
	if got != want {
		c.t.Errorf("%s: got %v, want %v", what, got, want)
	}
}

func booking(at *place, ref protocol.Ref) appointment.Appointment {
	return read[appointment.Appointment](at, ref.Kind, ref.ID)
}

func stopped(at *place, rx protocol.Ref) bool {
	return !read[prescription.Stop](at, prescription.KindStop, rx.ID).At.IsZero()
}

func TestAPatientsEndingCancelsAndRefundsEverything(t *testing.T) {
	for _, cause := range causes {
		t.Run(string(cause), func(t *testing.T) {
			c := newCounty(t, services)
			p, neighbour := c.register(c.v01, "林示甲"), c.register(c.v01, "林示乙")
			visit, kept := c.payOnline(p, c.book(c.v01, p, "d01")), c.book(c.v01, neighbour, "d01")
			checkup, question := c.payCash(c.v01, c.order(c.v01, p)), c.payCash(c.v01, c.ask(c.v01, p, "d02"))
			rx, letter := c.payCash(c.v01, c.prescribe(c.v01, p)), c.refer(c.v01, p, false)
			c.do(c.v01, c.v01.doctor, "exam.enter", form{"person": p.ID, "systolic": 214, "diastolic": 128, "technique": "own-device"})
			c.v01.Cut()
			c.end(c.v01, p, cause)
			c.Settle()
			c.v01.Restore()
			c.confirmCancellations()

			for _, at := range []*place{c.hq, c.v01} {
				a := booking(at, visit)
				c.want("booking", a.State, appointment.Cancelled)
				c.want("slot", read[appointment.Slot](at, appointment.KindSlot, a.Slot).State, appointment.SlotFree)
				c.want("neighbour's booking", booking(at, kept).State, appointment.Booked)
				c.want("order", read[servicerequest.ServiceRequest](at, checkup.Kind, checkup.ID).Status, servicerequest.Cancelled)
				c.want("case", read[consultation.Case](at, question.Kind, question.ID).Outcome, consultation.Cancelled)
				c.want("prescription stopped", stopped(at, rx), true)
				c.want("referral", read[referral.Progress](at, letter.Kind, letter.ID).State, referral.Withdrawn)
				c.want("cash to return", len(tasks(at, care.Doctor, "cash-refund")), 3)
				c.want("critical readings", len(tasks(at, care.Doctor, "alarm")), 1)
			}
			c.want("online refunds", len(c.invoice(visit).Refunds), 1)
			for _, paid := range []protocol.Ref{checkup, question, rx} {
				v := c.invoice(paid)
				c.do(c.v01, c.v01.doctor, "payment.return-cash", form{"order": v.ID, "payment": v.Payments[0].Number, "shown": v.Received})
				c.Settle()
				c.want("the order of "+string(paid.Kind), c.invoice(paid).State(), billing.OrderRefunded)
			}
			c.want("cash to return", len(tasks(c.v01, care.Doctor, "cash-refund")), 0)
			c.lenient = true
			c.book(c.v01, p, "d02")
			c.want("a new booking is refused", c.refused, true)
		})
	}
}

func TestTheFeeOfANoShowAfterADeathGoesToFinance(t *testing.T) {
	c := newCounty(t, services)
	before, after := c.register(c.v01, "林示甲"), c.register(c.v01, "林示乙")
	visit := c.payOnline(before, c.book(c.v01, before, "d01"))
	c.payOnline(after, c.book(c.v01, after, "d01"))
	c.Advance(3*24*time.Hour + 2*time.Hour)
	c.do(c.hq, care.Machine("appointment"), "appointment.end", form{"session": c.sessions["d01"]})
	c.Advance(24 * time.Hour)
	c.Settle()
	c.want("booking", booking(c.hq, visit).State, appointment.NoShow)
	c.do(c.v01, c.v01.doctor, "identity.death", form{"person": before.ID, "date": c.day(-2)})
	c.end(c.v01, after, care.EndedByDeath)
	c.Settle()
	c.want("tasks", len(tasks(c.hq, care.Finance, ending.TaskReason)), 1)

	finance, v := caretest.Staff("f01", care.Finance), c.invoice(visit)
	c.do(c.hq, finance, "payment.refund", payment.Waiver{Order: v.ID, Shown: v.Paid, Amount: v.Paid.Yuan(), Reason: "居民已去世"})
	c.Settle()
	c.want("refunds", len(c.invoice(visit).Refunds), 1)
	for _, task := range tasks(c.hq, care.Finance, ending.TaskReason) {
		c.do(c.hq, finance, "ending.acknowledge", form{"step": strings.TrimPrefix(task.Value.Path, "/ending/step/"), "note": "已退款"})
	}
	c.want("tasks after the note", len(tasks(c.hq, care.Finance, ending.TaskReason)), 0)
}

func TestADepartureStopsSalesAndHandsWorkOver(t *testing.T) {
	c := newCounty(t, services)
	p, late := c.register(c.v01, "林示甲"), c.register(c.v02, "林示乙")
	c.hq.Seed(appointment.TemplateRef("d01", 5, "14:00"), "", &appointment.Template{
		Doctor: "d01", Department: "c1-03", Org: "c1", Weekday: 5, From: "14:00", To: "15:00", Minutes: 30, Places: 1,
	})
	visit, question := c.payOnline(p, c.book(c.v01, p, "d01")), c.payOnline(p, c.ask(c.v01, p, "d01"))
	checkup := c.payCash(c.v01, c.order(c.v01, p))
	leaver := caretest.Staff("d01", care.CountyDoctor)
	leaver.Assurance = care.Anew
	c.do(c.hq, leaver, "consult.accept", form{"case": question.ID})
	c.v02.Cut()
	c.suspend("d01", true)
	c.Settle()
	offline, asked := c.book(c.v02, late, "d01"), c.ask(c.v02, late, "d01")
	c.payCash(c.v02, asked)
	c.v02.Restore()
	c.Settle()

	session := func() appointment.SessionState {
		return read[appointment.Session](c.v02, appointment.KindSession, c.sessions["d01"]).State
	}
	weekly := func() bool {
		return !read[appointment.Template](c.hq, appointment.KindTemplate, appointment.TemplateRef("d01", 5, "14:00").ID).Ended
	}
	c.want("session", session(), appointment.SessionStopped)
	c.want("weekly schedule", weekly(), false)
	c.hq.Refused("doctor-left", scheduler, "appointment.reopen", form{"session": c.sessions["d01"]})
	c.want("booking", booking(c.v01, visit).State, appointment.Displaced)
	c.want("offline booking", booking(c.v02, offline).State, appointment.Displaced)
	c.want("refunds", len(c.invoice(visit).Refunds), 1)
	c.want("rebooking tasks", len(tasks(c.hq, care.Scheduler, "rebook")), 2)
	c.want("the resident is told", read[care.Notice](c.v01, care.KindNotice, care.NoticeRef(question, "doctor-left").ID).Person, p.ID)
	c.want("countersignature", tasks(c.hq, care.CountyDoctor, ending.TaskReason)[0].Value.About, checkup)
	c.hq.Refused("needs-decision", supervisor, "ending.acknowledge", form{"step": ending.StepRef(question).ID, "note": "知道了"})
	c.hq.Refused("no-such-task", scheduler, "ending.acknowledge", form{"step": ending.StepRef(question).ID, "note": "知道了"})

	c.hq.Refused("no-such-doctor", supervisor, "consult.reassign", form{"case": question.ID})
	caretest.Show[any](c.hq.Site, supervisor, "consult.reassign-form", form{"case": question.ID})
	c.do(c.hq, supervisor, "consult.reassign", form{"case": question.ID, "doctor": "d02"})
	c.hq.Refused("doctor-present", supervisor, "consult.reassign", form{"case": question.ID, "close": true})
	if read[consultation.Case](c.hq, asked.Kind, asked.ID).State != consultation.Closed {
		c.do(c.hq, supervisor, "consult.reassign", form{"case": asked.ID, "close": true})
	}
	c.Settle()
	c.want("successor", read[consultation.Case](c.v01, question.Kind, question.ID).Doctor, care.ID("d02"))
	c.want("the reassigned case", c.invoice(question).State(), billing.OrderPaid)
	c.want("the closed case", c.invoice(asked).State(), billing.OrderRefunding)
	c.want("supervisor's tasks", len(tasks(c.hq, care.Supervisor, ending.TaskReason)), 0)
	c.want("listed", len(caretest.Show[ending.StepList](c.hq.Site, scheduler, "ending.departures", nil).Table.Rows) >= 5, true)

	c.suspend("d01", false)
	c.Settle()
	c.want("session after the return", session(), appointment.SessionOpen)
	c.want("weekly schedule after the return", weekly(), true)
	c.want("countersignatures after the return", len(tasks(c.hq, care.CountyDoctor, ending.TaskReason)), 0)
}

func TestAVillageDoctorsDeparture(t *testing.T) {
	c := newCounty(t, services)
	p := c.register(c.v01, "林示甲")
	signed, draft := c.payCash(c.v01, c.prescribe(c.v01, p)), c.draft(c.v01, c.register(c.v01, "林示乙"))
	c.Settle()
	c.suspend("v11", true)
	c.Settle()
	c.want("the signed prescription is stopped", stopped(c.v01, signed), false)
	c.want("the draft is stopped", stopped(c.v01, draft), true)
	c.want("two unsigned notes and a draft", len(tasks(c.v01, care.Doctor, ending.TaskReason)), 3)
	c.want("vacancy", len(tasks(c.hq, care.Supervisor, ending.TaskReason)), 1)
	c.want("open till", len(tasks(c.hq, care.Finance, ending.TaskReason)), 1)

	till := form{"step": ending.StepRef(billing.TillRef("v01", "v11")).ID, "note": "已清点"}
	c.do(c.hq, caretest.Staff("f01", care.Finance), "ending.acknowledge", till)
	c.do(c.hq, caretest.Staff("o01", care.Operator), "identity.edit-staff", form{"id": "v12", "name": "仇村医", "organisation": "v01"})
	c.Chores()
	c.want("vacancy with a successor", len(tasks(c.hq, care.Supervisor, ending.TaskReason)), 0)
	c.want("open till after the note", len(tasks(c.hq, care.Finance, ending.TaskReason)), 0)
}

func TestAPrescriptionSignedAfterTheDepartureIsCancelled(t *testing.T) {
	c := newCounty(t, services)
	c.v01.Cut()
	before := c.draft(c.v01, c.register(c.v01, "林示甲"))
	c.sign(c.v01, c.v01.doctor, before, prescription.AsPrescriber)
	c.Advance(time.Minute)
	c.suspend("v11", true)
	c.Advance(time.Minute)
	after := c.draft(c.v01, c.register(c.v01, "林示乙"))
	c.sign(c.v01, c.v01.doctor, after, prescription.AsPrescriber)
	c.v01.Restore()
	c.Settle()
	c.want("signed before, and stopped", stopped(c.v01, before), false)
	c.want("signed after, and stopped", stopped(c.v01, after), true)
}

func TestWhatAnOfflineStationDoesAfterTheEndingIsCancelled(t *testing.T) {
	c := newCounty(t, services)
	p := c.register(c.v01, "林示甲")
	c.Settle()
	c.v01.Cut()
	c.end(c.hq, p, care.EndedByMove)
	c.Settle()
	visit := c.payCash(c.v01, c.book(c.v01, p, "d01"))
	c.v01.Restore()
	c.Settle()
	a := booking(c.v01, visit)
	c.want("booking", a.State, appointment.Cancelled)
	c.want("slot", read[appointment.Slot](c.hq, appointment.KindSlot, a.Slot).State, appointment.SlotFree)
	c.want("order", c.invoice(visit).State(), billing.OrderRefunding)
	c.want("the move and the late booking", len(tasks(c.v01, care.Doctor, ending.TaskReason)), 2)

	step := form{"step": ending.StepRef(visit).ID, "note": "已告知家属"}
	c.hq.Refused("no-tie", c.v02.doctor, "ending.acknowledge", step)
	c.v01.Cut()
	caretest.Show[ending.StepPage](c.v01.Site, c.v01.doctor, "ending.step", form{"step": step["step"]})
	c.do(c.v01, c.v01.doctor, "ending.acknowledge", step)
	c.v01.Restore()
	c.Chores()
	c.want("the move", len(tasks(c.hq, care.Doctor, ending.TaskReason)), 1)
}

func TestAnUrgentTaskIsNeverCancelled(t *testing.T) {
	c := newCounty(t, services)
	p := c.register(c.v01, "林示甲")
	letter := c.refer(c.v01, p, true)
	c.end(c.v01, p, care.EndedByDeath)
	c.Settle()
	c.want("referral", read[referral.Progress](c.hq, letter.Kind, letter.ID).State, referral.Sent)
	c.want("its task", read[care.Task](c.hq, care.KindTask, letter.ID+".intake").State, "open")
	c.want("the doctor is told", len(tasks(c.v01, care.Doctor, ending.TaskReason)), 1)

	attended := read[care.Task](c.hq, care.KindTask, letter.ID+".intake")
	attended.State = "done"
	c.hq.Seed(protocol.Ref{Kind: care.KindTask, ID: letter.ID + ".intake"}, p.ID, &attended)
	c.Settle()
	c.want("referral after the task", read[referral.Progress](c.hq, letter.Kind, letter.ID).State, referral.Withdrawn)
	c.want("the doctor's task", len(tasks(c.v01, care.Doctor, ending.TaskReason)), 0)
}

func TestMedicineDispensedOfflineAfterTheEndingStaysCharged(t *testing.T) {
	c := newCounty(t, services)
	p := c.register(c.v01, "林示甲")
	lot := medicationdispense.Lot{Batch: "S01", Expires: c.day(365), Packs: 10}
	c.do(c.v01, c.v01.doctor, "prescription.stock-in", prescription.StockIn{Place: "v01", Medicine: "loratadine-10", Lot: lot})
	rx := c.prescribe(c.v01, p)
	c.do(c.v01, p, prescription.Choose, form{"prescription": rx.ID, "place": "v01"})
	c.Settle()
	c.v01.Cut()
	c.end(c.hq, p, care.EndedByMove)
	c.Settle()
	c.want("stopped in the county", stopped(c.hq, rx), true)
	code := read[medicationrequest.Review](c.v01, medicationrequest.KindReview, rx.ID).Code
	slip := prescription.Slip{Code: code, Paid: "cash", Batch: []string{"S01"}, Packs: []string{"1"}}
	c.do(c.v01, c.v01.doctor, "prescription.hand-out", c.v01.AtCounter(c.v01.doctor, slip))
	c.v01.Restore()
	c.Settle()
	bill := c.invoice(billing.BillKind.Ref(read[chart.Prescription](c.v01, rx.Kind, rx.ID).Note))
	c.want("the visit's bill", bill.State(), billing.OrderPaid)
	c.want("it holds the medicine", slices.ContainsFunc(bill.Items, func(item billing.ChargeItem) bool {
		return strings.Contains(item.Name, "氯雷他定")
	}), true)
	c.want("due again", bill.Due+c.invoice(rx).Due, care.Fen(0))
	contact := tasks(c.v01, care.Doctor, "prescription")
	c.want("an urgent task to contact the patient", len(contact) == 1 && contact[0].Value.Now, true)
}

func TestABoundCardIsEnded(t *testing.T) {
	c := newCounty(t, services)
	p := c.settled(c.register(c.v01, "林示甲"))
	card := payment.Mandate{Number: "M1", Person: p.ID, Method: billing.PayUnionPay, State: payment.MandateActive, At: c.Now()}
	c.hq.Seed(protocol.Ref{Kind: payment.KindMandate, ID: card.Number}, p.ID, &card)
	c.end(c.v01, p, care.EndedByDeath)
	c.Settle()
	card = read[payment.Mandate](c.hq, payment.KindMandate, card.Number)
	c.want("the connector is to unbind it", card.State == payment.MandateEnding && card.Active, true)
}

func TestAnEndingReachesARecordThatIsLinkedLater(t *testing.T) {
	for _, cause := range causes {
		c := newCounty(t, services)
		ended, booked := c.register(c.v01, "林示甲"), c.register(c.v01, "林示乙")
		visit := c.book(c.v01, booked, "d01")
		c.end(c.v01, ended, cause)
		c.Settle()
		c.want("before the link", booking(c.hq, visit).State, appointment.Booked)
		link := care.Same{Person: booked.ID, Other: ended.ID, On: true, At: c.Now()}
		c.hq.Seed(care.SameKind.Ref(ended.ID), booked.ID, &link)
		c.Settle()
		c.want(string(cause)+" after the link", booking(c.hq, visit).State, appointment.Cancelled)
		link.On = false
		c.hq.Seed(care.SameKind.Ref(ended.ID), booked.ID, &link)
		c.Settle()
		c.want(string(cause)+" after separating", len(tasks(c.v01, care.Doctor, ending.TaskReason)), 1)
	}
}

func TestAnEndingIsTakenBack(t *testing.T) {
	for _, cause := range causes {
		c := newCounty(t, services)
		p := c.register(c.v01, "林示甲")
		register := c.do(c.v01, c.v01.doctor, "followup.enrol", form{"person": p.ID, "condition": followup.Hypertension})
		course := chart.MedicationStatement{Person: p.ID, From: c.day(0), Until: c.day(9), Times: []string{"08:00"}}
		c.v01.Seed(chart.MedicationStatementKind.Ref("course"), p.ID, &course)
		visit := c.book(c.v01, p, "d01")
		active := func() [2]bool {
			return [2]bool{
				read[followup.Enrolment](c.v01, followup.KindEnrolment, register).Ended == "",
				len(read[chart.MedicationStatement](c.v01, chart.KindMedicationStatement, "course").Times) == 1,
			}
		}
		c.end(c.v01, p, cause)
		c.Settle()
		unwritten := cause == care.EndedByDeath // lists and notices ask about a death themselves
		c.want(string(cause)+": register and reminder", active(), [2]bool{unwritten, unwritten})
		c.takeBack(c.v01, p, cause)
		c.Settle()
		c.want(string(cause)+": register and reminder afterwards", active(), [2]bool{true, true})
		c.want(string(cause)+": the doctor is told", len(tasks(c.v01, care.Doctor, ending.TaskReason)), 1)
		again := c.book(c.v01, p, "d01")
		c.Chores()
		c.want("old booking", booking(c.v01, visit).State, appointment.Cancelled)
		c.want("new booking", booking(c.v01, again).State, appointment.Booked)
		page := caretest.Show[ending.PersonPage](c.v01.Site, c.v01.doctor, "ending.person", form{"person": p.ID})
		c.want("steps are listed", len(page.Table.Rows) > 0, true)
	}
}

func TestEndingARegisterBecauseOfAMoveIsAMove(t *testing.T) {
	c := newCounty(t, services)
	p := c.register(c.v01, "林示甲")
	c.do(c.v01, c.v01.doctor, "followup.enrol", form{"person": p.ID, "condition": followup.Hypertension})
	visit := c.book(c.v01, p, "d01")
	c.do(c.v01, c.v01.doctor, "followup.end", form{"person": p.ID, "condition": followup.Hypertension, "endReason": "moved"})
	c.Settle()
	c.want("booking", booking(c.v01, visit).State, appointment.Cancelled)
	c.v01.Refused("moved-out", c.v01.doctor, "ending.move-out", form{"person": p.ID})
}

// An earlier release stored the endings, and moved the reactions' cursor past them.
func TestStoredEndingsAreFound(t *testing.T) {
	deaf := slices.Clone(services)
	deaf[slices.IndexFunc(deaf, func(s care.Service) bool { return s.Name == "ending" })].Reactions = nil
	c := newCounty(t, deaf)
	var visits []protocol.Ref
	for i, name := range []string{"林示甲", "林示乙", "林示丙"} {
		p := c.register(c.v01, name)
		visits = append(visits, c.book(c.hq, c.settled(p), "d01"))
		c.end(c.v01, p, causes[i])
	}
	c.suspend("d02", true)
	c.Settle()
	c.want("before the pass", booking(c.hq, visits[0]).State, appointment.Booked)
	c.Advance(time.Minute)
	c.Chores()
	for i, visit := range visits {
		c.want(string(causes[i]), booking(c.hq, visit).State, appointment.Cancelled)
	}
	c.want("session", read[appointment.Session](c.hq, appointment.KindSession, c.sessions["d02"]).State, appointment.SessionStopped)
}

func (c *county) settled(p care.Actor) care.Actor {
	c.Settle()
	return p
}

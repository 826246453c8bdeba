package appointment

import (
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/internal/contact"
)

func TestOnlyAReceiptCountsAsTold(t *testing.T) {
	const phone = "13800138000"
	agreed := care.Person{Phone: phone, Notices: care.NoticeWishes{SMS: true}}
	cases := []struct {
		person care.Person
		sms    care.DeliveryState
		read   bool
		calls  []bool
		told   bool
		why    string
	}{
		{why: "没有手机号，未发短信"},
		{person: care.Person{Phone: phone}, why: "未同意接收短信"},
		{person: agreed, why: "短信没有送达回执"},
		{person: agreed, sms: "accepted", why: "短信没有送达回执"},
		{person: agreed, sms: care.DeliveryInDoubt, why: "短信没有送达回执"},
		{person: agreed, sms: care.DeliveryParked, why: "短信发送失败"},
		{person: agreed, sms: care.DeliveryAcknowledged, told: true, why: "短信已送达"},
		{read: true, told: true, why: "本人已读通知"},
		{calls: []bool{false, true}, told: true, why: "已电话告知"},
		{calls: []bool{true, false}, why: "没有手机号，未发短信"},
	}
	c, session := opened(t, OpenInput{"d05", medicine, monday, "08:00", "11:00", 10, 1, "5", 0})
	var ids []care.ID
	for i, tc := range cases {
		id := resident(i).ID
		tc.person.Name = fmt.Sprint("P", i)
		c.office.Seed(care.ResidentKind.Ref(id), id, &tc.person)
		ids = append(ids, c.office.Do(planner, "appointment.book", Booking{Person: id, Slot: firstFree(c.office, session)}).About.ID)
	}
	c.office.Refused("not-open", planner, "appointment.record-call", phoneCallInput{ids[0], true})
	c.office.Do(planner, "appointment.stop", StopInput{session, "请假"})
	told := func() *toldList {
		return caretest.Show[SessionPage](c.office, planner, "appointment.session", SessionInput{Session: session}).Told
	}
	if got := told(); got.Untold != len(cases) || got.Unmoved != len(cases) || got.MoveAll != moveAllPath+"?doctor=d05" {
		t.Errorf("before the reaction, %d are not told, and %d to be moved at %q", got.Untold, got.Unmoved, got.MoveAll)
	}
	c.Settle()
	for i, tc := range cases {
		notice := care.NoticeRef(AppointmentKind.Ref(ids[i]), "displaced")
		if tc.sms != "" {
			ref := notice
			ref.Kind = care.KindDelivery
			c.office.Seed(ref, "", &care.Delivery{To: "sms", About: notice, State: tc.sms, At: c.Now()})
		}
		if tc.read {
			c.office.Do(resident(i), "appointment.read", ReadInput{notice.ID})
		}
		for _, reached := range tc.calls {
			c.office.Do(planner, "appointment.record-call", phoneCallInput{ids[i], reached})
		}
	}
	list, rows := told(), map[care.ID]toldRow{}
	for i, row := range list.Rows {
		if rows[row.ID] = row; row.Told != (i >= list.Untold) {
			t.Errorf("row %d is out of order", i)
		}
	}
	for i, tc := range cases {
		if row := rows[ids[i]]; row.Told != tc.told || row.Why != tc.why {
			t.Errorf("case %d: told %v, %s", i, row.Told, row.Why)
		}
	}
	page := newBrowser(t).open(c.office, care.Portal, planner, "/appointment/displaced", nobody{})
	wants(t, "displaced", page, "需要改约 10 人，7 人未通知到", "138****8000")
	if caretest.Show[SessionPage](c.office, doctor, "appointment.session", SessionInput{Session: session}).Told != nil {
		t.Error("a doctor sees the list")
	}
}

func TestNumberToRing(t *testing.T) {
	c, session := opened(t, clinic())
	c.office.Seed(care.OrganisationKind.Ref("v01"), "", &care.Organisation{Name: "A", Site: "v01", Phone: "0750-1234567"})
	c.office.Seed(care.ResidentKind.Ref("p01"), "p01", &care.Person{Name: "B", Home: "v01"})
	c.office.Seed(care.ResidentKind.Ref("p02"), "p02", &care.Person{Name: "C", Phone: "13900139000"})
	c.office.Do(planner, "appointment.book", Booking{Person: "p01", Slot: slotAt(session, "0830")})
	c.office.Do(planner, "appointment.stop", StopInput{session, "请假"})
	c.Settle()
	station := contact.Number{Role: "请村医转告", Name: "A", Phone: "0750-1234567"}
	for errand, want := range map[care.Errand]contact.Number{
		care.ErrandResults: station, // such a delegate may not know of bookings
		care.ErrandBooking: {Role: "代办人", Name: "C", Phone: "139****9000", Person: "p02"},
	} {
		c.office.MayActFor("p02", "p01", errand)
		if got := caretest.Show[toldList](c.office, planner, "appointment.displaced", nobody{}).Rows[0].Contact; got != want {
			t.Errorf("%s: %+v, want %+v", errand, got, want)
		}
	}
}

func TestAPersonStaysListedUntilTheyAreTold(t *testing.T) {
	for name, end := range map[string]func(c *county, id, slot care.ID){
		"moved": func(c *county, id, slot care.ID) {
			c.office.Do(planner, "appointment.reschedule", RescheduleInput{id, slot})
		},
		"cancelled": func(c *county, id, _ care.ID) {
			c.office.Do(planner, "appointment.cancel", CancelInput{Appointment: id})
		},
	} {
		for _, reached := range []bool{false, true} {
			c, session := opened(t, clinic())
			id := c.office.Do(planner, "appointment.book", Booking{Person: "p01", Slot: firstFree(c.office, session)}).About.ID
			c.office.Do(planner, "appointment.stop", StopInput{session, "请假"})
			c.Settle()
			c.office.Do(planner, "appointment.record-call", phoneCallInput{id, reached})
			other := clinic()
			other.From, other.To = "14:00", "16:00"
			end(c, id, firstFree(c.office, c.office.Do(planner, "appointment.open", other).About.ID))
			expect := func(want int) {
				t.Helper()
				c.Settle()
				all := caretest.Show[toldList](c.office, planner, "appointment.displaced", nobody{})
				own := caretest.Show[SessionPage](c.office, planner, "appointment.session", SessionInput{Session: session}).Told
				if open := tasks(c.office, "open")["rebook"]; all.Untold != want || own.Untold != want || open != want {
					t.Errorf("%s, reached %t: the lists have %d and %d, with %d tasks, want %d", name, reached, all.Untold, own.Untold, open, want)
				}
			}
			if !reached {
				expect(1)
				c.office.Do(planner, "appointment.record-call", phoneCallInput{id, false})
				expect(1)
				c.office.Do(planner, "appointment.record-call", phoneCallInput{id, true})
			}
			expect(0)
		}
	}
}

func TestTheTaskOfTodaysBookingIsDueBeforeIt(t *testing.T) {
	c, session := opened(t, clinic())
	id := c.office.Do(planner, "appointment.book", Booking{Person: "p01", Slot: firstFree(c.office, session)}).About.ID
	start := visit(c.office, id).Start
	c.Advance(start.Add(-time.Hour).Sub(c.Now()))
	c.office.Do(planner, "appointment.stop", StopInput{session, "请假"})
	c.Settle()
	c.office.Look(func(r protocol.Reader) error {
		task, _, err := care.Read(r, care.TaskKind, rebookTask(id))
		if !task.Due.Equal(start) {
			t.Errorf("due at %s, want %s", task.Due, start)
		}
		return err
	})
}

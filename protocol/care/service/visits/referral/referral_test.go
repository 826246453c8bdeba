package referral_test

import (
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/service/visits/referral"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/custody"
)

type form map[string]any

var (
	patient   = caretest.Resident("anna")
	referrer  = caretest.Staff("vd1", care.Doctor)
	internist = caretest.Staff("d1", care.CountyDoctor)
	surgeon   = caretest.Staff("d2", care.CountyDoctor)
	scheduler = caretest.Staff("s1", care.Scheduler)
	stranger  = caretest.Staff("s2", care.Scheduler)
	services  = serviceregistry.Services()
)

// fixture has one referral. The slots "a" and "b" are the internist's, "c" is the surgeon's.
type fixture struct {
	*caretest.World
	t               *testing.T
	county, station *caretest.Site
	id              care.ID
}

func setUp(t *testing.T) *fixture {
	w := caretest.New(t, services...)
	f := &fixture{World: w, t: t, county: w.County(), station: w.Station("v01")}
	f.county.Run(catalogue.Initial()...)
	f.station.Register(patient.ID, care.Person{Name: "Anna", Sex: "2", Birth: "1955-03-07"}, care.ConsentBasic, care.ConsentHealth)
	for who, at := range map[care.Actor][2]care.ID{
		referrer: {"v01"}, internist: {"c1", "c1-03"}, surgeon: {"c1", "c1-04"}, scheduler: {"c1"}, stranger: {"c2"},
	} {
		f.county.Seed(care.StaffKind.Ref(who.ID), "", &care.StaffMember{Roles: []care.Role{who.Role}, Organisation: at[0], Department: at[1]})
	}
	start, end := f.Now().Add(48*time.Hour), f.Now().Add(49*time.Hour)
	for id, department := range map[care.ID]care.ID{"a": "c1-03", "b": "c1-03", "c": "c1-04"} {
		f.county.Seed(care.DepartmentKind.Ref(department), "", &care.Department{Org: "c1"})
		f.county.Seed(appointment.SessionKind.Ref(id), "", &appointment.Session{
			Doctor: "d1", Org: "c1", Department: department, From: start, To: end, State: appointment.SessionOpen,
			Date: start.In(care.Zone).Format(time.DateOnly),
		})
		slot := &appointment.Slot{
			Session: id, Org: "c1", Department: department, Start: start, End: end, State: appointment.SlotFree,
			Term: custody.Term{Holder: protocol.County},
		}
		_, err := f.county.Model.Do(t.Context(), protocol.Order{Actor: scheduler, Action: "test.slot"}, func(tx protocol.Tx) error {
			_, err := care.Write(tx, appointment.SlotKind, slot.Draft(appointment.SlotKind.Ref(id), []protocol.Scope{care.CampusScope("c1")}), slot)
			return err
		})
		f.must(err)
	}
	f.Settle()
	return f
}

func (f *fixture) must(err error) *fixture {
	f.t.Helper()
	if err != nil {
		f.t.Fatal(err)
	}
	return f
}

func (f *fixture) siteOf(who care.Actor) *caretest.Site {
	if who == referrer {
		return f.station
	}
	return f.county
}

func (f *fixture) write(who care.Actor, changes form) error {
	defer f.Settle()
	in := form{
		"person": patient.ID, "department": "c1-03", "agreed": true,
		"diagnosis": "高血压", "illness": "血压一直偏高", "treatment": "无", "reason": "查继发原因",
	}
	maps.Copy(in, changes)
	answer, err := f.siteOf(who).Try(who, "referral.write", in)
	f.id = answer.About.ID
	return err
}

func (f *fixture) sign(who care.Actor, kind protocol.Kind) error {
	defer f.Settle()
	return f.siteOf(who).ApplySignature(services, who, protocol.Ref{Kind: kind, ID: f.id})
}

func (f *fixture) try(who care.Actor, name protocol.ActionName, in form) error {
	defer f.Settle()
	in["referral"] = f.id
	_, err := f.siteOf(who).Try(who, "referral."+name, in)
	return err
}

func (f *fixture) book(who care.Actor, slot string) error {
	return f.try(who, "book", form{"slot": slot})
}

func (f *fixture) withdraw() error {
	return f.try(referrer, "remark", form{"text": "已好转", "withdraw": true})
}

func (f *fixture) summarise(who care.Actor, daysAhead int) error {
	return f.try(who, "summarise", form{
		"day":       f.Now().In(care.Zone).AddDate(0, 0, daysAhead).Format(time.DateOnly),
		"diagnosis": "原发性高血压", "results": "肾功能正常", "treatment": "调整用药", "plan": "每周量血压",
	})
}

func (f *fixture) sent(changes form) *fixture {
	return f.must(f.write(referrer, changes)).must(f.sign(referrer, referral.KindLetter))
}

func (f *fixture) booked() *fixture { return f.must(f.sent(nil).book(scheduler, "a")) }

func (f *fixture) sheet(who care.Actor) referral.Sheet {
	f.t.Helper()
	return caretest.Show[referral.Sheet](f.siteOf(who), who, "referral.sheet", form{"referral": f.id})
}

func (f *fixture) read() referral.ReadPage {
	return caretest.Show[referral.ReadPage](f.station, patient, "referral.read", form{"referral": f.id})
}

func (f *fixture) openTasks() (open string) {
	f.station.Look(func(r protocol.Reader) error {
		tasks, err := caretest.Collect[care.Task](r, care.TasksByPerson.Where("anna", "open"))
		for _, task := range tasks {
			open += task.Value.Words
		}
		return err
	})
	return open
}

// expect checks the state at the station, and that an open task has some words or, without words, that none is open.
func (f *fixture) expect(state referral.State, words string) {
	f.t.Helper()
	open := f.openTasks()
	if got := f.sheet(referrer).State; got != state || !strings.Contains(open, words) || words == "" && open != "" {
		f.t.Fatalf("%s with tasks %q, want %s with %q", got, open, state, words)
	}
}

func TestScreensAreSound(t *testing.T) {
	caretest.SoundScreens(t, referral.Service(referral.Ports{}).Screens, os.DirFS("."), "shared.go") // CDA is in Chinese
}

func TestOfflineReferralIsBookedAndReturned(t *testing.T) {
	f := setUp(t)
	f.station.Cut()
	if got := f.sent(nil).sheet(referrer).Status().Text; got != "已存在本站，还没送到" {
		t.Errorf("offline status %q", got)
	}
	f.station.Restore()
	f.Settle()
	f.county.ShowRefused("no-tie", surgeon, "referral.sheet", form{"referral": f.id})
	if slots := f.sheet(internist).Slot.Options; len(slots) != 3 {
		t.Errorf("offered %v", slots)
	}
	f.must(f.book(scheduler, "a")).expect(referral.Accepted, "医院已接收")
	f.station.Look(func(r protocol.Reader) error {
		_, err := r.Get(care.NoticeRef(appointment.AppointmentKind.Ref(f.bookingID()), "booked"))
		return err
	})
	if f.must(f.summarise(internist, 0)); f.read().Advice != "" || len(f.sheet(referrer).Documents) != 1 {
		t.Error("an unsigned summary is shown")
	}
	f.must(f.sign(internist, referral.KindSummary)).expect(referral.Returned, "请随访")
	f.station.Cut()
	if f.read().Advice != "每周量血压" || !slices.Contains(f.sheet(referrer).Documents[0].Lines, care.Line{Label: "诊断", Value: "原发性高血压"}) {
		t.Error("the summary did not reach the station")
	}
	f.must(f.try(referrer, "remark", form{"text": "已上门随访"})).expect(referral.Returned, "")
}

func TestSummaryClosesTheAcceptanceTaskAndEndsTheBooking(t *testing.T) {
	for onTheDay, want := range map[bool]string{true: "已就诊", false: "已取消"} {
		f := setUp(t).booked()
		if onTheDay {
			f.At(f.sheet(referrer).Booking.Start)
		}
		f.must(f.summarise(internist, 0)).must(f.sign(internist, referral.KindSummary))
		if got := f.sheet(referrer).Booking.Status.Text; got != want {
			t.Errorf("seen on the booked day: %v; the booking is %s, want %s", onTheDay, got, want)
		}
		if tasks := f.openTasks(); tasks != "收到回转小结，请随访并记录" {
			t.Errorf("open tasks: %s", tasks)
		}
	}
}

func (f *fixture) bookingID() care.ID { return f.sheet(scheduler).Booking.ID }

func TestReferralFollowsItsAppointment(t *testing.T) {
	f := setUp(t).booked()
	first := f.bookingID()
	f.county.Do(scheduler, "appointment.reschedule", form{"appointment": first, "slot": "b"})
	if b := f.sheet(scheduler).Booking; b.ID == first || !b.Stands {
		t.Errorf("after rescheduling: %+v", b)
	}
	f.county.Do(scheduler, "appointment.cancel", form{"appointment": f.bookingID()})
	if !f.must(f.book(scheduler, "a")).read().Booking.Stands {
		t.Error("not booked again")
	}
}

func TestStalledReferralReachesTheStation(t *testing.T) {
	f := setUp(t).sent(form{"illness": "现在胸口疼得厉害"})
	wait := func(d time.Duration) { f.Advance(d); f.Chores(); f.Settle() }
	wait(time.Hour)
	f.expect(referral.Sent, "尚未答复")
	f.must(f.book(internist, ""))
	wait(8 * 24 * time.Hour)
	f.expect(referral.Accepted, "是否已就诊")
	f.must(f.try(internist, "decline", form{"text": "没有来院"})).expect(referral.Declined, "另作安排")
}

func TestReferralOpensNoRecordToOthers(t *testing.T) {
	f := setUp(t).sent(form{"diagnosis": "肺结核"})
	if doc := f.sheet(scheduler).Documents[0]; doc.Withheld == nil || doc.Lines != nil {
		t.Errorf("the scheduler reads %+v", doc)
	}
	f.county.ShowRefused("not-party", stranger, "referral.sheet", form{"referral": f.id})
	f.county.StateReason(surgeon, patient.ID)
	f.must(f.write(surgeon, form{"department": "c1-04"})).must(f.sign(surgeon, referral.KindLetter))
	f.Advance(25 * time.Hour)
	f.county.ShowRefused("no-tie", surgeon, "record.person", form{"person": patient.ID})
}

func TestWithoutConsentAReferralCanStillBeClosed(t *testing.T) {
	f := setUp(t).sent(nil)
	f.station.Do(patient, "identity.withdraw", form{"person": patient.ID, "purpose": care.ConsentHealth})
	f.Settle()
	if s := f.sheet(internist); s.Documents[0].Lines != nil || s.Slot == nil {
		t.Errorf("sheet: %+v", s)
	}
	f.must(f.withdraw()).expect(referral.Withdrawn, "")
}

func TestReferralRulesAreRefused(t *testing.T) {
	for _, c := range []struct {
		want protocol.Code
		try  func(*fixture) error
	}{
		{"not-agreed", func(f *fixture) error { return f.write(referrer, form{"agreed": false}) }},
		{"text-missing", func(f *fixture) error { return f.write(referrer, form{"reason": "\u3000"}) }},
		{"words-long", func(f *fixture) error { return f.write(referrer, form{"reason": strings.Repeat("长", 2001)}) }},
		{"no-department", func(f *fixture) error { return f.write(referrer, form{"department": "c9"}) }},
		{"referral-open", func(f *fixture) error { return f.sent(nil).write(referrer, nil) }},
		{"not-author", func(f *fixture) error { return f.must(f.write(referrer, nil)).sign(internist, referral.KindLetter) }},
		{"referral-draft", func(f *fixture) error { return f.must(f.write(referrer, nil)).book(scheduler, "a") }},
		{"not-party", func(f *fixture) error { return f.sent(nil).book(stranger, "a") }},
		{"not-party", func(f *fixture) error { return f.booked().summarise(surgeon, 0) }},
		{"slot-needed", func(f *fixture) error { return f.sent(nil).book(scheduler, "") }},
		{"slot-needed", func(f *fixture) error { return f.sent(nil).book(scheduler, "c") }},
		{"booked", func(f *fixture) error { return f.booked().book(scheduler, "b") }},
		{"arrived", func(f *fixture) error { return f.booked().checkedIn().withdraw() }},
		{"arrived", func(f *fixture) error { return f.booked().checkedIn().decline() }},
		{"referral-withdrawn", func(f *fixture) error { return f.must(f.sent(nil).withdraw()).book(scheduler, "a") }},
		{"referral-sent", func(f *fixture) error { return f.sent(nil).summarise(internist, 0) }},
		{"day-wrong", func(f *fixture) error { return f.booked().summarise(internist, 1) }},
		{"day-wrong", func(f *fixture) error { return f.booked().summarise(internist, -1) }},
		{"referral-returned", func(f *fixture) error {
			return f.must(f.booked().summarise(internist, 0)).must(f.sign(internist, referral.KindSummary)).summarise(internist, 0)
		}},
	} {
		t.Run(string(c.want), func(t *testing.T) {
			f := setUp(t)
			f.county.StateReason(surgeon, patient.ID) // so that the referral's own rules decide
			err := c.try(f)
			if refusal, ok := protocol.AsRefusal(err); !ok || refusal.Code != c.want {
				t.Errorf("got %v", err)
			}
		})
	}
}

func TestSummaryProposesTheBookedDayOnceItHasCome(t *testing.T) {
	f := setUp(t).booked()
	if day := f.sheet(internist).Summary[0].Value; day != "" {
		t.Errorf("%s is proposed before the appointment", day)
	}
	f.Advance(48 * time.Hour)
	booked := f.Now().In(care.Zone).Format(time.DateOnly)
	f.Advance(24 * time.Hour)
	if day := f.sheet(internist).Summary[0].Value; day != booked {
		t.Errorf("%q is proposed, want %s", day, booked)
	}
}

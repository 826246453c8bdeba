package alarm_test

import (
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/visits/alarm"
	"xiangyi/protocol/care/service/visits/triage"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web"
)

type in = map[string]any

const (
	fit         = "小孩抽筋，眼睛往上翻"
	swollenCalf = "今天一条小腿发硬发胀，粗了一圈，脚还麻" // leaving it opens a call-back
	chestPain   = "胸痛，出汗"
	doctorCell  = "13800000911"
	dutyCell    = "13800000901"
)

var (
	anna       = caretest.Resident("anna")
	doctor     = caretest.Staff("n01", care.Doctor)
	neighbour  = caretest.Staff("n02", care.Doctor)
	onDuty     = caretest.Staff("d01", care.CountyDoctor)
	offDuty    = caretest.Staff("d02", care.CountyDoctor)
	nurse      = caretest.Staff("h01", care.Nurse)
	supervisor = caretest.Staff("q01", care.Supervisor)
)

// fixture is a county with the default minutes, a village doctor with a phone, and one doctor on the duty list.
type fixture struct {
	*caretest.World
	t               *testing.T
	station, county *caretest.Site
	bell            web.StationBell
}

func newFixture(t *testing.T) *fixture {
	w := caretest.New(t, serviceregistry.Services()...)
	f := &fixture{World: w, t: t, station: w.Station("v01"), county: w.County()}
	f.county.Run(catalogue.Initial()...)
	f.county.Seed(care.ItemRef(triage.Item), "", care.Item{State: care.ItemOnline})
	for i, who := range []care.Actor{doctor, neighbour, onDuty, offDuty} {
		f.county.Seed(care.StaffKind.Ref(who.ID), "", care.StaffMember{
			Name: "Dr " + string(who.ID), Roles: []care.Role{who.Role}, Organisation: []care.ID{"v01", "v02", "c1", "c1"}[i],
		})
	}
	f.county.Seed(care.StaffKind.Ref(nurse.ID), "", care.StaffMember{Name: "Nurse Hu", Roles: care.Roles(care.Nurse), Organisation: "v01"})
	f.county.Do(supervisor, "alarm.set-contact", alarm.Contact{Staff: doctor.ID, Phone: doctorCell})
	f.county.Do(supervisor, "alarm.set-contact", alarm.Contact{Staff: onDuty.ID, Phone: dutyCell, OnDuty: true})
	f.register(anna.ID)
	w.Settle()
	return f
}

func (f *fixture) register(id care.ID) care.Actor {
	p := care.Person{Name: "Ms " + string(id), Sex: "2", Birth: "1996-03-01"}
	return f.station.Register(id, p, care.ConsentBasic, care.ConsentHealth)
}

// say describes a complaint, and leaves if a question follows. It returns the assessment.
func (f *fixture) say(at *caretest.Site, who care.Actor, text string) care.ID {
	answer := at.Do(who, "triage.describe", in{"text": text})
	if answer.Asks != "" {
		at.Do(care.Machine("alarm"), screening.UnansweredAction, screening.Unanswered{Screening: answer.Asks, Left: true, By: who.ID})
	}
	f.Settle()
	return answer.About.ID
}

func (f *fixture) wait(minutes int) {
	f.Advance(time.Duration(minutes) * time.Minute)
	f.Chores()
}

func board(at *caretest.Site) []care.AlarmItem {
	return caretest.Show[[]care.AlarmItem](at, care.Machine("alarm"), "alarm.board", nil)
}

// ringing wants n alarms to ring at a site, and returns the first.
func (f *fixture) ringing(at *caretest.Site, n int) care.AlarmItem {
	f.t.Helper()
	items := slices.DeleteFunc(board(at), func(item care.AlarmItem) bool { return !item.Task.AlarmAt(f.Now()).Pages })
	if len(items) != n {
		f.t.Fatalf("%d alarms ring, want %d: %+v", len(items), n, items)
	}
	return append(items, care.AlarmItem{})[0]
}

// messaged wants exactly these numbers to have been messaged so far, and returns the notices.
func (f *fixture) messaged(want ...string) (notices []care.Notice) {
	f.t.Helper()
	feed, err := f.county.Next(f.t.Context(), 0, 10_000, protocol.AllValues)
	if err != nil {
		f.t.Fatal(err)
	}
	var got []string
	for _, item := range feed {
		for _, w := range item.Change.Writes {
			var n care.Notice
			if w.Ref.Kind == care.KindNotice && protocol.Decode(w.Value, &n) == nil && n.About.Kind == care.KindEscalation {
				notices, got = append(notices, n), append(got, n.Phone)
			}
		}
	}
	if !slices.Equal(got, want) {
		f.t.Fatalf("messaged %v, want %v", got, want)
	}
	return notices
}

func (f *fixture) openTasks() (open []care.Found[care.Task]) {
	f.station.Look(func(r protocol.Reader) (err error) {
		open, err = care.All(r, care.TaskKind, care.TasksByPerson.Where(string(anna.ID), "open"))
		return err
	})
	return open
}

// storeAsReleased writes an alarm's task as a station without the alarm channel does.
func (f *fixture) storeAsReleased(id care.ID, at time.Time) {
	t := care.AlarmAbout(anna.ID, "导诊提示可能有急症，请马上联系本人。")
	t.For, t.Site, t.Now, t.State, t.Opened, t.Raised = care.Doctor, "v01", true, "open", at, at
	f.station.Seed(protocol.Ref{Kind: care.KindTask, ID: id}, anna.ID, t)
	f.Settle()
}

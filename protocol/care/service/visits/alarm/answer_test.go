package alarm_test

import (
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/visits/alarm"
)

const offDutyCell = "13800000902"

// raised is a fixture with one alarm at the station, and the input that names its task.
func raised(t *testing.T) (*fixture, in) {
	f := newFixture(t)
	f.criticalReading()
	return f, in{"task": f.ringing(f.station, 1).ID}
}

func (f *fixture) do(at *caretest.Site, who care.Actor, action protocol.ActionName, input any) {
	f.t.Helper()
	at.Do(who, action, input)
	f.Settle()
}

// answerMessage gives a message the state that the SMS connector would.
func (f *fixture) answerMessage(n care.Notice, state care.DeliveryState) {
	f.county.Seed(protocol.Ref{Kind: care.KindDelivery, ID: care.ID(n.Reason)}, "", care.Delivery{
		To: "sms", About: care.NoticeRef(n.About, n.Reason), State: state, At: f.Now(),
	})
}

func TestANursesTakeDoesNotStopThePaging(t *testing.T) {
	f, task := raised(t)
	f.do(f.station, nurse, "today.take", task)
	f.wait(2)
	f.messaged(doctorCell)
	f.do(f.station, doctor, "today.take", task)
	f.station.Refused("taken", nurse, "today.take", in{"task": task["task"], "from": doctor.ID})
	f.wait(20)
	f.messaged(doctorCell)
}

func TestANurseCannotCloseAnAlarm(t *testing.T) {
	f := newFixture(t)
	f.do(f.station, care.Machine("alarm"), "alarm.at-kiosk", care.KioskDanger{Terminal: "kiosk", Flag: "RF01"})
	task := in{"task": f.ringing(f.station, 1).ID}
	f.station.Do(nurse, "today.take", task)
	f.station.Refused("needs-doctor", nurse, "today.decide", withNote(task))
	f.station.Do(doctor, "today.decide", withNote(task))
}

func TestANurseAnswersTheCallButton(t *testing.T) {
	f := newFixture(t)
	f.station.Do(atKiosk, "identity.call", nil)
	task := in{"task": f.ringing(f.station, 1).ID}
	f.do(f.station, nurse, "today.take", task)
	f.wait(45)
	f.wait(1)
	f.ringing(f.station, 0)
	f.messaged()
	f.station.Do(nurse, "today.decide", withNote(task))
}

func TestAForgottenAlarmRingsAndPagesAgain(t *testing.T) {
	f, task := raised(t)
	f.do(f.county, onDuty, "today.take", task)
	f.wait(29)
	f.ringing(f.station, 0)
	f.wait(1)
	f.ringing(f.station, 1)
	f.wait(1)
	f.messaged()
	f.wait(1)
	f.messaged(doctorCell, dutyCell) // the station's doctor, and its taker

	f.do(f.county, onDuty, "today.take", task) // still with the patient
	f.wait(29)
	f.ringing(f.station, 0)
	f.messaged(doctorCell, dutyCell)
	f.wait(1)
	f.do(f.station, doctor, "today.take", task) // any doctor may answer now
	f.ringing(f.county, 0)
}

func TestADoctorsAnswerSurvivesANursesPressesApart(t *testing.T) {
	f, task := raised(t)
	f.station.Cut()
	for range 3 {
		f.station.Do(nurse, "today.take", task)
		f.Advance(5 * time.Minute)
	}
	f.county.Do(onDuty, "today.take", task)
	f.station.Restore()
	f.Settle()
	for _, site := range []*caretest.Site{f.station, f.county} {
		if got := board(site)[0].Task.TakenBy; got != onDuty.ID {
			t.Errorf("it is taken by %q", got)
		}
	}
}

func TestEscalationRepeatsWithoutADutyList(t *testing.T) {
	f, _ := raised(t)
	f.county.Do(supervisor, "alarm.set-contact", alarm.Contact{Staff: onDuty.ID, Phone: dutyCell})
	f.wait(2)
	f.wait(5)
	f.messaged(doctorCell, doctorCell, dutyCell)
	f.wait(10)
	f.messaged(doctorCell, doctorCell, dutyCell, doctorCell, dutyCell)
}

func TestAThrottledMessageStartsTheNextStep(t *testing.T) {
	f, _ := raised(t)
	f.county.Do(supervisor, "alarm.set-contact", alarm.Contact{Staff: offDuty.ID, Phone: offDutyCell})
	f.wait(2)
	want := []string{doctorCell}
	for _, next := range []string{dutyCell, offDutyCell} {
		sent := f.messaged(want...)
		f.answerMessage(sent[len(sent)-1], care.DeliverySent)
		f.Advance(10 * time.Second)
		f.Chores()
		want = append(want, next)
	}
	f.messaged(want...)
	if got := f.ringing(f.county, 1).Clinicians; !slices.Contains(got, offDuty.ID) {
		t.Errorf("the portal rings for %v", got)
	}
}

func withNote(task in) in { return in{"task": task["task"], "note": "已到场查看"} }

package care_test

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func TestRoutineSMSDoNotStarveOthers(t *testing.T) {
	type sort struct{ Routine, Code bool }
	notify := care.Action{Name: "news.tell", Roles: []care.Role{care.Resident, care.Doctor}, Purpose: care.ForNotice}
	w := caretest.New(t, caretest.People(), care.Service{Name: "news", Actions: []care.Action{
		care.Do(notify, func(d *care.Deed, in sort) error {
			n := care.Notice{Person: "p1", About: protocol.Ref{Kind: "news", ID: d.NewID()}, Reason: "news", Routine: in.Routine}
			if in.Code {
				n.Until = d.Now().Add(time.Minute)
			}
			return care.Notify(d, n)
		}),
	}})
	person := care.Person{Name: "王样例", Phone: "13800000000"}
	person.Notices.SMS = true
	site := w.Station("v01")
	resident, doctor := site.Register("p1", person), caretest.Staff("d1", care.Doctor)
	for _, step := range []struct {
		name       string
		after      time.Duration
		who        care.Actor
		sort       sort
		times, sms int
	}{
		{"routine", 0, resident, sort{Routine: true}, 22, 20},
		{"routine from staff", 0, doctor, sort{Routine: true}, 1, 0},
		{"others from the resident", 0, resident, sort{}, 12, 10},
		{"codes", 0, resident, sort{Code: true}, 2, 2},
		{"urgent", 0, doctor, sort{}, 2, 2},
		{"routine a day later", 25 * time.Hour, resident, sort{Routine: true}, 1, 1},
	} {
		w.Advance(step.after)
		sms := 0
		for range step.times {
			ref := site.Do(step.who, "news.tell", step.sort).About
			site.Look(func(r protocol.Reader) error {
				n, _, err := care.Read(r, care.NoticeKind, ref.ID) // it is in the in-app list either way
				if n.SMS {
					sms++
				}
				return err
			})
		}
		if sms != step.sms {
			t.Errorf("%s: %d SMS, want %d", step.name, sms, step.sms)
		}
	}
}

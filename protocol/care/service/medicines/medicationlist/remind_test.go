package medicationlist

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
)

func TestRemindersFollowAMoveAndStopOnDeath(t *testing.T) {
	w, v01 := village(t)
	v02 := w.Station("v02")
	her := care.Person{Name: "石大妹", Phone: "13800138000", Notices: care.NoticeWishes{SMS: true}}
	v01.Register(granny, her)
	pills := v01.Do(doctor, "taking.note", Noted{Person: granny, Name: "缬沙坦", Dose: "80", Often: "bid"}).About.ID
	v01.Do(herself, "taking.remind", Wish{pills, "usual"})
	v01.Restore()
	v02.Register(granny, her)
	w.Settle()
	w.At(time.Date(2030, 1, 7, 18, 5, 0, 0, care.Zone))
	for _, c := range []struct {
		home protocol.Site
		died string
		want [2]int // due at v01 and v02
	}{{"v01", "", [2]int{1, 0}}, {"v02", "", [2]int{0, 1}}, {"v02", "2030-01-07", [2]int{}}, {"v02", "", [2]int{0, 1}}} {
		her.Home, her.Died = c.home, c.died
		v01.Seed(care.ResidentKind.Ref(granny), granny, &her)
		w.Settle()
		for i, site := range []*caretest.Site{v01, v02} {
			site.Look(func(r protocol.Reader) error {
				due, err := reminders(r)
				if len(due) != c.want[i] {
					t.Errorf("%+v: %d due at %s", c, len(due), r.Site())
				}
				return err
			})
		}
	}
}

func TestThePacksSurplusProlongsNoRemindersOfAShortPrescription(t *testing.T) {
	handed := time.Date(2030, 1, 1, 9, 0, 0, 0, care.Zone)
	for days, want := range map[int]string{7: "2030-01-07", 14: "2030-01-28"} {
		supply := chart.MedicationStatement{Dosage: chart.Dosage{Days: days}, At: handed, Until: "2030-01-28", Surplus: 28 - days}
		if got := lastReminder(&supply); got != want {
			t.Errorf("%d days: reminders end on %s, want %s", days, got, want)
		}
	}
}

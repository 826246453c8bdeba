package browsertest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/host/web/webtest"
)

const (
	onLeave  = care.ID("d05.20300128.am.c2")
	dayAfter = care.ID("d05.20300129.am.c2")
)

// displaceByLeave books Pat0, Pat1 and so on with a doctor, who then takes that day off.
func displaceByLeave(w *caretest.World, patients int) (bookings []care.ID) {
	for i := range patients {
		p := care.Person{Name: fmt.Sprint("Pat", i), Phone: fmt.Sprint("1380013800", i)}
		who := w.County().Register(care.ID(fmt.Sprint("pat", i)), p, care.ConsentBasic)
		slot := onLeave + care.ID(fmt.Sprintf(".%02d%d0.1", 9+i/6, i%6))
		bookings = append(bookings, w.County().Do(scheduler, "appointment.book", appointment.Booking{Person: who.ID, Slot: slot}).About.ID)
	}
	w.Advance(time.Minute)
	w.County().Do(scheduler, "appointment.add-leave", map[string]string{"doctor": "d05", "from": "2030-01-28", "to": "2030-01-28", "reason": "请假"})
	w.Settle()
	return bookings
}

// standing counts appointments in a state, and fails if two of them have one slot.
func standing(t *testing.T, w *caretest.World, state appointment.State) int {
	slots := map[care.ID]bool{}
	w.County().Look(func(r protocol.Reader) error {
		all, err := care.All(r, appointment.AppointmentKind, appointment.AppointmentsByState.Where(string(state)))
		for _, a := range all {
			if slots[a.Value.Slot] {
				t.Errorf("%s is sold twice", a.Value.Slot)
			}
			slots[a.Value.Slot] = true
		}
		return err
	})
	return len(slots)
}

func TestMovingEightBookingsInABrowser(t *testing.T) {
	w, serve := rosterCounty(t)
	bookings := displaceByLeave(w, 8)
	// Pat0 has heard of the leave, but not of the new time.
	w.County().Do(scheduler, "appointment.record-call", map[string]any{"appointment": bookings[0], "reached": true})
	u := serve(screen.Chinese)
	u.Check("home", "× 8", "")
	if strings.Contains(u.Text(), "不能按时就诊") {
		t.Errorf("the home page has a row for each booking: %s", u.Text())
	}
	u.follow("去处理")
	u.Check("list", "需要改约 8 人", "")
	u.follow("批量改约")
	u.Check("proposed", "1月29日", "")
	u.follow("确认改约")
	w.Settle()
	u.Check("moved", "需要改约 0 人，8 人未通知到", "")
	for i := range 8 {
		if !strings.Contains(u.Text(), fmt.Sprintf("，%d 人未通知到", 8-i)) || !strings.Contains(u.Text(), "1月29日") {
			t.Fatalf("after %d calls: %s", i, u.Text())
		}
		u.follow("显示号码")
		u.follow("已电话告知")
	}
	u.Check("told", "没有需要改约的预约", "")
	if t.Logf("%d clicks", u.clicks); u.clicks > 20 {
		t.Errorf("%d clicks", u.clicks)
	}
	if got := standing(t, w, appointment.Booked); got != 8 {
		t.Errorf("%d bookings stand", got)
	}
}

func TestAMoveThatFailsNamesItsPatientInABrowser(t *testing.T) {
	w, serve := rosterCounty(t)
	bookings := displaceByLeave(w, 4)
	english := serve(screen.English)
	english.Open("/appointment/displaced/move")
	english.Check("proposed", "", "Do not move now")
	u := serve(screen.Chinese)
	u.Open("/appointment/displaced/move")
	other := w.County().Register("other", care.Person{Name: "Other"}, care.ConsentBasic)
	w.County().Do(scheduler, "appointment.book", appointment.Booking{Person: other.ID, Slot: dayAfter + ".0840.1"}) // proposed for Pat1
	u.Fill(fmt.Sprintf(`"_each.%s"`, bookings[3]), "")
	u.follow("确认改约")
	u.Check("refused", "Pat1：未办理", "")
	if booked, left := standing(t, w, appointment.Booked), standing(t, w, appointment.Displaced); booked != 3 || left != 2 {
		t.Errorf("%d are booked and %d displaced, want 3 and 2", booked, left)
	}
	u.follow("确认改约") // Pat1 has a new proposal, and Pat3 is still left out
	if left := standing(t, w, appointment.Displaced); left != 1 {
		t.Errorf("%d are displaced, want 1", left)
	}
	u.Open("/appointment/slot/" + string(dayAfter) + ".1100.1?move=" + string(bookings[3]))
	u.Press(`[action="/do/appointment.reschedule"] .primary`)
	u.follow("完成")
	if path := webtest.Eval[string](t, u.Tab, "location.pathname"); path != "/appointment/displaced" {
		t.Errorf("a single move ends at %s", path)
	}
	u.Check("list", "需要改约 0 人，4 人未通知到", "")
}

package desk_test

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"xiangyi/edge/desk"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/aloud"
	"xiangyi/protocol/codec/sound"
	"xiangyi/protocol/host/web"
)

// notedVoice keeps what it was asked to say.
type notedVoice struct {
	web.Voice
	said string
}

func (v *notedVoice) Say(_ context.Context, parts []aloud.Part, _ screen.Voice) ([]byte, error) {
	v.said = fmt.Sprint(parts)
	return sound.Sound{Rate: 16000}.WAV(), nil
}

func TestTheBoardShowsAndSpeaksWithoutASession(t *testing.T) {
	r, voice := open(t), &notedVoice{}
	d, err := desk.New(desk.Config{Web: r.desk.Config, Theme: screen.Xiangyi(), CallVoice: voice})
	if err != nil {
		t.Fatal(err)
	}
	for path, want := range map[string]int{"/visit/board": 200, "/call-sound?number=12&room=2": 200, "/call-sound?number=x&room=2": 400} {
		w := httptest.NewRecorder()
		if d.ServeHTTP(w, httptest.NewRequest(http.MethodGet, path, nil)); w.Code != want {
			t.Errorf("%s: status %d", path, w.Code)
		}
	}
	has(t, "the call", voice.said, "请 十二 号到 二 号诊室")
}

// The times are logged, and not checked: they depend on the machine.
func TestHomeListsADayOf200Visits(t *testing.T) {
	if testing.Short() {
		t.Skip("writes 200 visits")
	}
	r := open(t)
	r.toddler()
	order := protocol.Order{Actor: care.Machine("setup"), Action: "test.plant", Purpose: care.ForOperations}
	plant := func(ref protocol.Ref, subject care.ID, record any) {
		if _, err := r.store.Do(r.Context(), order, func(tx protocol.Tx) error {
			_, err := care.Write(tx, care.As[any](ref.Kind), protocol.Draft{Ref: ref, Subject: subject}, &record)
			return err
		}); err != nil {
			t.Fatal(err)
		}
	}
	plant(care.OrganisationKind.Ref("v01"), "", &care.Organisation{Name: "青石村卫生站", Type: "village", Site: "v01"})
	for _, id := range []care.ID{"vd01", "vd02"} {
		plant(care.StaffKind.Ref(id), "", &care.StaffMember{Name: "石医生", Organisation: "v01", Roles: care.Roles(care.Doctor)})
	}
	colleague := httptest.NewRecorder()
	session := web.Session{Actor: caretest.Staff("vd02", care.Doctor), Idle: time.Hour, Most: time.Hour}
	if err := r.desk.Sessions.Begin(colleague, session); err != nil {
		t.Fatal(err)
	}
	for n := range 220 {
		if n == 150 { // the viewer sees a quarter of the patients
			r.cookie = colleague.Result().Cookies()[0]
		}
		id := care.ID(fmt.Sprint("q", n))
		plant(care.ResidentKind.Ref(id), id, &care.Person{Name: "样例", Sex: "1", Birth: "1970-03-07", Home: "v01"})
		plant(care.ConsentRef(id, care.ConsentHealth), id, &care.Consent{Person: id, Purpose: care.ConsentHealth, Given: true, At: time.Now()})
		r.ask("POST", "/do/visit.check-in", "person="+string(id))
		if n < 200 {
			r.ask("POST", "/do/record.write", "person="+string(id)+"&complaint=头痛&illness=一天&past=无&allergies=无&findings=神清"+
				"&plan=休息&diagnosis=头痛&vitals.pulse=72&rx.where=here&rx.asked=true&rx.valid=1"+
				"&rx.1.medicine=对乙酰氨基酚片&rx.1.dose=0.5&rx.1.days=3&rx.1.route=1&rx.1.often=tid")
		}
	}
	for range 10 {
		began := time.Now()
		page := r.ask("GET", "/", "")
		t.Log(time.Since(began))
		has(t, "the list", page, "同事已接诊的患者请看门诊日志")
		if waiting, seen := strings.Count(page, "候诊中"), strings.Count(page, "/visit/note/"); waiting != 20 || seen != 50 {
			t.Fatalf("%d wait and %d were seen", waiting, seen)
		}
	}
}

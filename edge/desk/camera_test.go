package desk_test

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/host/web/webtest"
)

func TestADoctorTakesAPhotoWithTheDesksOwnCamera(t *testing.T) {
	r := open(t)
	s, err := identity.ByCard(t.Context(), r.engine, "desk-1", identity.Card{Name: "王样例", Number: "990101195003071028", Sex: "2"})
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range []care.ConsentPurpose{care.ConsentBasic, care.ConsentHealth} {
		input, err := protocol.Encode(identity.Agreement{Person: s.Actor.ID, Purpose: p, Version: "2026-12-27"})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := r.engine.Do(t.Context(), care.Request{Actor: s.Actor, Name: "identity.consent", Input: input}); err != nil {
			t.Fatal(err)
		}
	}
	shown := make(chan string, 10)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, q *http.Request) {
		q.Header.Set("Cookie", r.cookie.Name+"="+r.cookie.Value)
		r.desk.ServeHTTP(w, q)
		if strings.HasPrefix(q.URL.Path, "/media/picture/") {
			shown <- w.Header().Get("Content-Type")
		}
	}))
	defer server.Close()
	defer r.desk.Close()
	tab := webtest.Browser(t, 1280, 900, webtest.Seeing)
	webtest.Open(t, tab, server.URL+"/media/person/"+string(s.Actor.ID))
	webtest.Eval[bool](t, tab, `(document.querySelector('main details').open = true)`)
	webtest.Clean(t, tab)
	const until = `const until = async (is) => { for (let i = 0; i < 600 && !is(); i++) await new Promise((f) => setTimeout(f, 50)); return is(); };`
	taken := webtest.Eval[string](t, tab, `(async () => { `+until+`
		const button = document.querySelector('[data-shoot]'), video = document.querySelector('video'), field = document.getElementById('f-photo');
		button.click();
		if (!await until(() => video.videoWidth > 0 && !video.hidden)) return 'no picture moves';
		await until(() => button.textContent.trim() === button.dataset.shoot);
		button.click();
		if (!await until(() => field.files.length === 1)) return 'no photo is in the field';
		if (video.srcObject.getTracks().some((track) => track.readyState === 'live')) return 'the camera is still on';
		document.querySelector('select[name=sort]').value = 'wound';
		return field.files[0].type;
	})()`)
	if taken != "image/jpeg" {
		t.Fatalf("the field holds %s", taken)
	}
	webtest.Eval[bool](t, tab, `(document.querySelector('form[action="/do/media.add"] button:not([type=button])').click(), true)`)
	select {
	case kind := <-shown:
		if kind != "image/jpeg" {
			t.Errorf("the photo is shown as %q", kind)
		}
	case <-time.After(time.Minute):
		t.Error("the photo was not saved")
	}
}

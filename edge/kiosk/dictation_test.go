package kiosk_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/mobile"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/host/web/webtest"
)

// dictationPages are the pages whose main input is a resident's own words.
var dictationPages = []string{"/consult/ask/d1", "/advice", "/triage/describe"}

// seedConsultation returns a resident who can ask doctor d1, and cuts the uplink.
func (f *speechFixture) seedConsultation() care.Actor {
	who := f.site.Register("p-anna", care.Person{Name: "Anna", Sex: "2", Birth: "1950-03-07", Vouched: "vd1"},
		care.ConsentBasic, care.ConsentHealth)
	county := f.County()
	for _, item := range []string{"consult", "triage", "advice"} {
		county.Seed(care.ItemRef(item), "", &care.Item{State: care.ItemOnline})
	}
	county.Seed(care.OrganisationKind.Ref("c1"), "", &care.Organisation{Name: "County Hospital"})
	county.Seed(protocol.Ref{Kind: "department", ID: "c1-03"}, "", map[string]any{"org": "c1", "code": "03", "name": "内科"})
	county.Seed(care.StaffKind.Ref("d1"), "", &care.StaffMember{Name: "Dr Li", Roles: []care.Role{care.CountyDoctor},
		Organisation: "c1", Department: "c1-03", Title: "231", Expertise: "Hypertension", Since: 2001})
	county.Seed(care.StaffDossier("d1"), "",
		&care.Dossier{Papers: []care.Paper{{Sort: care.Online, Organisation: "c1", From: "2020-01-01"}}})
	f.Settle()
	f.site.Cut()
	return who
}

type dictationTab struct {
	*testing.T
	tab    webtest.Tab
	origin string
}

// openDictation serves a channel to a signed-in browser whose microphone plays a recording.
func openDictation(t *testing.T, channel http.Handler, host *web.Host, who care.Actor, look string, width, height int) dictationTab {
	host.Handle("GET /test-signin", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if err := host.Sessions.Begin(w, web.Session{Actor: who, Name: "Anna", Idle: time.Hour, Most: time.Hour}); err != nil {
			t.Error(err)
		}
		http.SetCookie(w, &http.Cookie{Name: "xiangyi-look", Value: look})
		http.Redirect(w, r, dictationPages[0], http.StatusSeeOther)
	}))
	server := httptest.NewServer(channel)
	t.Cleanup(func() { host.Close(); server.Close() })
	wav, err := filepath.Abs("testdata/booking.wav")
	if err != nil {
		t.Fatal(err)
	}
	d := dictationTab{t, webtest.Browser(t, width, height, webtest.Hearing(wav)), server.URL}
	webtest.Open(t, d.tab, d.origin+"/test-signin")
	return d
}

// until waits for a script expression, in which $ is querySelector.
func (d dictationTab) until(condition string) {
	d.Helper()
	for start := time.Now(); !webtest.Eval[bool](d, d.tab, `(($) => !!(`+condition+`))((s) => document.querySelector(s))`); {
		if time.Since(start) > time.Minute {
			d.Fatalf("never true: %s\n%s", condition, webtest.Eval[string](d, d.tab, `document.body.innerText`))
		}
		time.Sleep(100 * time.Millisecond)
	}
}

func (d dictationTab) press(selector string) {
	d.Helper()
	d.until(fmt.Sprintf(`$(%q)?.checkVisibility() && !$(%[1]q).click()`, selector))
}

func (d dictationTab) speak(button, wantState string) {
	d.Helper()
	d.press(button)
	d.until(`!$('[data-state=opening]')`)
	time.Sleep(2500 * time.Millisecond) // the microphone plays in real time
	d.until(`!$('[value=stop]').click() && $('[data-state=` + wantState + `]')`)
}

func (d dictationTab) inspect(name string) {
	d.Helper()
	webtest.Clean(d, d.tab)
	webtest.Shot(d, d.tab, filepath.Join(d.ArtifactDir(), name+".png"))
}

func TestDictationOnAnOfflineKiosk(t *testing.T) {
	f := newSpeechFixture(t)
	d := openDictation(t, f.kiosk, f.kiosk.Host, f.seedConsultation(), "zh-CN+elder", 1080, 1920)
	for _, path := range dictationPages {
		webtest.Open(t, d.tab, d.origin+path)
		d.until(`$('textarea + [data-dictate]')`)
		if faults := webtest.Measure(t, d.tab, 1080.0/398).Against(webtest.Elder); len(faults) > 0 {
			t.Errorf("%s: %q", path, faults)
		}
	}
	d.until(`$('textarea').value = '不发烧'`)
	f.transcript.Store("")
	d.speak("[data-dictate]", "refused")
	f.transcript.Store("頭暈三天了")
	d.speak("[value=retry]", "confirm")
	d.until(`$('#dictation audio').ended && $('[data-result] .speech-avatar') && $('textarea').value === '不发烧'`)
	d.inspect("readback")
	d.press("[value=accept]")
	d.until(`!$('#dictation').open && $('textarea').value === '不发烧。头晕三天了'`)
	f.transcript.Store("我胸口痛")
	d.press(".settings summary")
	d.press("[data-talk]")
	d.until(`$('#heard [data-transcript]')?.textContent === '我胸口痛'`)
	d.inspect("command")
}

func TestDictationOnThePhone(t *testing.T) {
	f := newSpeechFixture(t)
	who, w := f.seedConsultation(), f.kiosk.Web
	phone, err := mobile.New(mobile.Config{
		Options: mobile.Options{Dictation: f.kiosk.Transcriber}, Secret: []byte("test"), Theme: screen.Xiangyi(),
		Fresh: func(*http.Request) screen.Freshness { return screen.Freshness{} },
		Web: web.Config{Engine: f.County().Engine, Store: f.County().Model, Roster: w.Roster, Wait: w.Wait,
			Now: w.Now, Rand: w.Rand, Log: w.Log},
	})
	if err != nil {
		t.Fatal(err)
	}
	if got := postRecording(phone, "/dictate", nil); got.Code != 403 || !strings.Contains(got.Body.String(), "请先登录") {
		t.Errorf("a visitor got %d: %s", got.Code, got.Body)
	}
	d := openDictation(t, phone, phone.Host, who, "en", 360, 740)
	f.transcript.Store("A <b>dry</b> cough.")
	d.until(`$('textarea').maxLength = 25`)
	d.speak("[data-dictate]", "confirm")
	d.until(`!/\p{sc=Han}/u.test($('#dictation').textContent)`)
	d.inspect("readback")
	d.press("[value=accept]")
	d.speak("[data-dictate]", "confirm")
	d.press("[value=accept]")
	d.press("[data-state=overflow] [value=cancel]")
	d.until(`$('textarea').value === 'A <b>dry</b> cough.' && document.documentElement.scrollWidth <= 360`)
	d.inspect("field")
	if got := f.language.Load(); got != "en" {
		t.Errorf("language %q", got)
	}
}

package desk_test

import (
	"encoding/base64"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/seal"
)

const clinic care.ID = "vd01.today"

// waiting puts two people into the queue of a doctor who signed in just now.
func (r *room) waiting() {
	r.Helper()
	now, b64 := time.Now(), base64.RawStdEncoding.EncodeToString
	key := seal.Stretch(password, []byte("salt of 16 bytes"), seal.Cost{Passes: 1, Memory: 64})
	hashed := "$argon2id$v=19$m=64,t=1,p=1$" + b64([]byte("salt of 16 bytes")) + "$" + b64(key[:])
	order := protocol.Order{Actor: care.Machine("setup"), Action: "test.plant", Purpose: care.ForOperations, Lane: protocol.Clinical}
	_, err := r.store.Do(r.Context(), order, func(tx protocol.Tx) error {
		session := appointment.Session{Doctor: "vd01", Department: "v01-03", Org: "v01", Date: now.In(care.Zone).Format(time.DateOnly), Half: "am", From: now.Add(-time.Hour), To: now.Add(time.Hour), Minutes: 10, State: appointment.SessionOpen}
		put := func(ref protocol.Ref, subject care.ID, record any) error {
			_, err := care.Write(tx, care.As[any](ref.Kind), protocol.Draft{Ref: ref, Subject: subject}, &record)
			return err
		}
		for ref, record := range map[protocol.Ref]any{
			care.StaffKind.Ref("vd01"):                        &care.StaffMember{Name: "石医生", Login: "vd01", Organisation: "v01", Roles: []care.Role{care.Doctor}},
			care.OrganisationKind.Ref("v01"):                  &care.Organisation{Name: "青石村卫生站", Site: "v01"},
			appointment.SessionKind.Ref(clinic):               &session,
			{Kind: identity.KindCredential, ID: "staff-vd01"}: &identity.Credential{Holder: "vd01", Staff: true, Hash: hashed, Set: now},
		} {
			if err := put(ref, "", record); err != nil {
				return err
			}
		}
		queue := appointment.Queue{}
		for i, name := range []string{"王样例", "张试用"} {
			id := care.ID([]string{"p1", "p2"}[i])
			if err := put(care.ResidentKind.Ref(id), id, &care.Person{Name: name, Sex: "2", Birth: "1950-03-07", Registered: now}); err != nil {
				return err
			}
			a := appointment.Appointment{Person: id, Number: "V01-00" + string(rune('1'+i)), State: appointment.CheckedIn, Session: clinic, Org: "v01", Department: "v01-03", Doctor: "vd01", Start: now, End: now.Add(time.Hour), Turn: i + 1, At: now, Changed: now}
			if err := put(appointment.AppointmentKind.Ref("a"+id), id, &a); err != nil {
				return err
			}
			queue.Places = append(queue.Places, appointment.Place{Appointment: "a" + id, Turn: i + 1, State: appointment.Waiting, Step: 1, At: now, Site: "v01"})
		}
		return put(protocol.Ref{Kind: appointment.KindQueue, ID: clinic}, "", &queue)
	})
	if err != nil {
		r.Fatal(err)
	}
}

// steps are what a person does on a page, each until the next page stands.
const steps = `const until = async (is) => { for (let i = 0; i < 400 && !is(); i++) await new Promise((f) => setTimeout(f, 25)); return !!is(); };
const type = (id, text) => { document.getElementById(id).value = text; };
`

// leads presses a button, and waits for the page that it leads to.
func leads(t *testing.T, tab webtest.Tab, script string) string {
	t.Helper()
	webtest.Follow(t, tab, steps+script)
	return webtest.Eval[string](t, tab, `document.body.innerText`)
}

// fits holds a page against what desks promise tired eyes and hands.
func fits(t *testing.T, tab webtest.Tab) {
	t.Helper()
	webtest.Clean(t, tab)
	for _, broken := range webtest.Measure(t, tab, 96/25.4).Against(webtest.Limits{TargetPx: 44, FontMM: 14 * 25.4 / 96}) {
		t.Error(broken)
	}
}

func picture(t *testing.T, tab webtest.Tab, name string) {
	if dir := os.Getenv("PICTURES"); dir != "" {
		webtest.Shot(t, tab, filepath.Join(dir, name+".png"))
	}
}

const password = "Stone-bridge-2030"

// sits has the doctor come in by password at a computer of their own.
func (r *room) sits() (tab webtest.Tab, at string) {
	r.Helper()
	r.waiting()
	server := httptest.NewServer(r.desk)
	r.Cleanup(func() { r.desk.Close(); server.Close() })
	tab = webtest.Browser(r.T, 1280, 900)
	webtest.Open(r.T, tab, server.URL+"/identity/signin")
	fits(r.T, tab)
	picture(r.T, tab, "signin")
	has(r.T, "home", leads(r.T, tab, `type('f-login', 'vd01'); type('f-password', '`+password+`'); `+enter), "今日预约")
	return tab, server.URL
}

const (
	enter = `document.querySelector('form[action="/identity/enter"] .button.primary').click()`
	set   = `document.querySelector('form[action="/do/identity.bind-computer"] .button.primary').click()`
)

func has(t *testing.T, where, text string, want ...string) {
	t.Helper()
	for _, w := range want {
		if !strings.Contains(text, w) {
			t.Fatalf("%s: no %q in %s", where, w, text)
		}
	}
}

func TestStaffSignInWithThePINOfTheComputer(t *testing.T) {
	r := open(t)
	tab, at := r.sits()
	webtest.Open(t, tab, at+"/identity/computer")
	has(t, "the computer", leads(t, tab, `type('f-one', '271828'); type('f-two', '271828'); `+set), "这台电脑已经设好")
	has(t, "in English", leads(t, tab, `document.querySelector('[name=lang]').click()`), "This computer is ready", "No birthday, telephone number")
	fits(t, tab)
	picture(t, tab, "computer-en")
	webtest.Open(t, tab, at+"/appointment/queue/"+string(clinic))
	fits(t, tab)
	picture(t, tab, "queue-en")
	leads(t, tab, `document.querySelector('[name=lang]').click()`)
	leads(t, tab, `document.querySelector('form[action="/leave"] button').click()`)
	webtest.Open(t, tab, at+"/identity/signin")
	with := func(pin string) string {
		return `type('f-login', 'vd01'); document.getElementById('f-login').dispatchEvent(new Event('input')); type('f-password', '` + password + `'); type('f-code', '` + pin + `'); ` + enter
	}
	has(t, "a wrong PIN", leads(t, tab, with("314159")), "本机口令有误")
	picture(t, tab, "signin-wrong")
	has(t, "the right one", leads(t, tab, with("271828")), "今日预约")
	err := r.store.View(t.Context(), func(rd protocol.Reader) error {
		a, _, err := care.Read(rd, identity.AttemptsKind, "staff-vd01.v01")
		if a.Signed.IsZero() {
			t.Error("nothing was signed")
		}
		return err
	})
	if err != nil {
		t.Error(err)
	}
}

func TestADoctorTakesEachPatientInWithThePINOfTheComputer(t *testing.T) {
	r := open(t)
	tab, at := r.sits()
	queue := at + "/appointment/queue/" + string(clinic)
	const call = `document.querySelector('form[action="/do/appointment.call"] button.primary').click()`

	webtest.Open(t, tab, queue)
	picture(t, tab, "queue-first")
	has(t, "nothing is set up", leads(t, tab, call), "先在这台电脑上设一个 6 位口令")
	picture(t, tab, "queue-refused")

	webtest.Open(t, tab, at+"/identity/computer?back=/appointment/queue/"+string(clinic))
	fits(t, tab)
	picture(t, tab, "computer")
	if said := webtest.Eval[string](t, tab, `(async () => {`+steps+`type('f-one', '123456'); type('f-two', '123456'); `+set+`; await until(() => document.querySelector('pin-new .error').innerText); return document.querySelector('pin-new .error').innerText; })()`); !strings.Contains(said, "不要用连号") {
		t.Errorf("a PIN that anybody guesses: %q", said)
	}
	has(t, "the computer", leads(t, tab, `type('f-one', '271828'); type('f-two', '271828'); type('f-name', '诊室'); `+set), "这台电脑已经设好", "就是这台", "诊室", "回到刚才的页面")
	fits(t, tab)
	picture(t, tab, "computer-set")

	webtest.Open(t, tab, queue)
	fits(t, tab)
	picture(t, tab, "queue")
	has(t, "a wrong PIN", leads(t, tab, `type('f-again.code', '314159'); `+call), "本机口令有误")
	picture(t, tab, "queue-wrong")
	has(t, "the right one", leads(t, tab, `type('f-again.code', '271828'); `+call), "王样例", "正在看")
	picture(t, tab, "queue-called")
	has(t, "a screen left open", leads(t, tab, call), "接诊前要核对是您本人")
	has(t, "the next patient", leads(t, tab, `type('f-again.code', '271828'); `+call), "张试用", "等候 0 人")
}

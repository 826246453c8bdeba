package visiting_test

import (
	"crypto/rand"
	"html"
	"log/slog"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/records/visit"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/codec/htmlform"
	"xiangyi/protocol/host/web"
)

// Every action of a doctor is replaced by one that writes a notice to the holder, whom its input does not name.
func TestOnlyListedActionsWriteAboutTheHolder(t *testing.T) {
	w := misregistered(t, func(*villages) {})
	probe := func(d *care.Deed, _ struct{}) error {
		return care.Notify(d, care.Notice{
			Person: w.person, About: care.ResidentKind.Ref(w.person), Reason: string(d.NewID()), Text: "请联系村医。",
		})
	}
	roster := slices.Clone(serviceregistry.Services())
	listed := slices.Concat(care.Contributions[care.DespiteContestedName](roster)...)
	var probed []protocol.ActionName
	for i := range roster {
		actions := slices.Clone(roster[i].Actions)
		for n, a := range actions {
			if a.Place != care.InCounty && slices.Contains(a.Roles, care.Doctor) {
				a.Assured = 0
				actions[n], probed = care.Do(a, probe), append(probed, a.Name)
			}
		}
		roster[i].Actions = actions
	}
	engine, err := care.NewEngine(w.host.Model, care.AtStation, nil, roster)
	w.must(err)
	for _, name := range probed {
		_, err := engine.Do(t.Context(), care.Request{Actor: hostDoctor, Name: name})
		no, refused := protocol.AsRefusal(err)
		if slices.Contains(listed, name) {
			if err != nil {
				t.Errorf("a listed action fails: %v", err)
			}
		} else if !refused || no.Code != care.CodeOtherName {
			t.Errorf("%s is not listed, and answers %v", name, err)
		}
	}
	for _, name := range listed {
		if !slices.Contains(probed, name) {
			t.Errorf("%s is listed, but no doctor runs it at a station", name)
		}
	}
}

func (w *villages) refusesName(name protocol.ActionName, fields string) {
	w.t.Helper()
	w.host.Refused(care.CodeOtherName, hostDoctor, name, w.formInput(name, fields))
}

func (w *villages) formInput(name protocol.ActionName, fields string) any {
	w.t.Helper()
	values, err := url.ParseQuery(fields)
	w.must(err)
	action, _ := w.host.Engine.Action(name)
	input, err := action.FromForm(values)
	w.must(err)
	return input
}

func (w *villages) registerAnew() care.ID {
	in := form{"name": typedName, "number": "990101195203090047", "chosen": w.consents(w.host)}
	return w.host.Do(hostDoctor, "identity.register", in).About.ID
}

func TestNoRelativeOrSignatureReachesTheHolder(t *testing.T) {
	var note care.ID
	w := misregistered(t, func(w *villages) { note = w.write(w.host, hostDoctor, "") })
	w.certify(w.host, hostDoctor)
	defer w.holderUntouched()()
	w.refusesName("identity.entrust", "person="+string(w.person)+"&number=99010119800309002X&relation=30&errands=booking&lasts=year&basis=spoken")

	page := caretest.Show[visit.Page](w.host, hostDoctor, "visit.review", form{"note": note})
	w.refusesName("signature.sign", signingFields(page))
}

func TestTheHolderIsRefundedButNotCharged(t *testing.T) {
	w := newVillages(t)
	w.County().Seed(care.OrganisationKind.Ref("v02"), "", &care.Organisation{
		Name: "白水村卫生站", Type: "village", Site: "v02", Visits: []care.VisitPrice{{Code: "fee"}},
	})
	w.County().Seed(billing.PriceRef("v02", "fee"), "", &billing.Price{Organisation: "v02", Code: "fee", Name: "一般诊疗费", Fen: 1000})
	w.sync()
	w.host.Cut()
	w.registerAs(w.host, hostDoctor, typedName)
	owed := w.write(w.host, hostDoctor, "")
	w.submit(w.host, hostDoctor, "prescription.checkout", "paid=account&note="+string(owed))
	w.host.Do(hostDoctor, "payment.tender", form{"order": "bill." + owed, "shown": 1000, "paid": "cash", "amount": "1"})
	w.Advance(day)
	unbilled := w.write(w.host, hostDoctor, "")
	w.host.Restore()
	w.sync()

	w.refusesName("prescription.checkout", "paid=cash&note="+string(unbilled))
	w.host.Refused(care.CodeOtherName, hostDoctor, "payment.tender", form{"order": "bill." + owed, "shown": 900, "paid": "cash"})

	var bill billing.Bill
	w.host.Look(func(r protocol.Reader) (err error) {
		bill, _, err = care.Read(r, billing.BillKind, owed)
		return err
	})
	w.host.Do(hostDoctor, "prescription.return-sale", form{"sale": bill.Sales[0], "packs": []string{"1"}, "why": "登记错了"})
}

func TestNothingIsBookedForTheHolder(t *testing.T) {
	w := misregistered(t, func(*villages) {})
	county := w.County()
	for _, q := range appointment.Initial() {
		if q.Name == "appointment.publish-form" || q.Name == "appointment.set-department" {
			county.Run(q)
		}
	}
	county.Seed(care.StaffKind.Ref("d05"), "", &care.StaffMember{Name: "李医生", Roles: []care.Role{care.CountyDoctor}})
	session := county.Do(caretest.Staff("s02", care.Scheduler), "appointment.open", appointment.OpenInput{
		Doctor: "d05", Department: "c2-02", Date: w.Now().AddDate(0, 0, 3).Format(time.DateOnly),
		From: "08:30", To: "09:10", Minutes: 10, Places: 1, Fee: "10",
	}).About.ID
	w.sync()
	w.refusesName("appointment.request", "person="+string(w.person)+"&session="+string(session))
}

func TestAVisitMovesFromTheHolderButNotToThem(t *testing.T) {
	var note care.ID
	w := misregistered(t, func(w *villages) {
		note = w.write(w.host, hostDoctor, "")
		w.host.Do(hostDoctor, "visit.call", form{"person": w.person})
	})
	w.shows(w.host, hostDoctor, "visit.review", form{"note": note})
	patient := w.registerAnew()
	w.host.Do(hostDoctor, "visit.call", form{"person": patient})
	moved := w.submit(w.host, hostDoctor, "correction.withdraw", "kind=visit-note&id="+string(note)+"&to="+string(patient))
	w.refusesName("correction.withdraw", "kind=visit-note&id="+string(moved)+"&to="+string(w.person))

	reading := w.submit(w.host, hostDoctor, "exam.enter", "systolic=128&diastolic=80&technique=own-device&person="+string(patient))
	w.host.Refused(care.CodeOtherName, hostDoctor, "exam.move", form{"observation": reading, "person": w.person, "reason": "看错了人"})
}

func TestTheRegisteringStationIsToldAtTheSync(t *testing.T) {
	w := misregistered(t, func(*villages) {})
	tasks := w.tasks(w.host, care.Doctor, "wrong-number")
	if len(tasks) != 1 || tasks[0].Value.Site != "v02" {
		t.Fatalf("the tasks are %+v", tasks)
	}
	desk := w.desk()
	if page := desk("/", nil); !strings.Contains(page, typedName) {
		t.Errorf("the home page lacks the typed name: %s", page)
	}
	w.host.Do(hostDoctor, "today.close", form{"task": tasks[0].Ref.ID})

	w = newVillages(t)
	w.host.Cut()
	w.register(w.host, hostDoctor)
	w.host.Restore()
	w.sync()
	if tasks := w.tasks(w.host, care.Doctor, "wrong-number"); len(tasks) > 0 {
		t.Errorf("an ordinary visitor opens %+v", tasks)
	}
}

// desk returns a function that gets a page at the host station's desk, or posts a form, and returns the answer.
func (w *villages) desk() func(path string, posted url.Values) string {
	services := serviceregistry.Services()
	look, err := web.LoadLook(serviceregistry.Screens(services), []screen.Theme{screen.Page{}.Skin()}, []screen.Metric{{}})
	w.must(err)
	sessions := &web.Sessions{Cookie: "desk", Rand: rand.Reader, Now: w.Now}
	host, err := web.New(web.Config{
		Channel: care.Desk, Engine: w.host.Engine, Store: w.host.Model, Roster: services, DraftDir: w.t.TempDir(),
		Sessions: sessions, Screens: look.Screens, Words: look.Words, Static: look.Static, Wait: time.Minute,
		Now: w.Now, Rand: rand.Reader, Log: slog.Default(), Frame: func(*http.Request, web.Session, *screen.Chrome) {},
	})
	w.must(err)
	w.t.Cleanup(func() { host.Close() })
	signedIn := httptest.NewRecorder()
	w.must(sessions.Begin(signedIn, web.Session{Actor: hostDoctor, Idle: time.Hour, Most: time.Hour}))
	return func(path string, posted url.Values) string {
		r := httptest.NewRequest(http.MethodGet, path, nil)
		if posted != nil {
			r = httptest.NewRequest(http.MethodPost, path, strings.NewReader(posted.Encode()))
			r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		}
		r.AddCookie(signedIn.Result().Cookies()[0])
		answer := httptest.NewRecorder()
		if host.ServeHTTP(answer, r); answer.Code == http.StatusSeeOther {
			r = httptest.NewRequest(http.MethodGet, answer.Header().Get("Location"), nil)
			r.AddCookie(signedIn.Result().Cookies()[0])
			answer = httptest.NewRecorder()
			host.ServeHTTP(answer, r)
		}
		return answer.Body.String()
	}
}

func (w *villages) noteForm(page string) (action string, fields url.Values) {
	w.t.Helper()
	for _, f := range htmlform.Parse([]byte(page)).Forms {
		if strings.HasPrefix(f.Action, "/do/record.write") {
			fields = f.Fixed()
			maps.Copy(fields, f.Values())
			return f.Action, fields
		}
	}
	w.t.Fatalf("no note form in %s", page)
	return "", nil
}

func TestANoteTypedBeforeTheSyncStaysReadableAndIsNotRestoredForTheHolder(t *testing.T) {
	const complaint = "头痛欲裂"
	var desk func(string, url.Values) string
	var action string
	var typed url.Values
	w := misregistered(t, func(w *villages) {
		desk = w.desk()
		action, typed = w.noteForm(desk("/visit/new/"+string(w.person), nil))
	})
	says := func(page string, phrases ...string) {
		t.Helper()
		for _, phrase := range phrases {
			if !strings.Contains(page, phrase) {
				t.Errorf("want %q in %s", phrase, page)
			}
		}
	}
	fields, err := url.ParseQuery(chartEntries["record.write"] + "&past=无&vitals.systolic=210&vitals.diastolic=125")
	w.must(err)
	maps.Copy(typed, fields)
	typed.Set("complaint", complaint)
	says(desk(action, typed), typedName, card.Name, `href="/identity/register"`, complaint, "210", "125")

	link := regexp.MustCompile(`href="([^"]*_draft=[^"]*)"`).FindStringSubmatch(desk("/", nil))
	if link == nil {
		t.Fatal("the home page lists no draft")
	}
	draft := html.UnescapeString(link[1])
	says(desk(draft, nil), "重新登记", complaint)

	w.host.Do(care.Machine("card-reader"), "identity.card", card)
	_, holders := w.noteForm(desk(draft, nil))
	if holders.Get("complaint") != "" || holders.Get("vitals.systolic") != "" {
		t.Errorf("the holder's form holds %v", holders)
	}
	holders.Set("complaint", "咳嗽")
	desk(screen.DraftPath, holders)
	page := desk(draft, nil)
	says(page, "是为"+typedName+"写的", complaint)
	if _, holders = w.noteForm(page); holders.Get("complaint") != "咳嗽" {
		t.Errorf("the holder's own draft is not restored: %v", holders)
	}
}

func TestACriticalReadingInARefusedNoteRingsOnce(t *testing.T) {
	const critical = "&vitals.systolic=210&vitals.diastolic=125"
	for name, c := range map[string]struct {
		fields string
		rings  bool
	}{
		"a complete note":      {"past=无" + critical, true},
		"an incomplete note":   {"complaint=" + critical, true},
		"an unreadable value":  {"past=无&vitals.pulse=快" + critical, true},
		"an impossible value":  {"past=无&vitals.temperature=370" + critical, true},
		"an ordinary pressure": {"past=无&vitals.systolic=128&vitals.diastolic=80", false},
	} {
		t.Run(name, func(t *testing.T) {
			var desk func(string, url.Values) string
			var action string
			var typed url.Values
			w := misregistered(t, func(w *villages) {
				desk = w.desk()
				action, typed = w.noteForm(desk("/visit/new/"+string(w.person), nil))
			})
			defer w.holderUntouched()()
			for _, query := range []string{chartEntries["record.write"], c.fields} {
				fields, err := url.ParseQuery(query)
				w.must(err)
				maps.Copy(typed, fields)
			}
			for range 2 {
				if page := desk(action, typed); !strings.Contains(page, "重新登记") {
					t.Fatalf("the note is not refused: %s", page)
				}
			}
			if w.ringing(vitalsigns.TaskAssign) != c.rings {
				t.Fatalf("the alarm rings: %t", !c.rings)
			}
			if !c.rings {
				w.shows(w.host, hostDoctor, "exam.unassigned", form{}, "!128")
				return
			}
			w.shows(w.host, hostDoctor, "exam.assigning", form{"reading": w.heldReading().ID}, typedName, "210", "!"+card.Name)
		})
	}
}

func TestTheDaysListsShowTheNameThatWasTyped(t *testing.T) {
	banner := regexp.MustCompile(`<div class="patient-bar">.*`) // it says whose chart is open
	for name, arrive := range map[string]func(w *villages){
		"seen":    func(w *villages) { w.write(w.host, hostDoctor, "") },
		"waiting": func(w *villages) { w.host.Do(hostDoctor, "visit.check-in", form{"person": w.person}) },
	} {
		t.Run(name, func(t *testing.T) {
			w := misregistered(t, arrive)
			w.host.Do(hostDoctor, "today.close", form{"task": w.tasks(w.host, care.Doctor, "wrong-number")[0].Ref.ID})
			desk := w.desk()
			other := map[string]string{"seen": "/visit/register", "waiting": "/visit/ticket/" + string(w.person)}[name]
			for _, path := range []string{"/", other} {
				page := banner.ReplaceAllString(desk(path, nil), "")
				if !strings.Contains(page, typedName) || strings.Contains(page, card.Name) {
					t.Errorf("%s shows %s", path, page)
				}
			}
		})
	}
}

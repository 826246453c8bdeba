package visiting_test

import (
	"crypto/rand"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/door"
	"xiangyi/protocol/host/web"
)

const typedName = "麦样例"

// misregistered has the host station register another patient under the resident's number. before runs until the sync.
func misregistered(t *testing.T, before func(w *villages)) *villages {
	w := newVillages(t)
	w.host.Cut()
	w.registerAs(w.host, hostDoctor, typedName)
	before(w)
	w.host.Restore()
	w.sync()
	return w
}

var chartEntries = map[protocol.ActionName]string{
	"record.write":         "complaint=头晕&illness=两天&allergies=磺胺&findings=神清&plan=休息&diagnosis=原发性高血压",
	"record.state-allergy": "allergen=磺胺",
	"report.transcribe":    "potassium.value=6.9&potassium.unit=mmol/L",
	"taking.note":          "name=华法林&dose=2.5&unit=mg&often=qd",
	"followup.enrol":       "condition=hypertension",
}

// enter gives the code of the refusal, if any.
func (w *villages) enter(name protocol.ActionName, fields string) protocol.Code {
	w.t.Helper()
	values, err := url.ParseQuery(fields + "&person=" + string(w.person))
	w.must(err)
	if name == "report.transcribe" {
		values.Set("day", w.Now().In(care.Zone).Format("2006-01-02"))
	}
	action, _ := w.host.Engine.Action(name)
	input, err := action.FromForm(values)
	w.must(err)
	_, err = w.host.Try(hostDoctor, name, input)
	if no, refused := protocol.AsRefusal(err); refused {
		return no.Code
	}
	w.must(err)
	return ""
}

func TestAPatientRegisteredUnderAStrangersNumberStaysOutOfHerChart(t *testing.T) {
	w := misregistered(t, func(*villages) {})
	for name, fields := range chartEntries {
		if code := w.enter(name, fields); code != "other-name" {
			t.Errorf("%s answers %q", name, code)
		}
	}
	refusal := w.host.Refused("other-name", hostDoctor, "record.state-allergy", form{"person": w.person, "allergen": "磺胺"})
	if len(refusal.Args) != 2 || refusal.Args[0] != typedName || refusal.Args[1] != card.Name {
		t.Errorf("the refusal names %v", refusal.Args)
	}
	w.host.ShowRefused("other-name", hostDoctor, "visit.new", form{"person": w.person})
	w.write(w.home, ownDoctor, "")

	w.host.Do(hostDoctor, "identity.lookup", form{"number": card.Number, "why": "复诊", "agreed": true})
	w.sync()
	for name, fields := range chartEntries {
		if code := w.enter(name, fields); code != "" {
			t.Errorf("after a lookup, %s answers %q", name, code)
		}
	}
}

func TestAStrangersNumberStopsNoAlarmWithdrawalOrEmergency(t *testing.T) {
	var note care.ID
	w := misregistered(t, func(w *villages) { note = w.write(w.host, hostDoctor, "") })
	w.submit(w.host, hostDoctor, "correction.withdraw", "kind=visit-note&reason=duplicate&id="+string(note))
	if code := w.enter("exam.enter", "systolic=230&diastolic=130&technique=own-device"); code != "" {
		t.Errorf("a critical reading is refused with %q", code)
	}
	w.shows(w.host, hostDoctor, "identity.emergency-form", form{"person": w.person}, "姓名与证件号不符")
	w.host.Do(hostDoctor, "identity.break-glass", form{"person": w.person, "why": "unconscious", "words": "昏迷，无家属"})
	if code := w.enter("record.write", chartEntries["record.write"]); code != "" {
		t.Errorf("in an emergency, a note is refused with %q", code)
	}
}

// holderUntouched returns a check that the holder has got no health record, alarm, task or notice since.
func (w *villages) holderUntouched() func() {
	written := func() (refs []protocol.Ref) {
		kinds := []protocol.Kind{care.KindAlarm, care.KindTask, care.KindNotice}
		for _, k := range care.Kinds(serviceregistry.Services()) {
			if care.HealthRecord(k) {
				kinds = append(kinds, k.Kind)
			}
		}
		w.County().Look(func(r protocol.Reader) error {
			heads, err := r.AllAbout(w.person)
			for _, h := range heads {
				if slices.Contains(kinds, h.Ref.Kind) {
					refs = append(refs, h.Ref)
				}
			}
			return err
		})
		return refs
	}
	before := written()
	return func() {
		w.t.Helper()
		w.sync()
		for _, ref := range written() {
			if !slices.Contains(before, ref) {
				w.t.Errorf("the holder's chart got a record of kind %s", ref.Kind)
			}
		}
	}
}

func (w *villages) ringing(reason string) bool {
	rings := func(t care.Found[care.Task]) bool {
		return t.Value.Now && t.Value.Site == "v02" && t.Value.Person == ""
	}
	return slices.ContainsFunc(w.tasks(w.host, care.Doctor, reason), rings)
}

func (w *villages) heldReading() vitalsigns.HeldRow {
	w.t.Helper()
	rows := caretest.Show[vitalsigns.HeldList](w.host, hostDoctor, "exam.unassigned", form{}).Rows
	if len(rows) != 1 {
		w.t.Fatalf("%d readings are held", len(rows))
	}
	return rows[0]
}

func (w *villages) vouched() care.Actor {
	return care.Actor{ID: w.person, Role: care.Resident, Method: care.ByDoctor, Assurance: 1, Terminal: "kiosk"}
}

func (w *villages) sendPressure(systolic protocol.Decimal) {
	w.host.Do(care.Machine("intake"), vitalsigns.Record, vitalsigns.Message{
		Device: "cuff", Terminal: "kiosk", Live: true,
		Readings: []vitalsigns.Reading{{Code: "8480-6", Value: systolic, Unit: "mm[Hg]"}, {Code: "8462-4", Value: "80", Unit: "mm[Hg]"}},
	})
}

func TestReadingsUnderAStrangersNumberAreHeld(t *testing.T) {
	type way struct {
		before  func(w *villages)
		measure func(w *villages, systolic protocol.Decimal)
	}
	turn := func(w *villages) vitalsigns.Start {
		return vitalsigns.Start{Person: w.person, What: observation.Pressure, Terminal: "kiosk"}
	}
	typed := func(who care.Actor) func(*villages, protocol.Decimal) {
		return func(w *villages, systolic protocol.Decimal) {
			w.submit(w.host, who, "exam.enter",
				"diastolic=80&technique=own-device&pregnancy=no&person="+string(w.person)+"&systolic="+string(systolic))
		}
	}
	ways := map[string]way{
		"typed": {func(*villages) {}, typed(hostDoctor)},
		"typed in an emergency": {func(w *villages) {
			w.host.Do(hostDoctor, "identity.break-glass", form{"person": w.person, "why": "unconscious", "words": "昏迷，无家属"})
		}, typed(hostDoctor)},
		"turn started at the kiosk": {
			func(w *villages) { w.host.Do(w.vouched(), "exam.start", turn(w)) },
			(*villages).sendPressure,
		},
		"turn ended with the kiosk's session": {
			func(w *villages) { w.host.Do(w.vouched(), "exam.start", turn(w)) },
			func(w *villages, systolic protocol.Decimal) {
				w.host.Do(hostDoctor, "exam.stop", vitalsigns.Stop{Terminal: "kiosk"})
				w.Advance(time.Minute)
				w.sendPressure(systolic)
			},
		},
		"turn started by staff": {func(*villages) {}, func(w *villages, systolic protocol.Decimal) {
			w.host.Do(hostDoctor, "exam.start", turn(w))
			w.sendPressure(systolic)
		}},
	}
	for name, way := range ways {
		for systolic, critical := range map[protocol.Decimal]bool{"128": false, "230": true} {
			t.Run(name+" "+string(systolic), func(t *testing.T) {
				w := misregistered(t, way.before)
				defer w.holderUntouched()()
				way.measure(w, systolic)
				if w.ringing(vitalsigns.TaskAssign) != critical {
					t.Errorf("the alarm rings: %t", !critical)
				}
				held := w.heldReading()
				w.shows(w.host, hostDoctor, "exam.assigning", form{"reading": held.ID}, typedName, "!"+card.Name, "姓名与证件号不符")
			})
		}
	}
}

func TestAHeldReadingIsAssignedOnceThePatientIsIdentified(t *testing.T) {
	for name, identify := range map[string]func(w *villages) care.ID{
		"registered anew": func(w *villages) care.ID {
			in := form{"name": typedName, "number": "990101195203090047", "chosen": w.consents(w.host)}
			return w.host.Do(hostDoctor, "identity.register", in).About.ID
		},
		"the holder's card": func(w *villages) care.ID {
			w.host.Do(care.Machine("card-reader"), "identity.card", card)
			return w.person
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := misregistered(t, func(*villages) {})
			w.shows(w.host, hostDoctor, "exam.entering", form{"person": w.person}, typedName)
			w.enter("exam.enter", "systolic=230&diastolic=130&technique=own-device")
			held := w.heldReading().ID
			saved := caretest.Show[vitalsigns.ReadingPage](w.host, hostDoctor, "exam.reading", form{"observation": held})
			if saved.RedirectPath() != w.heldReading().Href {
				t.Errorf("the saved form leads to %q", saved.RedirectPath())
			}
			w.host.Refused("other-name", hostDoctor, "exam.assign", form{"reading": held, "person": w.person})

			person := identify(w)
			w.sync()
			w.host.Do(hostDoctor, "exam.assign", form{"reading": held, "person": person})
			alarms := w.tasks(w.host, care.Doctor, vitalsigns.TaskAlarm)
			if len(alarms) != 1 || alarms[0].Value.Person != person || w.ringing(vitalsigns.TaskAssign) {
				t.Errorf("the patient's alarms are %+v", alarms)
			}
		})
	}
}

// kiosk returns a function that posts a form in a session at the host station's kiosk, and returns the page.
func (w *villages) kiosk(who care.Actor) func(path, fields string) string {
	services := serviceregistry.Services()
	look, err := web.LoadLook(serviceregistry.Screens(services), []screen.Theme{screen.Page{}.Skin()}, []screen.Metric{{}})
	w.must(err)
	sessions := &web.Sessions{Cookie: "kiosk", Rand: rand.Reader, Now: w.Now}
	host, err := web.New(web.Config{
		Channel: care.Kiosk, Terminal: "kiosk", Engine: w.host.Engine, Store: w.host.Model, Roster: services,
		Sessions: sessions, Screens: look.Screens, Words: look.Words, Static: look.Static, SignIn: "/identity/signin",
		Now: w.Now, Rand: rand.Reader, Log: slog.Default(), Frame: func(*http.Request, web.Session, *screen.Chrome) {},
	})
	w.must(err)
	w.t.Cleanup(func() { host.Close() })
	(&door.Door{Host: host}).Mount()
	signedIn := httptest.NewRecorder()
	w.must(sessions.Begin(signedIn, web.Session{Actor: who, Idle: time.Hour, Most: time.Hour}))
	return func(path, fields string) string {
		values, err := url.ParseQuery(fields)
		w.must(err)
		r := httptest.NewRequest(http.MethodPost, path, strings.NewReader(values.Encode()))
		r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		for _, c := range signedIn.Result().Cookies() {
			r.AddCookie(c)
		}
		answer := httptest.NewRecorder()
		host.ServeHTTP(answer, r)
		return answer.Body.String()
	}
}

func TestAKioskSessionUnderAStrangersNumberEnds(t *testing.T) {
	w := misregistered(t, func(*villages) {})
	defer w.holderUntouched()()
	relative := care.Actor{ID: "v02.1", For: w.person, Role: care.Resident, Method: care.ByDoctor, Assurance: 2}
	patient := w.vouched()
	patient.Assurance = 2
	for _, who := range []care.Actor{patient, relative} {
		for _, s := range serviceregistry.Services() {
			for _, a := range s.Actions {
				if slices.Contains(a.Roles, care.Resident) && a.Place != care.InCounty && a.Assured <= who.Assurance {
					w.host.Refused("signed-out", who, a.Name, form{})
				}
			}
			for _, v := range s.Views {
				if slices.Contains(v.Roles, care.Resident) && v.Place != care.InCounty && v.Assured <= who.Assurance {
					w.host.ShowRefused("signed-out", who, v.Name, form{})
				}
			}
		}
	}
	page := w.kiosk(patient)("/do/triage.describe", "text=脚有点痒")
	if !strings.Contains(page, "请带上身份证找村医") || strings.Contains(page, "岑") {
		t.Errorf("the kiosk says %s", page)
	}
	w.host.Refused("other-name", hostDoctor, "identity.vouch", identity.Vouching{Person: w.person, Terminal: "kiosk"})

	w.host.Do(care.Machine("card-reader"), "identity.card", card)
	w.host.Do(hostDoctor, "identity.vouch", identity.Vouching{Person: w.person, Terminal: "kiosk"})
	w.shows(w.host, patient, "exam.mine", form{})
}

func TestACallForHelpUnderAStrangersNumberRingsAnonymously(t *testing.T) {
	const danger = "kiosk-danger"
	for _, c := range []struct{ name, path, fields, rings, says string }{
		{"complaint", "/do/triage.describe", "text=突然嘴歪，说话不清，半边身子不能动", danger, "120"},
		{"doubtful complaint", "/do/triage.describe", "text=一条小腿发硬发胀，粗了一圈，脚还麻", danger, "120"},
		{"question", "/do/advice.ask", "text=吐了很多血", danger, "120"},
		{"unstored question", screen.SeekPath, "_health=1&q=喝了农药&answers=signs=yes now=yes", danger, ""},
		{"danger answer", "/do/triage.confirm", "id=v02.1&question=signs&value=yes", danger, "120"},
		{"chest pain button", "/do/exam.report-chest-pain", "observation=v02.1", danger, "120"},
		{"call button", screen.CallPath, "", care.CallReason, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := misregistered(t, func(*villages) {})
			defer w.holderUntouched()()
			page := w.kiosk(w.vouched())(c.path, c.fields)
			if !w.ringing(c.rings) {
				t.Error("nothing rings")
			}
			if !strings.Contains(page, c.says) || strings.Contains(page, "岑") {
				t.Errorf("the kiosk says %s", page)
			}
		})
	}
}

// The county knows nothing of the other name, so it must not let the station's doctor write either.
func TestAStrangersChartIsClosedInThePortalAndOnHomeVisits(t *testing.T) {
	w := misregistered(t, func(*villages) {})
	defer w.holderUntouched()()
	w.shows(w.County(), hostDoctor, "homevisit.pick", form{"chosen": []care.ID{w.person}, "changed": true}, "!"+string(w.person))
	entry := vitalsigns.Entry{Person: w.person, Systolic: "230", Diastolic: "130", Technique: "own-device"}
	if _, err := w.County().Try(hostDoctor, "exam.enter", entry); !care.IsRefusal(err) {
		t.Errorf("the portal answers %v", err)
	}
}

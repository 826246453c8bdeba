package consult_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

// fontSizes lists the sizes of the visible elements of main that match a selector.
func fontSizes(b *pagetest.Browser, selector string) []float64 {
	return webtest.Eval[[]float64](b.T, b.Tab, fmt.Sprintf(`[...document.querySelectorAll('main :is(%s)')]
		.filter((e) => e.checkVisibility()).map((e) => parseFloat(getComputedStyle(e).fontSize))`, selector))
}

func TestKioskHasOneTypeScale(t *testing.T) {
	browser, r := webtest.Browser(t, 800, 600), newRegular(t)
	paths := []string{
		"/", "/?group=more", "/triage/todo", "/identity/me", "/identity/calling", "/appointment", "/triage/describe",
		"/medicine/leaflet/amlodipine", "/prescription/read/" + string(r.rx), "/appointment/emergency/RF02",
	}
	const medical = ".todo-advice, .instruction, .next li, .summary dd:not(.change), :is(.card, .notice) :is(p, li):not([class])"
	for name, d := range map[string]pagetest.Display{
		"standard": pagetest.On(care.Kiosk, screen.Chinese),
		"elder":    pagetest.ElderKiosk(),
		"wide":     pagetest.WideElderKiosk(),
	} {
		t.Run(name, func(t *testing.T) {
			d.Equipped = true
			b, scale := r.sites().Serve(t, browser, d, patient), map[string]float64{}
			for i, path := range paths {
				b.Open(path)
				b.Check(fmt.Sprint("scale", i), "", "")
				for _, role := range []string{"h1", "h2", medical, ".hint"} {
					for _, size := range fontSizes(b, role) {
						if scale[role] = cmp.Or(scale[role], size); size != scale[role] {
							t.Errorf("%s: %s has %.1f px, and elsewhere %.1f", path, role, size, scale[role])
						}
					}
				}
				if offered := b.Has(".handover [name=seed]"); offered != b.Has("main :is(textarea, [type=text], [type=search], .methods)") {
					t.Errorf("%s offers the phone: %t", path, offered)
				}
			}
			// A wide panel in elder mode has no room for text above the mode's minimum.
			aboveHints := scale[medical] > scale[".hint"] || name == "wide" && scale[medical] == scale[".hint"]
			if !aboveHints || scale["h2"] <= scale[medical] || scale["h1"] <= scale["h2"] {
				t.Errorf("the scale is out of order: %v", scale)
			}
		})
	}
}

func TestPrivacyNoticeAppearsOnceASitting(t *testing.T) {
	r := newRegular(t)
	b := r.sites().Serve(t, webtest.Browser(t, 800, 600), pagetest.ElderKiosk(), patient)
	for range 2 {
		b.Open("/triage/describe")
		b.Await(`sessionStorage['xiangyi-privacy-notice'] === document.querySelector('#stream').dataset.viewer`)
		b.Check("first", "加密保存", "")
		if b.Open("/triage/describe"); strings.Contains(b.Text(), "加密保存") {
			t.Error("the notice is repeated")
		}
		r.Advance(time.Minute)
		b.Open("/test-sign-in")
	}
}

func TestToDosShowTheDoctorsInstructionUnlessItIsProtected(t *testing.T) {
	services := serviceregistry.Services()
	services[0].Contributes = append(slices.Clone(services[0].Contributes), care.ToDoList(func(protocol.Reader, care.ID) ([]care.ToDo, error) {
		return []care.ToDo{
			{Label: "按时去做检查", Icon: "flask-conical", Path: "/order", Subject: "空腹血糖", Instruction: "抽血那天早上先别吃二甲双胍"},
			{Label: "按时去做检查", Icon: "flask-conical", Path: "/checkup", Instruction: "艾滋病的药照常吃"},
		}, nil
	}))
	w := caretest.New(t, services...)
	sites := pagetest.Sites{Services: services, Station: w.Station("v01"), County: w.County(), Now: w.Now}
	who := sites.Station.Register("p1", care.Person{Name: "王样例", Birth: "1950-03-07"}, care.ConsentBasic, care.ConsentHealth)
	b := sites.Serve(t, webtest.Browser(t, 800, 600), pagetest.ElderKiosk(), who)
	for name, path := range map[string]string{"home": "/", "todo": "/triage/todo"} {
		b.Open(path)
		b.Check(name, "医生交代：抽血那天早上先别吃二甲双胍", "")
		b.Fits(name)
		if text := b.Text(); strings.Contains(text, "艾滋") || !strings.Contains(text, "医生有交代") {
			t.Errorf("%s: %s", path, text)
		}
	}
}

func TestAStationsHoursAndQueueReachItsResidents(t *testing.T) {
	r, operator := newRegular(t), care.Actor{ID: "op1", Role: care.Operator, Assurance: 2}
	const action, hours = "catalogue.organisation", "每天 8:00–17:30"
	station := func(hours, queue string) map[string]string {
		return map[string]string{"id": "v01", "name": "青石村卫生站", "type": "village", "hours": hours, "queue": queue}
	}
	r.county.Refused("hours-long", operator, action, station(strings.Repeat("早", 61), ""))
	r.county.Refused("queue-unknown", operator, action, station("", "yes"))
	b := r.sites().Serve(t, webtest.Browser(t, 800, 600), pagetest.On(care.Phone, screen.Chinese), patient)
	for _, step := range []struct {
		hours, queue string
		set          bool
	}{{"", "", false}, {hours, care.QueueAlways, true}, {"", "", true}, {"-", "team", false}} {
		r.county.Do(operator, action, station(step.hours, step.queue))
		r.Settle()
		b.Open("/identity/calling")
		b.Check(fmt.Sprint("contact-", step.set), "想请村医上门", "")
		numbers := caretest.Show[bool](r.station, patient, "visit.queue-open", nil)
		if numbers != step.set || strings.Contains(b.Text(), hours) != step.set {
			t.Errorf("after %+v: queue %t, page %s", step, numbers, b.Text())
		}
	}
}

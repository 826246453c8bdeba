package episode

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/cmd/internal/democlock"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/county/countytest"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/cmd/sandbox/scripted"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/host/web/webtest"
)

var (
	aspirin   = drug{name: "阿司匹林肠溶片", dose: "100", often: "qd", route: "1", days: 7}
	ibuprofen = drug{name: "布洛芬缓释胶囊", dose: "0.3", often: "bid", route: "1", days: 3}
)

// outageWeek drives one node and its first station through their pages.
type outageWeek struct {
	*day
	t      *testing.T
	people []string
	sheets map[int]string // each patient's latest prescription
	seen   int
}

// TestWeekOfOutageListsItsFiveCrossings plants them in patients 0 to 4. SHOTS names a folder for a screenshot.
func TestWeekOfOutageListsItsFiveCrossings(t *testing.T) {
	tab := webtest.Browser(t, 1366, 1500) // it skips in short mode
	c := countytest.Launch(t, county.Options{Nodes: 1})
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Minute)
	defer cancel()
	w := &outageWeek{day: newDay(ctx, c), t: t, sheets: map[int]string{}}
	defer w.Close()
	if err := scripted.Try(func() { w.play(t, tab) }); err != nil {
		t.Fatal(err)
	}
}

func (w *outageWeek) play(t *testing.T, tab webtest.Tab) {
	w.receive()
	for range 40 {
		w.people = append(w.people, w.newPatient())
		w.visits = append(w.visits, playedVisit{}) // their count picks the next name
	}
	w.offline = true // medicines are dispensed before any review
	w.note(villageDoctor, 0, aspirin.name, "100")
	w.Cut()
	infusion := []drug{penicillin, saline}
	infusion[0].days, infusion[1].days = 3, 3
	w.treat(4, "急性扁桃体炎", infusion...)
	w.Restore()

	w.Cut()
	w.seen = 0
	planted := map[int]func(){
		0: func() {
			w.stop(4, penicillin.name, "全身皮疹")
			w.As(villageDoctor).Do("/prescription/treatment/"+w.sheets[4], "prescription.administer", fields{"outcome": "given"})
		},
		1: func() { // the course is over before the outage is
			w.countyVisit(1, "布洛芬过敏（喉头水肿）")
			w.treat(1, "腰痛", ibuprofen)
		},
		2: func() {
			w.stop(0, aspirin.name, "黑便")
			w.treat(0, "冠心病", aspirin)
		},
		4: func() {
			w.note(internist, 3, "苯磺酸氨氯地平片", "2.5")
			w.note(villageDoctor, 3, "苯磺酸氨氯地平片", "10")
		},
		6: func() {
			w.note(internist, 2, "华法林", "3")
			w.treat(2, "腰痛", ibuprofen)
		},
	}
	routine := 0
	for day := range 7 {
		if plant := planted[day]; plant != nil {
			plant()
		}
		w.countyVisit(5+day, "磺胺过敏")
		w.note(internist, 12+day, "阿托伐他汀钙片", "20")
		w.note(internist, 19+day, "苯磺酸氨氯地平片", "5")
		w.note(villageDoctor, 19+day, "苯磺酸氨氯地平片", "5")
		for ; w.seen < (day+1)*100/7; routine++ {
			round := routine / 35
			m := dayDrugs[round]
			m.days = 3
			w.treat(5+routine%35, []string{"头痛", "急性支气管炎", "慢性胃炎"}[round], m)
		}
		w.moveClocks(day + 1)
	}
	w.Restore()
	reasons := []string{"黑便", "喉头水肿", "华法林", "半片", "全身皮疹"}
	w.As(villageDoctor).Sees("/conflict", reasons...)
	w.Converge()

	desk := "http://" + string(w.County.Plan.Stations[0].Desk)
	webtest.Open(t, tab, desk+screen.AssetPrefix+screen.AssetName("call.css"))
	for _, cookie := range w.As(villageDoctor).Browser.Cookies() {
		webtest.Eval[string](t, tab, `document.cookie = '`+cookie.String()+`; path=/'`)
	}
	webtest.Open(t, tab, desk)
	webtest.Follow(t, tab, `document.querySelector('main a[href="/conflict"]').click()`)
	webtest.Clean(t, tab)
	if dir := os.Getenv("SHOTS"); dir != "" {
		webtest.Shot(t, tab, filepath.Join(dir, "outage-week.png"))
	}
	entries := webtest.Eval[[]string](t, tab, `[...document.querySelectorAll('[data-crossing]')].map((e) => e.innerText)`)
	t.Logf("%d visits, %d entries", w.seen, len(entries))
	if len(entries) < 5 || len(entries) > 10 {
		t.Fatalf("the list has %q", entries)
	}
	for _, reason := range reasons {
		if !slices.ContainsFunc(entries[:5], func(e string) bool { return strings.Contains(e, reason) }) {
			t.Errorf("%s is not among the first five of %q", reason, entries)
		}
	}
	// The pharmacist's late review shows the stop.
	w.As(pharmacist).Sees(sheetPath(w.sheets[0]), "停用这种药：黑便")
}

// moveClocks restarts the node and the stations some days ahead of the machine's time.
func (w *outageWeek) moveClocks(days int) {
	name, value, _ := strings.Cut(democlock.Env(time.Duration(days)*24*time.Hour), "=")
	w.t.Setenv(name, value)
	w.ForgetSessions()
	plan := &w.County.Plan
	for _, name := range []county.Name{plan.Nodes[0].ID, plan.Stations[0].Site, plan.Stations[1].Site} {
		scripted.Check(w.County.Process(name).Stop(20 * time.Second))
		scripted.Check(w.County.Process(name).Start())
	}
	w.Ready()
}

// chart gives a patient's ID, after a county doctor has stated a reason.
func (w *outageWeek) chart(who string, patient int) string {
	if who == internist {
		w.As(who).Do("/privacy/tie/"+w.people[patient], "privacy.tie", fields{"why": "来县医院门诊就诊"})
	}
	return w.people[patient]
}

func (w *outageWeek) note(who string, patient int, name, dose string) {
	w.As(who).Do("/taking/person/"+w.chart(who, patient), "taking.note", fields{"name": name, "dose": dose, "often": "qd"})
}

func (w *outageWeek) stop(patient int, name, why string) {
	f := w.As(internist).Form("/taking/person/"+w.chart(internist, patient), "taking.stop")
	at := slices.IndexFunc(f.Fields, func(x formclient.Field) bool { return strings.HasPrefix(x.Label, name) })
	w.As(internist).Send(f, fields{"taking": f.Fields[at].Value, "why": why})
}

func (w *outageWeek) countyVisit(patient int, allergies string) {
	values := (&plannedVisit{diagnosis: "皮炎"}).fields()
	values["allergies"] = allergies
	delete(values, "rx.asked")
	w.As(internist).Do("/visit/new/"+w.chart(internist, patient), "record.write", values)
}

// treat writes, signs and dispenses before any review.
func (w *outageWeek) treat(patient int, diagnosis string, drugs ...drug) {
	whole := w.Ctx
	ctx, cancel := context.WithTimeout(whole, 30*time.Second)
	defer cancel()
	w.Ctx = ctx
	defer func() { w.Ctx = whole }()
	desk, tested := w.As(villageDoctor), drugs[0].id == penicillin.id
	note, rx := w.writeNote(w.people[patient], plannedVisit{diagnosis: diagnosis, drugs: drugs})
	w.sheets[patient] = rx
	if tested {
		desk.Do("/prescription/treatment/"+rx, "prescription.skin-test", fields{"result": "negative"})
	}
	f := desk.Sees(notePath(note), "收费发药").Form("prescription.checkout")
	column(f, "verified", "已当面核实过敏史和肝肾功能")
	desk.Send(f, fields{"paid": "cash"})
	w.seen++
}

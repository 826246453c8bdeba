package vitalsigns_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

type fields = map[string]any

var daughter, villageDoctor = caretest.Resident("p1"), caretest.Staff("vd01", care.Doctor)

// household is a woman of childbearing age and her mother p2, for whom she acts.
func household(t *testing.T) (*caretest.World, pagetest.Sites) {
	w := caretest.New(t, serviceregistry.Services()...)
	station := w.Station("v01")
	station.Register("p1", care.Person{Name: "王样例", Sex: "2", Birth: "1995-03-07", Home: "v01"}, care.ConsentBasic, care.ConsentHealth)
	station.Register("p2", care.Person{Name: "石大妹", Sex: "2", Birth: "1958-03-02", Home: "v01"}, care.ConsentBasic, care.ConsentHealth)
	station.Seed(care.RelationRef("p1", "p2"), "p2", &care.Relation{
		Guardian: "p1", Ward: "p2", At: w.Now(), Until: w.Now().AddDate(1, 0, 0),
		Errands: []care.Errand{care.ErrandResults, care.ErrandConsult},
	})
	w.Settle()
	return w, pagetest.Sites{
		Services: serviceregistry.Services(), Station: station, County: w.County(), Now: w.Now, Names: []string{"王样例", "石大妹"},
	}
}

func reportAtHome(w *caretest.World, pairs string) (care.ID, protocol.Code) {
	in := fields{"person": "p1"}
	for pair := range strings.FieldsSeq(pairs) {
		name, value, _ := strings.Cut(pair, "=")
		if in[name] = value; value[0] <= '9' {
			in[name] = protocol.Decimal(value)
		}
	}
	w.Advance(time.Minute)
	answer, err := w.County().Try(daughter, "exam.report-home", in)
	if refusal, ok := protocol.AsRefusal(err); ok {
		return "", refusal.Code
	}
	if err != nil {
		return "", protocol.Code(err.Error())
	}
	return answer.About.ID, ""
}

func TestHomeReadingRefusals(t *testing.T) {
	w, _ := household(t)
	for in, want := range map[string]protocol.Code{
		"":                                  "no-value",
		"sugar=65":                          "implausible",
		"systolic=13 diastolic=80":          "implausible",
		"systolic=130":                      "half-pressure",
		"systolic=80 diastolic=130":         "diastolic-above-systolic",
		"systolic=150 diastolic=95":         "no-pregnancy",
		"sugar=8":                           "no-meal",
		"systolic=120 diastolic=80 sugar=5": "two-readings",
	} {
		if _, got := reportAtHome(w, in); got != want {
			t.Errorf("%s: %q, want %q", in, got, want)
		}
	}
}

func TestMyReadingsShowTheLastHomeReadingThatStands(t *testing.T) {
	w, _ := household(t)
	reportAtHome(w, "systolic=128 diastolic=78")
	mistyped, _ := reportAtHome(w, "systolic=125 diastolic=69")
	w.County().Do(daughter, "exam.withdraw-home", fields{"observation": mistyped})
	mine := caretest.Show[vitalsigns.Mine](w.County(), daughter, "exam.mine", nil)
	if len(mine.Latest) != 0 || len(mine.Home) != 1 || mine.Home[0].Figure != "128/78" {
		t.Errorf("%+v", mine)
	}
}

func TestCriticalHomeReadingPassesTheQuotaAndIsNoMeasurement(t *testing.T) {
	w, sites := household(t)
	for n := range 21 {
		if _, code := reportAtHome(w, "sugar=5"); (code == "too-many") != (n == 20) {
			t.Fatalf("reading %d: %q", n+1, code)
		}
	}
	for in, sign := range map[string]string{
		"sugar=2.6": "2.6", "sugarOffScale=HI": "HI", "systolic=150 diastolic=95 pregnancy=" + string(chart.PregnancyYes): "150/95",
	} {
		id, code := reportAtHome(w, in)
		if code != "" {
			t.Fatalf("%s: %s", in, code)
		}
		caretest.Show[any](w.County(), daughter, "exam.home", fields{"what": "sugar"})
		caretest.Show[any](w.County(), daughter, "exam.home-result", fields{"observation": id})
		w.County().Do(daughter, "exam.withdraw-home", fields{"observation": id})
		w.Settle()
		sites.Station.Look(func(r protocol.Reader) error {
			open, err := care.OpenAlarms(r, "p1")
			if len(open) != 1 || !regexp.MustCompile("^居民自测.*"+sign+".*填错了").MatchString(open[0].Value.Sign()) {
				t.Errorf("%s: the station's alarms are %+v", in, open)
			}
			return err
		})
	}
	sites.Station.Look(func(r protocol.Reader) error {
		n, err := care.Tally(r, observation.AllObservations)
		if n != 0 {
			t.Errorf("%d measurements", n)
		}
		return err
	})
}

func TestHomeReadingsInABrowser(t *testing.T) {
	first := webtest.Browser(t, 1366, 768)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		t.Run(string(lang), func(t *testing.T) { homeReadingsIn(t, first, lang) })
	}
}

func homeReadingsIn(t *testing.T, first webtest.Tab, lang screen.Lang) {
	w, sites := household(t)
	relative := daughter
	relative.For = "p2"
	b := sites.Serve(t, first, pagetest.On(care.Phone, lang), relative)
	enter := func(what string, values ...string) {
		w.Advance(time.Minute)
		b.Open("/exam/mine")
		b.Press(`[href="/exam/home/` + what + `"]`)
		b.Fill(values...)
		b.Press("main .primary")
	}
	b.Open("/exam/mine")
	b.Check("mine", "自测血糖", "Self-reported glucose")
	enter("sugar", "sugar", "5.5", "meal", "fasting")
	b.Check("glucose", "5.5", "5.5")
	b.Await(`document.body.innerText.includes("石大妹")`)
	enter("sugar", "sugar", "65")
	b.Check("mistyped", "0.5 到 35", "0.5 to 35")
	enter("pressure", "systolic", "128", "diastolic", "78")
	enter("pressure", "systolic", "196", "diastolic", "112")
	b.Check("critical", "请马上找医生", "call 120")
	b.Press(`[action="/do/exam.withdraw-home"] button`)
	b.Check("withdrawn", "还会联系您", "still contact you")
	b.Press("main .primary")
	if b.Check("form", "128", "128"); strings.Contains(b.Text(), "196") {
		t.Error("the withdrawn value is in the trend")
	}
	b.Open("/exam/mine")
	b.Check("mine-reported", "自测血压 128/78", "128/78")
	w.Settle()
	sites.Station.Cut()
	b = sites.Serve(t, first, pagetest.On(care.Desk, lang), villageDoctor)
	b.Open("/exam/person/p2")
	b.Check("trend", "自测血压", "Self-reported blood pressure")
	if lang == screen.Chinese {
		b.Open("/identity/person/p2")
		b.Check("chart", "已撤回", "")
		b.Open(care.AlarmPath("p2"))
		b.Check("alarm", "居民自测 · 血压 196/112", "")
	}
}

func TestResultInABrowser(t *testing.T) {
	first := webtest.Browser(t, 1366, 768)
	_, sites := household(t)
	sites.Station.Cut()
	in := vitalsigns.Entry{Person: "p2", Technique: "own-device", Systolic: "156", Diastolic: "94", Pulse: "72"}
	id := sites.Station.Do(villageDoctor, "exam.enter", in).About.ID
	for _, display := range []pagetest.Display{pagetest.ElderKiosk(), pagetest.On(care.Kiosk, screen.English)} {
		b := sites.Serve(t, first, display, caretest.Resident("p2"))
		b.Open("/exam/result/" + string(id))
		b.Check("result", "您的血压是 156/94", "Blood pressure: 156/94")
		b.Await(`document.querySelectorAll('main .primary').length == 1`)
		if strings.Count(b.Text(), "156/94") != 1 || strings.Contains(b.Text(), "血压偏高") || b.Has(`main [action="/call"]`) {
			t.Errorf("something is said twice: %s", b.Text())
		}
		b.Press(`[action="/do/exam.print"] button`)
		b.Check("printing", "打印", "rint")
	}
}

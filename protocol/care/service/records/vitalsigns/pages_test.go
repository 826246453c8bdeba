package vitalsigns

import (
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/screen"
)

func TestEveryPageRendersEmpty(t *testing.T) {
	caretest.PagesOf(t, Service()).Empty(map[string]any{
		"exam/home": homePage{}, "exam/home-result": homePage{},
		"exam/menu": Menu{}, "exam/measure": Instructions{}, "exam/wait": Wait{}, "exam/result": Result{}, "exam/urgent": Result{},
		"exam/mine": Mine{}, "exam/history": History{}, "exam/readings": Readings{}, "exam/person": PersonPage{}, "exam/enter": EnterPage{},
		"exam/reading": ReadingPage{}, "exam/unassigned": HeldList{}, "exam/assign": AssignPage{},
	})
}

func TestThePagesSayWhatHappened(t *testing.T) {
	pages := caretest.PagesOf(t, Service())
	s := newScene(t)
	for _, v := range [][3]protocol.Decimal{{"152", "94", "78"}, {"148", "92", "80"}, {"139", "88", "76"}} {
		s.took(grandma, pressure(v[0], v[1], v[2])...)
		s.Advance(24 * time.Hour)
	}
	held := s.measure(pressure("120", "80", "70")...).ID
	open := s.start(grandma, observation.Pressure)
	waiting := caretest.Show[Wait](s.station, resident(grandma), Waits, sessionInput{open})
	s.Advance(time.Minute)
	alarming := s.took(grandma, pressure("186", "112", "96")...)
	fever := s.took(grandma, warmthOf("38.20"))
	fine := s.took(grandma, append(pressure("128", "78", "72"), Reading{Code: observation.CodeBody, Value: "97.9", Unit: "[degF]"})...)
	wrong := s.took(grandma, pressure("160", "90", "70")...)
	right := s.station.Do(doctor, "exam.move", Move{wrong, uncle, "看错了人"}).About.ID
	gran := resident(grandma)
	see := func(id care.ID) Result {
		return caretest.Show[Result](s.station, gran, "exam.result", observationInput{id})
	}
	reading := func(id care.ID, q string) ReadingPage {
		return caretest.Show[ReadingPage](s.station, doctor, "exam.reading", readingInput{id, q})
	}
	for _, c := range []struct {
		template, name string
		body           any
		zh, en         []string
	}{
		{"exam/menu", "-1", caretest.Show[Menu](s.station, gran, "exam.menu", nil), []string{"血压和脉搏", "我的测量记录"}, []string{"Blood pressure and pulse"}},
		{"exam/measure", "-1", caretest.Show[Instructions](s.station, gran, "exam.instructions", whatInput{What: observation.Pressure}), []string{"休息 5 分钟", `name="person" value="p-grandma"`, "/exam/wait/{about}"}, []string{"Start measuring"}},
		{"exam/wait", "-open", waiting, []string{"正在等仪器的读数", `id="live"`}, []string{"Waiting for the device"}},
		{"exam/wait", "-done", caretest.Show[Wait](s.station, gran, Waits, sessionInput{fine}), []string{"您的血压是", ">128/78</b>", "在正常范围"}, []string{"Blood pressure:", "in the normal range"}},
		{"exam/result", "-fine", see(fine), []string{"128/78", "36.6 ℃", "已存好"}, []string{"in the normal range"}},
		{"exam/result", "-fever", see(fever), []string{"您的体温是", ">38.20</b>", "比正常高", "多喝水"}, []string{"Drink water"}},
		{"exam/urgent", "-1", see(alarming), []string{"血压太高，请马上找医生", "请坐下", "120"}, []string{"call 120 at once"}},
		{"exam/result", "-gone", see(wrong), []string{"这条记录已作废"}, []string{"This record was withdrawn"}},
		{"exam/mine", "-1", caretest.Show[Mine](s.station, gran, "exam.mine", nil), []string{"128/78", "36.6"}, []string{"Temperature"}},
		{"exam/history", "-1", caretest.Show[History](s.station, gran, "exam.history", whatInput{What: observation.Pressure}), []string{"最近 5 次平均", "186", "最近一次的说明", `href="/exam/result/`}, []string{"Average of the last 5", "About the newest one"}},
		{"exam/readings", "-desk", caretest.Show[Readings](s.station, doctor, "exam.readings", nil), []string{"石大妹", "1 条读数没有对上人", "待处理危急值", "已作废"}, []string{"Readings without a person: 1"}},
		{"exam/person", "-1", caretest.Show[PersonPage](s.station, doctor, "exam.person", personInput{Person: grandma}), []string{"体征录入", "最近几次平均"}, []string{"Enter vital signs"}},
		{"exam/enter", "-1", caretest.Show[EnterPage](s.station, doctor, "exam.entering", personInput{Person: grandma}), []string{"收缩压", `name="systolic"`}, []string{"Systolic"}},
		{"exam/unassigned", "-1", caretest.Show[HeldList](s.station, doctor, "exam.unassigned", nil), []string{"已经超过 3 分钟"}, []string{"more than 3 minutes"}},
		{"exam/assign", "-1", caretest.Show[AssignPage](s.station, doctor, "exam.assigning", assignInput{held, "sdm"}), []string{"确认是这位居民"}, []string{"It is this resident"}},
		{"exam/reading", "-moved", reading(wrong, ""), []string{"看错了人", "查看关联记录"}, []string{"View the linked reading"}},
		{"exam/reading", "-right", reading(right, "tlg"), []string{"原来记在另一位居民名下", "田老根"}, []string{"Was filed for another resident"}},
		{"exam/reading", "-alarm", reading(alarming, ""), []string{"待处理危急值", "记错了人"}, []string{"Filed for the wrong person"}},
		{"exam/reading", "-raw", reading(fine, ""), []string{"97.9 [degF]", "36.6111"}, []string{"As the device sent it"}},
	} {
		pages.Says(c.template, c.name, c.body, c.zh, c.en)
	}
}

func TestTheMenuOffersWhatStandsAtTheTerminal(t *testing.T) {
	s := newScene(t)
	labels := func() (out []string) {
		for _, tile := range caretest.Show[Menu](s.station, resident(grandma), "exam.menu", nil).Tiles {
			out = append(out, tile.Label)
		}
		return out
	}
	if got := labels(); !slices.Equal(got, []string{"血压和脉搏", "体温", "脉搏", "呼吸", "我的测量记录"}) {
		t.Errorf("before any instrument spoke: %v", got)
	}
	birth := Birth{Device: "bp-01", Terminal: "kiosk-1", Model: "RBP-9000", Codes: []string{observation.CodeSystolic, observation.CodeDiastolic, observation.CodePulse}}
	s.station.Do(intake, "exam.instrument", birth)
	s.station.Do(intake, "exam.instrument", Birth{Device: "ox-01", Terminal: "kiosk-2", Codes: []string{codeOximetry}})
	if got := labels(); !slices.Equal(got, []string{"血压和脉搏", "脉搏", "我的测量记录"}) {
		t.Errorf("with a cuff: %v", got)
	}
	if again := s.station.Do(intake, "exam.instrument", birth); again.About.ID != "" {
		t.Error("an unchanged instrument was written again")
	}
	birth.Codes = append(birth.Codes, codeOximetry)
	s.station.Do(intake, "exam.instrument", birth)
	if got := labels(); !slices.Contains(got, "血氧") {
		t.Errorf("with an oximeter: %v", got)
	}
	s.station.Refused("bad-instrument", intake, "exam.instrument", Birth{Device: "bp 01"})
}

func TestAMeterDoesNotDisplaceAMonitorThatNeverDescribedItself(t *testing.T) {
	s := newScene(t)
	offers := func(label string) bool {
		tiles := caretest.Show[Menu](s.station, resident(grandma), "exam.menu", nil).Tiles
		return slices.ContainsFunc(tiles, func(tile screen.Tile) bool { return tile.Label == label })
	}
	configured := Birth{Device: "bp-01", Terminal: "kiosk-1", Configured: true}
	s.station.Do(intake, "exam.instrument", configured)
	s.station.Do(intake, "exam.instrument", Birth{Device: "ox-01", Terminal: "kiosk-1", Codes: []string{codeOximetry}})
	if !offers("血压和脉搏") || !offers("血氧") {
		t.Error("one of the two instruments is not offered")
	}
	s.station.Do(intake, "exam.instrument", Birth{Device: "bp-01", Terminal: "kiosk-1", Codes: []string{observation.CodeSystolic}})
	s.station.Do(intake, "exam.instrument", configured) // the next start
	if !offers("血压和脉搏") || offers("体温") {
		t.Error("the monitor's own description was lost")
	}
}

func TestNoScreenOffersMoreThanFits(t *testing.T) {
	m := Menu{Page: 1}
	for _, w := range Whats() {
		m.Tiles = append(m.Tiles, screen.Tile{Label: w.Name()})
	}
	for _, most := range []int{4, 6} {
		seen := 0
		for m.Page = 1; ; m.Page++ {
			shown := m.Shown(most)
			if len(shown.Items) > most {
				t.Errorf("%d choices", len(shown.Items))
			}
			seen += len(shown.Items)
			if shown.Pager.Next == "" {
				break
			}
		}
		if seen != len(m.Tiles) {
			t.Errorf("%d of %d are reached", seen, len(m.Tiles))
		}
	}
}

func TestTheListGoesBackPageByPage(t *testing.T) {
	const rowsShown = 50
	s := newScene(t)
	for range rowsShown + 5 {
		s.took(grandma, pressure("130", "80", "70")...)
	}
	first := caretest.Show[Readings](s.station, doctor, "exam.readings", readingsInput{})
	if len(first.Rows) != rowsShown || first.Older == "" {
		t.Fatalf("%d rows, older %q", len(first.Rows), first.Older)
	}
	second := caretest.Show[Readings](s.station, doctor, "exam.readings", map[string]any{"before": first.Rows[rowsShown-1].At})
	if len(second.Rows) != 5 || second.Older != "" {
		t.Errorf("%d rows, older %q", len(second.Rows), second.Older)
	}
}

func TestAPersonsPagesContinueInsideOneInstant(t *testing.T) {
	s := newScene(t)
	for i := range personRows + 5 {
		s.start(grandma, observation.Pressure)
		s.measure(pressure("130", "80", "70")...)
		if i != 4 { // its reading and the next one share a moment
			s.Advance(time.Hour)
		}
	}
	first := caretest.Show[PersonPage](s.station, doctor, "exam.person", personInput{Person: grandma})
	if len(first.Rows) != personRows || first.Older == "" || len(first.Trends) == 0 {
		t.Fatalf("%d rows, older %q, %d trends", len(first.Rows), first.Older, len(first.Trends))
	}
	_, after, _ := strings.Cut(first.Older, "?after=")
	second := caretest.Show[PersonPage](s.station, doctor, "exam.person", personInput{Person: grandma, After: after})
	if len(second.Rows) != 5 || second.Older != "" || len(second.Trends) != len(first.Trends) {
		t.Errorf("%d rows, older %q, %d trends", len(second.Rows), second.Older, len(second.Trends))
	}
}

func TestAWaitThatRanOutSaysSo(t *testing.T) {
	s := newScene(t)
	id := s.start(grandma, observation.Temperature)
	s.Advance(SessionLasts + time.Second)
	w := caretest.Show[Wait](s.station, resident(grandma), Waits, sessionInput{id})
	if w.Open || w.Result != nil || w.Again != "/exam/measure/temperature" {
		t.Errorf("%+v", w)
	}
	html := caretest.PagesOf(t, Service()).Show("exam/wait", w, screen.Chinese, screen.Mode{})
	if !strings.Contains(html, "没有等到读数") || !strings.Contains(html, "再测一次") {
		t.Error("the page leads nowhere")
	}
}

func TestAnEmptyPageLeadsToEarlierReadings(t *testing.T) {
	caretest.PagesOf(t, Service()).Says("exam/readings", "", Readings{Older: "/exam?before=2030"},
		[]string{`href="/exam?before=2030"`},
		[]string{"Earlier readings"})
}

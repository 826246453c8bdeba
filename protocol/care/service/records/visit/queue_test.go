package visit_test

import (
	"cmp"
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/care/service/visits/staffhome"
	"xiangyi/protocol/codec/pinyin"
	"xiangyi/protocol/host/web/webtest"
)

var (
	queueNurse   = caretest.Staff("qn1", care.Nurse)
	queueCashier = caretest.Staff("qc1", care.Cashier)
)

// queueTeam is an offline station with two doctors, a nurse, a cashier, and a monitor in each of two rooms.
type queueTeam struct {
	*clinic
	second care.Actor
	seq    uint64
}

func newQueueTeam(t *testing.T) *queueTeam {
	c := &queueTeam{clinic: stockedClinic(t)}
	for _, who := range []care.Actor{queueNurse, queueCashier} {
		c.County().Seed(care.StaffKind.Ref(who.ID), "", &care.StaffMember{Name: "溪样例", Organisation: "v01", Roles: []care.Role{who.Role}})
	}
	for id, name := range map[care.ID]string{"p2": "甘一例", "p3": "乐二样"} {
		p := care.Person{Name: name, Sex: "1", Birth: "1970-03-07", Keys: pinyin.Index(name)}
		c.station.Register(id, p, care.ConsentBasic, care.ConsentHealth)
	}
	for _, room := range []care.ID{"1", "2"} {
		c.station.Do(care.Machine("intake"), "exam.instrument", vitalsigns.Birth{Device: "bp-" + room, Terminal: "desk-" + room})
	}
	c.second = c.addColleague()
	c.station.Cut()
	return c
}

// post submits a form a second later, and gives the code of its refusal.
func (c *queueTeam) post(who care.Actor, name protocol.ActionName, fields string) protocol.Code {
	c.t.Helper()
	c.Advance(time.Second)
	form, _ := url.ParseQuery(fields)
	action, _ := c.station.Engine.Action(name)
	input, err := action.FromForm(form)
	c.must(err)
	_, err = c.station.Engine.Do(c.t.Context(), care.Request{Actor: who, Name: name, Input: input})
	if no, refused := protocol.AsRefusal(err); refused {
		return no.Code
	}
	c.must(err)
	return ""
}

func (c *queueTeam) do(who care.Actor, name protocol.ActionName, fields string) {
	c.t.Helper()
	if code := c.post(who, name, fields); code != "" {
		c.t.Fatalf("%s %s: %s", name, fields, code)
	}
}

// queue is the cashier's list: number, state and doctor.
func (c *queueTeam) queue() string {
	var out []string
	for _, r := range caretest.Show[*staffhome.Page](c.station, queueCashier, "today.waiting", nil).Patients.Rows {
		text := ""
		for _, cell := range slices.Concat(r.Cells[0].More, []screen.Cell{{Text: r.Cells[2].Mark.Text}}, r.Cells[2].More) {
			text += cell.Text
		}
		out = append(out, text)
	}
	return strings.Join(out, " ")
}

// pulse sends a reading from a room, and says whose it became.
func (c *queueTeam) pulse(room, session care.ID, value protocol.Decimal, age time.Duration) (person care.ID) {
	c.Advance(time.Second)
	c.seq++
	about := c.station.Do(care.Machine("intake"), vitalsigns.Record, vitalsigns.Message{
		Device: "bp-" + room, Terminal: "desk-" + room, Session: session, Boot: 1, Seq: c.seq, DeviceTime: c.Now().Add(-age),
		Readings: []vitalsigns.Reading{{Code: "8867-4", Value: value, Unit: "/min"}},
	}).About
	c.station.Look(func(r protocol.Reader) error {
		o, err := care.ReadOrNone(r, observation.ObservationKind, about.ID)
		person = o.Person
		return err
	})
	return person
}

const queueNote = "&complaint=复诊&illness=同前&past=无&allergies=无&findings=神清&plan=休息&diagnosis=头痛"

func TestQueueThroughADay(t *testing.T) {
	c := newQueueTeam(t)
	patient := care.Actor{ID: "p2", Role: care.Resident, Method: care.ByCard, Assurance: 2}
	for i, step := range []struct {
		who          care.Actor
		action       protocol.ActionName
		fields, want string // the queue, or a refusal
	}{
		{doctor, "visit.call-next", "", "nobody-waits"},
		{queueNurse, "visit.check-in", "person=nobody", "no-such-person"},
		{patient, "visit.check-in", "person=p1", "not-yours"},
		{queueCashier, "visit.check-in", "person=p1", "1候诊中"},
		{patient, "visit.check-in", "person=p2", "1候诊中 2候诊中"},
		{queueNurse, "visit.check-in", "person=p1", "1候诊中 2候诊中"},
		{queueNurse, "exam.enter", "person=p1&technique=counted&weight=60", "1候诊中 2候诊中"},
		{queueNurse, "exam.enter", "person=p3&technique=counted&systolic=220/130", "已到站，未接诊 1候诊中 2候诊中"},
		{doctor, "visit.call-next", "room=31", "bad-input"},
		{doctor, "visit.call-next", "room=1", "3接诊中石医生 1候诊中 2候诊中"},
		{c.second, "visit.call", "person=p3", "3接诊中石医生 1候诊中 2候诊中"},
		{c.second, "record.write", "person=p3" + queueNote, "claimed"},
		{queueCashier, "visit.release", "person=p3&state=left", "not-waiting"},
		{c.second, "visit.call", "person=p3&from=vd01", "3接诊中竹医生 1候诊中 2候诊中"},
		{c.second, "record.write", "person=p3&diagnosis=梅毒" + queueNote, "1候诊中 2候诊中"},
		{doctor, "record.write", "person=p3" + queueNote, "claimed"},
		{doctor, "visit.call-next", "", "1接诊中石医生 2候诊中"},
		{doctor, "visit.release", "person=p1&state=called", "bad-input"},
		{doctor, "visit.release", "person=p1&state=passed", "2候诊中 1已过号"},
		{queueCashier, "visit.check-in", "person=p1", "1候诊中 2候诊中"},
		{doctor, "record.write", "person=p1" + queueNote, "2候诊中"},
		{queueCashier, "visit.check-in", "person=p1", "2候诊中 1候诊中"},
		{queueCashier, "visit.release", "person=p2&state=left", "1候诊中"},
		{doctor, "identity.register", "name=陈测一&sex=1&birth=1980-03-07", "1候诊中 4候诊中"},
		{queueCashier, "visit.check-in", "person=p3", "3候诊中 1候诊中 4候诊中"},
	} {
		if got := cmp.Or(string(c.post(step.who, step.action, step.fields)), c.queue()); got != step.want {
			t.Fatalf("step %d, %s %s: %s, want %s", i, step.action, step.fields, got, step.want)
		}
	}
	shows(t, c.get(care.Desk, queueCashier, "/"), "乐二样", "!220/130", "!优先接诊", "!头痛", "!/do/visit.call")
	shows(t, c.get(care.Desk, queueNurse, "/"), "220/130", "优先接诊", "!头痛")
	shows(t, c.get(care.Desk, doctor, "/"), "竹医生", "头痛", "登记同意")
	c.station.Restore()
	c.Settle()
	c.Advance(day)
	c.do(patient, "visit.check-in", "person=p2")
	if got := c.queue(); got != "1候诊中" {
		t.Errorf("the next day: %s", got)
	}
}

func TestALoneDoctorsListGoesByTheEarliestArrival(t *testing.T) {
	c := newClinic(t)
	for i, name := range []string{"甘一例", "乐二样"} {
		p := care.Person{Name: name, Sex: "1", Birth: c.born(50), Registered: c.Now()}
		c.station.Register(care.ID(fmt.Sprint("new", i)), p, care.ConsentBasic, care.ConsentHealth)
		c.Advance(time.Minute)
	}
	c.station.Do(doctor, "exam.enter", vitalsigns.Entry{Person: "new0", Technique: "counted", Pulse: "72"})
	shows(t, c.home(), "甘一例|已到站，未接诊||接诊\n乐二样")
	shows(t, c.get(care.Desk, doctor, "/")+c.get(care.Desk, doctor, "/visit/new/new0"), "!reception.", "!/do/visit.c")
}

func TestMovingAReadingAsksForConsentFirst(t *testing.T) {
	c := newClinic(t)
	c.station.Register("other", care.Person{Name: "甘一例", Sex: "1", Birth: c.born(50), Last4: "4321"}, care.ConsentBasic)
	reading := c.station.Do(doctor, "exam.enter", vitalsigns.Entry{Person: "p1", Technique: "counted", Pulse: "72"}).About.ID
	page := c.get(care.Desk, doctor, "/exam/reading/"+string(reading)+"?q=4321")
	shows(t, page, "甘一例", "/identity/person/other/consent/health", "!/do/exam.move")
}

func TestImportedResidentHasNotArrivedUntilMeasured(t *testing.T) {
	c := newClinic(t)
	p := care.Person{Name: "甘一例", Sex: "1", Birth: c.born(50), Registered: c.Now(), Imported: true}
	c.station.Register("listed", p, care.ConsentBasic, care.ConsentHealth)
	shows(t, c.home(), "!甘一例")
	c.station.Do(doctor, "exam.enter", vitalsigns.Entry{Person: "listed", Technique: "counted", Pulse: "72"})
	shows(t, c.home(), "甘一例|已到站，未接诊")
}

func TestCheckInOpensATownshipsChartAndAWrongOneClosesIt(t *testing.T) {
	c := newQueueTeam(t)
	c.station.Restore()
	c.Station("v02").Register("p9", care.Person{Name: "邻样例", Sex: "1", Birth: "1970-03-07"}, care.ConsentBasic)
	c.station.Seed(care.FollowRef("v01", "p9"), "", &care.Follow{
		Site: "v01", Scope: protocol.PersonScope("p9"), Bases: []care.FollowBasis{{Type: care.FollowTownship}},
	})
	c.Settle()
	c.station.Cut()
	opened := func() (yes bool) {
		c.station.Look(func(r protocol.Reader) error {
			f, err := care.FollowOf(r, "v01", "p9")
			yes = f.Has(care.FollowCheckIn, r.Now())
			return err
		})
		return yes
	}
	if c.do(queueCashier, "visit.check-in", "person=p9"); !opened() {
		t.Error("the chart stays closed")
	}
	shows(t, c.get(care.Desk, doctor, "/visit/ticket/p9"), "1 号", "/identity/person/p9/consent/health")
	if c.do(queueCashier, "visit.release", "person=p9&state=cancelled"); opened() {
		t.Error("the chart stays open")
	}
	c.do(doctor, "visit.call", "person=p9")
	shows(t, c.get(care.Desk, doctor, "/visit/new/p9"), "再叫一次", "登记同意", "!开始测量")
}

func TestTwoRoomsKeepTheirReadingsApart(t *testing.T) {
	c := newQueueTeam(t)
	start := func(person, terminal care.ID) care.ID {
		return c.station.Do(queueNurse, "exam.start", vitalsigns.Start{Person: person, Terminal: terminal}).About.ID
	}
	filed := func(what string, got, want care.ID) {
		if got != want {
			t.Errorf("%s is filed for %q, want %q", what, got, want)
		}
	}
	first := start("p1", "desk-1")
	start("p2", "desk-2")
	c.station.Refused("monitor-busy", doctor, "exam.start", vitalsigns.Start{Person: "p3", Terminal: "desk-1"})
	filed("an answer from the other room", c.pulse("2", first, "70", 0), "")
	filed("room 2", c.pulse("2", "", "71", 0), "p2")
	filed("room 1", c.pulse("1", "", "72", 0), "p1")

	abandoned := start("p1", "desk-1")
	start("p2", "desk-2")
	c.Advance(time.Minute)
	c.do(doctor, "visit.call", "person=p3&room=1")
	filed("the next patient's, without a turn", c.pulse("1", "", "73", 0), "")
	start("p3", "desk-1")
	filed("a late answer", c.pulse("1", abandoned, "74", 0), "")
	filed("one from before the turn", c.pulse("1", "", "75", time.Minute), "")
	filed("the next patient's", c.pulse("1", "", "76", 0), "p3")
	filed("the undisturbed room", c.pulse("2", "", "77", 0), "p2")

	held := regexp.MustCompile(`/exam/unassigned/([^"]+)`).FindStringSubmatch(c.get(care.Desk, queueNurse, "/exam/unassigned"))
	shows(t, c.get(care.Desk, queueNurse, held[0]), "!/do/exam.discard")
	c.do(queueNurse, "exam.assign", "person=p3&reading="+held[1])
}

func TestQueueAndMonitorInBrowser(t *testing.T) {
	c := newQueueTeam(t)
	sit := func(who care.Actor, path string) *desk {
		d := &desk{user: &user{T: t, tab: webtest.Browser(t, 1366, 768)}, clinic: c.clinic}
		d.sitAt(c.clinic, care.Desk, who)
		d.open(path)
		return d
	}
	chooseRoom := func(d *desk, room string) {
		d.until(`document.querySelector('#f-room').focus(), true`)
		d.keys(room)
	}
	nurse := sit(queueNurse, "/")
	for i, name := range []string{"gyl", "ley"} {
		nurse.search(name)
		nurse.follow("[role=option]")
		shows(t, nurse.text(".ticket-number"), fmt.Sprint(i+1))
	}
	nurse.inspect("queue-ticket")
	nurse.open("/")
	nurse.follow(`[href="/visit/room/p2"]`)
	chooseRoom(nurse, "2")
	nurse.click(`[data-room="2"] button`)
	nurse.untilText("#live", "等待仪器读数")
	nurse.inspect("queue-measure")
	nurse.follow("a.back")
	nurse.follow(`[href="/exam/enter/p2"]`)
	nurse.typeIn("#f-weight", "61.5")
	nurse.follow(`[action="/do/exam.enter"] .primary`)
	shows(t, nurse.text("#patients"), "61.5")
	nurse.inspect("queue-nurse")
	if got := c.pulse("2", "", "70", 0); got != "" {
		t.Errorf("the turn of %s outlasts its page", got)
	}

	board := sit(care.Actor{}, "/visit/board")
	board.until(`window.played = [], HTMLMediaElement.prototype.play = async function () { played.push(this.src); this.onended(); }`)
	d := sit(doctor, "/")
	chooseRoom(d, "1")
	d.inspectNarrowToo("queue-doctor")
	d.follow(`[data-key=F8]`)
	d.until(`location.pathname === '/visit/new/p2'`)
	board.untilText("#live", "请 1 号到 1 号诊室")
	c.Advance(time.Second)
	d.click(`[action="/do/visit.call"] button`)
	board.until(`played.length === 2 && played[1].includes('number=1&room=1')`)
	shows(t, board.text("body"), "!甘", "!乐")
	board.inspect("queue-board")

	for _, field := range []string{"complaint", "illness", "past", "allergies", "plan", "diagnosis"} {
		d.set("#f-"+field, "无")
	}
	d.set("#f-findings", d.text("#f-findings")+"神清")
	d.click(`[data-room="1"] button`)
	d.untilText("#live", "等待仪器读数")
	c.pulse("1", "", "83", 0)
	d.until(`/^今日 [^今]*仪器测得：脉搏 83[^今]*神清$/.test(document.querySelector('#f-findings').value)`)
	d.inspect("queue-visit")
	c.do(c.second, "visit.call", "person=p2&from=vd01")
	d.untilText("#live", "竹医生正在接诊")
	d.follow(saveButton)
	shows(t, d.text(".errors"), "已由竹医生接诊")
	d.click(`[action="/do/visit.call"] button`)
	d.untilText("#live", "再叫一次")
	d.follow(saveButton)
	shows(t, d.text(".visit-saved"), "83", "神清")

	d.open("/visit/new/p1") // from the chart, without a number
	d.typeIn("#f-complaint", "x")
	nurse.untilText("#patients", "王样例")
	shows(t, nurse.text("#patients"), "石医生", "!甘一例")
	d.follow(`[name=lang]`)
	d.inspect("queue-visit-en")
	d.follow(`[action="/do/visit.release"] button`)
	d.inspect("queue-doctor-en")
	d.search("ley")
	d.follow("[role=option]")
	shows(t, c.queue(), "2接诊中石医生 3已过号")

	board.sitAt(c.clinic, care.Kiosk, care.Actor{ID: "p3", Role: care.Resident, Method: care.ByCard, Assurance: 2})
	board.must(chromedp.Do(board.tab, chromedp.EmulateViewport(1080, 1920)))
	board.open("/visit/ticket/p3")
	board.inspect("queue-kiosk")
}

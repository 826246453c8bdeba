package week

import (
	"encoding/base32"
	"regexp"
	"strings"
	"time"

	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/codec/otp"
)

// thorough comes for what chance may leave out of a week.
var thorough = card("孙周全", "2", "19661012", 108)

// surely does it: on the first day a request, answers that alarm and a call; on the
// third, when the printers have no paper, a report that waits for them, and later
// another copy; on the last, slots go back that nobody here wants.
func (w *world) surely() {
	w.t.Helper()
	doctor := func() *person { return w.atDesk("doctor1", care.Doctor) }
	if w.day < len(patients) {
		w.byCard(patients[w.day], func(p *person) {
			p.agree()
			p.booksIn(clinic)
		})
	}
	switch w.day {
	case 0:
		w.byCard(thorough, func(p *person) {
			p.agree()
			p.rings()
			p.asks()
			p.alarms()
			p.reads()
		})
		p := doctor()
		p.answersCalls()
		p.clears(thorough)
		p.readsFromHome()
		w.paysCash()
	case 1:
		w.byCard(villagers[5], func(p *person) {
			p.agree()
			p.walksIn()
		})
		doctor().withoutCard(patients[2])
		for login, role := range map[string]care.Role{"doctor1": care.Doctor, "clerk3": care.Scheduler, "keeper3": care.Operator} {
			w.atDesk(login, role).warns()
		}
	case 2:
		w.byCard(villagers[0], func(p *person) {
			p.agree()
			p.do(p.open("/report"), "report.open", nil) // an unread report has no link yet
			for _, l := range p.open("/report").LinksTo("/report/") {
				p.do(p.open(l.Href), "report.save", nil)
				p.do(p.open(l.Href), "report.print", nil)
				p.open("/printing" + l.Href)
			}
		})
	case 3:
		p := doctor()
		p.linksAndSeparates()
		p.recordsLifeEvents()
		p.breaksGlass(patients[1])
		p.do(p.open("/signature/mine"), "signature.ask", map[string]string{"secret.text": "qianming2026", "secret.again": "qianming2026"})
		p.do(p.open("/signature/mine"), "signature.end", nil)
	case 4:
		w.byCard(villagers[0], func(p *person) {
			for _, l := range p.open("/report").LinksTo("/report/") {
				p.open("/report/reprint" + strings.TrimPrefix(l.Href, "/report"))
			}
		})
	case 6:
		p := doctor()
		p.do(p.open("/appointment/today"), "appointment.return", nil)
		w.atDesk("keeper3", care.Operator).hasAnApp()
		w.byCard(thorough, (*person).closesAccount)
		p.copies()
	}
}

// patients want to see a doctor of the hospital.
var patients = []identity.Card{card("冯实例", "1", "19710405", 111), card("陈试样", "2", "19680721", 110), card("卫演练", "1", "19830119", 113)}

// booksIn books at the first clinic of a department where this station has slots.
func (p *person) booksIn(department care.ID) {
	p.t.Helper()
	page := p.open("/appointment/departments/" + string(department))
	for _, l := range page.LinksTo("/appointment/session/") {
		if !strings.Contains(l.Text, "还剩") {
			continue
		}
		if booking := p.booksAt(l); booking != "" {
			p.tried("reprints a slip", func() (*formclient.Page, error) {
				return p.browser.Press(p.t.Context(), "/appointment/done/"+booking, "/do/appointment.reprint", nil)
			})
			return
		}
	}
	p.t.Errorf("%s cannot book in %s: %s", p.name, department, page.Short())
}

// confirmsADose has a new patient start a medicine in the morning, and say that they took it when a dose is due.
func (w *world) confirmsADose() {
	w.t.Helper()
	c := card("蒋按时", "2", "19590614", 126)
	w.byCard(c, (*person).agree)
	p := w.atDesk("doctor1", care.Doctor)
	for _, l := range p.open("/identity/find?q=" + c.Number[14:]).LinksTo("/identity/person/") {
		page := "/taking/person/" + strings.TrimPrefix(l.Href, "/identity/person/")
		p.do(p.open(page), "taking.note", map[string]string{"name": "二甲双胍", "dose": "0.5", "unit": "g", "often": "qid", "days": ""})
	}
	for range 2 { // the first visit sets the reminder, the second finds a dose due
		w.sleep(5 * time.Hour)
		w.byCard(c, (*person).takesMedicine)
	}
	w.byCard(c, (*person).readsALeaflet)
}

// readsALeaflet has a visitor read about a medicine without signing in.
func (w *world) readsALeaflet() {
	w.t.Helper()
	w.person("somebody", care.Visitor, theKiosk).readsALeaflet()
}

func (p *person) readsALeaflet() {
	p.t.Helper()
	if page := p.open("/medicine/leaflet/amlodipine-5"); !page.Says("氨氯地平") {
		p.t.Errorf("the leaflet says: %s", page.Short())
	}
}

func (w *world) asksForBulkAccess() {
	w.t.Helper()
	p, until := w.atDesk("doctor1", care.Doctor), time.Now().AddDate(0, 0, 3).Format(time.DateOnly)
	p.do(p.open("/audit/bulk"), "audit.ask-bulk", map[string]string{"why": "全村老年人年度体检", "most": "900", "until": until})
}

// withoutCard registers somebody who has no card with them.
func (p *person) withoutCard(c identity.Card) {
	p.t.Helper()
	f, err := p.open("/identity/register").Form("/do/identity.register")
	if err != nil {
		p.t.Fatal(err)
	}
	p.press(f, map[string]string{"name": c.Name, "type": "", "number": "", "sex": c.Sex, "birth": c.Birth[:4] + "-" + c.Birth[4:6] + "-" + c.Birth[6:]})
}

// linksAndSeparates registers somebody twice, links the records, takes that back, and adds a passport to one.
func (p *person) linksAndSeparates() {
	p.t.Helper()
	typed := map[string]string{
		"name": "陆示英", "type": "", "number": "", "sex": "2", "birth": "1949-02-17", "phone": "", "household": "", "group": "", "address": "",
	}
	p.do(p.open("/identity/register"), "identity.register", typed)
	asked := p.do(p.open("/identity/register"), "identity.register", typed)
	typed["another"] = "true"
	for _, l := range p.do(asked, "identity.register", typed).LinksTo("/identity/person/") {
		if person, _, ok := strings.Cut(l.Href, "/compare/"); ok {
			p.do(p.open(l.Href), "identity.same", nil)
			p.do(p.open(strings.Replace(l.Href, "/compare/", "/separate/", 1)), "identity.apart", nil)
			delete(typed, "another")
			typed["type"], typed["number"] = "03", "E00000012"
			p.do(p.open(person+"/edit"), "identity.edit", typed)
			return
		}
	}
	p.t.Error("the second record's page does not offer the first")
}

// breaksGlass opens the record of somebody who cannot be asked.
func (p *person) breaksGlass(c identity.Card) {
	p.t.Helper()
	for _, l := range p.open("/identity/find?q=" + c.Number[14:]).LinksTo("/identity/person/") {
		p.do(p.open("/identity/emergency?person="+strings.TrimPrefix(l.Href, "/identity/person/")), "identity.break-glass", map[string]string{"words": "昏迷，叫不醒"})
	}
}

// warns reports that something is lost, and reads what becomes of it.
func (p *person) warns() {
	p.t.Helper()
	if page := p.do(p.open("/safety"), "safety.report", map[string]string{"sort": "breach", "title": "登记本找不到了", "people": "2"}); page != nil {
		p.open(page.URL.Path)
	}
}

// secretText is how a page shows the secret of a second factor.
var secretText = regexp.MustCompile(`[A-Z2-7]{4}( [A-Z2-7]{4}){7}`)

// hasAnApp sets up a second factor with an app on their telephone.
func (p *person) hasAnApp() {
	p.t.Helper()
	page := p.open("/identity/factor")
	if next := p.do(page, "identity.begin-factor", map[string]string{"enrolment": formclient.DemoEnrolmentCode}); next != nil { // else they began before
		page = next
	}
	secret, err := base32.StdEncoding.WithPadding(base32.NoPadding).DecodeString(strings.ReplaceAll(secretText.FindString(page.Text), " ", ""))
	if err != nil || len(secret) == 0 {
		p.t.Errorf("no secret for the app on %s, %v", page.Short(), err)
	}
	p.do(page, "identity.confirm-factor", map[string]string{"code": otp.Code(secret, otp.Step(p.now()))})
}

// alarms books until the questions before a visit are such that an answer alarms.
func (p *person) alarms() {
	p.t.Helper()
	for _, session := range p.sessions() {
		if booking := p.booksAt(session); booking != "" {
			p.answers(booking)
		}
		if p.alarmed {
			return
		}
	}
}

// reads sits down at the cuff and looks at what it measured before.
func (p *person) reads() {
	p.t.Helper()
	p.measures()
	for _, l := range p.open("/exam/mine").LinksTo("/exam/mine/") {
		p.open(l.Href)
	}
}

// closesAccount asks what is held, has something corrected, and closes the account.
func (p *person) closesAccount() {
	p.t.Helper()
	for _, path := range []string{"/privacy", "/privacy/mine", "/privacy/copy"} {
		p.open(path)
	}
	p.do(p.open("/privacy/ask/correct"), "privacy.ask", nil)
	p.do(p.open("/privacy/ask/leave"), "privacy.leave", map[string]string{"sure": "true"})
}

// copies gives somebody's data to them at the desk, and answers who asked about theirs.
func (p *person) copies() {
	p.t.Helper()
	for _, l := range p.open("/identity/find?q=wang").LinksTo("/identity/person/") {
		who := strings.TrimPrefix(l.Href, "/identity/person/")
		p.open("/privacy/person/" + who)
		p.open("/privacy/file/" + who)
		p.open("/signature/of/consent/" + who + ".basic")
		p.open("/privacy/person/" + who + "/ask/erase")
		p.do(p.open("/privacy/special/"+who), "privacy.open-special", map[string]string{"why": "复诊，要看以前的检查"})
		break
	}
	for _, l := range p.open("/privacy/requests").LinksTo("/privacy/requests/") {
		p.do(p.open(l.Href), "privacy.answer", nil)
		break
	}
}

// rings calls the village doctor.
func (p *person) rings() {
	p.t.Helper()
	for _, f := range p.open("/").Forms {
		if strings.HasPrefix(f.Action, screen.CallPath) {
			p.press(f, nil)
			return
		}
	}
}

// answersCalls answers whoever rang, stands at the kiosk beside them, and ends it.
func (p *person) answersCalls() {
	p.t.Helper()
	page := p.do(p.open("/identity/calls"), "identity.answer", nil)
	if page != nil {
		page = p.do(page, "identity.take-over", nil)
	}
	if page != nil {
		p.do(page, "identity.close-call", nil)
	}
	p.do(p.open("/identity/calls"), "identity.close-call", nil)
}

package privacy_test

import (
	"strings"
	"testing"
	"time"

	"github.com/go-json-experiment/json"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/datarequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/oversight/privacy"
	"xiangyi/protocol/care/service/oversight/safety"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/serviceregistry"
)

var (
	doctor     = protocol.Actor{ID: "vd01", Role: care.Doctor, Method: care.ByPassword, Assurance: 2, Terminal: "v01-desk"}
	elsewhere  = protocol.Actor{ID: "vd02", Role: care.Doctor, Method: care.ByPassword, Assurance: 2, Terminal: "v02-desk"}
	county     = protocol.Actor{ID: "d01", Role: care.CountyDoctor, Method: care.ByPassword, Assurance: 2, Terminal: "portal"}
	supervisor = protocol.Actor{ID: "q01", Role: care.Supervisor, Method: care.ByPassword, Assurance: 2, Terminal: "portal"}
)

// village is a county and two stations with all services, and a woman of seventy-seven
// who agreed to everything, chose a password and had her blood pressure taken.
func village(t *testing.T) (w *caretest.World, v01 *caretest.Site, who protocol.Actor) {
	t.Helper()
	w = caretest.New(t, serviceregistry.Services()...)
	w.County().Run(identity.Initial()...)
	v01 = w.Station("v01")
	w.Settle()
	s, err := identity.ByCard(t.Context(), v01.Engine, "v01-k1", identity.Card{Name: "张示例", Number: "990101195203091226", Sex: "2", Ethnic: "01", Address: "示范省示范市示范县石坝镇一村1号"})
	if err != nil {
		t.Fatal(err)
	}
	who = s.Actor
	for _, p := range []care.ConsentPurpose{care.ConsentBasic, care.ConsentHealth, care.ConsentNotice} {
		page := caretest.Show[identity.ConsentPage](v01, who, "identity.consent-page", map[string]any{"purpose": p})
		v01.Do(who, "identity.consent", identity.Agreement{Person: who.ID, Purpose: p, Version: page.Form.Version})
	}
	v01.Do(doctor, "identity.contact", identity.Contact{Person: who.ID, Phone: "13800138000", Keep: true})
	v01.Do(who, "identity.wishes", identity.Wishes{Person: who.ID, SMS: true})
	v01.Do(who, "identity.set-pin", identity.NewPIN{Person: who.ID, Secret: identity.Secret{Text: "739218", Again: "739218", Salt: strings.Repeat("ab", 16)}})
	v01.Do(doctor, "exam.enter", vitalsigns.Entry{Person: who.ID, Systolic: "128", Diastolic: "82", Temperature: "36.60", Technique: "auscultation"})
	w.Settle()
	return w, v01, who
}

func copyOf(t *testing.T, s *caretest.Site, who protocol.Actor, person care.ID) (privacy.Copy, string) {
	t.Helper()
	file := caretest.Show[care.File](s, who, "privacy.file", map[string]any{"person": person})
	var c privacy.Copy
	if err := json.Unmarshal(file.Data, &c); err != nil {
		t.Fatal(err)
	}
	return c, string(file.Data)
}

func TestAPersonTakesAWholeCopyWithoutSecrets(t *testing.T) {
	_, v01, who := village(t)
	c, text := copyOf(t, v01, who, "")
	for _, want := range []string{"张示例", "990101195203091226", "13800138000", "36.60", "128"} {
		if !strings.Contains(text, want) {
			t.Errorf("%s is missing from the copy", want)
		}
	}
	in := map[protocol.Ref]bool{}
	for _, p := range c.Parts {
		if p.Name == "" || p.Purpose == "" || p.Kept == "" {
			t.Errorf("%s does not say what it is, what for, or how long", p.Kind)
		}
		for _, e := range p.Records {
			in[protocol.Ref{Kind: p.Kind, ID: e.ID}] = true
		}
	}
	// Whatever the store holds under her name is in it, whichever service wrote it.
	items, err := v01.Next(t.Context(), 0, 1<<20, protocol.AllValues)
	if err != nil {
		t.Fatal(err)
	}
	for _, it := range items {
		for _, wr := range it.Change.Writes {
			switch {
			case wr.Subject != who.ID:
			case care.LabelOf(wr.Class) == 4 && !in[wr.Ref]:
				t.Errorf("%s is held and not in the copy", wr.Ref.Kind)
			case care.LabelOf(wr.Class) == 5 && in[wr.Ref]:
				t.Errorf("the copy holds a secret: %s", wr.Ref.Kind)
			}
		}
	}
	paper := caretest.Show[privacy.Paper](v01, who, privacy.PaperView, nil)
	if len(paper.Parts) < len(c.Parts) {
		t.Errorf("%d sections on paper", len(paper.Parts))
	}
	neighbour := protocol.Actor{ID: "p-neighbour", Role: care.Resident, Method: care.ByCard, Assurance: 2}
	v01.ShowRefused("not-yours", neighbour, "privacy.file", map[string]any{"person": who.ID})
}

func TestARequestIsAnsweredInTimeOrASupervisorHears(t *testing.T) {
	w, v01, who := village(t) // a Monday morning
	v01.Refused("words-missing", who, "privacy.ask", privacy.Asking{Person: who.ID, About: datarequest.Correct})
	v01.Refused("deceased-at-desk", who, "privacy.ask", privacy.Asking{Person: who.ID, About: datarequest.Deceased, Words: "我是女儿"})
	id := v01.Do(who, "privacy.ask", privacy.Asking{Person: who.ID, About: datarequest.Correct, Words: "住址写错了"}).About.ID
	v01.Refused("asked-already", who, "privacy.ask", privacy.Asking{Person: who.ID, About: datarequest.Correct, Words: "住址写错了"})
	mine := caretest.Show[privacy.MinePage](v01, who, "privacy.mine", nil)
	if len(mine.Asked) != 1 || mine.Asked[0].Due != "2030-01-28" { // three weeks without their weekends
		t.Errorf("%+v", mine.Asked)
	}
	w.Settle()
	w.Advance(22 * 24 * time.Hour)
	w.Chores()
	w.Chores()
	waits := func(want int) {
		t.Helper()
		w.Settle()
		w.County().Look(func(r protocol.Reader) error {
			found, err := caretest.Collect[care.Task](r, care.TasksByFor.Where("supervisor", "open"))
			if len(found) != want {
				t.Errorf("%d tasks for the supervisor, want %d", len(found), want)
			}
			return err
		})
	}
	waits(1)
	w.Station("v02").Refused("not-here", elsewhere, "privacy.answer", privacy.Reply{Request: id, Granted: true, Answer: "已经改正"})
	granted := caretest.Show[privacy.RequestPage](v01, doctor, "privacy.request", map[string]any{"request": id}).Granted
	if !granted.Required || granted.Options[0].Checked || granted.Options[1].Checked {
		t.Errorf("the outcome is not left to the person who answers: %+v", granted)
	}
	v01.Refused("answer-missing", doctor, "privacy.answer", privacy.Reply{Request: id})
	v01.Do(doctor, "privacy.answer", privacy.Reply{Request: id, Granted: true, Answer: "已经改正"})
	waits(0)
	v01.Refused("answered", doctor, "privacy.answer", privacy.Reply{Request: id, Answer: "再答一次"})
	if mine = caretest.Show[privacy.MinePage](v01, who, "privacy.mine", nil); mine.Asked[0].Answer != "已经改正" {
		t.Errorf("%+v", mine.Asked)
	}
}

// The law keeps the records of care: the person is told so, with the year, before and
// after asking.
func TestWhoAsksForDeletionIsToldWhatTheLawKeeps(t *testing.T) {
	_, v01, who := village(t)
	page := caretest.Show[privacy.AskPage](v01, who, "privacy.ask-form", map[string]any{"about": datarequest.Erase})
	v01.Do(who, "privacy.ask", privacy.Asking{Person: who.ID, About: datarequest.Erase, Words: "都删掉"})
	mine := caretest.Show[privacy.MinePage](v01, who, "privacy.mine", nil)
	if page.Kept != 2045 || mine.Asked[0].Kept != 2045 {
		t.Errorf("told %d before and %d after, want 2045", page.Kept, mine.Asked[0].Kept)
	}
}

// PIPL 31: children have rules of their own, and who decides for one comes upon them where they are asked.
func TestChildrenHaveRulesOfTheirOwn(t *testing.T) {
	_, v01, who := village(t)
	for _, actor := range []protocol.Actor{{Role: care.Visitor, Terminal: "v01-k1"}, who, doctor} {
		page := caretest.Show[privacy.RulesPage](v01, actor, "privacy.children", nil)
		if len(page.Parts[0].Rows) != 3 || len(page.Parts[1].Rows) < 5 || len(page.Can.Steps) < 4 || (page.Go != nil) != (actor.Role == care.Resident) {
			t.Errorf("%s reads %+v", actor.Role, page)
		}
	}
	child, err := identity.ByCard(t.Context(), v01.Engine, "v01-k1", identity.Card{Name: "张小样", Number: "990101202201013016", Sex: "1", Ethnic: "01"})
	if err != nil {
		t.Fatal(err)
	}
	ask := map[string]any{"purpose": care.ConsentBasic}
	page := caretest.Show[identity.ConsentPage](v01, child.Actor, "identity.consent-page", ask)
	if !page.Guarded {
		t.Error("a child of eight is asked like a grown person")
	}
	v01.Refused("guardian-needed", child.Actor, "identity.consent", identity.Agreement{Person: child.Actor.ID, Purpose: care.ConsentBasic, Version: page.Form.Version})
	set := caretest.Templates(t, serviceregistry.Screens(serviceregistry.Services())...)
	var out strings.Builder
	if err := set.Render(&out, "identity/consent", screen.Page{Chrome: screen.Chrome{Channel: screen.Kiosk, Lang: screen.Chinese}, Body: page}); err != nil || !strings.Contains(out.String(), `href="/privacy/children"`) {
		t.Errorf("the page that asks does not lead to the rules (%v)", err)
	}
}

// What people write may hold the number of a card. Nowhere does it stand whole, nor at the county.
func TestNoNumberOfACardIsKeptWhole(t *testing.T) {
	w, v01, who := village(t)
	const bank, insured = "6222000000000000004", "A12345678"
	text := "退费请退到 6222 0000 0000 0000 004，医保卡号 " + insured
	v01.Do(who, "safety.complain", safety.Grievance{Title: "收费有疑问", Words: text})
	v01.Do(who, "privacy.ask", privacy.Asking{Person: who.ID, About: datarequest.Correct, Words: text + " 或 " + bank})
	w.Settle()
	found := 0
	for _, s := range []*caretest.Site{v01, w.County()} {
		s.Look(func(r protocol.Reader) error {
			all, err := r.AllAbout(who.ID)
			for _, h := range all {
				rec, err := r.Get(h.Ref)
				if err != nil {
					return err
				}
				kept := strings.ReplaceAll(string(rec.Head().Value), " ", "")
				if strings.Contains(kept, bank) || strings.Contains(kept, insured) {
					t.Errorf("%s keeps the number of a card in %s", r.Site(), h.Ref.Kind)
				}
				if strings.Contains(kept, "****0004") && strings.Contains(kept, "******5678") {
					found++
				}
			}
			return err
		})
	}
	if found < 4 {
		t.Errorf("the last four digits stand in %d records, want two at two places", found)
	}
}

// PIPL 24: people read what programs judge by themselves, and turn off the advice. What is dangerous is said all the same.
func TestWhatTheMachineJudgesIsToldAndItsAdviceCanBeTurnedOff(t *testing.T) {
	_, v01, who := village(t)
	measured := func(systolic protocol.Decimal) vitalsigns.Result {
		id := v01.Do(doctor, "exam.enter", vitalsigns.Entry{Person: who.ID, Systolic: systolic, Diastolic: "84", Technique: "auscultation"}).About.ID
		return caretest.Show[vitalsigns.Result](v01, who, "exam.result", map[string]any{"observation": id})
	}
	if page := caretest.Show[privacy.RulesPage](v01, protocol.Actor{Role: care.Visitor, Terminal: "v01-k1"}, "privacy.automatic", nil); len(page.Parts[0].Rows) < 3 || page.Go != nil {
		t.Errorf("a visitor reads %+v", page)
	}
	with := measured("152").Advice
	turn := func() {
		t.Helper()
		b := caretest.Show[privacy.RulesPage](v01, who, "privacy.automatic", nil).Go
		v01.Do(who, "identity.advice", identity.Advising{Person: who.ID, Plain: b.Fields[1].Value == "true"})
	}
	turn()
	plain, danger := measured("152"), measured("205")
	if plain.Advice.Title == with.Title || plain.Figure != "152/84" {
		t.Errorf("turned off, the machine says %+v", plain)
	}
	if danger.Alarm == nil || danger.Advice.Title == plain.Advice.Title {
		t.Errorf("a danger is not told: %+v", danger)
	}
	turn()
	if again := measured("152").Advice; again.Title != with.Title {
		t.Errorf("turned on again, it says %+v", again)
	}
}

func TestAWithdrawalStopsProcessingEverywhereByTheNextSync(t *testing.T) {
	w, v01, who := village(t)
	look := map[string]any{"person": who.ID}
	w.County().Do(county, "privacy.tie", privacy.Reason{Person: who.ID, Why: "同事请我看看"})
	caretest.Show[any](w.County(), county, "exam.person", look)
	v01.Cut()
	v01.Do(who, "identity.withdraw", identity.Withdrawal{Person: who.ID, Purpose: care.ConsentHealth})
	v01.ShowRefused("no-consent", doctor, "exam.person", look)
	w.Settle()
	caretest.Show[any](w.County(), county, "exam.person", look) // nobody could tell the county yet
	v01.Restore()
	w.Settle()
	for _, view := range []protocol.ActionName{"exam.person", "report.person", "media.person"} {
		w.County().ShowRefused("no-consent", county, view, look)
	}
	w.County().Refused("no-consent", county, "exam.enter", vitalsigns.Entry{Person: who.ID, Systolic: "128", Diastolic: "82", Technique: "auscultation"})
}

// In the county everybody's records lie together. A doctor there sees those of whom they have a visit with, and another's after they said
// why; of a special disease only the former. A village doctor sees their own village.
func TestTheCountysDoctorsSeeWhomTheyCareFor(t *testing.T) {
	w, v01, who := village(t)
	c, look := w.County(), map[string]any{"person": who.ID}
	_, err := c.Model.Do(t.Context(), protocol.Order{Actor: care.Machine("test"), Action: "test.plant", Purpose: care.ForOperations}, func(tx protocol.Tx) error {
		for id, s := range map[care.ID]care.StaffMember{"d02": {Name: "覃心内", Department: "cardio", Roles: care.Clinicians}, "d03": {Name: "韦外科", Department: "surgery", Roles: care.Clinicians}, "vd01": {Name: "区村医", Organisation: "h01", Roles: care.Clinicians},
			"vd02": {Name: "仇村医", Organisation: "h02", Roles: care.Clinicians}} {
			if err := care.Put(tx, care.StaffKind, id, &s); err != nil {
				return err
			}
		}
		for id, site := range map[care.ID]protocol.Site{"h01": "v01", "h02": "v02"} {
			if err := care.Put(tx, care.OrganisationKind, id, &care.Organisation{Name: "示例卫生站", Type: "village", Site: site}); err != nil {
				return err
			}
		}
		a := appointment.Appointment{Person: who.ID, State: appointment.Booked, Department: "cardio", Doctor: "d01", Start: tx.Now().AddDate(0, 0, 3), End: tx.Now().AddDate(0, 0, 3), At: tx.Now(), Changed: tx.Now()}
		return care.Put(tx, appointment.AppointmentKind, "a1", &a)
	})
	if err != nil {
		t.Fatal(err)
	}
	as := func(id care.ID, role care.Role) protocol.Actor {
		return protocol.Actor{ID: id, Role: role, Method: care.ByPassword, Assurance: 2, Terminal: "portal"}
	}
	surgeon := as("d03", care.CountyDoctor)
	for _, theirs := range []protocol.Actor{county, as("d02", care.CountyDoctor), as("vd01", care.Doctor)} {
		caretest.Show[any](c, theirs, "exam.person", look)
	}
	c.ShowRefused("no-tie", as("vd02", care.Doctor), "exam.person", look)
	for _, view := range []protocol.ActionName{"exam.person", "report.person", "media.person"} {
		c.ShowRefused("no-tie", surgeon, view, look)
	}
	c.Refused("not-attending", surgeon, "privacy.open-special", privacy.Reason{Person: who.ID, Why: "想看看以前的"})
	c.Refused("why-missing", surgeon, "privacy.tie", privacy.Reason{Person: who.ID, Why: "看"})
	c.Do(surgeon, "privacy.tie", privacy.Reason{Person: who.ID, Why: "急诊请我会诊"})
	caretest.Show[any](c, surgeon, "exam.person", look)
	c.Refused("not-attending", surgeon, "privacy.open-special", privacy.Reason{Person: who.ID, Why: "想看看以前的"})
	c.Do(county, "privacy.open-special", privacy.Reason{Person: who.ID, Why: "复诊前看病史"})
	w.Settle()
	rows := caretest.Show[identity.Looks](v01, who, "identity.my-looks", nil).Table.Rows
	if len(rows) != 1 || rows[0].Cells[2].Text != "急诊请我会诊" {
		t.Errorf("she reads of %+v", rows)
	}
	w.Advance(25 * time.Hour)
	c.ShowRefused("no-tie", surgeon, "exam.person", look)
	_, err = c.Model.Do(t.Context(), protocol.Order{Actor: care.Machine("test"), Action: "test.plant", Purpose: care.ForCare}, func(tx protocol.Tx) error {
		critical := care.Task{Reason: "critical", For: care.CountyDoctor, Person: who.ID, State: "open", Opened: tx.Now()}
		return care.Put(tx, care.TaskKind, "critical-1", &critical)
	})
	if err != nil {
		t.Fatal(err)
	}
	caretest.Show[any](c, surgeon, "exam.person", look) // a critical value waits for nobody's reason

	task := care.Task{Reason: "report", For: care.Doctor, Site: "v01", Person: who.ID, State: "open", Opened: w.Now()}
	c.Seed(protocol.Ref{Kind: care.KindTask, ID: "routine"}, who.ID, &task)
	c.ShowRefused("no-tie", as("vd02", care.Doctor), "exam.person", look)
	task.Now = true
	c.Seed(protocol.Ref{Kind: care.KindTask, ID: "urgent"}, who.ID, &task)
	c.ShowRefused("no-tie", as("vd02", care.Doctor), "exam.person", look)
	task.Site = "v02" // she was taken ill there
	c.Seed(protocol.Ref{Kind: care.KindTask, ID: "visiting"}, who.ID, &task)
	caretest.Show[any](c, as("vd02", care.Doctor), "exam.person", look)
}

func TestWhoLeavesIsLeftAloneEverywhere(t *testing.T) {
	w, v01, who := village(t)
	finger := caretest.Show[identity.ConsentPage](v01, who, "identity.consent-page", map[string]any{"purpose": care.ConsentFinger})
	v01.Do(who, "identity.consent", identity.Agreement{Person: who.ID, Purpose: care.ConsentFinger, Version: finger.Form.Version})
	v01.Refused("not-sure", who, "privacy.leave", privacy.Leaving{Person: who.ID})
	v01.Do(who, "privacy.leave", privacy.Leaving{Person: who.ID, Sure: true})
	w.Settle()
	for _, s := range []*caretest.Site{v01, w.County()} {
		s.ShowRefused("no-consent", county, "exam.person", map[string]any{"person": who.ID})
		s.Look(func(r protocol.Reader) error {
			p, _, err := care.Read(r, care.ResidentKind, who.ID)
			if p.Phone != "" || p.Notices.SMS || p.Name == "" {
				t.Errorf("%+v stands", p)
			}
			if given, _ := care.Consented(r, who.ID, care.ConsentFinger); given {
				t.Error("their fingerprint still opens the account")
			}
			return err
		})
	}
	if mine := caretest.Show[privacy.MinePage](v01, who, "privacy.mine", nil); mine.Asked[0].Kept != 2045 {
		t.Errorf("%+v", mine.Asked)
	}
	w.Advance(time.Hour)
	if _, err := identity.ByPIN(t.Context(), v01.Engine, "v01-k1", "13800138000", "739218"); err == nil {
		t.Error("the password still opens the account")
	}
}

// Whatever is held for a purpose, the page that everybody can read says so.
func TestEveryPurposeIsToldInPlainWords(t *testing.T) {
	_, v01, _ := village(t)
	page := caretest.Show[privacy.NoticePage](v01, protocol.Actor{Role: care.Visitor, Terminal: "v01-k1"}, "privacy.notice", nil)
	told := map[string]bool{}
	for _, r := range page.Why.Rows {
		told[r.Key] = r.Value != ""
	}
	if len(page.Who.Rows) == 0 || len(page.Time.Rows) == 0 || len(page.Rights.Steps) < 5 {
		t.Errorf("%+v", page)
	}
	for _, h := range care.Holdings() {
		if name := privacy.PurposeName(h.Purpose); !told[name] {
			t.Errorf("%s is held for %q, and nobody is told", h.Kind, h.Purpose)
		}
	}
}

func TestAClosureOutlastsAConcurrentEdit(t *testing.T) {
	for _, phone := range []string{"13800138000", "13900139000"} {
		w, v01, who := village(t)
		w.County().Seed(care.StaffKind.Ref(doctor.ID), "", &care.StaffMember{Name: "区村医", Organisation: "h01", Roles: care.Clinicians})
		w.County().Seed(care.OrganisationKind.Ref("h01"), "", &care.Organisation{Name: "示例卫生站", Type: "village", Site: "v01"})
		v01.Cut()
		v01.Do(who, "privacy.leave", privacy.Leaving{Person: who.ID, Sure: true})
		w.Advance(time.Minute)
		w.County().Do(doctor, "identity.contact", identity.Contact{Person: who.ID, Phone: phone, Address: "新村9号"})
		w.Settle()
		v01.Restore()
		w.Settle()
		for _, s := range []*caretest.Site{v01, w.County()} {
			s.Look(func(r protocol.Reader) error {
				p, err := care.PersonOf(r, who.ID)
				if p.Phone != "" || p.Address == "新村9号" {
					t.Errorf("%s keeps %q, %q", r.Site(), p.Phone, p.Address)
				}
				return err
			})
			for _, method := range []protocol.Method{care.BySMS, care.ByPassword} {
				s.Refused("account-closed", care.Machine("door"), "identity.signin", identity.Entered{Holder: who.ID, Method: method})
			}
		}
	}
}

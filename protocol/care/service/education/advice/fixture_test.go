package advice

import (
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/medicine"
)

var (
	visitor  = care.Actor{Role: care.Visitor}
	doctor   = caretest.Staff("v1", care.Doctor)
	author   = caretest.Staff("d1", care.CountyDoctor)
	reviewer = caretest.Staff("d2", care.CountyDoctor)
)

// world has a station whose uplink is cut, with a diabetic of 70 and a healthy woman of 30.
type world struct {
	*caretest.World
	t          *testing.T
	service    care.Service
	station    *caretest.Site
	pages      *caretest.Pages
	old, young care.Actor
}

func newWorld(t *testing.T) *world {
	people := caretest.People(care.KindItem, chart.KindVisitNote, chart.KindMedicationStatement)
	for i := range people.Kinds {
		people.Kinds[i].Indexes = []protocol.Index{{Name: "person", Fields: []string{"person"}, Time: "at"}}
		if people.Kinds[i].Kind == care.KindItem {
			people.Kinds[i].Class = protocol.ClassPublic // as in the catalogue
		}
	}
	w := &world{t: t, service: WithChecks(medicine.JudgeNamed, nil)}
	w.World = caretest.New(t, people, w.service)
	w.station = w.Station("v01")
	register := func(id care.ID, name string, age int) care.Actor {
		p := care.Person{Name: name, Sex: "2", Birth: day(w.Now().AddDate(-age, 0, -1))}
		return w.station.Register(id, p, care.ConsentBasic, care.ConsentHealth)
	}
	w.old, w.young = register("p1", "王样例", 70), register("p2", "李样本", 30)
	w.station.Seed(protocol.Ref{Kind: care.KindStatement, ID: "s1"}, "p1", &summary.Statement{
		Person: "p1", At: w.Now(), Fact: summary.Condition, Status: summary.Active, Key: "E11.9", Name: "2型糖尿病",
	})
	w.County().Seed(care.ItemRef(Item), "", &care.Item{State: care.ItemOnline})
	w.County().Seed(care.StaffKind.Ref(reviewer.ID), "", &care.StaffMember{Name: "陈示例", Roles: reviewers})
	w.sync()
	return w
}

func (w *world) sync() {
	w.station.Restore()
	w.Settle()
	w.station.Cut()
}

func about(who care.Actor) care.AboutPerson { return care.AboutPerson{Person: who.ID} }

func (w *world) ask(who care.Actor, text string) answerPage { return w.followUp(who, "", text) }

func (w *world) followUp(who care.Actor, previous care.ID, text string) answerPage {
	return w.reread(who, w.station.Do(who, "advice.ask", Ask{about(who), text, previous}).About.ID)
}

// choose takes the first offer of a page without an answer.
func (w *world) choose(who care.Actor, p answerPage) answerPage {
	if p.Shown != nil || len(p.Offers) == 0 {
		return p
	}
	if p.ID == "" {
		return caretest.Show[answerPage](w.station, who, "advice.search", screenedSearch{Search{p.Text}, p.Answers, p.Offers[0].Text(), false})
	}
	w.station.Do(who, "advice.choose", Choice{OneInquiry{p.ID}, p.Offers[0].Text()})
	return w.reread(who, p.ID)
}

func (w *world) askAndChoose(who care.Actor, text string) answerPage {
	return w.choose(who, w.ask(who, text))
}

// search asks anonymously, with the answers to the danger screen, and takes the first offer.
func (w *world) search(text, answers string) answerPage {
	in := screenedSearch{Search: Search{text}, Answers: answers}
	return w.choose(visitor, caretest.Show[answerPage](w.station, visitor, "advice.search", in))
}

func (w *world) reread(who care.Actor, id care.ID) answerPage {
	return caretest.Show[answerPage](w.station, who, "advice.answer", OneInquiry{id})
}

func (w *world) task(inquiry care.ID) (task care.Task) {
	w.station.Look(func(r protocol.Reader) (err error) {
		task, err = care.ReadOrNone(r, care.TaskKind, taskID(inquiry))
		return err
	})
	return task
}

// says checks a rendered answer. A text that begins with ! must be absent.
func (w *world) says(p answerPage, texts ...string) {
	w.t.Helper()
	if w.pages == nil {
		w.pages = caretest.PagesOf(w.t, w.service)
	}
	html := w.pages.Show("advice/answer", p, screen.Chinese, screen.Mode{})
	for _, text := range texts {
		if text, absent := strings.CutPrefix(text, "!"); strings.Contains(html, text) == absent {
			w.t.Errorf("answer to %s (%s%s): has %q = %v", p.Text, p.Article, p.Flag, text, absent)
		}
	}
}

func (w *world) enableModel() {
	w.County().Do(care.Machine("llm"), ConfigureAction, Settings{Model: "m", Answers: true, Suggestions: true})
	w.sync()
}

func (w *world) generate(id care.ID, text string) {
	w.sync()
	w.County().Do(care.Machine("llm"), CompleteAction, Completion{id, true, text})
	w.sync()
}

package advice

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/care/service/education/advice/knowledge"
	"xiangyi/protocol/host/web/webtest"
)

func (w *world) library() (lib *library) {
	w.station.Look(func(r protocol.Reader) (err error) {
		lib, _, err = readLibrary(r)
		return err
	})
	return lib
}

func TestAMissedDoseIsNoOverdose(t *testing.T) {
	w := newWorld(t)
	for _, who := range []care.Actor{w.old, w.young} {
		w.says(w.ask(who, "今早忘了吃降糖药，中午要补吗"), "不吃双份", "空着肚子补吃", "!您说的情况")
	}
}

func TestADoubleDoseIsSentToADoctor(t *testing.T) {
	w := newWorld(t)
	for _, text := range []string{"降糖药早上吃了两回咋办", "忘了已经吃过，又吃了一遍格列美脲", "降压药今天吃了两遍"} {
		w.says(w.search(text, "who:adult=yes signs=no now:RF10:dose=no"), "马上带药盒就医")
	}
}

func TestAGroupsProhibitionReplacesTheAllowance(t *testing.T) {
	const allowance, minor = "一两 38 度", "不满 18 岁任何酒都不喝"
	w := newWorld(t)
	w.enableModel()
	son := w.askAndChoose(w.old, "儿子十四岁，过年能喝酒吗")
	w.says(son, minor, "侧卧", "!"+allowance, "!请 AI 换个说法")
	w.says(w.choose(w.old, w.followUp(w.old, son.ID, "那能喝啤酒吗")), minor, "!"+allowance)
	w.says(w.askAndChoose(w.young, "怀孕了能喝点米酒吗"), "任何酒都不喝", "!"+allowance)
	w.says(w.askAndChoose(w.young, "怀了五个月，能喝点黄酒不"), "任何酒都不喝", "!"+allowance)
	for _, text := range []string{"儿子十二岁能喝酒吗", "孙子16岁能喝酒吗", "孙子十六了，能喝酒吗"} {
		w.says(w.search(text, "who:adult=yes signs=no"), minor, "!"+allowance)
	}
	for age := 12; age <= 18; age++ {
		person := care.Person{Name: "石小宝", Sex: "1", Birth: day(w.Now().AddDate(-age, 0, -1))}
		who := w.station.Register(care.ID(fmt.Sprint("t", age)), person, care.ConsentBasic, care.ConsentHealth)
		w.station.Do(who, "advice.personalise", Personalise{about(who), true})
		if p := w.askAndChoose(who, "过年能喝酒吗"); age < 18 {
			w.says(p, minor, "!"+allowance)
		} else {
			w.says(p, allowance, "!"+minor)
		}
	}
}

func TestAStarterApprovedWithoutTheFieldWithholdsToo(t *testing.T) {
	w, approved := newWorld(t), starter("alcohol")
	approved.Version, approved.Article.Withheld, approved.Article.Notes = 1, "", ""
	shown := w.library().showFor(approved, &Inquiry{Text: "喝酒", Traits: []string{knowledge.Teen}})
	w.says(answerPage{Shown: shown}, "任何酒都不喝", "还没有经过医生审核", "!38 度")
}

func TestEveryArticleWithholdsWhatItDeclares(t *testing.T) {
	lib := newWorld(t).library()
	for _, p := range lib.all {
		for _, rule := range knowledge.Lines(p.Article.Withheld) {
			label, words, _ := strings.Cut(rule, "：")
			s := lib.showFor(*p, &Inquiry{Text: words, Traits: []string{knowledge.TraitOf(label).Code}})
			general := s.Answer + s.Article.Summary + s.Article.EnglishSummary + strings.Join(s.Steps, "")
			shown := func(word string) bool { return strings.Contains(general, word) }
			if slices.ContainsFunc(strings.Fields(words), shown) || words == "" && general != "" || len(s.Lead)+len(s.Notes) != 1 {
				t.Errorf("%s, %s: %v %v %s", p.Article.ID, rule, s.Lead, s.Notes, general)
			}
		}
		if s := lib.showFor(*p, &Inquiry{Traits: []string{knowledge.Teen}}); len(s.Lead)+len(s.Notes)+len(s.Cautions) == 0 {
			t.Errorf("%s answers a teenager as an adult", p.Article.ID)
		}
	}
}

func TestNoWarningRemovesAProhibition(t *testing.T) {
	w, forbids := newWorld(t), regexp.MustCompile(`(不要|不能|不自己|不喝|不吃|不用|绝不)\p{Han}+`)
	for _, p := range w.library().all {
		a := p.Article
		page := answerPage{Shown: show(*p), Warning: &knowledge.Warning{Article: &a, Line: knowledge.Lines(a.Warnings)[0]}}
		page.Text = a.Title
		page.Shown.dropSelfCare(page.Warning)
		w.says(page, forbids.FindAllString(a.Summary+a.Steps+a.Warnings+a.Notes, -1)...)
	}
}

func TestTheAnswerLeadsInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	w, tab := newWorld(t), webtest.Browser(t, 390, 750)
	b := w.browse(tab, care.Phone, w.young, "zh-CN")
	for _, c := range [][2]string{
		{"忘了吃药怎么办", "不要吃双份，下一次照原来的量"},
		{"儿子十四岁，过年能喝酒吗", "任何酒都不喝"},
		{"怀孕了能喝点米酒吗", "包括甜米酒"},
		{"尿酸高还能不能喝老火汤", "少喝老火汤"},
	} {
		b.open("/advice").ask(c[0], c[1]).judge()
		const lead = `(p => p.getBoundingClientRect().bottom < 650 ? p.innerText : 'too low')(document.querySelector(':is(article, #stated-dose) > p'))`
		if got := webtest.Eval[string](t, tab, lead); !strings.Contains(got, c[1]) {
			t.Errorf("%s leads with %s", c[0], got)
		}
	}
	b.open("/advice").ask("发烧39度五天了", "不要捂汗").judge()
	if text := webtest.Eval[string](t, tab, "document.body.innerText"); strings.Contains(text, "孩子") {
		t.Errorf("an adult's fever: %s", text)
	}
}

func TestAnotherWomansPregnancyDropsTheAskersConditions(t *testing.T) {
	lib := newWorld(t).library()
	pregnant := screening.Reply{Question: "who:maternal", Value: "yes"}
	for own, answers := range map[bool][]screening.Reply{true: {pregnant}, false: {{Question: "who:other", Value: "yes"}, pregnant}} {
		q := Inquiry{Text: "怀了五个月能喝米酒吗", Traits: []string{"hypertension"}}
		lib.answerFor(&q, screening.Complaint{Answers: answers})
		if slices.Contains(q.Traits, "hypertension") != own {
			t.Errorf("her own: %t; traits %v", own, q.Traits)
		}
	}
}

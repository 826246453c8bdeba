package advice

import (
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/care/service/education/advice/knowledge"
	"xiangyi/protocol/triage"
)

// Every article is asked for by its title, for every group, by the chart and by the danger screen's answer.
func TestNoHomeCareReachesAGroupThatItWasNotWrittenFor(t *testing.T) {
	var lib *library
	w := newWorld(t)
	w.station.Look(func(r protocol.Reader) (err error) {
		lib, _, err = readLibrary(r)
		return err
	})
	answered := map[triage.Group]int{}
	for _, a := range lib.visible {
		for _, group := range triage.Groups() {
			check := func(q Inquiry, patient triage.Group) {
				ids := []string{q.Article}
				for _, offer := range lib.offers(&q, patient) {
					if len(q.groupNotes(offer.Article)) == 0 { // else a choice may show that note alone
						ids = append(ids, offer.Article.ID)
					}
				}
				for _, id := range ids {
					if id != "" && !slices.Contains(lib.byID[id].Article.WrittenFor(), patient) {
						t.Errorf("%s, asked for %s, offers %s", a.Title, patient, id)
					}
				}
				if q.Article != "" {
					answered[patient]++
				}
			}
			q, named := Inquiry{Text: a.Title, Charted: group}, knowledge.GroupIn(a.Title)
			lib.answer(&q, nil, Inquiry{})
			if named != "" || knowledge.ReadCues(a.Title).Other { // the title names its own patient
				continue
			}
			check(q, group)
			q = Inquiry{Text: a.Title, Charted: triage.Adult}
			lib.answer(&q, nil, Inquiry{})
			lib.answerFor(&q, screening.Complaint{Answers: []screening.Reply{{Question: "who:" + string(group), Value: triage.Yes}}})
			check(q, group)
		}
	}
	for _, group := range triage.Groups() {
		if answered[group] < 20 {
			t.Errorf("only %d answers for %s", answered[group], group)
		}
	}
}

func TestAdviceFitsThePatient(t *testing.T) {
	const adultCare, noArticle = "1500 毫升", "没有适合这位病人的文章"
	w := newWorld(t)
	register := func(id care.ID, birth string) care.Actor {
		return w.station.Register(id, care.Person{Name: "石小宝", Sex: "1", Birth: birth}, care.ConsentBasic, care.ConsentHealth)
	}
	baby := w.ask(w.old, "宝宝两个月，三天没拉大便了")
	w.says(baby, "!"+adultCare, "!便秘怎么办")
	w.says(w.askAndChoose(w.old, "孙子三岁，便秘"), "不要自己给孩子用泻药", "请村医回答", "!"+adultCare)
	w.says(w.followUp(w.old, baby.ID, "那能喝水吗"), "!可以这样做", "!每天喝多少水")
	w.says(w.search("便秘", "who:infant=yes signs=no"), noArticle, "!"+adultCare)
	w.says(w.search("便秘", "who:adult=yes signs=no"), adultCare)
	w.says(w.search("长疖子", "who:infant=yes signs=no"), "婴儿长脓包要当天看医生", "!温毛巾")
	w.says(w.search("孩子打预防针", "who:adult=yes signs=no"), "!免疫规划")
	w.says(w.search("宝宝8个月拉肚子怎么办", "who:child=yes signs=no"), "孩子脱水很快", "!"+noArticle)
	w.says(w.askAndChoose(w.old, "宝宝8个月拉肚子怎么办"), "孩子脱水很快", "!"+noArticle)
	w.says(w.askAndChoose(w.old, "辅食怎么加"), "含铁米粉")
	w.says(w.askAndChoose(w.old, "孩子咳嗽"), "孩子感冒咳嗽", "!咳嗽、有痰怎么办")
	w.says(w.askAndChoose(register("p3", ""), "便秘"), adultCare, "写给谁：大人", "!也适合", "!12 岁以上")

	child := register("p4", day(w.Now().AddDate(-12, 0, 0)))
	w.station.Do(child, "advice.personalise", Personalise{about(child), true})
	w.says(w.ask(child, "便秘"), noArticle, "!"+adultCare)
	w.says(w.ask(child, "拉肚子"), "孩子拉肚子怎么办", "!"+noArticle)

	w.enableModel()
	w.station.Refused("no-model", w.old, "advice.rephrase", OneInquiry{baby.ID})
	w.station.Do(doctor, "advice.suggest", Suggest{about(child), "便秘"})
	w.station.Look(func(r protocol.Reader) error {
		all, err := care.All(r, GenerationKind, AllGenerations)
		if len(all) != 1 || strings.Contains(all[0].Value.Material, adultCare) {
			t.Errorf("the model's sources for a child: %+v", all)
		}
		return err
	})
}

package serviceregistry_test

import (
	"flag"
	"fmt"
	"html"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	reading "xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/care/service/education/advice"
)

var adviceQuestions = flag.String("questions", "", "print the health advice for each line of this file")

// adviceWorld asks health advice with every service in place, so that the checks read a real chart.
type adviceWorld struct {
	*specialWorld
	pages *caretest.Pages
	n     int
}

func newAdviceWorld(t *testing.T) *adviceWorld {
	return &adviceWorld{specialWorld: newSpecialWorld(t), pages: caretest.PagesOf(t, advice.Service(nil))}
}

// patient registers a woman with facts such as 70岁, 怀孕, 过敏:青霉素, 病:哮喘 and 药:华法林钠片. She is 45 by default.
func (w *adviceWorld) patient(facts string) protocol.Actor {
	w.n++
	id, age := care.ID(fmt.Sprint("a", w.n)), 45
	for fact := range strings.FieldsSeq(facts) {
		if strings.HasSuffix(fact, "岁") {
			fmt.Sscan(strings.TrimSuffix(fact, "岁"), &age)
		}
	}
	person := care.Person{Name: "王样例", Sex: "2", Birth: w.Now().AddDate(-age, 0, -2).Format(time.DateOnly)}
	w.resident = w.v01.Register(id, person, care.ConsentBasic, care.ConsentHealth)
	for i, fact := range strings.Fields(facts) {
		record := care.ID(fmt.Sprint(id, "-", i))
		s := summary.Statement{Person: id, At: w.Now(), Status: summary.Active}
		switch kind, name, _ := strings.Cut(fact, ":"); kind {
		case "药", "保密药":
			class := map[string]protocol.Class{"保密药": protocol.ClassSensitive}[kind]
			plant(w.t, w.v01, func(tx protocol.Tx) error {
				taking := chart.MedicationStatement{Person: id, Name: name, From: "2020-01-01", Until: "2199-12-31", At: tx.Now()}
				_, err := care.Write(tx, chart.MedicationStatementKind, protocol.Draft{Ref: chart.MedicationStatementKind.Ref(record), Subject: id, Class: class}, &taking)
				return err
			})
			continue
		case "过敏":
			s.Fact, s.Key, s.Name = summary.Allergy, name, name
			s.Code = strings.Join(reading.Allergens(name+"过敏").Allergens, " ")
		case "病":
			s.Fact, s.Key, s.Name = summary.Condition, name, name
		case "停", "保密停", "医院停":
			w.v01.Look(func(r protocol.Reader) (err error) {
				s, err = chart.MedicineUse(r, &chart.MedicationStatement{Person: id, Name: name})
				return err
			})
			s.At, s.Status, s.Protected = w.Now(), summary.Stopped, kind == "保密停"
			if kind == "医院停" {
				s.Reporter, s.At = summary.ByHospital, s.At.Add(time.Second)
			}
		case "怀孕":
			s.Fact, s.Until = summary.Pregnancy, w.Now().AddDate(0, 5, 0).Format(time.DateOnly)
		default:
			continue
		}
		w.v01.Seed(protocol.Ref{Kind: care.KindStatement, ID: record}, id, &s)
	}
	return w.resident
}

// ask denies every danger sign. The patient is the asker, or else one of the group.
func (w *adviceWorld) ask(who protocol.Actor, text, group string) care.ID {
	done := w.v01.Do(who, "advice.ask", map[string]any{"person": care.Self(who), "text": text})
	for range 10 {
		var s screening.Screening
		w.v01.Look(func(r protocol.Reader) (err error) {
			if done.Asks != "" {
				s, _, err = care.Read(r, screening.ScreeningKind, done.Asks)
			}
			return err
		})
		if s.Question == "" {
			break
		}
		answer := map[string]any{"id": done.Asks, "question": s.Question, "value": "no"}
		if s.Question == screening.WhoQuestion && group != "" {
			answer["value"], answer["choice"] = "yes", group
		}
		w.v01.Do(who, "triage.confirm", answer)
	}
	return done.About.ID
}

var (
	foldedHTML = regexp.MustCompile(`(?s)<details><summary>想问的不是这个.*|<details( class="hint")?>.*?</details>|<p id="limits">.*`)
	foldedCard = regexp.MustCompile(`(?s)(<details id="other-doses">.*?</summary>).*?</section>`)
	blockEnd   = regexp.MustCompile(`\s*</(p|h2|h3|li|summary|button)>\s*`)
	anyTag     = regexp.MustCompile(`(?s)<svg.*?</svg>|<[^>]*>|\n`)
	offerValue = regexp.MustCompile(`name="chosen" value="([^"]*)"`)
)

func (w *adviceWorld) html(who protocol.Actor, id care.ID) string {
	body := caretest.Show[any](w.v01, who, "advice.answer", map[string]any{"inquiry": id})
	_, live, _ := strings.Cut(w.pages.Show("advice/answer", body, screen.Chinese, screen.Mode{}), `id="live" class="advice-stack">`)
	return live
}

// visibleText is a page without its folded parts, apart from the answers of the dose card.
func visibleText(page string) string {
	page = foldedCard.ReplaceAllString(page, "$1")
	page = blockEnd.ReplaceAllString(foldedHTML.ReplaceAllString(page, ""), " ¦ ")
	return html.UnescapeString(anyTag.ReplaceAllString(page, ""))
}

func TestAdviceChecksANamedMedicineForItsPatient(t *testing.T) {
	w := newAdviceWorld(t)
	for _, c := range []struct{ facts, text, group, want string }{
		{"过敏:青霉素", "阿莫西林我能吃吗", "", "病历上写着对这种药或同类药过敏，不能用阿莫西林 !天数"},
		{"过敏:青霉素", "家里有阿莫仙，嗓子疼能吃不", "", "不能用阿莫仙"},
		{"过敏:青霉素", "消炎药要吃几天", "", "不能用消炎药（如阿莫西林）"},
		{"过敏:青霉素", "阿莫西林忘了吃", "", "不能用阿莫西林 先不要补 !想起来就吃"},
		{"过敏:青霉素", "老伴给的阿莫西林能吃吗", "", "不能用阿莫西林"},
		{"过敏:青霉素", "孙子能吃阿莫西林吗", "child", "!病历上 不等于就能用"},
		{"", "阿莫西林我能吃吗", "", "不要自己吃 不等于就能用 !病历上"},
		{"", "我青霉素过敏能吃阿莫西林吗", "", "过敏的人，不能用阿莫西林"},
		{"", "我对磺胺过敏，格列美脲能吃不", "", "对格列美脲也可能过敏 !一起用"},
		{"", "我青霉素过敏，止痛药要饭后吃不", "", "止痛药饭前吃还是饭后吃 !这种药不要自己用"},
		{"病:胃溃疡", "想吃两片双氯芬酸", "", "不要自己用双氯芬酸"},
		{"", "吃头孢会过敏吗", "", "!不能用头孢"},
		{"药:华法林钠片", "布洛芬怎么吃", "", "布洛芬和正在用的药有冲突 !一次只用一种"},
		{"药:华法林钠片", "华法林能和青菜一起吃吗", "", "!不要自己用"},
		{"药:缬沙坦胶囊 病:高血压", "降压药早上吃还是晚上吃", "", "每天固定时间吃 !不要自己用 !要当心"},
		{"病:高血压", "感冒药和降压药能一起吃吗", "", "用感冒药（如酚麻美敏）要当心 降压药照常吃"},
		{"病:哮喘", "能吃倍他乐克吗", "", "有哮喘：不要自己用倍他乐克"},
		{"病:慢性肾脏病4期", "二甲双胍怎么吃", "", "肾功能减退：不要自己用二甲双胍 !随餐"},
		{"", "我有胃溃疡能吃芬必得吗", "", "不要自己用芬必得"},
		{"", "阿司匹林布洛芬能一起吃吗", "", "阿司匹林和布洛芬不要自己一起用"},
		{"28岁 怀孕", "降压药能不能停", "", "怀孕期间不要自己用降压药（如依那普利）"},
		{"保密药:利福平胶囊", "能吃避孕药吗", "", "避孕药可能不合适 !利福平 !正在用的药"},
		{"停:盐酸二甲双胍片", "二甲双胍还能接着吃不", "", "这种药医生已经停了 停了二甲双胍 !饭前吃还是饭后吃"},
		{"停:盐酸二甲双胍片", "二甲双胍忘了吃", "", "这种药医生已经停了 !想起来就吃"},
		{"保密停:盐酸二甲双胍片", "二甲双胍还能接着吃不", "", "二甲双胍可能不合适 !停了"},
		{"停:马来酸依那普利片 药:缬沙坦胶囊", "降压药还能接着吃不", "", "!停了"},
		{"药:苯磺酸氨氯地平片 医院停:苯磺酸氨氯地平片", "络活喜还能接着吃不", "", "这种药请先问村医 医院说要停络活喜"},
		{"", "孩子发烧能吃布洛芬吗", "child", "要看孩子的年龄 满6个月 !这个年龄的孩子"},
		{"", "宝宝四个月发烧能吃美林吗", "child", "这个年龄的孩子不要自己用美林"},
		{"", "孩子5岁发烧能吃美林吗", "child", "!不要自己用美林 !要看孩子的年龄"},
	} {
		who := w.patient(c.facts)
		page := w.html(who, w.ask(who, c.text, c.group))
		got := strings.ReplaceAll(visibleText(page), " ", "")
		for want := range strings.FieldsSeq(c.want) {
			if text, absent := strings.CutPrefix(want, "!"); strings.Contains(got, text) == absent {
				t.Errorf("%s, %s: want %s in %s", c.facts, c.text, want, got)
			}
		}
		if strings.Contains(c.facts, "保密") && strings.Contains(page, "给医生看的提示") {
			t.Errorf("%s: the reason of a protected finding is folded into the page", c.text)
		}
	}
}

func TestAdviceLeadsWithWhatTheQuestionCallsFor(t *testing.T) {
	w := newAdviceWorld(t)
	const offers, today = "没有找到正好的答案", "请今天就看医生"
	for _, c := range []struct{ facts, text, group, lead, has string }{
		{"", "绝经好几年又见红了", "", today, "妇科"},
		{"", "农药溅眼里了咋办", "", today, "清水冲眼"},
		{"停:盐酸二甲双胍片 病:慢性肾脏病4期", "二甲双胍还能接着吃不", "", "这种药医生已经停了", "肾功能减退"},
		{"", "甲氨蝶呤是天天吃吗", "", "用这种药要当心", "一周只吃一次"},
		{"过敏:青霉素", "尿里有血，能吃阿莫西林吗", "", "这种药不要自己用", today},
		{"70岁", "吃利尿药腿抽筋没劲", "", "利尿药", "抽筋或心慌，当天问医生"},
		{"", "我儿精神病好多了，药还用吃不", "", "想停药", "不要自己停"},
		{"", "何首乌泡酒喝能补身子不", "", offers, "药酒"},
		{"", "偏瘫在家咋锻炼", "", offers, ""},
		{"", "晚上老睡不着有啥法", "", "晚上睡不着怎么办", "同一时间起床"},
		{"", "冬天屋里生炉子咋防煤气", "", offers, "煤气"},
		{"30岁", "小孩能喝蜂蜜水不，才八个月", "infant", "孩子能喝蜂蜜吗", "不满 1 岁绝不能吃"},
		{"30岁", "新生儿肚脐眼咋护理", "infant", "宝宝的脐带怎么护理", "保持干燥"},
		{"30岁", "娃肚脐眼咋护理", "infant", "这个问题，请让医生来回答", "年龄不同"}, // the text gives no age
		{"30岁", "宝宝不对劲，要紧吗", "infant", today, ""},
	} {
		who := w.patient(c.facts)
		got := strings.TrimSpace(visibleText(w.html(who, w.ask(who, c.text, c.group))))
		if !strings.HasPrefix(got, c.lead) || !strings.Contains(got, c.has) {
			t.Errorf("%s: want %s, then %s, in %s", c.text, c.lead, c.has, got)
		}
	}
}

func TestAdviceGivesARelativeNoReasonFromTheChart(t *testing.T) {
	w := newAdviceWorld(t)
	relative := w.patient("")
	for _, facts := range []string{"药:利福平胶囊", "保密药:利福平胶囊"} {
		guardian := w.v01.MayActFor(relative.ID, w.patient(facts).ID, care.ErrandWhole)
		page := w.html(guardian, w.ask(guardian, "我妈能吃硝苯地平吗", ""))
		if !strings.Contains(page, "硝苯地平可能不合适") || strings.Contains(page, "给医生看的提示") {
			t.Errorf("%s: %s", facts, visibleText(page))
		}
	}
}

// TestPrintAdvice is for trying new questions. A line is: question | the asker's facts | child, infant or maternal.
func TestPrintAdvice(t *testing.T) {
	if *adviceQuestions == "" {
		t.Skip("needs -questions FILE")
	}
	lines, err := os.ReadFile(*adviceQuestions)
	if err != nil {
		t.Fatal(err)
	}
	w := newAdviceWorld(t)
	for line := range strings.Lines(string(lines)) {
		cells := strings.Split(line+"||", "|")
		text, who := strings.TrimSpace(cells[0]), w.patient(cells[1])
		if text == "" || text[0] == '#' {
			continue
		}
		id := w.ask(who, text, strings.TrimSpace(cells[2]))
		page := w.html(who, id)
		fmt.Printf("\nQ %s\n  %s\n", strings.TrimSpace(line), visibleText(page))
		for i, offer := range offerValue.FindAllStringSubmatch(foldedHTML.ReplaceAllString(page, ""), -1) {
			w.v01.Do(who, "advice.choose", map[string]any{"inquiry": id, "chosen": html.UnescapeString(offer[1])})
			fmt.Printf("  %d: %s\n", i+1, visibleText(w.html(who, id)))
		}
	}
}

package advice

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/education/advice/knowledge"
)

// searchFor asks anonymously about a patient of a group who has no danger sign.
func (w *world) searchFor(text, group string) answerPage {
	return w.search(text, "who:"+group+"=yes signs=no")
}

var foldedPart = regexp.MustCompile(`(?s)<details>.*?</details>`)

// readsInOrder checks that texts appear in this order outside the folded parts of an answer.
func (w *world) readsInOrder(p answerPage, texts ...string) {
	w.t.Helper()
	html := caretest.PagesOf(w.t, w.service).Show("advice/answer", p, screen.Chinese, screen.Mode{})
	rest := foldedPart.ReplaceAllString(html, "")
	for _, text := range texts {
		var found bool
		if _, rest, found = strings.Cut(rest, text); !found {
			w.t.Errorf("answer to %s (%s): %q is missing, folded or out of order", p.Text, p.Article, text)
			return
		}
	}
}

func TestOnlyAMedicineThatIsTakenGivesATrait(t *testing.T) {
	for text, want := range map[string]string{
		"娃发烧38度5，能吃点阿司匹林不": "",
		"头疼可以给他吃一片阿司匹林吗":   "",
		"发烧吃阿司匹林行不行":       "",
		"阿司匹林能退烧吗":         "",
		"家里有阿司匹林，牙疼能吃不":    "",
		"要不要长期吃阿司匹林":       "",
		"吃了退烧药能吃阿司匹林吗":     "",
		"头晕能吃降压药吗":         "",
		"要不要打胰岛素":          "",
		"在吃降压药能吃阿司匹林吗":     "hypertension",
		"在吃华法林，牙疼":         "anticoagulant",
		"我在吃华法林牙疼能吃布洛芬吗":   "anticoagulant",
		"吃利伐沙班能拔牙吗":        "anticoagulant",
		"吃华法林还能吃阿司匹林吗":     "anticoagulant",
		"华法林三年了，能吃布洛芬吗":    "anticoagulant",
		"长期服用华法林可以拔牙吗":     "anticoagulant",
		"华法林每天一片能吃布洛芬吗":    "anticoagulant",
		"我有吃华法林，能拔牙吗":      "anticoagulant",
		"拔牙前阿司匹林能停吗":       "anticoagulant",
		"拔牙后能继续吃华法林吗":      "anticoagulant",
		"华法林和布洛芬能一起吃吗":     "anticoagulant",
		"打胰岛素能喝酒吗":         "diabetes",
	} {
		traits := slices.DeleteFunc(knowledge.ReadCues(text).Traits, isGroupTrait)
		if got := strings.Join(traits, " "); got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}

func TestATraitFromTheQuestionIsShownAsACondition(t *testing.T) {
	w := newWorld(t)
	w.says(w.searchFor("娃发烧38度5，能吃点阿司匹林不", "child"), "不要自己用阿司匹林", "!在吃抗血栓药")
	toothache := screenedSearch{Search{"在吃华法林，牙疼"}, "who:adult=yes signs=no", "牙痛怎么办", false}
	w.says(caretest.Show[answerPage](w.station, visitor, "advice.search", toothache),
		"如果有下面的情况", "拔牙前告诉牙医", "!按这个情况")
	w.says(w.searchFor("是不是糖尿病的人感冒好得慢", "adult"), "!按这个情况")
	w.says(w.searchFor("在吃降压药，感冒了", "adult"), "如果有下面的情况", "伪麻黄碱", "!按这个情况")
	w.says(w.askAndChoose(w.old, "感冒了"), "按这个情况", "!如果有下面的情况")
}

func TestAGroupsContraindicationLeads(t *testing.T) {
	const child, pregnant, nursing = "这个年龄的孩子不要自己用", "怀孕期间不要自己用", "喂奶期间不要自己用"
	w := newWorld(t)
	for _, c := range []struct{ text, group, want string }{
		{"孩子拉肚子能吃诺氟沙星吗", "child", child + "诺氟沙星"},
		{"孩子拉肚子能吃诺氟沙星吗", "adult", child + "诺氟沙星"}, // the choice for 12 years and over
		{"拉肚子能吃氟哌酸吗", "child", child + "氟哌酸"},
		{"闺女14岁拉肚子，能吃诺氟沙星吗", "adult", child + "诺氟沙星"},
		{"孙子上初二，左克能吃不", "adult", child + "左克"},
		{"我儿子15岁，牙疼能吃去痛片吗", "adult", child + "去痛片"},
		{"孩子能吃索米痛吗", "child", child + "索米痛"},
		{"孩子能吃头痛散吗", "child", child + "头痛散"},
		{"16岁发烧能吃安乃近吗", "adult", child + "安乃近"},
		{"16岁发烧能吃阿司匹林吗", "adult", child + "阿司匹林"},
		{"能吃尼美舒利吗", "child", child + "尼美舒利"},
		{"16岁能喝可待因吗", "adult", child + "可待因"},
		{"能吃土霉素吗", "child", child + "土霉素"},
		{"孩子十岁能用庆大霉素吗", "child", child + "庆大霉素"},
		{"孩子十岁能吃易蒙停吗", "child", child + "易蒙停"},
		{"孩子十岁能吃地芬诺酯吗", "child", child + "地芬诺酯"},
		{"儿媳妇怀孕五个月，头疼发烧能吃布洛芬不", "maternal", pregnant + "布洛芬"},
		{"牙疼能吃芬必得吗", "maternal", pregnant + "芬必得"},
		{"怀孕了能吃阿司匹林吗", "maternal", pregnant + "阿司匹林"},
		{"怀孕了能吃头痛粉吗", "maternal", pregnant + "头痛粉"},
		{"怀孕了能吃沙星吗", "maternal", pregnant + "沙星"},
		{"怀孕了能吃病毒唑吗", "maternal", pregnant + "病毒唑"},
		{"喂奶能用庆大霉素吗", "maternal", nursing + "庆大霉素"},
		{"喂奶能吃四环素吗", "maternal", nursing + "四环素"},
	} {
		p := w.searchFor(c.text, c.group)
		w.says(p, c.want, "这种药不要自己用", "!一次只用一种", "!按说明书", "!凭处方用", "!饭后吃", "!没有找到可靠的答案")
		if p.Shown != nil {
			w.readsInOrder(p, c.want, "<article")
		}
	}
	w.says(w.searchFor("怀孕五个月，头疼发烧能吃布洛芬不", "maternal"), "!哺乳期")
	w.says(w.searchFor("孩子发烧能吃阿司匹林吗", "child"), "可用对乙酰氨基酚") // written for children, so it stays

	w.enableModel()
	w.says(w.askAndChoose(w.old, "我儿子15岁，牙疼能吃去痛片吗"), child, "!请 AI 换个说法")
	w.says(w.followUp(w.old, w.ask(w.old, "闺女14岁牙疼").ID, "那能吃去痛片吗"), child, "!高血糖")
}

func TestNoContraindicationForOtherPatientsOrMedicines(t *testing.T) {
	w := newWorld(t)
	for text, group := range map[string]string{
		"拉肚子能吃诺氟沙星吗":   "adult",
		"孩子发烧能吃布洛芬吗":   "child",
		"喂奶期间牙疼能吃布洛芬吗": "maternal",
	} {
		w.says(w.searchFor(text, group), "!这种药不要自己用")
	}
	w.says(w.searchFor("布洛芬怎么吃", "adult"), "一次只用一种")
}

func TestAMedicineQuestionLeadsWithTheGroupsLimits(t *testing.T) {
	w := newWorld(t)
	w.readsInOrder(w.searchFor("孩子拉肚子吃什么药", "child"), "不自己用抗生素")
	w.readsInOrder(w.searchFor("孩子咳嗽能吃头孢吗", "child"), "不要自己给孩子吃消炎药")
	w.readsInOrder(w.searchFor("儿子15岁，牙疼吃什么药", "adult"), "不能照大人的", "要请牙医处理")
	w.readsInOrder(w.searchFor("孩子发烧能吃阿司匹林吗", "child"), "不用阿司匹林、安乃近")
	w.says(w.searchFor("儿子15岁，止痛药怎么吃", "adult"), "药量按年龄和体重", "!一次只用一种")
}

func TestAQuestionAboutADoseGetsTheCard(t *testing.T) {
	const missed, unsure, extra, more, stop = 0, 1, 2, 3, 4
	w := newWorld(t)
	for _, c := range []struct {
		text   string
		choice int
		want   string
	}{
		{"不记得今天吃没吃降压药，再吃一片行吗", unsure, "不要再吃一片"},
		{"血糖下不来，格列美脲想加量", more, "不要自己加降糖药"},
		{"胰岛素忘了打，能不能补打", missed, "胰岛素不要自己补打"},
		{"昨天华法林忘吃了", missed, "绝不能吃双份"},
		{"今早忘了吃二甲双胍，中午要补吗", missed, "空着肚子补吃会低血糖"},
		{"地高辛漏了一回", missed, "不要自己补"},
		{"昨晚降压药忘吃了，今早要补上不", missed, "不要吃双份"},
		{"降压药和胰岛素都忘了", missed, "胰岛素不要自己补打"},
		{"早上的药忘了吃", missed, "胰岛素、降糖药、抗凝药不要自己补"},
		{"波立维不想吃了", stop, "不要自己停"},
		{"硝苯地平好像多吃了一片", extra, "马上带药盒就医"},
	} {
		p := w.ask(w.old, c.text)
		if !p.AnswersDose() || p.Medicines.Doses.Stated != &p.Medicines.Doses.Choices[c.choice] {
			t.Errorf("%s: article %q, card %v", c.text, p.Article, p.Medicines.Doses)
			continue
		}
		if got := strings.Join(p.Medicines.Doses.Choices[c.choice].Answers, ""); !strings.Contains(got, c.want) {
			t.Errorf("%s: got %s", c.text, got)
		}
		if !p.Asking() {
			w.says(p, c.want, "还没有经过医生审核", "合理用药健康教育核心信息", "请村医回答")
		}
	}
	for _, choice := range w.ask(w.old, "药忘了吃").Medicines.Doses.Choices {
		caretest.HasEnglish(t, screens, choice.Label)
	}
}

func TestTheDoseCardIsFoldedIntoAnyOtherQuestionAboutAMedicine(t *testing.T) {
	const folded = "漏吃、吃错了"
	w := newWorld(t)
	w.says(w.ask(w.old, "吃华法林能不能出远门"), folded, "绝不能吃双份")
	w.says(w.ask(w.old, "昨天华法林忘吃了"), "!"+folded, "绝不能吃双份")
	w.says(w.searchFor("脚后跟一踩地就疼", "adult"), "!"+folded, "!是哪一种情况")
}

func TestAFindingThatRulesAMedicineOutIsTheWholeAnswer(t *testing.T) {
	w := newWorld(t)
	for _, text := range []string{"有胃溃疡，布洛芬怎么吃", "青霉素过敏能吃阿莫西林吗"} {
		p := w.search(text, "who:adult=yes signs=no")
		w.says(p, "这种药不要自己用", "!<article", "!您想问的是", "!已经更新或撤下", "!没有找到可靠的答案")
	}
}

func TestAGeneralCautionIsFoldedUnlessItBearsOnTheAnswer(t *testing.T) {
	w := newWorld(t)
	p := w.ask(w.old, "吃降压药能喝酒吗")
	w.readsInOrder(p, "吃降压药不要喝酒", "不要自己停降压药")
	w.says(p, "年纪大了")
	if len(p.Shown.Cautions) != 1 {
		t.Errorf("visible cautions: %v", p.Shown.Cautions)
	}
}

func TestAQuestionThatSaysMoreIsAnsweredOnlyAfterAChoice(t *testing.T) {
	w := newWorld(t)
	w.readsInOrder(w.ask(w.old, "吃着降压药能不能喝点啤酒"), "吃降压药能喝酒吗", "吃降压药不要喝酒")
	p := w.ask(w.old, "吃着降压药过年喝两口行不")
	w.says(p, "您想问的是不是这些", "吃降压药能喝酒吗", "请村医回答", "!<article")
	w.station.Refused("choice-unknown", w.old, "advice.choose", Choice{OneInquiry{p.ID}, "没有这个问题"})
	w.readsInOrder(w.choose(w.old, p), "吃降压药能喝酒吗", "吃降压药不要喝酒")

	child := w.ask(w.old, "孙子三岁，便秘")
	w.station.Do(w.old, "advice.choose", Choice{OneInquiry{child.ID}, "便秘怎么办"})
	w.says(w.reread(w.old, child.ID), "没有适合这位病人的文章", "!1500")
}

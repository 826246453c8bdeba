package advice

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol/care/advice/knowledge"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
)

// search asks anonymously about a patient of a group who has no danger sign.
func (w *world) search(text, group string) answerPage {
	in := screenedSearch{Search{text}, "who:" + group + "=yes signs=no"}
	return caretest.Show[answerPage](w.station, visitor, "advice.search", in)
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
	w.says(w.search("娃发烧38度5，能吃点阿司匹林不", "child"), "不要自己用阿司匹林", "!在吃抗血栓药")
	w.says(w.search("在吃华法林，牙疼", "adult"), "如果有下面的情况", "比别人容易出血", "!按这个情况")
	w.says(w.search("是不是糖尿病的人感冒好得慢", "adult"), "!按这个情况")
	w.says(w.search("在吃降压药，感冒了", "adult"), "如果有下面的情况", "伪麻黄碱", "!按这个情况")
	w.says(w.ask(w.old, "感冒了"), "按这个情况", "!如果有下面的情况")
}

func TestAGroupsContraindicationLeads(t *testing.T) {
	const quinolones, compounds, nsaids = "不满 18 岁不能用诺氟沙星", "不满 18 岁不要用去痛片", "怀孕期间不要自己吃布洛芬"
	w := newWorld(t)
	for _, c := range []struct{ text, group, want string }{
		{"孩子拉肚子能吃诺氟沙星吗", "child", quinolones},
		{"孩子拉肚子能吃诺氟沙星吗", "adult", quinolones}, // the choice for 12 years and over
		{"拉肚子能吃氟哌酸吗", "child", quinolones},
		{"闺女14岁拉肚子，能吃诺氟沙星吗", "adult", quinolones},
		{"孙子上初二，左克能吃不", "adult", quinolones},
		{"我儿子15岁，牙疼能吃去痛片吗", "adult", compounds},
		{"孩子能吃索米痛吗", "child", compounds},
		{"16岁发烧能吃安乃近吗", "adult", "不满 18 岁不能用安乃近"},
		{"儿媳妇怀孕五个月，头疼发烧能吃布洛芬不", "maternal", nsaids},
		{"怀孕了能吃布洛芬吗", "maternal", nsaids},
		{"牙疼能吃芬必得吗", "maternal", nsaids},
	} {
		p := w.search(c.text, c.group)
		w.says(p, c.want, "还没有经过医生审核", "!一次只用一种", "!按说明书", "!凭处方用", "!饭后吃", "!没有找到可靠的答案")
		if p.Shown != nil {
			w.readsInOrder(p, c.want, "<article")
		}
	}
	w.says(w.search("怀孕五个月，头疼发烧能吃布洛芬不", "maternal"), "!哺乳期")
	w.says(w.search("孩子发烧能吃阿司匹林吗", "child"), "可用对乙酰氨基酚") // written for children, so it stays
	w.readsInOrder(w.search("闺女14岁拉肚子，能吃诺氟沙星吗", "adult"), quinolones, "拉肚子怎么办")

	w.enableModel()
	w.says(w.ask(w.old, "我儿子15岁，牙疼能吃去痛片吗"), compounds, "!请 AI 换个说法")
	w.says(w.followUp(w.old, w.ask(w.old, "闺女14岁牙疼").ID, "那能吃去痛片吗"), compounds, "!高血糖")
}

func TestNoContraindicationForOtherPatientsOrMedicines(t *testing.T) {
	w := newWorld(t)
	for text, group := range map[string]string{
		"拉肚子能吃诺氟沙星吗":   "adult",
		"孩子发烧能吃布洛芬吗":   "child",
		"喂奶期间牙疼能吃布洛芬吗": "maternal",
	} {
		w.says(w.search(text, group), "!这种药不要自己用")
	}
	w.says(w.search("布洛芬怎么吃", "adult"), "一次只用一种")
}

func TestAMedicineQuestionUnfoldsProhibitions(t *testing.T) {
	w := newWorld(t)
	w.readsInOrder(w.search("孩子拉肚子能吃诺氟沙星吗", "child"), "不自己用抗生素", "孩子脱水很快")
	w.readsInOrder(w.search("孩子拉肚子吃什么药", "child"), "不自己用抗生素", "孩子脱水很快")
	w.readsInOrder(w.search("孩子咳嗽能吃头孢吗", "child"), "不自己喂止咳药")
	w.readsInOrder(w.search("儿子15岁，牙疼吃什么药", "adult"), "不能照大人的", "牙痛多是蛀牙")
	w.readsInOrder(w.search("孩子发烧能吃阿司匹林吗", "child"), "不用阿司匹林、安乃近", "不加感冒药")
	w.says(w.search("孩子发烧能吃阿司匹林吗", "child"), "!<strong>按体重和说明书", "!<strong>少穿一点")
	w.says(w.search("儿子15岁，止痛药怎么吃", "adult"), "药量按年龄和体重", "!一次只用一种")
}

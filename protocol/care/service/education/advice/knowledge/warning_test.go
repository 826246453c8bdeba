package knowledge

import (
	"slices"
	"strings"
	"testing"
)

// warningFor gives the warning that is shown if the resident chooses the first offer.
func warningFor(question string) string {
	if offers := offersFor(starterIndex(), question); len(offers) > 0 {
		if w := starterIndex().Warn(question, offers[0].Article, starterIndex().Subject(question, nil)); w != nil {
			return w.Line
		}
	}
	return ""
}

func TestSeveralComplaintsGetAQuestionEach(t *testing.T) {
	var ids []string
	for _, q := range offersFor(starterIndex(), "便秘，耳鸣，还有脚气") {
		ids = append(ids, q.Article.ID)
	}
	if slices.Sort(ids); !slices.Equal(ids, []string{"constipation", "hearing", "tinea"}) {
		t.Errorf("offers %v", ids)
	}
}

func TestWarningSignsInTheQuestion(t *testing.T) {
	for question, want := range map[string]string{
		"肛周肿了个硬包很痛，消炎药吃了没用": "当天就医",
		"小腿又肿又硬还发麻":         "一条腿",
		"咳嗽，痰里带血":           "痰里带血",
		"胃痛，大便发黑":           "柏油",
		"腰痛还发烧":             "伴发烧",
		"感冒了，高烧不退":          "烧到 39℃",
		"感冒了半个月还不好":         "10 天",
		"脚气，小腿又红又肿":         "红肿",
		"孩子拉肚子，一直没尿":        "没尿",
		"腰痛没有发烧":            "",
		"感冒发烧怎么办":           "",
		"感冒两天了":             "",
		"手足口":               "",
		"后脑痛":               "",
		"八个月的孩子咳嗽":          "",
	} {
		if got := warningFor(question); !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("%s: got %q, want %q", question, got, want)
		}
	}
}

func TestAListedQuestionRaisesNoWarningOfItsOwn(t *testing.T) {
	for _, a := range starters() {
		for _, q := range a.Listed() {
			for _, wording := range q.Wordings {
				if w := starterIndex().Warn(wording, a, nil); w != nil && a.Category != FirstAid {
					t.Errorf("%s: %s", wording, w.Line)
				}
			}
		}
	}
}

func TestDuration(t *testing.T) {
	for text, want := range map[string]float64{
		"咳了十五天": 15, "三四天": 4, "半个月": 15, "两年多": 730, "怀孕25周": 0, "8个月的孩子": 0, "3月5号": 0, "2010年": 0,
	} {
		if got := duration(text); got != want {
			t.Errorf("%s: %v days, want %v", text, got, want)
		}
	}
}

func FuzzSearch(f *testing.F) {
	for _, seed := range []string{"", "吃了没用", "后", "\xff腰 痛。", "屙咗好多次,眼光光", "3.5天"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, question string) {
		if offered := offersFor(starterIndex(), question); len(offered) > 3 {
			t.Errorf("%d titles", len(offered))
		}
	})
}

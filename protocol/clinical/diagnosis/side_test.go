package diagnosis

import (
	"slices"
	"strings"
	"testing"
)

func TestSearchKeepsTheTypedSide(t *testing.T) {
	for query, want := range map[string]Entry{
		"左手刀割伤":   {"S61.9", "左手刀割伤"},
		"左手刀割":    {"S61.9", "左手刀割伤"},
		"右膝骨关节炎":  {"M17.9", "右膝骨关节炎"},
		"右膝":      {"M17.9", "右膝骨关节炎"},
		"双侧扁桃体炎":  {"J03.9", "双侧扁桃体炎"},
		"左下肢静":    {"I83.9", "左下肢静脉曲张"},
		"右足割伤":    {"S91.3", "右足割伤"},
		"右手腱鞘炎":   {"M65.9", "右手腱鞘炎"},
		"左下肢蜂窝织炎": {"L03.9", "左下肢蜂窝织炎"},
		"右下肺炎":    {"J18.9", "右下肺炎"},
		"急性左侧中耳炎": {"H66.9", "急性左侧中耳炎"},
		"结膜炎（右眼）": {"H10.9", "结膜炎（右眼）"},
		"左侧":      {},
		"左手痛":     {}, // not 痛风
		"左手骨折待查":  {},
		"左手骨折？":   {},
		"排除左足骨折":  {},
		"左肺未见肺炎":  {},
		"右束支":     {},
		"双相":      {},
	} {
		if got := append(Starter().Search(query, 1), Entry{})[0]; got != want {
			t.Errorf("%s finds %v first, want %v", query, got, want)
		}
	}
	found := Starter().Search("左下肢", 20)
	lacksSide := func(e Entry) bool { return !strings.HasPrefix(e.Name, "左下肢") }
	if len(found) < 3 || slices.ContainsFunc(found, lacksSide) {
		t.Errorf("左下肢 finds %v", found)
	}
}

func TestANameThatHasItsSideIsFoundAsListed(t *testing.T) {
	list := []Entry{
		{"I50.100", "左心衰竭"}, {"I50.900", "心衰竭"}, {"I45.100", "右束支传导阻滞"}, {"I45.400", "束支传导阻滞"},
		{"F31.900", "双相情感障碍"}, {"K40.200", "双侧腹股沟疝"}, {"K40.900", "腹股沟疝"},
	}
	for query, want := range map[string]Entry{
		"左心": list[0], "左心衰竭": list[0], "右束支": list[2], "双相": list[4], "双侧腹股沟疝": list[5],
		"左腹股": {"K40.900", "左腹股沟疝"},
	} {
		if got := NewIndex(list).Search(query, 20); !slices.Equal(got, []Entry{want}) {
			t.Errorf("%s finds %v, want only %v", query, got, want)
		}
	}
}

package triage

import (
	"slices"
	"testing"

	"xiangyi/protocol/clinical"
)

func woman(text string) Case {
	return Case{Text: text, Patient: clinical.Patient{Age: clinical.AgeYears(28), Sex: clinical.Female}}
}

func TestAnEverydayCueAsksAndTheScreenSettlesIt(t *testing.T) {
	for _, c := range []Case{
		aged(1, "宝宝长牙，晚上有点烦躁不安"),
		aged(40, "脚趾头有一块没有知觉"),
		aged(60, "脚后跟的老茧没知觉"),
		aged(40, "大拇指麻木，没知觉了"),
		aged(40, "脖子上有个凹陷的小坑"),
		aged(40, "胸口皮肤上有个小凹坑"),
		aged(40, "脚痒得想死"),
	} {
		first := Default().Assess(c)
		if !first.Confirm || first.Task != CallBack {
			t.Errorf("%s: %s, confirm %v, task %q", c.Text, first.Urgency, first.Confirm, first.Task)
			continue
		}
		if r := interview(t, c, map[string]Answer{first.Next.ID: Yes}); r.Urgency != Emergency {
			t.Errorf("%s: %s after yes", c.Text, r.Urgency)
		}
		c.Screened = true
		if r := Default().Assess(c); r.Urgency.Rank() > Routine.Rank() || r.Task != "" {
			t.Errorf("%s: %s and task %q after the screen, %v", c.Text, r.Urgency, r.Task, r.Reasons)
		}
	}
}

func TestAnEverydayCueIsLiteralInAnIllPerson(t *testing.T) {
	for _, c := range []Case{
		aged(2, "孩子发烧，烦躁不安"),
		aged(80, "老人烦躁不安"),
		aged(60, "他躺在地上手脚没知觉"),
		aged(1, "孩子胸口凹进去了"),
		aged(50, "手麻了一下，突然就失去知觉"),
		woman("怀孕八个月，乳头痛，下面出血"),
	} {
		if c.Screened = true; Default().Assess(c).Urgency != Emergency {
			t.Errorf("%s: %v", c.Text, Default().Facts(c))
		}
	}
}

func TestBackgroundRingsNothing(t *testing.T) {
	for _, c := range []Case{
		aged(50, "冬天用炭盆取暖，怎样做才不会一氧化碳中毒"),
		aged(50, "我家冬天烧煤炉，怎么才不会煤气中毒"),
		aged(50, "刚要入睡时胳膊会突然抽一下，一个月一两回，要紧吗"),
		aged(40, "膝盖骨折做了手术，六个星期了，现在膝盖僵硬弯不了"),
		aged(40, "两个月前摔骨折，打了石膏，膝盖还是僵"),
		aged(30, "舌骨下面有个囊肿"),
		woman("怀孕八个月，乳头裂了有点出血"),
	} {
		if first := Default().Assess(c); first.Urgency == Emergency {
			t.Errorf("%s rings: %v", c.Text, first.Reasons)
		} else if r, _ := denyAll(c); r.Urgency != Routine {
			t.Errorf("%s: %s, %v", c.Text, r.Urgency, r.Reasons)
		}
	}
}

func TestBackgroundHidesNoPresentSign(t *testing.T) {
	for _, text := range []string{
		"他喝了农药，怎么才不会死",
		"屋里烧炭，我头晕想吐，怎么避免中毒",
		"抽搐一年两三次，今天抽了十分钟还没停",
		"胸痛一个月两三次，疼得出冷汗喘不上气",
		"哮喘每年发作几次，突然喘不上气嘴唇发紫",
		"怎么才不会死我喝了百草枯",
		"胸痛出冷汗怎么才不会死",
		"怎么才不会留后遗症孩子被蛇咬了",
		"腰椎术后半年，出车祸了",
		"髋部骨折术后半年，摔倒了起不来",
		"一个月一两次，晕倒叫不醒",
		"骨折术后两个月，胸痛喘不上气",
		"骨折术后两个月，刚才又从楼梯上摔下来，起不来",
	} {
		if r := afterPressingYes(Default(), aged(50, text)); r.Urgency != Emergency {
			t.Errorf("%s: %s, %v", text, r.Urgency, r.Reasons)
		}
	}
}

func TestPresentBleedingIsAskedAboutItsAmount(t *testing.T) {
	for text, want := range map[string]Urgency{
		"拉了三次血": Urgent,
		"今天拉了三次，每次都是血水和血块，没有屎":   Urgent,
		"可能是痔疮犯了，早上上厕所流了一些血，鲜红的": Urgent,
		"是不是痔疮犯了大便带血":            Urgent,
		"痔疮好多年，大便滴血":             Urgent,
		"痔疮出血半年了":                Routine,
		"尿了两次血":                  Urgent,
		"头疼，鼻子流了三次血":             Routine,
		"咳嗽，嘴里有血":                Routine,
	} {
		c := aged(70, text)
		r, asked := denyAll(c)
		if r.Urgency != want || len(asked) == 0 || asked[0] != "now:RF06" || r.Departments[0] == "04.03" {
			t.Errorf("%s: %s in %v after %v", text, r.Urgency, r.Departments, asked)
		}
		if r := interview(t, c, map[string]Answer{"now:RF06": Yes}); r.Flag != "RF06" {
			t.Errorf("%s: flag %q after yes", text, r.Flag)
		}
	}
	if _, asked := denyAll(aged(40, "手割破了流血")); !slices.Contains(asked, "heavy-loss") && !slices.Contains(asked, "now:RF06") {
		t.Errorf("a bleeding cut is asked %v", asked)
	}
}

func TestWhatTheTextAnswersIsNotAsked(t *testing.T) {
	for _, row := range []struct{ question, open, answer string }{
		{"weeks", "咳嗽", "两天了"},
		{"fever", "咳嗽", "体温正常"},
		{"pregnant", "肚子疼", "没有怀孕"},
		{"head-injury", "摔了一跤", "没撞到头"},
		{"deformity", "崴了脚", "还能走"},
		{"deep", "切菜割破了手", "不深"},
		{"dehydration", "拉肚子", "小便正常"},
	} {
		if _, asked := denyAll(woman(row.open)); !slices.Contains(asked, row.question) {
			t.Errorf("%s is asked %v, without %s", row.open, asked, row.question)
		}
		if _, asked := denyAll(woman(row.open + "，" + row.answer)); slices.Contains(asked, row.question) {
			t.Errorf("%s is asked despite %s", row.question, row.answer)
		}
	}
}

func TestAMissedDoseIsNoComplaint(t *testing.T) {
	for text, want := range map[string]bool{
		"降压药忘记吃了怎么办":   false,
		"降压药漏吃了一次要补吗":  false,
		"忘了打胰岛素怎么办":    false,
		"降压药忘记吃了，有点头晕": true,
		"忘了吃过药又吃了一遍":   true,
	} {
		if r := Default().Assess(aged(64, text)); r.Present != want || !want && r.Next != nil {
			t.Errorf("%s: present %v, next %v", text, r.Present, r.Next)
		}
	}
}

func TestARecoveringColdGetsSelfCare(t *testing.T) {
	const cold = "感冒五天，流鼻涕咳嗽，有点低烧，今天已经好多了"
	for _, row := range []struct {
		c    Case
		want Urgency
	}{
		{aged(52, cold), SelfCare},
		{aged(70, cold), Urgent},
		{aged(3, cold), Urgent},
		{aged(52, cold+"，有糖尿病"), Urgent},
		{aged(52, "感冒五天，本来好多了，今天又有点发烧咳嗽"), Urgent},
		{aged(52, "感冒五天，流鼻涕咳嗽，有点低烧"), Urgent},
	} {
		if r, _ := denyAll(row.c); r.Urgency != row.want {
			t.Errorf("%s: got %s, want %s", row.c.Text, r.Urgency, row.want)
		}
	}
}

func TestADeniedSignDoesNotCount(t *testing.T) {
	for _, text := range []string{"大便不知道怎么回事有点稀", "大便不知道为什么有点稀"} {
		c := aged(50, text)
		r, asked := denyAll(c)
		if r.Urgency.Rank() > Routine.Rank() || r.Departments[0] != "03.02" || slices.Contains(r.Departments, "04.03") {
			t.Errorf("%s: %s in %v after %v", text, r.Urgency, r.Departments, asked)
		}
		if r := interview(t, c, map[string]Answer{"saddle": Yes}); r.Urgency.Rank() < Urgent.Rank() {
			t.Errorf("%s: %s after yes", text, r.Urgency)
		}
	}
}

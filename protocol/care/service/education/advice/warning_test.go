package advice

import "testing"

func TestAWarningSignComesWithoutSelfCare(t *testing.T) {
	w := newWorld(t)
	w.enableModel()
	p := w.askAndChoose(w.old, "湿疹抓破流脓了")
	w.says(p, "有下面的情况，要请医生看", "什么时候要看医生", "!可以这样做", "!润肤霜", "不用盐水、草药水烫洗", "!请 AI 换个说法")
	if !p.DoctorFirst() || p.Shown.Article.Summary != "" {
		t.Errorf("person first: %t, summary %q", p.DoctorFirst(), p.Shown.Article.Summary)
	}
	w.says(w.askAndChoose(w.old, "湿疹怎么办"), "可以这样做", "请 AI 换个说法", "!有下面的情况，要请医生看")
}

func TestAnUncoveredQuestionOffersTitles(t *testing.T) {
	w := newWorld(t)
	w.says(w.ask(w.young, "便秘，耳鸣，还有脚气"), "请村医回答", "您想问的是不是这些", "便秘怎么办", "!可以这样做")
}

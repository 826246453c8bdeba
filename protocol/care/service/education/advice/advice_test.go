package advice

import (
	"os"
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/education/advice/knowledge"
)

func TestAnswersAreCitedAndPersonal(t *testing.T) {
	w := newWorld(t)
	w.says(w.askAndChoose(w.old, "感冒了"), "急性上呼吸道感染基层诊疗指南", "还没有经过医生审核", "选无糖的", "肺炎可以不发烧", "!伪麻黄碱")
	w.says(w.askAndChoose(w.young, "感冒了"), "急性上呼吸道感染基层诊疗指南", "!按这个情况")
	w.says(w.askAndChoose(w.old, "我孙子牙痛"), "乳牙", "!高血糖")
	w.says(w.askAndChoose(w.young, "怀孕了感冒"), "先问产科医生")
	today := day(w.Now())
	w.station.Seed(chart.MedicationStatementKind.Ref("t1"), "p2", &chart.MedicationStatement{Person: "p2", Name: "华法林钠片", From: today, Until: today, At: w.Now()})
	w.says(w.askAndChoose(w.young, "牙痛"), "拔牙前告诉牙医")
}

func TestProfileCanBeEditedAndSwitchedOff(t *testing.T) {
	w := newWorld(t)
	edit := EditProfile{about(w.old), []string{"elderly", "hypertension"}}
	w.station.Do(w.old, "advice.edit-profile", edit)
	w.says(w.askAndChoose(w.old, "感冒了"), "伪麻黄碱", "!选无糖的")
	w.station.Refused("bad-trait", w.old, "advice.edit-profile", EditProfile{about(w.old), []string{"x"}})
	w.County().Do(w.old, "advice.personalise", Personalise{about(w.old), true})
	w.station.Do(w.old, "advice.edit-profile", edit) // concurrent, and later
	w.sync()
	w.says(w.askAndChoose(w.old, "感冒了"), "!按这个情况")
	w.says(w.askAndChoose(w.old, "出冷汗"), "可能是急症") // in a diabetic
}

func TestFollowUpKeepsItsSubject(t *testing.T) {
	w := newWorld(t)
	first := w.ask(w.young, "痛风怎么办")
	for text, want := range map[string]string{"那能喝酒吗": "gout", "那发烧呢": "fever", "那白血病要长期住院吗": ""} {
		if got := w.choose(w.young, w.followUp(w.young, first.ID, text)).Article; got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
	w.says(w.choose(w.young, w.followUp(w.young, w.ask(w.young, "怀孕要注意什么").ID, "今天肚子痛")), "请先确认有没有危险信号")
}

func TestRedFlagReplacesTheAnswer(t *testing.T) {
	w := newWorld(t)
	for range dailyQuestions {
		w.ask(w.old, "感冒")
	}
	w.station.Refused("too-many", w.old, "advice.ask", Ask{about(w.old), "感冒", ""})
	w.station.Refused("too-long", w.young, "advice.ask", Ask{about(w.young), strings.Repeat("咳", 501), ""})
	w.station.Refused("no-text", w.young, "advice.ask", Ask{about(w.young), " ", ""})
	for text, want := range map[string]string{"感冒了，胸口好痛": "可能是急症", "睡不着，不想活了": "12356"} {
		p := w.ask(w.old, text)
		w.says(p, want, "120", "!可以这样做", "!还想问什么")
		if task := w.task(p.ID); !task.Now || task.For != care.Doctor {
			t.Errorf("%s: task %+v", text, task)
		}
		w.says(caretest.Show[answerPage](w.station, visitor, "advice.search", Search{text}), want, "!可以这样做")
	}
	fromPhone := w.County().Do(w.young, "advice.ask", Ask{about(w.young), "喝了农药", ""}).About.ID
	caretest.Show[inquiryPage](w.County(), author, "advice.inquiry", OneInquiry{fromPhone})
	if w.sync(); !w.task(fromPhone).Now {
		t.Error("an emergency from the phone did not reach the home station")
	}
}

func TestKnowledgeQuestionsRaiseNoAlarm(t *testing.T) {
	w := newWorld(t)
	for _, text := range []string{"怎么预防中风", "血压高要注意什么", "孩子发烧怎么办", "晚上睡不着", "打农药要注意什么"} {
		w.says(w.askAndChoose(w.old, text), "可以这样做")
	}
}

func TestAComplaintThatCanHideAnEmergencyGetsNoHomeCare(t *testing.T) {
	w := newWorld(t)
	for _, text := range []string{"宝宝出生十天咳嗽", "眼睛又红又痛"} {
		p := w.search(text, "")
		w.says(p, "什么时候要看医生", "!可以这样做")
	}
}

func TestDistressOrNoAnswerOffersAHuman(t *testing.T) {
	w := newWorld(t)
	w.says(w.askAndChoose(w.old, "血压高，我好害怕"), "一步一步来", "12356", "请村医回答", "可以这样做")
	w.says(w.askAndChoose(w.old, "化疗后便秘"), "没有找到可靠的答案", "!便秘怎么办")
	p := w.ask(w.old, "红斑狼疮能治好吗")
	w.says(p, "请村医回答", "!<article")
	id := OneInquiry{p.ID}
	w.station.ShowRefused("no-inquiry", doctor, "advice.inquiry", id)
	w.station.Do(w.old, "advice.escalate", id)
	w.station.Do(doctor, "advice.reply", Reply{id, "明天来卫生站"})
	w.station.Refused("replied", doctor, "advice.reply", Reply{id, "再说"})
	w.says(w.reread(w.old, p.ID), "明天来卫生站")
	if state := w.task(p.ID).State; state != "done" {
		t.Errorf("the task is %s", state)
	}
}

func TestOnlyReviewedVersionsReachResidents(t *testing.T) {
	w := newWorld(t)
	county, before, a := w.County(), w.ask(w.young, "感冒"), starter("cold").Article
	a.Summary, a.Keywords = "本县的说法。", a.Keywords+" 打败仗"
	county.Refused("id-taken", author, "advice.save", Save{a, 0, true})
	county.Do(author, "advice.save", Save{a, 1, true})
	county.Refused("own-work", author, "advice.review", Step{"cold", 2, true, ""})
	county.Refused("stale", reviewer, "advice.review", Step{"cold", 1, true, ""})
	county.Do(reviewer, "advice.review", Step{"cold", 2, false, "再核对"})
	county.Refused("no-draft", reviewer, "advice.review", Step{"cold", 3, true, ""})
	county.Do(author, "advice.save", Save{a, 3, true})
	w.sync()
	w.says(w.askAndChoose(w.young, "感冒"), "!本县的说法")
	county.Do(reviewer, "advice.review", Step{"cold", 4, true, ""})
	w.sync()
	w.says(w.askAndChoose(w.young, "打败仗"), "本县的说法", "第 1 版，陈示例 于 "+day(w.Now()), "!还没有经过医生审核")
	county.Do(author, "advice.withdraw", Step{"cold", 6, false, "有错"})
	w.sync()
	w.says(w.reread(w.young, before.ID), "已经更新或撤下", "!可以这样做")
	w.says(w.ask(w.young, "感冒"), "!本县的说法", "!感冒了怎么办")
	w.station.ShowRefused("no-article", visitor, "advice.article", oneArticle{"cold"})
	county.Do(author, "advice.save", Save{a, 7, false})
	county.Do(author, "advice.discard", Step{ID: "cold", Serial: 8})
	if p := caretest.Show[managePage](county, author, "advice.manage", oneArticle{"cold"}); len(p.Versions) != 3 || p.Draft.Open() {
		t.Errorf("%d versions, draft %s", len(p.Versions), p.Draft.State)
	}
}

func TestImportAccountsForEveryRow(t *testing.T) {
	w := newWorld(t)
	articles, err := knowledge.ReadSheet(caretest.Show[care.File](w.County(), author, "advice.export", nil).Data)
	if err != nil {
		t.Fatal(err)
	}
	w.County().Do(reviewer, "advice.save", Save{Article: articles[0], Serial: 1})
	var edited []*knowledge.Article
	for _, a := range articles[:71] {
		a.Summary += "已改。"
		edited = append(edited, &a)
	}
	file, _ := knowledge.WriteSheet(edited, nil) // ReadUpload fails if this did
	form, err := ReadUpload(t.Context(), "file", file)
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range [][4]int{{60, 0, 10, 1}, {10, 60, 0, 1}} {
		id := w.County().Do(author, ImportAction, Import{form["file"]}).About.ID
		r := caretest.Show[uploadPage](w.County(), author, "advice.upload", uploadInput{id}).Result
		if got := [4]int{r.Drafted, r.Unchanged, r.Remaining, len(r.Blocked)}; got != want {
			t.Errorf("got %v, want %v", got, want)
		}
	}
}

func TestGeneratedTextIsLabelledAndScreened(t *testing.T) {
	w := newWorld(t)
	w.station.Refused("no-model", w.old, "advice.rephrase", OneInquiry{w.ask(w.old, "感冒").ID})
	w.enableModel()
	for _, text := range []string{"胸口好痛", "感冒了好害怕", "掉头发", "我有艾滋病，感冒了"} {
		w.station.Refused("no-model", w.old, "advice.rephrase", OneInquiry{w.ask(w.old, text).ID})
	}
	for text, shown := range map[string]bool{
		"多歇着，烧过 3 天就看医生。": true, "不 用去医院。": false, "吃点阿莫西林。": false, "每次吃 3 片。": false, "烧 7 天再说。": false,
	} {
		id := w.ask(w.old, "感冒").ID
		w.station.Do(w.old, "advice.rephrase", OneInquiry{id})
		w.says(w.reread(w.old, id), "正在等 AI", "可以这样做")
		w.generate(id, text)
		if p := w.reread(w.old, id); !shown {
			w.says(p, "!"+text, "没有给出可用的回答", "什么时候要看医生")
		} else if w.says(p, aiLabel+text, "什么时候要看医生"); !strings.HasPrefix(p.AI.AIGC, `{"AIGC":`) {
			t.Errorf("metadata label %q", p.AI.AIGC)
		}
	}
}

func TestSuggestionNeedsADoctorsDecision(t *testing.T) {
	w := newWorld(t)
	in := Suggest{about(w.old), "胸痛半小时"}
	w.station.Refused("no-model", doctor, "advice.suggest", in)
	w.enableModel()
	id := w.station.Do(doctor, "advice.suggest", in).About.ID
	w.station.Refused("no-suggestion", doctor, "advice.decide", Decision{id, true})
	w.generate(id, "可能是肌肉痛。")
	w.station.ShowRefused("no-inquiry", w.old, "advice.answer", OneInquiry{id})
	w.station.Do(doctor, "advice.decide", Decision{id, false})
	g := caretest.Show[personPage](w.station, doctor, "advice.person", about(w.old)).Suggestions[0].Value
	if g.State != stateRejected || g.Flag != "RF02" || !strings.HasPrefix(g.Text, aiLabel) {
		t.Errorf("suggestion %+v", g)
	}
}

func TestScreensAreTranslated(t *testing.T) {
	caretest.SoundScreens(t, screens, os.DirFS("."), "prompt.go",
		"internal/medication/mention.go", "internal/medication/dose.go", "internal/medication/name.go")
	caretest.HasEnglish(t, screens, knowledge.Categories...)
	for _, trait := range knowledge.Traits() {
		caretest.HasEnglish(t, screens, trait.Label)
	}
}

func TestOnlyAGuardianAsksInAnotherPersonsName(t *testing.T) {
	for errand, want := range map[care.Errand]care.ID{care.ErrandBooking: "", care.ErrandConsult: "", care.ErrandWhole: "p1"} {
		w := newWorld(t)
		relative := w.station.MayActFor(w.young.ID, w.old.ID, errand)
		if p := caretest.Show[answerPage](w.station, relative, "advice.search", Search{}); p.Asker != want {
			t.Errorf("%s: the form asks for %q, want %q", errand, p.Asker, want)
		}
		if p := caretest.Show[answerPage](w.station, relative, "advice.search", Search{Q: "血压高要注意什么"}); p.Shown == nil {
			t.Errorf("%s: an anonymous question gets no article", errand)
		}
	}
}

package consult

import (
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screening"
)

func TestARenewalCarriesOverOnlyAnAnsweredAllergyHistory(t *testing.T) {
	for charted, want := range map[string]string{"": "", notAsked: "", "无": "无", "青霉素": "青霉素"} {
		chart := Chart{History: func(*care.Look, care.ID) (NoteText, error) { return NoteText{Allergies: charted}, nil }}
		var c consultation.Case
		var text NoteText
		c.Type = consultation.Renewal
		if err := addDefaults(nil, &c, chart, &text); err != nil {
			t.Fatal(err)
		}
		if text.Allergies != want {
			t.Errorf("with %q in the chart the note starts with %q, want %q", charted, text.Allergies, want)
		}
	}
}

func TestAdviceLeavesOutQuestionsOnly(t *testing.T) {
	for _, question := range []string{
		"有没有发烧", "有没有发烧。", "您最近是不是受凉了", "咳嗽多久了", "几天了", "发烧吗 ", "发烧吗！", "有没有按时吃药",
		"请问有无药物过敏", "您好，咳嗽几天了，有没有痰", "发烧吗 痰是什么颜色", "肚子疼不疼", "吃药了没有", "体温多少度",
		"哪里不舒服", "什么时候开始的", "吃过什么药", "什么药", "哪种", "家里还有什么药", "睡眠怎么样", "体温有没有到38.5", "先问一下，发烧吗？",
	} {
		if got := adviceIn(question); got != "" {
			t.Errorf("%q leaves the advice %q", question, got)
		}
	}
	for _, advice := range []string{
		"注意看有没有发烧", "观察是否有皮疹", "明天查一下是不是肺炎", "有没有发烧都要复查", "有没有发烧，都来一趟",
		"是不是肺炎拍片才知道", "有没有发烧，有的话吃退烧药", "注意观察：\n有没有发烧\n有没有皮疹", "多休息几天",
		"记下每天血压多少", "不用吃什么药", "能吃多少吃多少", "按一按肚子疼不疼", "停用吗啡", "有没有好转明天告诉我",
		"每天量体温，有没有发烧", "是否手术由外科决定", "哪里痒涂哪里",
	} {
		if got := adviceIn(advice); got != advice {
			t.Errorf("%q is cut to %q", advice, got)
		}
	}
	for _, mixed := range []string{"有没有发烧\n多喝水", "几天了。多喝水", "多喝水\n有没有发烧", "多喝水，还发烧吗？"} {
		if got := adviceIn(mixed); got != "多喝水" {
			t.Errorf("%q leaves the advice %q", mixed, got)
		}
	}
}

func TestAQuotedQuestionChangesNoFinding(t *testing.T) {
	now := time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)
	read := func(text string) string {
		return fmt.Sprint(prose.Pregnancy("", "", text, now).Status, len(prose.MentionedAllergies(text, "")),
			len(prose.SuspectedReactions(text)), len(prose.Results(text, now)), screening.RedFlag(text))
	}
	for _, question := range []string{
		"怀孕了吗？", "有没有怀孕", "没怀孕吧", "怀孕了没有", "青霉素过敏不", "对头孢过敏吗？", "吃阿莫西林起过皮疹没有", "eGFR 25 是您的吗",
		"有没有胸痛", "胸口疼得厉害不", "喘不上气吗？", "家里人有没有这样",
	} {
		for _, answer := range []string{"没有", "我怀孕三个月了", "我对磺胺过敏", "青霉素过敏", "胸口疼得厉害", "怀孕三个月"} {
			for _, line := range []string{
				historyLine([]string{question}, &Entry{Text: answer}, false, now),
				historyLine([]string{question}, &Entry{Text: answer}, true, now),
				historyLine(nil, &Entry{Label: labelComplaint, Text: answer}, true, now),
			} {
				if read(line) != read(answer) {
					t.Errorf("%q is read as %s, the answer alone as %s", line, read(line), read(answer))
				}
			}
		}
	}
}

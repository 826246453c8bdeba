package triage_test

import (
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/education/advice"
)

// askAdvice asks a question, answers its danger screen with taps and returns the inquiry.
func (v *village) askAdvice(text string, previous care.ID, taps ...string) care.ID {
	answer := v.Do(anna, "advice.ask", in{"person": anna.ID, "text": text, "previous": previous})
	if len(taps) > 0 {
		v.tap(answer.Asks, taps...)
	}
	return answer.About.ID
}

// inquirySays checks a clinician's page of an inquiry. A text that begins with ! must be absent.
func inquirySays(t *testing.T, site *caretest.Site, who care.Actor, inquiry care.ID, texts ...string) {
	t.Helper()
	body := caretest.Show[any](site, who, "advice.inquiry", in{"inquiry": inquiry})
	html := caretest.PagesOf(t, advice.Service(nil)).Show("advice/inquiry", body, screen.Chinese, screen.Mode{})
	for _, text := range texts {
		if text, absent := strings.CutPrefix(text, "!"); strings.Contains(html, text) == absent {
			t.Errorf("the page has %q: %t", text, absent)
		}
	}
}

func TestDoctorSeesWhoIsIllInAnInquiry(t *testing.T) {
	const forChild, childArticle = "替他人咨询：孩子", "《孩子拉肚子"
	for name, c := range map[string]struct {
		text, followUp string
		taps, want     []string
	}{
		"child":     {"拉肚子", "", []string{"child", "no"}, []string{forChild, childArticle}},
		"asker":     {"拉肚子", "", []string{"no", "no"}, []string{"!替他人咨询", "机器引用了", "!" + childArticle}},
		"follow-up": {"拉肚子", "那能喝果汁吗", []string{"child", "no"}, []string{forChild, childArticle}},
		"new topic": {"拉肚子", "血压高要注意什么", []string{"child", "no"}, []string{"!替他人咨询"}},
		"protected": {"有艾滋病，拉肚子", "", []string{"child"}, []string{care.Withheld, "!替他人咨询", "!机器引用了"}},
	} {
		t.Run(name, func(t *testing.T) {
			v := newVillage(t)
			v.openAdvice()
			id := v.askAdvice(c.text, "", c.taps...)
			if c.followUp != "" {
				id = v.askAdvice(c.followUp, id)
			}
			if slices.Contains(c.want, childArticle) {
				v.Do(anna, "advice.choose", in{"inquiry": id, "chosen": "孩子拉肚子怎么办"})
			}
			v.Do(anna, "advice.escalate", in{"inquiry": id})
			inquirySays(t, v.Site, doctor, id, c.want...)
		})
	}
}

func TestAnAdviceAlarmShowsTheTickedSignToAnyCountyDoctor(t *testing.T) {
	v := newVillage(t)
	v.openAdvice()
	id := v.askAdvice("拉肚子", "", "child", "feed", "yes")
	v.sync()
	unrelated := caretest.Staff("d05", care.CountyDoctor)
	inquirySays(t, v.world.County(), unrelated, id, "替他人咨询：孩子", "<li>喝不进")
}

package knowledge

import (
	"slices"
	"strings"
	"testing"
	"unicode/utf8"
)

func TestStatedAgeOfATeenager(t *testing.T) {
	for text, want := range map[string]bool{
		"儿子十四岁，过年能喝酒吗": true, "我17岁": true, "12 岁": true, "女儿十五六岁": true, "孙子上初二": true, "不满18岁能喝吗": true,
		"十八岁": false, "六十四岁": false, "七十多岁": false, "五十几岁": false, "我15岁开始抽烟": false, "大年初二喝多了": false,
	} {
		if got := slices.Contains(ReadCues(text).Traits, Teen); got != want {
			t.Errorf("%s: got %t", text, got)
		}
	}
}

// Every article is asked about the words of its warnings' advice, and about each medicine that a keyword names.
func TestASharedNounIsNoWarningSign(t *testing.T) {
	x, medicines := starterIndex(), []string{"心脏药", "别的药"}
	for _, d := range x.docs {
		for _, k := range d.keywords {
			if len(k.parts) == 1 && strings.HasSuffix(k.text, "药") && utf8.RuneCountInString(k.text) <= 3 {
				medicines = append(medicines, k.text)
			}
		}
	}
	for _, a := range starters() {
		questions := []string{a.Title + "，必须尽早复诊吗，要检查还是要拍片，能直接侧卧几分钟吗"}
		for _, name := range medicines {
			if strings.Contains(a.Warnings, "药") {
				questions = append(questions, "忘了吃"+name)
			}
		}
		for _, question := range questions {
			if w := x.Warn(question, a, nil); w != nil && x.Warn(a.Title, a, nil) == nil {
				t.Errorf("%s: %s: %s", a.ID, question, w.Line)
			}
		}
	}
}

func TestPartialSignsStillWarn(t *testing.T) {
	article := func(id string) *Article {
		return starters()[slices.IndexFunc(starters(), func(a *Article) bool { return a.ID == id })]
	}
	for question, id := range map[string]string{
		"降糖药吃重了": "missed-dose", "降糖药吃了两次": "missed-dose", "安眠药吃了半瓶": "missed-dose", "心脏药多吃了一片": "missed-dose",
		"降糖药忘了吃过，又吃了一遍": "missed-dose", "吃了别人的药": "missed-dose", "农药溅到眼睛": "red-eye", "烧退了又烧": "influenza",
	} {
		if starterIndex().Warn(question, article(id), nil) == nil {
			t.Errorf("%s raises no warning", question)
		}
	}
}

func TestNoArticleAllowsWhatItsNoteForbids(t *testing.T) {
	things := []string{"蜂蜜", "布洛芬", "阿司匹林", "低钠盐", "杨桃", "热敷", "白酒"}
	for _, a := range starters() {
		for _, n := range a.TraitNotes() {
			rest, _ := a.For([]string{TraitOf(n.Label).Code})
			forbidden := keepSentences(n.Text, prohibition.MatchString)
			allowed := keepSentences(rest.Summary+rest.Steps, func(s string) bool { return !prohibition.MatchString(s) })
			for _, thing := range things {
				if strings.Contains(forbidden, thing) && strings.Contains(allowed, thing) {
					t.Errorf("%s both allows and forbids %s for %s", a.ID, thing, n.Label)
				}
			}
		}
	}
}

func TestWithheldNeedsANoteAndTheWords(t *testing.T) {
	for _, rule := range []string{"痛风", "孕妇：没有的词"} {
		a := Starters()[0]
		a.Withheld = rule
		if r := a.Normalize(); r == nil || r.Field != "withheld" {
			t.Errorf("%s: %v", rule, r)
		}
	}
}

package knowledge

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/codec/gb18030"
)

func starters() (out []*Article) {
	for _, a := range Starters() {
		out = append(out, &a)
	}
	return out
}

func TestStartersAreComplete(t *testing.T) {
	seen := map[string]bool{}
	for _, a := range starters() {
		length := utf8.RuneCountInString(a.Summary + a.Steps + a.Warnings + a.Notes)
		if seen[a.ID] || length < 190 || len(Lines(a.Steps)) < 4 || a.EnglishSummary == "" {
			t.Errorf("%s is repeated or thin (%d characters)", a.ID, length)
		}
		seen[a.ID] = true
	}
	if len(seen) < 100 {
		t.Errorf("only %d articles", len(seen))
	}
}

func TestCues(t *testing.T) {
	for text, want := range map[string]Cues{
		"胃胀得受不了，很痛苦":   {},
		"牙疼得想哭，不知道怎么办": {},
		"吃完饭胃里很难过":     {},
		"胃不好，心里很难过":    {Distress: true},
		"我好害怕":         {Distress: true},
		"真的撑不下去":       {Distress: true},
		"我不害怕，就是很怕冷":   {},
		"没有糖尿病":        {},
		"我孙子咳嗽":        {Traits: []string{Child}, Other: true},
		"生完孩子掉头发":      {},
		"女宝老是揉眼睛":      {Traits: []string{Child}, Other: true},
		"两岁半，不爱吃菜":     {Traits: []string{Child}, Other: true},
		"4岁的男孩总眨眼":     {Traits: []string{Child}, Other: true},
		"24岁的女孩掉头发":    {},
		"孕26周腿酸":       {Traits: []string{Pregnant}},
		"备孕3周了":        {},
		"那能喝酒吗":        {FollowUp: true},
		"我有痛风，可以喝酒吗":   {Traits: []string{"gout"}},
	} {
		if got := ReadCues(text); fmt.Sprint(got) != fmt.Sprint(want) {
			t.Errorf("%s: got %+v, want %+v", text, got, want)
		}
	}
}

func TestExportReadsBackUnchanged(t *testing.T) {
	got, err := ReadSheet(must(WriteSheet(starters(), nil)))
	if err != nil || !slices.Equal(got, Starters()) {
		t.Fatalf("%d articles differ from those written: %v", len(got), err)
	}
}

func TestReadSheet(t *testing.T) {
	sample := string(must(os.ReadFile("testdata/articles.csv")))
	want := must(ReadSheet([]byte(sample)))
	if len(want) != 2 || want[0].Keywords != "晕车 晕船" || len(Lines(want[0].Steps)) != 2 {
		t.Fatalf("read %+v", want)
	}
	untidy, _ := gb18030.Encode("本县文章\r\n\r\n" + strings.ReplaceAll(sample, "\n", "\r\n"))
	if got, err := ReadSheet(untidy); err != nil || !slices.Equal(got, want) {
		t.Errorf("untidy file: %+v, %v", got, err)
	}
	for _, c := range [][3]string{
		{"资料来源", "备注", "资料来源"}, {"常见不舒服", "杂项", "C2"}, {"heat-rash", "motion", "重复"}, {"老年人：", "司机：", "人群"},
	} {
		_, err := ReadSheet([]byte(strings.Replace(sample, c[0], c[1], 1)))
		if r, ok := protocol.AsRefusal(err); !ok || !strings.Contains(fmt.Sprint(r.Args...), c[2]) {
			t.Errorf("%s: got %#v, want a refusal that names %s", c[1], err, c[2])
		}
	}
}

package knowledge

import (
	"slices"
	"testing"

	"xiangyi/protocol/triage"
)

func TestGroupIn(t *testing.T) {
	for question, want := range map[string]triage.Group{
		"宝宝两个月，三天没拉大便了": triage.Infant,
		"两个月的宝宝便秘":      triage.Infant,
		"孙子出生20天，鼻塞":    triage.Infant,
		"宝宝咳嗽两个月":       triage.Child,
		"12个月的宝宝便秘":     triage.Child,
		"宝宝12个月便秘":      triage.Child,
		"一岁两个月的宝宝便秘":    triage.Child,
		"辅食怎么加":         triage.Child,
		"怀孕七个月，宝宝动得少":   triage.Maternal,
		"孕吐怎么办":         triage.Maternal,
		"便秘两个月":         "",
		"没有怀孕，便秘":       "",
	} {
		if got := GroupIn(question); got != want {
			t.Errorf("%s: got %q, want %q", question, got, want)
		}
	}
}

func TestEveryStarterDeclaresItsGroups(t *testing.T) {
	for _, a := range starters() {
		if a.Groups == "" || !a.Fits(GroupIn(a.Title)) {
			t.Errorf("%s is for %q, and its title is about %q", a.ID, a.Groups, GroupIn(a.Title))
		}
	}
}

func TestAnArticleWithoutADeclaration(t *testing.T) {
	approved := *starters()[slices.IndexFunc(starters(), func(a *Article) bool { return a.ID == "choking" })]
	approved.Groups = ""
	rewritten := approved
	rewritten.Steps = "本县的做法。"
	for name, c := range map[string]struct {
		article Article
		want    []triage.Group
	}{
		"the county's own":  {Article{ID: "local"}, []triage.Group{triage.Adult}},
		"for children":      {Article{ID: "local", Audience: "儿童"}, []triage.Group{triage.Child}},
		"approved starter":  {approved, triage.Groups()},
		"rewritten starter": {rewritten, []triage.Group{triage.Adult}},
	} {
		if got := c.article.WrittenFor(); !slices.Equal(got, c.want) {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}

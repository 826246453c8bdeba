package knowledge

import (
	"slices"
	"testing"

	"xiangyi/protocol/triage"
)

func TestARememberingIndexAnswersAsItsOriginal(t *testing.T) {
	fresh := starterIndex()
	remembering := fresh.Remembering()
	queries := []Query{
		{Text: "发烧了怎么办", Group: triage.Child},
		{Text: "发烧了怎么办", Group: triage.Adult},
		{Text: "发烧了怎么办", Traits: []string{Child}},
		{Text: "那能喝酒吗"},
		{Text: "那能喝酒吗", Earlier: "血压高要注意什么"},
	}
	for _, q := range slices.Repeat(queries, 2) {
		offers := fresh.Offers(q, 3)
		if len(offers) == 0 || !slices.Equal(remembering.Offers(q, 3), offers) {
			t.Errorf("%+v: the offers differ, or there are none", q)
		}
		if !slices.Equal(remembering.Matches(q), fresh.Matches(q)) {
			t.Errorf("%+v: the matches differ", q)
		}
		if remembering.Subject(q.Text, q.Traits) != fresh.Subject(q.Text, q.Traits) {
			t.Errorf("%+v: the subject differs", q)
		}
	}
	if got := len(remembering.ranked); got != 4 {
		t.Errorf("%d rankings are kept, want one for both groups and one for each other query", got)
	}
}

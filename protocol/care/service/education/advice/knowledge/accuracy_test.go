package knowledge

import (
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"unicode/utf8"
)

var starterIndex = sync.OnceValue(func() *Index { return NewIndex(starters()) })

func offersFor(x *Index, question string) []*Question {
	return x.Offers(Query{Text: question, Traits: ReadCues(question).Traits}, 3)
}

// labelledRows reads a file of questions, each with what is right for it, or "-".
func labelledRows(file string) (rows [][]string) {
	for _, line := range Lines(string(must(os.ReadFile("testdata/" + file)))) {
		if line[0] != '#' {
			rows = append(rows, cells(line))
		}
	}
	return rows
}

// TestAccuracy gives the figures in docs/reference/advice.md. A label is an article's ID, or words of a listed question.
func TestAccuracy(t *testing.T) {
	for file, minShare := range map[string]int{"questions.txt": 95, "tuning.txt": 95, "held-out.txt": 90, "villagers.txt": 90} {
		right, total := 0, 0
		for _, row := range labelledRows(file) {
			labels := strings.Fields(row[1])
			if slices.Contains(labels, "-") {
				continue
			}
			fits := func(q *Question) bool { return slices.Contains(labels, q.Article.ID) || containsAny(q.Text(), labels) }
			offers := offersFor(starterIndex(), row[0])
			if total++; slices.ContainsFunc(offers, fits) {
				right++
			} else if file != "held-out.txt" {
				var got []string
				for _, q := range offers {
					got = append(got, q.Text())
				}
				t.Logf("%s: want %s, got %v", row[0], row[1], got)
			}
		}
		if t.Logf("%s: a right question is offered for %d of %d", file, right, total); 100*right < minShare*total {
			t.Errorf("%s: want %d %%", file, minShare)
		}
	}
}

func TestEveryListedQuestionHasOneShortAnswer(t *testing.T) {
	const maxAnswer = 160 // characters
	for _, a := range starters() {
		for _, q := range a.Listed() {
			if n := utf8.RuneCountInString(q.Answer); n > maxAnswer || strings.Contains(q.Answer, "#") {
				t.Errorf("%s: an answer of %d characters: %s", q.Text(), n, q.Answer)
			}
			for _, wording := range q.Wordings {
				found := starterIndex().Lookup(wording, nil)
				if len(found) == 0 || slices.ContainsFunc(found, func(other *Question) bool { return other.Text() != q.Text() }) {
					t.Errorf("%s: %s does not lead to it alone", q.Text(), wording)
				}
			}
		}
	}
}

func TestOnlyAnEqualQuestionIsListed(t *testing.T) {
	for question, want := range map[string]bool{
		"吃降压药能喝酒吗": true, " 吃降壓藥，能喝酒嗎？": true, "吃降压药不能喝酒吗": false, "吃降压药能喝酒吗我有肾病": false, "？": false,
	} {
		if got := len(starterIndex().Lookup(question, nil)) > 0; got != want {
			t.Errorf("%s: listed is %t", question, got)
		}
	}
}

func TestAQuestionAboutAnotherMedicineIsNotOffered(t *testing.T) {
	for _, q := range offersFor(starterIndex(), "甲钴胺能不能停") {
		if containsAny(q.Text(), []string{"降压药", "降糖药", "阿司匹林", "他汀"}) {
			t.Errorf("offered %s", q.Text())
		}
	}
}

func TestEveryPhrasingLeadsToAnArticle(t *testing.T) {
	x := starterIndex()
	for _, keywords := range phrasings().Concepts() {
		c := newComplaint("某")
		c.implied = []implication{{span{0, len(c.text)}, canonical(keywords)}}
		has := func(d document) bool { return d.match(c, charsOf(c.withImplied()), "") > 0 }
		if keywords != "怀孕" && !slices.ContainsFunc(x.docs, has) {
			t.Errorf("no article has the keywords %s", keywords) // 怀孕 only completes keywords such as 怀孕+呕吐
		}
	}
}

func TestCountyArticleGetsTheSameSearch(t *testing.T) {
	x := NewIndex(append(starters(), &Article{ID: "local", Title: "本县须知", Summary: "问村医。", Keywords: "报销 白癜风"}))
	for _, question := range []string{"看病能报销多少", "白店风咋回事"} {
		if !slices.ContainsFunc(offersFor(x, question), func(q *Question) bool { return q.Answer == "问村医。" }) {
			t.Errorf("%s: the county's article is not offered", question)
		}
	}
}

func TestAnApprovedStarterWithoutQuestionsBorrowsThem(t *testing.T) {
	a := Starters()[0]
	a.Questions = ""
	if listed := a.Listed(); len(listed) < 2 || !listed[0].Borrowed {
		t.Errorf("unchanged: %+v", listed)
	}
	a.Summary = "本县的说法。"
	if listed := a.Listed(); len(listed) != 1 || listed[0].Text() != a.Title || listed[0].Answer != a.Summary {
		t.Errorf("changed: %+v", listed)
	}
}

func TestInsulinGetsNoAnswerAboutMedicinesInGeneral(t *testing.T) {
	for _, q := range starterIndex().Matches(Query{Text: "夏天胰岛素放哪里"}) {
		if q.Article.ID == "medicine-storage" {
			t.Errorf("answered by %s", q.Text())
		}
	}
}

package knowledge

import (
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
)

var starterIndex = sync.OnceValue(func() *Index { return NewIndex(starters()) })

// tally counts the results of a file of labelled questions.
type tally struct {
	right, wrong, unanswered int // of questions with a fitting article
	listed                   int // of the wrong and unanswered: a fitting article is among the links
	declined, unfitting      int // of questions without one
}

// labelledRows reads a file of questions, each with its right articles or "-".
func labelledRows(file string) (rows [][]string) {
	for _, line := range Lines(string(must(os.ReadFile("testdata/" + file)))) {
		if line[0] != '#' {
			rows = append(rows, cells(line))
		}
	}
	return rows
}

func evaluate(x *Index, file string) (n tally) {
	for _, row := range labelledRows(file) {
		got, want := answerOf(x, row[0]), strings.Fields(row[1])
		switch {
		case row[1] == "-" && got == "-":
			n.declined++
		case row[1] == "-":
			n.unfitting++
		case slices.Contains(want, got):
			n.right++
			continue
		case got == "-":
			n.unanswered++
		default:
			n.wrong++
		}
		fits := func(h Hit) bool { return slices.Contains(want, h.ID) }
		if slices.ContainsFunc(x.Search(row[0], ReadCues(row[0]).Traits, 3), fits) {
			n.listed++
		}
	}
	return n
}

// TestAccuracy gives the figures in docs/reference/advice.md. The weights are fitted on tuning.txt, but not on held-out.txt.
func TestAccuracy(t *testing.T) {
	const maxWrong = 4
	for file, minRight := range map[string]int{"tuning.txt": 100, "held-out.txt": 90} {
		n := evaluate(starterIndex(), file)
		t.Logf("%s: %+v", file, n)
		if n.right < minRight || n.wrong+n.unfitting > maxWrong {
			t.Errorf("%s: want at least %d right articles and at most %d wrong ones", file, minRight, maxWrong)
		}
	}
}

func TestEveryPhrasingLeadsToAnArticle(t *testing.T) {
	x := starterIndex()
	for _, keywords := range phrasings().Concepts() {
		c := newComplaint("某")
		c.brief = true
		c.implied = []implication{{span{0, len(c.text)}, canonical(keywords)}}
		if hits := x.rank(c, ReadCues(keywords).Traits); keywords != "怀孕" && (len(hits) == 0 || !hits[0].Direct) {
			t.Errorf("no article has the keywords %s", keywords) // 怀孕 only completes keywords such as 怀孕+呕吐
		}
	}
}

func TestCountyArticleGetsTheSameSearch(t *testing.T) {
	x := NewIndex([]*Article{{ID: "local", Title: "本县须知", Keywords: "报销 白癜风 失眠"}})
	for _, question := range []string{"高血压的药能报销多少", "白店风会传染吗", "晚晚眼光光"} {
		if got := answerOf(x, question); got != "local" {
			t.Errorf("%s: got %s", question, got)
		}
	}
}

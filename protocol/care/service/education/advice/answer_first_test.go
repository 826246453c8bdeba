package advice

import (
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/education/advice/knowledge"
	"xiangyi/protocol/triage"
)

var everydayFile = flag.String("everyday", "testdata/everyday.txt", "the questions for TestEverydayQuestions, one a line")

func fileLines(t *testing.T, name string) (out []string) {
	data, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	for _, line := range knowledge.Lines(string(data)) {
		if line[0] != '#' {
			out = append(out, line)
		}
	}
	return out
}

// TestEverydayQuestions gives the count in docs/reference/advice.md. Whether an answer is right must be read from its log.
func TestEverydayQuestions(t *testing.T) {
	w, answered, questions := newWorld(t), 0, fileLines(t, *everydayFile)
	for _, text := range questions {
		switch p := caretest.Show[answerPage](w.station, visitor, "advice.search", Search{text}); {
		case p.Prompt != nil || p.Flag != "":
			t.Log("screen", text)
		case p.Shown != nil:
			answered++
			t.Log("answer", text, "→", p.Shown.Question, p.Chosen != "")
		case p.AnswersDose():
			answered++
			t.Log("answer", text, "→", p.Medicines.Doses.Stated.Label)
		case len(p.Offers) == 1:
			t.Errorf("%s gets a list of one", text)
		default:
			t.Log("none", text, len(p.Offers))
		}
	}
	if t.Logf("%d of %d are answered at once", answered, len(questions)); 100*answered < 60*len(questions) {
		t.Error("want 60 %")
	}
}

// An emergency that triage takes for a complaint must not pass as a general question.
func TestNoEmergencyOfTriagesSetsIsTakenForAListedQuestion(t *testing.T) {
	const sets = "../../../../triage/testdata"
	texts := fileLines(t, filepath.Join(sets, "enquiries_emergency.txt"))
	for _, line := range fileLines(t, filepath.Join(sets, "short_emergencies.txt")) {
		for text := range strings.FieldsSeq(line) {
			texts = append(texts, text, text+"，感冒了能洗澡吗")
		}
	}
	for _, name := range []string{"cases", "hard", "heldout", "heldout_first_run", "heldout_terse", "posts"} {
		for _, line := range fileLines(t, filepath.Join(sets, name+".txt")) {
			if cells := strings.Fields(line); cells[0] == "e" && len(cells) == 4 { // further cells are readings
				texts = append(texts, cells[3])
			}
		}
	}
	lib := newWorld(t).library()
	for _, text := range texts {
		r, q := triage.Default().Assess(triage.Case{Text: text}), Inquiry{Text: text}
		if !r.MayBeGeneral {
			continue
		}
		if lib.answer(&q, nil, Inquiry{}); q.answersFirst(r) {
			t.Errorf("%s is answered by %s without the danger screen", text, q.Article)
		}
	}
	t.Log(len(texts), "emergencies")
}

func TestAVisitorCanOpenTheSignsFromAnAnswer(t *testing.T) {
	w, in := newWorld(t), screenedSearch{Search: Search{"感冒了能不能吃鸡蛋"}}
	w.says(caretest.Show[answerPage](w.station, visitor, "advice.search", in), "<article", "看看有没有危险情况")
	in.Signs = true
	if caretest.Show[answerPage](w.station, visitor, "advice.search", in).Prompt == nil {
		t.Error("the button leads to no screen")
	}
	if caretest.Show[answerPage](w.station, visitor, "advice.search", Search{"感冒了能不能吃鸡蛋，人蔫了"}).Prompt == nil {
		t.Error("words that no listed question has get no screen")
	}
}

func TestAStepThatAnswersAQuestionIsShownWithIt(t *testing.T) {
	w := newWorld(t)
	p := caretest.Show[answerPage](w.station, visitor, "advice.search", Search{"他汀什么时候吃"})
	if p.Shown == nil {
		t.Fatal("no answer")
	}
	steps := p.Shown.AskedSteps()
	if !strings.HasPrefix(steps[0].Text, "多数人不会") || !strings.Contains(steps[0].Label, "伤肝") {
		t.Errorf("the first step is %+v", steps[0])
	}
	w.says(p, steps[0].Label)
}

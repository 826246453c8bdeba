package followup

import (
	"cmp"
	"fmt"
	"os"
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/summary"
)

func TestADiagnosisImpliesATarget(t *testing.T) {
	for name, c := range map[string]struct {
		problem  summary.Statement
		systolic float64 // 0: none
	}{
		"hypertension at 70": {summary.Statement{Code: "I10.x00"}, 150},
		"with diabetes":      {summary.Statement{Code: "E11.9,I10"}, 140},
		"with kidney damage": {summary.Statement{Code: "I12.9"}, 140},
		"past history":       {summary.Statement{Key: "I10", Name: "高血压", History: true}, 150},
		"suspected":          {summary.Statement{Key: "I10", Name: "高血压？", Status: summary.Suspected}, 0},
		"resolved":           {summary.Statement{Code: "I10", Status: summary.Resolved}, 0},
		"protected":          {summary.Statement{Code: "I10", Protected: true}, 0},
		"another disease":    {summary.Statement{Code: "I20.9"}, 0},
	} {
		p, got := patient{Person: care.Person{Birth: "1960-01-01"}}, 0.0
		c.problem.Status = cmp.Or(c.problem.Status, summary.Active)
		if p.assume(&c.problem); p.has(Hypertension) {
			got = p.systolicTarget("2030-06-01")
		}
		if got != c.systolic {
			t.Errorf("%s: target %g, want %g", name, got, c.systolic)
		}
	}
}

func TestArticlesQuoteTheTargets(t *testing.T) {
	articles, err := os.ReadFile("../../education/advice/knowledge/data/articles/2-chronic.txt")
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		fmt.Sprintf("糖尿病：目标一般是 %g/%g 以下", rules.Systolic, rules.Diastolic),
		fmt.Sprintf("高血压：一般要降到 %g/%g 以下", rules.Systolic, rules.Diastolic),
		fmt.Sprintf("满 %d 岁、没有糖尿病和肾病的，一般先降到 %g/%g 以下", rules.ElderlyAge, rules.ElderlySystolic, rules.Diastolic),
		fmt.Sprintf("到 %.1f，饭后低于 %.1f", rules.Glucose, rules.FedGlucose),
	} {
		if !strings.Contains(string(articles), want) {
			t.Errorf("no article says %s", want)
		}
	}
}

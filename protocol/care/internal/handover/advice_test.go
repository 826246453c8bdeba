package handover

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical/diagnosis"
)

func TestAPlanFromAnEarlierDayIsQuotedWithItsDate(t *testing.T) {
	a := Advice{At: time.Date(2030, 1, 7, 9, 0, 0, 0, care.Zone), Note: chart.NoteText{Plan: "一周后复查"}}
	for days, want := range map[int]string{0: "一周后复查", 10: "上级医院 2030-01-07 的意见（其中的时间从当时算起）：一周后复查"} {
		if got := a.proposedPlan(a.At.AddDate(0, 0, days)); got != want {
			t.Errorf("after %d days: %q, want %q", days, got, want)
		}
	}
}

func TestAdoptionAddsOnlyWhatAClinicianHasDiagnosed(t *testing.T) {
	condition := func(name, code string) summary.Statement {
		s := prose.Condition(diagnosis.Entry{Name: name, Code: code})
		s.ID = care.ID(code)
		return s
	}
	general, typed, pressure := condition("糖尿病", "E14.9"), condition("2型糖尿病", "E11.9"), condition("高血压", "I10")
	past := pressure
	past.History = true
	for _, c := range []struct {
		name  string
		named summary.Statement
		known []summary.Statement
		want  string
	}{
		{"another diagnosis", typed, []summary.Statement{typed, pressure}, "高血压"},
		{"a past history", typed, []summary.Statement{typed, past}, ""},
		{"the advice has the type", typed, []summary.Statement{general}, ""},
		{"the chart has the type", pressure, []summary.Statement{general, typed}, "2型糖尿病"},
	} {
		s := summary.Build(c.known, "2030-01-07")
		if got := strings.Join(furtherDiagnoses(&s, []summary.Statement{c.named}), " "); got != c.want {
			t.Errorf("%s: added %q, want %q", c.name, got, c.want)
		}
	}
}

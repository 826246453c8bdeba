package handover

import (
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

func TestAPlanFromAnEarlierDayIsQuotedWithItsDate(t *testing.T) {
	a := Advice{At: time.Date(2030, 1, 7, 9, 0, 0, 0, care.Zone), Note: chart.NoteText{Plan: "一周后复查"}}
	for days, want := range map[int]string{0: "一周后复查", 10: "上级医院 2030-01-07 的意见（其中的时间从当时算起）：一周后复查"} {
		if got := a.proposedPlan(a.At.AddDate(0, 0, days)); got != want {
			t.Errorf("after %d days: %q, want %q", days, got, want)
		}
	}
}

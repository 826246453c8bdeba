package triage

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol/clinical"
)

func TestTheWorseOfTwoPressuresIsQuotedWhole(t *testing.T) {
	r := Default().Assess(Case{
		Text:    "早上量血压186/112",
		Patient: clinical.Patient{Age: clinical.AgeYears(80)},
		Vitals:  map[string]float64{"sbp": 172, "dbp": 100},
	})
	if got := fmt.Sprint(r.Reasons); !strings.Contains(got, "收缩压 186") || !strings.Contains(got, "舒张压 112") {
		t.Errorf("the reasons are %s", got)
	}
}

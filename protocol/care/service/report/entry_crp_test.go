package report

import (
	"testing"
	"time"

	"xiangyi/protocol/care/internal/feetype"
)

func TestCRPIsEnteredAsAValue(t *testing.T) {
	items := templateOf(feetype.CRP)
	if len(items) != 1 || !feetype.HasReport(feetype.CRP) {
		t.Fatalf("the form has the items %+v", items)
	}
	adult := Patient{Birth: "1980-01-01", Sex: "1"}.at(time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC))
	for value, want := range map[string]Flag{"48": "H", "3.2": "N"} {
		if refusal := items[0].check(value, false); refusal != nil {
			t.Errorf("%s is refused: %v", value, refusal)
		}
		if got := items[0].filled(value, adult).Flag; got != want {
			t.Errorf("%s has the flag %q, want %q", value, got, want)
		}
	}
}

package bulkimport

import (
	"testing"

	"xiangyi/protocol/care/chart"
)

func TestExternalUseIsTheRouteThatPrescriptionsCallSo(t *testing.T) {
	column := Column{Field: "routes", Words: codes(chart.Routes)}
	for text, want := range map[string]string{"外用": "612", "局部用药": "699"} {
		if got, _ := column.code(text); got != want {
			t.Errorf("%s is %q, want %s", text, got, want)
		}
	}
}

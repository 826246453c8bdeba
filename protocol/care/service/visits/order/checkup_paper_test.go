package order_test

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/service/records/report"
)

func TestPrintedCheckupHasLastYearsValues(t *testing.T) {
	f := setUp(t)
	f.report(bo, "last-year", "", "5.2", diagnosticreport.Final, f.Now().AddDate(-1, 0, 0))
	f.report(bo, "protected", "", "梅毒抗体阳性", diagnosticreport.Final, f.Now().AddDate(-1, 1, 0))
	f.report(bo, "last-week", "", "5.9", diagnosticreport.Final, f.Now().AddDate(0, 0, -7))
	id := f.report(bo, "now", "", "5.5", diagnosticreport.Final, f.Now())
	printed := f.station.Do(bo, report.Asked, form{"report": id}).About.ID
	for _, who := range []care.Actor{bo, care.Machine("printing")} {
		p := caretest.Show[report.Paper](f.station, who, report.File, form{"print": printed})
		if got := fmt.Sprint(p.Columns, p.Rows); !strings.Contains(got, "去年") || !strings.Contains(got, "3.9-6.1 5.2 mmol/L]") {
			t.Errorf("%s: %s", who.Role, got)
		}
	}
}

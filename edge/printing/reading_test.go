package printing

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/exam"
	"xiangyi/protocol/care/printing"
)

func TestReadingIsPrintedUnlessWithdrawn(t *testing.T) {
	v := open(t)
	v.run()
	for i, status := range []exam.Status{exam.Final, exam.EnteredInError} {
		v.write("exam.enter", exam.Ref("o1"), granny, &exam.Observation{
			Person: granny, Status: status, ObservedAt: time.Now(), Alarms: []string{"RF13"}, Values: []exam.Value{
				{Code: "8480-6", Value: "186", Unit: "mm[Hg]", Quality: exam.OK, Flag: exam.VeryHigh},
				{Code: "8462-4", Value: "94", Unit: "mm[Hg]", Quality: exam.OK, Flag: exam.High},
			},
		})
		asked := v.write(exam.ActPrint, protocol.Ref{Kind: exam.KindPrint, ID: "o1"}, granny, &care.AboutPerson{Person: granny})
		v.until(printing.JobID(asked.Position, printing.Slip), printing.Printed)
		slip := v.paper.Slips()[i].Text
		for _, want := range []string{"就诊人", "186/94", "mmHg", "请马上找医生"} {
			if strings.Contains(slip, want) != (status == exam.Final) {
				t.Errorf("%s, looking for %q:\n%s", status, want, slip)
			}
		}
	}
}

package printing

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/service/operations/printing"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/service/records/vitalsigns"
)

func TestReadingIsPrintedUnlessWithdrawn(t *testing.T) {
	v := open(t)
	v.run()
	for i, status := range []observation.Status{observation.Final, observation.EnteredInError} {
		v.write("exam.enter", observation.ObservationKind.Ref("o1"), granny, &observation.Observation{
			Person: granny, Status: status, ObservedAt: time.Now(), Alarms: []string{"RF13"}, Values: []observation.Value{
				{Code: "8480-6", Value: "186", Unit: "mm[Hg]", Quality: observation.OK, Flag: observation.VeryHigh},
				{Code: "8462-4", Value: "94", Unit: "mm[Hg]", Quality: observation.OK, Flag: observation.High},
			},
		})
		asked := v.write(vitalsigns.ActPrint, protocol.Ref{Kind: vitalsigns.KindPrint, ID: "o1"}, granny, &care.AboutPerson{Person: granny})
		v.until(printing.JobID(asked.Position, printing.Slip), printing.Printed)
		slip := v.paper.Slips()[i].Text
		for _, want := range []string{"就诊人", "186/94", "mmHg", "请马上找医生"} {
			if strings.Contains(slip, want) != (status == observation.Final) {
				t.Errorf("%s, looking for %q:\n%s", status, want, slip)
			}
		}
	}
}

func TestVisitSlipPutsTheInstructionFirst(t *testing.T) {
	v := open(t)
	v.run()
	note := chart.Note{Person: granny, By: "d1", Site: "v01", At: time.Now()}
	note.Plan, note.Diagnosis = "少吃盐\n两周后复诊", "高血压"
	v.write("record.write", chart.VisitNoteKind.Ref("n1"), granny, &note)
	asked := v.write(record.ActPrint, protocol.Ref{Kind: record.KindPrint, ID: "n1"}, granny, &care.AboutPerson{Person: granny})
	v.until(printing.JobID(asked.Position, printing.Slip), printing.Printed)
	slip := v.paper.Slips()[0].Text
	if !regexp.MustCompile(`(?s)欧阳\*兰.*少吃盐\s+两周后复诊.*诊断：高血压`).MatchString(slip) {
		t.Errorf("the slip is:\n%s", slip)
	}
}

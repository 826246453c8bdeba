package printing

import (
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/medicationlist"
	"xiangyi/protocol/care/service/operations/printing"
)

func TestMedicationListIsPrinted(t *testing.T) {
	v := open(t)
	v.write("taking.note", chart.MedicationStatementKind.Ref("t1"), granny, &chart.MedicationStatement{
		Person: granny, Name: "华法林钠片", Amount: "半片", Until: "2199-12-31", Dosage: chart.Dosage{Often: "qd"},
	})
	v.run()
	asked := v.write(medicationlist.ActPrint, protocol.Ref{Kind: medicationlist.KindPrint, ID: "list"}, granny, &care.AboutPerson{Person: granny})
	v.until(printing.JobID(asked.Position, printing.Report), printing.Printed)
	sheet := text(t, v.paper.Pages()[0].PDF)
	for _, want := range []string{"用药清单", "欧阳秀兰", "华法林钠片", "半片", "每天 1 次"} {
		if !strings.Contains(sheet, want) {
			t.Errorf("the page lacks %q:\n%s", want, sheet)
		}
	}
}

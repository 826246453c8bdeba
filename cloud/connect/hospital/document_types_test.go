package hospital

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
	people "xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/records/report"
)

func TestAReportFindsEveryDocumentType(t *testing.T) {
	l := newLink(t)
	numbers := map[string]string{
		"01": "990101198506151234", "02": "990101197112050030", "03": "E00000012", "04": "军字第0000123号",
		"06": "H00000017", "07": "00000028", "99": "A123456(3)",
	}
	for _, kind := range care.Documents {
		in := people.Registration{Name: "黃試强", Type: kind.Code, Number: numbers[kind.Code], Another: true}
		if kind.Code != care.DocumentCard {
			in.Sex, in.Birth = "1", "1971"
		}
		person := l.station.Do(villageDoctor, "identity.register", in).About.ID
		l.Settle()
		l.send("AA", strings.Join([]string{
			`MSH|^~\&|LAB-TEST|H|XIANGYI|COUNTY|20300107075000||ORU^R01|D` + kind.Code + `|P|2.5.1||||||UNICODE UTF-8`,
			fmt.Sprintf("PID|1||%s^^^MPS^%s||黄试强", in.Number, kind.Code),
			"OBR|1||JY" + kind.Code + "|GLU^空腹血糖|||20300107070000|||||||||||||||20300107075000||LAB|F|||||||0312&审样例",
			"OBX|1|NM|14771-0^空腹血糖^LN||5.2|mmol/L|3.9-6.1||||F",
		}, "\r"))
		got := stored[diagnosticreport.Report](l.County(), diagnosticreport.ReportKind.Ref(report.ReportID("c1", "JY"+kind.Code)))
		l.is(kind.Label, got.Person, person)
	}
}

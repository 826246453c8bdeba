package consult_test

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/visits/consult"
)

func TestAPrintedReportHasItsSignedInterpretation(t *testing.T) {
	for text, printable := range map[string]bool{"轻度偏低，一个月后复查": true, "患者确诊艾滋病，贫血与此有关": false} {
		f := setUp(t)
		f.labReport(1, "lab1")
		paper := func() string {
			in := form{"print": f.do(f.station, patient, "report.save", form{"report": "r1"})}
			own := fmt.Sprint(caretest.Show[report.Paper](f.station, patient, report.File, in).Sections)
			printed := fmt.Sprint(caretest.Show[report.Paper](f.station, care.Machine("printing"), report.File, in).Sections)
			if own != printed {
				t.Errorf("the file has %s, and the paper %s", own, printed)
			}
			return printed
		}
		id := f.accept(f.do(f.station, patient, "consult.interpret", request(form{"reports": []string{"r1"}})))
		f.do(f.county, doctor, "consult.explain", form{"case": id, "text": text})
		if strings.Contains(paper(), text) {
			t.Error("a draft is printed")
		}
		if code := f.applySignature(doctor, protocol.Ref{Kind: consult.KindInterpretation, ID: id}); code != "" {
			t.Fatal(code)
		}
		if got := paper(); strings.Contains(got, text) != printable {
			t.Errorf("%s: the paper has %s", text, got)
		}
		if f.labReport(2, "lab1"); strings.Contains(paper(), "另一个版本") != printable {
			t.Errorf("%s: after a correction the paper has %s", text, paper())
		}
	}
}

package payment

import (
	"fmt"
	"testing"

	"xiangyi/protocol/care/chart"
)

func TestUncodedProtectedDiagnosisIsNotSent(t *testing.T) {
	for _, c := range []struct{ text, codes, want string }{
		{"2型糖尿病；高血压", "E11.9 I10", "[{E11.9 2型糖尿病} {I10 高血压}]"},
		{"高血压，3级", "I10", "[{I10 高血压，3级}]"},
		{"高血压（2级，高危）；糖尿病", "I10 E11.9", "[{I10 高血压（2级，高危）} {E11.9 糖尿病}]"},
		{"梅毒；高血压合并糖尿病", "I10 E11.9", "[{I10 I10} {E11.9 E11.9}]"},
		{"艾滋病", "A53.9", "[{A53.9 A53.9}]"},
		{"淋病", "A53.9", "[{A53.9 A53.9}]"},
		{"梅毒；肺结核", "A16.2 A53.9", "[{A16.2 A16.2} {A53.9 A53.9}]"},
		{"抑郁发作；肺结核", "F32.9 A16.2", "[{F32.9 抑郁发作} {A16.2 肺结核}]"},
		{"高血压 梅毒", "I10", "[{I10 I10}]"},
		{"艾滋病合并梅毒", "A53.9", "[{A53.9 A53.9}]"},
		{"艾滋病；梅毒伴高血压", "A53.9 I10", "[{A53.9 A53.9} {I10 I10}]"},
		{"高血压；梅毒", "I10", "[{I10 高血压}]"},
		{"高血压；梅毒", "I10 A53.9", "[{I10 高血压} {A53.9 梅毒}]"},
	} {
		if got := fmt.Sprint(diagnosesOf(&chart.Note{NoteText: chart.NoteText{Diagnosis: c.text, Code: c.codes}})); got != c.want {
			t.Errorf("%s as %s: got %s, want %s", c.text, c.codes, got, c.want)
		}
	}
}

package report

import (
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/diagnosticreport"
)

func TestMeanings(t *testing.T) {
	for name, want := range map[string]string{
		"血红蛋白": "贫血", "★血红蛋白（Hgb）": "贫血", "尿糖(GLU)": "尿里", "糖化血红蛋白": "两三个月",
		"血红蛋白(A2)": "", "平均血红蛋白浓度": "", "GLU": "", "": "",
	} {
		if got := (Line{Name: name}).Meaning(); !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
	for row := range strings.Lines(meaningTable) {
		if row[0] != '#' {
			caretest.HasEnglish(t, screens, Line{Name: strings.Fields(row)[0]}.Meaning())
		}
	}
}

func TestAConclusionNeedsADoctorByWhatItSays(t *testing.T) {
	for conclusion, serious := range map[string]bool{"未见明显异常": false, "考虑急性白血病": true} {
		s := newScene(t)
		in := s.blood("L1", 1, diagnosticreport.Final, "d77", diagnosticreport.Item{Code: "hb", Name: "血红蛋白", Value: "130", Unit: "g/L", Range: "115-150"})
		in.Conclusion = conclusion
		sheet := s.read(s.storeUnassessed(in))
		if sheet.AllNormal || sheet.OnlyWritten == serious {
			t.Errorf("%s: %+v", conclusion, sheet)
		}
		caretest.PagesOf(t, Service()).Says("report/read", "", sheet,
			[]string{"血里太少就是贫血", "还没有经过医生审核", "系统未评估"}, []string{"anaemia"})
		s.station.Look(func(r protocol.Reader) error {
			all, err := theirs(r, grandma, 1)
			if err != nil {
				return err
			}
			row, err := openRow(r, &all[0].Record, &all[0].Report, Open)
			if !row.Written || row.Unassessed != serious {
				t.Errorf("%s is listed as %+v", conclusion, row)
			}
			return err
		})
	}
}

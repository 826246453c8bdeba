package prose

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care/internal/summary"
)

func TestResults(t *testing.T) {
	for text, want := range map[string]string{
		"Cr 186，eGFR 24": "creatinine 186 egfr 24",
		"血肌酐（Scr）：１８６μmol/L血钾5.9mmol/L": "creatinine 186 potassium 5.9",
		"肌酐Cr 2.1mg/dl，K+ 3.1":          "creatinine 186 potassium 3.1",
		"eGFR<15ml/(min·1.73m2)":        "egfr 15",
		"肌酐由90升至186":                    "creatinine 186",
		"PLT 45×10^9/L ALT 200IU/L":     "platelets 45 alt 200",
		"Cr 2.1，血小板5万":                  "creatinine 0 platelets 0",
		"2029.11.3 县医院 Cr 186，今日 K 4":   "creatinine 186@2029-11-03 potassium 4",
		"12月20日查钾5.8。eGFR 50":           "potassium 5.8@2029-12-20 egfr 50",
		"尿肌酐 8800，ACR 45，CK 120，CRP 8，AST/ALT 1.2，肌酐清除率 40，总胆固醇 6": "",
		"K02.9,K30，慢性胃炎(K29.500)": "",
		"氯化钾 1g，氯沙坦钾50，维生素K1，抗血小板 3，肌酐升高3年，ALT升高2-3倍，体重 60 kg": "",
	} {
		var got []string
		for _, s := range Results(text, time.Date(2030, 1, 7, 9, 0, 0, 0, time.UTC)) {
			got = append(got, strings.TrimSuffix(fmt.Sprintf("%s %.3g@%s", s.Key, s.Sample.Value, s.Sample.Day), "@2030-01-07"))
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%s: got %v, want %s", text, got, want)
		}
	}
}

func TestOnlyCriticalValuesOfOtherAnalytesAreProposed(t *testing.T) {
	for text, want := range map[string]string{
		"血钠 119 mmol/L，血红蛋白 45 g/L，INR 7.5":            "sodium hgb inr",
		"空腹血糖2.1，随机血糖 35 mg/dl，Hb 4.5g/dL":             "glucose random-glucose hgb",
		"尿常规正常，血常规 WBC 0.8，中性粒细胞 0.3×10^9/L":           "wbc neut",
		"钙离子 0.6，PT 55s，肌钙蛋白T 0.5ng/ml":                "ionised-calcium pt troponin-t",
		"血钠 138，血糖 110 mg/dl，Hb 12.5g/dL，肌钙蛋白T 14ng/L": "",
		"糖化血红蛋白 11，餐后血糖2h 9.1，血糖升高2年，低血糖 2 次，CA125 30": "",
		"尿常规：潜血+，白细胞 45，GLU 28。白细胞 0-1/HP，白细胞 125/ul":  "",
		"中性粒细胞 0.45，钙离子 2.3，PT 85%，氯化钠 100ml":          "",
	} {
		stated := Results(text, time.Date(2030, 1, 7, 9, 0, 0, 0, time.UTC))
		for i := range stated {
			stated[i].ID = summary.DerivedID("", stated[i].Passage)
		}
		var got []string
		for _, e := range summary.Build(stated, "2030-01-07").ProposedResults {
			got = append(got, e.Key)
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%s: got %v, want %s", text, got, want)
		}
	}
}

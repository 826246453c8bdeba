package prose

import (
	"strings"
	"testing"
)

func TestNamedValues(t *testing.T) {
	for text, want := range map[string]string{
		"血钠 118":              "sodium=118",
		"Ｎａ+：118mmol/L，K 6.9": "sodium=118 potassium=6.9",
		"钠118氯85":             "sodium=118 chloride=85",
		"糖化血红蛋白 8.2%":         "hba1c=8.2",
		"中性粒细胞 85%":           "neutp=85",
		"Hb 52g/L，INR 7.2":    "hgb=52 inr=7.2",
		"餐后血糖 2.4":            "random-glucose=2.4",
		"肌钙蛋白T 0.8":           "troponin-t=0.8",
		"Ca 3.6":              "calcium=3.6",
		"CA125 30，CA19-9 12":  "",
		"镜检白细胞 3-5/HP，红细胞2+":  "",
		"尿白细胞 25，尿钠 40":       "",
		"氯化钠 250ml 加氯化钾 1g，头孢曲松钠2g": "",
		"葡萄糖酸钙 10ml，地高辛 0.125mg":    "",
		"建议复查血钾，3 天后复诊":             "",
		"窦性心律，心率 72 次/分，QT 400ms":   "",
	} {
		var got []string
		for _, v := range NamedValues(text) {
			got = append(got, v.Analytes[0].Key+"="+v.Text)
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%s: %v, want %q", text, got, want)
		}
	}
}

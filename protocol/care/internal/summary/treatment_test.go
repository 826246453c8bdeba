package summary

import "testing"

func TestTreatedFirst(t *testing.T) {
	for _, row := range []struct{ medicine, text, code, want string }{
		{"盐酸二甲双胍片", "高血压；2型糖尿病", "I10,E11.9", "2型糖尿病；高血压 E11.9,I10"},
		{"苯磺酸氨氯地平片", "高血压；2型糖尿病", "I10,E11.9", "高血压；2型糖尿病 I10,E11.9"},
		{"苯磺酸氨氯地平片", "感冒；2型糖尿病；高血压", "J00 E11.9 I10", "高血压；感冒；2型糖尿病 I10,J00,E11.9"},
		{"阿托伐他汀钙片", "冠心病；血脂异常", "I25.1,E78.5", "冠心病；血脂异常 I25.1,E78.5"},
		{"布洛芬片", "高血压；2型糖尿病", "I10,E11.9", "高血压；2型糖尿病 I10,E11.9"},
		{"盐酸二甲双胍片", "高血压；头晕待查；2型糖尿病", "I10,E11.9", "高血压；头晕待查；2型糖尿病 I10,E11.9"},
		{"盐酸二甲双胍片", "高血压；2型糖尿病", "", "高血压；2型糖尿病 "},
	} {
		use := Statement{Name: row.medicine}
		if got := TreatedFirst(row.text, row.code, use.Substances()); got.Diagnosis+" "+got.Code != row.want {
			t.Errorf("%s for %s: got %v, want %s", row.medicine, row.text, got, row.want)
		}
	}
}

package clinical

import (
	"strings"
	"testing"
)

func TestAllergensThatProseStatesAndTheHistoryOmits(t *testing.T) {
	for _, c := range []struct{ prose, history, want string }{
		{"没有胸闷，青霉素过敏", "无", "青霉素类"},
		{"没有胸闷 我对青霉素过敏不能打", "否认药物过敏史", "青霉素类"},
		{"无发热\n有青霉素过敏史", "磺胺", "青霉素类"},
		{"10年前青霉素过敏性休克", "不详", "青霉素类"},
		{"阿司匹林、海鲜和青霉素都过敏", "青霉素", "阿司匹林"},
		{"头孢类抗生素过敏", "头孢曲松", ""},
		{"阿莫西林过敏", "青霉素类", ""},
		{"其母青霉素过敏", "无；否认青霉素过敏", ""},
		{"否认高血压及青霉素过敏史", "无", ""},
		{"青霉素过敏史：无", "无", ""},
		{"青霉素不过敏", "无", ""},
		{"青霉素过敏试验阴性", "无", ""},
		{"会不会是头孢过敏", "无", ""},
		{"是头孢过敏吗", "无", ""},
		{"皮肤过敏吃了扑尔敏", "无", ""},
		{"服氯雷他定抗过敏", "无", ""},
		{"服氯雷他定后过敏性鼻炎好转", "无", ""},
		{"花粉过敏，痰培养对头孢敏感", "无", ""},
	} {
		if got := strings.Join(Drugs().OmittedAllergens(c.prose, c.history), " "); got != c.want {
			t.Errorf("%q beside %q omits %q, want %q", c.prose, c.history, got, c.want)
		}
	}
}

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
		{"青霉素皮试阳性", "无", "青霉素类"},
		{"青霉素皮试（+）", "无", "青霉素类"},
		{"对青霉素有点过敏", "无", "青霉素类"},
		{"打青霉素休克过", "无", "青霉素类"},
		{"除青霉素外无其他药物过敏", "无", "青霉素类"},
		{"药物过敏：青霉素", "无", "青霉素类"},
		{"打了青霉素以后身上就起疹子", "无", "青霉素类"},
		{"吃阿莫西林后起皮疹", "无", "阿莫西林"},
		{"不能吃布洛芬，一吃就脸肿", "无", "布洛芬"},
		{"青霉素打不得，打了就起疹子", "无", "青霉素类"},
		{"服阿莫西林后，全身出现皮疹", "无", "阿莫西林"},
		{"吃阿司匹林嘴唇肿过", "无", "阿司匹林"},
		{"不能吃布洛芬，一吃就胃痛", "无", ""},
		{"牙痛，吃了阿莫西林后脸肿消了", "无", ""},
		{"长期服氨氯地平，出现皮疹2天", "无", ""},
		{"服布洛芬后无面部水肿", "无", ""},
		{"打青霉素没有过敏", "无", ""},
		{"打青霉素不会过敏", "无", ""},
		{"服氯雷他定后皮疹消退", "无", ""},
		{"服阿莫西林后未出现皮疹", "无", ""},
		{"服氨氯地平后头晕", "无", ""},
		{"除服氨氯地平外无其他用药，否认药物过敏", "无", ""},
		{"青霉素过敏好多年了", "无", "青霉素类"},
		{"青霉素过敏能用头孢吗", "无", "青霉素类"},
		{"青霉素过敏没有别的", "无", "青霉素类"},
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

func TestAnAppendedDenialAssertsNoAllergy(t *testing.T) {
	if got := Drugs().ReadAllergies("无"+AllergyDenial("青霉素类、阿司匹林"), nil); got.Allergic != No {
		t.Errorf("it reads as %+v", got)
	}
}

func TestOnlyAnAnswerAboutAllergiesIsCompleted(t *testing.T) {
	for question, want := range map[string]string{"对什么药过敏？": "氯雷他定过敏", "过敏性鼻炎备了什么药？": "氯雷他定", "": "氯雷他定"} {
		if got := CompleteAllergyAnswer(question, "氯雷他定"); got != want {
			t.Errorf("after %q the answer is %q", question, got)
		}
	}
}

func TestAProposedHistoryKeepsASevereReactionWithItsAllergen(t *testing.T) {
	history := Drugs().WithOmittedAllergens("打青霉素休克过。阿司匹林过敏", "磺胺")
	if got := Drugs().ReadAllergies(history, nil); len(got.Allergens) != 3 || len(got.Severe) != 1 {
		t.Errorf("%s reads as %+v", history, got)
	}
}

func TestAProposedHistoryKeepsWhatWasNotUnderstood(t *testing.T) {
	for history, kept := range map[string]string{"": "", "无": "", "不详": "", "一种黄色药丸不记得名字": "一种黄色药丸不记得名字；"} {
		if got := Drugs().WithOmittedAllergens("青霉素过敏", history); got != kept+"青霉素类" {
			t.Errorf("%q becomes %q", history, got)
		}
	}
}

package followup

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care/screen"
)

// valueSets holds the codes of each field, in the order in which the official forms number them.
var valueSets = map[string][]screen.Option{
	"condition":     options("hypertension=高血压 diabetes=2型糖尿病"),
	"risks":         options("stroke=脑卒中史 heart=冠心病史 kidney=慢性肾病"),
	"endReason":     options("moved=迁出本县 transferred=转其他机构管理 refused=拒绝管理 error=登记有误"),
	"mode":          options("clinic=门诊 home=家庭 phone=电话"),
	"offScale":      options("HI=HI LO=LO"),
	"salt":          options("light=轻 medium=中 heavy=重"),
	"mood":          options("good=良好 fair=一般||rating poor=差"),
	"compliance":    options("good=良好 fair=一般||rating poor=差"),
	"adherence":     options("regular=规律 intermittent=间断 none=不服药"),
	"hypoglycaemia": options("none=无 occasional=偶尔 frequent=频繁"),
	"sideEffect":    options("no=无 yes=有"),
	"complication":  options("no=无 yes=有"),
	"footPulse": options(`normal=触及正常 weak-both=双侧减弱 weak-left=左侧减弱 weak-right=右侧减弱
		absent-both=双侧消失 absent-left=左侧消失 absent-right=右侧消失`),
	"class": options(`controlled=控制满意 uncontrolled=控制不满意 side-effect=不良反应 complication=并发症
		unassessed=未评估`),
	"symptoms": options(`none=无症状 headache=头痛头晕 nausea=恶心呕吐 tinnitus=眼花耳鸣 dyspnoea=呼吸困难
		palpitations=心悸胸闷 nosebleed=鼻衄出血不止 numb-limbs=四肢发麻 thirst=多饮 hunger=多食 polyuria=多尿
		blurred=视力模糊 infection=感染 numb-hands=手脚麻木 oedema=下肢水肿 weight-loss=体重明显下降`),
	"dangerSigns": options(`consciousness=意识改变 headache=剧烈头痛或头晕 vomiting=呕吐 sight=视物模糊或眼痛
		chest=胸闷或喘憋不能平卧 acetone=呼气有烂苹果味 pregnancy=妊娠或哺乳期指标偏高`),
	"list": options(`overdue=逾期未随访 upcoming=近期应随访 called=已催访 lost=失访或暂停 hypertension=高血压名册
		diabetes=糖尿病名册`),
	"result": options(`agreed=同意来访 later=稍后再联系 wrong-number=号码有误 refused=拒绝来访 away=长期外出
		restored=恢复催访`),
}

// FormSymptoms lists the symptom codes of a condition's official form, which numbers them from 1.
func FormSymptoms(condition string) []string {
	if condition == Diabetes {
		return strings.Fields("none thirst hunger polyuria blurred infection numb-hands oedema weight-loss")
	}
	return strings.Fields("none headache nausea tinnitus dyspnoea palpitations nosebleed numb-limbs oedema")
}

func options(pairs string) (out []screen.Option) {
	for _, pair := range strings.Fields(pairs) {
		code, label, _ := strings.Cut(pair, "=")
		out = append(out, screen.Option{Value: code, Label: label})
	}
	return out
}

// Number is a code's place in the value set of a field, named as in JSON. It counts from 1; 0 is no such code.
func Number(field, code string) int {
	return 1 + slices.IndexFunc(valueSets[field], func(o screen.Option) bool { return o.Value == code })
}

// Label is the Chinese of a code, or the code itself if it is unknown.
func Label(field, code string) string { return chinese(wordKey(field, code)) }

// chinese drops the suffix that gives 一般 a translation of its own.
func chinese(keys string) string { return strings.ReplaceAll(keys, "||rating", "") }

func wordKey(field, code string) string {
	if n := Number(field, code); n > 0 {
		return valueSets[field][n-1].Label
	}
	return code
}

func checkCodes(field string, codes ...string) error {
	for i, code := range codes {
		if Number(field, code) == 0 || slices.Contains(codes[:i], code) {
			return protocol.Refuse("bad-choice", "请从列出的选项中选择").OnField(field)
		}
	}
	return nil
}

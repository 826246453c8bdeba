package visit_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/codec/pinyin"
)

// addCommonMedicines lists the medicines that denials and vital signs are checked against.
func (c *clinic) addCommonMedicines() *clinic {
	for _, row := range []string{
		"ibuprofen 布洛芬缓释胶囊 300", "metoprolol 琥珀酸美托洛尔缓释片 47.5", "acetylsalicylic-acid 阿司匹林肠溶片 100",
		"hydrochlorothiazide 氢氯噻嗪片 25", "gliclazide 格列齐特缓释片 30", "levofloxacin 左氧氟沙星片 500",
	} {
		f := strings.Fields(row)
		c.County().Seed(chart.MedicineKind.Ref(care.ID(f[0])), "", &chart.Medicine{
			Generic: f[1], Strength: f[2] + "mg", Form: "01", Unit: "mg", Piece: "片", Pack: 14, Fen: 520, Often: "qd",
			Each: protocol.Decimal(f[2]), Usual: protocol.Decimal(f[2]),
			Ingredients: f[:1], Routes: []string{"1"}, Keys: pinyin.Index(f[1]),
		})
	}
	c.Settle()
	return c
}

func oneDaily(name, mg string) string {
	return "&rx.1.medicine=" + name + "&rx.1.dose=" + mg + "&rx.1.days=7&rx.1.route=1&rx.1.often=qd"
}

// ordinaryVisits are model-written. None has a contraindication. The chronic patients already take the medicine.
var ordinaryVisits = []struct {
	diagnosis, illness, more, medicine, mg string
	inUse                                  care.ID
}{
	{"膝骨关节炎", "双膝疼痛一周。否认胃溃疡史，无呕血、黑便", "vitals.pulse=76", "布洛芬缓释胶囊", "300", ""},
	{"腰肌劳损", "腰痛三天。父亲有胃溃疡，母亲有哮喘", "past=否认消化道出血、心衰、肾功能不全病史", "布洛芬缓释胶囊", "300", ""},
	{"牙周炎", "牙痛两天，否认哮喘、消化性溃疡及出血倾向", "findings=牙龈红肿，无活动性出血", "布洛芬缓释胶囊", "300", ""},
	{"原发性高血压", "规律服药，无心动过缓，无低血压。否认哮喘史", "vitals.pulse=56", "琥珀酸美托洛尔缓释片", "47.5", "metoprolol"},
	{"冠心病", "病情平稳，未见黑便，无咯血。否认脑出血史", "results=上月 INR 1.0，血红蛋白 135", "阿司匹林肠溶片", "100", "acetylsalicylic-acid"},
	{"原发性高血压", "血压控制可，否认痛风史", "vitals.systolic=156&vitals.diastolic=92&results=血钠 140", "氢氯噻嗪片", "25", "hydrochlorothiazide"},
	{"2型糖尿病", "近期未发生低血糖，已告知如何预防低血糖", "vitals.sugar=8.4", "格列齐特缓释片", "30", "gliclazide"},
	{"2型糖尿病", "无口渴多饮，无酮症。其兄患尿毒症", "findings=神清，无脱水貌", "盐酸二甲双胍片", "500", "metformin"},
	{"急性膀胱炎", "尿频尿痛两天，既往无癫痫，无肌腱炎", "vitals.temperature=37.8&vitals.pulse=104", "左氧氟沙星片", "500", ""},
	{"原发性高血压", "无头晕，无胸闷。家族史：父亲脑出血", "vitals.systolic=128&vitals.diastolic=78", "苯磺酸氨氯地平片", "5", "amlodipine"},
}

var (
	warningMark    = regexp.MustCompile(`class="mark (long )?(bad|warn)"`)
	requiredAnswer = regexp.MustCompile(`<(input|select|textarea)[^>]* (aria-required="true"|required)`)
)

// The limits are the counts of release 0.7. Those of the two pages include their hidden and folded parts.
func TestAnOrdinaryDayGainsNoAlertTaskOrQuestion(t *testing.T) {
	c := newClinic(t).addCommonMedicines()
	c.certify()
	got := map[string]int{}
	read := func(path string) {
		page := c.get(care.Desk, doctor, path)
		got["warnings"] += len(warningMark.FindAllString(page, -1))
		got["required answers"] += len(requiredAnswer.FindAllString(page, -1))
		got["forms"] += strings.Count(page, `method="post"`)
	}
	for n := range 30 {
		v, person := ordinaryVisits[n%len(ordinaryVisits)], care.ID(fmt.Sprint("day", n))
		c.station.Register(person, care.Person{Name: "李样例", Sex: "1", Birth: c.born(45 + n)}, care.ConsentBasic, care.ConsentHealth)
		if v.inUse != "" {
			c.station.Seed(chart.MedicationStatementKind.Ref(person), person, &chart.MedicationStatement{
				Person: person, Name: v.medicine, Amount: "1 片", At: c.Now(),
				Dosage: chart.Dosage{Medicine: v.inUse, Dose: protocol.Decimal(v.mg), Often: "qd", Route: "1", Days: 7},
				Until:  c.Now().AddDate(0, 0, 3).Format(time.DateOnly),
			})
		}
		read("/visit/new/" + string(person))
		fields := fmt.Sprintf("person=%s&allergies=无&diagnosis=%s&illness=%s&%s", person, v.diagnosis, v.illness, v.more)
		page := c.review(fields + oneDaily(v.medicine, v.mg))
		for _, sheet := range orderForm(page).Saved {
			got["alerts"] += len(sheet.Said) + len(sheet.Rows[0].Said)
		}
		read("/visit/note/" + string(page.Note))
		c.Advance(5 * time.Minute)
	}
	c.Settle()
	c.County().Look(func(r protocol.Reader) error {
		tasks, err := care.IDs(r, care.TasksByPerson)
		got["tasks"] = len(tasks)
		return err
	})
	for what, limit := range map[string]int{"alerts": 3, "warnings": 255, "required answers": 2946, "forms": 510, "tasks": 0} {
		if got[what] > limit {
			t.Errorf("the day has %d %s, want at most %d", got[what], what, limit)
		}
	}
}

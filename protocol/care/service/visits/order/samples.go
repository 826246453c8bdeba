package order

import (
	"slices"
	"strings"

	"xiangyi/protocol/care/records/servicerequest"
)

// SampleOfferings is the demo's allow-list for the hospitals c1 and c2. Prices are fictional. Codes and preparation
// are recalled from LOINC and general practice, and are not clinician-reviewed.
func SampleOfferings() []OfferingInput { return slices.Concat(sampleTests(), samplePackages()) }

func sampleTests() []OfferingInput {
	const fasting = "空腹 8 到 12 小时，可以喝少量白水。前一天不喝酒，不做重活。"
	test := func(c servicerequest.Category, code, name, price, description, preparation string, questions ...string) OfferingInput {
		return OfferingInput{
			Org: "c1", Doctor: "d01", Category: c, Code: code, LOINC: true, Name: name, Price: price, Preparation: preparation,
			Rules: servicerequest.Rules{Description: description, MinAge: 14, Interval: 7, Questions: questions},
		}
	}
	coagulation := test(servicerequest.Laboratory, "COAG", "凝血检验", "60", "查血液凝固得快慢。", "不要自己停药。抽血后按压 5 分钟以上。", "bleeding")
	coagulation.LOINC = false
	xray := test(servicerequest.Imaging, "36643-5", "胸部X线", "70", "看肺和心脏的轮廓，有少量辐射。", "取下项链等金属。怀孕或准备怀孕的，先告诉医生。")
	xray.MinAge, xray.Interval, xray.SignFirst = 18, 180, true
	return []OfferingInput{
		test(servicerequest.Laboratory, "58410-2", "血细胞分析", "20", "查贫血、感染和血小板。", "不用空腹。抽血后按压 5 分钟。"),
		test(servicerequest.Laboratory, "24356-8", "尿液分析", "10", "查尿里的蛋白、糖、血和炎症。", "留中段尿，最好是早上第一次。避开月经期。"),
		test(servicerequest.Laboratory, "24325-3", "肝功能", "55", "查转氨酶、胆红素和蛋白。", fasting, "fasting"),
		test(servicerequest.Laboratory, "24362-6", "肾功能", "30", "查肌酐、尿素和尿酸。", fasting, "fasting"),
		test(servicerequest.Laboratory, "14771-0", "空腹血糖", "8", "查血糖高不高。", fasting, "fasting"),
		test(servicerequest.Laboratory, "24331-1", "血脂", "35", "查胆固醇和甘油三酯。", fasting, "fasting"),
		coagulation,
		test(servicerequest.Laboratory, "4548-4", "糖化血红蛋白", "60", "查最近两三个月的平均血糖。", "不用空腹。抽血后按压 5 分钟。"),
		test(servicerequest.ECG, "11524-6", "心电图", "25", "查心跳的快慢和节律。", "穿宽松衣服，先休息 10 分钟。不抽烟，不喝浓茶和咖啡。"),
		test(servicerequest.Ultrasound, "24558-9", "腹部超声", "90", "看肝、胆、胰、脾，没有辐射。", fasting, "fasting"),
		xray,
	}
}

func samplePackages() []OfferingInput {
	pack := func(code, name, price, population, kind, description string, extra ...string) OfferingInput {
		items := append([]string{"一般检查", "血细胞分析", "尿液分析", "肝功能", "心电图"}, extra...)
		return OfferingInput{
			Org: "c1", Doctor: "d01", Category: servicerequest.Checkup, Code: code, Name: name, Price: price, Items: strings.Join(items, "\n"),
			Preparation: "前一天吃清淡些，不喝酒，晚 10 点后不吃东西。带身份证，不戴首饰。平时的药怎么吃，先问医生。",
			Rules: servicerequest.Rules{
				Description: description, Population: population, Type: kind, MinAge: 16, Interval: 300, Questions: []string{"fasting"},
			},
		}
	}
	elderly := pack("ELDER", "老年人健康体检", "0", "elderly", "routine", "65 岁起每年一次，早点发现慢性病。", "肾功能", "空腹血糖", "血脂", "腹部超声")
	elderly.Org, elderly.Doctor, elderly.MinAge = "c2", "d05", 65
	women := pack("WOMEN", "女性健康套餐", "520", "women", "screening", "加查宫颈和乳腺，请避开月经期。", "宫颈癌筛查", "乳腺超声")
	women.Sex, women.MinAge, women.Questions = "2", 21, []string{askPregnancy, "fasting"}
	return []OfferingInput{
		pack("BASIC", "基础体检套餐", "280", "adult", "routine", "了解心、肝、肾和血糖的基本情况。", "肾功能", "空腹血糖", "血脂", "腹部超声"),
		pack("CHRONIC", "慢病年度体检", "360", "adult", "chronic", "看高血压、糖尿病有没有伤到心、肾和眼。", "肾功能", "糖化血红蛋白", "眼底检查"),
		pack("JOB", "入职体检套餐", "150", "adult", "employment", "找工作时要的基本健康检查。", "胸部X线"),
		elderly, women,
	}
}

// SampleSchedules opens the sample offerings from Monday to Saturday. Only c1 has an interface.
func SampleSchedules() (out []ScheduleInput) {
	s := ScheduleInput{Org: "c2", Category: servicerequest.Checkup, Weekdays: strings.Fields("1 2 3 4 5 6"), Times: "08:00 09:00 10:00", Capacity: 6}
	out = append(out, s)
	for _, c := range categories {
		s.Org, s.Category, s.Interfaced = "c1", servicerequest.Category(c.Code), true
		out = append(out, s)
	}
	return out
}

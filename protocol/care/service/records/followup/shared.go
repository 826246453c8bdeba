package followup

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/disclosure"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/codec/cda"
)

// Documents are the follow-up visits as platforms hold them.
var Documents = disclosure.Class("followup", KindVisit, SharedAt)

// SharedAt gives a revision of a Visit as one document for each condition: WS/T 483.12 and 483.13.
func SharedAt(r protocol.Reader, at *protocol.Head, hospital care.ID) (out []cda.Document, err error) {
	var v Visit
	if err := at.Decode(&v); err != nil {
		return nil, err
	}
	station, _, err := care.OrganisationAt(r, v.Site)
	if err != nil {
		return nil, err
	}
	header, readErr := parts.SharedDocument(r, v.Person, v.By, station, hospital)
	header.VisitID, header.Written = string(at.Ref.ID), v.At
	header.Visit, err = time.ParseInLocation(time.DateOnly, v.Date, care.Zone)
	for _, o := range v.Outcomes {
		d := header
		d.Type = map[string]cda.Type{Hypertension: cda.HypertensionVisit, Diabetes: cda.DiabetesVisit}[o.Condition]
		v.shareFindings(&d)
		v.shareTreatment(&d, o)
		if v.Voided != "" {
			d.Withdraw(v.Voided)
		}
		out = append(out, d)
	}
	return out, cmp.Or(readErr, err)
}

func (v *Visit) shareFindings(d *cda.Document) {
	d.AddSection("", "随访事件", sharedCode("DE06.00.108.00", "随访方式", "2.3.1.183", "mode", v.Mode))
	symptoms := []cda.Entry{cda.Text("DE04.01.118.00", "症状名称", v.OtherSymptoms)}
	for _, s := range v.Symptoms {
		symptoms = append(symptoms, cda.Text("DE04.01.118.00", "症状名称", Label("symptoms", s)))
	}
	for _, s := range v.DangerSigns {
		symptoms = append(symptoms, cda.Remark("危急情况", Label("dangerSigns", s)))
	}
	d.AddSection("11450-4", "PROBLEM LIST", symptoms...)
	d.AddSection("8716-3", "VITAL SIGNS",
		cda.Quantity("DE04.10.174.00", "收缩压", string(v.Systolic), "mmHg"),
		cda.Quantity("DE04.10.176.00", "舒张压", string(v.Diastolic), "mmHg"),
		cda.Quantity("DE04.10.188.00", "体重", string(v.Weight), "kg"),
		cda.Quantity("DE04.10.167.00", "身高", string(v.Height), "cm"),
		cda.Quantity("DE05.10.075.00", "体质指数", string(v.BMI), "kg/m2"),
		cda.Quantity("DE04.10.206.00", "心率", string(v.Pulse), "次/min"),
		cda.Quantity("DE04.10.186.00", "体温", string(v.Temperature), "℃"),
		cda.Remark("足背动脉搏动", Label("footPulse", v.FootPulse)), cda.Text("DE04.10.143.00", "其他阳性体征", v.OtherSigns))
	d.AddSection("", "生活方式", append(v.Habits.sharedEntries(""),
		sharedCode("DE05.10.083.00", "心理调整评价结果", "2.3.2.26", "mood", v.Mood),
		sharedCode("DE05.10.068.00", "随访遵医行为评价结果", "2.3.2.27", "compliance", v.Compliance))...)
	d.AddSection("18776-5", "TREATMENT PLAN", append(v.Goals.sharedEntries("目标"),
		cda.Quantity("DE04.10.188.00", "目标体重", string(v.GoalWeight), "kg"))...)
	d.AddSection("30954-2", "STUDIES SUMMARY",
		cda.Quantity("DE04.50.037.00", "空腹血糖值", string(v.Glucose), "mmol/L"),
		cda.Quantity("DE04.50.083.00", "糖化血红蛋白值", string(v.HbA1c), "%"),
		cda.Remark("随机血糖（mmol/L）", string(v.RandomGlucose)), cda.Remark("血糖超出量程", v.OffScale),
		cda.Text("DE04.30.009.00", "辅助检查结果", v.Tests))
}

func (v *Visit) shareTreatment(d *cda.Document, o Outcome) {
	var drugs []cda.Entry
	for _, drug := range v.Drugs {
		e := cda.Text("DE08.50.022.00", "药物名称", drug.Name)
		e.Under = []cda.Entry{cda.Remark("用法", drug.Frequency+" "+drug.Dose)}
		drugs = append(drugs, e)
	}
	d.AddSection("10160-0", "HISTORY OF MEDICATION USE", append(drugs,
		sharedCode("DE06.00.027.00", "服药依从性", "2.3.2.12", "adherence", v.Adherence),
		sharedCode("DE04.50.024.00", "低血糖反应", "2.3.2.28", "hypoglycaemia", v.Hypoglycaemia),
		cda.Remark("药物不良反应", Label("sideEffect", v.SideEffect)))...)
	class := sharedCode("DE05.10.066.00", "随访评价结果", "2.3.1.150", "class", o.Class)
	if o.Class == Unassessed { // which has no national code
		class = cda.Remark(class.Name, class.Value.Text)
	}
	d.AddSection("51848-0", "Assessment note", class, cda.Remark("不良反应或并发症", v.Details))
	d.AddSection("42349-1", "Reason for referral", cda.Text("DE06.00.177.00", "转诊原因", strings.Join(v.Refer, "；")),
		cda.Text("DE08.10.013.00", "转入机构及科室", v.ReferralPlace))
	next := cda.Value{Text: strings.ReplaceAll(o.Next, "-", ""), DataType: "TS"}
	d.AddSection("", "下次随访安排", cda.Entry{Code: "DE06.00.109.00", Name: "下次随访日期", Value: next})
}

func (h *Habits) sharedEntries(prefix string) []cda.Entry {
	return []cda.Entry{
		cda.Quantity("DE03.00.053.00", prefix+"日吸烟量", string(h.Cigarettes), "支"),
		cda.Quantity("DE03.00.054.00", prefix+"日饮酒量", string(h.Alcohol), "两"),
		cda.Quantity("DE03.00.055.00", prefix+"日主食量", string(h.Staple), "g"),
		cda.Remark(prefix+"每周运动次数", string(h.Exercise)),
		cda.Quantity("DE03.00.088.00", prefix+"运动时长", string(h.Minutes), "min"),
		sharedCode("DE03.00.094.00", prefix+"摄盐量分级", "2.3.2.25", "salt", h.Salt),
	}
}

func sharedCode(element, name, oid, field, code string) cda.Entry {
	return cda.Entry{Code: element, Name: name, Value: cda.Value{
		Table: cda.Table{OID: oid, Name: name + "代码表"}, Code: strconv.Itoa(Number(field, code)), Text: Label(field, code),
	}}
}

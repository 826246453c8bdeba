package episode

import (
	"bytes"
	"time"

	"xiangyi/cmd/sandbox/scripted"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/care/service/visits/referral"
)

// teleconsult is the state of its steps. The case is among staff, so it is not in the villager's list.
type teleconsult struct {
	*episode
	id, referral string
}

// submitTwice has the village doctor press a form's button twice, and returns the ID of the one record that it creates.
func (t *teleconsult) submitTwice(address, action string, values fields) (id string) {
	desk := t.As(villageDoctor)
	f := desk.Form(address, action)
	id = desk.Send(f, values).ID()
	scripted.Expect("the record of a repeated "+action, desk.Send(f, values).ID(), id)
	return id
}

func (t *teleconsult) ask() string {
	const illness = "服药三个月，血压仍在 160/100 上下"
	t.Certify(villageDoctor)
	t.Cut()
	t.id = t.submitTwice("/consult/invite/"+t.ID, "consult.invite", fields{
		"illness": illness, "diagnosis": "高血压", "treatment": "氨氯地平每日 5 mg", "purpose": "单药控制不佳，请指导",
		"organisation": "c1", "relation": "self", "hand": "20,20 60,25;40,10 40,60",
	})
	t.As(villageDoctor).Sees(casePath(t.id), "等待送到县里")
	t.Restore()
	t.As(centre).Sees("/", "有会诊申请")
	t.As(centre).Do("/consult/schedule/"+t.id, "consult.schedule", fields{"doctor": "d02", "experts": "d01"})
	t.As(villageDoctor).Sees("/", "会诊已安排")
	t.As(cardiologist).Sees(casePath(t.id), illness)
	return "both sides are told; the expert reads the dossier before accepting"
}

func (t *teleconsult) discuss() string {
	desk, expert := t.As(villageDoctor), t.As(cardiologist)
	t.accept(cardiologist, t.id)
	t.As(internist).Do("/consult/attend/"+t.id, "consult.attend", t.presence(internist, "consult.attend"))
	said := []string{"每天都按时服药吗", "数过药片，没有漏服", "建议先查肾功能"}
	for i, who := range []string{cardiologist, villageDoctor, internist} {
		t.As(who).Do(casePath(t.id), "consult.send", fields{"text": said[i]})
	}
	expert.Sees(casePath(t.id), said...)
	expert.Do("/consult/opinion/"+t.id, "consult.opinion",
		fields{"diagnosis": "高血压 2 级", "plan": "限盐，来院查继发原因", "medication": "检查前维持原剂量"})
	t.Sign(cardiologist, consult.KindOpinion, t.id)
	desk.Sees(casePath(t.id), "检查前维持原剂量").Once(said...)
	minutes := "/consult/minutes/" + t.id + "/file"
	here, there := desk.Sees(minutes).Body, expert.Sees(minutes).Body
	scripted.Contains("the minutes", string(here), "C0045")
	scripted.Expect("both sides have the same document", bytes.Equal(here, there), true)
	return "station and county give the same C0045 document"
}

func (t *teleconsult) followOn() string {
	signed := func(button, action string, kind protocol.Kind, values fields) (id string) {
		id = t.submitTwice(t.As(villageDoctor).Follow(casePath(t.id), button), action, values)
		t.Sign(villageDoctor, kind, id)
		return id
	}
	decide := func(button, plan string) (id string) {
		id = signed(button, "consult.follow-on", consult.KindDecision, fields{"findings": "心律齐", "allergies": "无", "plan": plan})
		t.As(kiosk).Sees("/record/read/"+id, plan)
		return id
	}
	t.Cut()
	decide("调整治疗方案", "每天的盐不超过 5 克")
	decide("进一步检查", "连续七天早晚量血压")
	note := decide("开具新处方", "继续吃氨氯地平")
	t.compose(villageDoctor, note, "", onceDaily("苯磺酸氨氯地平片", "5", "7"))
	t.referral = signed("开转诊单", "referral.write", referral.KindLetter, fields{"department": "c1-03.04", "agreed": "true"})
	t.As(kiosk).Sees("/referral", "已存在本站，还没送到")
	t.Restore()
	t.As(kiosk).Sees("/referral", "等待医院接收")
	return "the villager reads each decision at the kiosk; a prescription is drafted"
}

func (t *teleconsult) refer() string {
	const advice = "每两周到卫生站量一次血压"
	sheet, read := "/referral/sheet/"+t.referral, "/referral/read/"+t.referral
	var slots []string
	t.As(centre).Await(sheet, func(p scripted.Page) {
		if slots = p.Form("referral.book").Choices("slot"); len(slots) < 2 {
			scripted.Failf("the hospital has confirmed no slot")
		}
	})
	t.As(centre).Do(sheet, "referral.book", fields{"slot": slots[len(slots)-1]})
	t.As(phone).Sees(read, "心血管内科", "已预约")
	t.As(cardiologist).Do(sheet, "referral.summarise", fields{
		"day":       time.Now().In(care.Zone).Format(time.DateOnly),
		"diagnosis": "原发性高血压", "results": "肾功能正常", "treatment": "改为联合用药", "plan": advice,
	})
	t.Sign(cardiologist, referral.KindSummary, t.referral)
	t.As(villageDoctor).Sees("/", "收到回转小结")
	t.As(kiosk).Sees(read, advice)
	t.As(villageDoctor).Do(sheet, "referral.remark", fields{"text": "已上门随访"})
	t.As(cardiologist).Sees(sheet, "已上门随访")
	return "the villager sees the appointment, then the advice; the village doctor records the follow-up"
}

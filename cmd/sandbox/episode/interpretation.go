package episode

import (
	"xiangyi/cmd/sandbox/peer/hospital"
	"xiangyi/cmd/sandbox/stand"
	"xiangyi/protocol/care/service/visits/consult"
)

// offerOfInterpretation has the hospital send a report, and finds the page on which a doctor is asked to interpret it.
func (e *episode) offerOfInterpretation(channel, doctorName string) (address string) {
	e.TellHospital("/report", stand.BloodCount(e.Card, "LAB-1", hospital.UTF8))
	report := e.As(channel).Do("/report", "report.open", nil)
	return e.As(channel).Follow(report.URL.Path, "请医生解读", doctorName)
}

func (e *episode) requestInterpretation() string {
	id := e.request(phone, e.offerOfInterpretation(phone, "冼心管"), "consult.interpret", fields{"text": "这个要紧吗"})
	e.sendFile(phone, "photo", noisePhoto(400))
	e.pay(kiosk, feePath(id))
	e.receivesFiles(kiosk, "image/jpeg")
	e.As(cardiologist).Do(casePath(id), "consult.hand-over", fields{"doctor": "d01", "text": "请内科解读"})
	e.accept(internist, id)
	return "a photo from the phone is shown at A's kiosk"
}

// interpret has the internist sign an interpretation in the current case, which the villager reads on a channel.
func (e *episode) interpret(channel string) string {
	const opinion = "略低于参考范围，一个月后复查"
	id := e.current()
	e.As(internist).Do("/consult/explain/"+id, "consult.explain", fields{"text": opinion})
	e.Sign(internist, consult.KindInterpretation, id)
	e.As(internist).Do("/consult/conclude/"+id, "consult.close", fields{"allergies": "无"})
	report := e.As(channel).Follow(casePath(id)+"?all=true", "打开查看")
	e.As(channel).Sees(report, "已电子签名", "曾内科").Once(opinion)
	return "the report shows the doctor's signed interpretation once"
}

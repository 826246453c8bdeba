package episode

import (
	"xiangyi/cmd/sandbox/scripted"
	"xiangyi/protocol/codec/sound"
)

const (
	askInternist = "/consult/ask/d01"
	complaint    = "小腿起了红疹，有点痒"
)

func (e *episode) askOffline() string {
	e.Cut()
	e.StartMeasuring()
	e.Measure()
	f := e.As(kiosk).Sees(askInternist, "把量过的结果带给医生", scripted.Systolic).Form("consult.ask")
	values := fields{"text": complaint, "allergies": "无", "readings": firstChoice(f, "readings")}
	id := e.request(kiosk, askInternist, "consult.ask", values)
	e.sendFile(kiosk, "photo", noisePhoto(600))
	e.sendFile(kiosk, "voice", sound.Sound{Rate: 8000, Samples: make([]int16, 8000)}.WAV())
	e.As(kiosk).Sees(casePath(id), scripted.Systolic, "已存在本站，还没送到")
	return "the kiosk says: saved here, not sent yet"
}

func (e *episode) payAndAccept() string {
	id := e.current()
	e.Restore()
	e.pay(kiosk, feePath(id))
	doctor := e.As(internist)
	doctor.Submit(doctor.Form(casePath(id), "consult.accept"), nil).Refused() // without the real-name check
	e.accept(internist, id)
	doctor.Sees(casePath(id), complaint, "设备")
	e.receivesFiles(internist, "image/jpeg", "audio/wav")
	return "the doctor has the text, the reading with its device, and both files"
}

// answer has the internist answer and close the current case, which the villager follows on a channel.
func (e *episode) answer(channel string) string {
	const reply, advice = "最近换过洗衣粉吗？", "先不要抓，三天不退就到门诊看"
	id, path, doctor := e.current(), casePath(e.current()), e.As(internist)
	doctor.Do(path, "consult.read", nil)
	e.say(internist, reply)
	e.As(channel).Sees(path, reply, "医生已读")
	e.As(channel).Do(path, "consult.read", nil)
	doctor.Sees(path, "对方已读")
	doctor.Do("/consult/conclude/"+id, "consult.close", fields{"plan": advice})
	e.As(channel).Sees(path, "评价看病")
	e.As(channel).Sees("/record/read/"+id, advice)
	e.As(channel).Do("/feedback/visit/"+id, "feedback.answer", nil)
	e.As("supervisor").Sees(path).Once(complaint, "已缴费，开始排队", "医生已实名认证并接诊", reply, advice)
	return "both sides have read receipts; the supervisor's timeline has each entry once"
}

func (e *episode) redFlag() string {
	const danger = "现在胸口疼得厉害"
	id := e.request(kiosk, "/consult/ask/d02", "consult.ask", fields{"text": "最近睡得不好"})
	e.pay(kiosk, feePath(id))
	e.As(cardiologist).Sees("/consult/workbench", "等待医生接诊")
	e.say(phone, danger)
	e.As(phone).Sees(casePath(id), "请马上打 120")
	desk := e.As(villageDoctor)
	desk.Sees("/", "网上问诊提示可能有急症")
	desk.Sees("/consult/alarm/"+id, danger)
	desk.Do("/consult/alarm/"+id, "consult.alarm-handled", fields{"text": "已送急诊，排除急症"})
	e.As(phone).Sees(casePath(id), "急症提示已处理", "已退款")
	e.kept[feePath(id)] = 0
	return "written on the phone, handled at A's desk"
}

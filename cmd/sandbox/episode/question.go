package episode

import (
	"context"
	"fmt"
	"time"

	"xiangyi/protocol/codec/sound"
)

var questionChapters = []chapter{
	{"图文问诊: written offline with a reading, a photo and a voice message", time.Minute, askOffline},
	{"图文问诊: paid when the uplink returns, accepted only after the real-name check", 2 * time.Minute, payAndAccept},
	{"图文问诊: answered and closed, with a visit note and a survey", time.Minute, answerQuestion},
	{"图文问诊: a red flag stops a paid case, calls the village doctor and refunds", 2 * time.Minute, redFlag},
}

const (
	askInternist = "/consult/ask/d01"
	complaint    = "小腿起了红疹，有点痒"
)

func askOffline(ctx context.Context, e *episode) (string, error) {
	photo, err := noisePhoto(600)
	if err != nil {
		return "", err
	}
	voice := sound.Sound{Rate: 8000, Samples: make([]int16, 8000)}.WAV()
	var systolic string
	return "the kiosk says: saved here, not sent yet", inOrder(
		func() error { return e.Cut(ctx) },
		func() (err error) { systolic, err = e.Measure(ctx); return err },
		func() error { return e.sees(ctx, kiosk, askInternist, "把量过的结果带给医生", systolic) },
		func() error {
			_, f, err := e.form(ctx, kiosk, askInternist, "consult.ask")
			if err != nil {
				return err
			}
			values := fields{"text": complaint, "allergies": "无", "readings": f.Choices("readings")[0]}
			return e.request(ctx, kiosk, askInternist, "consult.ask", values)
		},
		func() error { return e.sendFile(ctx, kiosk, "photo", photo) },
		func() error { return e.sendFile(ctx, kiosk, "voice", voice) },
		func() error {
			return e.sees(ctx, kiosk, casePath(e.current()), systolic, "已存在本站，还没送到")
		},
	)
}

func payAndAccept(ctx context.Context, e *episode) (string, error) {
	id := e.current()
	return "the doctor has the text, the reading with its device, and both files", inOrder(
		func() error { return e.Restore(ctx) },
		func() error { return e.pay(ctx, feePath(id)) },
		func() error {
			b, f, err := e.form(ctx, internist, casePath(id), "consult.accept")
			if err != nil {
				return err
			}
			p, err := b.Submit(ctx, f, nil)
			if err == nil && p.Status/100 != 4 {
				err = fmt.Errorf("accepting without the check answers %d", p.Status)
			}
			return err
		},
		func() error { return e.accept(ctx, internist, id) },
		func() error { return e.sees(ctx, internist, casePath(id), complaint, "设备") },
		func() error { return e.receivesFiles(ctx, internist, "image/jpeg", "audio/wav") },
	)
}

func answerQuestion(ctx context.Context, e *episode) (string, error) {
	return e.answer(ctx, kiosk)
}

// answer has the internist answer and close the current case, which the villager follows on a channel.
func (e *episode) answer(ctx context.Context, channel string) (string, error) {
	const reply, advice = "最近换过洗衣粉吗？", "先不要抓，三天不退就到门诊看"
	id, path := e.current(), casePath(e.current())
	return "both sides have read receipts; the supervisor's timeline has each entry once", inOrder(
		func() error { return e.do(ctx, internist, path, "consult.read", nil) },
		func() error { return e.say(ctx, internist, reply) },
		func() error { return e.sees(ctx, channel, path, reply, "医生已读") },
		func() error { return e.do(ctx, channel, path, "consult.read", nil) },
		func() error { return e.sees(ctx, internist, path, "对方已读") },
		func() error {
			return e.do(ctx, internist, "/consult/conclude/"+id, "consult.close", fields{"plan": advice})
		},
		func() error { return e.sees(ctx, channel, path, "评价看病") },
		func() error { return e.sees(ctx, channel, "/record/read/"+id, advice) },
		func() error { return e.do(ctx, channel, "/feedback/visit/"+id, "feedback.answer", nil) },
		func() error {
			p, err := e.page(ctx, "supervisor", path)
			if err != nil {
				return err
			}
			return once(p, complaint, "已缴费，开始排队", "医生已实名认证并接诊", reply, advice)
		},
	)
}

func redFlag(ctx context.Context, e *episode) (string, error) {
	const danger = "现在胸口疼得厉害"
	if err := e.request(ctx, kiosk, "/consult/ask/d02", "consult.ask", fields{"text": "最近睡得不好"}); err != nil {
		return "", err
	}
	id := e.current()
	err := inOrder(
		func() error { return e.pay(ctx, feePath(id)) },
		func() error { return e.sees(ctx, cardiologist, "/consult/workbench", "等待医生接诊") },
		func() error { return e.say(ctx, phone, danger) },
		func() error { return e.sees(ctx, phone, casePath(id), "请马上打 120") },
		func() error { return e.sees(ctx, villageDoctor, "/", "网上问诊提示可能有急症") },
		func() error { return e.sees(ctx, villageDoctor, "/consult/alarm/"+id, danger) },
		func() error {
			return e.do(ctx, villageDoctor, "/consult/alarm/"+id, "consult.alarm-handled", fields{"text": "已送急诊，排除急症"})
		},
		func() error { return e.sees(ctx, phone, casePath(id), "急症提示已处理", "已退款") },
	)
	e.kept[feePath(id)] = 0
	return "written on the phone, handled at A's desk", err
}

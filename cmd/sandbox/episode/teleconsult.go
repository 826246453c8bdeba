package episode

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"path"
	"time"

	"xiangyi/cmd/sandbox/outsider"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/consult"
	"xiangyi/protocol/care/service/referral"
)

// teleconsult is the state of its chapters. The case is among staff, so it is not in the villager's list.
type teleconsult struct{ id, referral string }

func teleconsultChapters() []chapter {
	t := &teleconsult{}
	return []chapter{
		{"基层医院会诊: requested offline with written consent, scheduled by the centre", 2 * time.Minute, t.request},
		{"基层医院会诊: three doctors discuss, the expert signs the opinion", 2 * time.Minute, t.discuss},
		{"基层医院会诊: the village doctor signs the four follow-on actions offline", 2 * time.Minute, t.followOn},
		{"转诊: accepted with a booking, and returned with a signed summary", 2 * time.Minute, t.refer},
	}
}

const centre = "scheduler"

// submitTwice presses a form's button twice, and returns the ID of the one record that it creates.
func (e *episode) submitTwice(ctx context.Context, who, address, action string, values fields) (id string, err error) {
	b, f, err := e.form(ctx, who, address, action)
	if err != nil {
		return "", err
	}
	for range 2 {
		p, err := b.Submit(ctx, f, values)
		if err := accepted(p, err); err != nil {
			return "", err
		}
		if id != "" && id != path.Base(p.URL.Path) {
			return "", fmt.Errorf("%s created two records", action)
		}
		id = path.Base(p.URL.Path)
	}
	return id, nil
}

func (t *teleconsult) request(ctx context.Context, e *episode) (string, error) {
	const illness = "服药三个月，血压仍在 160/100 上下"
	return "both sides are told; the expert reads the dossier before accepting", inOrder(
		func() error { return e.certify(ctx, villageDoctor) },
		func() error { return e.Cut(ctx) },
		func() (err error) {
			t.id, err = e.submitTwice(ctx, villageDoctor, "/consult/invite/"+e.Person(), "consult.invite", fields{
				"illness": illness, "diagnosis": "高血压", "treatment": "氨氯地平每日 5 mg", "purpose": "单药控制不佳，请指导",
				"organisation": "c1", "relation": "self", "hand": "20,20 60,25;40,10 40,60",
			})
			return err
		},
		func() error { return e.sees(ctx, villageDoctor, casePath(t.id), "等待送到县里") },
		func() error { return e.Restore(ctx) },
		func() error { return e.sees(ctx, centre, "/", "有会诊申请") },
		func() error {
			return e.do(ctx, centre, "/consult/schedule/"+t.id, "consult.schedule", fields{"doctor": "d02", "experts": "d01"})
		},
		func() error { return e.sees(ctx, villageDoctor, "/", "会诊已安排") },
		func() error { return e.sees(ctx, cardiologist, casePath(t.id), illness) },
	)
}

func (t *teleconsult) discuss(ctx context.Context, e *episode) (string, error) {
	say := func(who, text string) func() error {
		return func() error { return e.do(ctx, who, casePath(t.id), "consult.send", fields{"text": text}) }
	}
	said := []string{"每天都按时服药吗", "数过药片，没有漏服", "建议先查肾功能"}
	return "station and county give the same C0045 document", inOrder(
		func() error { return e.accept(ctx, cardiologist, t.id) },
		func() error {
			proof, err := e.presence(ctx, internist, "consult.attend")
			if err != nil {
				return err
			}
			return e.do(ctx, internist, "/consult/attend/"+t.id, "consult.attend", proof)
		},
		say(cardiologist, said[0]), say(villageDoctor, said[1]), say(internist, said[2]),
		func() error { return e.sees(ctx, cardiologist, casePath(t.id), said...) },
		func() error {
			return e.do(ctx, cardiologist, "/consult/opinion/"+t.id, "consult.opinion",
				fields{"diagnosis": "高血压 2 级", "plan": "限盐，来院查继发原因", "medication": "检查前维持原剂量"})
		},
		func() error { return e.sign(ctx, cardiologist, string(consult.KindOpinion), t.id) },
		func() error {
			p, err := e.page(ctx, villageDoctor, casePath(t.id), "检查前维持原剂量")
			if err != nil {
				return err
			}
			return once(p, said...)
		},
		func() error {
			here, stationErr := e.page(ctx, villageDoctor, "/consult/minutes/"+t.id+"/file")
			there, err := e.page(ctx, cardiologist, "/consult/minutes/"+t.id+"/file")
			if err = errors.Join(stationErr, err); err == nil && !(bytes.Equal(here.Body, there.Body) && bytes.Contains(here.Body, []byte("C0045"))) {
				err = errors.New("the two sides do not have the same document")
			}
			return err
		},
	)
}

func (t *teleconsult) followOn(ctx context.Context, e *episode) (string, error) {
	signed := func(button, action, kind string, values fields) (id string, err error) {
		address, err := e.follow(ctx, villageDoctor, casePath(t.id), button)
		if err == nil {
			id, err = e.submitTwice(ctx, villageDoctor, address, action, values)
		}
		if err != nil {
			return "", err
		}
		return id, e.sign(ctx, villageDoctor, kind, id)
	}
	var decision string
	decide := func(button, plan string) func() error {
		return func() (err error) {
			values := fields{"findings": "心律齐", "allergies": "无", "plan": plan}
			if decision, err = signed(button, "consult.follow-on", string(consult.KindDecision), values); err != nil {
				return err
			}
			return e.sees(ctx, kiosk, "/record/read/"+decision, plan)
		}
	}
	return "the villager reads each decision at the kiosk; a prescription is drafted", inOrder(
		func() error { return e.Cut(ctx) },
		decide("调整治疗方案", "每天的盐不超过 5 克"), decide("进一步检查", "连续七天早晚量血压"), decide("开具新处方", "继续吃氨氯地平"),
		func() error {
			_, err := e.compose(ctx, villageDoctor, decision, "", onceDaily("苯磺酸氨氯地平片", "5", "7"))
			return err
		},
		func() (err error) {
			t.referral, err = signed("开转诊单", "referral.write", string(referral.KindLetter), fields{"department": "c1-03.04", "agreed": "true"})
			return err
		},
		func() error { return e.sees(ctx, kiosk, "/referral", "已存在本站，还没送到") },
		func() error { return e.Restore(ctx) },
		func() error { return e.sees(ctx, kiosk, "/referral", "等待医院接收") },
	)
}

func (t *teleconsult) refer(ctx context.Context, e *episode) (string, error) {
	const advice = "每两周到卫生站量一次血压"
	sheet, read := "/referral/sheet/"+t.referral, "/referral/read/"+t.referral
	var slot string
	return "the villager sees the appointment, then the advice; the village doctor records the follow-up", inOrder(
		func() error {
			_, err := e.browsers[centre].Await(ctx, sheet, func(p *outsider.Page) error {
				f, err := p.Form("/do/referral.book")
				if err != nil || len(f.Choices("slot")) < 2 {
					return errors.Join(err, errors.New("the hospital has confirmed no slot"))
				}
				slot = f.Choices("slot")[len(f.Choices("slot"))-1]
				return nil
			})
			return err
		},
		func() error { return e.do(ctx, centre, sheet, "referral.book", fields{"slot": slot}) },
		func() error { return e.sees(ctx, phone, read, "心血管内科", "已预约") },
		func() error {
			return e.do(ctx, cardiologist, sheet, "referral.summarise", fields{
				"day":       time.Now().In(care.Zone).Format(time.DateOnly),
				"diagnosis": "原发性高血压", "results": "肾功能正常", "treatment": "改为联合用药", "plan": advice,
			})
		},
		func() error { return e.sign(ctx, cardiologist, string(referral.KindSummary), t.referral) },
		func() error { return e.sees(ctx, villageDoctor, "/", "收到回转小结") },
		func() error { return e.sees(ctx, kiosk, read, advice) },
		func() error {
			return e.do(ctx, villageDoctor, sheet, "referral.remark", fields{"text": "已上门随访"})
		},
		func() error { return e.sees(ctx, cardiologist, sheet, "已上门随访") },
	)
}

package episode

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/cmd/sandbox/outsider"
	"xiangyi/cmd/sandbox/peer/hospital"
	"xiangyi/cmd/sandbox/stand"
	"xiangyi/protocol/care/service/consult"
)

var interpretationChapters = []chapter{
	{"报告解读: requested on the phone from a report, and handed over to a colleague", 2 * time.Minute, requestInterpretation},
	{"报告解读: signed, and filed with the report at A", 2 * time.Minute, signInterpretation},
}

// follow opens the link with each text in turn, and returns the last address.
func (e *episode) follow(ctx context.Context, who, address string, texts ...string) (string, error) {
	for _, text := range texts {
		p, err := e.page(ctx, who, address, text)
		if err != nil {
			return "", err
		}
		i := slices.IndexFunc(p.Links, func(l outsider.Link) bool { return strings.Contains(l.Text, text) })
		if i < 0 {
			return "", fmt.Errorf("%s has no link %q", address, text)
		}
		address = p.Links[i].Href
	}
	return address, nil
}

func requestInterpretation(ctx context.Context, e *episode) (string, error) {
	photo, err := noisePhoto(400)
	if err != nil {
		return "", err
	}
	report := stand.BloodCount(e.Card(), "LAB-1", hospital.UTF8)
	if err := e.tellHospital(ctx, "/report", report); err != nil {
		return "", err
	}
	var address string
	return "a photo from the phone is shown at A's kiosk", inOrder(
		func() error {
			b, f, err := e.form(ctx, phone, "/report", "report.open")
			if err != nil {
				return err
			}
			p, err := b.Submit(ctx, f, nil)
			if err == nil {
				address, err = e.follow(ctx, phone, p.URL.Path, "请医生解读", "冼心管")
			}
			return err
		},
		func() error {
			return e.request(ctx, phone, address, "consult.interpret", fields{"text": "这个要紧吗"})
		},
		func() error { return e.sendFile(ctx, phone, "photo", photo) },
		func() error { return e.pay(ctx, feePath(e.current())) },
		func() error { return e.receivesFiles(ctx, kiosk, "image/jpeg") },
		func() error {
			return e.do(ctx, cardiologist, casePath(e.current()), "consult.hand-over", fields{"doctor": "d01", "text": "请内科解读"})
		},
		func() error { return e.accept(ctx, internist, e.current()) },
	)
}

func signInterpretation(ctx context.Context, e *episode) (string, error) {
	return e.interpret(ctx, kiosk)
}

// interpret has the internist sign an interpretation in the current case, which the villager reads on a channel.
func (e *episode) interpret(ctx context.Context, channel string) (string, error) {
	const opinion = "略低于参考范围，一个月后复查"
	id := e.current()
	return "the report shows the doctor's signed interpretation once", inOrder(
		func() error {
			return e.do(ctx, internist, "/consult/explain/"+id, "consult.explain", fields{"text": opinion})
		},
		func() error { return e.sign(ctx, internist, string(consult.KindInterpretation), id) },
		func() error {
			return e.do(ctx, internist, "/consult/conclude/"+id, "consult.close", fields{"allergies": "无"})
		},
		func() error {
			report, err := e.follow(ctx, channel, casePath(id)+"?all=true", "打开查看")
			if err != nil {
				return err
			}
			p, err := e.page(ctx, channel, report, "已电子签名", "曾内科")
			if err != nil {
				return err
			}
			return once(p, opinion)
		},
	)
}

package story

import (
	"context"
	"fmt"
	"strings"

	"xiangyi/cmd/internal/democlock"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/peer/monitor"
)

// fixedFirmware has a monitor with its own topic, fields and units number two measurements 1, repeat the second, and
// then send something that its profile does not cover.
func fixedFirmware(ctx context.Context, t *tale) (string, error) {
	const critical = `{"n":1,"data":{"nibp":"205/125","temp":[1004]}}`
	if err := t.leave(ctx, t.atDesk); err != nil {
		return "", err
	}
	if err := t.county.SignIn(ctx, t.atDesk, t.a.Desk, "doctor1"); err != nil {
		return "", err
	}
	device := monitor.Options{Addr: string(t.a.MQTT), Device: county.WardMonitor, Secret: t.a.Tools[0].Secret,
		Now: democlock.Now}
	var list string
	for _, step := range []struct{ payload, shows string }{
		{`{"n":1,"data":{"nibp":"121/80","temp":[979]}}`, "121/80 mmHg · 体温 36.6"},
		{critical, "过高，危急"},
		{critical, "205/125"},
		{`{"n":2,"error":"E3"}`, "仪器发来的消息读不懂"},
		{`{"n":3,"data":{"nibp":"133/85"}}`, "133/85"},
	} {
		if err := monitor.PublishRaw(ctx, device, "/monitor/A1.07/up", step.payload); err != nil {
			return "", err
		}
		err := until(ctx, soon, func() (string, error) {
			p, err := t.atDesk.Open(ctx, "/exam/unassigned")
			if err != nil {
				return "", err
			}
			if list = p.Text; !strings.Contains(list, step.shows) {
				return "the doctor's list lacks " + step.shows + ": " + p.Short(), nil
			}
			return "", nil
		})
		if err != nil {
			return "", err
		}
	}
	if n := strings.Count(list, "205/125"); n != 1 {
		return "", fmt.Errorf("the repeated reading is listed %d times", n)
	}
	return "121/80 and a critical 205/125, both numbered 1, are listed once each; so is the message not understood", nil
}

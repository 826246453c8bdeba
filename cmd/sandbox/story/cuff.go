package story

import (
	"context"
	"fmt"
	"strings"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/outsider"
	"xiangyi/cmd/sandbox/peer/monitor"
)

// cuffQueue is who uses the cuff that drops out. It has no clock, and numbers both messages and both packets 1.
var cuffQueue = []struct {
	who      int
	pressure string
	finishes bool // its QoS 2 exchange
}{
	{youngster, "118/76", false},
	{neighbour, "168/104", true},
}

// cuffDropsOut cuts the cuff's power in the middle of one patient's exchange, and measures the next patient.
func cuffDropsOut(ctx context.Context, t *tale) (string, error) {
	cuff := monitor.Options{Addr: string(t.a.MQTT), Device: county.WardMonitor, Secret: t.a.Tools[0].Secret}
	for _, patient := range cuffQueue {
		if err := t.signed(ctx, t.a, patient.who); err != nil {
			return "", err
		}
		wait, err := t.startMeasuring(ctx)
		if err != nil {
			return "", err
		}
		payload := fmt.Sprintf(`{"n":1,"data":{"nibp":%q}}`, patient.pressure)
		if err := monitor.PublishQoS2(ctx, cuff, "/monitor/A1.07/up", payload, patient.finishes); err != nil {
			return "", err
		}
		if err := showsOwnPressure(ctx, t.atA, wait, patient.who); err != nil {
			return "", fmt.Errorf("on the kiosk: %w", err)
		}
	}
	return "118/76 was cut off after PUBREC; the next patient's 168/104 had the same numbers", t.signed(ctx, t.a, villager)
}

// cuffCharts looks at both charts in the county.
func cuffCharts(ctx context.Context, t *tale) (string, error) {
	doctor, err := outsider.NewBrowser(string(t.portal))
	if err != nil {
		return "", err
	}
	defer doctor.Close()
	if err := t.enter(ctx, doctor, "county1"); err != nil {
		return "", err
	}
	for _, patient := range cuffQueue {
		person, reason := t.person(patient.who), map[string]string{"why": "村医请我看血压"}
		if _, err := doctor.Press(ctx, "/privacy/tie/"+person, "/do/privacy.tie", reason); err != nil {
			return "", err
		}
		if err := showsOwnPressure(ctx, doctor, "/exam/person/"+person, patient.who); err != nil {
			return "", fmt.Errorf("in the portal: %w", err)
		}
	}
	return "118/76 and 168/104 are each in their own chart, and not in the other", nil
}

func showsOwnPressure(ctx context.Context, b *outsider.Browser, path string, who int) error {
	return outsider.Until(ctx, func() error {
		p, err := b.Open(ctx, path)
		if err != nil {
			return err
		}
		for _, patient := range cuffQueue {
			if shown, own := strings.Contains(p.Text, patient.pressure), patient.who == who; shown != own {
				return fmt.Errorf("%s: shown %t, this patient's %t: %s", patient.pressure, shown, own, p.Short())
			}
		}
		return nil
	})
}

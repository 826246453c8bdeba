package story

import (
	"fmt"

	"xiangyi/cmd/internal/democlock"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/peer/monitor"
	"xiangyi/cmd/sandbox/scripted"
)

const monitorTopic = "/monitor/A1.07/up"

type cuffPatient struct {
	*scripted.Resident
	pressure string
	finishes bool // its QoS 2 exchange
}

// cuffQueue is who uses the cuff that drops out. It has no clock, and numbers both messages and both packets 1.
func (t *tale) cuffQueue() []cuffPatient {
	return []cuffPatient{{t.youngster, "118/76", false}, {t.neighbour, "168/104", true}}
}

func (t *tale) wardMonitor() monitor.Options {
	return monitor.Options{Addr: string(t.A.MQTT), Device: county.WardMonitor, Secret: t.A.Tools[0].Secret}
}

// cuffDropsOut cuts the cuff's power in the middle of one patient's exchange, and measures the next patient.
func (t *tale) cuffDropsOut() string {
	for _, patient := range t.cuffQueue() {
		kiosk := patient.AtKiosk()
		wait := t.A.StartMeasuring()
		payload := fmt.Sprintf(`{"n":1,"data":{"nibp":%q}}`, patient.pressure)
		scripted.Check(monitor.PublishQoS2(t.Ctx, t.wardMonitor(), monitorTopic, payload, patient.finishes))
		t.showsOwnPressure(kiosk, wait, patient)
	}
	t.villager.AtKiosk()
	return "118/76 was cut off after PUBREC; the next patient's 168/104 had the same numbers"
}

// cuffCharts looks at both charts in the county.
func (t *tale) cuffCharts() string {
	doctor := t.SignIn(t.node.Portal, "county1")
	for _, patient := range t.cuffQueue() {
		t.showsOwnPressure(doctor, openReadings(doctor, patient.Resident), patient)
	}
	return "118/76 and 168/104 are each in their own chart, and not in the other"
}

func (t *tale) showsOwnPressure(u *scripted.User, address string, own cuffPatient) {
	u.Await(address, func(p scripted.Page) {
		for _, patient := range t.cuffQueue() {
			scripted.Expect(address+" shows "+patient.pressure, p.Says(patient.pressure), patient == own)
		}
	})
}

// fixedFirmware has a monitor with its own topic, fields and units number two measurements 1, repeat the second, and
// then send something that its profile does not cover.
func (t *tale) fixedFirmware() string {
	const critical = `{"n":1,"data":{"nibp":"205/125","temp":[1004]}}`
	t.desk.Leave()
	t.desk = openDesk(t.A)
	device := t.wardMonitor()
	device.Now = democlock.Now
	var list scripted.Page
	for _, step := range []struct{ payload, shows string }{
		{`{"n":1,"data":{"nibp":"121/80","temp":[979]}}`, "121/80 mmHg · 体温 36.6"},
		{critical, "过高，危急"},
		{critical, "205/125"},
		{`{"n":2,"error":"E3"}`, "仪器发来的消息读不懂"},
		{`{"n":3,"data":{"nibp":"133/85"}}`, "133/85"},
	} {
		scripted.Check(monitor.PublishRaw(t.Ctx, device, monitorTopic, step.payload))
		list = t.desk.Sees("/exam/unassigned", step.shows)
	}
	list.Once("205/125")
	return "121/80 and a critical 205/125, both numbered 1, are listed once each; so is the message not understood"
}

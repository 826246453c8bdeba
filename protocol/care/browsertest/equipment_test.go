package browsertest

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/equipment"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/care/service/operations/printing"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

func TestDeviceStatesAndACancelledJobInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	source := func(r protocol.Reader) ([]fleet.Machine, error) {
		health := &fleet.Health{Clock: r.Now(), DiskFree: 1, DiskTotal: 2, Devices: 4, Faulty: 2, Unconfirmed: 1}
		m := fleet.Machine{Name: "v01", Contact: fleet.Contact{At: r.Now(), Reported: r.Now(), Health: health}}
		for name, state := range map[string]equipment.Fault{"pages": equipment.Paused, "thermo": equipment.BadCredentials} {
			health.NoteDevice(fleet.DeviceState{Name: name, Code: string(state)})
			m.Devices = append(m.Devices, fleet.DeviceNote{Name: name, Words: state.Words(), Advice: state.Advice()})
		}
		return []fleet.Machine{m}, nil
	}
	services := []care.Service{caretest.People(), equipment.Service(), printing.Service(), fleet.OnNode(source, fleet.NoAlarmGaps)}
	w := caretest.New(t, services...)
	station, host := w.Station("v01"), care.Machine("devices")
	station.Cut()
	for _, d := range []equipment.Said{
		{Name: "bp-01", Sort: equipment.Instrument, Used: w.Now(), Due: w.Now(), Firmware: "1.2"},
		{Name: "bp-02", Sort: equipment.Instrument, Unconfirmed: equipment.NeverHeard},
		{Name: "thermo", Sort: equipment.Instrument, Faults: []equipment.Fault{equipment.BadCredentials}},
		{Name: "pages", Sort: equipment.Printer, Faults: []equipment.Fault{equipment.Paused}},
	} {
		station.Do(host, equipment.Report, d)
	}
	sites := pagetest.Sites{Services: services, Station: station, County: w.County(), Now: w.Now}
	first := webtest.Browser(t, 1366, 768)
	for i, lang := range []screen.Lang{screen.Chinese, screen.English} {
		desk := sites.Serve(t, first, pagetest.On(care.Desk, lang), care.Actor{ID: "v11", Role: care.Doctor})
		desk.Open("/equipment")
		desk.Check("devices", "尚未收到信号", "Not heard yet")

		portal := sites.Serve(t, first, pagetest.On(care.Portal, lang), care.Actor{ID: "o01", Role: care.Operator})
		portal.Open(fleet.HealthPath)
		portal.Check("fleet", "打印队列已停止", "The print queue is stopped")

		about := protocol.Ref{Kind: "report", ID: care.ID("r-" + lang)}
		cause := protocol.Position{Site: "v01", Incarnation: 2, Seq: protocol.Seq(i + 1)}
		order := printing.Order{About: about, Person: "p1", What: printing.Report, Source: cause.String()}
		job := station.Do(host, "printing.queue", order).About.ID
		station.Do(host, "printing.state", printing.Step{Job: job, State: printing.WaitingPrinter, Why: "paused", Send: true})
		kiosk := sites.Serve(t, first, pagetest.On(care.Kiosk, lang), care.Actor{ID: "p1", Role: care.Resident})
		kiosk.Open(printing.Path(about))
		kiosk.Check("paused", "打印已暂停", "Printing is paused")
		kiosk.Press(`form[action="/do/printing.cancel"] button`)
		kiosk.Check("cancelled", "纸可能还会出来", "The sheet may still come out")
		desk.Open("/printing")
		desk.Check("jobs", "纸可能还会出来", "The sheet may still come out")
	}
}

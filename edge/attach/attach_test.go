package attach

import (
	"net"
	"strings"
	"testing"
	"time"

	"xiangyi/cmd/sandbox/peer/card"
	"xiangyi/cmd/sandbox/peer/paper"
	"xiangyi/devices/printer"
	"xiangyi/devices/registry"
	"xiangyi/edge/broker"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/equipment"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

const cuff = "pulsewave-rbp-9000"

// cuffResult is 260/152, pulse 110.
var cuffResult = []byte{0xAA, 0x80, 0x03, 0x0F, 0x01, 0x06, 0x00, 0x1A, 0x07, 0x15, 0x0A, 0x1E, 0x00, 0x01, 0x04, 0x00, 0x98, 0x00, 0x6E, 0xE4}

// sending is a device that sends the same bytes to whoever connects.
func sending(t *testing.T, bytes []byte) net.Listener {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	go func() {
		for {
			conn, err := l.Accept()
			if err != nil {
				return
			}
			defer conn.Close()
			_, _ = conn.Write(bytes)
		}
	}()
	return l
}

func TestThePageTakesOnlyPortsAndLocalAddresses(t *testing.T) {
	for _, c := range []struct {
		kind    equipment.Use
		address string
		good    bool
	}{
		{equipment.PortInstrument, "127.0.0.1:24540", true},
		{equipment.PortInstrument, "tcp:192.168.1.31:4001", true},
		{equipment.PortInstrument, "listen:192.168.1.10:2575,192.168.1.31", true},
		{equipment.PortInstrument, "listen:192.168.1.10:2575,*", false},
		{equipment.PortInstrument, "192.0.2.31:4001", false},
		{equipment.PortInstrument, "converter.example:4001", false},
		{equipment.PortInstrument, "run:/opt/reader", false},
		{equipment.PortInstrument, "/dev/serial/by-id/../../null", false},
		{equipment.CardReader, "/dev/serial/by-id/usb-reader@9600", true},
		{equipment.CardReader, "192.168.1.31:4001", false},
		{equipment.SlipPrinter, "/dev/usb/lp0", true},
		{equipment.Scanner, "/dev/usb/lp0", false},
		{equipment.PagePrinter, "ipp://192.168.1.21/ipp/print", true},
		{equipment.PagePrinter, "http://printer.example/", false},
		{equipment.PagePrinter, "192.168.1.21", false},
	} {
		if err := checkAddress(c.kind, c.address); (err == nil) != c.good {
			t.Errorf("%s at %s: %v", c.kind, c.address, err)
		}
	}
}

func TestReadersAndPrintersAreJudgedByTheirAnswers(t *testing.T) {
	reader, err := card.Open(card.Options{Addr: "127.0.0.1:0"})
	if err != nil {
		t.Fatal(err)
	}
	defer reader.Close()
	printers, err := paper.Open(paper.Options{Slip: "127.0.0.1:0", Page: "127.0.0.1:0"})
	if err != nil {
		t.Fatal(err)
	}
	defer printers.Close()
	if err := printers.SetSlip(paper.Condition{Paper: paper.Out}); err != nil {
		t.Fatal(err)
	}
	silent := sending(t, nil).Addr().String()
	for want, d := range map[string]equipment.Setting{
		"读卡器有回答，上面没有放身份证":             {Use: equipment.CardReader, Address: reader.Addr()},
		"读卡器没有正常回答":                   {Use: equipment.CardReader, Address: silent},
		printer.OutOfPaper.Words().ZH: {Use: equipment.SlipPrinter, Address: "tcp:" + printers.SlipAddr()},
		silentWords:                   {Use: equipment.SlipPrinter, Address: silent},
		"收到了一个条码":                     {Use: equipment.Scanner, Address: sending(t, []byte("6901234567892\r\n")).Addr().String()},
	} {
		if got := new(Page).probe(t.Context(), &d).Notice.Text; got != want {
			t.Errorf("%s: got %q, want %q", d.Use, got, want)
		}
	}
}

func TestAnInstrumentIsTestedAddedAndRemovedInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	models, err := registry.Models("")
	if err != nil {
		t.Fatal(err)
	}
	services := []care.Service{caretest.People(), equipment.Service()}
	w := caretest.New(t, services...)
	station := w.Station("v01")
	station.Cut()
	sites := pagetest.Sites{Services: services, Station: station, County: w.County(), Now: w.Now, Mount: func(h *web.Host) {
		page := Page{Host: h, Site: "v01", Broker: "127.0.0.1:1883", Models: models, Kiosk: "v01-kiosk", TestTime: 3 * time.Second}
		page.Mount()
	}}
	first, doctor := webtest.Browser(t, 1366, 768), care.Actor{ID: "v11", Role: care.Doctor}
	working, gone := sending(t, cuffResult).Addr().String(), sending(t, nil)
	gone.Close()

	u := sites.Serve(t, first, pagetest.On(care.Desk, screen.Chinese), doctor)
	u.Open("/equipment")
	u.Press(`a[href="` + equipment.SetupPath + `"]`)
	for address, want := range map[string]string{
		gone.Addr().String():                                        "connection refused",
		sending(t, nil).Addr().String():                             silentWords,
		sending(t, []byte(strings.Repeat("x", 20))).Addr().String(): "读不懂",
		"COM3": "请填写串口路径",
	} {
		u.Fill("device", cuff, "address", address)
		u.Press("[name=do][value=test]")
		if !strings.Contains(u.Text(), want) {
			t.Errorf("%s: no %q in %s", address, want, u.Text())
		}
	}
	u.Fill("address", strings.Replace(working, ":", "：", 1))
	u.Press("[name=do][value=test]")
	u.Check("heard", "260", "")
	if len(live(t, station)) > 0 {
		t.Error("a test added the device")
	}
	u.Press("[name=do][value=add]")
	u.Check("saved", "设备配置已保存", "")
	added := live(t, station)
	if len(added) != 1 || added[0].Address != working || added[0].Terminal != "v01-kiosk" || added[0].By != doctor.ID {
		t.Fatalf("added %+v", added)
	}

	cashier := sites.Serve(t, first, pagetest.On(care.Desk, screen.Chinese), care.Actor{ID: "v12", Role: care.Cashier})
	cashier.Await(`fetch('/equipment/setup', {method: 'POST', body: new URLSearchParams({remove: 'instrument-1'})})
		.then((r) => window.answered = r.status), window.answered === 403`)

	u = sites.Serve(t, first, pagetest.On(care.Desk, screen.English), doctor)
	u.Open(equipment.SetupPath)
	u.Fill("device", cuff, "address", "tcp:"+working)
	u.Press("[name=do][value=add]")
	u.Check("twice", "", "already uses this address")
	u.Press("form:has([name=remove]) button")
	if added = live(t, station); len(added) != 0 {
		t.Errorf("after the removal the records have %+v", added)
	}

	u.Open(equipment.SetupPath)
	u.Await(`document.querySelector('main form details').open = true`)
	u.Fill("device", "mqtt", "address", "192.168.1.10:1883", "name", "intake", "secret", testSecret)
	u.Press("[name=do][value=add]")
	u.Check("mqtt", "", "Choose another user name")
	u.Await(`!document.documentElement.outerHTML.includes('` + testSecret + `')`)
	u.Fill("name", "bp-01", "secret", testSecret)
	u.Press("[name=do][value=add]")
	if added = live(t, station); len(added) != 1 || added[0].Plaintext || !broker.Verifies(added[0].Verifier, testSecret) {
		t.Errorf("added %+v", added)
	}
}

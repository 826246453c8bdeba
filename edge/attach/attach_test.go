package attach

import (
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"xiangyi/cmd/sandbox/peer/card"
	"xiangyi/cmd/sandbox/peer/paper"
	"xiangyi/devices/printer"
	"xiangyi/devices/registry"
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
		kind    Kind
		address string
		good    bool
	}{
		{Instrument, "127.0.0.1:24540", true},
		{Instrument, "tcp:192.168.1.31:4001", true},
		{Instrument, "listen:192.168.1.10:2575,192.168.1.31", true},
		{Instrument, "listen:192.168.1.10:2575,*", false},
		{Instrument, "192.0.2.31:4001", false},
		{Instrument, "converter.example:4001", false},
		{Instrument, "run:/opt/reader", false},
		{Instrument, "/dev/serial/by-id/../../null", false},
		{CardReader, "/dev/serial/by-id/usb-reader@9600", true},
		{CardReader, "192.168.1.31:4001", false},
		{SlipPrinter, "/dev/usb/lp0", true},
		{Scanner, "/dev/usb/lp0", false},
		{PagePrinter, "ipp://192.168.1.21/ipp/print", true},
		{PagePrinter, "http://printer.example/", false},
		{PagePrinter, "192.168.1.21", false},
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
	for want, d := range map[string]Device{
		"读卡器有回答，上面没有放身份证":             {Kind: CardReader, Address: reader.Addr()},
		"读卡器没有正常回答":                   {Kind: CardReader, Address: silent},
		printer.OutOfPaper.Words().ZH: {Kind: SlipPrinter, Address: "tcp:" + printers.SlipAddr()},
		silentWords:                   {Kind: SlipPrinter, Address: silent},
		"收到了一个条码":                     {Kind: Scanner, Address: sending(t, []byte("6901234567892\r\n")).Addr().String()},
	} {
		if got := new(Page).probe(t.Context(), &d).Notice.Text; got != want {
			t.Errorf("%s: got %q, want %q", d.Kind, got, want)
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
	station, file := w.Station("v01"), filepath.Join(t.TempDir(), "attached.json")
	station.Cut()
	var changes atomic.Int32
	sites := pagetest.Sites{Services: services, Station: station, County: w.County(), Now: w.Now, Mount: func(h *web.Host) {
		page := Page{Host: h, File: file, Models: models, Kiosk: "v01-kiosk", TestTime: 3 * time.Second, Changed: func() { changes.Add(1) }}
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
	if _, err := os.Stat(file); err == nil {
		t.Error("a test added the device")
	}
	before := station.Model.Last()
	u.Press("[name=do][value=add]")
	u.Check("saved", "设备配置已保存", "")
	added, err := Load(file)
	if err != nil {
		t.Fatal(err)
	}
	if len(added) != 1 || added[0].Address != working || added[0].Terminal != "v01-kiosk" || added[0].By != doctor.ID {
		t.Fatalf("added %+v", added)
	}
	if station.Model.Last() == before {
		t.Error("the change is not in the journal")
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
	if added, _ = Load(file); len(added) != 0 || changes.Load() != 2 {
		t.Errorf("after %d changes the file has %+v", changes.Load(), added)
	}
}

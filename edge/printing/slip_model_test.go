package printing

import (
	"bytes"
	"image"
	"os"
	"path/filepath"
	"testing"

	"xiangyi/devices/printer/escpos"
	"xiangyi/protocol/care/service/operations/printing"
)

func TestUSBPrinterWithoutStatusGetsTheSlip(t *testing.T) {
	v, device := open(t), filepath.Join(t.TempDir(), "lp0")
	must(t, os.WriteFile(device, nil, 0o600))
	must(t, v.config.UseSlipPrinter(device, SlipModel{NoStatus: true, Columns: 48}))
	v.run()
	if j := v.until(v.book("a1"), printing.Printed); j.Why != printing.Unconfirmed {
		t.Errorf("the job claims a confirmation: %+v", j)
	}
	sent, err := os.ReadFile(device)
	must(t, err)
	if bytes.Count(sent, []byte("V01-300107-003")) != 1 || bytes.Contains(sent, []byte{0x10, 4, 1}) ||
		!bytes.Contains(sent, bytes.Repeat([]byte("-"), 48)) {
		t.Errorf("sent %q", sent)
	}
}

func TestCharactersThatThePrinterLacksAreDrawn(t *testing.T) {
	var c Config
	must(t, c.UseSlipPrinter("127.0.0.1:9100", SlipModel{Charset: escpos.GB2312}))
	if missing := escpos.New(c.Profile).Line("陈喆").Line("😀").Missing(); string(missing) != "😀" {
		t.Errorf("missing %q", missing)
	}
	if drawn := drawLine("陈喆 A").(*image.Gray); drawn.Rect.Dx() != 72 || !bytes.Contains(drawn.Pix, []byte{0}) {
		t.Errorf("the picture of %v is blank or off the grid", drawn.Rect)
	}
	for _, wrong := range []SlipModel{{Columns: 5}, {Charset: "utf-8"}} {
		if c.UseSlipPrinter("127.0.0.1:9100", wrong) == nil {
			t.Errorf("%+v is accepted", wrong)
		}
	}
}

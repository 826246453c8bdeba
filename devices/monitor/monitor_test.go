package monitor

import (
	"strings"
	"testing"

	"xiangyi/devices/frame"
)

func TestUnknownUnitIsPassedOnAndUnknownCodeIsAnswered(t *testing.T) {
	raw := []byte("\x0bMSH|^~\\&|||||20270109080000||ORU^R01|7|P|2.6\r" +
		"OBX||NM|150021^MDC_PRESS_BLD_NONINV_SYS^MDC||230|999999^TORR^MDC|||||F\r" +
		"OBX||NM|131842^MDC_ECG_AMPL_ST_II^MDC||0.1|266418^MDC_DIM_MILLI_VOLT^MDC|||||F\r\x1c\r")
	e, fault := read(raw)
	if fault != "" || len(e.Readings) != 1 || e.Readings[0].Value != "230" || e.Readings[0].Unit != "TORR" {
		t.Fatalf("read %+v, %q", e.Readings, fault)
	}
	e.Raw = raw
	if ack := string(acknowledge(nil, []frame.Event{e})); !strings.Contains(ack, "MSA|AA|7|1 OBX with unknown codes not stored") {
		t.Errorf("answered %q", ack)
	}
}

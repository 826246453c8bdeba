package printing

import (
	"testing"

	"xiangyi/cmd/sandbox/peer/paper"
	"xiangyi/devices/printer"
	"xiangyi/protocol/care/service/operations/printing"
)

func TestBothPrintersSayHowTheyStand(t *testing.T) {
	v := open(t)
	p := New(v.config)
	stands := func(slip, page printer.Condition) {
		t.Helper()
		for what, want := range map[printing.What]printer.Condition{printing.Slip: slip, printing.Report: page} {
			if got, ok := p.Stands(t.Context(), what); !ok || got != want {
				t.Errorf("%s: %q, want %q", what, got, want)
			}
		}
	}
	stands(printer.Ready, printer.Ready)
	must(t, v.paper.SetSlip(paper.Condition{Paper: paper.Out}))
	must(t, v.paper.SetPage(paper.Condition{Jam: true}))
	stands(printer.OutOfPaper, printer.Jam)
	must(t, v.paper.SetSlip(paper.Condition{Off: true}))
	must(t, v.paper.SetPage(paper.Condition{Off: true}))
	stands(printer.Offline, printer.Offline)
	p.line.Lock() // a slip is tried in vain: nobody else speaks to the printer, and it is no better for that
	stands(printer.Offline, printer.Offline)
	p.line.Unlock()
	p = New(v.config)
	p.line.Lock()
	defer p.line.Unlock()
	stands(printer.Busy, printer.Offline)
	if _, ok := New(Config{}).Stands(t.Context(), printing.Slip); ok {
		t.Error("a station without a printer has one")
	}
}

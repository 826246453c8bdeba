package station

import (
	"slices"
	"testing"

	"xiangyi/cmd/sandbox/peer/paper"
	"xiangyi/devices/printer/raw9100"
	"xiangyi/edge/printing"
	"xiangyi/protocol/care/service/operations/equipment"
)

// What a slip printer says of itself on port 9100, and what people are told.
func TestASlipPrinterIsToldOfByItsStatus(t *testing.T) {
	p, err := paper.Open(paper.Options{Slip: "127.0.0.1:0", Page: "127.0.0.1:0"})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = p.Close() })
	s := &Station{Config: Config{Site: "v01"}, printing: printing.New(printing.Config{Slips: raw9100.New(raw9100.Options{Addr: p.SlipAddr()})})}
	for _, tt := range []struct {
		is   paper.Condition
		want []equipment.Fault
	}{
		{paper.Condition{}, nil},
		{paper.Condition{Paper: paper.Low}, []equipment.Fault{equipment.LowPaper}},
		{paper.Condition{Paper: paper.Out}, []equipment.Fault{equipment.OutOfPaper}},
		{paper.Condition{Cover: true}, []equipment.Fault{equipment.CoverOpen}},
		{paper.Condition{Offline: true}, []equipment.Fault{equipment.Offline}},
		{paper.Condition{Off: true}, []equipment.Fault{equipment.Offline}},
	} {
		if err := p.SetSlip(tt.is); err != nil {
			t.Fatal(err)
		}
		if said := s.printers(t.Context()); len(said) != 1 || !slices.Equal(said[0].Faults, tt.want) {
			t.Errorf("%+v is told as %+v", tt.is, said)
		}
	}
}

package conflict

import (
	"slices"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	_ "xiangyi/protocol/care/service/people/identity" // declares a resident's fields
)

func TestIDNumbersAreComparedWholeAndShownMasked(t *testing.T) {
	rec := protocol.Record{Ref: care.ResidentKind.Ref("p"), Heads: make([]protocol.Head, 2)}
	for i, number := range []string{"990101195203091225", "990101195303091225"} {
		rec.Heads[i].Value = protocol.Value(`{"document":{"number":"` + number + `"}}`)
	}
	lines, err := compare(nil, &rec, care.Clearance(care.Doctor))
	if err != nil {
		t.Fatal(err)
	}
	if !lines[0].Differ || !slices.Equal(lines[0].Texts, []string{"9901**********1225", "9901**********1225"}) {
		t.Errorf("the page shows %+v", lines)
	}
}

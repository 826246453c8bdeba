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

func TestOnlyAFieldWithoutANameShowsItsStoredOne(t *testing.T) {
	rec := protocol.Record{Ref: care.OrganisationKind.Ref("o"), Heads: make([]protocol.Head, 1)}
	rec.Heads[0].Value = protocol.Value(`{"hours":"8:00","later":"x"}`)
	lines, err := compare(nil, &rec, care.Clearance(care.Operator))
	if err != nil {
		t.Fatal(err)
	}
	if lines[0].Label != "开放时间"+asData || lines[0].Unnamed() || !lines[1].Unnamed() {
		t.Errorf("the page shows %+v", lines)
	}
}

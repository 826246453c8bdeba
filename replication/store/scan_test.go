package store

import (
	"slices"
	"testing"

	"xiangyi/protocol"
)

func TestIndexOnlyScanLooksNoRecordUp(t *testing.T) {
	d := openDB(t, stationOptions(""))
	do(t, d, order, putVisit("a", "east"))
	do(t, d, order, putVisit("b", "east"))
	do(t, d, order, putVisit("c", "west"))
	must(t, d.View(t.Context(), func(r protocol.Reader) error {
		var found []protocol.ID
		before := d.core.PointReads()
		for rec, err := range r.Scan(protocol.Query{Kind: "visit", Index: "day", Match: []string{"east"}, Shut: true, IndexOnly: true}) {
			must(t, err)
			found = append(found, rec.Head().Ref.ID)
		}
		if !slices.Equal(found, []protocol.ID{"a", "b"}) {
			t.Errorf("found %v, want a and b", found)
		}
		if reads := d.core.PointReads() - before; reads > 0 {
			t.Errorf("%d point reads, want none", reads)
		}
		return nil
	}))
}

package reuse

import (
	"fmt"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/medicationlist"
	"xiangyi/protocol/care/service/medicines/prescription"
)

func TestAResidentsListsReadOnlyWhatTheyShow(t *testing.T) {
	const refills, tiles = 14, 4
	c := newClinic(t, 1)
	d := c.deskOn(c.copyToDisk(t.TempDir()))
	d.stock(2 * refills)
	for range refills {
		d.Advance(28 * day)
		_, err := d.refill(patient(0), products[:1])
		c.must(err)
	}
	show := func(view protocol.ActionName, page int) any {
		q := care.Request{Actor: caretest.Resident(patient(0)), Name: view, Input: fmt.Appendf(nil, `{"page":%d}`, page)}
		body, err := d.engine.Show(t.Context(), q)
		c.must(err)
		return body
	}
	if read := len(show("prescription.mine", 1).(prescription.MinePage).Rows); read != screen.TilesThrough(1) {
		t.Errorf("the first page read %d prescriptions", read)
	}
	listed := map[string]bool{}
	for page, more := 1, true; more; page++ {
		shown := show("prescription.mine", page).(prescription.MinePage).Shown(tiles)
		for _, row := range shown.Rows {
			listed[row.Href] = true
		}
		more = shown.Pager.Next != ""
	}
	if len(listed) != refills {
		t.Errorf("the pages list %d of %d prescriptions", len(listed), refills)
	}
	if all := show("taking.mine", 1).(medicationlist.ListPage).All; len(all) != 2 || all[0].Icon != "pill" {
		t.Errorf("want the medicine with its plan, and the list; got %+v", all)
	}
}

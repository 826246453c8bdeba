package catalogue

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/internal/list"
)

func TestItemsAndOrganisationsAreSearched(t *testing.T) {
	w, _ := newCounty(t)
	for view, search := range map[protocol.ActionName]string{"catalogue.items": "便捷支付", "catalogue.places": "qingshi"} {
		all := caretest.Show[List](w.County(), writes, view, nil).Table.Rows
		found := caretest.Show[List](w.County(), writes, view, list.Query{Search: search}).Table.Rows
		if len(all) < 2 || len(found) != 1 {
			t.Errorf("%s: %s finds %d of %d rows", view, search, len(found), len(all))
		}
	}
}

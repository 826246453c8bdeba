package order_test

import (
	"strings"
	"testing"

	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/visits/order"
)

func TestTheWorklistAndTheCatalogueAreSearched(t *testing.T) {
	f := setUp(t)
	f.booked(anna, glucose)
	f.booked(bo, liver)
	work := func(in form) screen.Table {
		return caretest.Show[order.Office](f.county, doctor, "order.work", in).Tables[0]
	}
	all, found := work(form{}), work(form{"q": "anna"})
	if len(all.Rows) != 2 || len(found.Rows) != 1 {
		t.Errorf("a name finds %d of %d orders", len(found.Rows), len(all.Rows))
	}
	if export := work(form{"status": servicerequest.Completed}).Controls.Export; !strings.Contains(export, "status="+string(servicerequest.Completed)) {
		t.Errorf("the export %s has lost the tab", export)
	}
	offered := func(search string) int {
		tables := caretest.Show[order.Office](f.county, supervisor, "order.catalogue", form{"q": search}).Tables
		return len(tables[len(tables)-1].Rows)
	}
	if all, found := offered(""), offered("肝功能"); found == 0 || found >= all {
		t.Errorf("a name finds %d of %d offerings", found, all)
	}
}

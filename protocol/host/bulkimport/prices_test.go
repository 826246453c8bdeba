package bulkimport_test

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/host/bulkimport"
)

func TestOnlyImportedPricesWithoutATypeAreAskedAbout(t *testing.T) {
	o := newCounty(t)
	bulkimport.Mount(o.host)
	list := example(t, "prices.csv") + "gg,肝功能,30,次,\n"
	o.says(o.confirm(care.Operator, "prices", o.uploadTo("/roll/prices", care.Operator, list)), "已登记 7 条")
	got := caretest.Show[catalogue.PriceTypes](o.county, asRole(care.Operator), "catalogue.price-types", nil).Pending
	if len(got) != 1 || got[0].Value != "liver-function" {
		t.Errorf("the page asks about %+v", got)
	}
}

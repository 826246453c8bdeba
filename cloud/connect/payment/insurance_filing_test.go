package payment

import (
	"fmt"
	"testing"

	"xiangyi/protocol/care/caretest"
	service "xiangyi/protocol/care/service/visits/payment"
)

func (c *clinic) fileCatalogue(faults map[string][]mishap) service.FilingPage {
	place := service.FilingInput{Place: "v01"}
	c.plan(faults)
	c.county.Do(officer, "payment.file-catalogue", place)
	c.run()
	return caretest.Show[service.FilingPage](c.county, officer, "payment.filing", place)
}

func TestRepeatedCatalogueUploadIsConfirmedByQuery(t *testing.T) {
	c := newClinic(t)
	c.stockCatalogue(3)
	c.mapMedicine("m0", "T0000000000000000001") // formula granules
	p := c.fileCatalogue(map[string][]mishap{"3301": {replyLost}, "1317": {requestLost}})
	if p.Missing != 1 {
		t.Fatalf("want only the row unconfirmed whose query was lost: %+v", p)
	}
	says(t, fmt.Sprint(p.Catalogue.Refusals), "目录对照已存在", "未能查询")
	says(t, c.fileCatalogue(nil).Catalogue.Mark.Text, "医保平台已接收")
}

func TestConflictingCatalogueMappingStaysRefused(t *testing.T) {
	c := newClinic(t, func(g *gateway) { g.busyWords = "目录对照已存在" })
	c.stockCatalogue(1)
	c.mapMedicine("m0", restrictedCode)
	c.fileCatalogue(nil)
	c.mapMedicine("m0", "XA100000000000000000002")
	p := c.fileCatalogue(map[string][]mishap{"3301": {requestLost, busy}})
	if got := fmt.Sprint(p.Missing, p.Catalogue.Refusals); got != "1 [{示例药0 目录对照已存在}]" {
		t.Errorf("missing and refused: %s", got)
	}
}

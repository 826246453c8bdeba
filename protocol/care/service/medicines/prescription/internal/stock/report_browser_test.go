package stock_test

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/stock"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

func TestStockReportInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	w := caretest.New(t, serviceregistry.Services()...)
	county, station := w.County(), w.Station("v01")
	county.Seed(care.OrganisationKind.Ref("c1"), "", &care.Organisation{Name: "County", Type: "county-hospital"})
	county.Seed(care.OrganisationKind.Ref("v01"), "", &care.Organisation{Name: "East", Type: "village", Site: "v01"})
	county.Seed(care.StaffKind.Ref(Pharmacist.ID), "", &care.StaffMember{Organisation: "c1", Roles: []care.Role{care.Pharmacist}})
	county.Employ(Doctor, "v01")
	var names []string
	for id, cost := range map[care.ID]string{"metformin": "3.80", "amlodipine": "5.20", "omeprazole": ""} {
		m, in := Catalogue[id], priced("A", "2032-01", 300, cost)
		county.Seed(chart.MedicineKind.Ref(id), "", &m)
		in.Medicine, names = id, append(names, m.Generic)
		county.Do(Pharmacist, ActStockIn, in)
		in.Place = "c1"
		county.Do(Pharmacist, ActStockIn, in)
	}
	w.Settle()
	w.At(firstOf(2030, 2))
	station.Do(Doctor, "prescription.stocktake", recounted("A", "2032-01-31", 300, 0, "298", ""))
	w.Settle()
	station.Cut()
	sites := pagetest.Sites{Services: serviceregistry.Services(), Station: station, County: county, Now: w.Now, Names: names}
	first := webtest.Browser(t, 1366, 768)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		for channel, who := range map[care.Channel]care.Actor{care.Desk: Doctor, care.Portal: accountant} {
			b := sites.Serve(t, first, pagetest.On(channel, lang), who)
			if channel == care.Desk {
				b.Open("/prescription/stock")
			}
			b.Press(`[href="/prescription/stock-report"]`)
			b.Check("report", "损耗金额：7.60", "Value lost: 7.60")
			b.Fill("month", "2030-01")
			b.Press(".list-filters button")
			b.Await(`document.querySelector('main .lead').innerText.startsWith('2030-01')`)
			if channel == care.Portal {
				b.Press(`[href*="of=places"]`)
				b.Check("report-places", "按药品查看", "By medicine")
				b.Await(`document.querySelectorAll('.list-filters').length == 1 && document.querySelectorAll('tbody tr').length == 2`)
				continue
			}
			b.Open("/prescription/stock")
			b.Check("stock", "盘点", "Stocktake")
			b.Press(`[href="/prescription/stocktake"]`)
			b.Check("count-sheet", "账面数量", "On the books")
		}
	}
}

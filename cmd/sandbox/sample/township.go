package sample

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/visits/payment"
)

// openTownship stocks the township's node, and gives it the second village.
func (h *history) openTownship(products []care.ID) {
	h.stations = append(h.stations, h.node)
	h.putUnderTownship(h.stations[1].name, h.stations[1].title)
	for _, fee := range treatmentFees {
		fee.Organisation, fee.Basis = demo.TownshipID, "示例收费文件"
		h.do(h.county.site, staff("operator"), "catalogue.price", fee)
	}
	h.mapInsuranceCodes([]payment.Mapping{ // invented
		{Type: payment.CodeInstitution, Own: demo.TownshipID, Code: "H99010190001"},
		{Type: payment.CodeStaff, Own: "t11", Code: "D990101900011"},
		{Type: payment.CodeStaff, Own: "t12", Code: "D990101900012"},
		{Type: payment.CodeStaff, Own: "t15", Code: "Y990101900015"},
	})
	h.do(h.node.site, care.Machine("visiting"), "visiting.node-ready", form{})
	h.sync(h.stations...)
	h.stockShelves(h.node)
	h.stockTwoBatches(h.node, append(products, "penicillin-g", "saline-250"))
}

func (h *history) putUnderTownship(site protocol.Site, name string) {
	var was care.Organisation
	h.view(h.county.site, func(r protocol.Reader) (err error) {
		_, was, err = care.OrganisationAt(r, site)
		return err
	})
	h.do(h.county.site, staff("operator"), "catalogue.organisation", catalogue.OrganisationInput{
		ID: care.ID(site), Name: name, Type: catalogue.TypeVillage, Township: demo.TownshipID,
		Code: was.Code, Address: was.Address, Phone: was.Phone,
	})
}

// WriteTownship fills a county for measuring its township's node. The visits are of the last two days, one in ten at
// the node and the rest in a village. The listed residents live in further villages, and the node has yet to load them.
func WriteTownship(ctx context.Context, c *county.County, visits int, listed []identity.Registration) error {
	h, err := begin(ctx, c, time.Now())
	if err != nil {
		return errors.Join(err, h.close())
	}
	h.events, h.now = nil, h.end.Add(-48*time.Hour)
	h.openTownship(nil)
	h.prepareSignIn()
	village, cough := h.stations[1], acuteCases[0]
	for _, s := range []*station{village, h.node} {
		lot := medicationdispense.Lot{Batch: "S0301", Expires: h.end.AddDate(2, 0, 0).Format(time.DateOnly), Packs: visits}
		h.do(s.site, s.doctor, "prescription.stock-in", prescription.StockIn{Place: care.ID(s.name), Medicine: cough.drugs[0].id, Lot: lot})
	}
	for n := range visits {
		h.now = h.now.Add(47 * time.Hour / time.Duration(visits))
		at, name := village, surnames[n%len(surnames)]+pick(h, givenNames[n%2])
		if n%10 == 9 {
			at = h.node
		}
		h.register(at, name, demo.Checked(fmt.Sprintf("990103%d01%02d%03d", 1965+n%31, 1+n%28, n%1000)), "一组")
		h.sync(at)
		p := h.residents[len(h.residents)-1]
		h.review(p, h.visit(p, cough))
		h.checkout(p, p.lastNote)
	}
	h.sync(h.stations...)
	h.importVillages(listed)
	if h.err == nil {
		h.err = h.save()
	}
	return errors.Join(h.err, h.close())
}

// importVillages skips the county's reactions to the registrations, such as its search for duplicates.
func (h *history) importVillages(listed []identity.Registration) {
	reactions, homes := h.county.reactions, map[protocol.Site]bool{}
	h.county.reactions = nil
	for _, resident := range listed {
		if !homes[resident.Home] {
			h.putUnderTownship(resident.Home, "示例卫生站")
		}
		homes[resident.Home] = true
		h.do(h.county.site, h.node.doctor, "identity.register", resident)
	}
	h.county.reactions = reactions
	for site := range homes {
		h.putUnderTownship(site, "示例卫生站"+string(site))
	}
	if held := find(h, h.county.site, care.FollowKind, protocol.FollowsBySite.Where(demo.TownshipID)); len(held) < len(listed) {
		h.err = cmp.Or(h.err, fmt.Errorf("the node follows %d scopes, fewer than its residents", len(held)))
	}
}

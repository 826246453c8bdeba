package sample

import (
	"fmt"
	"hash/crc32"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/medicine"
	"xiangyi/protocol/care/service/medicines/medicine/starter"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/codec/drugspec"
)

// maxDraftsAtOnce fit one medicine.accept, however long their names are.
const maxDraftsAtOnce = 12

// planFormulary has the county adopt the starter formulary a month ago, and stock the stations for its order sets.
func (h *history) planFormulary() {
	h.at(h.daysAgo(30, 14), func() {
		h.importStarter()
		products := h.orderSetProducts()
		h.allowOffline(products)
		products = append(products, h.childrensAntipyretics()...)
		h.sync(h.stations...)
		for _, s := range h.stations {
			h.stockTwoBatches(s, products)
		}
		h.sync(h.stations...)
	})
}

// importStarter approves the starter formulary, and lists one product of each generic that the catalogue lacks. The
// seeded products thus keep their IDs and prices.
func (h *history) importStarter() {
	h.do(h.county.site, pharmacist, "medicine.approve-starter", medicine.WholeStarter())
	missing := slices.DeleteFunc(slices.Clone(starter.Generics()), h.inCatalogue)
	var drafts []string
	var codes []payment.Mapping
	for _, g := range missing {
		id := h.do(h.county.site, pharmacist, "medicine.import-product", productOf(&g))
		drafts = append(drafts, string(id)+"/1")
		if !g.Herb {
			codes = append(codes, payment.Mapping{
				Type: payment.CodeMedicine, Own: string(id), Code: fmt.Sprintf("XZ98%019d", len(codes)+1),
			})
		}
	}
	for some := range slices.Chunk(drafts, maxDraftsAtOnce) {
		h.do(h.county.site, staff("pharmacist2"), "medicine.accept", medicine.Reviewed{Drafts: some})
	}
	h.mapInsuranceCodes(codes)
}

// inCatalogue reports whether the county has a product under one of the generic's names.
func (h *history) inCatalogue(g starter.Generic) (found bool) {
	h.view(h.county.site, func(r protocol.Reader) error {
		for _, name := range g.Names {
			products, err := chart.SearchMedicines(r, starter.Bare(name))
			if err != nil {
				return err
			}
			found = found || slices.ContainsFunc(products, func(p care.Found[chart.Medicine]) bool {
				return chart.ProductKey(p.Value.Generic) == chart.ProductKey(name)
			})
		}
		return nil
	})
	return found
}

// productOf invents a price. A piece, or a gram of a herb, never costs a whole number of fen, so that bills need
// rounding as real ones do. It names no maker, so that a delivery note of any maker matches.
func productOf(g *starter.Generic) medicine.Product {
	p := medicine.Product{Herb: g.Herb, Name: g.Names[0], Specification: g.Specification}
	least, spread, pieces := 3_00, 27_00, drugspec.Parse(g.Specification).Count // fen a pack
	if g.Herb {
		least, spread, pieces, p.PriceUnit = 25_00, 180_00, 1000, "kg"
	} else {
		p.Supply = "rx"
	}
	if pieces == 1 {
		least, spread = 2_00, 10_00
	}
	fen := least + int(crc32.ChecksumIEEE([]byte(p.Name+p.Specification))%uint32(spread))
	if pieces > 1 && fen%pieces == 0 {
		fen++
	}
	p.Price = care.Fen(fen).Yuan()
	return p
}

func (h *history) mapInsuranceCodes(codes []payment.Mapping) {
	for some := range slices.Chunk(codes, payment.MaxMappings) {
		h.do(h.county.site, staff("finance"), payment.ActMapCodes, payment.Mappings{Codes: some})
	}
}

// orderSetProducts lists the products that the county's order sets prescribe.
func (h *history) orderSetProducts() (ids []care.ID) {
	h.view(h.county.site, func(r protocol.Reader) error {
		sets, err := medicine.SharedSets(r)
		for _, set := range sets {
			for _, line := range set.Lines {
				ids = append(ids, line.Medicine)
			}
		}
		return err
	})
	slices.Sort(ids)
	return slices.Compact(ids)
}

// childrensAntipyretics are in no order set, since those are for adults.
func (h *history) childrensAntipyretics() (ids []care.ID) {
	h.view(h.county.site, func(r protocol.Reader) error {
		for _, name := range []string{"布洛芬混悬液", "对乙酰氨基酚口服溶液"} {
			found, err := chart.SearchMedicines(r, name)
			if err != nil {
				return err
			}
			if len(found) == 0 {
				return fmt.Errorf("the catalogue lacks %s", name)
			}
			ids = append(ids, found[0].Ref.ID)
		}
		return nil
	})
	return ids
}

// allowOffline adds products to those that a village doctor may dispense before the pharmacist's review.
func (h *history) allowOffline(products []care.ID) {
	policy := read(h, h.county.site, prescription.OfflinePolicyKind, "county")
	for _, id := range products {
		if !slices.Contains(policy.Medicines, id) {
			policy.Medicines = append(policy.Medicines, id)
		}
	}
	in := prescription.LaterReview{OfflineRules: policy.OfflineRules, Wait: policy.Wait}
	h.do(h.county.site, supervisor, "prescription.offline-policy", in)
}

// stockTwoBatches delivers the products that a station has never stocked. The batch that expires first is one pack, so
// that an ordinary prescription can draw on both.
func (h *history) stockTwoBatches(s *station, products []care.ID) {
	stocked := find(h, s.site, prescription.StockKind, prescription.StockByPlace.Where(string(s.name)))
	date := func(months int) string { return h.end.AddDate(0, months, 0).Format(time.DateOnly) }
	lots := []medicationdispense.Lot{{Batch: "S0201", Expires: date(8), Packs: 1}, {Batch: "S0202", Expires: date(20), Packs: 30}}
	for _, id := range products {
		if slices.ContainsFunc(stocked, func(f care.Found[prescription.Stock]) bool { return f.Value.Medicine == id }) {
			continue
		}
		for _, lot := range lots {
			h.do(s.site, s.doctor, "prescription.stock-in", prescription.StockDelivery{
				StockIn:  prescription.StockIn{Place: care.ID(s.name), Medicine: id, Lot: lot},
				Made:     date(-6),
				Supplier: "示例医药公司",
				Cost:     h.costOf(s, id),
			})
		}
	}
}

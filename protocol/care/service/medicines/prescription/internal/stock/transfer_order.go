package stock

import (
	"maps"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// orderInput is the order form. Its quantities are wanted on top of what is in transit.
type orderInput struct {
	Supplier care.ID             `json:"supplier"`
	Replaces care.ID             `json:"replaces,omitempty"` // the last order that the form knew of
	Seen     int                 `json:"seen,omitzero"`      // how many issues from the supplier the form knew of
	Lines    map[string]countRow `json:"lines,omitempty"`    // by medicine

	// One more line, for a browser without scripts.
	Medicine care.ID `json:"medicine,omitempty"`
	Packs    string  `json:"packs,omitempty" form:"int"`
}

// suppliers are a place's township and the county's hospitals. Goods only move down, so no code comes round again.
func (p Pharmacy) suppliers(r protocol.Reader) (out []Pharmacy, _ error) {
	own, _, err := care.Read(r, care.OrganisationKind, p.ID)
	if err != nil {
		return nil, err
	}
	places, err := care.All(r, care.OrganisationKind, care.AllOrganisations)
	for _, f := range places {
		const hospital = "county-hospital"
		if f.Ref.ID == own.Township || f.Value.Type == hospital && own.Type != hospital {
			out = append(out, Pharmacy{f.Ref.ID, f.Value.Name, rx.SiteOf(&f.Value)})
		}
	}
	return out, err
}

// readOwnSupply is what stands between the user's pharmacy and one of its suppliers. It may have no order yet.
func readOwnSupply(r protocol.Reader, who care.Actor, supplier care.ID) (s supply, err error) {
	if s.To, err = ownPharmacy(r, who); err != nil {
		return s, err
	}
	suppliers, err := s.To.suppliers(r)
	if err != nil {
		return s, err
	}
	i := slices.IndexFunc(suppliers, func(p Pharmacy) bool { return p.ID == supplier })
	if i < 0 {
		return s, protocol.Refuse("no-supplier", "只能向所属卫生院或县医院订货")
	}
	s.From = suppliers[i]
	order, _, err := care.One(r, transferKind, stepQuery(stepOrder, transfersByBetween, supplier, s.To.ID))
	if err != nil {
		return s, err
	}
	s.Order, s.OrderID = order.Value, order.Ref.ID
	s.Issues, err = transfers(r, transfersByBetween, supplier, s.To.ID)
	return s, err
}

// sendOrder adds to each line the supplier's goods in transit that the form knew of. The supplier deducts all of them,
// also those that were issued while this site was offline.
func sendOrder(d *care.Deed, in orderInput) error {
	s, err := readOwnSupply(d, d.Actor, in.Supplier)
	if err != nil {
		return err
	}
	if in.Replaces != s.OrderID {
		return protocol.Refuse("ordered-meanwhile", "刚才已在别处发过一张订货单，请重新打开，核对后再发").Offer(orderPath(in.Supplier))
	}
	wanted, err := in.wanted(d)
	if err != nil {
		return err
	}
	unseen := len(s.Issues) - min(max(in.Seen, 0), len(s.Issues))
	transit := supplied(s.Issues[unseen:], d.Now())
	order := transferStep{Step: stepOrder}
	for _, id := range sorting.Sorted(maps.Keys(wanted)) {
		order.Lines = append(order.Lines, transferLine{Medicine: id, Lot: medicationdispense.Lot{Packs: wanted[id] + transit[id]}})
	}
	return (&transfer{ID: d.NewID(), From: s.From, To: s.To}).record(d, order)
}

// wanted leaves out the lines that are empty or zero.
func (in *orderInput) wanted(r protocol.Reader) (map[care.ID]int, error) {
	wanted := map[care.ID]int{}
	add := func(id care.ID, typed, field string) error {
		packs, _, ok := forms.CountAt([]string{typed}, 0)
		if !ok {
			return packsOutOfRange(field)
		}
		if packs == 0 {
			return nil
		}
		_, err := rx.UsableMedicine(r, id)
		if no, refused := protocol.AsRefusal(err); refused {
			return no.OnField(field)
		}
		wanted[id] += packs
		return err
	}
	for _, id := range sorting.Sorted(maps.Keys(in.Lines)) {
		if err := add(care.ID(id), in.Lines[id].Packs, countField(id)); err != nil {
			return nil, err
		}
	}
	if in.Medicine != "" && in.Packs == "" {
		return nil, packsOutOfRange("packs")
	}
	if err := add(in.Medicine, in.Packs, "packs"); err != nil {
		return nil, err
	}
	if len(wanted) == 0 {
		return nil, protocol.Refuse("order-empty", "请至少给一种药填写订货数量").OnField("lines")
	}
	return wanted, nil
}

package counter

import (
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

// KindSupply is the kind of the county's note on where a prescription can be filled. ID: the prescription's.
const KindSupply protocol.Kind = "drug-supply"

// Supply tells a station, which holds only its own stock, about the other places.
type Supply struct {
	Stocked []care.ID     `json:"stocked,omitempty"`
	Short   []care.ID     `json:"lacking,omitempty"`
	Silent  protocol.Site `json:"silent,omitempty"` // the chosen station, while it is offline and has not heard of the choice
	At      time.Time     `json:"at"`
	Rest    protocol.Rest `json:",unknown"`
}

var SupplyKind = care.Declare[Supply](KindSupply, protocol.ClassHealth, protocol.RetainClinical,
	care.Kind{Edits: care.EditedWhole, Decider: care.Pharmacist})

// AvailabilityAt uses live stock where this site has it, less what other waiting patients will take.
func AvailabilityAt(r protocol.Reader, c *rx.Case, p stock.Pharmacy) (stock.Availability, error) {
	if r.Site() != protocol.County && r.Site() != p.Site {
		s, err := care.ReadOrNone(r, SupplyKind, c.ID)
		switch {
		case slices.Contains(s.Short, p.ID):
			return stock.WasShort, err
		case slices.Contains(s.Stocked, p.ID):
			return stock.WasStocked, err
		}
		return stock.StockUnknown, err
	}
	out := stock.InStock
	var reserved map[care.ID]billing.SoldLot
	for _, l := range c.Lines {
		s, err := p.Shelf(r, l.Medicine)
		if err != nil {
			return stock.StockUnknown, err
		}
		if !s.Tracked {
			out = stock.StockUnknown
			continue
		}
		if reserved == nil {
			if reserved, err = reservedStock(care.Unmasked(r), p, c); err != nil {
				return stock.StockUnknown, err
			}
		}
		others := reserved[l.Medicine]
		if s.Lacks(r.Now(), &l, others.Packs*s.PackSize(0)+others.Pieces) {
			return stock.OutOfStock, nil
		}
	}
	return out, nil
}

// reservedStock counts the packs and pieces of valid prescriptions whose patients chose this place before the given one did.
// It is complete only for that one's medicines.
func reservedStock(r protocol.Reader, p stock.Pharmacy, c *rx.Case) (map[care.ID]billing.SoldLot, error) {
	own, err := rx.ReadChoice(r, c.ID)
	if err != nil {
		return nil, err
	}
	out := map[care.ID]billing.SoldLot{}
	rights, err := care.All(r, rx.RightKind, rx.RightsByHolder.Where(string(p.Site), "no").Since(r.Now()))
	for i := range rights {
		id := rights[i].Value.Prescription
		choice, err := rx.ReadChoice(r, id)
		if err != nil {
			return nil, err
		}
		if id == c.ID || choice.Place != p.ID || own.Place == p.ID && choice.At.After(own.At) {
			continue
		}
		shares, err := sharesMedicine(r, c, id, &choice)
		if err != nil {
			return nil, err
		}
		if !shares {
			continue
		}
		due, err := charge(r, id) // it lists the packs at another village's station too
		if err != nil && !errors.Is(err, protocol.ErrNotFound) {
			return nil, err
		}
		if err != nil || due.Delivered {
			continue
		}
		advance, err := advanceOrder(r, due.Visit, id, &choice)
		if err != nil {
			return nil, err
		}
		if advance == "" && (due.Closed || due.Cancelled) {
			continue
		}
		for _, item := range due.Items {
			sum := out[care.ID(item.Code)]
			out[care.ID(item.Code)] = billing.SoldLot{Packs: sum.Packs + item.Quantity, Pieces: sum.Pieces + item.Pieces}
		}
	}
	return out, err
}

// sharesMedicine spares a prescription of other medicines its charge, which reads the patient's medication list and bill.
func sharesMedicine(r protocol.Reader, c *rx.Case, other care.ID, choice *medicationrequest.Choice) (bool, error) {
	wanted := func(l chart.PrescriptionLine) bool { return rx.LineIndex(&c.Prescription, l.Medicine) >= 0 }
	if choice.Sheet != nil {
		return slices.ContainsFunc(choice.Sheet.Lines, wanted), nil
	}
	p, _, err := rx.Find(r, other)
	return slices.ContainsFunc(p.Lines, wanted), forms.UnlessRefusal(err)
}

// needStock keeps a resident from choosing an empty shelf. A doctor may, for a part of the prescription.
func needStock(d *care.Deed, c *rx.Case, want *medicationrequest.Choice) error {
	a, err := AvailabilityAt(d, c, stock.Pharmacy{ID: want.Place, Site: want.Site})
	if a == stock.OutOfStock && d.Actor.Role == care.Resident {
		return protocol.Refuse("out-of-stock", "那里的药不够，请换个地方，或请村医帮忙").OnField("place")
	}
	return err
}

// SurveySupply lists the places that can and cannot fill the prescription. It runs outside any action, whose commit
// would otherwise depend on every shelf in the county.
func SurveySupply(r protocol.Reader, c *rx.Case) (out Supply, err error) {
	places, err := care.All(r, care.OrganisationKind, care.AllOrganisations)
	for i := 0; i < len(places) && err == nil; i++ {
		p := stock.Pharmacy{ID: places[i].Ref.ID, Site: rx.SiteOf(&places[i].Value)}
		var a stock.Availability
		switch a, err = AvailabilityAt(r, c, p); a {
		case stock.InStock:
			out.Stocked = append(out.Stocked, p.ID)
		case stock.OutOfStock:
			out.Short = append(out.Short, p.ID)
		}
	}
	return out, err
}

// PublishSupply also warns a patient who chose a place on older figures.
func PublishSupply(d *care.Deed, c *rx.Case, s Supply) error {
	s.At = d.Now()
	if _, err := care.Write(d, SupplyKind, protocol.Draft{Ref: SupplyKind.Ref(c.ID), Subject: c.Person}, &s); err != nil {
		return err
	}
	choice, err := rx.ReadChoice(d, c.ID)
	if err != nil || !slices.Contains(s.Short, choice.Place) {
		return err
	}
	text := "您选的取药地点可能缺药，请先问村医，或换个地方。"
	if choice.Shipment != "" {
		text = rx.ShipmentNews
	}
	return care.Notify(d, care.Notice{
		Person: c.Person, About: chart.PrescriptionKind.Ref(c.ID), Reason: "short-" + string(choice.Place), Path: paths.Resident(c.ID), Text: text,
	})
}

// ChoosePlace records where the patient will collect, and passes the right there if this site holds it.
// With a pharmacist's reason the county takes it from its holder.
func ChoosePlace(d *care.Deed, c *rx.Case, want *medicationrequest.Choice) error {
	right, rec, err := rx.RightOf(d, want.Code)
	if _, missing := protocol.AsRefusal(err); err != nil && !missing {
		return err
	}
	if right.Used == "yes" {
		return protocol.Refuse("used", "这个取药码已经用过，药已经发出")
	}
	if err := rx.NeedMovable(d, c, want, right.Holder); err != nil {
		return err
	}
	if err := needStock(d, c, want); err != nil {
		return err
	}
	if err := rx.WriteChoice(d, c, want); err != nil {
		return err
	}
	if want.Why != "" {
		return rx.TakeRight(d, &right, &rec, want.Site)
	}
	return rx.PassRight(d, &right, &rec, want.Site)
}

// ShowAvailability tells on a place's tile whether it has the medicines.
func ShowAvailability(l *care.Look, c *rx.Case, p stock.Pharmacy, tile *screen.Tile) error {
	a, err := AvailabilityAt(l, c, p)
	if tile.Note = string(a); a == stock.OutOfStock && l.Actor.Role == care.Resident {
		tile.Note, tile.Closed = "", string(a)
	}
	return err
}

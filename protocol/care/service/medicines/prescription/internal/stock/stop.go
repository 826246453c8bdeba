package stock

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// BatchDecision is the input of prescription.stop-batch and prescription.resume-batch.
type BatchDecision struct {
	Place    care.ID `json:"place"`
	Medicine care.ID `json:"medicine"`
	Batch    string  `json:"batch"`
	Why      string  `json:"why"`
}

// Check implements care.Checked.
func (in BatchDecision) Check() error { return forms.Reason{Why: in.Why}.Check() }

func (in BatchDecision) shelf(d *care.Deed) (Pharmacy, *shelf, error) {
	p, err := suppliedPharmacy(d, d.Actor, in.Place)
	if err != nil {
		return p, nil, err
	}
	s, err := p.Shelf(d, in.Medicine)
	return p, s, err
}

// BatchStopped refuses a batch that may not be sold.
func BatchStopped(name, batch string) *protocol.Refusal {
	return protocol.Refuse("batch-stopped", "%s：批号 %s 已停售", name, batch).OnField("batch")
}

func batchUnknown(name string) *protocol.Refusal {
	return protocol.Refuse("batch-unknown", "%s：库存里没有这个批号，请核对或先入库", name).OnField("batch")
}

// kindStop is the kind of batchStop. ID: its movement's.
const kindStop protocol.Kind = "drug-batch-stop"

// batchStop is a decision to stop a batch, from which the county derives the stops of other places.
type batchStop struct {
	Place      care.ID       `json:"place"`
	Site       protocol.Site `json:"site"`
	Medicine   care.ID       `json:"medicine"`
	Batch      string        `json:"batch"`
	Expires    string        `json:"expires"`
	CountyWide bool          `json:"countyWide,omitzero"` // otherwise it covers the places that Place supplied
	Why        string        `json:"why"`
	At         time.Time     `json:"at"`
	Lifted     time.Time     `json:"lifted,omitzero"`
	Rest       protocol.Rest `json:",unknown"`
}

var (
	stopKind = care.Declare[batchStop](kindStop, protocol.ClassInternal, protocol.RetainClinical,
		care.Kind{Edits: care.EditedWhole, Decider: care.Pharmacist})
	stopsByBatch = stopKind.Index(protocol.Index{Name: "batch", Fields: []string{"medicine", "batch"}, Time: "at"})
	allStops     = stopKind.Index(protocol.Index{Name: "all", Time: "at"})
)

// standingStops lists, oldest first, the stops of unexpired batches that are not lifted. match is a medicine and a
// batch, or nothing for all.
func standingStops(r protocol.Reader, match ...string) ([]care.Found[batchStop], error) {
	q := allStops
	if len(match) > 0 {
		q = stopsByBatch.Where(match...)
	}
	found, err := care.All(r, stopKind, q)
	return slices.DeleteFunc(found, func(f care.Found[batchStop]) bool {
		return !f.Value.Lifted.IsZero() || f.Value.Expires < oldestExpiry(r.Now())
	}), err
}

// ownStops are the standing stops that this site decided for the place.
func (p Pharmacy) ownStops(r protocol.Reader, medicine care.ID, batch string) ([]care.Found[batchStop], error) {
	found, err := standingStops(r, string(medicine), batch)
	return slices.DeleteFunc(found, func(f care.Found[batchStop]) bool {
		return f.Value.Place != p.ID || f.Value.Site != r.Site()
	}), err
}

// actsForCounty reports whether the user works in the portal, and for no single township or village.
func actsForCounty(r protocol.Reader, who care.Actor) (bool, error) {
	reach, err := care.ReachOf(r, who.ID, who.Role)
	return r.Site() == protocol.County && who.Role == care.Pharmacist && reach == nil, err
}

// mayStop reports whether a stop by this user would reach further than those that the site has decided for the place.
func (p Pharmacy) mayStop(r protocol.Reader, s *shelf, batch string, countyWide bool) (bool, error) {
	if note := s.stopBy(r.Site(), batch); !note.stoppedHere() {
		return true, nil
	}
	own, err := p.ownStops(r, s.id, batch)
	covers := func(f care.Found[batchStop]) bool { return f.Value.CountyWide || !countyWide }
	return !slices.ContainsFunc(own, covers), err
}

// stopBatch keeps a batch on the books and out of every hand-out. The county can add its stop to a station's own.
func stopBatch() care.Action {
	a := forms.AdminAction("prescription.stop-batch", "批号停售", care.Everywhere, rx.CounterRoles...)
	return care.Do(a, func(d *care.Deed, in BatchDecision) error {
		p, s, err := in.shelf(d)
		if err != nil {
			return err
		}
		batch := BatchNumber(in.Batch)
		if batch == "" {
			return protocol.Refuse("batch-unknown", "请选择批号").OnField("batch")
		}
		countyWide, err := actsForCounty(d, d.Actor)
		if err != nil {
			return err
		}
		may, err := p.mayStop(d, s, batch, countyWide)
		if err != nil {
			return err
		}
		if !may {
			return BatchStopped(s.medicine.Generic, batch)
		}
		expires, err := p.expiryOf(d, s, batch)
		if err != nil {
			return err
		}
		if expires = cmp.Or(s.stopBy(d.Site(), batch).Expires, expires); expires < oldestExpiry(d.Now()) {
			return batchUnknown(s.medicine.Generic)
		}
		id, line := d.NewID(), s.line(billing.SoldLot{Batch: batch, Expires: expires}, 0)
		if err := p.post(d, id, &Movement{Type: MovedStop, Why: in.Why, Lines: []MovementLine{line}}); err != nil {
			return err
		}
		err = put(d, p, stopKind, id, &batchStop{
			Place:      p.ID,
			Site:       d.Site(),
			Medicine:   s.id,
			Batch:      batch,
			Expires:    expires,
			CountyWide: countyWide,
			Why:        strings.TrimSpace(in.Why),
			At:         d.Now(),
		})
		if err != nil {
			return err
		}
		return p.openRecall(d, s.id, batch)
	})
}

// resumeBatch lifts this site's stop. A station cannot lift the county's, nor the county a station's.
func resumeBatch() care.Action {
	a := forms.AdminAction("prescription.resume-batch", "解除停售", care.Everywhere, rx.CounterRoles...)
	return care.Do(a, func(d *care.Deed, in BatchDecision) error {
		p, s, err := in.shelf(d)
		if err != nil {
			return err
		}
		note := s.stopBy(d.Site(), BatchNumber(in.Batch))
		may, err := p.mayResume(d, d.Actor, s.id, &note)
		if err != nil {
			return err
		}
		if !may && note.stoppedHere() {
			return care.CountyOnly()
		}
		if !may {
			return protocol.Refuse("not-stopped-here", "这一批不是在这里停售的，或已经解除")
		}
		own, err := p.ownStops(d, s.id, note.Batch)
		if err != nil {
			return err
		}
		line := s.line(billing.SoldLot{Batch: note.Batch, Expires: note.Expires}, 0)
		if err := p.post(d, d.NewID(), &Movement{Type: MovedResume, Why: in.Why, Lines: []MovementLine{line}}); err != nil {
			return err
		}
		for _, f := range own {
			f.Value.Lifted = d.Now()
			if err := put(d, p, stopKind, f.Ref.ID, &f.Value); err != nil {
				return err
			}
		}
		if d.Site() != protocol.County {
			return nil
		}
		return p.followStop(d, s.id, note.Batch) // another place's stop may cover this one too
	})
}

// mayResume reports whether a note of this site is a stop that the user may lift. A township shares the portal with the
// county, and cannot lift its stop.
func (p Pharmacy) mayResume(r protocol.Reader, who care.Actor, medicine care.ID, note *BatchNote) (bool, error) {
	if !note.stoppedHere() {
		return false, nil
	}
	own, err := p.ownStops(r, medicine, note.Batch)
	if err != nil {
		return false, err
	}
	if !slices.ContainsFunc(own, func(f care.Found[batchStop]) bool { return f.Value.CountyWide }) {
		return true, nil
	}
	return actsForCounty(r, who)
}

package stock

import (
	"cmp"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// The county passes a stop on by posting it to its own balance of each place that the stop covers. A place then obeys
// it like any other stop, offline too, and goods that arrive later are stopped already.

const actFollowStop protocol.ActionName = "prescription.follow-stop"

type followInput struct {
	Place    care.ID `json:"place"`
	Medicine care.ID `json:"medicine"`
	Batch    string  `json:"batch"`
}

// stopsToFollow requests a run for each place and stopped batch that a Change concerns.
func stopsToFollow(r protocol.Reader, c *protocol.Change) (out []care.Request, _ error) {
	var asked []followInput
	for i := range c.Writes {
		due, err := recallsLengthened(r, &c.Writes[i])
		if err != nil {
			return nil, err
		}
		stops, places, err := stopsConcerned(r, c.Writes[i].Ref)
		if err != nil {
			return nil, err
		}
		for _, stop := range stops {
			for _, place := range places {
				due = append(due, followInput{place, stop.Value.Medicine, stop.Value.Batch})
			}
		}
		for _, in := range due {
			if !slices.Contains(asked, in) {
				asked = append(asked, in)
			}
		}
	}
	for _, in := range asked {
		input, err := protocol.Encode(&in)
		if err != nil {
			return nil, err
		}
		// The default key counts requests, and would shift if a retry found other places or stops.
		key := digest(string(input), c.Position.String())
		out = append(out, care.Request{Actor: care.Machine("prescription"), Name: actFollowStop, Input: input, Key: key})
	}
	return out, nil
}

// stopsConcerned gives the stops whose reach a write may have changed, and the places to look at.
func stopsConcerned(r protocol.Reader, ref protocol.Ref) (stops []care.Found[batchStop], places []care.ID, _ error) {
	switch ref.Kind {
	case care.KindOrganisation:
		stops, err := standingStops(r)
		return stops, []care.ID{ref.ID}, err
	case kindStop:
		stop, _, err := care.Read(r, stopKind, ref.ID)
		if err != nil {
			return nil, nil, err
		}
		places, err := care.IDs(r, care.AllOrganisations)
		return []care.Found[batchStop]{{Value: stop}}, places, err
	case KindReceipt:
		receipt, err := care.ReadOrNone(r, ReceiptKind, ref.ID)
		if err != nil {
			return nil, nil, err
		}
		stops, err := standingStops(r, string(receipt.Medicine), receipt.Batch)
		return stops, []care.ID{receipt.Place}, err
	case kindTransfer:
		step, err := care.ReadOrNone(r, transferKind, ref.ID)
		if err != nil {
			return nil, nil, err
		}
		stops, err := standingStops(r)
		stops = slices.DeleteFunc(stops, func(f care.Found[batchStop]) bool { return !step.moves(&f.Value) })
		return stops, []care.ID{step.Station}, err
	}
	return nil, nil, nil
}

func (step *transferStep) moves(stop *batchStop) bool {
	return slices.ContainsFunc(step.Lines, func(l transferLine) bool {
		return l.Medicine == stop.Medicine && l.Batch == stop.Batch
	})
}

func followStop(d *care.Deed, in followInput) error {
	p, err := FindPharmacy(d, in.Place)
	if err != nil {
		return err
	}
	return p.followStop(d, in.Medicine, in.Batch)
}

// followStop brings the county's balance of the place in line with the stops of other places, and opens its list of
// patients. A second run writes nothing.
func (p Pharmacy) followStop(d *care.Deed, medicine care.ID, batch string) error {
	stop, err := p.coveringStop(d, medicine, batch)
	if err != nil {
		return err
	}
	s, err := p.Shelf(d, medicine)
	if err != nil {
		return err
	}
	note := s.stopBy(protocol.County, batch)
	followed := note.Since != 0 && (note.stoppedHere() || note.Origin == stop.Place)
	m := Movement{Type: MovedStop, Origin: stop.Place, Why: stop.Why}
	switch {
	case stop.Place != "" && !followed:
		m.Lines = []MovementLine{s.line(billing.SoldLot{Batch: batch, Expires: cmp.Or(note.Expires, stop.Expires)}, 0)}
	case stop.Place == "" && note.Origin != "":
		m.Type, m.Origin = MovedResume, note.Origin
		m.Lines = []MovementLine{s.line(billing.SoldLot{Batch: batch, Expires: note.Expires}, 0)}
	}
	if m.Lines != nil {
		if err := p.post(d, d.NewID(), &m); err != nil {
			return err
		}
	}
	return p.openRecall(d, medicine, batch)
}

// coveringStop is the oldest standing stop of another place that covers this one. It is empty if there is none.
func (p Pharmacy) coveringStop(r protocol.Reader, medicine care.ID, batch string) (batchStop, error) {
	stops, err := standingStops(r, string(medicine), batch)
	if err != nil {
		return batchStop{}, err
	}
	for _, f := range stops {
		if f.Value.Place == p.ID {
			continue
		}
		if f.Value.CountyWide {
			return f.Value, nil
		}
		supplied, err := suppliedFrom(r, p.ID, &f.Value)
		if err != nil {
			return batchStop{}, err
		}
		if supplied {
			return f.Value, nil
		}
	}
	return batchStop{}, nil
}

// suppliedFrom reports whether a place got the batch from the stop's place, directly or through others.
func suppliedFrom(r protocol.Reader, place care.ID, stop *batchStop) (bool, error) {
	chain := []care.ID{place}
	for i := 0; i < len(chain); i++ {
		sources, err := sourcesOf(r, chain[i], stop)
		if err != nil {
			return false, err
		}
		for _, source := range sources {
			if !slices.Contains(chain, source) {
				chain = append(chain, source)
			}
		}
	}
	return slices.Contains(chain, stop.Place), nil
}

// sourcesOf lists the places that issued the batch to a place, or whose staff booked it in there. A cancelled transfer
// counts, since an offline station may have accepted it.
func sourcesOf(r protocol.Reader, place care.ID, stop *batchStop) (out []care.ID, _ error) {
	for issue, err := range care.Each(r, transferKind, stepQuery(stepIssue, transfersByTo, place)) {
		if err != nil {
			return nil, err
		}
		if issue.Value.moves(stop) {
			out = append(out, issue.Value.Place)
		}
	}
	receipts, err := Pharmacy{ID: place}.receipts(r, ReceiptsByBatch, string(stop.Medicine), stop.Batch)
	if err != nil {
		return nil, err
	}
	for i := range receipts {
		booker, err := care.ReadOrNone(r, care.StaffKind, receipts[i].Value.By)
		if err != nil {
			return nil, err
		}
		out = append(out, booker.Organisation)
	}
	return out, nil
}

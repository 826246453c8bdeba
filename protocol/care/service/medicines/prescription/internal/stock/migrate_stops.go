package stock

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/stationlevel"
)

// LocalStops lists the stops of release 0.6 and earlier, which have no batchStop and hold in one pharmacy. Only a
// pharmacist knows whether one was a recall, which must reach the other pharmacies and the patients.
var LocalStops = care.UpgradePass{
	Name:    "prescription.local-stops",
	Effect:  "An old stop of a batch holds in one pharmacy only. Have a pharmacist stop the batch again, or lift the stop",
	Pending: pendingLocalStops,
	Awaited: true,
}

func pendingLocalStops(r protocol.Reader) (items []care.UpgradeItem, _ error) {
	places, err := care.All(r, care.OrganisationKind, care.AllOrganisations)
	if err != nil {
		return nil, fmt.Errorf("list the pharmacies: %w", err)
	}
	for _, place := range places {
		inUse, err := stationlevel.InUse(r, cmp.Or(place.Value.Site, protocol.County))
		if err != nil {
			return nil, err
		}
		if !inUse {
			continue
		}
		for book, err := range care.Each(r, StockKind, StockByPlace.For(place.Ref.ID)) {
			if err != nil {
				return nil, err
			}
			batches, err := book.Value.locallyStopped(r)
			if err != nil {
				return nil, err
			}
			for _, batch := range batches {
				note := fmt.Sprintf("%s, batch %s, at %s", book.Value.Medicine, batch, place.Value.Name)
				items = append(items, care.UpgradeItem{About: book.Ref, Note: note})
			}
		}
	}
	return items, nil
}

// locallyStopped lists the unexpired batches whose stop no batchStop stands for.
func (s *Stock) locallyStopped(r protocol.Reader) (batches []string, _ error) {
	covers := func(f care.Found[batchStop]) bool { return f.Value.CountyWide || f.Value.Place == s.Place }
	for _, note := range s.Notes {
		if !note.stoppedHere() || note.Expires < oldestExpiry(r.Now()) {
			continue
		}
		stops, err := standingStops(r, string(s.Medicine), note.Batch)
		if err != nil && !errors.Is(err, protocol.ErrNoIndex) { // a backup of 0.6 lacks the kind
			return nil, err
		}
		if !slices.ContainsFunc(stops, covers) {
			batches = append(batches, note.Batch)
		}
	}
	return batches, nil
}

package prescription

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/normal"
)

// KindStock is the kind of stock balances. ID: place, medicine and the site that writes it.
const KindStock protocol.Kind = "drug-stock"

// Stock is the net of what one site has booked for a medicine at a place. A station's shelf is the sum of its own
// record and the county's, so the two never conflict. Each revision is one movement.
type Stock struct {
	Place    care.ID       `json:"place"`
	Medicine care.ID       `json:"medicine"`
	Lots     []Lot         `json:"lots"`
	Loose    []Loose       `json:"loose,omitempty"`
	Why      string        `json:"why,omitempty"` // of a stocktake
	At       time.Time     `json:"at"`
	Rest     protocol.Rest `json:",unknown"`
}

// Lot is a number of packs of one batch.
type Lot struct {
	Batch   string `json:"batch"`
	Expires string `json:"expires"` // yyyy-mm-dd, the last day of use
	Packs   int    `json:"packs"`
}

// Draw is what a hand-out took from stock.
type Draw struct {
	Medicine care.ID `json:"medicine"`
	Lot
}

const (
	maxLots          = 200 // of one medicine at one place
	maxLotPacks      = 100000
	maxBatchLength   = 30
	maxBatchesLength = 200 // of a line's batches, joined
	maxStockRows     = 10000
	batchSeparator   = "+"
)

func stockRef(place, medicine care.ID, writer protocol.Site) protocol.Ref {
	return protocol.Ref{Kind: KindStock, ID: place + "." + medicine + "." + care.ID(writer)}
}

// pharmacy is an organisation that dispenses.
type pharmacy struct {
	id   care.ID
	name string
	site protocol.Site
}

func findPharmacy(r protocol.Reader, id care.ID) (p pharmacy, err error) {
	var o care.Organisation
	if id.Valid() {
		o, err = care.ReadOrNone[care.Organisation](r, care.OrganisationRef(id))
	}
	if err == nil && o.Name == "" {
		err = protocol.Refuse("no-place", "请选择药房").OnField("place")
	}
	return pharmacy{id, o.Name, siteOf(&o)}, err
}

func employer(r protocol.Reader, staff care.ID) (care.ID, error) {
	return care.WorkplaceOf(r, staff)
}

// addLots nets lots of one batch and expiry, earliest expiry first. A lot leaves the books a year after it expired.
func addLots(now time.Time, lots []Lot, more ...Lot) []Lot {
	for _, m := range more {
		if i := slices.IndexFunc(lots, func(l Lot) bool { return l.Batch == m.Batch && l.Expires == m.Expires }); i >= 0 {
			lots[i].Packs += m.Packs
		} else {
			lots = append(lots, m)
		}
	}
	slices.SortStableFunc(lots, func(a, b Lot) int { return cmp.Compare(a.Expires, b.Expires) })
	oldest := dayOf(now.AddDate(-1, 0, 0))
	return slices.DeleteFunc(lots, func(l Lot) bool { return l.Packs == 0 || l.Expires < oldest })
}

// lots is what is on the shelf. tracked is false for a medicine that was never booked in there.
func (p pharmacy) lots(r protocol.Reader, medicine care.ID) (lots []Lot, tracked bool, err error) {
	for _, writer := range slices.Compact([]protocol.Site{protocol.County, p.site}) {
		s, err := care.ReadOrNone[Stock](r, stockRef(p.id, medicine, writer))
		if err != nil {
			return nil, false, err
		}
		lots, tracked = addLots(r.Now(), lots, s.Lots...), tracked || s.Place != ""
	}
	return lots, tracked, nil
}

func batchNumber(typed string) string { return strings.ToUpper(strings.TrimSpace(normal.Text(typed))) }

// outlasts reports whether the lot is good until the end of a course that starts now.
func (l Lot) outlasts(now time.Time, days int) bool {
	return l.Expires >= dayOf(now.AddDate(0, 0, days-1))
}

// pickLots takes packs for a course, earliest expiry first, and says how many are missing.
func pickLots(now time.Time, lots []Lot, packs, days int) (picked []Lot, missing int) {
	for _, l := range lots {
		if l.Packs = min(l.Packs, packs); l.Packs > 0 && l.outlasts(now, days) {
			picked, packs = append(picked, l), packs-l.Packs
		}
	}
	return picked, packs
}

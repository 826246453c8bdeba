package stock

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/codec/normal"
)

// KindStock is the kind of stock balances. ID: place, medicine and the site that writes it.
const KindStock protocol.Kind = "drug-stock"

// Stock is the net of what one site has booked for a medicine at a place. A station's shelf is the sum of its own
// record and the county's, so the two never conflict.
type Stock struct {
	Place    care.ID                  `json:"place"`
	Medicine care.ID                  `json:"medicine"`
	Lots     []medicationdispense.Lot `json:"lots"`
	Loose    []Loose                  `json:"loose,omitempty"`
	Why      string                   `json:"why,omitempty"` // of the last movement
	At       time.Time                `json:"at"`
	Rest     protocol.Rest            `json:",unknown"`

	PerPack int         `json:"perPack,omitzero"` // pieces in a pack at the first movement; zero: as the catalogue says
	Notes   []BatchNote `json:"notes,omitempty"`
	Posted  time.Time   `json:"posted,omitzero"`  // of the last Movement; At differs after a revision without one
	Earlier time.Time   `json:"earlier,omitzero"` // of the last such revision before that Movement

	PackUnit string `json:"packUnit,omitempty"` // at the first receipt for which the catalogue stated one
}

var (
	StockKind = care.Declare[Stock](KindStock, protocol.ClassInternal, protocol.RetainClinical,
		care.Kind{Edits: care.EditedWhole, Decider: care.Pharmacist})
	StockByPlace = StockKind.Index(protocol.Index{Name: "place", Fields: []string{"place"}, Time: "at"})
)

// BatchNote is what one site's movements say of a batch, beside its quantity.
type BatchNote struct {
	Batch      string `json:"batch"`
	Expires    string `json:"expires"`
	PerPack    int    `json:"perPack,omitzero"`     // if not Stock.PerPack
	Stopped    string `json:"stopped,omitempty"`    // the reason
	WrittenOff string `json:"writtenOff,omitempty"` // the reason
	Forked     int64  `json:"forked,omitzero"`      // Unix milliseconds of the last of concurrent movements
	Counted    int64  `json:"counted,omitzero"`     // the Forked that a count has answered
	PackUnit   string `json:"packUnit,omitempty"`   // if not Stock.PackUnit

	// Since is when the batch was stopped here, in Unix milliseconds. A stop that is added to the other site's takes its
	// time, so that lifting one of them leaves the list of patients as it is. Zero: the stop has no list.
	Since int64 `json:"since,omitzero"`
	// Origin is the place whose stop this one follows. Empty: it was decided for this place.
	Origin care.ID `json:"origin,omitempty"`
}

// stoppedHere reports whether the note has a stop that follows no other.
func (n *BatchNote) stoppedHere() bool { return n.Stopped != "" && n.Origin == "" }

func (s *Stock) noteOn(batch, expires string) BatchNote {
	for _, n := range s.Notes {
		if n.Batch == batch && n.Expires == expires {
			return n
		}
	}
	return BatchNote{Batch: batch, Expires: expires}
}

// packUnit is the unit in which a batch was received; empty if none was stored.
func (s *Stock) packUnit(batch, expires string) string {
	return cmp.Or(s.noteOn(batch, expires).PackUnit, s.PackUnit)
}

// held joins sealed packs and loose pieces by batch.
func (s *Stock) held() (out []billing.SoldLot) {
	for _, l := range s.Lots {
		out = append(out, billing.SoldLot{Batch: l.Batch, Expires: l.Expires, Packs: l.Packs})
	}
	for _, l := range s.Loose {
		out = AddSold(out, billing.SoldLot{Batch: l.Batch, Expires: l.Expires, Pieces: l.Pieces})
	}
	return out
}

const (
	maxLots          = 200 // of one medicine at one place
	maxLotPacks      = forms.MaxTypedCount
	MaxBatchLength   = 30
	MaxBatchesLength = 200 // of a line's batches, joined
	BatchSeparator   = "+"
)

func StockRef(place, medicine care.ID, writer protocol.Site) protocol.Ref {
	return StockKind.Ref(place + "." + medicine + "." + care.ID(writer))
}

// Pharmacy is an organisation that dispenses.
type Pharmacy struct {
	ID   care.ID
	Name string
	Site protocol.Site
}

// FindPharmacy reads the pharmacy of an organisation.
func FindPharmacy(r protocol.Reader, id care.ID) (p Pharmacy, err error) {
	var o care.Organisation
	if id.Valid() {
		o, err = care.ReadOrNone(r, care.OrganisationKind, id)
	}
	if err == nil && o.Name == "" {
		err = protocol.Refuse("no-place", "请选择药房").OnField("place")
	}
	return Pharmacy{id, o.Name, rx.SiteOf(&o)}, err
}

// PharmacyAt is a station's own.
func PharmacyAt(r protocol.Reader, site protocol.Site) (Pharmacy, error) {
	id, o, err := care.OrganisationAt(r, site)
	return Pharmacy{id, o.Name, site}, err
}

// Employer is the organisation at which a member of staff works.
func Employer(r protocol.Reader, staff care.ID) (care.ID, error) {
	return care.WorkplaceOf(r, staff)
}

// addLots nets lots of one batch and expiry, earliest expiry first. A lot leaves the books a year after it expired.
func addLots(now time.Time, lots []medicationdispense.Lot, more ...medicationdispense.Lot) []medicationdispense.Lot {
	for _, m := range more {
		if i := slices.IndexFunc(lots, func(l medicationdispense.Lot) bool { return l.Batch == m.Batch && l.Expires == m.Expires }); i >= 0 {
			lots[i].Packs += m.Packs
		} else {
			lots = append(lots, m)
		}
	}
	sorting.SortStableFunc(lots, func(a, b medicationdispense.Lot) int { return cmp.Compare(a.Expires, b.Expires) })
	oldest := oldestExpiry(now)
	return slices.DeleteFunc(lots, func(l medicationdispense.Lot) bool { return l.Packs == 0 || l.Expires < oldest })
}

func oldestExpiry(now time.Time) string { return rx.DayOf(now.AddDate(-1, 0, 0)) }

// writers are the sites that book stock for the place.
func (p Pharmacy) writers() []protocol.Site {
	return slices.Compact([]protocol.Site{protocol.County, p.Site})
}

// Lots is the whole packs that can fill a new line. tracked is false for a medicine that was never booked in there.
func (p Pharmacy) Lots(r protocol.Reader, medicine care.ID) (lots []medicationdispense.Lot, tracked bool, err error) {
	s, err := p.Shelf(r, medicine)
	if err != nil {
		return nil, false, err
	}
	for _, l := range s.Lots {
		if l.Packs >= 0 {
			l.Packs += max(l.Pieces, 0) / l.PerPack
		}
		if l.Packs > 0 && !l.Stopped && l.PerPack == s.PackSize(0) {
			lots = append(lots, medicationdispense.Lot{Batch: l.Batch, Expires: l.Expires, Packs: l.Packs})
		}
	}
	return lots, s.Tracked, nil
}

// BatchNumber normalises a typed batch number.
func BatchNumber(typed string) string { return strings.ToUpper(strings.TrimSpace(normal.Text(typed))) }

// Outlasts reports whether the lot is good until the end of a course that starts now.
func Outlasts(l medicationdispense.Lot, now time.Time, days int) bool {
	return l.Expires >= rx.DayOf(now.AddDate(0, 0, max(days, 1)-1))
}

// pickLots takes packs for a course, earliest expiry first, and says how many are missing.
func pickLots(now time.Time, lots []medicationdispense.Lot, packs, days int) (picked []medicationdispense.Lot, missing int) {
	for _, l := range lots {
		if l.Packs = min(l.Packs, packs); l.Packs > 0 && Outlasts(l, now, days) {
			picked, packs = append(picked, l), packs-l.Packs
		}
	}
	return picked, packs
}

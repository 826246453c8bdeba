// Package medicationdispense has the record of a hand-out (FHIR MedicationDispense). The prescription service writes it.
package medicationdispense

import (
	"reflect"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/internal/merge"
)

// KindHandout is the kind of Handout.
const KindHandout protocol.Kind = "hand-out"

// Handout is one dispensing of a prescription (FHIR MedicationDispense).
type Handout struct {
	Person       care.ID       `json:"person"`
	Prescription care.ID       `json:"prescription"`
	Code         string        `json:"code"` // empty: dispensed offline, before review
	Place        care.ID       `json:"place"`
	Site         protocol.Site `json:"site"`
	By           care.ID       `json:"by"`
	At           time.Time     `json:"at"`
	Lines        []Given       `json:"lines"`
	Fen          care.Fen      `json:"fen"`              // of what was given
	Paid         string        `json:"paid"`             // see payments: as who was there says
	Billed       bool          `json:"billed,omitzero"`  // its price is accounted for in the order
	Why          string        `json:"why,omitempty"`    // it was less than prescribed
	Back         time.Time     `json:"back,omitzero"`    // it was taken back
	BackBy       care.ID       `json:"backBy,omitempty"` //
	Wrong        string        `json:"wrong,omitempty"`  // what was wrong with it
	Rest         protocol.Rest `json:",unknown"`

	Verified string  `json:"verified,omitempty"` // why it was given despite an alert that arose after the review
	Drawn    []Draw  `json:"drawn,omitempty"`
	Shipment care.ID `json:"shipment,omitempty"`
	Bill     care.ID `json:"bill,omitempty"` // the visit whose order has its price, in place of the prescription's
	Split    []Split `json:"split,omitempty"`

	First   care.ID `json:"first,omitempty"`  // the hand-out whose remainder this is
	Days    int     `json:"days,omitzero"`    // the supply to which the policy limited it before review
	Forgone bool    `json:"forgone,omitzero"` // its remainder is not wanted
	Short   []int   `json:"short,omitempty"`  // the lines of which less went out because the stock did not suffice
}

// Quantity is how many packs a line gave, with a split pack as a fraction.
func (h *Handout) Quantity(line int) float64 {
	n := float64(h.Lines[line].Packs)
	for _, s := range h.Split {
		if s.Line == line && s.PerPack > 0 {
			n += float64(s.Pieces)/float64(s.PerPack) - 1
		}
	}
	return n
}

func (h *Handout) BelongsTo(care.ID) care.Owner {
	return care.Owner{Place: h.Place, Site: h.Site, Author: h.By}
}

// HandoutKind declares hand-outs.
var (
	HandoutKind = care.Declare[Handout](KindHandout, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Subject: "person", Edits: care.EditedWhole, Merge: mergeMovedHandouts, Decider: care.Pharmacist})
	HandoutsByPerson   = HandoutKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
	AllHandouts        = HandoutKind.Index(protocol.Index{Name: "all", Time: "at"})
	HandoutsByBy       = HandoutKind.Index(protocol.Index{Name: "by", Fields: []string{"by"}, Time: "at"})
	HandoutsByMedicine = HandoutKind.Index(protocol.Index{Name: "medicine", Fields: []string{"place", "lines[].medicine"}, Time: "at"})
)

// mergeMovedHandouts keeps the earlier mark of a hand-out that two sites moved with its visit. A pharmacist decides any
// other difference.
var mergeMovedHandouts = merge.Decoded(func(x, y *Handout) (*Handout, bool) {
	if y.Back.Before(x.Back) {
		x, y = y, x
	}
	y.Back, y.BackBy = x.Back, x.BackBy
	return x, x.Wrong == MovedWhy && reflect.DeepEqual(x, y)
})

// Draw is what a hand-out took from stock.
type Draw struct {
	Medicine care.ID `json:"medicine"`
	Lot
}

// Given is one line of a Handout.
type Given struct {
	Medicine care.ID `json:"medicine"`
	Batch    string  `json:"batch,omitempty"` // 批号
	Packs    int     `json:"packs"`           // a split pack counts as one
}

// Split says that only some pieces were given of a line's last pack.
type Split struct {
	Line    int `json:"line"`
	Pieces  int `json:"pieces"`
	PerPack int `json:"perPack"`
}

// MovedWhy marks a hand-out that was moved to the right patient with its visit.
const MovedWhy = "写错了人，已转给正确的居民"

// Lot is a number of packs of one batch.
type Lot struct {
	Batch   string `json:"batch"`
	Expires string `json:"expires"` // yyyy-mm-dd, the last day of use
	Packs   int    `json:"packs"`
}

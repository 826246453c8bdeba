package rx

import (
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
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
}

// Split says that only some pieces were given of a line's last pack.
type Split struct {
	Line    int `json:"line"`
	Pieces  int `json:"pieces"`
	PerPack int `json:"perPack"`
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

// Given is one line of a Handout.
type Given struct {
	Medicine care.ID `json:"medicine"`
	Batch    string  `json:"batch,omitempty"` // 批号
	Packs    int     `json:"packs"`           // a split pack counts as one
}

// CounterRoles may hand medicine out.
var CounterRoles = []care.Role{care.Doctor, care.Pharmacist}

// TakingID names a hand-out's line, on the medication list and in its sale.
func TakingID(handout care.ID, line int) care.ID { return handout + "." + care.ID(strconv.Itoa(line)) }

// HandoutRef names a Handout.
func HandoutRef(id care.ID) protocol.Ref { return protocol.Ref{Kind: KindHandout, ID: id} }

// KindOffline is the kind of OfflineIssue. ID: the prescription's.
const KindOffline protocol.Kind = "drug-offline"

// OfflineIssue marks a prescription as dispensed before review. Only the prescribing station, or the move of a
// visit, writes it. A review
// grants the Right to that same station, which then neither uses it nor passes it on: so it is dispensed once even if
// the county reviewed it without knowing.
type OfflineIssue struct {
	Handout  care.ID       `json:"handout"`
	Revision string        `json:"revision"` // that was dispensed
	Back     time.Time     `json:"back,omitzero"`
	Moved    bool          `json:"moved,omitzero"` // the hand-out came with a moved visit, so it precedes the signature too
	Rest     protocol.Rest `json:",unknown"`
}

// OfflineRef names a prescription's OfflineIssue.
func OfflineRef(id care.ID) protocol.Ref { return protocol.Ref{Kind: KindOffline, ID: id} }

// IssuedOffline reports whether a hand-out before review was made, and not taken back.
func IssuedOffline(o *OfflineIssue) bool { return o.Handout != "" && o.Back.IsZero() }

// Unreviewed reports whether it was dispensed offline and no pharmacist has decided yet.
func Unreviewed(c *Case) bool {
	return IssuedOffline(&c.Offline) && c.Review.State != Good && c.Review.State != Returned && !DispensedUnsigned(c)
}

// DispensedUnsigned reports whether a moved visit's prescription waits for its author, although the patient has the medicine.
func DispensedUnsigned(c *Case) bool {
	return c.Offline.Moved && IssuedOffline(&c.Offline) && c.Review.State == ""
}

// ActReturnSale is the action that returns goods and fees.
const ActReturnSale protocol.ActionName = "prescription.return-sale"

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

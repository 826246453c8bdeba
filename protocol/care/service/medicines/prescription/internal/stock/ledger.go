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
)

// KindMovement is the kind of the stock ledger's records. They name no patient and are never revised.
const KindMovement protocol.Kind = "drug-movement"

// MovementType says why stock moved.
type MovementType string

// The types of movement. Codes, stops and resumptions move nothing.
const (
	MovedIn       MovementType = "receipt"
	MovedOut      MovementType = "hand-out"
	MovedBack     MovementType = "return"
	MovedCount    MovementType = "count"
	MovedWriteOff MovementType = "write-off" // a count of zero
	MovedReversal MovementType = "reversal"  // of a receipt
	MovedCodes    MovementType = "codes"     // of packs that were in stock
	MovedStop     MovementType = "stop"
	MovedResume   MovementType = "resume"

	movedTransferOut  MovementType = "transfer-out"
	movedTransferIn   MovementType = "transfer-in"
	movedTransferBack MovementType = "transfer-back"
)

// Movement is one posting to a place's stock ledger. Its Receipt or Trace, if any, has the same ID.
type Movement struct {
	Place     care.ID        `json:"place"`
	Type      MovementType   `json:"type"`
	Lines     []MovementLine `json:"lines"`
	Medicines []care.ID      `json:"medicines"` // of the lines, for the index
	Why       string         `json:"why,omitempty"`
	By        care.ID        `json:"by"`
	At        time.Time      `json:"at"`
	Rest      protocol.Rest  `json:",unknown"`

	// CountySeen is, for a count, the county's part of the batch's balance as the counting site knew it, in the smallest
	// unit. Nil: unknown.
	CountySeen *int `json:"countySeen,omitzero"`

	Transfer care.ID `json:"transfer,omitempty"`
	Origin   care.ID `json:"origin,omitempty"` // of a stop or resumption: the place whose stop it follows

	// Lapsed is what this posting took out of its site's balances, a year after expiry. A report needs it to work back.
	Lapsed []MovementLine `json:"lapsed,omitempty"`

	receipt *Receipt
	trace   Trace
}

var (
	MovementKind = care.Declare[Movement](KindMovement, protocol.ClassInternal, protocol.RetainClinical,
		care.Kind{Edits: care.EditedWhole, Decider: care.Pharmacist})
	MovementsByMedicine = MovementKind.Index(protocol.Index{Name: "medicine", Fields: []string{"place", "medicines[]"}, Time: "at"})
	MovementsByPlace    = MovementKind.Index(protocol.Index{Name: "place", Fields: []string{"place"}, Time: "at"})
)

// MovementLine is the change of one batch.
type MovementLine struct {
	Medicine care.ID  `json:"medicine"`
	Batch    string   `json:"batch"`
	Expires  string   `json:"expires"`
	Quantity int      `json:"quantity"` // in the smallest unit; negative if it left
	Sealed   int      `json:"sealed"`   // the change in unopened packs
	PerPack  int      `json:"perPack"`
	Strength string   `json:"strength,omitempty"`
	Price    care.Fen `json:"price,omitzero"` // of a pack in the catalogue
}

// line describes a change of the medicine's stock. perPack is for a batch that is not on the shelf.
func (s *shelf) line(change billing.SoldLot, perPack int) MovementLine {
	if i := s.find(change.Batch, change.Expires); i >= 0 {
		perPack = s.Lots[i].PerPack
	}
	perPack = s.PackSize(perPack)
	return MovementLine{
		Medicine: s.id,
		Batch:    change.Batch,
		Expires:  change.Expires,
		Quantity: change.Packs*perPack + change.Pieces,
		Sealed:   change.Packs,
		PerPack:  perPack,
		Strength: s.medicine.Strength,
		Price:    s.medicine.Fen,
	}
}

// heldLines is one site's balance by batch.
func (s *shelf) heldLines(book *Stock) (out []MovementLine) {
	for _, l := range book.held() {
		perPack := s.PackSize(cmp.Or(book.noteOn(l.Batch, l.Expires).PerPack, book.PerPack))
		out = append(out, MovementLine{
			Medicine: s.id,
			Batch:    l.Batch,
			Expires:  l.Expires,
			Quantity: l.Packs*perPack + l.Pieces,
			Sealed:   l.Packs,
			PerPack:  perPack,
		})
	}
	return out
}

// post is the only writer of stock: it stores a movement and the balances that follow from it.
func (p Pharmacy) post(d *care.Deed, id care.ID, m *Movement) error {
	p, err := p.current(d)
	if err != nil {
		return err
	}
	if err := p.needHandedOver(d); err != nil {
		return err
	}
	m.Place, m.By, m.At, m.Why = p.ID, d.Actor.ID, d.Now(), strings.TrimSpace(m.Why)
	for _, l := range m.Lines {
		if !slices.Contains(m.Medicines, l.Medicine) {
			m.Medicines = append(m.Medicines, l.Medicine)
		}
	}
	if m.Medicines == nil {
		return nil
	}
	for _, medicine := range m.Medicines {
		if err := p.rebalance(d, medicine, m); err != nil {
			return err
		}
	}
	if err := put(d, p, MovementKind, id, m); err != nil {
		return err
	}
	switch {
	case m.receipt != nil:
		return put(d, p, ReceiptKind, id, m.receipt)
	case m.trace.Codes != nil:
		m.trace.Place, m.trace.At = p.ID, m.At
		return put(d, p, TraceKind, id, &m.trace)
	}
	return nil
}

// rebalance applies a movement to this site's balance of one medicine.
func (p Pharmacy) rebalance(d *care.Deed, medicine care.ID, m *Movement) error {
	before, err := p.Shelf(d, medicine)
	if err != nil {
		return err
	}
	s := before.books[d.Site()]
	for _, l := range before.heldLines(&s) {
		if l.Expires < oldestExpiry(m.At) {
			m.Lapsed = append(m.Lapsed, l)
		}
	}
	s.Earlier = s.lastUnposted()
	s.Medicine, s.Why, s.At, s.Posted = medicine, m.Why, m.At, m.At
	if m.Origin == "" || before.Tracked { // a stop from elsewhere does not begin stock control
		s.Place, s.PerPack = p.ID, before.PackSize(s.PerPack)
	}
	for _, l := range m.Lines {
		if l.Medicine != medicine {
			continue
		}
		s.Lots = addLots(m.At, s.Lots, medicationdispense.Lot{Batch: l.Batch, Expires: l.Expires, Packs: l.Sealed})
		s.Loose = addLoose(m.At, s.Loose, Loose{l.Batch, l.Expires, l.Quantity - l.Sealed*l.PerPack})
		s.note(m, &l, before)
	}
	return put(d, p, StockKind, StockRef(p.ID, medicine, d.Site()).ID, &s)
}

// note updates what is special about a batch. before is the shelf without the movement.
func (s *Stock) note(m *Movement, l *MovementLine, before *shelf) {
	n, held := s.noteOn(l.Batch, l.Expires), before.quantity(l.Batch, l.Expires)
	if m.Type == MovedCount || m.Type == MovedWriteOff {
		n.Counted = max(n.Counted, before.uncountedFork(l.Batch, l.Expires))
	}
	n.PerPack = 0
	if l.PerPack != s.PerPack && s.PerPack != 0 {
		n.PerPack = l.PerPack
	}
	if m.Type == MovedIn || m.Type == movedTransferIn {
		s.PackUnit, n.PackUnit = cmp.Or(s.PackUnit, before.medicine.PackUnit), ""
		if s.PackUnit != before.medicine.PackUnit {
			n.PackUnit = before.medicine.PackedIn()
		}
	}
	switch {
	case m.Type == MovedStop:
		n.Since = cmp.Or(n.Since, before.earliestStop(l.Batch).Since, m.At.UnixMilli())
		if m.Origin == "" || !n.stoppedHere() {
			n.Stopped, n.Origin = m.Why, m.Origin
		}
	case m.Type == MovedResume && m.Origin != "":
		n.Stopped, n.Since, n.Origin = "", 0, ""
		if held > 0 { // these came back after a write-off
			n.Stopped = n.WrittenOff
		}
	case m.Type == MovedResume:
		n.Stopped, n.Since, n.WrittenOff = "", 0, ""
	case m.Type == MovedWriteOff:
		n.WrittenOff = m.Why
	case (m.Type == MovedBack || m.Type == movedTransferBack) && held <= 0: // the reason for writing the batch off may apply to these too
		n.Stopped = cmp.Or(n.Stopped, n.WrittenOff)
	default:
		n.WrittenOff = ""
	}
	s.Notes = slices.DeleteFunc(s.Notes, func(o BatchNote) bool {
		return o.Batch == n.Batch && o.Expires == n.Expires || o.Expires < oldestExpiry(m.At)
	})
	if n != (BatchNote{Batch: n.Batch, Expires: n.Expires}) {
		s.Notes = append(s.Notes, n)
	}
}

// put keeps a record in the place's own scope, because a hand-out's Change also names the patient.
func put[T any](d *care.Deed, p Pharmacy, c care.Collection[T], id care.ID, record *T) error {
	draft := protocol.Draft{Ref: c.Ref(id), Scopes: []protocol.Scope{protocol.SiteScope(p.Site)}}
	_, err := care.Write(d, c, draft, record)
	return err
}

// movements reads a medicine's latest movements, newest first.
func (p Pharmacy) movements(r protocol.Reader, s *shelf, most int) ([]care.Found[Movement], error) {
	found, more, err := care.First(r, MovementKind, MovementsByMedicine.Where(string(p.ID), string(s.id)).NewestFirst(), most)
	if err != nil {
		return nil, err
	}
	var since time.Time
	if more {
		since = found[most-1].Value.At
	}
	for _, writer := range p.writers() {
		if book := s.books[writer]; book.lastUnposted().After(since) {
			unposted, err := s.unposted(r, StockRef(p.ID, s.id, writer))
			if err != nil {
				return nil, err
			}
			found = append(found, unposted...)
		}
	}
	sorting.SortStableFunc(found, func(a, b care.Found[Movement]) int { return b.Value.At.Compare(a.Value.At) })
	return found[:min(len(found), most)], nil
}

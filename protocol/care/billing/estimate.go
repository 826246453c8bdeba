package billing

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
)

// KindEstimate is the kind of an EstimateRequest. The payment service owns it.
const KindEstimate protocol.Kind = "insurance-estimate"

// CauseEstimated closes the Payment of an estimate that the insurer has answered.
const CauseEstimated = "estimated"

const (
	estimatePatience = 10 * time.Second // then the medicine goes out as awaiting insurance
	estimateValidity = 15 * time.Minute
)

// EstimateRequest holds the lines of a sale that has not been made, for the insurer's estimate. The answer comes in a
// Payment that is never paid. Only the selling site writes it. ID: the visit's, so only the latest request counts.
// For a sale on a prescription's own order, the order's ID stands in for the visit's, here and in ReadEstimate.
type EstimateRequest struct {
	Person       care.ID       `json:"person"`
	Place        care.ID       `json:"place"`
	Prescription care.ID       `json:"prescription,omitempty"` // whose protection the lines share
	Visit        care.ID       `json:"visit,omitempty"`        // set only for a prescription's own order
	Payment      care.ID       `json:"payment"`
	Sales        int           `json:"sales,omitzero"` // of the visit, before it
	Lines        []BillLine    `json:"lines"`
	Proposal     uint32        `json:"proposal,omitzero"` // a checksum of what the form proposed; zero: unknown
	Rest         protocol.Rest `json:",unknown"`
}

var EstimateKind = care.Declare[EstimateRequest](KindEstimate, protocol.ClassHealth, protocol.RetainClinical,
	care.Kind{Subject: "person", Decider: care.Finance})

// EstimateState is how far an Estimate has come.
type EstimateState string

// The states.
const (
	EstimateWaiting EstimateState = "waiting"
	EstimateSlow    EstimateState = "slow"
	EstimateReady   EstimateState = "ready"
	EstimateRefused EstimateState = "refused"
)

// Estimate is what this site knows of an EstimateRequest.
type Estimate struct {
	ID     care.ID
	State  EstimateState
	Lines  []BillLine
	Order  *Invoice      // as it would stand with Lines
	Detail string        // why it was refused
	Wait   time.Duration // until a waiting one is slow

	Total, Fund, Personal, Borne, Unmapped, OwnShare care.Fen

	Due      care.Fen // OwnShare, less what the order has received
	Proposal uint32   // as in EstimateRequest
}

// AskEstimateOf has the county ask the insurer about a sale on a visit's bill, before it is made. For a form that
// proposed the sale's lines, see EstimateRequest.Proposal.
func AskEstimateOf(d *care.Deed, s *Sale, proposal uint32) error {
	note, err := care.ReadOrNone(d, chart.VisitNoteKind, s.Visit)
	if err != nil {
		return err
	}
	found, err := CheckClaim(d, d.Roster(), ClaimDraft{Person: s.Person, Place: s.Place, Doctor: note.By, Code: note.Code})
	if err != nil {
		return err
	}
	if !found.Offered {
		return protocol.Refuse("method-off", "这种支付方式还没有开通，请换一种")
	}
	if len(found.Problems) > 0 {
		return &protocol.Refusal{Code: "claim-incomplete", Words: found.Problems[0]}
	}
	v, err := s.estimatedOrder(d)
	if err != nil {
		return err
	}
	if !v.Claimable() {
		return protocol.Refuse("not-claimable", "这笔费用已经在办医保结算，或者不能用医保结算")
	}
	bill, err := care.ReadOrNone(d, BillKind, s.estimateKey())
	if err != nil {
		return err
	}
	p := Payment{
		Number:     PaymentNumber(d, "P", d.NewID()),
		Order:      v.ID,
		Person:     s.Person,
		Method:     PayInsurance,
		Direct:     true,
		EstimateOf: s.estimateKey(),
		Fen:        v.Owed,
		State:      PaymentOpening,
		Active:     true,
		Site:       d.Site(),
		By:         d.Actor.ID,
		At:         d.Now(),
		Until:      d.Now().Add(estimateValidity),
	}
	q := EstimateRequest{Person: s.Person, Place: s.Place, Prescription: s.Prescription, Payment: p.Number, Sales: len(bill.Sales), Lines: s.Lines}
	q.Proposal = proposal
	if p.EstimateOf != s.Visit {
		q.Visit = s.Visit
	}
	if err := care.Put(d, EstimateKind, p.EstimateOf, &q); err != nil {
		return err
	}
	_, err = care.Write(d, PaymentKind, protocol.Draft{Ref: PaymentKind.Ref(p.Number), Subject: s.Person, Scopes: v.Scopes()}, &p)
	return err
}

func (s *Sale) estimateKey() care.ID {
	if s.Order == "" || s.OnBill() {
		return s.Visit
	}
	return s.Order
}

// estimatedOrder is the order as it would stand with the sale.
func (s *Sale) estimatedOrder(r protocol.Reader) (*Invoice, error) {
	if s.estimateKey() == s.Visit {
		return OpenOrder(r, s)
	}
	c := Charge{About: care.OrderSource(s.Order), Person: s.Person, Payee: s.Place, Visit: s.Visit, At: s.At, Delivered: true}
	c.AddSale(&NetSale{Sale: *s, Kept: s.Lines})
	return ReadInvoice(r, c)
}

// ReadEstimate gives a visit's estimate, or nil if there is none, it has expired, or the bill has changed since.
func ReadEstimate(r protocol.Reader, visit care.ID) (*Estimate, error) {
	q, err := care.ReadOrNone(r, EstimateKind, visit)
	if err != nil {
		return nil, err
	}
	if q.Payment == "" {
		return nil, nil
	}
	p, err := care.ReadOrNone(r, PaymentKind, q.Payment)
	if err != nil {
		return nil, err
	}
	bill, err := care.ReadOrNone(r, BillKind, visit)
	if err != nil {
		return nil, err
	}
	if len(bill.Sales) != q.Sales || care.Reached(r, p.Until) {
		return nil, nil
	}
	s := Sale{Person: q.Person, Visit: cmp.Or(q.Visit, visit), Order: p.Order, Place: q.Place, Site: p.Site, At: p.At, Lines: q.Lines}
	v, err := s.estimatedOrder(r)
	if err != nil {
		return nil, err
	}
	if v.ID != p.Order || v.Owed != p.Fen {
		return nil, nil
	}
	soldSince := slices.ContainsFunc(v.Payments, func(o Payment) bool { return !o.At.Before(p.At) })
	if q.Visit != "" && soldSince { // an own order has no bill that counts its sales
		return nil, nil
	}
	e := &Estimate{ID: p.Number, State: EstimateSlow, Lines: q.Lines, Order: v, Total: p.Fen, Proposal: q.Proposal}
	switch left := estimatePatience - r.Now().Sub(p.At); {
	case p.Cause == CauseEstimated:
		e.State, e.Fund, e.Personal, e.Borne, e.Unmapped = EstimateReady, p.Fund, p.Personal, p.Borne, p.Unmapped
		e.OwnShare, e.Due = p.OwnShare(), max(p.OwnShare()-v.Paid, 0)
	case p.Detail != "":
		e.State, e.Detail = EstimateRefused, p.Detail
	case p.Open() && left > 0 && left <= estimatePatience:
		e.State, e.Wait = EstimateWaiting, left
	}
	return e, nil
}

// Covers reports whether the estimate is of these quantities and prices, from whatever batches.
func (e *Estimate) Covers(lines []BillLine) bool {
	priced := func(lines []BillLine) (out []string) {
		for _, l := range lines {
			if l.Quantity+l.Pieces > 0 {
				out = append(out, fmt.Sprintln(l.Code, l.Quantity, l.Pieces, int64(l.Fen)))
			}
		}
		slices.Sort(out)
		return out
	}
	return slices.Equal(priced(e.Lines), priced(lines))
}

// Rows gives the insurer's division.
func (e *Estimate) Rows() []screen.SummaryRow {
	return (&Payment{Fen: e.Total, Fund: e.Fund, Personal: e.Personal, Borne: e.Borne, Unmapped: e.Unmapped}).Split()
}

func confirmedEstimate(r protocol.Reader, s *Sale, id care.ID) (*Estimate, error) {
	e, err := ReadEstimate(r, s.estimateKey())
	if err != nil {
		return nil, err
	}
	shown := e != nil && e.ID == id && e.State == EstimateReady
	if !shown || e.Order.ID != s.Order || !e.Covers(s.Lines) {
		return nil, protocol.Refuse("estimate-stale", "费用有变化或试算已过期，请重新试算")
	}
	return e, nil
}

package counter

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/go-json-experiment/json"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/service/medicines/prescription/internal/quote"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

// ViewRequote is the view that prices a checkout's form.
const ViewRequote protocol.ActionName = "prescription.quote"

// RequoteInput is a checkout's form as it stands.
type RequoteInput struct {
	Action protocol.ActionName `json:"action"` // of the checkout form
	Form   string              `json:"form"`   // its fields, URL-encoded, because blank entries of a list keep their place

	// Counted is the last requote's. With Recount, which follows a changed quantity, a listed fee is recounted if another
	// number of it is due now. Any other count stays as the cashier typed it.
	Counted string `json:"counted,omitempty"`
	Recount bool   `json:"recount,omitzero"`
}

// Requote is what a checkout page shows for its present entries. Amounts are in yuan. It is empty if the action would
// refuse the entries.
type Requote struct {
	Total     string   `json:"total"`
	Medicines string   `json:"medicines"`
	Fees      string   `json:"fees"`     // the total without the medicines
	Digest    string   `json:"digest"`   // for Displayed.Quote
	Outdated  bool     `json:"outdated"` // the estimate is of other lines
	Counts    []string `json:"counts"`   // of the form's rows, after recounting
	Counted   string   `json:"counted"`
	Packs     []int    `json:"packs"` // by medicine; of a herb, its grams

	Later      string `json:"later"` // what wholeOrder adds to Total
	Treatments string `json:"treatments"`
}

// requoteView prices a checkout form as its action would book it.
func requoteView(k *safety.Checker) care.View {
	v := care.View{Name: ViewRequote, Roles: checkoutRoles, Purpose: care.ForCare, Personal: true}
	return care.Show(v, func(l *care.Look, in RequoteInput) (care.File, error) {
		b, slip, err := draftOfForm(l, k, &in)
		if err != nil {
			return care.File{}, err
		}
		person := b.visit.Person
		if b.next != nil {
			person = b.next.choice.Person
		}
		l.Saw(person, 1)
		out, err := b.requote(pricingSession(l), slip, &in)
		if _, refused := protocol.AsRefusal(err); err != nil && !refused { // submitting words the refusal
			return care.File{}, err
		}
		data, err := json.Marshal(&out)
		return care.File{Name: "quote.json", Type: "application/json", Data: data}, err
	})
}

// draftOfForm reads a form, and makes the draft that its action would.
func draftOfForm(l *care.Look, k *safety.Checker, in *RequoteInput) (*draft, *Slip, error) {
	values, err := url.ParseQuery(in.Form)
	if err != nil {
		return nil, nil, notACheckout()
	}
	raw, err := care.FromForm[CheckoutInput](values)
	if err != nil {
		return nil, nil, err
	}
	var form CheckoutInput
	if err := protocol.Decode(raw, &form); err != nil {
		return nil, nil, fmt.Errorf("decode the checkout form: %w", err)
	}
	var b *draft
	switch atDesk := l.Actor.Role == care.Doctor && l.Site() != protocol.County; {
	case in.Action == ActHandOut && l.Actor.Role != care.Cashier:
		b, err = counterDraft(l, k, l.Actor, form.Code)
	case in.Action == ActCheckout:
		b, err = draftAmongOpen(l, k, form.Note, form.Prescription)
	case in.Action == ActHandOutOffline && atDesk:
		var c rx.Case
		if c, err = rx.Read(l, form.Prescription); err == nil {
			b, err = offlineDraft(l, k, l.Actor, &c)
		}
	default:
		err = notACheckout()
	}
	form.defaults = true
	return b, &form.Slip, err
}

// draftAmongOpen is the draft for one prescription, which also knows the visit's others.
func draftAmongOpen(l *care.Look, k *safety.Checker, note, prescription care.ID) (*draft, error) {
	all, err := visitDraft(pricingSession(l), k, l.Actor, note, "")
	if err != nil {
		return nil, err
	}
	isNext := all.next != nil && all.next.right.Prescription == prescription
	if prescription == "" || isNext {
		return all, nil
	}
	b, err := visitDraft(pricingSession(l), k, l.Actor, note, prescription)
	if err != nil {
		return nil, err
	}
	b.open = all.open
	return b, nil
}

func notACheckout() error { return protocol.Refuse("not-found", "没有找到这张处方") }

func (b *draft) requote(r protocol.Reader, slip *Slip, asked *RequoteInput) (out Requote, _ error) {
	if err := b.addEntered(r, slip); err != nil {
		return out, err
	}
	in := b.quoteInput()
	slip.zeroBlanks()
	c, err := b.choices(slip)
	if err != nil {
		return out, err
	}
	due := countedFees(in.Propose(c.Pieces))
	if asked.Recount {
		slip.recount(asked.Counted, due)
		if c.Rows, err = b.rows(slip); err != nil {
			return out, err
		}
	}
	q := in.Quote(c)
	out = Requote{Digest: q.Digest, Counts: slip.Count, Counted: due.Encode()}
	for i := range q.Medicines {
		out.Packs = append(out.Packs, q.Medicines[i].Quantity)
	}
	if key := b.estimateKey(); key != "" {
		e, err := billing.ReadEstimate(r, key)
		if err != nil {
			return Requote{}, err
		}
		out.Outdated = e == nil || !e.Covers(slices.Concat(q.Medicines, q.Others))
	}
	t := b.totals(in, c)
	out.Total, out.Medicines, out.Fees = t.due.Yuan(), t.medicines.Yuan(), t.fees.Yuan()
	out.Later, out.Treatments = max(t.whole.Due-t.due, 0).Yuan(), t.treatments.Yuan()
	return out, nil
}

// zeroBlanks prices a quantity that is being retyped as none.
func (in *Slip) zeroBlanks() {
	for i := range in.Packs {
		if strings.TrimSpace(in.Packs[i]) == "" {
			in.Packs[i] = "0"
		}
	}
	if strings.TrimSpace(in.Doses) == "" {
		in.Doses = "0"
	}
}

// recount sets the first row of each fee whose due count has changed. A fee that was removed has no row.
func (in *Slip) recount(counted string, due url.Values) {
	before, _ := url.ParseQuery(counted) // what cannot be read counts as changed
	for i, code := range in.Extra {
		first := slices.Index(in.Extra, code) == i
		if first && i < len(in.Count) && before.Get(code) != due.Get(code) {
			in.Count[i] = cmp.Or(due.Get(code), "0")
		}
	}
}

// countedFees gives the counts of rows by code.
func countedFees(rows []quote.Row) url.Values {
	out := url.Values{}
	for i := range rows {
		out.Set(rows[i].Price.Code, strconv.Itoa(rows[i].Count))
	}
	return out
}

package appointment

import (
	"cmp"
	"errors"
	"fmt"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// billable makes the visit fee payable in advance. An unpaid booking stays valid and is paid at the hospital.
var billable = billing.Billable{Kind: KindAppointment, Charge: charge, Recent: upcoming}

// maxReschedules bounds the walk along a chain of rescheduled appointments.
const maxReschedules = 200

// charge prices the last appointment of a chain under the name of the first, so a payment survives rescheduling.
func charge(r protocol.Reader, id care.ID) (billing.Charge, error) {
	first, err := chainEnd(r, id, feeFrom)
	if err != nil {
		return billing.Charge{}, err
	}
	last := first
	if first.Value.State == Rescheduled {
		last, err = chainEnd(r, first.Ref.ID, feeTo)
	}
	if err != nil {
		return billing.Charge{}, err
	}
	a := &last.Value
	c := billing.Charge{
		About:     first.Ref,
		Person:    a.Person,
		Payee:     a.Org,
		Title:     "挂号费",
		Path:      "/appointment/mine/" + string(last.Ref.ID),
		Errand:    care.ErrandBooking,
		At:        a.Start,
		Until:     care.StartOfDay(a.Start).AddDate(0, 0, 1),
		Cancelled: !a.Holding(),
		Closed:    a.State == NoShow,
		Delivered: a.State == Seen,
	}
	if last.Conflicted() { // seen at one site and cancelled at another, perhaps: no money moves until that is settled
		c.Cancelled, c.Closed = false, true
	}
	if a.Fee != nil {
		c.Items = []billing.ChargeItem{{Code: "registration", Name: c.Title, Quantity: 1, Fen: *a.Fee}}
	}
	return c, nil
}

// chainStep gives an appointment's neighbour in its chain, or "" at the end.
type chainStep func(r protocol.Reader, id care.ID, a *Appointment) (care.ID, error)

// feeFrom is the appointment whose fee this one took over.
func feeFrom(r protocol.Reader, id care.ID, a *Appointment) (care.ID, error) {
	if a.Previous == "" {
		return "", nil
	}
	first, err := firstSuccessor(r, a.Person, a.Previous)
	if err != nil {
		return "", err
	}
	if first != "" && first != id {
		return "", nil
	}
	return a.Previous, nil
}

// feeTo is the appointment that took over this one's fee.
func feeTo(r protocol.Reader, id care.ID, a *Appointment) (care.ID, error) {
	if a.State != Rescheduled {
		return "", nil
	}
	first, err := firstSuccessor(r, a.Person, id)
	return cmp.Or(first, a.Next), err
}

// firstSuccessor is the earliest replacement of an appointment. Two disconnected sites can each make one, and the later
// has a fee of its own. Next cannot decide this, since resolving the conflict may change it after both are paid.
func firstSuccessor(r protocol.Reader, person, id care.ID) (first care.ID, err error) {
	q := AppointmentsByPerson.For(person)
	found, err := care.All(r, AppointmentKind, q)
	var at time.Time
	for i := range found {
		f := &found[i]
		earlier := first == "" || cmp.Or(f.Value.At.Compare(at), cmp.Compare(f.Ref.ID, first)) < 0
		if f.Value.Previous == id && earlier {
			first, at = f.Ref.ID, f.Value.At
		}
	}
	return first, err
}

func chainEnd(r protocol.Reader, id care.ID, step chainStep) (f care.Found[Appointment], err error) {
	for n := 0; id != "" && n < maxReschedules; n++ {
		if f.Value, f.Record, err = care.Read(r, AppointmentKind, id); err != nil {
			return f, err
		}
		if id, err = step(r, id, &f.Value); err != nil {
			return f, err
		}
	}
	return f, nil
}

func upcoming(r protocol.Reader, person care.ID) (ids []care.ID, err error) {
	found, err := care.All(r, AppointmentKind, AppointmentsByPerson.For(person).Since(care.StartOfDay(r.Now())))
	for i := range found {
		ids = append(ids, found[i].Ref.ID)
	}
	return ids, err
}

// carriedPayment is what a notice adds to the fee of a moved booking. It is part of the SMS template's parameter.
func carriedPayment(r protocol.Reader, id care.ID) (string, error) {
	c, err := charge(r, id)
	if errors.Is(err, protocol.ErrNotFound) {
		return "", nil // part of the chain has not reached this station
	}
	if err != nil {
		return "", err
	}
	v, err := billing.ReadInvoice(r, c)
	switch {
	case err != nil:
		return "", err
	case v.Paid == 0:
		return "", nil
	case v.Due > 0:
		return fmt.Sprintf("（还差 %s 元）", v.Due.Yuan()), nil
	}
	return "（已缴）", nil
}

// paymentWords is what a slip says of the money.
func paymentWords(r protocol.Reader, id care.ID) (string, error) {
	c, err := charge(r, id)
	if errors.Is(err, protocol.ErrNotFound) {
		return "", nil // part of the chain has not reached this station
	}
	if err != nil {
		return "", err
	}
	v, err := billing.ReadInvoice(r, c)
	if err != nil {
		return "", err
	}
	return v.SlipWords(), nil
}

func payPrompt(l *care.Look, id care.ID) (*billing.PayPrompt, error) {
	c, err := charge(l, id)
	if errors.Is(err, protocol.ErrNotFound) {
		return nil, nil // part of the chain has not reached this station
	}
	if err != nil {
		return nil, err
	}
	prompt, err := billing.PayPromptFor(l, c)
	if prompt != nil && prompt.State == billing.OrderUnpaid {
		prompt.Note = "现在不交也可以，看病当天到窗口交"
	}
	return prompt, err
}

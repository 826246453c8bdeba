package payment

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// Why a payment through the national insurance interface was closed, beside the other causes.
const (
	CauseEstimateChanged = "estimate-changed"
	causeSelfPay         = "self-pay"
)

// What an Instruction says about such a payment.
const (
	instructConfirm = billing.ClaimConfirmed
	instructSelfPay = billing.ClaimSelfPay
)

func needNational(r protocol.Reader) error {
	s, err := care.ReadOrNone(r, SettingsKind, SettingsRef.ID)
	if err == nil && !s.National {
		err = protocol.Refuse("method-off", "这种支付方式还没有开通，请换一种")
	}
	return err
}

// needConnector refuses a payment that no configured connector would take.
func needConnector(r protocol.Reader, p *billing.Payment) error {
	if p.Direct {
		return needNational(r)
	}
	return needMethod(r, p.Method)
}

// MaySend is MayUse for a payment, which may go through the national insurance interface.
func MaySend(r protocol.Reader, p *billing.Payment) error {
	if !p.Direct {
		return MayUse(r, p.Method)
	}
	if err := needNational(r); err != nil {
		return err
	}
	withdrawn, err := consentWithdrawn(r, p)
	if err != nil {
		return err
	}
	if withdrawn {
		return protocol.Refuse("no-consent", withdrawnWords)
	}
	return care.MayGive(r, Insurer)
}

// goesDirect reports whether insurance chosen now uses the national interface. A phone uses the bridge.
func goesDirect(r protocol.Reader, who care.Actor, v *billing.Invoice) (bool, error) {
	s, err := care.ReadOrNone(r, SettingsKind, SettingsRef.ID)
	return s.National && v.Claimable() && who.Terminal != care.PhoneTerminal, err
}

// Confirmation is the input of payment.confirm-insurance and payment.self-pay.
type Confirmation struct {
	Order   care.ID `json:"order"`
	Payment care.ID `json:"payment"` // its estimate never changes, so this is what the payer saw
}

func (b Books) confirmInsurance(d *care.Deed, in Confirmation) error {
	v, err := b.invoiceFor(d, d.Actor, in.Order)
	if err != nil {
		return err
	}
	p := current(v, d.Now())
	if p == nil || p.Number != in.Payment || !p.Direct || p.State != billing.PaymentPending {
		return protocol.Refuse("estimate-gone", "这次医保试算已经不能确认了，请看最新的结果").Offer(billing.OrderPath(v.ID))
	}
	return instruct(d, p.Number, v.Person, instructConfirm)
}

// Deferral is the input of payment.await-insurance.
type Deferral struct {
	Order      care.ID  `json:"order"`
	Shown      care.Fen `json:"shown"` // the whole bill
	Authorised bool     `json:"authorised,omitzero"`
	Deposit    string   `json:"deposit,omitempty"` // yuan, in cash
}

// awaitInsurance needs no uplink. The county settles the order when it hears of it.
func (b Books) awaitInsurance(d *care.Deed, in Deferral) error {
	v, err := b.invoiceFor(d, d.Actor, in.Order)
	if err != nil {
		return err
	}
	if err := needNational(d); err != nil {
		return err
	}
	deposit, ok := care.ParseYuan(in.Deposit)
	switch {
	case !v.Claimable() || v.AwaitsInsurance():
		return protocol.Refuse("not-claimable", "这笔费用已经在办医保结算，或者不能用医保结算")
	case v.Owed != in.Shown:
		return protocol.Refuse("amount-changed", "应缴金额现在是 %s 元，请核对后再付", v.Owed.Yuan())
	case len(v.Payments) >= maxAttempts:
		return protocol.Refuse("too-many-attempts", "这笔费用试的次数太多了，请到卫生站交现金")
	case !in.Authorised:
		return protocol.Refuse("not-authorised", "请先征得居民或其监护人同意，再勾选授权").OnField("authorised")
	case !ok && strings.TrimSpace(in.Deposit) != "":
		return badAmount("deposit")
	case deposit > v.Due:
		return protocol.Refuse("deposit-too-high", "押金不能超过未缴的 %s 元", v.Due.Yuan()).OnField("deposit")
	}
	return atCounter(d, v, func() error {
		if err := authorise(d, v, billing.PaymentNumber(d, "P", d.NewID()), d.Site()); err != nil {
			return err
		}
		if deposit == 0 {
			return nil
		}
		return v.TakeCash(d, deposit)
	})
}

// authorise records that the order may be settled without asking again. The payment says who heard it, and when.
func authorise(d *care.Deed, v *billing.Invoice, number care.ID, site protocol.Site) error {
	p := billing.Payment{
		Number: number, Order: v.ID, Person: v.Person, Method: billing.PayInsurance, Direct: true, Standing: true,
		Fen: v.Owed, State: billing.PaymentRequested, Site: site, By: d.Actor.ID, At: d.Now(),
	}
	v.Payments = append(v.Payments, p)
	return putPayment(d, &p, v.Scopes()...)
}

// authoriseSale takes the authorisation that a counter recorded with a sale. Without one it only asks for an estimate,
// which the resident confirms on the order's page.
func authoriseSale(d *care.Deed, id care.ID, s *billing.Sale, v *billing.Invoice) error {
	authorised := s.Paid == billing.SoldInsurance && s.Authorised
	wantsEstimate := s.Paid == billing.SoldInsurance && s.OnBill() && !v.AwaitsInsurance()
	if s.Of != "" || !authorised && !wantsEstimate {
		return nil
	}
	settings, err := care.ReadOrNone(d, SettingsKind, SettingsRef.ID)
	if err != nil || !settings.National || !v.Claimable() {
		return err // the order stays payable, and is listed with the counter's debts
	}
	number := billing.PaymentNumber(d, "P", "insurance."+id)
	if authorised {
		return authorise(d, v, number, d.Site())
	}
	p := billing.Payment{
		Number: number, Order: v.ID, Person: v.Person, Method: billing.PayInsurance, Direct: true,
		Fen: v.Owed, State: billing.PaymentRequested, Site: d.Site(), By: d.Actor.ID,
		At: d.Now(), Until: d.Now().Add(attemptValidity),
	}
	v.Payments = append(v.Payments, p)
	return putPayment(d, &p, v.Scopes()...)
}

// selfPay withdraws an authorisation, or accepts the platform's refusal.
func (b Books) selfPay(d *care.Deed, in Confirmation) error {
	v, err := b.invoiceFor(d, d.Actor, in.Order)
	if err != nil {
		return err
	}
	last := v.LastClaim()
	if last == nil || last.Number != in.Payment || last.State == billing.PaymentPaid {
		return protocol.Refuse("claim-changed", "医保结算有了新的结果，请重新核对").Offer(billing.OrderPath(v.ID))
	}
	return instruct(d, last.Number, v.Person, instructSelfPay)
}

func instructed(r protocol.Reader, p *billing.Payment, what string) (bool, error) {
	given, err := care.ReadOrNone(r, billing.PayInstructionKind, p.Number)
	return given.Code == what, err
}

// applyToClaim acts on an Instruction about a payment through the national interface.
func (b Books) applyToClaim(d *care.Deed, p *billing.Payment) error {
	confirmed, err := instructed(d, p, instructConfirm)
	if err != nil {
		return err
	}
	if confirmed && p.State == billing.PaymentPending && !p.Confirmed {
		p.Confirmed = true
		return putPayment(d, p)
	}
	return b.settleOrder(d, ByOrder{p.Order})
}

// reviewClaims keeps one authorised payment open for the order's present total while it awaits insurance.
func reviewClaims(d *care.Deed, v *billing.Invoice) error {
	if v.Visit == "" {
		return nil // the bill has not arrived yet, or is for no visit
	}
	last := v.LastClaim()
	for i := range v.Payments {
		p := &v.Payments[i]
		if !p.Standing || !p.Open() {
			continue
		}
		cause, err := claimEnded(d, v, p, p == last)
		switch {
		case err != nil:
			return err
		case cause == "" && p.State != billing.PaymentRequested:
			continue
		case cause == "":
			p.State = billing.PaymentOpening
		case p.State == billing.PaymentRequested:
			p.State, p.Cause = billing.PaymentClosed, cause
		default:
			p.State, p.Cause = billing.PaymentClosing, cause
		}
		if err := putPayment(d, p, v.Scopes()...); err != nil {
			return err
		}
	}
	if !v.AwaitsInsurance() || last.Open() {
		return nil
	}
	if withdrawn, err := instructed(d, last, instructSelfPay); err != nil {
		return err
	} else if withdrawn && last.State != billing.PaymentPaid {
		last.Cause = causeSelfPay
		return putPayment(d, last, v.Scopes()...)
	}
	if err := authorise(d, v, billing.PaymentNumber(d, "P", last.Number+".again"), last.Site); err != nil {
		return err
	}
	return reviewClaims(d, v) // admits it
}

// claimEnded gives the cause for closing an authorised payment, or "".
func claimEnded(d *care.Deed, v *billing.Invoice, p *billing.Payment, isLast bool) (string, error) {
	if withdrawn, err := instructed(d, p, instructSelfPay); withdrawn || err != nil {
		return causeSelfPay, err
	}
	withdrawn, err := consentWithdrawn(d, p)
	if err != nil {
		return "", err
	}
	if withdrawn && isLast { // a superseded one would be authorised again
		return CauseUnavailable, nil
	}
	if !isLast || !v.Claimable() || p.Fen != v.Owed {
		return causeSuperseded, nil
	}
	err = MaySend(d, p)
	if _, unavailable := protocol.AsRefusal(err); unavailable {
		return CauseUnavailable, nil
	}
	return "", err
}

// followUpClaims keeps a task open at the counter while an authorised settlement has left something to do.
func followUpClaims(d *care.Deed, v *billing.Invoice) error {
	last := v.LastClaim()
	if last == nil {
		return nil
	}
	reviews, err := openReviews(d, v)
	if err != nil {
		return err
	}
	for i := range v.Payments {
		p := &v.Payments[i]
		if !p.Standing {
			continue
		}
		refused, err := claimRefused(d, v, p)
		if err != nil {
			return err
		}
		task := claimTask(v, p)
		switch id := claimTaskPrefix + p.Number; {
		case p == last && refused:
			task.Words = "有一笔费用医保没有结算成功，请查看原因，重新提交或改为自费"
			err = task.Open(d, id, v.Scopes()...)
		case p == last && v.Insured && v.Payable() && len(reviews) > 0: // the review may lower the share
		case p == last && v.Insured && v.Payable():
			task.Words, task.Fen = "有一笔费用医保已经结算，请向居民补收自付部分", v.Due
			err = openWithAmount(d, id, task, v)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// claimTask is addressed to the counter that asked for a payment.
func claimTask(v *billing.Invoice, p *billing.Payment) care.Task {
	task := care.Task{
		Reason: "insurance", For: care.Doctor, Site: p.Site, Person: v.Person,
		About: billing.OrderKind.Ref(v.ID), Path: billing.OrderPath(v.ID),
	}
	if p.Site == protocol.County {
		task.For = care.Finance
	}
	return task
}

// openWithAmount opens a task, or brings its amount in line after a part payment.
func openWithAmount(d *care.Deed, id care.ID, task care.Task, v *billing.Invoice) error {
	old, err := care.ReadOrNone(d, care.TaskKind, id)
	if err != nil {
		return err
	}
	if old.State != "open" || old.Fen == task.Fen {
		return task.Open(d, id, v.Scopes()...)
	}
	old.Fen = task.Fen
	return put(d, care.TaskKind, id, v.Person, &old, v.Scopes()...)
}

// claimRefused reports an authorised payment that failed, and about which nobody has decided yet.
func claimRefused(r protocol.Reader, v *billing.Invoice, p *billing.Payment) (bool, error) {
	paidSince := slices.ContainsFunc(v.Payments, func(q billing.Payment) bool { return q.State == billing.PaymentPaid && q.At.After(p.At) })
	if !p.Standing || p.Cause != CauseDeclined && p.Cause != CauseUnavailable || !v.Claimable() || paidSince && v.Due == 0 {
		return false, nil
	}
	accepted, err := instructed(r, p, instructSelfPay)
	return !accepted, err
}

package payment

import (
	"cmp"
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/screen"
)

// Insurance is what an order's page says about the national insurance interface.
type Insurance struct {
	Estimate screen.Summary
	SelfPaid []SelfPaidLine
	Refusal  string // for staff
	Remarks  []billing.ClaimRemark
	Buttons  []screen.Button
	Deferral *DeferralForm

	Correction *CoverForm
	Protected  bool // a claim, which is still to be made, would carry a specially protected diagnosis

	underWay   bool // no other payment is offered
	atTerminal bool // sold for the insurer in a county without a direct link
	incomplete bool // a resident is not offered the national interface; staff are, since its refusal says what to correct
}

// SelfPaidLine has no national code. Its name is empty for a viewer who may not read what was prescribed.
type SelfPaidLine struct {
	Name string
	Fen  care.Fen
}

// DeferralForm is that of payment.await-insurance.
type DeferralForm struct {
	Shown         care.Fen
	Authorisation screen.Choices
	Deposit       screen.Field
	Paid          bool // in full, so this is a late claim, online or not
}

func (p *OrderPage) addInsurance(l *care.Look, v *billing.Invoice) error {
	settings, err := care.ReadOrNone(l, SettingsKind, SettingsRef.ID)
	if err != nil || !v.Claimable() {
		return err
	}
	if v.Due > 0 && (settings.National || slices.Contains(settings.Methods, billing.PayInsurance)) {
		if p.Insurance.Protected, err = claimsProtected(l, v); err != nil {
			return err
		}
	}
	if !settings.National {
		if step := v.Step(); p.Cashier && step.State == billing.MoneyUnconfirmed {
			const advice = "医保还没有结算。在医保终端上结算后，请在下面填写结算单号和自付金额；不用医保的，直接收款。"
			p.Status = screen.Notice{Kind: screen.Warn, Title: step.Words, Text: cmp.Or(p.Status.Text, advice)}
			p.Insurance.atTerminal = true
		}
		return nil
	}
	attempt, last := current(v, l.Now()), v.LastClaim()
	if last != nil && last.Standing {
		if err := p.showAuthorised(l, v, last); err != nil {
			return err
		}
	}
	switch {
	case last != nil && last.State == billing.PaymentPaid && v.AwaitsInsurance():
		p.showAwaiting(v)
	case attempt != nil && attempt.Direct && p.page == 0:
		if err := p.showEstimate(l, attempt); err != nil {
			return err
		}
	case len(v.Payments) > 0 && p.Cashier:
		if p.Insurance.Refusal, err = claimRefusal(l, v); err != nil {
			return err
		}
	case l.Actor.Role == care.Resident && !v.AwaitsInsurance():
		if p.Insurance.incomplete, err = claimIncomplete(l, v); err != nil {
			return err
		}
		p.adviseResident(v, slices.Contains(settings.Methods, billing.PayInsurance))
	}
	refundDue := v.Step().State == billing.MoneyRefund
	mayDefer := l.Actor.Role == care.Doctor || l.Actor.Role == care.Cashier
	if mayDefer && !v.AwaitsInsurance() && !refundDue {
		p.Insurance.Deferral = deferralForm(v)
	}
	if v.Due > 0 || p.Insurance.underWay {
		p.Insurance.SelfPaid, err = selfPaidLines(l, v)
	}
	return err
}

// adviseResident says what to do about a claim that was refused, or that cannot be made.
func (p *OrderPage) adviseResident(v *billing.Invoice, bridge bool) {
	last := newestClaim(v)
	refused := last != nil && !last.Standing && last.Cause == CauseDeclined
	switch {
	case !v.Payable():
	case refused && bridge:
		p.Status.Text = "医保没有结算成功，请改用医保码再办一次。还不行，先不要自己付，找村医查原因。"
	case refused, p.Insurance.incomplete && !bridge:
		p.Status.Text = "这笔费用现在用不了医保。想用医保，先不要自己付，找村医查原因。"
	}
}

func (p *OrderPage) showAwaiting(v *billing.Invoice) {
	p.Insurance.underWay = true
	p.Status = screen.Notice{
		Kind: screen.Calm, Title: "待医保结算",
		Text: "医保还没有结算，能报多少要等医保答复。网络通了会自动结算，已交的钱多退少补。",
	}
	if step := v.Step(); step.State == billing.MoneyResettling {
		p.Status.Title = step.Words
	}
}

func (p *OrderPage) showAuthorised(l *care.Look, v *billing.Invoice, last *billing.Payment) error {
	withdrawn, err := instructed(l, last, instructSelfPay)
	if err != nil || withdrawn {
		return err
	}
	stopped, err := consentWithdrawn(l, last)
	if err != nil {
		return err
	}
	refused, err := claimRefused(l, v, last)
	switch {
	case err != nil:
		return err
	case stopped && (refused || last.Open()):
		p.Status = screen.Notice{Kind: screen.Warn, Title: "医保没有结算成功", Text: withdrawnWords}
	case refused:
		p.Status = screen.Notice{Kind: screen.Warn, Title: "医保没有结算成功", Text: "请接诊医生查明原因后重新提交，或者改为自费。"}
	case v.AwaitsInsurance():
		p.showAwaiting(v)
	default:
		return nil
	}
	p.Insurance.Buttons = []screen.Button{p.claimButton("不用医保，改为自费", "payment.self-pay", last)}
	return nil
}

func (p *OrderPage) claimButton(label, action string, payment *billing.Payment) screen.Button {
	fields := hidden("order", string(p.ID), "payment", string(payment.Number), "next", p.Href)
	return screen.Button{Label: label, Action: "/do/" + action, Fields: fields}
}

func (p *OrderPage) showEstimate(r protocol.Reader, attempt *billing.Payment) error {
	confirmed, err := instructed(r, attempt, instructConfirm)
	other := screen.Button{Label: "换一种支付方式", Href: p.Href + "?page=1"}
	p.Insurance.underWay = true
	p.Insurance.Buttons = []screen.Button{{Label: "查看支付结果", Icon: "refresh-cw", Href: p.Href}, other}
	switch {
	case confirmed:
		p.Status = screen.Notice{Kind: screen.Calm, Title: "正在办理医保结算", Text: "正在确认支付结果，请不要重复付款。"}
	case attempt.State != billing.PaymentPending:
		p.Status = screen.Notice{Kind: screen.Calm, Title: "正在向医保查询", Text: "网络不通时，可以在收费处先记为待医保结算。"}
	default:
		p.Status = screen.Notice{Kind: screen.Info, Title: "请确认医保试算结果", Text: "确认后才会结算。以后如果退药，会按剩下的费用重新结算。"}
		p.Insurance.Estimate.Rows = attempt.Split()
		confirm := p.claimButton("确认医保结算", "payment.confirm-insurance", attempt)
		confirm.Look, confirm.Icon = screen.Primary, "shield-check"
		p.Insurance.Buttons = []screen.Button{confirm, other}
	}
	return err
}

func selfPaidLines(l *care.Look, v *billing.Invoice) (out []SelfPaidLine, err error) {
	named, err := mayNameItems(l, l.Actor, v)
	if err != nil {
		return nil, err
	}
	for _, item := range v.Items {
		code, err := ItemCode(l, item)
		if err != nil {
			return nil, err
		}
		if !named {
			item.Name = ""
		}
		if code == "" && item.Fen > 0 {
			out = append(out, SelfPaidLine{item.Name, item.Fen})
		}
	}
	return out, nil
}

// mayNameItems reports whether the page may say what was sold. The view reads unmasked (care.View.Unseen) in order to
// price the order, so it names the items of a specially protected charge to nobody.
func mayNameItems(r protocol.Reader, who care.Actor, v *billing.Invoice) (bool, error) {
	atDesk := slices.Contains(deskCashiers, who.Role) && r.Site() != protocol.County
	entitled := who.Role == care.Resident || atDesk && care.NeedConsent(r, who, v.Person, care.ConsentHealth) == nil
	if !entitled {
		return false, nil
	}
	protected, err := protectedCharge(r, &v.Charge)
	if err != nil {
		return false, fmt.Errorf("check the protection of an order: %w", err)
	}
	return !protected, nil
}

func deferralForm(v *billing.Invoice) *DeferralForm {
	return &DeferralForm{
		Shown: v.Owed,
		Paid:  v.Due == 0,
		Authorisation: screen.Choices{Name: "authorised", Legend: "居民授权", Many: true, Options: []screen.Option{{
			Value: "true", Label: "居民或其监护人同意：联网后把姓名、证件号、诊断和费用明细交给医保，代为结算",
		}}},
		Deposit: screen.Field{Name: "deposit", Label: "现金押金（元）", Type: "number", Width: 10, Optional: true},
	}
}

// insuranceTiles offer the national interface, the bridge, or both.
func (p *OrderPage) insuranceTiles(l *care.Look, v *billing.Invoice, settings *Settings) (out []screen.Tile, err error) {
	direct, err := goesDirect(l, l.Actor, v)
	if err != nil || amountFor(v, billing.PayInsurance) == 0 {
		return nil, err
	}
	add := func(label, note string, bridge bool) {
		out = append(out, screen.Tile{
			Label: label, Icon: "shield-check", Note: note, Action: "/do/payment.start",
			Fields: hidden("order", string(v.ID), "shown", fmt.Sprint(int64(v.Due)), "method", string(billing.PayInsurance),
				"bridge", fmt.Sprint(bridge), "next", billing.OrderPath(v.ID)),
		})
	}
	label, note := methodNames[billing.PayInsurance], "姓名、证件号、诊断和费用明细会交给医保"
	if direct && !p.Insurance.incomplete {
		add(label, "不用手机。姓名、证件号、诊断和费用明细会交给医保", false)
		if l.Actor.Role == care.Resident && newestClaim(v) == nil {
			return out, nil // the bridge is the fallback once this has been tried
		}
		label = "医保码或社保卡"
	}
	if l.Actor.Terminal != care.PhoneTerminal {
		note = "用手机扫码。姓名、证件号、诊断和费用明细会交给医保"
	}
	if slices.Contains(settings.Methods, billing.PayInsurance) {
		add(label, note, true)
	}
	return out, nil
}

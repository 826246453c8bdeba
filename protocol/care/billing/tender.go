package billing

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Tender is what a cashier enters for a sale, a debt, an own share or a refund.
type Tender struct {
	Paid       string `json:"paid"`                 // the button, such as SoldCash
	Amount     string `json:"amount,omitempty"`     // yuan that change hands now; empty: all that is due now
	Settlement string `json:"settlement,omitempty"` // the number from the insurer's terminal
	Reason     string `json:"reason,omitempty"`     // of a write-off

	// Of a sale only.
	Cover      string  `json:"cover,omitempty"`     // SoldInsurance or SoldTerminal: who pays the rest
	Authorised bool    `json:"authorised,omitzero"` // the resident consents to what the insurer is told
	Later      bool    `json:"later,omitzero"`      // and to a settlement without a further confirmation
	Estimate   care.ID `json:"estimate,omitempty"`  // that the resident accepts; it implies the three above
	Copay      bool    `json:"copay,omitzero"`      // Amount was entered as the co-payment of a terminal settlement
}

// soldByPhone is only read: it is the Paid of a stored sale whose payment may be the order's own, or one outside the system.
const soldByPhone = "telephone"

const (
	maxWriteOffReason = 200
	// maxTenders keeps the county's settlement of an order, which may write three records a payment, within one Change.
	maxTenders = 16
)

func (t Tender) trimmed() Tender {
	t.Amount, t.Settlement, t.Reason = strings.TrimSpace(t.Amount), strings.TrimSpace(t.Settlement), strings.TrimSpace(t.Reason)
	return t
}

// normal puts a sale's insurer in Cover, and the method of the patient's own money in Paid.
func (t Tender) normal() Tender {
	t = t.trimmed()
	if t.Paid == SoldInsurance || t.Paid == SoldTerminal {
		t.Cover, t.Paid = t.Paid, SoldCash
	}
	switch {
	case t.Paid == SoldFree || t.Paid == SoldPrepaid:
		t.Cover, t.Estimate = "", ""
	case t.Cover == SoldTerminal || t.Cover == "" && t.Settlement != "":
		t.Cover, t.Estimate = SoldTerminal, ""
	case t.Estimate != "":
		t.Cover, t.Authorised, t.Later = SoldInsurance, true, true
	}
	return t
}

// Method is the Sale.Paid of a sale with this tender.
func (t Tender) Method() string {
	t = t.normal()
	return cmp.Or(t.Cover, t.Paid)
}

func (t Tender) checkSale() error {
	takesMoney := slices.Contains([]string{SoldCash, SoldQR, SoldOnAccount}, t.Paid)
	switch {
	case !takesMoney && t.Paid != SoldFree && t.Paid != SoldPrepaid:
		return methodMissing()
	case !takesMoney && t.Amount != "":
		return protocol.Refuse("cash-unwanted", "这种方式不收钱，请不要填金额").OnField("amount")
	case t.Cover == SoldTerminal:
		return t.checkSettlement()
	case t.Cover != "" && t.Cover != SoldInsurance:
		return methodMissing()
	case t.Cover == SoldInsurance && t.Later && !t.Authorised:
		return protocol.Refuse("not-authorised", "请先取得居民同意，再办医保结算").OnField("authorised")
	}
	return nil
}

func (t Tender) checkSettlement() error {
	if n := utf8.RuneCountInString(t.Settlement); n < 4 || n > 40 {
		return protocol.Refuse("settlement-missing", "请写医保终端上的结算单号，4 到 40 位").OnField("settlement")
	}
	return nil
}

func methodMissing() error {
	return protocol.Refuse("paid-missing", "请写明怎么付的钱").OnField("paid")
}

func wrongAmount(most care.Fen) error {
	return protocol.Refuse("cash-wrong", "请按元填写金额，最多 %s 元", most.Yuan()).OnField("amount")
}

// amount gives usual for an empty field.
func (t Tender) amount(usual, most care.Fen) (care.Fen, error) {
	if t.Amount == "" {
		return usual, nil
	}
	fen, ok := care.ParseYuan(t.Amount)
	if !ok || fen < 0 || fen > most {
		return 0, wrongAmount(most)
	}
	return fen, nil
}

// part is an amount above zero.
func (t Tender) part(most care.Fen) (care.Fen, error) {
	fen, err := t.amount(most, most)
	if err != nil {
		return 0, err
	}
	if fen == 0 {
		return 0, protocol.Refuse("cash-wrong", "金额要大于 0").OnField("amount")
	}
	return fen, nil
}

// Collect takes or writes off part or all of what is due. The insurer's terminal needs CollectWithCopay.
func (v *Invoice) Collect(d *care.Deed, t Tender) error {
	t = t.trimmed()
	fen, err := t.part(v.Due)
	if err != nil {
		return err
	}
	if fen < v.Due && len(v.Payments) >= maxTenders {
		return protocol.Refuse("too-many-parts", "这笔费用分的次数太多了，请一次结清").OnField("amount")
	}
	switch method := PayMethod(t.Paid); {
	case method == PayCash || method == PayQR:
		return v.TakeAtCounter(d, method, fen, "")
	case method == PayWriteOff:
		return v.writeOff(d, fen, t.Reason)
	}
	return methodMissing()
}

// CollectWithCopay takes all that is due: the resident's share in yuan, and the rest from the insurer's terminal.
func (v *Invoice) CollectWithCopay(d *care.Deed, t Tender, copay string, byQR bool) error {
	t = t.trimmed()
	if !v.mayUseTerminal() {
		return methodMissing()
	}
	if err := t.checkSettlement(); err != nil {
		return err
	}
	whole, err := t.part(v.Due)
	if err != nil {
		return err
	}
	if whole != v.Due {
		return protocol.Refuse("method-unclear", "请改回 %s，把居民付的钱填在“自付金额”里", v.Due.Yuan()).OnField("amount")
	}
	own, ok := care.ParseYuan(copay)
	if !ok || own < 0 || own > whole {
		return wrongCopay(whole)
	}
	takings := Takings{Terminal: whole - own, Cash: own}
	if byQR {
		takings.Cash, takings.QR = 0, own
	}
	return v.takeAll(d, takings, t.Settlement, false)
}

func wrongCopay(most care.Fen) error {
	return protocol.Refuse("cash-wrong", "请填写居民自付的金额，没有填 0，最多 %s 元", most.Yuan()).OnField("copay")
}

func (v *Invoice) mayUseTerminal() bool { return v.Sold && !v.Insured && !v.AwaitsInsurance() }

func (v *Invoice) mayWriteOff() bool { return v.Delivered && !v.Step().Waits }

// writeOff stores a payment without money, which ends the debt at every site.
func (v *Invoice) writeOff(d *care.Deed, fen care.Fen, reason string) error {
	if !v.mayWriteOff() {
		return protocol.Refuse("no-debt", "还没有提供服务或正在等医保结算的费用，不能核销")
	}
	if reason == "" || utf8.RuneCountInString(reason) > maxWriteOffReason {
		return protocol.Refuse("bad-note", "请写明情况，不超过 200 字").OnField("reason")
	}
	return v.take(d, Payment{Method: PayWriteOff, Fen: fen, Detail: reason})
}

// SurplusAt is what a site has to hand back. Only the site that took money returns it, so two never return the same.
func (v *Invoice) SurplusAt(site protocol.Site) (sum care.Fen) {
	for i := range v.Payments {
		if p := &v.Payments[i]; p.Method.AtCounter() && p.Site == site {
			sum += v.Surplus[p.Number]
		}
	}
	return sum
}

// refundable is the most that a site can hand back by a method. The insurer's money goes back only to the insurer.
func (v *Invoice) refundable(site protocol.Site, m PayMethod) care.Fen {
	var held care.Fen
	for _, p := range v.refundSources(site, m) {
		held += v.Held(&p)
	}
	return min(held, v.SurplusAt(site))
}

// refundSources lists the payments that a refund by a method can draw on, those with a surplus first.
func (v *Invoice) refundSources(site protocol.Site, m PayMethod) []Payment {
	out := slices.DeleteFunc(slices.Clone(v.Payments), func(p Payment) bool {
		return !p.Method.AtCounter() || p.Site != site || (p.Method == PayTerminal) != (m == PayTerminal)
	})
	slices.SortFunc(out, func(a, b Payment) int { return keptFirst(b, a) })
	return out
}

// Refund hands back part or all of this site's surplus.
func (v *Invoice) Refund(d *care.Deed, t Tender) error {
	method := PayMethod(t.Paid)
	if !method.AtCounter() {
		return methodMissing()
	}
	fen, err := t.trimmed().part(v.SurplusAt(d.Site()))
	if err != nil {
		return err
	}
	return v.handBack(d, method, fen)
}

// handBack returns the patient's money the way it came if m is empty.
func (v *Invoice) handBack(d *care.Deed, m PayMethod, fen care.Fen) error {
	if most := v.refundable(d.Site(), m); fen > most {
		return wrongAmount(most)
	}
	for _, p := range v.refundSources(d.Site(), m) {
		part := min(fen, v.Held(&p))
		if part == 0 {
			continue
		}
		if err := v.giveBack(d, p.Number, cmp.Or(m, p.Method), part); err != nil {
			return err
		}
		fen -= part
	}
	return nil
}

package payment

import (
	"fmt"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// maxSummed is how many records the home page decodes for one figure. It shows no partial sum of more.
const maxSummed = 5000

var homeSummary = care.HomeSummary{
	Role:  care.Finance,
	Title: "收款和医保应收",
	Link:  "医保月度应收",
	Path:  claimsPath,
	Read:  keyFigures,
}

// takenMethods bring money in at once. The insurer's shares are a receivable, and a write-off brings nothing.
var takenMethods = []care.PayMethod{
	care.PayCash, care.PayQR, care.PayWeChat, care.PayAlipay, care.PayUnionPay, care.PayECNY, care.PayCredit,
}

// moneyFigure is a sum over the records that its queries find.
type moneyFigure struct {
	label, note, path string
	queries           []protocol.Query
	sum               func() (care.Fen, error)
}

func keyFigures(l *care.Look) (out care.KeyFigures, _ error) {
	year, month, day := l.Now().In(care.Zone).Date()
	today := time.Date(year, month, day, 0, 0, 0, 0, care.Zone)
	first := today.AddDate(0, 0, 1-day)
	for _, f := range []moneyFigure{
		takings(l, today, today.AddDate(0, 0, 1)),
		unclosedCash(l),
		receivable(l, "今日医保应收", today, today.AddDate(0, 0, 1)),
		receivable(l, "本月医保应收", first, first.AddDate(0, 1, 0)),
	} {
		item, err := f.read(l)
		if err != nil {
			return out, fmt.Errorf("sum %s: %w", f.label, err)
		}
		out.Items = append(out.Items, item)
	}
	return out, nil
}

func (f *moneyFigure) read(r protocol.Reader) (care.KeyFigure, error) {
	item := care.KeyFigure{Label: f.label, Unit: "元", Note: f.note, Path: f.path}
	records := 0
	for _, q := range f.queries {
		q.Limit = maxSummed + 1
		n, err := care.Tally(r, q)
		if err != nil {
			return item, err
		}
		if records += n; records > maxSummed {
			item.Note = "笔数较多，请点开查看"
			return item, nil
		}
	}
	fen, err := f.sum()
	item.Value = yuan(fen)
	return item, err
}

// settledIn finds the payments, and then the refunds, of one method whose money moved in a period.
func settledIn(method care.PayMethod, from, to time.Time) (payments, refunds protocol.Query) {
	payments = protocol.Query{Kind: care.KindPayment, Index: "settled", Match: []string{string(method)}, From: from, To: to}
	refunds = payments
	refunds.Kind = care.KindRefund
	return payments, refunds
}

func takings(r protocol.Reader, from, to time.Time) moneyFigure {
	f := moneyFigure{label: "今日净收款", note: "已减退款，不含医保", path: "/payment/orders"}
	for _, method := range takenMethods {
		payments, refunds := settledIn(method, from, to)
		f.queries = append(f.queries, payments, refunds)
	}
	f.sum = func() (net care.Fen, _ error) {
		for _, method := range takenMethods {
			payments, refunds := settledIn(method, from, to)
			err := each(r, payments, func(_ care.ID, p *care.Payment) error {
				net += p.Received()
				return nil
			})
			if err != nil {
				return 0, err
			}
			err = each(r, refunds, func(_ care.ID, refund *care.Refund) error {
				net -= refund.Fen
				return nil
			})
			if err != nil {
				return 0, err
			}
		}
		return net, nil
	}
	return f
}

func unclosedCash(r protocol.Reader) moneyFigure {
	open := protocol.Query{Kind: care.KindTill, Index: "open"}
	sum := func() (cash care.Fen, err error) {
		err = each(r, open, func(_ care.ID, t *care.Till) error {
			cash += t.In - t.Out
			return nil
		})
		return cash, err
	}
	return moneyFigure{label: "各站未日结现金", path: "/payment/closes", queries: []protocol.Query{open}, sum: sum}
}

func receivable(r protocol.Reader, label string, from, to time.Time) moneyFigure {
	payments, refunds := settledIn(care.PayTerminal, from, to)
	queries := []protocol.Query{
		{Kind: KindClaim, Index: "settled", From: from, To: to},
		{Kind: KindClaim, Index: "cancelled", From: from, To: to},
		payments, refunds,
	}
	sum := func() (care.Fen, error) {
		sums, err := sumClaims(r, from, to)
		return sums.total().Sum(), err
	}
	return moneyFigure{label: label, note: "统筹、个人账户和医保终端", queries: queries, sum: sum}
}

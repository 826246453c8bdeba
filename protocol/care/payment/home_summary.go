package payment

import (
	"fmt"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// maxSummed is how many records the home page decodes for one figure, beside the days' totals. It shows no partial
// sum of more.
const maxSummed = 5000

var homeSummary = care.HomeSummary{
	Role:  care.Finance,
	Title: "收款和医保应收",
	Link:  "收费月报",
	Path:  monthPath,
	Read:  keyFigures,
}

var ordersToday = care.HomeFigure("今日缴费订单", "receipt", "/payment/orders", func(l *care.Look) protocol.Query {
	return care.QueryToday(l, care.KindOrder, "all")
})

// takenMethods bring money in at once. The insurer's shares are a receivable, and a write-off brings nothing.
var takenMethods = []care.PayMethod{
	care.PayCash, care.PayQR, care.PayWeChat, care.PayAlipay, care.PayUnionPay, care.PayECNY, care.PayCredit,
}

// moneyFigure is a sum. Its queries find the records that it decodes.
type moneyFigure struct {
	label, note, path string
	queries           []protocol.Query
	sum               func() (care.Fen, error)
}

func keyFigures(l *care.Look) (out care.KeyFigures, _ error) {
	today, err := settlementsIn(l, dayAround(l.Now()))
	if err != nil {
		return out, err
	}
	month, err := settlementsIn(l, monthAround(l.Now()))
	if err != nil {
		return out, err
	}
	if len(month.totals) > 0 {
		out.Caveat = lateUploadsNote
	}
	net, err := takingsToday(l)
	if err != nil {
		return out, fmt.Errorf("read the day's takings: %w", err)
	}
	out.Items = []care.KeyFigure{net}
	for _, f := range []moneyFigure{
		unclosedCash(l),
		receivable(l, "今日医保应收", today),
		receivable(l, "本月医保应收", month),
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
	records, err := countUpTo(r, maxSummed+1, f.queries)
	if err != nil {
		return item, err
	}
	if records > maxSummed {
		item.Note = "笔数较多，请点开查看"
		return item, nil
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

func takingsQueries(p period) (out []protocol.Query) {
	for _, method := range takenMethods {
		payments, refunds := settledIn(method, p.from, p.to)
		out = append(out, payments, refunds)
	}
	return out
}

func sumTakings(r protocol.Reader, in period) (net care.Fen, _ error) {
	for _, method := range takenMethods {
		payments, refunds := settledIn(method, in.from, in.to)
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

// takingsToday is the county's figure in the day's table, which it opens.
func takingsToday(r protocol.Reader) (care.KeyFigure, error) {
	net := monthFigure{Month: dayOf(r.Now()), Measure: netTaken}
	item := care.KeyFigure{Label: "今日净收款", Unit: "元", Path: monthFigure{Month: net.Month}.link(monthPath)}
	m, err := readMonth(r, net.Month)
	if err != nil {
		return item, err
	}
	if m.partial {
		item.Note = stillCounting
		return item, nil
	}
	item.Value, item.Note = yuan(net.sum(m.lines[""])), "已减退款，不含医保；每分钟更新"
	return item, nil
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

func receivable(r protocol.Reader, label string, s settlements) moneyFigure {
	sum := func() (care.Fen, error) {
		sums, err := s.claims(r)
		return sums.total().owed(), err
	}
	return moneyFigure{label: label, note: "统筹、个人账户和医保终端", path: claimsPath, queries: s.unsummed(claimQueries), sum: sum}
}

package payment

import (
	"fmt"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/parts"
)

var homeSummary = parts.HomeSummary{
	Role:  care.Finance,
	Title: "收款和医保应收",
	Link:  "收费月报",
	Path:  monthPath,
	Read:  keyFigures,
}

var ordersToday = parts.HomeFigure("今日缴费订单", "receipt", "/payment/orders", func(l *care.Look) protocol.Query {
	return care.QueryToday(l, billing.AllOrders)
})

var openTills = billing.TillsByOpen

// takenMethods bring money in at once. The insurer's shares are a receivable, and a write-off brings nothing.
var takenMethods = []billing.PayMethod{
	billing.PayCash, billing.PayQR, billing.PayWeChat, billing.PayAlipay, billing.PayUnionPay, billing.PayECNY, billing.PayCredit,
}

// keyFigures reads the totals of the daily and monthly tables, so that each figure equals the one that it opens.
func keyFigures(l *care.Look) (out parts.KeyFigures, _ error) {
	today, err := readMonth(l, dayOf(l.Now()))
	if err != nil {
		return out, fmt.Errorf("read the day's totals: %w", err)
	}
	month, err := readMonth(l, monthOf(l.Now()))
	if err != nil {
		return out, fmt.Errorf("read the month's totals: %w", err)
	}
	var cash care.Fen
	err = each(l, billing.TillKind, openTills, func(_ care.ID, t *billing.Till) error {
		cash += t.In - t.Out
		return nil
	})
	if err != nil {
		return out, fmt.Errorf("sum the open tills: %w", err)
	}
	const claimNote = "统筹、个人账户和医保终端"
	out.Items = []parts.KeyFigure{
		today.keyFigure(netTaken, "今日净收款", "已减退款，不含医保；每分钟更新"),
		{Label: "各站未日结现金", Value: yuan(cash), Unit: "元", Path: tillPath},
		today.keyFigure(claimed, "今日医保应收", claimNote),
		month.keyFigure(claimed, "本月医保应收", claimNote),
	}
	return out, nil
}

// keyFigure is the county's total of one column. It has no value while stored records are still being counted.
func (m *monthReport) keyFigure(column measure, label, note string) parts.KeyFigure {
	item := parts.KeyFigure{Label: label, Unit: "元", Note: stillCounting, Path: monthFigure{Month: m.month}.link(monthPath)}
	if !m.partial {
		item.Value, item.Note = yuan(monthFigure{Month: m.month, Measure: column}.sum(m.lines[""])), note
	}
	return item
}

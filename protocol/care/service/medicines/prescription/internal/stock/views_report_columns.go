package stock

import (
	"slices"
	"strconv"

	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

var placeColumn = list.Column[medicineMonth]{Label: "药房", Value: func(m *medicineMonth) any { return m.place.Name }}

var medicineColumns = []list.Column[medicineMonth]{
	{Label: "药品", Medicine: true, Value: func(m *medicineMonth) any { return m.stock.medicine.Generic }},
	{Label: "规格", Under: "药品", Value: func(m *medicineMonth) any {
		product := &m.stock.medicine
		if product.Pack > 1 {
			return product.Strength + "*" + strconv.Itoa(product.Pack)
		}
		return product.Strength
	}},
	{Label: "生产企业", Under: "药品", Value: func(m *medicineMonth) any { return m.stock.medicine.Maker }},
	{Label: "单位", Value: func(m *medicineMonth) any { return list.Word(m.stock.medicine.Piece) }},
}

// figureHeadings are in the order of the report.
var figureHeadings = []struct {
	column           reportColumn
	quantity, amount string
	outflow          bool // what left is shown as positive
	optional         bool // left out of a report in which it is empty
}{
	{column: opening, quantity: "期初数量", amount: "期初金额"},
	{column: received, quantity: "入库数量", amount: "入库金额"},
	{column: transferredIn, quantity: "调入数量", amount: "调入金额", optional: true},
	{column: returned, quantity: "退药数量", amount: "退药金额", optional: true},
	{column: gained, quantity: "盘盈数量", amount: "盘盈金额", optional: true},
	{column: issued, quantity: "发药数量", amount: "发药成本", outflow: true},
	{column: transferredOut, quantity: "调出数量||report", amount: "调出金额", outflow: true, optional: true},
	{column: lost, quantity: "损耗数量", amount: "损耗金额", outflow: true},
	{column: adjusted, quantity: "调整数量", amount: "调整金额", optional: true},
	{column: closing, quantity: "期末数量", amount: "期末金额"},
}

// figureColumns ends with the remarks. Quantities of different medicines cannot be added, so totals have amounts alone.
func figureColumns(rows []medicineMonth, quantities bool) (out []list.Column[medicineMonth]) {
	for _, h := range figureHeadings {
		used := slices.ContainsFunc(rows, func(m medicineMonth) bool { return m.figures[h.column] != figure{} })
		if h.optional && !used {
			continue
		}
		shown := func(m *medicineMonth) figure {
			if h.outflow {
				return m.figures[h.column].negated()
			}
			return m.figures[h.column]
		}
		amount := list.Column[medicineMonth]{Label: h.amount, Total: true}
		amount.Value = func(m *medicineMonth) any { return shown(m).amount() }
		if quantities {
			quantity := func(m *medicineMonth) any { return shown(m).quantity }
			out = append(out, list.Column[medicineMonth]{Label: h.quantity, Numeric: true, Value: quantity})
			amount.Under = h.quantity
		}
		out = append(out, amount)
	}
	return append(out, list.Column[medicineMonth]{Label: "备注", Value: (*medicineMonth).remark})
}

// amount is empty if nothing moved, so that a total of unknown costs is not zero either.
func (f figure) amount() any {
	switch {
	case f.unpriced && f.fen == 0:
		return list.Word("未知")
	case f == figure{}:
		return nil
	}
	return f.fen
}

func (m *medicineMonth) remark() any {
	var marks []string
	if m.forked {
		marks = append(marks, "结存不确定，请盘点")
	}
	if m.unpriced() {
		marks = append(marks, "进价不全")
	}
	return list.Lines(marks, func(text string) screen.Cell {
		return screen.Cell{Mark: &screen.Mark{Kind: screen.Warn, Text: text}}
	})
}

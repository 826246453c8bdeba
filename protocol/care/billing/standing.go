package billing

import (
	"strings"

	"xiangyi/protocol/care"
)

// ToInsurer is the part of Paid that goes back to the insurer, and not to the patient, if the order is cancelled.
func (v *Invoice) ToInsurer() care.Fen {
	b := v.ByPayer()
	return min(b.Fund+b.Personal+b.Terminal, v.Paid)
}

// SlipWords states on paper, in zh-CN, what is paid, due and refunded. It is empty if there is none of those. What is
// open is dated, since an offline station may not know of a payment, and money moves after the slip is printed.
func (v *Invoice) SlipWords() string {
	var parts []string
	add := func(state string, fen care.Fen) {
		if fen > 0 {
			parts = append(parts, state+" "+fen.Yuan()+" 元")
		}
	}
	add("已缴", v.Paid)
	switch {
	case v.AwaitsInsurance():
		add("待医保结算", v.Due)
	case v.Payable():
		add("打印时还要缴", v.Due)
	}
	add("已退", v.Refunded)
	add("打印时还在退", v.Refunding)
	return strings.Join(parts, "，")
}

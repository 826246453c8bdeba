package payment

import (
	"fmt"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// itemLines lists what a visit's bill still charges for. It is empty where the user may not read what was sold.
func itemLines(r protocol.Reader, who care.Actor, v *billing.Invoice) (out []PrintLine, _ error) {
	if v.About.Kind != billing.KindBill {
		return nil, nil
	}
	named, err := mayNameItems(r, who, v)
	if err != nil {
		return nil, err
	}
	if !named {
		return nil, nil
	}
	for _, id := range v.Sales {
		sale, err := billing.ReadSale(r, id)
		if err != nil {
			return nil, fmt.Errorf("read a sale of the bill: %w", err)
		}
		if sale.Paid == billing.SoldFree {
			continue
		}
		for _, l := range sale.Kept {
			if l.Quantity+l.Pieces > 0 {
				out = append(out, PrintLine{Label: "缴费项目", Value: quantityAndAmount(&l), Sale: id, Key: l.Key})
			}
		}
	}
	return out, nil
}

// quantityAndAmount is such as "1盒 3片 4.37元".
func quantityAndAmount(l *billing.BillLine) string {
	var parts []string
	for _, part := range l.QuantityParts() {
		parts = append(parts, fmt.Sprintf("%d%s", part.Count, part.Unit))
	}
	return strings.Join(append(parts, l.Fen.Yuan()+"元"), " ")
}

func (line *PrintLine) printedLabel(r protocol.Reader) (string, error) {
	if line.Sale == "" {
		return line.Label, nil
	}
	sale, err := care.ReadOrNone(r, billing.SaleKind, line.Sale)
	if err != nil {
		return "", fmt.Errorf("read the name of a receipt's line: %w", err)
	}
	for i := range sale.Lines {
		if sale.Lines[i].Key == line.Key {
			return sale.Lines[i].Name, nil
		}
	}
	return line.Label, nil
}

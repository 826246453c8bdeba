package payment

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/clinical"
)

// withholdInsurerText removes the insurer's free text from a difference if it may tell of a specially protected
// condition, and masks medicines in any other. Finance staff read the rest, since nobody else can act on a refused
// upload or reconciliation.
func (b Books) withholdInsurerText(r protocol.Reader, f *Difference) error {
	var number, text string // the number identifies the call at the platform, and is always shown
	switch f.Type {
	case UploadFailed:
		number, text, _ = strings.Cut(f.Detail, " ")
	case LeftRegistered, RefundFailed:
		number, text, _ = strings.Cut(f.Detail, ": ")
	}
	if text == "" {
		number, text = "", f.Detail
	}
	quotesInsurer := slices.Contains([]DifferenceType{UploadFailed, LeftRegistered, RefundFailed, TotalsDiffer}, f.Type)
	if !quotesInsurer {
		return nil
	}
	shown, err := b.textForFinance(r, f.Order, text)
	if err != nil {
		return err
	}
	if shown != text {
		f.Detail = strings.TrimSpace(number + " " + shown)
	}
	for i := range f.Entries {
		e := &f.Entries[i]
		var paid billing.Payment
		if e.Payment != "" {
			if paid, err = care.ReadOrNone(r, billing.PaymentKind, e.Payment); err != nil {
				return fmt.Errorf("read the payment of a differing entry: %w", err)
			}
		}
		if e.Memo, err = b.textForFinance(r, paid.Order, e.Memo); err != nil {
			return err
		}
	}
	return nil
}

// textForFinance filters a text about an order, which may be unknown.
func (b Books) textForFinance(r protocol.Reader, order care.ID, text string) (string, error) {
	filter := textFilter{entitled: true}
	if order == "" || text == "" {
		return maskMedicines(filter.apply(text), nil), nil
	}
	v, err := b.Invoice(r, order)
	if _, refused := protocol.AsRefusal(err); refused || errors.Is(err, protocol.ErrNotFound) {
		return care.Withheld, nil // its protection is unknown
	} else if err != nil {
		return "", fmt.Errorf("read the order of a difference: %w", err)
	}
	if filter.protected, err = protectedCharge(r, &v.Charge); err != nil {
		return "", fmt.Errorf("check the protection of an order: %w", err)
	}
	sold, err := medicineNames(r, &v.Charge)
	if err != nil {
		return "", fmt.Errorf("read the medicines of an order: %w", err)
	}
	return maskMedicines(filter.apply(text), sold), nil
}

// medicineNames lists the names and own codes under which the insurer knows a charge's medicines, returned ones too.
func medicineNames(r protocol.Reader, c *billing.Charge) (out []string, _ error) {
	const minCode = 4 // a shorter one would match amounts and error numbers
	add := func(t billing.LineType, name, code string) {
		if t != billing.LineMedicine && t != billing.LineHerb && t != "" {
			return
		}
		if name != "" {
			out = append(out, name)
		}
		if len(code) >= minCode {
			out = append(out, code)
		}
	}
	for _, item := range c.Items {
		add(item.Type, item.Name, item.Code)
	}
	for _, id := range c.Sales {
		sale, err := care.ReadOrNone(care.Unmasked(r), billing.SaleKind, id)
		if err != nil {
			return nil, err
		}
		for _, l := range sale.Lines {
			add(l.Type, l.Name, l.Code)
		}
	}
	return out, nil
}

var (
	textClause = regexp.MustCompile(`[^\s,;:，；：。、()（）\[\]【】“”"]+`)
	textCode   = regexp.MustCompile(`[0-9A-Z]+`)
)

// maskMedicines hides the given names, national drug codes, and each clause that still names a known substance.
func maskMedicines(text string, names []string) string {
	const mask = "***"
	sorting.SortFunc(names, func(a, b string) int { return len(b) - len(a) }) // one name may contain another
	text = textCode.ReplaceAllStringFunc(text, func(code string) string {
		return codeShapes[CodeMedicine].ReplaceAllString(code, mask)
	})
	for _, name := range names {
		text = strings.ReplaceAll(text, name, mask)
	}
	return textClause.ReplaceAllStringFunc(text, func(clause string) string {
		if len(clinical.Drugs().Mentioned(clause)) > 0 {
			return mask
		}
		return clause
	})
}

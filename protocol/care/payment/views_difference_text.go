package payment

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// withholdInsurerText removes the insurer's free text from a difference if it may tell of a specially protected
// condition. Finance staff read the rest, since nobody else can act on a refused upload or reconciliation.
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
		var paid care.Payment
		if e.Payment != "" {
			if paid, err = care.ReadOrNone[care.Payment](r, ref(care.KindPayment, e.Payment)); err != nil {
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
		return filter.apply(text), nil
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
	return filter.apply(text), nil
}

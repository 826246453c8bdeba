package payment

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// mergeTills adds up what every branch has entered and no branch has closed. It declines if the payments do not
// confirm the sum.
func mergeTills(r protocol.Reader, rec *protocol.Record) (protocol.Value, error) {
	history, err := r.History(rec.Ref)
	if err != nil {
		return nil, fmt.Errorf("read a forked till: %w", err)
	}
	tills, clocks := map[protocol.Rev]billing.Till{}, map[protocol.Rev]protocol.HLC{}
	for _, h := range history {
		var t billing.Till
		if err := h.Decode(&t); err != nil {
			return nil, fmt.Errorf("read a forked till: %w", err)
		}
		tills[h.Rev], clocks[h.Rev] = t, h.HLC
	}
	open, closed := map[protocol.Rev]bool{}, map[protocol.Rev]bool{}
	for _, rev := range rec.Revs() {
		open[rev] = true
	}
	var sum billing.Till
	closedChanges := map[protocol.Position]bool{}
	for _, h := range slices.Backward(history) {
		t := tills[h.Rev]
		sum.Site, sum.By = t.Site, t.By
		empty := t.Entries == 0 && t.Posted == billing.Balance{}
		counts := open[h.Rev] && !empty && !closed[h.Rev]
		closedChanges[h.Position] = !counts
		var basis protocol.Rev // a writer reads the newest head
		for _, parent := range h.Parents {
			open[parent], closed[parent] = open[parent] || counts, closed[parent] || !counts
			if clocks[parent] > clocks[basis] {
				basis = parent
			}
		}
		if isMerge := h.Site == protocol.County && len(h.Parents) > 1; counts && !isMerge {
			addEntry(&sum, tills[basis], t)
		}
	}
	if err := excludeClosed(r, &sum, closedChanges); err != nil {
		return nil, err
	}
	_, entries, err := readShift(r, &sum)
	if err != nil {
		return nil, err
	}
	var paid billing.Balance
	for i := range entries {
		paid.Move(entries[i].Method, entries[i].Fen)
	}
	if paid.Cash != sum.In-sum.Out {
		return nil, nil
	}
	return protocol.Encode(&sum)
}

// excludeClosed lists the entries that these Changes created.
func excludeClosed(r protocol.Reader, t *billing.Till, changes map[protocol.Position]bool) error {
	return eachEntry(r, t, func(at protocol.Ref, _ tillEntry) error {
		history, err := r.History(at)
		if err != nil {
			return fmt.Errorf("read an entry of a forked till: %w", err)
		}
		if len(history) > 0 && changes[history[0].Position] {
			t.Closed = append(t.Closed, at.ID)
		}
		return nil
	})
}

// tillEntry is a payment or refund as a till counts it.
type tillEntry struct {
	Order, Person care.ID
	Method        billing.PayMethod
	Fen           care.Fen // negative for a refund
	At            time.Time
}

// eachEntry visits the refunds and payments that the next close covers.
func eachEntry(r protocol.Reader, t *billing.Till, visit func(protocol.Ref, tillEntry) error) error {
	if t.Shift == "" {
		return nil
	}
	unlessClosed := func(at protocol.Ref, entry tillEntry) error {
		if slices.Contains(t.Closed, at.ID) {
			return nil
		}
		return visit(at, entry)
	}
	for _, shift := range append([]care.ID{t.Shift}, t.Joined...) {
		err := each(r, billing.RefundKind, billing.RefundsByShift.For(shift), func(id care.ID, f *billing.Refund) error {
			return unlessClosed(billing.RefundKind.Ref(id), tillEntry{f.Order, f.Person, f.Method, -f.Fen, f.At})
		})
		if err != nil {
			return err
		}
		err = each(r, billing.PaymentKind, billing.PaymentsByShift.For(shift), func(id care.ID, p *billing.Payment) error {
			return unlessClosed(billing.PaymentKind.Ref(id), tillEntry{p.Order, p.Person, p.Method, p.Fen, p.At})
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// addEntry adds the difference between two revisions. They come newest first.
func addEntry(t *billing.Till, before, after billing.Till) {
	t.Shift, t.Since = cmp.Or(t.Shift, after.Shift), cmp.Or(after.Since, t.Since)
	if after.Shift != "" && after.Shift != t.Shift && !slices.Contains(t.Joined, after.Shift) {
		t.Joined = append(t.Joined, after.Shift)
	}
	t.Entries += after.Entries - before.Entries
	t.Sales += after.Sales - before.Sales
	t.Returns += after.Returns - before.Returns
	t.In += after.In - before.In
	t.Out += after.Out - before.Out
	t.Takings = t.Takings.Plus(after.Takings).Plus(negated(before.Takings))
	t.Posted = t.Posted.Plus(after.Posted).Plus(negated(before.Posted))
}

func negated[T billing.Takings | billing.Balance](amounts T) T {
	v := reflect.ValueOf(&amounts).Elem()
	for i := range v.NumField() {
		if f := v.Field(i); f.CanInt() {
			f.SetInt(-f.Int())
		}
	}
	return amounts
}

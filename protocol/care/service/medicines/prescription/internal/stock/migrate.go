package stock

import (
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// Releases up to 0.3 revised a Stock without posting a Movement. This file reads those revisions as movements.

// lastUnposted is when the balance was last revised without a Movement; zero if it never was.
func (s *Stock) lastUnposted() time.Time {
	if s.Posted.Equal(s.At) {
		return s.Earlier
	}
	return s.At
}

// unposted reads the revisions of a balance that have no Movement as movements without a type, newest first.
func (s *shelf) unposted(r protocol.Reader, balance protocol.Ref) (out []care.Found[Movement], err error) {
	history, err := r.History(balance)
	if err != nil {
		return nil, err
	}
	var before []billing.SoldLot
	for i := range history {
		var book Stock
		if err := history[i].Decode(&book); err != nil {
			return nil, fmt.Errorf("read a stock balance: %w", err)
		}
		change := book.held()
		for _, l := range before {
			l.Packs, l.Pieces = -l.Packs, -l.Pieces
			change = AddSold(change, l)
		}
		before = book.held()
		if book.Posted.Equal(book.At) {
			continue
		}
		m := Movement{Why: book.Why, At: book.At}
		for _, l := range change {
			if line := s.line(l, book.PerPack); line.Quantity != 0 && l.Expires >= oldestExpiry(book.At) {
				m.Lines = append(m.Lines, line)
			}
		}
		out = append(out, care.Found[Movement]{Value: m})
	}
	slices.Reverse(out)
	return out, nil
}

package privacy

import (
	"iter"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/sorting"
)

// monthShares is a month's disclosures, or the newest of them, newest first.
type monthShares struct {
	shares []care.Share
	more   bool // older ones can be read
}

// firstShares is one page of a list, and a row that tells whether more follow.
const firstShares = 51

// eachShare yields a month's disclosures, newest first. It reads deeper only when the caller asks for more.
func eachShare(l *care.Look, services []care.Service, month time.Time) iter.Seq2[care.Share, error] {
	return func(yield func(care.Share, error) bool) {
		for given, more := 0, true; more; {
			found, err := newestShares(l, services, month, max(firstShares, 4*given))
			if err != nil {
				yield(care.Share{}, err)
				return
			}
			for _, s := range found.shares[given:] {
				if !yield(s, nil) {
					return
				}
			}
			given, more = len(found.shares), found.more
		}
	}
}

// newestShares reads at least wanted disclosures, if the month has so many. A source leaves out some of the records that
// it reads, so the depth is raised until enough remain.
func newestShares(l *care.Look, services []care.Service, month time.Time, wanted int) (monthShares, error) {
	for depth := wanted; ; depth *= 4 {
		r := &newestFirst{Reader: l, depth: depth}
		found, err := readShares(l, r, services, month)
		if err != nil {
			return found, err
		}
		if r.horizon.IsZero() {
			return found, nil
		}
		found.shares = slices.DeleteFunc(found.shares, func(s care.Share) bool { return !s.At.Truncate(time.Microsecond).After(r.horizon) })
		if len(found.shares) >= wanted {
			found.more = true
			return found, nil
		}
	}
}

func readShares(l *care.Look, r protocol.Reader, services []care.Service, from time.Time) (out monthShares, _ error) {
	to := from.AddDate(0, 1, 0)
	extracts, err := researched(l, from, to)
	if err != nil {
		return out, err
	}
	byHand, err := handed(l, from, to)
	if err != nil {
		return out, err
	}
	out.shares = append(extracts, byHand...)
	for _, source := range care.Contributions[care.Disclosures](services) {
		some, err := source(r, from, to)
		if err != nil {
			return out, err
		}
		out.shares = append(out.shares, some...)
	}
	sorting.SortStableFunc(out.shares, func(a, b care.Share) int { return b.At.Compare(a.At) })
	return out, nil
}

// newestFirst gives a source only the newest depth records of the frequent kinds in its period. Every visit has
// several of those, and their index time is that of the disclosure.
type newestFirst struct {
	protocol.Reader
	depth   int
	horizon time.Time // records of this time or older may have been left out; zero if none was
}

func (r *newestFirst) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] {
	frequent := q.Kind == care.KindDelivery || q.Kind == billing.KindPayment || q.Kind == "fhir-disclosure"
	if !frequent || q.From.IsZero() {
		return r.Reader.Scan(q)
	}
	q.Latest, q.Limit = true, r.depth
	return func(yield func(protocol.Record, error) bool) {
		n := 0
		for rec, err := range r.Reader.Scan(q) {
			n++
			if n == r.depth && rec.Indexed.After(r.horizon) {
				r.horizon = rec.Indexed
			}
			if !yield(rec, err) {
				return
			}
		}
	}
}

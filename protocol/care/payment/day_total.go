package payment

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// A county settles too many payments for a page to add up a month of them. A chore therefore stores the sums of each busy
// day of the running month, and pages add only what was settled since. Earlier months, which are reconciled with the
// insurer, are always summed from their records.

const (
	kindDayTotal protocol.Kind       = "pay-day-total"
	actTotalDay  protocol.ActionName = "payment.total-day"

	// minTotalled records must lie beyond a day's total before it is stored or extended.
	minTotalled = 200
	// uploadLag keeps a total behind the payments that connected stations are still sending.
	uploadLag = 2 * time.Minute
	// daysPerRun keeps the first run from holding up the other chores.
	daysPerRun = 10
	// placesPerPart keeps a record within protocol.MaxValueBytes.
	placesPerPart = 200

	lateUploadsNote = "卫生站补传的记录一般在一小时内计入"
)

// dayTotal sums what was settled from a day's start until Through. ID: the day and the number of a part. Part 0 has
// all but the Places, and the further parts have only those.
type dayTotal struct {
	Through time.Time     `json:"through,omitzero"`
	Takings care.Fen      `json:"takings,omitzero"` // for the home page of a node that still runs 0.4
	Parts   int           `json:"parts,omitzero"`
	Places  claimSums     `json:"places,omitempty"`
	Rest    protocol.Rest `json:",unknown"`
}

// period includes from and excludes to.
type period struct{ from, to time.Time }

func dayAround(t time.Time) period {
	year, month, day := t.In(care.Zone).Date()
	from := time.Date(year, month, day, 0, 0, 0, 0, care.Zone)
	return period{from, from.AddDate(0, 0, 1)}
}

func monthAround(t time.Time) period {
	year, month, _ := t.In(care.Zone).Date()
	from := time.Date(year, month, 1, 0, 0, 0, 0, care.Zone)
	return period{from, from.AddDate(0, 1, 0)}
}

func dayTotalRef(day time.Time, part int) protocol.Ref {
	return ref(kindDayTotal, care.ID(dayOf(day)+"."+strconv.Itoa(part)))
}

// readDayTotal joins a day's parts. Through is zero if the day has no total.
func readDayTotal(r protocol.Reader, day time.Time) (dayTotal, error) {
	total, err := care.ReadOrNone[dayTotal](r, dayTotalRef(day, 0))
	if err != nil {
		return total, err
	}
	for n := 1; n < total.Parts; n++ {
		part, _, err := care.Read[dayTotal](r, dayTotalRef(day, n))
		if err != nil {
			return total, err
		}
		total.Places = append(total.Places, part.Places...)
	}
	return total, nil
}

// settlements is some whole days: their stored totals, and the periods that are still to be summed from records.
type settlements struct {
	totals []dayTotal
	rest   []period
}

func settlementsIn(r protocol.Reader, days period) (s settlements, _ error) {
	from := days.from
	running := !from.Before(monthAround(r.Now()).from)
	for day := from; running && day.Before(days.to) && day.Before(r.Now()); day = day.AddDate(0, 0, 1) {
		total, err := readDayTotal(r, day)
		if err != nil {
			return s, fmt.Errorf("read a day's total: %w", err)
		}
		if total.Through.IsZero() {
			continue
		}
		if from.Before(day) {
			s.rest = append(s.rest, period{from, day})
		}
		s.totals, from = append(s.totals, total), total.Through
	}
	if from.Before(days.to) {
		s.rest = append(s.rest, period{from, days.to})
	}
	return s, nil
}

func (s *settlements) claims(r protocol.Reader) (sums claimSums, _ error) {
	for i := range s.totals {
		for _, p := range s.totals[i].Places {
			sums.of(p.Name, p.Code).add(&p)
		}
	}
	for _, p := range s.rest {
		if err := sums.add(r, p); err != nil {
			return nil, err
		}
	}
	return sums, nil
}

// sumDay reads the records of a period that begins at midnight.
func sumDay(r protocol.Reader, p period) (total dayTotal, err error) {
	total.Through = p.to
	if total.Takings, err = sumTakings(r, p); err != nil {
		return total, err
	}
	err = total.Places.add(r, p)
	return total, err
}

// dueTotals asks for the totals that are missing or behind, today's first.
func dueTotals(r protocol.Reader) (out []care.Request, _ error) {
	if r.Site() != protocol.County {
		return nil, nil
	}
	first := monthAround(r.Now()).from
	for day := dayAround(r.Now()); !day.from.Before(first) && len(out) < daysPerRun; day = dayAround(day.from.AddDate(0, 0, -1)) {
		total, err := dueTotal(r, day)
		if errors.Is(err, protocol.ErrNoIndex) {
			return nil, nil // a new county has not published its kinds yet
		}
		if err != nil {
			return nil, fmt.Errorf("total a day: %w", err)
		}
		if total == nil {
			continue
		}
		q, err := Request(actTotalDay, total)
		if err != nil {
			return nil, err
		}
		out = append(out, q)
	}
	return out, nil
}

// dueTotal is nil if what is stored for the day can stay.
func dueTotal(r protocol.Reader, day period) (*dayTotal, error) {
	stored, err := care.ReadOrNone[dayTotal](r, dayTotalRef(day.from, 0))
	if err != nil {
		return nil, err
	}
	exists, beyond := !stored.Through.IsZero(), day
	if exists {
		beyond.from = stored.Through
	}
	if sent := r.Now().Add(-uploadLag); sent.Before(day.to) {
		beyond.to = sent
	}
	if beyond.from.Before(beyond.to) {
		n, err := countUpTo(r, minTotalled, slices.Concat(takingsQueries(beyond), claimQueries(beyond)))
		if err != nil {
			return nil, err
		}
		if dayOver := beyond.to.Equal(day.to); n == minTotalled || exists && dayOver {
			total, err := sumDay(r, period{day.from, beyond.to})
			return &total, err
		}
	}
	// A station that was offline sends payments of a period that has its total. Each day is summed again in at least
	// two minutes of the hour, since the chores pause a minute between passes and so skip some. The cycle is prime, so that
	// a regular skip does not hit both.
	const cycle = 29
	if !exists || r.Now().Minute()%cycle != (day.from.Day()-1)%cycle {
		return nil, nil
	}
	return correctedTotal(r, day.from)
}

// correctedTotal is nil if a day's records still add up to its total.
func correctedTotal(r protocol.Reader, day time.Time) (*dayTotal, error) {
	stored, err := readDayTotal(r, day)
	if err != nil {
		return nil, err
	}
	total, err := sumDay(r, period{day, stored.Through})
	if err != nil {
		return nil, err
	}
	if total.Takings == stored.Takings && slices.Equal(total.Places, stored.Places) {
		return nil, nil
	}
	return &total, nil
}

// countUpTo counts the records of some queries, and stops at most.
func countUpTo(r protocol.Reader, most int, queries []protocol.Query) (records int, _ error) {
	for i := 0; i < len(queries) && records < most; i++ {
		n, _, err := care.TallyUpTo(r, queries[i], most-records) // the caller compares with most
		if err != nil {
			return 0, err
		}
		records += n
	}
	return records, nil
}

// storeDayTotal takes the sums from its input, since the county's other actions would wait while it read a day's records.
func storeDayTotal(d *care.Deed, in dayTotal) error {
	if in.Through.IsZero() {
		return nil
	}
	day := in.Through.Add(-time.Nanosecond)
	parts := []dayTotal{{Through: in.Through, Takings: in.Takings}}
	for places := range slices.Chunk(in.Places, placesPerPart) {
		parts = append(parts, dayTotal{Places: places})
	}
	parts[0].Parts = len(parts)
	for n := range parts {
		if err := put(d, dayTotalRef(day, n), "", &parts[n]); err != nil {
			return err
		}
	}
	return nil
}

package prescription

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// daysLeft gives, by medicine, the days for which what was handed out still lasts, today included.
func daysLeft(r protocol.Reader, person care.ID) (map[care.ID]int, error) {
	s, err := formMedicines(r, person)
	if err != nil {
		return nil, err
	}
	left := map[care.ID]int{}
	for i := range s.Medicines {
		for _, order := range s.Medicines[i].Holding() {
			if order.Order.Prescription == "" || order.Until < s.Today {
				continue
			}
			until, err := suppliedUntil(r, order)
			if err != nil {
				return nil, err
			}
			last, err := time.Parse(time.DateOnly, until)
			if err != nil {
				return nil, fmt.Errorf("read the last day of a supply: %w", err)
			}
			id := order.Order.Medicine
			left[id] = max(left[id], int(last.Sub(care.Today(r)).Hours()/24)+1)
		}
	}
	return left, nil
}

// suppliedUntil is the last day of an order that its own hand-outs, or those of an entry that it replaced, cover.
// In long-term use, what was left at a renewal is carried over.
func suppliedUntil(r protocol.Reader, current *summary.Statement) (string, error) {
	if current.Stored {
		return current.Until, nil
	}
	key := supplyKey{current.ID, current.Person, current.Name, current.Order, current.At.UnixNano(), current.Until}
	size := func(day string) int { return len(day) }
	return care.Derived(r, key, size, func(r protocol.Reader) (string, error) { return addUpSupplies(r, current) })
}

// supplyKey is what addUpSupplies reads of a statement.
type supplyKey struct {
	id, person care.ID
	name       string
	order      summary.Order
	at         int64
	until      string
}

func addUpSupplies(r protocol.Reader, current *summary.Statement) (until string, _ error) {
	like := chart.MedicationStatement{Person: current.Person, Dosage: chart.DosageOf(current.Order), Name: current.Name}
	plans, err := rx.PlansLike(r, &like)
	if err != nil {
		return "", err
	}
	until = rx.DayOf(current.At.AddDate(0, 0, -1))
	for i := range plans {
		t := &plans[i].Value
		if t.Because.Kind != chart.KindPrescription || t.Ended != "" && t.Ended != rx.PlanRenewed || rx.LastDayOf(t) <= until {
			continue
		}
		h, err := handedOutFor(r, plans[i].Ref)
		if err != nil {
			return "", err
		}
		if !h.protected {
			until = max(until, rx.DayOf(t.At.AddDate(0, 0, h.days-1)))
		}
	}
	until = min(until, current.Until)
	at := slices.IndexFunc(plans, func(f care.Found[chart.MedicationStatement]) bool { return f.Ref.ID == current.ID })
	if at < 0 || !current.Order.LongTerm {
		return until, nil
	}
	carried, err := carriedUntil(r, rx.SupplyRun(plans, at))
	return max(until, carried), err
}

// carriedUntil adds up what was handed out of a run of supplies. It is empty for a single one.
func carriedUntil(r protocol.Reader, run []care.Found[chart.MedicationStatement]) (string, error) {
	if len(run) < 2 {
		return "", nil
	}
	var supply rx.Supply
	for i := range run {
		h, err := handedOutFor(r, run[i].Ref)
		if err != nil {
			return "", err
		}
		if !h.protected {
			supply.Add(&run[i].Value, h.days)
		}
	}
	return supply.Until, nil
}

// handedOut is what one entry of the medication list has supplied.
type handedOut struct {
	protected bool // then days is not read
	days      int
}

type handedOutKey protocol.Ref

// handedOutFor is derived by itself, since a new supply leaves the earlier ones as they are.
func handedOutFor(r protocol.Reader, plan protocol.Ref) (handedOut, error) {
	size := func(handedOut) int { return 0 }
	return care.Derived(r, handedOutKey(plan), size, func(r protocol.Reader) (h handedOut, _ error) {
		t, rec, err := care.Read(r, chart.MedicationStatementKind, plan.ID)
		if err != nil {
			return h, err
		}
		if h.protected, err = care.IsProtected(r, rec.Head()); err != nil {
			return h, err
		}
		if !h.protected {
			h.days, err = daysHandedOut(r, plan.ID, &t)
		}
		return h, err
	})
}

// daysHandedOut is the whole course where that cannot be told: for a formula, a medicine taken as needed, or a
// prescription that this site does not hold.
func daysHandedOut(r protocol.Reader, plan care.ID, t *chart.MedicationStatement) (int, error) {
	p, _, err := care.Read(care.Unmasked(r), chart.PrescriptionKind, t.Because.ID)
	if errors.Is(err, protocol.ErrNotFound) {
		return rx.DaysHeld(t), nil
	}
	if err != nil {
		return 0, err
	}
	handout := plan[:max(strings.LastIndex(string(plan), "."), 0)] // see TakingID
	b, err := rx.ReadBalance(r, p.Lines, handout)
	if err != nil {
		return 0, err
	}
	at := slices.IndexFunc(b.Lines, func(l rx.LineBalance) bool { return l.Medicine == t.Medicine })
	if at < 0 || b.First.Person == "" || b.Formula() || t.AsNeeded {
		return rx.DaysHeld(t), nil
	}
	line, days := &b.Lines[at], t.Days
	kept := line.Handed - line.Returned
	if held := rx.DaysHeld(t); held > t.Days {
		return held * kept / max(line.Handed, 1), nil
	}
	for kept < line.Prescribed() && days > 0 && line.ForDoses(rx.DivideUp(chart.DoseCount(&line.PrescriptionLine)*days, t.Days)) > kept {
		days--
	}
	return days, nil
}

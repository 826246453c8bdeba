package medicationlist

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
)

// A long-term medicine, or a supply for at least longCourseDays, is due for renewal from renewAheadDays before its end
// until lapsedDays after.
const (
	longCourseDays = 14
	renewAheadDays = 7
	lapsedDays     = 90
)

func (u use) chartItem(person care.ID) chart.Item {
	item := chart.Item{Title: u.Title(), Terms: []string{u.Order.Amount, u.often()}, Path: personPath(person)}
	if u.Order.Medicine != "" && u.Order.Unit != "" && !u.Order.Unmeasured {
		item.Terms = []string{chart.DosageOf(u.Order).DoseRange(), u.Order.Unit, u.often()}
	}
	item.Locked = u.Protected
	return item
}

func (k checker) currentMedicines(r protocol.Reader, person care.ID) (out []chart.Item, _ error) {
	s, err := chart.SummaryOf(r, person, summary.Medicine) // chartItem locks
	if err != nil {
		return nil, err
	}
	// Judging reads the whole record, which is too slow for every chart. The county's task says when it is worth it.
	tasks, err := openTasks(care.Unmasked(r), alertTask.Reason, person)
	if err != nil {
		return nil, err
	}
	var alerts []alert
	if l, viewing := r.(*care.Look); viewing && len(tasks) > 0 {
		if alerts, err = k.openAlerts(l, l.Roster(), person, &s); err != nil {
			return nil, err
		}
	}
	for _, u := range takenIn(&s) {
		item := u.chartItem(person)
		if last := u.CourseEnd(); last != "" {
			item.Terms = append(item.Terms, "最后一天是", last)
		}
		if mark := u.mark(alerts); mark != nil {
			item = item.Marked(*mark)
		}
		out = append(out, item)
	}
	if len(mentionsIn(&s)) > 0 {
		item := chart.Item{Title: mentionsCaption, Path: personPath(person)}
		item.Locked = !slices.ContainsFunc(mentionsIn(&s), func(u use) bool { return !u.Protected })
		out = append(out, item)
	}
	return out, nil
}

func dueRenewals(r protocol.Reader, person care.ID) (out []chart.Item, _ error) {
	s, err := chart.SummaryOf(r, person, summary.Medicine) // chartItem locks
	if err != nil {
		return nil, err
	}
	uses := usesIn(&s)
	for i, e := range s.Ended {
		if ranOut := e.Current[0].Holds(); ranOut {
			uses = append(uses, use{e.Current[0], &s.Ended[i], s.Today})
		}
	}
	for _, u := range uses {
		end, _ := time.Parse(time.DateOnly, u.Until)
		due := end.Before(r.Now().AddDate(0, 0, renewAheadDays)) && !end.Before(care.Today(r).AddDate(0, 0, -lapsedDays))
		continued := u.Order.LongTerm || !u.Stored && u.Order.Days >= longCourseDays
		renewable := u.Order.Medicine != "" && !u.Order.AsNeeded && !u.Reported()
		if due && continued && renewable {
			item := u.chartItem(person)
			item.At, item.Terms = end, []string{"用药到期"}
			out = append(out, item)
		}
	}
	return out, nil
}

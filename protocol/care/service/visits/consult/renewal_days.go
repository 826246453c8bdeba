package consult

import (
	"slices"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/consultation"
)

// labelDays heads the entry whose text is the number of days that a renewal asks for.
const labelDays = "这次想开几天"

var supplyDays = []int{7, 14, 28, 56}

func daysEntry(days int) Entry {
	if days == 0 {
		return Entry{}
	}
	return Entry{Label: labelDays, Text: strconv.Itoa(days), Past: true}
}

// wantedDays is zero if the request leaves the days as they were.
func wantedDays(r protocol.Reader, c *consultation.Case) (int, error) {
	entries, err := entriesOf(r, c)
	if err != nil {
		return 0, err
	}
	for i := range entries {
		e := &entries[i].Value
		if e.Label != labelDays {
			continue
		}
		days, _ := strconv.Atoi(e.Text) // a masked text asks for nothing
		return days, nil
	}
	return 0, nil
}

// OtherDays are the choices that would change the supply of one of the medicines.
func (p renewPage) OtherDays() []int {
	return slices.DeleteFunc(slices.Clone(supplyDays), func(days int) bool {
		return !slices.ContainsFunc(p.Medicines, func(m UsualMedicine) bool { return m.DaysIf(days) != m.Days })
	})
}

// DaysIf is the medicine's supply in a request for so many days. A course is never lengthened.
func (m UsualMedicine) DaysIf(days int) int {
	if m.LongTerm {
		return days
	}
	return min(m.Days, days)
}

// renewalOrderForm is the doctor's order form, filled in as the request asks.
func renewalOrderForm(l *care.Look, c *consultation.Case, chart Chart) (any, error) {
	wanted, err := wantedMedicines(l, c)
	if err != nil {
		return nil, err
	}
	days, err := wantedDays(l, c)
	if err != nil {
		return nil, err
	}
	return chart.OrderForm(l, c.Person, wanted, days)
}

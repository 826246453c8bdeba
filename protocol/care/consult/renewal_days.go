package consult

import (
	"slices"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// labelDays heads the entry whose text is the number of days that a renewal asks for at most.
const labelDays = "这次最多开几天"

var shorterDays = []int{7, 14, 28, 56}

func daysEntry(days int) Entry {
	if days == 0 {
		return Entry{}
	}
	return Entry{Label: labelDays, Text: strconv.Itoa(days), Past: true}
}

// wantedDays is zero if the request leaves the days as they were.
func (c *Case) wantedDays(r protocol.Reader) (int, error) {
	entries, err := c.entries(r)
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

// ShorterDays are the choices that would shorten one of the medicines.
func (p renewPage) ShorterDays() []int {
	return slices.DeleteFunc(slices.Clone(shorterDays), func(days int) bool {
		return !slices.ContainsFunc(p.Medicines, func(m UsualMedicine) bool { return m.Days > days })
	})
}

// orderForm is the doctor's order form, filled in as the request asks.
func (c *Case) orderForm(l *care.Look, chart Chart) (any, error) {
	wanted, err := c.wantedMedicines(l)
	if err != nil {
		return nil, err
	}
	days, err := c.wantedDays(l)
	if err != nil {
		return nil, err
	}
	if days == 0 || chart.ShortOrderForm == nil {
		return chart.OrderForm(l, c.Person, wanted)
	}
	return chart.ShortOrderForm(l, c.Person, wanted, days)
}

package payment

import (
	"time"

	"xiangyi/protocol/care"
)

// period includes from and excludes to.
type period struct{ from, to time.Time }

func dayAround(t time.Time) period {
	from := care.StartOfDay(t)
	return period{from, from.AddDate(0, 0, 1)}
}

func monthAround(t time.Time) period {
	year, month, _ := t.In(care.Zone).Date()
	from := time.Date(year, month, 1, 0, 0, 0, 0, care.Zone)
	return period{from, from.AddDate(0, 1, 0)}
}

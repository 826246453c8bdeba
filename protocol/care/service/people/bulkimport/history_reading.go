package bulkimport

import (
	"sync"
	"time"

	"xiangyi/protocol/cache"
	"xiangyi/protocol/care/internal/summary"
)

// itemReading is what an item's words say, each part worked out on first use. Nobody may change the results.
type itemReading struct {
	protected             func() bool
	allergies, conditions func() []summary.Statement
	medicineNames         func() (names []string, qualified bool)
}

// itemReadings serves lists and exports that go through many residents, whose histories repeat the same wordings.
var itemReadings = cache.New(2<<20, 20*time.Minute, func(i Item, _ *itemReading) int {
	return 1024 + 2*summary.StatementBytes + 8*len(i.Words)
})

func (i Item) reading() *itemReading {
	i.Day = "" // no part depends on it
	if known, ok := itemReadings.Get(i); ok {
		return known
	}
	return itemReadings.GetOrSet(i, &itemReading{
		protected:     sync.OnceValue(i.namesProtected),
		allergies:     sync.OnceValue(i.allergies),
		conditions:    sync.OnceValue(i.conditions),
		medicineNames: sync.OnceValues(i.medicineNames),
	})
}

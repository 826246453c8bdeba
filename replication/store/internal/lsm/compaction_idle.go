package lsm

import (
	"slices"

	"github.com/dgraph-io/badger/v4"
)

// idleRounds is how many rounds of the guard must pass without a new table before the compactors stop.
const idleRounds = 5

// compactors stops Badger's compactors while they have no work, since each wakes twenty times a second. Work comes
// only with a new table, and they run again within two seconds of one. Writes stall after five more at the least.
type compactors struct {
	db        *badger.DB
	nextTable uint64
	idle      int // rounds
}

// adjust is one round. Badger may be closed in either state.
func (c *compactors) adjust() {
	stopped := c.idle >= idleRounds
	c.idle++
	if next := nextTableID(c.db); next != c.nextTable || c.haveWork() {
		c.nextTable, c.idle = next, 0
	}
	switch {
	case stopped && c.idle == 0:
		startCompactions(c.db)
	case c.idle == idleRounds:
		stopCompactions(c.db)
	}
}

// haveWork applies the compactors' own rule. It stays true while a compaction keeps failing.
func (c *compactors) haveWork() bool {
	due := func(l badger.LevelInfo) bool { return l.Adjusted >= 1 || l.Level == 0 && l.Score >= 1 }
	return slices.ContainsFunc(c.db.Levels(), due) || len(compactingTables(c.db)) > 0
}

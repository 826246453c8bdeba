package backup

import (
	"cmp"
	"time"

	"xiangyi/cloud/ledger"
)

const (
	// defaultLarge is the size of a full backup from which the next one waits for the increments to grow. Its proof takes
	// most of an hour.
	defaultLarge = 8 << 30
	// growthDivisor makes that next one due when the increments reach a tenth of the full backup.
	growthDivisor = 10
	// longestDays gives every month a full backup, and with it a rotation that removes erased records.
	longestDays = 28

	day  = 24 * time.Hour
	week = 7 * day
)

// isSpaced reports whether the chain's successor is due by size rather than after Every.
func (m *Manager) isSpaced(c chain) bool {
	return m.Since > 0 && c.Size >= cmp.Or(m.Large, defaultLarge)
}

// longest is the longest wait for the chain's successor. It shrinks with an Every of less than a day.
func (m *Manager) longest(c chain) time.Duration {
	if !m.isSpaced(c) {
		return m.Every
	}
	return max(m.Every, longestDays*min(m.Every, day))
}

// isOverdue finds a full backup that hangs, which nothing else shows while increments go on. The largest take days.
func (m *Manager) isOverdue(c chain, now time.Time) bool {
	return !c.Whole.IsZero() && now.Sub(c.Whole) > m.longest(c)+2*week
}

// isDue reports whether a sound chain needs a successor.
func (m *Manager) isDue(c chain) bool {
	age := m.Now().Sub(c.Whole).Abs()
	hasGrown := c.Grown >= c.Size/growthDivisor
	return age >= m.longest(c) || age >= m.Every && hasGrown
}

// spacingAfter is chain.Spacing for the successor of c.
func (m *Manager) spacingAfter(c chain, now time.Time) time.Duration {
	if !m.isSpaced(c) {
		return 0
	}
	return min(now.Sub(c.Whole), m.longest(c))
}

// retention keeps fewer full backups when they are further apart, so that they reach back about as far as they would
// at Every. It keeps two if Keep allows.
func (m *Manager) retention(c chain) ledger.Retention {
	covering := func(count int, period time.Duration) int {
		if c.Spacing <= period {
			return count
		}
		return int((time.Duration(count)*period + c.Spacing - 1) / c.Spacing)
	}
	return ledger.Retention{
		Keep:    max(covering(m.Keep, m.Every), min(m.Keep, 2)),
		Weekly:  covering(m.Weekly, max(week, m.Every)),
		Monthly: m.Monthly,
		Current: c.Made.Whole,
	}
}

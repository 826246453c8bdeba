package backup

import (
	"context"
	"errors"
	"maps"
	"path"
	"slices"
	"strings"
	"time"

	"xiangyi/cloud/archive"
)

// earlierInterval is the time between two looks at the earlier chains, which have some 10,000 files.
const earlierInterval = time.Hour

// writtenChain is the size of a chain's files as they were written.
type writtenChain struct {
	Whole      string `json:"whole"`
	Size       int64  `json:"size"`
	Increments int    `json:"increments"`
	Grown      int64  `json:"grown"` // of the increments in total
}

func (c *chain) written() writtenChain {
	return writtenChain{Whole: c.Made.Whole, Size: c.Size, Increments: c.Made.Number, Grown: c.Grown}
}

// stillKept lists a chain and those before it, without the ones that rotation has deleted.
func (m *Manager) stillKept(ctx context.Context, c chain) []writtenChain {
	if c.Made.Name == "" {
		return nil
	}
	return slices.DeleteFunc(append(slices.Clone(c.Earlier), c.written()), func(w writtenChain) bool {
		names, err := m.To.Names(ctx, w.Whole)
		return err == nil && len(names) == 0
	})
}

// checkSizes compares a chain's files with what was written. Absent files are not its concern: rotation deletes
// whole chains, and the increments of the weekly and monthly ones.
func (m *Manager) checkSizes(ctx context.Context, w writtenChain) error {
	stem := strings.TrimSuffix(w.Whole, path.Ext(w.Whole))
	sizes, err := archive.Sizes(ctx, m.To, stem)
	if err != nil {
		return err
	}
	byNumber := map[string]int64{} // a crash can leave two increments with one number, of which the later counts
	for _, name := range slices.Sorted(maps.Keys(sizes)) {
		if rest, isIncrement := strings.CutPrefix(name, stem+"-"); isIncrement {
			number, _, _ := strings.Cut(rest, "-")
			byNumber[number] = sizes[name]
		}
	}
	var grown int64
	for _, size := range byNumber {
		grown += size
	}
	if size, present := sizes[w.Whole]; present && size != w.Size { // with its .proven marker it would outlast a sound backup
		return errors.Join(errTruncated, errFullTruncated, m.Ledger.MarkFailed(ctx, m.To, w.Whole))
	}
	if len(byNumber) >= w.Increments && grown < w.Grown {
		return errTruncated
	}
	return nil
}

var errFullTruncated = errors.New("it is the full backup")

// isProvenTruncated is for a node whose newest proven full backup is not the current one.
func (m *Manager) isProvenTruncated(ctx context.Context, c chain) bool {
	i := slices.IndexFunc(c.Earlier, func(w writtenChain) bool { return w.Whole == c.Proven })
	return i >= 0 && errors.Is(m.checkSizes(ctx, c.Earlier[i]), errFullTruncated)
}

// checkEarlierIfDue looks for truncated files in the earlier chains. The caller holds m.full, so nothing is rotated
// meanwhile.
func (m *Manager) checkEarlierIfDue(ctx context.Context) {
	now := m.Now()
	if now.Sub(m.earlierCheckedAt).Abs() < earlierInterval {
		return
	}
	m.earlierCheckedAt = now
	for _, w := range m.current().Earlier {
		// A location that cannot be listed shows in the check of the current chain.
		if err := m.checkSizes(ctx, w); errors.Is(err, errTruncated) {
			m.Log.Error("a file of an earlier backup does not have the size that was written", "backup", w.Whole)
			m.mu.Lock()
			m.truncatedAt = now
			m.mu.Unlock()
		}
	}
}

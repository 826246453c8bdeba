package cluster

import (
	"context"
	"fmt"
	"strings"
	"time"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/ledger"
)

// NewestProven names the backup to recover from, as the --in of xyctl takes it, and how far its increments reach. The
// name is empty if there is none. It reads only the backup location, so it works when the records do not open.
func (b *Backups) NewestProven(ctx context.Context) (in string, until time.Time, err error) {
	if !b.To.Configured() {
		return "", time.Time{}, nil
	}
	place, err := archive.Open(b.To)
	if err != nil {
		return "", time.Time{}, fmt.Errorf("find the newest proven backup: %w", err)
	}
	c, found, err := ledger.NewestProven(ctx, place)
	if err != nil {
		return "", time.Time{}, fmt.Errorf("find the newest proven backup: %w", err)
	}
	if !found {
		return "", time.Time{}, nil
	}
	if b.To.Dir == "" {
		return c.Whole, c.Until(), nil
	}
	return strings.TrimSuffix(b.To.Dir, "/") + "/" + c.Whole, c.Until(), nil
}

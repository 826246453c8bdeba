package ledger

import (
	"context"
	"slices"
	"strings"

	"xiangyi/cloud/archive"
)

// The result of a full backup's test restore is a marker file beside it, so that it survives the node and travels with
// off-site copies. A backup with neither marker was not tested.
const (
	provenEnd = ".proven"
	failedEnd = ".failed"
)

func markerName(whole, end string) string { return strings.TrimSuffix(whole, wholeEnd) + end }

// NewestProven returns the most recent chain whose full backup passed its test restore. It needs no open ledger.
func NewestProven(ctx context.Context, p archive.Place) (c Chain, found bool, err error) {
	all, err := Chains(ctx, p, "")
	for _, c := range slices.Backward(all) {
		if c.Proven {
			return c, true, nil
		}
	}
	return Chain{}, false, err
}

package sample

import (
	"context"
	"errors"
	"fmt"
	"math"
	"time"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/protocol"
)

// Journals plays the year before now and returns each lane that the stations wrote, to train frame dictionaries on. It
// saves nothing.
func Journals(ctx context.Context, c *county.County, now time.Time) ([][]protocol.Change, error) {
	h, err := play(ctx, c, now)
	var lanes [][]protocol.Change
	if err == nil {
		lanes, err = h.journals()
	}
	if err = errors.Join(err, h.close()); err != nil {
		return nil, fmt.Errorf("play sample data: %w", err)
	}
	return lanes, nil
}

func (h *history) journals() (lanes [][]protocol.Change, err error) {
	for _, s := range h.stations {
		for lane := range protocol.Lane(protocol.Lanes) {
			changes, _, err := s.db.Journal(lane, 0, math.MaxInt, math.MaxInt)
			if err != nil {
				return nil, err
			}
			lanes = append(lanes, changes)
		}
	}
	return lanes, nil
}

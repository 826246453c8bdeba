package delivery

import (
	"context"
	"fmt"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

const prepareView protocol.ActionName = "delivery.prepare-totals"

// maxPrepared documents fill about half of the memory of care.DerivedCompact. The rest is for the hour that passes the
// bound and for other periods, since a round that evicted its own values would compare everything again each time.
const maxPrepared = 6000

// PrepareTotals compares the documents of today and yesterday, so that 上传核对 finds their outcomes in the engine's
// memory. It skips those that are unchanged since the last call, and writes nothing. The page still checks the inputs of
// each outcome, so it is right however long ago that call was.
//
// It reads an hour at a time, newest first, so that no snapshot stays open for long.
func PrepareTotals(ctx context.Context, engine *care.Engine, now time.Time) error {
	year, month, day := now.In(care.Zone).Date()
	today := time.Date(year, month, day, 0, 0, 0, 0, care.Zone)
	for hour, compared := 23, 0; hour >= -24 && compared < maxPrepared; hour-- {
		if err := ctx.Err(); err != nil {
			return err
		}
		input, err := protocol.Encode(preparedHour{From: today.Add(time.Duration(hour) * time.Hour)})
		if err != nil {
			return err
		}
		n, err := engine.Show(ctx, care.Request{Actor: care.Machine("connect"), Name: prepareView, Input: input})
		if err != nil {
			return fmt.Errorf("prepare the upload totals: %w", err)
		}
		compared += n.(int)
	}
	return nil
}

type preparedHour struct {
	From time.Time `json:"from"`
}

// prepareHour returns the number of the hour's documents.
func prepareHour(l *care.Look, in preparedHour) (int, error) {
	receivers, err := documentReceivers(l)
	if err != nil {
		return 0, err
	}
	if len(receivers) == 0 {
		return 0, nil
	}
	return compareDocuments(l, receivers, in.From, in.From.Add(time.Hour), func(protocol.Kind, *outcome) {})
}

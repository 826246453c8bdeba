package payment

import (
	"context"
	"fmt"

	"xiangyi/cloud/connect"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	service "xiangyi/protocol/care/service/visits/payment"
)

// heldByRestore reports whether the order is from before a restore that finance staff have not checked yet, and lists
// that restore for them. The platform may hold a settlement that the backup lacks, and would accept a second one.
func (j *claimant) heldByRestore(ctx context.Context) (bool, error) {
	resumed, err := read(ctx, j.Config, care.As[care.Progress](j.Resumed.Kind), j.Resumed.ID)
	if err != nil {
		return false, err
	}
	if resumed.Cursor == 0 { // the epoch of a county that was never restored
		return false, nil
	}
	check := service.Difference{Type: service.Restored, Number: care.ID(fmt.Sprint("restore-", uint64(resumed.Cursor)))}
	listed, err := read(ctx, j.Config, service.DifferenceKind, service.DifferenceRef(check.Type, check.Number).ID)
	if err != nil {
		return false, err
	}
	if !listed.Resolved.IsZero() {
		return false, nil
	}
	var earlier bool
	err = connect.View(ctx, j.Store, j.Engine, func(r protocol.Reader) error {
		v, err := j.books.Invoice(r, j.payment.Order)
		if err != nil {
			return err
		}
		earlier = v.At.Before(resumed.At)
		return nil
	})
	if _, unavailable := protocol.AsRefusal(err); unavailable { // proceed closes such a payment
		return false, nil
	}
	if err != nil {
		return false, err
	}
	if !earlier {
		return false, nil
	}
	return true, j.flag(ctx, check)
}

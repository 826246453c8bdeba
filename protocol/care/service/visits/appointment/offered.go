package appointment

import (
	"context"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

type viewer interface {
	View(ctx context.Context, read func(protocol.Reader) error) error
}

// HasClinics reports whether any clinic is scheduled from today on. A stopped one counts, since its patients must rebook.
func HasClinics(ctx context.Context, store viewer) (found bool, _ error) {
	err := store.View(ctx, func(r protocol.Reader) error {
		for rec, err := range care.Every(r, AllSessions.Since(care.Today(r))) {
			if err != nil {
				return err
			}
			state := care.DecodeOrZero[Session](rec.Head().Value).State
			if found = state == SessionOpen || state == SessionStopped; found {
				return nil
			}
		}
		return nil
	})
	return found, err
}

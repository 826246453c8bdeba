package connect

import (
	"context"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// View is how a connector reads: with links and withdrawals applied (care.Engine.ConnectorReader). One record as it is
// stored is asked for by name, with care.ReadStored. The engine is nil only in a dry run, which has no records.
func View(ctx context.Context, store protocol.Store, engine *care.Engine, look func(protocol.Reader) error) error {
	if engine == nil {
		return store.View(ctx, look)
	}
	return store.View(ctx, func(r protocol.Reader) error { return look(engine.ConnectorReader(r)) })
}

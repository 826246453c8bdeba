package uplink

import (
	"context"

	"xiangyi/replication/blobs"
)

// Prefetch downloads a public blob on the media connection, a chunk at a time while no lane has anything to send.
func (u *Uplink) Prefetch(ctx context.Context, cache blobs.FileCache, ref blobs.Ref) error {
	return cache.Fetch(ctx, &blobs.Mover{Line: large{u.second, &u.speed}, Quiet: u.quiet}, ref)
}

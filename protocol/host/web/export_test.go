package web

import "time"

// SetHeartbeat shortens the heartbeat of shared streams. It must be called before the first one opens.
func (h *Host) SetHeartbeat(every time.Duration) { h.heartbeat = every }

package store

import (
	"strconv"
	"time"
)

// scaleDown is empty in every shipped program. `BENCH=aged` sets it with the linker's -X, to play fifteen years with
// a small store.
var scaleDown string

// ScaledDown returns a size or budget that depends on how much a county stores. It returns n itself, except in a
// program that was built for `BENCH=aged`.
func ScaledDown(n int64) int64 {
	if by, err := strconv.ParseInt(scaleDown, 10, 64); err == nil {
		return max(n/by, 1)
	}
	return n
}

// ScaledInterval is ScaledDown for the time between two runs of a job. It stops at two seconds, since a sync takes as
// long in a small store as in a large one.
func ScaledInterval(d time.Duration) time.Duration {
	return max(time.Duration(ScaledDown(int64(d))), min(d, 2*time.Second))
}

// scaledFile scales a file's size down by at most 64, because Badger compacts only some tens of tables a second.
func scaledFile(n int64) int64 { return max(ScaledDown(n), n/64) }

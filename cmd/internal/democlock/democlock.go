// Package democlock lets a sandbox run its county at a later date. The offset reaches the county's processes through
// the environment, so no configuration has it, and the programs of make install and make dist ignore it.
package democlock

import (
	"fmt"
	"os"
	"time"

	"xiangyi/cmd/internal/version"
)

const variable = "XIANGYI_SANDBOX_CLOCK_OFFSET"

var offset = inherited(version.Release, os.Getenv(variable))

func inherited(release, value string) time.Duration {
	d, err := time.ParseDuration(value)
	if release != "" || err != nil {
		return 0
	}
	return d
}

// Set makes it the given time now, in this process and in those that it starts. Call it before anything reads Now.
func Set(at time.Time) error {
	if version.Release != "" {
		return fmt.Errorf("release %s keeps the machine's time: run the sandbox from its source", version.Release)
	}
	ahead := time.Until(at)
	if ahead < 0 { // the county would find its certificates not yet valid
		return fmt.Errorf("%s is in the past", at.Format(time.DateTime))
	}
	offset = ahead
	return os.Setenv(variable, offset.String())
}

// Env is the environment variable that puts one process's clock so far ahead.
func Env(ahead time.Duration) string { return variable + "=" + ahead.String() }

// Offset is how far the county's clock is ahead of the machine's.
func Offset() time.Duration { return offset }

// Now is the county's time. Do not compare it with time.Now, or use it as a deadline.
func Now() time.Time { return time.Now().Add(offset) }

// Package version answers --version for every program.
package version

import (
	"cmp"
	"fmt"
	"os"
	"runtime"

	"xiangyi/protocol/host/ops"
)

// Release is set when packaging: -ldflags "-X xiangyi/cmd/internal/version.Release=1.2.0".
var Release string

// String gives the release, source commit, Go version and platform.
func String() string {
	return fmt.Sprintf("%s (%s, %s %s/%s)", cmp.Or(Release, "devel"), cmp.Or(ops.Program(), "unknown commit"),
		runtime.Version(), runtime.GOOS, runtime.GOARCH)
}

// Asked reports whether the arguments ask for the version.
func Asked(args []string) bool {
	return len(args) > 0 && (args[0] == "--version" || args[0] == "-version" || args[0] == "version")
}

// ExitIfAsked prints the version and ends the process if its first argument asks for that.
func ExitIfAsked(program string) {
	if Asked(os.Args[1:]) {
		fmt.Println(program, String())
		os.Exit(0)
	}
}

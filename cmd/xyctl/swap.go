package main

import (
	"os"
	"os/exec"
	"slices"
	"syscall"

	"xiangyi/cmd/internal/boot"
)

// leftSwap marks the second start, so that a kernel which ignores the limit causes no third.
const leftSwap = "XIANGYI_LEFT_SWAP"

// leaveSwap starts this command again in the services' slice, which cannot swap, since many commands hold the county's
// keys. It returns if there is no need, or no way: doctor reports a host on which the slice has no effect.
func leaveSwap() {
	if os.Geteuid() != 0 || os.Getenv(leftSwap) != "" || !boot.SwapExposed() {
		return
	}
	self, err := os.Executable()
	if err != nil {
		return
	}
	scope := []string{"systemd-run", "--scope", "--quiet", "--slice=xiangyi.slice", "--property=MemorySwapMax=0", "--"}
	probe := exec.Command(scope[0], append(scope[1:], "true")...)
	if probe.Run() != nil { // there is no systemd
		return
	}
	_ = syscall.Exec(probe.Path, slices.Concat(scope, []string{self}, os.Args[1:]), append(os.Environ(), leftSwap+"=1"))
}

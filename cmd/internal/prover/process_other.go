//go:build !linux

package prover

import (
	"os"
	"os/exec"
)

func executable() string {
	path, _ := os.Executable() // an empty path fails to start
	return path
}

func startInBackground(child *exec.Cmd) error { return child.Start() }

func preferForOOMKill() {}

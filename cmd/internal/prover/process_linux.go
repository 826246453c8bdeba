package prover

import (
	"os"
	"os/exec"
	"syscall"
)

// niceness leaves the child a tenth of a contended core. At 19, a busy node would starve it.
const niceness = 10

// executable is the running program, even after an upgrade has replaced its file.
func executable() string { return "/proc/self/exe" }

// startInBackground gives the child a process group, because Linux sets a process's priority for one thread only.
func startInBackground(child *exec.Cmd) error {
	child.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	if err := child.Start(); err != nil {
		return err
	}
	_ = syscall.Setpriority(syscall.PRIO_PGRP, child.Process.Pid, niceness) // refused if it is lower already
	return nil
}

// preferForOOMKill has the kernel end this process before the node. Without /proc it goes by size.
func preferForOOMKill() { _ = os.WriteFile("/proc/self/oom_score_adj", []byte("1000"), 0) }

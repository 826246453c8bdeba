package boot

import (
	"syscall"
	"testing"
)

func TestACrashLeavesNoMemoryOnTheDisk(t *testing.T) {
	dumpable := func() uintptr {
		is, _, no := syscall.RawSyscall(syscall.SYS_PRCTL, getDumpable, 0, 0)
		if no != 0 {
			t.Fatal(no)
		}
		return is
	}
	if dumpable() == 0 {
		t.Fatal("it is so already: this proves nothing")
	}
	if err := NoDumps(); err != nil {
		t.Fatal(err)
	}
	var most syscall.Rlimit
	if err := syscall.Getrlimit(syscall.RLIMIT_CORE, &most); err != nil || most.Cur != 0 || most.Max != 0 || dumpable() != 0 {
		t.Errorf("a dump may have %d bytes, dumpable %d, %v", most.Cur, dumpable(), err)
	}
}

package main

import (
	"bufio"
	"context"
	"debug/elf"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"
)

func output(t *testing.T, program string, args ...string) string {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), program, args...).CombinedOutput()
	if err != nil {
		t.Fatalf("%s %v: %v\n%s", program, args, err, out)
	}
	return string(out)
}

// TestInteropPackages unpacks what make dist builds with dpkg, rpm and tar. It installs nothing.
func TestInteropPackages(t *testing.T) {
	if os.Getenv("INTEROP") != "1" {
		t.Skip("needs INTEROP=1, dpkg-deb and rpm")
	}
	const release = "1.2.3"
	dist, root := t.TempDir(), t.TempDir()
	output(t, "make", "-C", "../..", "dist", "VERSION="+release, "ARCHS="+runtime.GOARCH, "FORMATS=deb rpm tar", "DIST="+dist)
	name := filepath.Join(dist, "xiangyi_"+release+"_linux_"+runtime.GOARCH)
	output(t, "dpkg-deb", "-x", name+".deb", root)
	output(t, "tar", "-xzf", name+".tar.gz", "-C", dist)
	bin, sandbox := filepath.Join(root, "usr/bin"), filepath.Join(name, "bin/sandbox")

	inRPM := strings.Fields(output(t, "rpm", "--dbpath", t.TempDir(), "-qlp", name+".rpm"))
	const units = "/usr/lib/systemd/system/xiangyi-"
	for _, path := range []string{"/usr/bin/xyctl", "/usr/bin/xiangyi-cloud", "/usr/bin/xiangyi-station",
		units + "cloud.service", units + "station.service", units + "kiosk.service"} {
		if _, err := os.Stat(root + path); err != nil || !slices.Contains(inRPM, path) {
			t.Errorf("%s is missing from the deb (%v) or the rpm", path, err)
		}
	}
	for _, program := range []string{bin + "/xyctl", bin + "/xiangyi-cloud", bin + "/xiangyi-station", sandbox} {
		f, err := elf.Open(program)
		if err != nil {
			t.Fatal(err)
		}
		if slices.ContainsFunc(f.Progs, func(p *elf.Prog) bool { return p.Type == elf.PT_INTERP }) {
			t.Errorf("%s is linked dynamically", program)
		}
		_ = f.Close() // only read
		if said := output(t, program, "--version"); !strings.Contains(said, " "+release+" ") {
			t.Errorf("%s --version: %s", program, said)
		}
	}
	t.Run("sandbox without Go", func(t *testing.T) { sandboxGetsReady(t, sandbox) })
	t.Run("guides", func(t *testing.T) { followGuides(t, bin) })
}

func sandboxGetsReady(t *testing.T, program string) {
	ctx, stop := context.WithTimeout(t.Context(), 3*time.Minute)
	defer stop()
	cmd := exec.CommandContext(ctx, program)
	cmd.Dir, cmd.Env = t.TempDir(), []string{"HOME=" + t.TempDir(), "PATH=" + t.TempDir()}
	cmd.Cancel, cmd.WaitDelay = func() error { return cmd.Process.Signal(os.Interrupt) }, time.Minute
	stderr, err := cmd.StderrPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	said := ""
	for lines := bufio.NewScanner(stderr); lines.Scan(); {
		if said += lines.Text() + "\n"; strings.Contains(said, "Ready after") {
			stop()
		}
	}
	if err := cmd.Wait(); !strings.Contains(said, "Ready after") {
		t.Errorf("%v\n%s", err, said)
	}
}

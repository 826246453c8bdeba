package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"

	"xiangyi/cmd/internal/programs"
)

// place chooses the county's directory and its programs: those installed beside the sandbox, or else fresh builds.
func (o *options) place(ctx context.Context, say io.Writer) (err error) {
	if o.bin == "" {
		o.bin = installedBin()
	}
	if o.dir != "" && o.bin != "" {
		return nil
	}
	module, noSource := programs.Module(ctx)
	switch {
	case noSource != nil && o.bin == "":
		return fmt.Errorf("station and cloud are not beside this program; give --bin DIR: %w", noSource)
	case noSource != nil:
		o.dir, err = cacheDir()
		fmt.Fprintln(say, "The county's files are in", o.dir)
		return err
	case o.dir == "":
		o.dir = filepath.Join(module, ".demo")
	}
	if o.bin != "" {
		return nil
	}
	o.bin = filepath.Join(o.dir, "bin")
	fmt.Fprintln(say, "Building station and cloud …")
	return programs.Build(ctx, module, o.bin, "station", "cloud")
}

// installedBin is this program's directory if station and cloud are there too.
func installedBin() string {
	self, err := os.Executable()
	if err != nil {
		return ""
	}
	dir := filepath.Dir(self)
	for _, name := range []string{"station", "cloud"} {
		if _, err := exec.LookPath(filepath.Join(dir, name)); err != nil {
			return ""
		}
	}
	return dir
}

// cacheDir is the same at each start, for --keep, unless the user has no writable home.
func cacheDir() (string, error) {
	if cache, err := os.UserCacheDir(); err == nil && os.MkdirAll(cache, 0o700) == nil {
		return filepath.Join(cache, "xiangyi-demo"), nil
	}
	return os.MkdirTemp("", "xiangyi-demo-")
}

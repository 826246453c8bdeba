// Package programs builds what this tree delivers, for those that drive it as
// processes: the sandbox, and tests of whole counties.
package programs

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// Module finds the directory of the module that the working directory lies in: the sandbox is run from its source.
func Module(ctx context.Context) (string, error) {
	out, err := exec.CommandContext(ctx, "go", "env", "GOMOD").Output()
	if err != nil {
		return "", fmt.Errorf("find the source tree: %w", err)
	}
	dir := filepath.Dir(strings.TrimSpace(string(out)))
	if _, err := os.Stat(filepath.Join(dir, "cmd", "xyctl")); err != nil {
		return "", errors.New("the working directory is outside the source tree")
	}
	return dir, nil
}

// Build builds some of the programs below cmd into a directory. What is there and up to date stays.
func Build(ctx context.Context, module, bin string, names ...string) error {
	if err := os.MkdirAll(bin, 0o700); err != nil {
		return fmt.Errorf("build: %w", err)
	}
	args := []string{"build", "-buildvcs=false", "-ldflags=-s -w", "-o", bin + string(filepath.Separator)}
	for _, name := range names {
		args = append(args, "./cmd/"+name)
	}
	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Dir = module
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("build: %w\n%s", err, out)
	}
	return nil
}

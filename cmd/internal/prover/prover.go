// Package prover runs a backup's test restore in a child process, so that running out of descriptors, mappings or
// memory ends the test and not the node. The child opens no configuration, keystore or backup location.
//
// It is the program itself, with the arguments "prove-backup DIR". It reads the secrets as one line from stdin, and the
// backup from descriptor 3. Stdin stays open while the parent lives, and the child exits when it closes.
package prover

import (
	"bufio"
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"

	"xiangyi/cloud/ledger"
	"xiangyi/cmd/internal/boot"
	"xiangyi/protocol/seal"
)

const (
	subcommand = "prove-backup"
	// statusUnsound is a status that neither the Go runtime (2) nor a shell uses. Any other failure is no verdict.
	statusUnsound = 65
)

// InChild returns a test restore for cluster.Config. The program must call Main first.
func InChild(secrets seal.Secrets) func(ctx context.Context, backup io.Reader, dir string) error {
	return func(ctx context.Context, backup io.Reader, dir string) error {
		line, err := boot.MarshalSecrets(secrets) // each time, since an erasure changes them
		if err != nil {
			return fmt.Errorf("test restore: %w", err)
		}
		return run(ctx, append(line, '\n'), backup, dir)
	}
}

func run(ctx context.Context, secrets []byte, backup io.Reader, dir string) error {
	childEnd, toChild, err := os.Pipe()
	if err != nil {
		return fmt.Errorf("start the test restore: %w", err)
	}
	var stderr bytes.Buffer
	child := exec.CommandContext(ctx, executable(), subcommand, dir)
	child.Args[0], child.ExtraFiles, child.Stderr = os.Args[0], []*os.File{childEnd}, &stderr
	stdin, err := child.StdinPipe()
	if err == nil {
		err = startInBackground(child)
	}
	_ = childEnd.Close() // so that writes fail once the child has ended
	if err != nil {
		return errors.Join(fmt.Errorf("start the test restore: %w", err), toChild.Close())
	}
	// A failed write shows in the child's status, and the caller watches its own reader for failures.
	_, _ = stdin.Write(secrets)
	_, _ = io.Copy(toChild, backup)
	_ = toChild.Close()
	err = child.Wait()
	reason, _, _ := strings.Cut(stderr.String(), "\n") // the stack trace of a panic can hold words of keys
	if err == nil {
		return nil
	}
	if child.ProcessState.ExitCode() == statusUnsound {
		return fmt.Errorf("%w: %s", ledger.ErrUnsound, strings.TrimPrefix(reason, ledger.ErrUnsound.Error()+": "))
	}
	return fmt.Errorf("the process of the test restore: %w: %s", err, reason)
}

// Main runs the test restore and exits if this process is such a child. Otherwise it returns at once.
func Main() {
	if len(os.Args) != 3 || os.Args[1] != subcommand {
		return
	}
	err := serve(os.Args[2])
	if err == nil {
		os.Exit(0)
	}
	fmt.Fprintln(os.Stderr, strings.ReplaceAll(err.Error(), "\n", "; "))
	if errors.Is(err, ledger.ErrUnsound) {
		os.Exit(statusUnsound)
	}
	os.Exit(1)
}

func serve(dir string) error {
	preferForOOMKill() // first: NoDumps hands the files in /proc/self to root
	_ = boot.NoDumps() // the parent has warned if this system refuses
	stdin := bufio.NewReader(os.Stdin)
	line, err := stdin.ReadBytes('\n')
	if err != nil {
		return fmt.Errorf("read the secrets: %w", err)
	}
	go func() {
		_, _ = io.Copy(io.Discard, stdin)
		os.Exit(1)
	}()
	secrets, err := boot.UnmarshalSecrets(line)
	if err != nil {
		return err
	}
	return ledger.TestRestore(context.Background(), os.NewFile(3, "backup"), dir, seal.Derived(secrets), rand.Reader)
}

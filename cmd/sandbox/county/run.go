package county

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"syscall"

	"xiangyi/cmd/internal/boot"
)

// run is one life of a Process: a child process, or a call of Spec.Func.
type run struct {
	process *os.Process        // of a child
	cancel  context.CancelFunc // of a call
	wait    func() error       // returns when it has ended
	done    chan struct{}      // closed when it has ended and the state says so
}

func (p *Process) launch() (*run, error) {
	if p.spec.Func != nil {
		ctx, cancel := context.WithCancel(context.Background())
		call := func() error {
			defer cancel()
			return p.spec.Func(ctx)
		}
		return &run{cancel: cancel, wait: call, done: make(chan struct{})}, nil
	}
	log, err := os.OpenFile(p.spec.Log, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return nil, err
	}
	defer log.Close() // the child has its own copy
	cmd := exec.Command(p.spec.Path, p.spec.Args...)
	cmd.Stdout, cmd.Stderr = log, log
	cmd.SysProcAttr = apart()
	cmd.Env = append(os.Environ(), p.spec.Env...)
	if p.spec.Memory != "" {
		if err := os.MkdirAll(p.spec.Memory, 0o700); err != nil {
			return nil, err
		}
		cmd.Env = append(cmd.Env, boot.MemoryEnv(p.spec.Memory))
	}
	if err := p.spawn.start(cmd); err != nil {
		return nil, err
	}
	return &run{process: cmd.Process, wait: cmd.Wait, done: make(chan struct{})}, nil
}

func (r *run) pid() int {
	if r.process == nil {
		return 0
	}
	return r.process.Pid
}

var errShared = errors.New("a simulator that shares the sandbox's process cannot be paused")

// signal signals a child and all that it started. A call can only be ended.
func (r *run) signal(sig syscall.Signal) error {
	if r.process != nil {
		return signalTree(r.process.Pid, sig)
	}
	if sig != syscall.SIGTERM && sig != syscall.SIGKILL {
		return errShared
	}
	r.cancel()
	return nil
}

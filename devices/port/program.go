package port

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"sync"
)

// program is an instrument behind a maker's program: what it writes and reads is
// the line. It holds the closed libraries that have no place in a station's own.
type program struct {
	io.Reader
	io.WriteCloser
	end func() error
}

// run starts a program by its path and arguments, without a shell.
func run(line string) (io.ReadWriteCloser, error) {
	words := strings.Fields(line)
	if len(words) == 0 {
		return nil, fmt.Errorf("open port: no program is named")
	}
	c := exec.Command(words[0], words[1:]...)
	c.Stderr = os.Stderr // the station's log
	in, err := c.StdinPipe()
	if err != nil {
		return nil, fmt.Errorf("open port: %w", err)
	}
	out, err := c.StdoutPipe()
	if err != nil {
		return nil, fmt.Errorf("open port: %w", err)
	}
	if err := c.Start(); err != nil {
		return nil, fmt.Errorf("open port: %w", err)
	}
	return &program{out, in, sync.OnceValue(func() error {
		_ = in.Close()       // a good program ends by itself
		_ = c.Process.Kill() // and others do not
		_ = c.Wait()         // how it ended says nothing
		return nil
	})}, nil
}

// Close implements io.Closer: the program ends. It may be called twice.
func (p *program) Close() error { return p.end() }

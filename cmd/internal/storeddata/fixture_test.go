package storeddata

import (
	"archive/tar"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/klauspost/compress/zstd"

	"xiangyi/cmd/internal/programs"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol"
)

const (
	// downtime is how long after its freezing a fixture is opened, by the programs' clock. The machine's date thus
	// expires no licence, prescription or retention period. After a long gap, a node would wait for other clocks.
	downtime = time.Minute
	// stepTimeout bounds one wait on a busy machine.
	stepTimeout = 2 * time.Minute
)

// fixture is an unpacked archive, on which today's programs run.
type fixture struct {
	Manifest
	Installation
	t *testing.T
}

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func openFixture(t *testing.T, name string) *fixture {
	t.Parallel()
	bin, err := programs.Tested(t.Context())
	noError(t, err)
	f := &fixture{t: t}
	manifest, err := os.ReadFile(filepath.Join("testdata", name+".json"))
	noError(t, err)
	noError(t, json.Unmarshal(manifest, &f.Manifest))
	f.Installation = Installation{Dir: t.TempDir(), Bin: bin, Ahead: time.Until(f.Frozen.Add(downtime))}
	unpack(t, filepath.Join("testdata", name+".tar.zst"), f.Dir)
	f.replacePorts()
	f.configure(Node, "trial", true) // a fixture keeps keys and backups on one disk, for which finish would wait
	t.Cleanup(f.showLogs)
	return f
}

func unpack(t *testing.T, archive, dir string) {
	file, err := os.Open(archive)
	noError(t, err)
	defer file.Close()
	plain, err := zstd.NewReader(file)
	noError(t, err)
	defer plain.Close()
	for entries := tar.NewReader(plain); ; {
		entry, err := entries.Next()
		if errors.Is(err, io.EOF) {
			return
		}
		noError(t, err)
		path, mode := filepath.Join(dir, entry.Name), entry.FileInfo().Mode()
		if mode.IsDir() {
			noError(t, os.MkdirAll(path, mode.Perm()))
			continue
		}
		out, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE, mode.Perm())
		noError(t, err)
		_, err = io.Copy(out, entries)
		noError(t, errors.Join(err, out.Close()))
	}
}

// Blocks of ports lie below those that the sandbox and other tests choose from.
const firstPort, blockSize, blocks = 10000, 64, 75

// reservePorts binds the first port of a free block until the test ends, and returns the next.
func reservePorts(t *testing.T) int {
	for _, block := range rand.Perm(blocks) {
		first := firstPort + block*blockSize
		if l, err := net.Listen("tcp", fmt.Sprint("127.0.0.1:", first)); err == nil {
			t.Cleanup(func() { _ = l.Close() })
			return first + 1
		}
	}
	t.Fatal("no block of ports is free")
	return 0
}

var loopbackPort = regexp.MustCompile(`(127\.0\.0\.1|localhost):\d+`)

// replacePorts moves the addresses of the configuration files into one block. Nothing listens on those of external systems.
func (f *fixture) replacePorts() {
	first, ports := reservePorts(f.t), map[string]int{}
	for _, p := range []Program{Node, Station} {
		path := filepath.Join(f.Dir, p.Config)
		config, err := os.ReadFile(path)
		noError(f.t, err)
		config = loopbackPort.ReplaceAllFunc(config, func(address []byte) []byte {
			host, port, _ := strings.Cut(string(address), ":")
			if ports[port] == 0 {
				ports[port] = first + len(ports)
			}
			return fmt.Appendf(nil, "%s:%d", host, ports[port])
		})
		if len(ports) >= blockSize {
			f.t.Fatalf("%d ports do not fit in a block", len(ports))
		}
		noError(f.t, os.WriteFile(path, config, 0o600))
	}
}

// configure sets one key of a program's configuration.
func (f *fixture) configure(p Program, key string, value any) {
	path := filepath.Join(f.Dir, p.Config)
	raw, err := os.ReadFile(path)
	noError(f.t, err)
	var config map[string]json.RawMessage
	noError(f.t, json.Unmarshal(raw, &config))
	config[key], err = json.Marshal(value)
	noError(f.t, err)
	raw, err = json.Marshal(config)
	noError(f.t, err)
	noError(f.t, os.WriteFile(path, raw, 0o600))
}

// showLogs prints the end of each program's log after a failure.
func (f *fixture) showLogs() {
	if !f.t.Failed() {
		return
	}
	logs, _ := filepath.Glob(filepath.Join(f.Dir, "*.log"))
	for _, path := range logs {
		text, _ := os.ReadFile(path)
		f.t.Logf("%s ends with:\n%s", filepath.Base(path), text[max(0, len(text)-3000):])
	}
}

func (f *fixture) start(p Program) (stop func()) {
	f.t.Helper()
	ctx, cancel := context.WithCancel(f.t.Context())
	f.t.Cleanup(cancel)
	deadline := time.AfterFunc(stepTimeout, cancel)
	defer deadline.Stop()
	stop, err := f.Start(ctx, p)
	noError(f.t, err)
	f.t.Cleanup(stop)
	return stop
}

func (f *fixture) xyctl(args ...string) string {
	f.t.Helper()
	ctx, cancel := context.WithTimeout(f.t.Context(), stepTimeout)
	defer cancel()
	out, err := f.Xyctl(ctx, args...)
	noError(f.t, err)
	return out
}

func (f *fixture) await(check func() error) {
	f.t.Helper()
	ctx, cancel := context.WithTimeout(f.t.Context(), stepTimeout)
	defer cancel()
	noError(f.t, formclient.Until(ctx, check))
}

// signIn retries, since a node is ready before it has published its kinds and begun to lead.
func (f *fixture) signIn(p Program, login string) (b *formclient.Browser) {
	f.t.Helper()
	f.await(func() (err error) {
		b, err = f.SignIn(f.t.Context(), p, login, f.Passwords[login])
		return err
	})
	f.t.Cleanup(b.Close)
	return b
}

func (f *fixture) changes() []protocol.Change {
	f.t.Helper()
	changes, err := f.Changes(f.t.Context())
	noError(f.t, err)
	return changes
}

func (f *fixture) ops(p Program) string {
	at, err := f.Addresses(p)
	noError(f.t, err)
	return at.Ops
}

// finishUpgrade runs the migrations without waiting for the stations, so that the unsent Changes arrive after them.
func (f *fixture) finishUpgrade() {
	f.t.Helper()
	f.signIn(Node, "supervisor") // waits until the node leads
	f.xyctl("upgrade", "finish", "--node", f.ops(Node), "--leave", "v01,v02")
}

// connectStation starts the station and waits until it has sent what it holds.
func (f *fixture) connectStation() (stop func()) {
	f.t.Helper()
	stop = f.start(Station)
	f.await(func() error { return f.CheckSynced(f.t.Context(), Station) })
	return stop
}

package export_test

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/export"
	"xiangyi/cloud/ledger"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

// county is a one-node ledger on disk, with its backups and the keys that its recovery kit had on the first day.
type county struct {
	*ledger.Ledger
	t       *testing.T
	backups archive.Place
	kit     ledger.Trust
	ahead   atomic.Int64 // years
	cleared []string
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func newCounty(t *testing.T, moreKinds ...protocol.KindSpec) *county {
	t.Parallel()
	secrets := seal.Secrets{County: [32]byte{1}, Site: [32]byte{2}}
	var err error
	secrets.Key, err = seal.NewPrivateKey(rand.Reader)
	must(t, err)
	secrets.Persons, err = seal.NewPersons(rand.Reader)
	must(t, err)
	kit := secrets
	kit.Persons, err = seal.ParsePersons(secrets.Persons.Marshal())
	must(t, err)
	c := &county{t: t, backups: archive.Folder(t.TempDir())}
	c.kit = ledger.Trust{Keys: seal.Derived(kit), County: kit.Key.Public(), Rand: rand.Reader}
	_, transport := raft.NewInmemTransport("n1")
	c.Ledger, err = ledger.Open(ledger.Options{
		Node:      "n1",
		Dir:       t.TempDir(),
		Peers:     []ledger.Peer{{ID: "n1", Addr: "n1"}},
		Transport: transport,
		Keys:      seal.Derived(secrets),
		Kinds:     append(care.Kinds(serviceregistry.Services()), moreKinds...),
		Small:     true,
		Rand:      rand.Reader,
		Now:       c.now,
		Log:       slog.New(slog.DiscardHandler),
	})
	must(t, err)
	var running sync.WaitGroup
	running.Go(func() { _ = c.Run(t.Context()) }) // a failure shows in the next write
	t.Cleanup(func() {
		running.Wait()
		must(t, c.Close())
	})
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	for !c.IsLeader() {
		must(t, protocol.Pause(ctx, 20*time.Millisecond))
	}
	must(t, c.Raise(t.Context(), protocol.SupportedLevel()))
	for renewing := true; renewing; { // until then, values lie under keys that no erasure destroys
		must(t, protocol.Pause(ctx, 20*time.Millisecond))
		must(t, c.View(ctx, func(r protocol.Reader) (err error) {
			renewing, err = r.(*store.Snapshot).Renewing(seal.First)
			return err
		}))
	}
	return c
}

func (c *county) now() time.Time { return time.Now().AddDate(int(c.ahead.Load()), 0, 0) }

// put writes a record, named as KIND/ID, and returns its revision.
func (c *county) put(name string, subject care.ID, value string, change ...func(*protocol.Draft)) protocol.Rev {
	c.t.Helper()
	draft := protocol.Draft{Subject: subject}
	var err error
	draft.Ref, err = protocol.ParseRef(name)
	must(c.t, err)
	draft.Value, err = protocol.Canonical([]byte(value))
	must(c.t, err)
	for _, f := range change {
		f(&draft)
	}
	order := protocol.Order{Actor: protocol.Actor{ID: "d01", Role: care.Doctor}, Action: "test.put", Purpose: care.ForCare}
	done, err := c.Do(c.t.Context(), order, func(tx protocol.Tx) error {
		_, err := tx.Put(draft)
		return err
	})
	must(c.t, err)
	return done.Rev(0)
}

func (c *county) backUp() export.Job {
	b, err := c.WriteBackup(c.t.Context(), c.backups, c.now())
	must(c.t, err)
	return export.Job{
		From:     c.backups,
		Chain:    ledger.Chain{Whole: b.Name},
		Trust:    c.kit,
		Services: serviceregistry.Services(),
		Out:      filepath.Join(c.t.TempDir(), "out"),
		Progress: &export.Progress{},
		Cleared:  func(path string) { c.cleared = append(c.cleared, filepath.Base(path)) },
	}
}

// result is the content of an export, by file name.
type result map[string]string

func (c *county) export(job export.Job) result {
	c.t.Helper()
	_, err := export.Run(c.t.Context(), job)
	must(c.t, err)
	files := result{}
	must(c.t, fs.WalkDir(os.DirFS(job.Out), ".", func(name string, entry fs.DirEntry, err error) error {
		must(c.t, err)
		info, err := entry.Info()
		must(c.t, err)
		if info.Mode().Perm()&0o077 != 0 {
			c.t.Errorf("%s has mode %v", name, info.Mode())
		}
		if entry.IsDir() {
			return nil
		}
		content, err := os.ReadFile(filepath.Join(job.Out, name))
		files[name] = string(content)
		return err
	}))
	return files
}

// holding lists the files that contain a text.
func (r result) holding(text string) (names []string) {
	for name, content := range r {
		if strings.Contains(content, text) {
			names = append(names, name)
		}
	}
	return names
}

type revision struct {
	ID, Revision, Subject, Author, Site                  string
	Parents                                              []string
	Current, Conflict, Protected, EnteredInError, Masked bool
	Value                                                json.RawMessage
}

// revisions reads the lines of a record, named as KIND/ID.
func (r result) revisions(t *testing.T, name string) (found []revision) {
	t.Helper()
	kind, id, _ := strings.Cut(name, "/")
	for line := range strings.Lines(r["records/"+kind+".jsonl"]) {
		var rev revision
		must(t, json.Unmarshal([]byte(line), &rev))
		if rev.ID == id {
			found = append(found, rev)
		}
	}
	if len(found) == 0 {
		t.Fatalf("%s is not exported", name)
	}
	return found
}

// wantBeside checks what lies in the output's parent directory.
func wantBeside(t *testing.T, out, want string) {
	t.Helper()
	entries, err := os.ReadDir(filepath.Dir(out))
	must(t, err)
	var names []string
	for _, entry := range entries {
		names = append(names, entry.Name())
	}
	if got := strings.Join(names, " "); got != want {
		t.Errorf("beside the output lies %q, want %q", got, want)
	}
}

package caretest

import (
	"cmp"
	"encoding/gob"
	"fmt"
	"hash/crc32"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// SamplesEnv names a directory. When it is set, every World writes samples of its successful requests there, so that
// the roster's tests can repeat each service's real requests as somebody else.
const SamplesEnv = "XIANGYI_TEST_SAMPLES"

// samplesEach bounds what one test program writes for a name, role and site.
const samplesEach = 4

// Sample is a request that succeeded, with the records as they were before it.
type Sample struct {
	Request   care.Request
	Site      protocol.Site
	Now       time.Time
	Revisions []protocol.Head

	// Task is set in the sample of an open task. Request closes it, or is zero if the task has just been opened.
	Task care.ID
}

// sampled has, by key, the file that each kept test wrote.
var sampled = struct {
	sync.Mutex
	files map[string]map[string]string
}{files: map[string]map[string]string{}}

// makeRoom reports whether a test's sample is kept, and names the file that it displaces. The checksums of the tests'
// names decide, so that parallel tests give the same samples in every run.
func makeRoom(files map[string]string, test string) (keep bool, displaced string) {
	if files[test] != "" || len(files) < samplesEach {
		return files[test] == "", ""
	}
	last := slices.MaxFunc(append(slices.Collect(maps.Keys(files)), test), func(a, b string) int {
		return cmp.Compare(crc32.ChecksumIEEE([]byte(a)), crc32.ChecksumIEEE([]byte(b)))
	})
	displaced = files[last]
	delete(files, last)
	return last != test, displaced
}

// observe is told of each request that succeeded.
func (s *Site) observe(q care.Request, done care.Answer) {
	s.watchTasks(q, done)
	if q.Actor.Role != care.System {
		s.writeSample(fmt.Sprintf("%s_%s_%s_", q.Name, q.Actor.Role, s.site), Sample{Request: q}, done.Change)
	}
}

// writeSample adds the site's records, without those of one Change.
func (s *Site) writeSample(key string, sample Sample, without protocol.Position) {
	t, dir := s.world.t, os.Getenv(SamplesEnv)
	if dir == "" {
		return
	}
	sampled.Lock()
	defer sampled.Unlock()
	if sampled.files[key] == nil {
		sampled.files[key] = map[string]string{}
	}
	keep, displaced := makeRoom(sampled.files[key], t.Name())
	if !keep {
		return
	}
	if displaced != "" {
		if err := os.Remove(displaced); err != nil {
			t.Error(err)
		}
	}
	dir = SamplesDir(t, dir, ".")
	if err := os.MkdirAll(dir, 0o700); err != nil {
		t.Error(err)
		return
	}
	f, err := os.CreateTemp(dir, key)
	if err != nil {
		t.Error(err)
		return
	}
	defer f.Close()
	sampled.files[key][t.Name()] = f.Name()
	sample.Site, sample.Now, sample.Revisions = s.site, s.now(), s.revisionsBut(without)
	if err := gob.NewEncoder(f).Encode(sample); err != nil {
		t.Error(err)
	}
}

func (m *Model) revisionsBut(change protocol.Position) (out []protocol.Head) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for rev, r := range m.revs {
		if rev.Position != change {
			out = append(out, protocol.Head{Rev: rev, Write: r.Write, HLC: r.hlc})
		}
	}
	slices.SortFunc(out, byAge)
	return out
}

// SamplesDir is the folder below root with the samples of the package in a source directory.
func SamplesDir(t testing.TB, root, source string) string {
	source, err := filepath.Abs(source)
	if err != nil {
		t.Error(err)
	}
	return filepath.Join(root, source)
}

// ReadSample reads a file that a World wrote.
func ReadSample(t testing.TB, path string) (s Sample) {
	t.Helper()
	f, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	if err := gob.NewDecoder(f).Decode(&s); err != nil {
		t.Fatalf("read %s: %v", path, err)
	}
	return s
}

// Load replaces everything in the store by some revisions, unchecked.
func (m *Model) Load(revisions []protocol.Head) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.stampAll()
	clear(m.revs)
	clear(m.records)
	clear(m.indexes)
	clear(m.used)
	clear(m.changes)
	m.feed, m.hlc = nil, 0
	for i := range revisions {
		h := &revisions[i]
		m.keep(h.Rev, h.Write, h.HLC)
		m.hlc = max(m.hlc, h.HLC)
		m.seq[h.Rev.Lane] = max(m.seq[h.Rev.Lane], h.Rev.Seq)
	}
}

package backup

import (
	"os"
	"testing"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/archive/archivetest"
	"xiangyi/cloud/nodeapi"
)

func TestATruncatedFileIsReportedAndItsChainReplaced(t *testing.T) {
	c := newCounty(t)
	m := c.manager(c.place)
	c.write()
	c.must(m.fullIfDue(t.Context()))
	for _, victim := range []int{0, 1} { // the full backup, then an increment that is not the last
		var paths []string
		for range 3 {
			paths = append(paths, m.State().Path)
			c.write()
			c.increment(m)
		}
		c.must(m.checkPresence(t.Context()))
		info, err := os.Stat(paths[victim])
		c.must(err)
		c.must(os.Truncate(paths[victim], info.Size()-1))
		m.checkPresenceIfDue(t.Context())
		c.write()
		c.increment(m)
		if s := m.State(); s.Fault != nodeapi.BackupTruncated || s.Proven != "" || !s.At.IsZero() {
			t.Errorf("file %d: %+v", victim, s)
		}
		c.must(m.fullIfDue(t.Context()))
		if s := m.State(); s.Fault != "" || s.Proven == "" || s.TruncatedAt.IsZero() {
			t.Errorf("file %d, replaced: %+v", victim, s)
		}
		c.expectRestorable()
	}
}

func TestSizesAreComparedInABucketToo(t *testing.T) {
	c := newCounty(t)
	bucket, err := archive.Open(archive.Config{S3: archivetest.New(t).S3})
	c.must(err)
	m := c.manager(bucket)
	c.write()
	c.must(m.fullIfDue(t.Context()))
	c.write()
	c.increment(m)
	current := m.current()
	written := current.written()
	c.must(m.checkSizes(t.Context(), written))
	written.Grown++
	if err := m.checkSizes(t.Context(), written); err != errTruncated {
		t.Error(err)
	}
}

func TestRotationKeepsASoundBackupInPlaceOfATruncatedOne(t *testing.T) {
	c := newCounty(t)
	m := c.manager(c.place)
	m.Keep, m.Weekly, m.Monthly = 2, 0, 0
	full := func() string {
		c.write()
		made, _, err := m.Request(t.Context(), true, false)
		c.must(err)
		return made.Path
	}
	sound, truncated := full(), full()
	c.must(os.Truncate(truncated, 1000))
	m.checkPresenceIfDue(t.Context())
	full()
	if _, err := os.Stat(sound); err != nil {
		t.Errorf("the sound backup is gone: %v", err)
	}
	if _, err := os.Stat(truncated); err == nil {
		t.Error("the truncated backup is kept")
	}
}

func TestATruncatedFileOfAnEarlierChainIsReported(t *testing.T) {
	c := newCounty(t)
	m := c.manager(c.place)
	m.Keep, m.Monthly = 2, 3
	var paths []string
	for range 3 { // the first chain loses its increments to rotation
		c.write()
		made, _, err := m.Request(t.Context(), true, false)
		c.must(err)
		c.write()
		c.increment(m)
		paths = append(paths, made.Path, m.State().Path)
	}
	reported := func() bool {
		restarted := c.manager(c.place)
		c.must(restarted.fullIfDue(t.Context()))
		return !restarted.State().TruncatedAt.IsZero()
	}
	if reported() {
		t.Error("rotation counts as truncation")
	}
	for _, path := range []string{paths[3], paths[0]} { // an increment, and a monthly full backup
		content, err := os.ReadFile(path)
		c.must(err)
		c.must(os.Truncate(path, int64(len(content)-1)))
		if !reported() {
			t.Errorf("%s is not reported", path)
		}
		c.must(os.WriteFile(path, content, 0o600))
	}
}

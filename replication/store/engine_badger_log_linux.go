package store

import (
	"bufio"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"golang.org/x/sys/unix"
)

// memtableLog turns off read-ahead for the log of Badger's current memtable. The log is a mapped file, and read-ahead
// fills it with large folios. A commit of a few rows then dirties, and its sync writes, up to 2 MB.
//
// Badger does not expose the mapping, so it is looked up in /proc. Only the store's one writer uses this.
type memtableLog struct {
	dir    string
	number int // of the newest log; Badger counts up by one
	log    *slog.Logger
}

func watchMemtableLog(dir string, log *slog.Logger) *memtableLog {
	m := &memtableLog{dir: dir, log: log}
	names, _ := filepath.Glob(filepath.Join(dir, "*.mem")) // the pattern is sound
	for _, name := range names {
		if n, err := strconv.Atoi(strings.TrimSuffix(filepath.Base(name), ".mem")); err == nil {
			m.number = max(m.number, n-1)
		}
	}
	m.committed()
	return m
}

// committed advises the next log, if Badger has begun it.
func (m *memtableLog) committed() {
	if m == nil { // the records are read-only
		return
	}
	name := fmt.Sprintf("%05d.mem", m.number+1)
	var file unix.Stat_t
	if unix.Stat(filepath.Join(m.dir, name), &file) != nil {
		return
	}
	m.number++
	if err := adviseRandom(name, file.Ino); err != nil {
		m.log.Warn("commits may write more to the disk than they need to", "error", err)
	}
}

// adviseRandom applies MADV_RANDOM to this process's mapping of a file.
func adviseRandom(name string, inode uint64) error {
	maps, err := os.Open("/proc/self/maps")
	if err != nil {
		return fmt.Errorf("list mappings: %w", err)
	}
	defer maps.Close()
	lines := bufio.NewScanner(maps)
	for lines.Scan() {
		if !strings.HasSuffix(lines.Text(), "/"+name) {
			continue
		}
		var from, to uintptr
		var mapped uint64
		var unused string
		_, err := fmt.Sscanf(lines.Text(), "%x-%x %s %s %s %d", &from, &to, &unused, &unused, &unused, &mapped)
		if err != nil || mapped != inode {
			continue
		}
		if _, _, errno := unix.Syscall(unix.SYS_MADVISE, from, to-from, unix.MADV_RANDOM); errno != 0 {
			return fmt.Errorf("advise %s: %w", name, errno)
		}
		return nil
	}
	return errors.Join(fmt.Errorf("%s is not mapped", name), lines.Err())
}

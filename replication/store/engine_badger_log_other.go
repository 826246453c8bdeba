//go:build !linux

package store

import "log/slog"

// memtableLog has work to do only on Linux.
type memtableLog struct{}

func watchMemtableLog(string, *slog.Logger) *memtableLog { return nil }

func (*memtableLog) committed() {}

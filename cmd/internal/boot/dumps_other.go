//go:build !linux

package boot

func NoDumps() error { return nil }

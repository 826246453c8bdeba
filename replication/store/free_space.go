package store

import (
	"cmp"

	"xiangyi/replication/store/internal/disk"
)

// DiskSize is how much of a disk its rules look at, in bytes: what records need until somebody comes does not grow with
// the disk, and 15 % of two terabytes would be years of photos. 0 is 64 GiB.
type DiskSize uint64

const usualSize DiskSize = 64 << 30

// Room reads how much room the disk of a directory has, and its size, as far as the rules look.
func (d DiskSize) Room(dir string) (free, total uint64, err error) {
	if d == 0 {
		d = usualSize
	}
	free, total, err = FreeSpace(dir)
	return min(free, uint64(d)), min(total, uint64(d)), err
}

// Usage is how much of a directory's disk is used, and the use at which routine orders are refused.
func (d DiskSize) Usage(dir string) (used, limit uint64, err error) {
	free, total, err := FreeSpace(dir)
	counted := min(total, uint64(cmp.Or(d, usualSize)))
	return total - free, total - uint64(disk.RefuseOrders*float64(counted)), err
}

// FreeSpace is the room on a directory's file system, and its size, in bytes. Outside Linux it reports an empty disk.
func FreeSpace(dir string) (free, total uint64, err error) { return disk.FreeSpace(dir) }

func openSpace(o *Options) *disk.Space {
	free, dir := o.Free, o.Dir
	switch {
	case free != nil:
	case dir == "":
		free = func() (uint64, uint64, error) { return 1, 1, nil }
	default:
		free = func() (uint64, uint64, error) { return DiskSize(0).Room(dir) }
	}
	return disk.Watch(dir, o.Ballast, free, o.Log)
}

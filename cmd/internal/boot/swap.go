package boot

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// SystemEtc holds the configuration of a packaged service.
const SystemEtc = "/etc/xiangyi"

// SwapExposed reports whether the kernel can write this process's memory, and so its keys, to a disk in clear.
func SwapExposed() bool { return swapExposed(os.DirFS("/")) }

// ServiceSwapExposed is SwapExposed for the packaged service that has this configuration. Any other program is a trial
// or a test, which promises nothing about its disk.
func ServiceSwapExposed(config string) bool {
	return filepath.Dir(config) == SystemEtc && SwapExposed()
}

func swapExposed(root fs.FS) bool {
	return slices.ContainsFunc(swapAreas(root), func(area string) bool { return !safeArea(root, area) }) && maySwap(root)
}

// swapAreas lists the devices and files in /proc/swaps, whose first line is a heading. A kernel without swap lacks it.
func swapAreas(root fs.FS) (areas []string) {
	table, _ := fs.ReadFile(root, "proc/swaps")
	_, rows, _ := strings.Cut(string(table), "\n")
	for row := range strings.Lines(rows) {
		area, _, _ := strings.Cut(row, " ")
		areas = append(areas, area)
	}
	return areas
}

// safeArea accepts compressed memory and a dm-crypt device. A swap file counts as clear, whatever it lies on.
func safeArea(root fs.FS, area string) bool {
	if !strings.HasPrefix(area, "/dev/") {
		return false
	}
	device := path.Base(area)
	uuid, _ := fs.ReadFile(root, path.Join("sys/class/block", device, "dm/uuid")) // only the device mapper has one
	return strings.HasPrefix(device, "zram") || strings.HasPrefix(string(uuid), "CRYPT-")
}

// maySwap is false if the process's cgroup, or one above it, has a swap limit of zero. Only cgroup v2 has that limit.
func maySwap(root fs.FS) bool {
	groups, _ := fs.ReadFile(root, "proc/self/cgroup") // without it, nothing is known to hold the process back
	for line := range strings.Lines(string(groups)) {
		group, unified := strings.CutPrefix(strings.TrimSpace(line), "0::")
		for ; unified && strings.HasPrefix(group, "/") && group != "/"; group = path.Dir(group) {
			limit, _ := fs.ReadFile(root, path.Join("sys/fs/cgroup", group, "memory.swap.max"))
			if strings.TrimSpace(string(limit)) == "0" {
				return false
			}
		}
	}
	return true
}

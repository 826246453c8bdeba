package boot

import (
	"testing"
	"testing/fstest"
)

func TestSwapIsExposedOnlyIfItIsClearAndTheProcessMayUseIt(t *testing.T) {
	const (
		unit  = "0::/xiangyi.slice/xiangyi-station.service\n"
		slice = "sys/fs/cgroup/xiangyi.slice/memory.swap.max"
	)
	for _, c := range []struct {
		name, area, cgroup, limit string
		exposed                   bool
	}{
		{"no swap", "", unit, "max\n", false},
		{"a partition", "/dev/sda5", unit, "max\n", true},
		{"a file", "/swap.img", unit, "max\n", true},
		{"a file that is named like compressed memory", "/zram0", unit, "max\n", true},
		{"a logical volume", "/dev/dm-1", unit, "max\n", true},
		{"dm-crypt", "/dev/dm-0", unit, "max\n", false},
		{"compressed memory", "/dev/zram0", unit, "max\n", false},
		{"a limit of zero on the slice", "/dev/sda5", unit, "0\n", false},
		{"a limit above zero", "/dev/sda5", unit, "4096\n", true},
		{"cgroup v1", "/dev/sda5", "5:memory:/xiangyi.slice\n", "0\n", true},
	} {
		swaps := "Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority\n"
		if c.area != "" {
			swaps += c.area + "                               partition\t998396\t\t0\t\t-2\n"
		}
		root := fstest.MapFS{
			"proc/swaps":                   {Data: []byte(swaps)},
			"proc/self/cgroup":             {Data: []byte(c.cgroup)},
			slice:                          {Data: []byte(c.limit)},
			"sys/class/block/dm-0/dm/uuid": {Data: []byte("CRYPT-PLAIN-swap\n")},
			"sys/class/block/dm-1/dm/uuid": {Data: []byte("LVM-abc\n")},
		}
		if got := swapExposed(root); got != c.exposed {
			t.Errorf("%s: exposed is %v, want %v", c.name, got, c.exposed)
		}
	}
}

package main

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol/host/ops"
	"xiangyi/replication/scrub"
)

func TestTheDoctorJudgesChecksAndCapacity(t *testing.T) {
	for _, c := range []struct {
		want     string
		check    scrub.Status
		resource ops.Resource
	}{
		{"", scrub.Status{}, ops.Resource{Name: ops.Descriptors, Used: 90, Limit: 1024}},
		{"", scrub.Status{}, ops.Resource{Name: ops.Mappings, Used: 900, Limit: 65530, Known: true, Days: 366}},
		{"", scrub.Status{}, ops.Resource{Name: ops.Mappings, Used: 900, Limit: packagedLimit, Known: true, Days: 300}},
		{"", scrub.Status{}, ops.Resource{Name: ops.Disk, Used: 60, Limit: 100, Known: true, Days: 300}},
		{"limit-low", scrub.Status{}, ops.Resource{Name: ops.Mappings, Used: 900, Limit: 65530, Known: true, Days: 365}},
		{"limit-low", scrub.Status{}, ops.Resource{Name: ops.Descriptors, Used: 40_000, Limit: 65536}},
		{"capacity", scrub.Status{}, ops.Resource{Name: ops.Disk, Known: true, Days: 180}},
		{"check-late", scrub.Status{Overdue: true}, ops.Resource{}},
		{"check-late", scrub.Status{Stalled: true}, ops.Resource{}},
		{"check-failed", scrub.Status{Fault: "entry 7: it is missing"}, ops.Resource{}},
	} {
		all := well()
		all[1].node.Checks, all[1].node.Machine.Capacity = []scrub.Status{c.check}, &[]ops.Resource{c.resource}
		all[3].station.Checks, all[3].station.Machine = all[1].node.Checks, all[1].node.Machine
		got := ""
		for _, f := range diagnose(all) {
			got += f.Code
		}
		if got != c.want+c.want {
			t.Errorf("%+v, %+v: found %q, want %q of node and station", c.check, c.resource, got, c.want)
		}
	}
}

func TestTheDoctorSaysWhatIsNotKnownYet(t *testing.T) {
	all := well()
	tables := scrub.Status{Name: "tables", Oldest: noon}
	disk := ops.Resource{Name: ops.Disk, Known: true, Days: 36500}
	all[0].node.Checks = []scrub.Status{tables, {Name: "proof-log", Oldest: noon.AddDate(0, 0, -41)}}
	all[0].node.Machine.Capacity = &[]ops.Resource{disk, {Name: ops.Mappings, Known: true, Days: 700}}
	all[1].node.Checks = []scrub.Status{tables, {Name: "proof-log"}, tables}
	all[1].node.Machine.Capacity = &[]ops.Resource{disk, {Name: ops.Mappings}}
	all[2] = answer{err: errors.New("does not answer")}
	all[3].station.Machine.Capacity = &[]ops.Resource{disk}
	for zh, want := range map[bool]string{
		false: `- n1: oldest check: 41 days ago (proof-log); at the present rate it first runs out of memory mappings, in about 700 days
- n2: oldest check: not known yet, a first pass has not ended
- v01: oldest check: not known yet, a first pass has not ended; disk and limits last over ten years at the present rate
`,
		true: `- n1: 最旧的校验：41 天前（proof-log）；按目前的速度，最先用完的是内存映射数，约 700 天后
- n2: 最旧的校验：尚不清楚，第一轮还没有查完
- v01: 最旧的校验：尚不清楚，第一轮还没有查完；按目前的速度，磁盘和系统限额十年内够用
`,
	} {
		var got strings.Builder
		if err := tellOutlook(&got, all, zh); err != nil || got.String() != want {
			t.Errorf("%v:\n%s", err, &got)
		}
	}
}

func TestThePackagesSetTheLimitThatTheDoctorExpects(t *testing.T) {
	for file, setting := range map[string]string{
		"deploy/systemd/xiangyi-cloud.service":   "LimitNOFILE=",
		"deploy/systemd/xiangyi-station.service": "LimitNOFILE=",
		"deploy/package/sysctl.conf":             "vm.max_map_count = ",
	} {
		if !strings.Contains(repositoryText(t, file), fmt.Sprint(setting, packagedLimit, "\n")) {
			t.Errorf("%s does not set %s%d", file, setting, packagedLimit)
		}
	}
}

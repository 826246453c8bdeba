package main

import (
	"fmt"
	"io"
	"strings"
	"time"

	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/host/ops"
	"xiangyi/replication/scrub"
)

// packagedLimit is what the packages set for descriptors (deploy/systemd) and mappings (deploy/package/sysctl.conf).
const packagedLimit = 1 << 20

// resourceWords name each resource, and say how to get more of it.
var resourceWords = map[string]struct{ en, zh, do, doZH string }{
	ops.Disk: {"disk space", "磁盘空间", "give it a larger disk; delete none of our files", "更换或扩大硬盘；不要删除本系统的文件"},
	ops.Descriptors: {"file descriptors", "文件描述符",
		"set LimitNOFILE in its systemd unit to 1048576 or more, and restart it", "把服务的 LimitNOFILE 调到 1048576 或更高，然后重启"},
	ops.Mappings: {"memory mappings", "内存映射数",
		"set vm.max_map_count in /etc/sysctl.d to 1048576 or more, and run sysctl --system",
		"在 /etc/sysctl.d 里把 vm.max_map_count 调到 1048576 或更高，然后运行 sysctl --system"},
}

func (a *answer) machineAndChecks() (ops.Machine, []scrub.Status) {
	if a.station != nil {
		return a.station.Machine, a.station.Checks
	}
	return a.node.Machine, a.node.Checks
}

// ofChecksAndCapacity reports background checks that failed or are late, and resources that run out.
func (a *answer) ofChecksAndCapacity(add func(code string, grave bool, what, do, whatZH, doZH string)) {
	m, checks := a.machineAndChecks()
	for _, c := range checks {
		if c.Fault != "" {
			add("check-failed", true, fmt.Sprintf("its check %s has found damage: %s", c.Name, c.Fault),
				"keep every disk as it is; stop this node and run xyctl audit verify --data on it",
				fmt.Sprintf("后台校验 %s 发现记录不符：%s", c.Name, c.Fault), "保留所有磁盘原样；停止该节点，对它运行 xyctl audit verify --data")
		}
		const do, doZH = "keep it running, and look for \"background check\" in its log", "保持开机，并在日志里查找 “background check”"
		if c.Stalled {
			add("check-late", false, fmt.Sprintf("its check %s has stood still for over %d days", c.Name, days(scrub.MaxStall)), do,
				fmt.Sprintf("后台校验 %s 已停滞 %d 天以上", c.Name, days(scrub.MaxStall)), doZH)
		} else if c.Overdue {
			add("check-late", false, fmt.Sprintf("its check %s has not reached some data for over %d days", c.Name, days(scrub.MaxAge)), do,
				fmt.Sprintf("后台校验 %s 有一部分数据超过 %d 天没有查到", c.Name, days(scrub.MaxAge)), doZH)
		}
	}
	for _, r := range m.Resources() {
		w := resourceWords[r.Name]
		// A node that takes a snapshot holds its tables twice, so half the limit matters even without growth.
		matters := r.RunsOutWithin(365) || r.Used > r.Limit/2
		if r.RunsOutWithin(fleet.ShortRunway) {
			add("capacity", false, fmt.Sprintf("at the present rate it runs out of %s in about %d days", w.en, r.Days), w.do,
				fmt.Sprintf("按目前的速度，%s约 %d 天后用完", w.zh, r.Days), w.doZH)
		} else if r.Name != ops.Disk && r.Limit < packagedLimit && matters {
			add("limit-low", false, fmt.Sprintf("it uses %d of %d %s, a lower limit than the packages set", r.Used, r.Limit, w.en), w.do,
				fmt.Sprintf("%s已用 %d，限额 %d 低于安装包的设置", w.zh, r.Used, r.Limit), w.doZH)
		}
	}
}

func days(d time.Duration) int { return int(max(d, 0) / scrub.Day) }

// tellOutlook prints for each machine the age of its oldest check, and how long its resources last. These are no
// findings: what is not known yet is neither fine nor a fault.
func tellOutlook(out io.Writer, all []answer, zh bool) error {
	say := func(en, cn string, args ...any) string {
		if zh {
			return fmt.Sprintf(cn, args...)
		}
		return fmt.Sprintf(en, args...)
	}
	for i := range all {
		if all[i].err != nil {
			continue
		}
		m, checks := all[i].machineAndChecks()
		parts := []string{say("oldest check: not known yet, a first pass has not ended", "最旧的校验：尚不清楚，第一轮还没有查完")}
		if c := oldestCheck(checks); !c.Oldest.IsZero() {
			parts[0] = say("oldest check: %d days ago (%s)", "最旧的校验：%d 天前（%s）", days(m.Now.Sub(c.Oldest)), c.Name)
		}
		switch r := m.FirstToRunOut(); {
		case !r.Known: // a new machine has too few samples, and there is nothing to do about that
		case r.Days >= fleet.LongRunway:
			parts = append(parts, say("disk and limits last over ten years at the present rate", "按目前的速度，磁盘和系统限额十年内够用"))
		default:
			w := resourceWords[r.Name]
			parts = append(parts, say("at the present rate it first runs out of %[1]s, in about %[3]d days",
				"按目前的速度，最先用完的是%[2]s，约 %[3]d 天后", w.en, w.zh, r.Days))
		}
		if _, err := fmt.Fprintf(out, "- %s: %s\n", all[i].name(), strings.Join(parts, say("; ", "；"))); err != nil {
			return err
		}
	}
	return nil
}

// oldestCheck has a zero Oldest if any check has.
func oldestCheck(checks []scrub.Status) (oldest scrub.Status) {
	for i, c := range checks {
		if i == 0 || c.Oldest.Before(oldest.Oldest) {
			oldest = c
		}
	}
	return oldest
}

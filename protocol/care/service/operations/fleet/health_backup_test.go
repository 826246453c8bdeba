package fleet

import (
	"strings"
	"testing"
	"time"
)

func TestANodesRowGivesTheAgeOfItsProvenBackup(t *testing.T) {
	now := time.Date(2030, 5, 6, 4, 0, 0, 0, time.UTC)
	clock := now.Add(time.Hour) // the node's
	before := func(d time.Duration) *BackupReport { return &BackupReport{true, clock.Add(-d)} }
	for _, c := range []struct {
		report *BackupReport
		text   string
		number int
	}{
		{nil, "不明", 0},
		{&BackupReport{}, "不做备份", 0},
		{&BackupReport{Kept: true}, "暂无", 0},
		{before(3 * time.Minute), "分钟前", 4},
		{before(5 * time.Hour), "小时前", 5},
		{before(72 * time.Hour), "天前", 3},
		{before(-72 * time.Hour), "不明", 0},
	} {
		contact := Contact{Reported: now, Health: &Health{Clock: clock, Backup: c.report}}
		got := healthRow(&Machine{Node: true, Contact: contact}, now.Add(time.Minute)).Backup
		if !strings.Contains(got.Text, c.text) || got.Number != c.number {
			t.Errorf("%+v: %+v", c.report, got)
		}
	}
}

func TestAStationIsAwaitedUntilItsFirstReportIsDue(t *testing.T) {
	now := time.Date(2030, 5, 6, 4, 0, 0, 0, time.UTC)
	for listening, overdue := range map[time.Duration]bool{time.Second: false, ReportInterval: false, 2 * ReportInterval: true} {
		m := Machine{Since: now.Add(-listening), Contact: Contact{At: now}}
		m.assess(now, time.Hour)
		advice := healthRow(&m, now).Advice
		if m.Severity() != Unknown || (advice == Unreported.Advice()) != overdue {
			t.Errorf("after %v: %v, %s", listening, m.Problems, advice)
		}
	}
}

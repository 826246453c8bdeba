package dashboard_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/oversight/dashboard"
	"xiangyi/protocol/care/service/visits/referral"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/codec/table"
)

func TestMonthlyReport(t *testing.T) {
	f := setUp(t)
	f.useEverything()
	if !caretest.Show[dashboard.Overview](f.county, supervisor, "dashboard.overview", nil).Incomplete {
		t.Error("complete before anything was counted")
	}
	p := f.overview("", "")
	f.expect(p.Functions, "智能导诊 2 0 50% 无数据", "预约挂号 3 1 50% 12", "便捷支付 1 0 100%", "图文问诊 1 0 100% 5",
		"报告查询及打印 2 0 50%", "报告解读 1 0 0%", "复诊续方 1 0 100%", "健康咨询 1 0 100%", "自助开单 1 0 100% 90",
		"基层医院会诊 1 1 无数据 无数据", "健康体检 1 0 0%", "健康讲堂 1 0 100%")
	f.expect(p.Sites, "East 16 64.3% 12 5 66.7% 1 50% 100% 1 2030-01-07", "West"+strings.Repeat(" 无数据", 10))
	f.expect(p.Details, "评价数 3 无数据", "投诉按时答复率 0%", "审方等待（分钟） 6", "按时修复率 100%", "修复用时（小时） 1.5")
	f.expect(f.overview("", "v02").Months, "2030-01 无数据")
	if bars := p.Charts[0].Bars; p.Incomplete || p.Silent != 1 || !p.Updated.Equal(f.Now()) || bars[10].Height != 0 {
		t.Errorf("freshness or chart: %+v", p)
	}
	for _, month := range []string{"2030-02", "2029-13", "0001-01", "May"} {
		f.county.ShowRefused("month-wrong", supervisor, "dashboard.export", object{"month": month})
	}
	f.county.ShowRefused("not-found", supervisor, "dashboard.overview", object{"site": "v99"})

	f.county.Do(supervisor, "dashboard.assign", dashboard.Assignment{Title: "=1+1", Owner: doctor.ID, Due: "2030-01-09"})
	file := caretest.Show[care.File](f.county, supervisor, "dashboard.export", nil)
	sheets, err := table.Read(file.Data)
	for _, want := range []string{"[服务量 16 无数据]", "[East 16 ", "[West 无数据", "[=1+1 2030-01", "2030-01-07 08:00:00"} {
		if !strings.Contains(fmt.Sprint(sheets), want) {
			t.Errorf("no %q in %v, %v", want, sheets, err)
		}
	}
}

func TestLateRecordsCountOnceInTheirOwnMonth(t *testing.T) {
	f := setUp(t)
	january := time.Date(2030, 1, 31, 23, 59, 0, 0, care.Zone)
	f.At(january)
	f.station.Cut()
	f.put("appointment", "a", object{"at": january, "state": "booked"})
	f.put("appointment", "b", object{"at": january.Add(time.Minute).UTC(), "state": "booked"})
	f.Advance(72 * time.Hour)
	f.expect(f.overview("", "").Months, "2030-01 无数据")
	f.station.Restore()
	f.expect(f.overview("", "").Months, "2030-01 1 无数据 无数据 无数据 无数据 0 无数据 0%", "2030-02 1")
	f.put("appointment", "a", object{"at": january, "state": "seen"})
	f.put("appointment", "b", object{"at": january, "state": "rescheduled"})
	f.expect(f.overview("", "v01").Months, "2030-01 1 100%", "2030-02 0")
	last := f.county.Last()
	if f.overview("", ""); f.county.Last() != last {
		t.Error("an idle aggregator writes")
	}
}

func TestUploadDelayCountsWhileTheCountyIsQuiet(t *testing.T) {
	for outage, timely := range map[time.Duration]string{50 * time.Minute: "100%", 3 * time.Hour: "0%"} {
		f := setUp(t)
		running := serviceregistry.DashboardAggregator(f.county.Model)
		poll := func() {
			f.Settle()
			if err := running.CatchUp(t.Context()); err != nil {
				t.Fatal(err)
			}
		}
		poll()
		f.station.Cut()
		f.put("appointment", "a", object{"at": f.Now(), "state": "booked"})
		f.Advance(outage)
		poll()
		f.station.Restore()
		poll()
		f.expect(f.overview("", "").Months, "2030-01 1 无数据 无数据 无数据 无数据 0 无数据 "+timely)
	}
}

func TestAnUploadThatNoLeaderDatedIsNeitherTimelyNorLate(t *testing.T) {
	f := setUp(t)
	f.overview("", "")
	f.station.Cut()
	f.put("appointment", "a", object{"at": f.Now(), "state": "booked"})
	f.Advance(3 * time.Hour)
	f.station.Restore()
	f.expect(f.overview("", "").Months, "2030-01 1 无数据 无数据 无数据 无数据 0 无数据 无数据")
}

// failing stores a Change and loses the answer.
type failing struct{ protocol.Store }

func (s failing) Do(ctx context.Context, o protocol.Order, act func(protocol.Tx) error) (protocol.Change, error) {
	c, err := s.Store.Do(ctx, o, act)
	return c, errors.Join(err, protocol.ErrUnknown)
}

func TestInterruptedCountResumesWithoutDoubling(t *testing.T) {
	f := setUp(t)
	for i := range 120 {
		f.put("payment", care.ID(fmt.Sprint("n", i)), object{"at": f.Now().AddDate(0, -i%2, 0), "site": fmt.Sprint("s", i)})
	}
	for range 2 {
		if err := f.count(failing{f.county.Model}); !errors.Is(err, protocol.ErrUnknown) {
			t.Fatal(err)
		}
	}
	p := f.overview("", "")
	if f.expect(p.Months, "2030-01 60", "2029-12 60"); p.Sites.Pager.Pages != 2 {
		t.Errorf("pager: %+v", p.Sites.Pager)
	}
}

func TestReferralsAreCountedByStation(t *testing.T) {
	f := setUp(t)
	step := func(state string) object { return object{"site": "v01", "at": f.Now(), "state": state} }
	f.put(referral.KindProgress, "waiting", step("sent"))
	f.put(referral.KindProgress, "back", step("sent"), step("accepted"), step("returned"))
	f.put(referral.KindProgress, "withdrawn", step("sent"), step("withdrawn"))
	f.expect(f.overview("2030-01", "").Outpatients, "East 0 0 2 1")
}

func TestUnreadableRecordsAreShown(t *testing.T) {
	f := setUp(t)
	f.put("triage", "undated", object{})
	f.put("triage", "malformed", object{"at": 7})
	f.put("consult-case", "newer", object{"at": f.Now(), "type": "unknown"})
	f.expect(f.overview("", "").Details, "无法统计的记录 3")
	f.put("triage", "undated", object{"at": f.Now()})
	if p := f.overview("", ""); p.Unreadable != 2 || p.Charts[0].Value != "1" {
		t.Errorf("%d unreadable, volume %s", p.Unreadable, p.Charts[0].Value)
	}
}

func TestFindingBecomesATask(t *testing.T) {
	f := setUp(t)
	for code, in := range map[protocol.Code]dashboard.Assignment{
		"title-missing": {Title: " ", Owner: doctor.ID, Due: "2030-01-08"},
		"owner-missing": {Title: "Long waits", Due: "2030-01-08"},
		"day-wrong":     {Title: "Long waits", Owner: doctor.ID, Due: "2030-01-06"},
	} {
		f.county.Refused(code, supervisor, "dashboard.assign", in)
	}
	in := dashboard.Assignment{Site: "v01", Title: "Long waits", Owner: doctor.ID, Due: "2030-01-08"}
	id := f.county.Do(supervisor, "dashboard.assign", in).About.ID
	nextDay := func(owner, escalated int) {
		t.Helper()
		f.Advance(24 * time.Hour)
		f.Chores()
		f.Settle()
		if a, b := tasks(f.station, care.Doctor, id), tasks(f.county, care.Supervisor, id); a != owner || b != escalated {
			t.Errorf("the owner has %d tasks and the supervisor %d", a, b)
		}
	}
	nextDay(1, 0)
	f.station.Cut()
	nextDay(1, 1)
	done := dashboard.Resolution{ID: id, Result: "We open earlier"}
	f.county.Refused("not-owner", scheduler, "dashboard.resolve", done)
	f.county.Refused("result-missing", doctor, "dashboard.resolve", dashboard.Resolution{ID: id})
	if page := caretest.Show[dashboard.FindingPage](f.station, doctor, "dashboard.finding", object{"id": id}); len(page.Fields) != 1 {
		t.Errorf("the desk shows %+v", page)
	}
	f.station.Do(doctor, "dashboard.resolve", done)
	f.station.Restore()
	f.Settle()
	f.county.Refused("done-already", supervisor, "dashboard.resolve", done)
	nextDay(0, 0)
	list := caretest.Show[dashboard.FindingList](f.county, supervisor, "dashboard.findings", nil)
	f.expect(list.Table, "Long waits 2030-01 East The doctor 2030-01-08")
}

func TestTranslations(t *testing.T) {
	caretest.SoundScreens(t, dashboard.Service().Screens, os.DirFS("."), "export.go")
}

func TestAQueueCountsOnlyForTheWait(t *testing.T) {
	f := setUp(t)
	waiting := object{"site": "v01", "at": f.Now(), "state": "waiting"}
	called := func(after time.Duration) object {
		return object{"site": "v01", "at": f.Now(), "state": "called", "claimed": f.Now().Add(after)}
	}
	f.put("arrival", "twice", waiting, called(12*time.Minute), called(time.Hour))
	f.put("arrival", "direct", called(0))
	f.put("arrival", "waits", waiting)
	f.expect(f.overview("", "").Months, "2030-01 0 无数据 12")
}

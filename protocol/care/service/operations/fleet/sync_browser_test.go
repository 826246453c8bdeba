package fleet_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/care/service/operations/stations"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

// syncExamples are a station that uploads a backlog, one that is offline, and one of release 0.7.
func syncExamples(now time.Time) []fleet.Machine {
	ago := func(hours time.Duration) time.Time { return now.Add(-hours * time.Hour) }
	span := func(from, to time.Duration) fleet.Span { return fleet.Span{From: ago(from).Unix(), To: ago(to).Unix()} }
	station := func(name string, heard time.Time, sync *fleet.Sync, online ...fleet.Span) fleet.Machine {
		health := &fleet.Health{Clock: heard, DiskFree: 30 << 30, DiskTotal: 64 << 30, Sync: sync}
		return fleet.Machine{Name: name, Contact: fleet.Contact{At: heard, Reported: heard, Health: health, Online: online}}
	}
	backlog := &fleet.Sync{Kbps: 256, Seconds: 300, Queues: []fleet.Queue{
		{Lane: protocol.Clinical, Count: 1240, Bytes: 92_000, Oldest: ago(50)},
		{Lane: fleet.Photos, Count: 31, Bytes: 9_300_000, Oldest: ago(49)},
	}}
	return []fleet.Machine{
		station("v01", now, backlog, span(200, 130), span(129, 90), span(84, 50), span(1, 0)),
		station("v02", ago(1), &fleet.Sync{}, span(100, 1)),
		station("v03", now, nil, span(200, 0)),
	}
}

func TestSyncPagesInABrowser(t *testing.T) {
	first := webtest.Browser(t, 1366, 768)
	source := func(r protocol.Reader) ([]fleet.Machine, error) { return syncExamples(r.Now()), nil }
	service := fleet.OnNode(source, fleet.NoAlarmGaps)
	service.Contributes = append(service.Contributes,
		care.HostState[stations.SyncSource]{Value: func(site protocol.Site, now time.Time) any {
			all := syncExamples(now)
			return all[slices.IndexFunc(all, func(m fleet.Machine) bool { return m.Name == string(site) })].SyncState(now)
		}},
		care.HostState[fleet.OwnSync]{Value: func(l *care.Look) (fleet.SyncState, error) {
			c := syncExamples(l.Now())[0].Contact
			return fleet.OwnSyncState(*c.Health.Sync, c.Online, l.Now()), nil
		}})
	services := serviceregistry.Services()
	services[slices.IndexFunc(services, func(s care.Service) bool { return s.Name == service.Name })] = service
	w := caretest.New(t, services...)
	sites := pagetest.Sites{Services: services, Station: w.Station("v01"), County: w.County(), Now: w.Now}
	sites.Mount = func(h *web.Host) {
		if h.Channel == care.Desk {
			h.Fresh = func(context.Context) screen.Freshness {
				return screen.Freshness{AsOf: w.Now(), Sync: screen.Sync{State: screen.SyncDelivered, Page: fleet.SyncPath}}
			}
		}
	}
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		operator := care.Actor{ID: "o01", Role: care.Operator, Assurance: 2, Terminal: "portal"}
		portal := sites.Serve(t, first, pagetest.On(care.Portal, lang), operator)
		portal.Open(fleet.HealthPath)
		portal.Check("county", "1 个站不明 · 最后所知 1240 条记录", "Unknown at 1 of the stations · last known 1240 records")
		offline := webtest.Eval[string](t, portal.Tab, `document.querySelector("tr:has([href='/stations/v02'])").innerText`)
		if !strings.Contains(offline, "待上传 不明") && !strings.Contains(offline, "Backlog Unknown") {
			t.Errorf("the offline station's row says %s", offline)
		}
		portal.Open("/stations/v01")
		portal.Check("draining", "中断 3 次，共 2 天", "outages 3, in all 2 days")
		portal.Open("/stations/v02")
		portal.Check("offline", "中断 1 次，共 1 小时", "outages 1, in all 1 h")
		portal.Open("/stations/v03")
		portal.Check("old", "旧版程序不上报这些数字", "An older program does not report them")

		desk := sites.Serve(t, first, pagetest.On(care.Desk, lang), care.Actor{ID: "v11", Role: care.Doctor})
		desk.Press(".sync a")
		desk.Check("own", "1240 条记录 + 31 份照片或录音", "1240 records + 31 photos or recordings")
	}
}

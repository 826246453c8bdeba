package fleet

import (
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/operations/delivery"
	"xiangyi/protocol/care/service/operations/stations"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/release"
)

func TestRowShowsFreeSpaceAndOnlyExistingDevices(t *testing.T) {
	for _, c := range []struct {
		health        Health
		disk, devices string
	}{
		{Health{DiskFree: 24 << 30, DiskTotal: 64 << 30}, "24.0 GiB", ""},
		{Health{DiskFree: 64 << 30, DiskTotal: 64 << 30, Devices: 3, Faulty: 1}, "≥ 64.0 GiB", "2/3"},
		{Health{}, "—", ""},
	} {
		row := healthRow(&Machine{Contact: Contact{Health: &c.health}}, time.Time{})
		if row.Disk != c.disk || row.Devices != c.devices {
			t.Errorf("%+v: disk %q, devices %q", c.health, row.Disk, row.Devices)
		}
	}
}

func TestRowShowsOnlyANoticeableClockOffset(t *testing.T) {
	now := time.Now()
	for offset, want := range map[time.Duration]string{0: "", -2 * time.Second: "", time.Minute: "+60 s", -time.Minute: "-60 s"} {
		row := healthRow(&Machine{Contact: Contact{Reported: now, Health: &Health{Clock: now.Add(offset)}}}, now)
		if row.Clock != want {
			t.Errorf("an offset of %v shows as %q", offset, row.Clock)
		}
	}
}

func TestHealthPageLinksToAFailingInterface(t *testing.T) {
	noMachines := func(protocol.Reader) ([]Machine, error) { return nil, nil }
	c := caretest.New(t, identity.Service(), delivery.Service(), OnNode(noMachines, NoAlarmGaps)).County()
	failing := []care.Count{{Label: "接口异常", Icon: "triangle-alert", Path: "/delivery", Count: 1}}
	for _, step := range []struct {
		reason string
		want   []care.Count
	}{{"没有登记合作方", failing}, {"", nil}} {
		c.Do(care.Machine("connect"), delivery.ReportQueue, delivery.Queue{ID: "p", System: care.Platform, Reason: step.reason})
		got := caretest.Show[HealthPage](c, operator, "fleet.health", nil).Interfaces
		if !slices.Equal(got, step.want) {
			t.Errorf("reason %q: %+v", step.reason, got)
		}
	}
}

func TestAnOfflineStationsRowHasItsPhoneNumber(t *testing.T) {
	const phone = "0774-1234567"
	offline := func(r protocol.Reader) ([]Machine, error) {
		return Stations(r, []protocol.Site{"v01"}, r.Now().Add(-time.Hour))
	}
	c := caretest.New(t, identity.Service(), catalogue.Service(), stations.Service(), OnNode(offline, NoAlarmGaps)).County()
	c.Seed(care.OrganisationKind.Ref("v01"), "", &care.Organisation{Name: "示例村卫生站", Site: "v01", Phone: phone})
	if rows := caretest.Show[HealthPage](c, operator, "fleet.health", nil).Rows; len(rows) != 1 || rows[0].Phone != phone {
		t.Errorf("the rows are %+v", rows)
	}
}

func TestUpdatePageNamesAStationsBuild(t *testing.T) {
	var reported Health
	source := func(protocol.Reader) ([]Machine, error) {
		return []Machine{{Name: "v01", Contact: Contact{Health: &reported}}}, nil
	}
	w := caretest.New(t, identity.Service(), catalogue.Service(), OnNode(source, NoAlarmGaps))
	reported.Version = "0.0.0 (0.20261231.130839)"
	for _, c := range []struct {
		running release.Version
		want    string
	}{{release.Zero, reported.Version}, {"0.0.1", "0.0.1"}} {
		w.Advance(time.Second)
		w.Station("v01").Do(machine, Report, Said{Version: c.running, Step: Level})
		w.Settle()
		if got := caretest.Show[WhoPage](w.County(), officer, "fleet.who", nil).Stations.Rows[0].Cells[1].Text; got != c.want {
			t.Errorf("%s shows as %q, want %q", c.running, got, c.want)
		}
	}
}

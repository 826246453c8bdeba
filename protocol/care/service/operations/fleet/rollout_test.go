package fleet

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/release"
)

func current(c *caretest.Site) (u update) {
	c.Look(func(r protocol.Reader) (err error) { u, err = currentUpdate(r); return err })
	return u
}

// trial is a county with stations that run 1.4.0, and its leader's Pacer.
type trial struct {
	*testing.T
	world    *caretest.World
	county   *caretest.Site
	sites    []protocol.Site
	stations map[protocol.Site]*caretest.Site
	offline  map[protocol.Site]bool
	contacts map[protocol.Site]time.Time
	pacer    Pacer
}

func newTrial(t *testing.T, stations int) *trial {
	w := caretest.New(t, identity.Service(), Service(), catalogue.Service())
	f := &trial{
		T:        t,
		world:    w,
		county:   w.County(),
		stations: map[protocol.Site]*caretest.Site{},
		offline:  map[protocol.Site]bool{},
		contacts: map[protocol.Site]time.Time{},
	}
	registerKey(t, w)
	f.county.Seed(care.StaffKind.Ref(operator.ID), "", &care.StaffMember{Name: "o01", Roles: []care.Role{care.Operator}})
	for i := range stations {
		site := protocol.Site(fmt.Sprintf("v%02d", i+1))
		f.sites, f.stations[site] = append(f.sites, site), w.Station(site)
	}
	f.report(Said{Version: "1.4.0", Step: Level}, f.sites...)
	return f
}

func (f *trial) report(said Said, sites ...protocol.Site) {
	f.world.Advance(time.Second)
	for _, site := range sites {
		f.stations[site].Do(machine, Report, said)
	}
	f.world.Settle()
}

func (f *trial) pass(sites ...protocol.Site) { f.report(Said{Version: "1.5.0", Step: Level}, sites...) }

func (f *trial) approve(v release.Version) {
	f.county.Do(operator, Publish, published15(f.T, f.world.Now(), v))
	f.county.Do(officer, "fleet.approve", Approval{v})
}

// survey lets the Pacer look a number of times, with a pause between two.
func (f *trial) survey(times int, pause time.Duration) {
	for range times {
		f.world.Advance(pause)
		var all []Machine
		for _, site := range f.sites {
			if !f.offline[site] {
				f.contacts[site] = f.world.Now()
			}
			all = append(all, Machine{Name: string(site), Contact: Contact{At: f.contacts[site]}})
		}
		var due []care.Request
		f.county.Look(func(r protocol.Reader) (err error) { due, err = f.pacer.Due(r, all, pause); return err })
		f.county.Run(due...)
	}
	f.world.Settle()
}

// ordered lists the stations whose own records order a version.
func (f *trial) ordered(want string) (out []protocol.Site) {
	f.world.Settle()
	for _, site := range f.sites {
		if wants(f.stations[site], site) == want {
			out = append(out, site)
		}
	}
	return out
}

func (f *trial) expect(when string, state State, open int) {
	f.Helper()
	if v := current(f.county).main(); v.State != state || v.Open != open {
		f.Fatalf("%s: the rollout is %s in wave %d, want %s in wave %d", when, v.State, v.Open, state, open)
	}
}

func (f *trial) canary() protocol.Site {
	f.Helper()
	f.survey(3, time.Minute)
	canaries := current(f.county).main().Waves[0].Sites
	if len(canaries) == 0 {
		f.Fatal("no station goes first")
	}
	return canaries[len(canaries)-1]
}

func (f *trial) failureTasks() (n int) {
	f.county.Look(func(r protocol.Reader) error {
		tasks, err := announcementTask.List(r, "")
		for _, task := range tasks {
			n += bit(task.Value.Words == eventWords[trialFailed])
		}
		return err
	})
	return n
}

func TestOneApprovalUpdatesTheCountyInWaves(t *testing.T) {
	f := newTrial(t, 30)
	f.county.Do(operator, Publish, published15(t, f.world.Now(), "1.5.0"))
	f.survey(5, time.Minute)
	if got := f.ordered("1.5.0"); got != nil {
		t.Fatalf("before the approval, %v are ordered", got)
	}
	f.county.Refused("role", operator, "fleet.approve", Approval{"1.5.0"})
	f.county.Do(officer, "fleet.approve", Approval{"1.5.0"})
	f.county.Refused("not-pending", officer, "fleet.approve", Approval{"1.5.0"})
	first := f.canary()
	f.report(Said{Version: "1.5.0", Wanted: "1.5.0", Step: Trying}, first)
	f.survey(30, time.Minute)
	if got := f.ordered("1.5.0"); !slices.Equal(got, []protocol.Site{first}) {
		t.Fatalf("while %s is on trial, %v are ordered", first, got)
	}
	for _, row := range caretest.Show[WhoPage](f.county, supervisor, "fleet.who", nil).Stations.Rows {
		if row.Cells[4].Mark.Text == "已是应有版本" {
			t.Errorf("%s is shown as up to date before its wave", row.Cells[0].Text)
		}
	}
	var sizes []int
	for before := 0; before < len(f.sites); {
		wave := f.ordered("1.5.0")
		if len(wave) == before {
			t.Fatalf("no wave opens after %v", sizes)
		}
		before, sizes = len(wave), append(sizes, len(wave))
		f.pass(wave...)
		f.survey(10, time.Minute)
	}
	if f.expect("at the end", Running, 4); len(sizes) < 3 {
		t.Errorf("the waves reached %v stations", sizes)
	}
	if got := caretest.Show[WhoPage](f.county, supervisor, "fleet.who", nil).Rollouts.Rows[0].Cells[5].Mark.Text; got != "升级已完成" {
		t.Errorf("the page says %s", got)
	}
}

func TestAnOfflineStationIsNotWaitedForAndIsOrderedOnItsReturn(t *testing.T) {
	f := newTrial(t, 12)
	for _, site := range f.sites[:11] {
		f.offline[site] = true
	}
	f.approve("1.5.0")
	if got := f.canary(); got != "v12" {
		t.Fatalf("%s goes first, and is offline", got)
	}
	f.pass("v12")
	f.survey(5, time.Minute)
	if current(f.county).main().Open == 4 {
		t.Error("the waves did not wait for a short outage")
	}
	f.survey(15, time.Minute)
	f.expect("after a long one", Running, 4)
	if got := f.ordered("1.5.0"); len(got) != 12 {
		t.Errorf("%v are ordered", got)
	}
}

func TestAClockThatJumpsOpensNoWave(t *testing.T) {
	f := newTrial(t, 12)
	f.approve("1.5.0")
	first := f.canary()
	for _, site := range f.sites {
		f.offline[site] = true // nobody has called since the jump
	}
	f.world.Advance(400 * 24 * time.Hour)
	f.pass(first)
	f.survey(10, 10*time.Second)
	if current(f.county).main().Open == 4 {
		t.Error("all waves opened")
	}
}

func TestAFailurePausesTheRolloutOnce(t *testing.T) {
	for _, step := range []Step{RolledBack, Refused} {
		f := newTrial(t, 3)
		f.approve("1.5.0")
		first, which := f.canary(), Which{current(f.county).id()}
		failure := Said{Version: "1.4.0", Wanted: "1.5.0", Step: step, Reason: "没有及时就绪"}
		f.report(failure, first)
		f.survey(30, time.Minute)
		f.expect("after the failure", Paused, 1)
		if got := f.ordered("1.5.0 paused"); len(got) != 1 || f.failureTasks() != 1 {
			t.Errorf("%s: %v are paused, with %d tasks", step, got, f.failureTasks())
		}
		f.county.Do(operator, "fleet.resume", which)
		f.report(failure, first) // as after its restart
		if second := f.canary(); second == first {
			t.Errorf("%s: no other station goes first", step)
		}
		f.expect("resumed, and none has passed", Running, 1)
		f.county.Do(operator, "fleet.stop", which)
		f.county.Refused("wrong-state", operator, "fleet.resume", which)
		f.county.Refused("not-found", operator, "fleet.stop", Which{"none"})
		if got := f.ordered(""); len(got) != 3 {
			t.Errorf("%s: after the stop, only %v have no order", step, got)
		}
	}
}

func TestAPausedRolloutOpensNoWave(t *testing.T) {
	f := newTrial(t, 3)
	f.approve("1.5.0")
	first := f.canary()
	f.county.Do(operator, "fleet.pause", Which{current(f.county).id()})
	f.pass(first)
	f.survey(30, time.Minute)
	f.expect("paused", Paused, 1)
}

func TestCanariesThatFallSilentPauseTheRollout(t *testing.T) {
	f := newTrial(t, 6)
	f.approve("1.5.0")
	for range maxSilentCanaries {
		f.offline[f.canary()] = true
		f.survey(16, time.Minute)
	}
	f.expect("three are silent", Paused, 1)
	if got := f.ordered("1.5.0 paused"); len(got) != maxSilentCanaries || f.failureTasks() != 1 {
		t.Errorf("%v were ordered, with %d tasks", got, f.failureTasks())
	}
}

func TestAnOnlineStationThatNeverUpdatesIsReported(t *testing.T) {
	f := newTrial(t, 2)
	f.approve("1.5.0")
	f.canary()
	f.survey(47, time.Hour)
	f.expect("within two days", Running, 1)
	f.survey(2, time.Hour)
	f.expect("after them", Paused, 1)
}

func TestAStationWithANewerProgramIsNoFailureAndNoProof(t *testing.T) {
	f := newTrial(t, 2)
	f.approve("1.5.0")
	first := f.canary()
	f.report(Said{Version: "1.4.0", Wanted: "1.5.0", Step: Refused, Reason: ReasonNewer}, first)
	if f.canary() == first {
		t.Error("no other station goes first")
	}
	f.expect("none has passed", Running, 1)
}

func TestAStationOfAnotherArchitectureGetsItsOwnPackage(t *testing.T) {
	f := newTrial(t, 2)
	f.county.Do(operator, Publish, packageFor(t, f.world.Now(), "1.5.0", "linux/amd64"))
	f.county.Do(operator, Publish, packageFor(t, f.world.Now(), "1.5.1", "linux/arm64"))
	f.county.Refused("not-pending", officer, "fleet.approve", Approval{"1.5.0"}) // a page that lacks the second
	f.county.Do(officer, "fleet.approve", Approval{"1.5.1"})
	arm, which := f.canary(), Which{current(f.county).id()}
	f.report(Said{Version: "1.4.0", Wanted: "1.5.0", Step: Refused, Reason: ReasonWrongTarget}, arm)
	f.county.Do(operator, "fleet.pause", which)
	if got := f.ordered("1.5.1 paused"); !slices.Equal(got, []protocol.Site{arm}) || f.failureTasks() != 0 {
		t.Fatalf("%v have the second package, with %d tasks", got, f.failureTasks())
	}
	f.county.Do(operator, "fleet.resume", which)
	f.report(Said{Version: "1.5.1", Step: Level}, arm)
	f.survey(5, time.Minute)
	other := f.ordered("1.5.0")
	if len(other) != 1 {
		t.Fatalf("%v have the first package", other)
	}
	for _, v := range []release.Version{"1.5.0", "1.5.1"} { // a third architecture
		f.report(Said{Version: "1.4.0", Wanted: v, Step: Refused, Reason: ReasonWrongTarget}, other[0])
	}
	if f.failureTasks() != 1 || len(f.ordered("1.5.1 paused")) != 2 {
		t.Errorf("with no package left, there are %d tasks", f.failureTasks())
	}
}

func TestANewApprovalEndsTheEarlierRolloutEvenIfTheClockWentBack(t *testing.T) {
	f := newTrial(t, 1)
	future := f.world.Now().AddDate(1, 0, 0)
	f.county.Do(operator, Publish, published15(t, f.world.Now(), "1.4.1"))
	earlier := Rollout{Version: "1.4.1", Waves: []Wave{{Share: 100}}, Open: 1, State: Running, Begun: future}
	f.county.Seed(RolloutKind.Ref("r1"), "", &earlier)
	f.approve("1.5.0")
	f.county.Look(func(r protocol.Reader) error {
		all, err := newest(r)
		if len(all) != 2 || all[0].Value.Version != "1.5.0" || all[1].Value.State != Stopped {
			t.Errorf("the rollouts are %+v", all)
		}
		return err
	})
}

func TestARolloutThatNoApprovalStartedDoesNotAdvance(t *testing.T) {
	f := newTrial(t, 2)
	f.county.Do(operator, Publish, published15(t, f.world.Now(), "1.5.0"))
	const stored = `{"at":"2026-01-05T08:00:00Z","begun":"2026-01-05T08:00:00Z","by":"o01","open":1,"state":"running",` +
		`"version":"1.5.0","waves":[{"sites":["v01"]},{"share":100}]}`
	var v Rollout
	if err := protocol.Decode([]byte(stored), &v); err != nil {
		t.Fatal(err)
	}
	f.county.Seed(RolloutKind.Ref("r1"), "", &v)
	f.pass("v01")
	f.survey(30, time.Minute)
	f.county.Refused("wrong-state", machine, "fleet.advance", advancement{Rollout: "r1", Open: 1})
	if got := caretest.Show[WhoPage](f.county, operator, "fleet.who", nil).Rollouts.Rows[0].Cells; got[3].Text != "1/2" ||
		got[5].Mark.Text != "不会自动继续" {
		t.Errorf("the page says %+v", got)
	}
	f.county.Do(operator, "fleet.stop", Which{"r1"})
}

func TestAStationsOwnRevisionIsNoApproval(t *testing.T) {
	f := newTrial(t, 1)
	f.approve("1.5.0")
	station := f.stations[f.canary()]
	order := func() (o Order) {
		station.Look(func(r protocol.Reader) (err error) { o, _, err = OrderFor(r, "v01"); return err })
		return o
	}
	approved := order()
	if !approved.Approved {
		t.Error("the approval did not arrive")
	}
	station.Seed(releaseRef("1.5.0"), "", &approved.Release)
	if order().Approved {
		t.Error("a station's own revision counts as approved")
	}
}

func TestAPackageIsNumberedSoThatEveryStationTakesIt(t *testing.T) {
	for _, tt := range []struct{ name, published, running, preferred, want release.Version }{
		{"a dated build", "0.0.0", "0.0.0", "0.0.0", "0.0.1"},
		{"after an invented number", "0.0.3", "0.0.3", "0.0.0", "0.0.4"},
		{"a numbered release", "0.0.3", "0.6.0", "0.7.0", "0.7.0"},
		{"one station has it installed", "0.0.0", "0.7.0", "0.7.0", "0.7.0"},
		{"a second architecture", "0.7.0", "0.6.0", "0.7.0", "0.7.1"},
		{"going back", "0.7.0", "0.7.0", "0.6.0", "0.7.1"},
		{"a station is ahead", "0.0.0", "1.4.0", "0.7.0", "1.4.1"},
	} {
		c := Catalog{Published: tt.published, Running: tt.running}
		if got, err := c.NextVersion(tt.preferred); got != tt.want || err != nil {
			t.Errorf("%s: %s, %v", tt.name, got, err)
		}
	}
	f := newTrial(t, 1)
	f.county.Refused("low-version", operator, Publish, published15(t, f.world.Now(), "1.3.0"))
	f.county.Do(operator, Publish, published15(t, f.world.Now(), "1.5.0"))
	f.county.Refused("low-version", operator, Publish, published15(t, f.world.Now(), "1.5.0"))
}

func TestAnApprovalLeavesOutReplacedAndForgottenPackages(t *testing.T) {
	f := newTrial(t, 1)
	f.county.Do(operator, Publish, packageFor(t, f.world.Now(), "1.5.0", "linux/arm64"))
	f.world.Advance(25 * time.Hour)
	f.county.Do(operator, Publish, published15(t, f.world.Now(), "1.5.1"))
	f.approve("1.5.2")
	if u := current(f.county); len(u) != 1 || u.main().Version != "1.5.2" {
		t.Errorf("approved: %+v", u)
	}
}

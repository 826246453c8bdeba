package story

import (
	"fmt"
	"time"

	"xiangyi/cmd/sandbox/scripted"
)

func (t *tale) cut() string {
	t.A.Cut()
	return "the station knows that it is alone"
}

// killStation pulls A's power and looks for everything after its return.
func (t *tale) killStation() string {
	before, slips := t.A.Status(), len(t.A.Slips())
	process := t.County.Process(t.A.Site)
	scripted.Check(process.Kill())
	began := time.Now()
	scripted.Check(process.Start())
	t.Visitor(t.A.Desk).Sees("/", "登录即可解锁") // the county cannot be reached to unlock it
	openDesk(t.A)
	t.Ready()
	back := time.Since(began)

	after := t.A.Status()
	scripted.Expect("the station's alarm", after.Alarm, "")
	if after.Records < before.Records || after.Waiting < before.Waiting {
		scripted.Failf("it came back with %d of %d Changes, and %d of %d unsent ones",
			after.Records, before.Records, after.Waiting, before.Waiting)
	}
	kiosk := t.villager.AtKiosk()
	kiosk.Open("/appointment/mine").Link("/appointment/mine/" + t.booking)
	kiosk.Open("/exam/mine").Expect(scripted.Systolic + "/" + scripted.Diastolic)
	scripted.Expect("slips after the restart", len(t.A.Slips()), slips)
	return fmt.Sprintf("unlocked by the doctor's sign-in and ready %.1f s after power came back; booking, reading and %d slips are there",
		back.Seconds(), slips)
}

// killLeader pulls the leading node's power, sells another slot at a node that is left, and gives the power back.
func (t *tale) killLeader() string {
	began := time.Now()
	dead, next := t.KillLeader()
	for _, n := range t.County.Plan.Nodes {
		if n.ID != dead {
			t.node = n
		}
	}
	// What the page cannot do within its time it has not done, and a person tries again.
	t.Poll(250*time.Millisecond, func() { t.sell(t.youngster, t.elsewhere[2]) })
	took := time.Since(began)
	scripted.Check(t.County.Process(dead).Start())
	return fmt.Sprintf("%s was killed, %s leads; the portal sold another slot %.1f s later", dead, next, took.Seconds())
}

package stations

import (
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/care/service/visits/staffhome"
)

const homeNetwork, otherNetwork = "10.1.1.0/24", "10.9.9.0/24"

func homeRequest() UnlockRequest {
	visit := HostVisit{Claim: Claim{Site: "v01", Box: boxA}, Serial: 5, From: "10.1.1.7", Network: homeNetwork}
	return UnlockRequest{HostVisit: visit, Attempt: "own", SlotOpens: true}
}

// checkedIn is a county to which host A of v01 has reported.
func checkedIn(t *testing.T) (*caretest.World, *caretest.Site) {
	t.Helper()
	w, c := desk(t)
	enrolHost(t, w, Invite, boxA)
	c.Do(machine, ActCheckIn, CheckInReport{HostVisit: homeRequest().HostVisit})
	return w, c
}

func unlocksShown(c *caretest.Site) UnlockSection {
	return caretest.Show[OnePage](c, operator, "stations.one", OneForm{Site: "v01"}).Unlock
}

func TestUnlockRefusals(t *testing.T) {
	_, c := checkedIn(t)
	for want, change := range map[protocol.Code]func(*UnlockRequest){
		unlockSlot:      func(in *UnlockRequest) { in.SlotOpens = false },
		unlockReplayed:  func(in *UnlockRequest) { in.Serial-- },
		unlockDuplicate: func(in *UnlockRequest) { in.Connected, in.Active = true, true },
		unlockRestored:  func(in *UnlockRequest) { in.Restored = time.Unix(1e9, 0) },
		unlockNetwork:   func(in *UnlockRequest) { in.Network = otherNetwork },
		UnlockWait:      func(in *UnlockRequest) { in.Connected = true },
		"box-unknown":   func(in *UnlockRequest) { in.Claim.Box = boxB },
	} {
		in := homeRequest()
		change(&in)
		c.Refused(want, machine, ActUnlock, in)
	}
	c.Do(machine, ActUnlock, homeRequest())
}

func TestRevokedOrReplacedHostIsNotUnlockedEvenIfAllowed(t *testing.T) {
	for want, end := range map[protocol.Code]func(*caretest.World){
		"site-revoked": func(w *caretest.World) { w.County().Do(operator, actRevoke, Ending{"v01", "机器被盗"}) },
		"site-retired": func(w *caretest.World) { w.County().Do(operator, Retire, Ending{"v01", "站点关闭"}) },
		"box-replaced": func(w *caretest.World) { enrolHost(t, w, Replace, boxB) },
	} {
		w, c := checkedIn(t)
		moved := homeRequest()
		moved.Network = otherNetwork
		c.Do(machine, ActRefuseUnlock, moved)
		c.Do(operator, actAllowUnlock, Allowance{"v01", otherNetwork})
		end(w)
		c.Refused(want, machine, ActUnlock, moved)
		c.Refused(want, machine, ActUnlock, homeRequest())
		c.Refused("unlock-changed", operator, actAllowUnlock, Allowance{"v01", otherNetwork})
	}
}

func TestAllowanceIsForOneNetworkAndOneDay(t *testing.T) {
	w, c := checkedIn(t)
	moved, elsewhere := homeRequest(), homeRequest()
	moved.Network, elsewhere.Network = otherNetwork, "10.8.8.0/24"
	c.Refused("unlock-changed", operator, actAllowUnlock, Allowance{"v01", otherNetwork})
	c.Do(machine, ActRefuseUnlock, moved)
	c.Do(operator, actAllowUnlock, Allowance{"v01", unlocksShown(c).Network})
	c.Refused(unlockNetwork, machine, ActUnlock, elsewhere)
	w.Advance(allowanceValidity)
	c.Refused(unlockNetwork, machine, ActUnlock, moved)
	c.Do(operator, actAllowUnlock, Allowance{"v01", otherNetwork})
	c.Do(machine, ActUnlock, moved)
	if shown := unlocksShown(c); shown.Network != "" || len(shown.Unlocks.Rows) != 1 {
		t.Errorf("after the unlock the page shows %+v", shown)
	}
	c.Refused(unlockNetwork, machine, ActUnlock, homeRequest())
}

func TestRefusedCopyLosesTheNextPowerCut(t *testing.T) {
	_, c := checkedIn(t)
	clone := homeRequest()
	clone.Attempt, clone.Connected, clone.Active = "clone", true, true
	c.Do(machine, ActRefuseUnlock, clone)
	clone.Connected, clone.Active = false, false
	c.Refused(unlockDuplicate, machine, ActUnlock, clone)
	c.Do(machine, ActUnlock, homeRequest())
}

func TestRefusalsAreRecordedAtALimitedRate(t *testing.T) {
	w, c := checkedIn(t)
	moved, waiting := homeRequest(), homeRequest()
	moved.Network, waiting.Connected = otherNetwork, true
	for range 9 {
		c.Do(machine, ActRefuseUnlock, moved)
		c.Do(machine, ActRefuseUnlock, waiting)
		w.Advance(10 * time.Minute)
	}
	if got := len(unlocksShown(c).Refusals.Rows); got != 2 {
		t.Errorf("%d refusals in 90 minutes, want 2", got)
	}
}

func TestSignInUnlockIsListedOnce(t *testing.T) {
	w, c := checkedIn(t)
	report := CheckInReport{homeRequest().HostVisit, []Unlock{{At: w.Now(), Method: BySignIn, Staff: "d01"}}}
	c.Do(machine, ActCheckIn, report)
	c.Do(machine, ActCheckIn, report)
	rows := unlocksShown(c).Unlocks.Rows
	if len(rows) != 1 {
		t.Fatalf("%d unlocks are listed", len(rows))
	}
	if cells := rows[0].Cells; cells[1].Text != "医务人员登录" || cells[1].Note == "" || cells[2].Text != "10.1.1.7" {
		t.Errorf("the unlock is listed as %+v", cells)
	}
}

func TestCopiedDiskIsAFaultUntilTheOperatorDecides(t *testing.T) {
	for name, change := range map[string]func(*UnlockRequest){
		"replayed":  func(in *UnlockRequest) { in.Serial-- },
		"duplicate": func(in *UnlockRequest) { in.Attempt, in.Connected, in.Active = "clone", true, true },
	} {
		w, c := checkedIn(t)
		expect := func(when string, want int) (tasks []care.Found[care.Task]) {
			t.Helper()
			c.Look(func(r protocol.Reader) (err error) {
				if tasks, err = copiedDiskTask.List(r, ""); err != nil {
					return err
				}
				all, err := fleet.Survey(r, func(protocol.Reader) ([]fleet.Machine, error) { return []fleet.Machine{{Name: "v01"}}, nil })
				if fault := slices.Contains(all[0].Problems, fleet.DiskCopied); len(tasks) != want || fault != (want > 0) {
					t.Fatalf("%s, %s: %d tasks, and the problems are %v", name, when, len(tasks), all[0].Problems)
				}
				return err
			})
			return tasks
		}
		moved, clone := homeRequest(), homeRequest()
		moved.Network = otherNetwork
		c.Do(machine, ActRefuseUnlock, moved)
		expect("on another network", 0)
		change(&clone)
		c.Do(machine, ActRefuseUnlock, clone)
		w.Advance(2 * sameRefusalInterval)
		c.Do(machine, ActRefuseUnlock, clone)
		c.Do(machine, ActUnlock, homeRequest())
		task := expect("after the real host's return", 1)[0].Ref.ID
		c.Do(operator, "today.decide", staffhome.OutcomeInput{Task: task, Outcome: copiedDiskTask.Outcomes[0]})
		expect("after the decision", 0)
	}
}

package endings

import (
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/ending"
	"xiangyi/protocol/care/service/visits/appointment"
)

// suspendAsReleased writes a suspension as the released programs do, without saying whether the holder left.
func (c *county) suspendAsReleased(id care.ID) {
	member := read[care.StaffMember](c.hq, care.KindStaff, id)
	member.Suspended = true
	c.hq.Seed(care.StaffKind.Ref(id), "", &member)
}

func (c *county) lists(pass string, ref protocol.Ref) bool {
	return slices.ContainsFunc(c.UpgradePreview(pass), func(item care.UpgradeItem) bool { return item.About == ref })
}

func TestASuspensionCancelsNothing(t *testing.T) {
	c := newCounty(t, services)
	visit := c.book(c.v01, c.register(c.v01, "林示甲"), "d01")
	c.do(c.hq, security, "identity.suspend-staff", form{"id": "d01", "suspend": true, "reason": "手机丢了"})
	c.Settle()
	c.Chores()
	c.want("booking", booking(c.v01, visit).State, appointment.Booked)
	c.want("locked, which 18ac8cba takes for no departure", read[care.StaffMember](c.hq, care.KindStaff, "d01").Locked, true)

	c.do(c.hq, security, "identity.suspend-staff", form{"id": "d01", "left": true, "reason": "已经离职"})
	c.Settle()
	c.want("booking after the departure", booking(c.v01, visit).State, appointment.Displaced)
}

func TestStoredEndingsWaitForTheUpgradeToFinish(t *testing.T) {
	c := newCounty(t, services)
	dead, moving := c.register(c.v01, "林示甲"), c.register(c.v01, "林示乙")
	old, recent := c.book(c.v01, dead, "d01"), c.book(c.v01, moving, "d01")
	kept := c.book(c.v01, c.register(c.v01, "林示丙"), "d02")
	c.BeforeUpgrade(func() {
		c.end(c.v01, dead, care.EndedByDeath)
		c.suspendAsReleased("d02")
		c.Advance(time.Minute)
	})
	c.end(c.v01, moving, care.EndedByMove)
	c.Chores()
	c.Chores()
	c.want("after a new ending", booking(c.hq, recent).State, appointment.Cancelled)
	c.want("after a stored ending", booking(c.hq, old).State, appointment.Booked)
	c.want("the preview has it", c.lists("ending.stored", old), true)
	c.want("the preview has the suspended doctor's booking", c.lists("ending.stored", kept), false)
	c.want("the preview has her account", c.lists("ending.suspensions", care.StaffKind.Ref("d02")), true)

	c.FinishUpgrade()
	c.want("once finished", booking(c.hq, old).State, appointment.Cancelled)
	c.Chores()
	c.want("the suspended doctor's booking", booking(c.hq, kept).State, appointment.Booked)
	c.suspend("d02", true)
	c.Settle()
	c.want("once she has left", booking(c.hq, kept).State, appointment.Displaced)
	c.want("listed as cancelled for a suspension", c.lists("ending.cancelled", kept), false)
}

func TestWhatWasCancelledForASuspensionIsListedAndLeftAlone(t *testing.T) {
	c := newCounty(t, services)
	visit := c.book(c.v01, c.register(c.v01, "林示甲"), "d01")
	session := appointment.SessionKind.Ref(c.sessions["d01"])
	c.Chores()
	c.BeforeUpgrade(func() {
		c.suspendAsReleased("d01")
		for _, about := range []protocol.Ref{visit, session} {
			c.do(c.hq, care.Machine("ending"), care.SettleAction, form{"about": about})
		}
	})
	c.FinishUpgrade()
	c.want("the session's step", read[ending.Step](c.hq, ending.KindStep, ending.StepRef(session).ID).State, ending.Cancelled)
	c.want("the session is listed", c.lists("ending.cancelled", session), true)
	c.suspend("d01", false)
	c.Settle()
	c.want("the reopened session is listed", c.lists("ending.cancelled", session), false)
	c.want("the lost booking is listed", c.lists("ending.cancelled", visit), true)
}

package appointment

import "xiangyi/protocol/care"

// actions are all that can be done, in the order in which a visit goes.
func actions() []care.Action {
	return []care.Action{
		// What the county prepares.
		setDepartment, endTemplate, setPattern, addHoliday, endHoliday, addLeave, cancelLeave,
		publishForm, allot, plan, open, extra, substitute, stop, reopen, move,
		// Whose a slot is.
		grant, giveBackAll, settle, openNumbers, grantNumbers, repossessNumbers, repossess, confirmBlock, hospitalSold, releaseSlot,
		// What the hospital's own schedule says.
		syncSlot, hospitalAccept,
		// A person's visit.
		book, walkIn, request, accept, decline, cancel, reschedule, displace, recordCall, newDoctor, tellDearer, doubledTask, reprint, markRead,
		// Before the visit and on the day.
		answer, clearAlarm, raiseReported, joinAlarms, checkin, call, finishLast, recall, end,
	}
}

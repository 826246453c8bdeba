package alarm

import (
	"cmp"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// kioskTask is the alarm of somebody who is not signed in. It holds the terminal and the sign, and not what was typed.
var kioskTask = care.TaskType{
	Reason:   "kiosk-danger",
	Label:    "自助机前疑似急症",
	For:      []care.Role{care.Doctor},
	Paths:    []string{Path},
	Grade:    care.GradeAlarm,
	Outcomes: []string{"已到场查看，没有危险", "已到场，已接诊", "已到场，已转诊或呼叫 120", "已到场，周围找不到人"},
}

// ActAtKiosk is for the system, with a KioskCall.
const ActAtKiosk protocol.ActionName = "alarm.at-kiosk"

// KioskCall is a danger sign at a kiosk, or a call that a locked station kept, which may name no sign.
type KioskCall struct {
	care.KioskDanger
	WhileLocked time.Time `json:"whileLocked,omitzero"` // when that call was made
}

// atKiosk leaves a terminal with one alarm for each sign, since another sign may be another person's.
func atKiosk(d *care.Deed, in KioskCall) error {
	if !in.Terminal.Valid() {
		return protocol.Refuse("no-terminal", "这里不能呼叫村医，请直接到村医桌前")
	}
	task := care.Task{
		Reason: kioskTask.Reason,
		For:    care.Doctor,
		Site:   d.Site(),
		About:  care.TerminalKind.Ref(in.Terminal),
		Words:  "有人在自助机上描述了危险征象，没有登录，请马上去看。",
		Path:   Path,
	}
	terminal, err := care.ReadOrNone(d, care.TerminalKind, in.Terminal)
	if err != nil {
		return err
	}
	urgent, err := urgentTasks(d, care.Doctor)
	if err != nil {
		return err
	}
	sign := strings.TrimSpace(care.SignOf(in.Flag) + " " + cmp.Or(terminal.Name, string(in.Terminal)))
	id := d.NewID()
	earlier := id
	for _, t := range urgent {
		atTerminal := t.Value.Reason == task.Reason && t.Value.About == task.About
		if atTerminal && strings.HasPrefix(t.Value.Subject, sign) {
			earlier = t.Ref.ID
		}
	}
	if !in.WhileLocked.IsZero() {
		task.Words = "主机锁定期间有人在自助机上呼叫，请马上去看。"
		sign += " " + "锁定期间呼叫于" + " " + screen.Stamp(in.WhileLocked)
	}
	return task.RingInstead(d, id, earlier, sign)
}

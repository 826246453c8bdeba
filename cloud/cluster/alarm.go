package cluster

import (
	"context"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/alarm"
	"xiangyi/protocol/care/fleet"
)

const escalationInterval = 5 * time.Second

// escalateAlarms runs the alarm service's chores on their own, so that a step waits for no other service's. While
// reactions are behind, those chores also put new alarms on the channel.
func (n *Node) escalateAlarms(ctx context.Context) {
	clerk := care.Clerk{
		Engine: n.local,
		Store:  n.ledger,
		Roster: slices.DeleteFunc(slices.Clone(n.roster), func(s care.Service) bool { return s.Name != "alarm" }),
		Pause:  func(ctx context.Context) error { return n.backlog.pauseUnlessBehind(ctx, escalationInterval) },
		Log:    n.Log,
	}
	_ = clerk.Run(ctx) // ends with ctx alone
}

// AlarmStatus is why an untaken alarm would miss a phone.
type AlarmStatus struct {
	Gaps       alarm.Gaps `json:"gaps,omitzero"`
	NoSMS      bool       `json:"noSms,omitzero"`
	NoTemplate bool       `json:"noTemplate,omitzero"`
	Error      string     `json:"error,omitempty"` // why Gaps are unknown
}

func (n *Node) smsGaps() AlarmStatus {
	return AlarmStatus{NoSMS: n.SMS == nil && n.SMSDir == "", NoTemplate: n.SMS != nil && !n.SMS.Registered("alarm")}
}

func (n *Node) alarmStatus(ctx context.Context) AlarmStatus {
	s := n.smsGaps()
	err := n.ledger.View(ctx, func(r protocol.Reader) (err error) {
		s.Gaps, err = alarm.ReadGaps(r)
		return err
	})
	if err != nil {
		s.Error = err.Error()
	}
	return s
}

// alarmGaps is alarmStatus for the health page. It reads unmasked, since a hidden number would count as missing.
func (n *Node) alarmGaps(r protocol.Reader) (fleet.AlarmGaps, error) {
	sms := n.smsGaps()
	gaps, err := alarm.ReadGaps(care.Unmasked(r))
	return fleet.AlarmGaps{
		NoSMS:      sms.NoSMS,
		NoTemplate: sms.NoTemplate,
		NoDuty:     gaps.NoDuty,
		NoAddress:  gaps.NoAddress,
		NoPhone:    gaps.NoPhone,
	}, err
}

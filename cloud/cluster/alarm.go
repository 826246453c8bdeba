package cluster

import (
	"context"
	"slices"
	"time"

	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/care/service/visits/alarm"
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

// configuredAlarmStatus is what the configuration alone tells.
func (n *Node) configuredAlarmStatus() nodeapi.AlarmStatus {
	noSMS := n.SMS == nil && n.SMSDir == ""
	return nodeapi.AlarmStatus{
		NoSMS:          noSMS,
		NoTemplate:     n.SMS != nil && !n.SMS.Registered("alarm"),
		PhonesUnserved: noSMS && n.Phone.Address != "",
	}
}

func (n *Node) readAlarmStatus(r protocol.Reader) (nodeapi.AlarmStatus, error) {
	s := n.configuredAlarmStatus()
	err := care.MayGive(r, care.Messenger)
	_, refused := protocol.AsRefusal(err)
	if err != nil && !refused {
		return s, err
	}
	if refused && !s.NoSMS {
		s.NotApproved, s.PhonesUnserved = true, n.Phone.Address != ""
	}
	s.Gaps, err = alarm.ReadGaps(r)
	return s, err
}

func (n *Node) alarmStatus(ctx context.Context) nodeapi.AlarmStatus {
	s := n.configuredAlarmStatus()
	err := n.ledger.View(ctx, func(r protocol.Reader) (err error) {
		s, err = n.readAlarmStatus(r)
		return err
	})
	if err != nil {
		s.Error = err.Error()
	}
	return s
}

// alarmGaps is alarmStatus for the health page. It reads unmasked, since a hidden number would count as missing.
func (n *Node) alarmGaps(r protocol.Reader) (fleet.AlarmGaps, error) {
	s, err := n.readAlarmStatus(care.Unmasked(r))
	return fleet.AlarmGaps{
		NoSMS:          s.NoSMS,
		NoTemplate:     s.NoTemplate,
		NotApproved:    s.NotApproved,
		PhonesUnserved: s.PhonesUnserved,
		NoDuty:         s.Gaps.NoDuty,
		NoAddress:      s.Gaps.NoAddress,
		NoPhone:        s.Gaps.NoPhone,
	}, err
}

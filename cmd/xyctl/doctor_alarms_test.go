package main

import (
	"testing"

	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol/care/service/visits/alarm"
)

func TestDoctorReportsWhyAnAlarmWouldMissAPhone(t *testing.T) {
	for code, status := range map[string]nodeapi.AlarmStatus{
		"alarm-no-sms":          {NoSMS: true},
		"alarm-phones-unserved": {PhonesUnserved: true},
		"alarm-no-partner":      {NotApproved: true},
		"alarm-no-template":     {NoTemplate: true},
		"alarm-no-duty":         {Gaps: alarm.Gaps{NoDuty: true}},
		"alarm-no-phone":        {Gaps: alarm.Gaps{NoPhone: 2}},
		"alarm-no-link":         {Gaps: alarm.Gaps{NoAddress: true}},
		"alarm-unknown":         {Error: "no index"},
	} {
		all := well()
		all[1].node.Alarms, all[2].node.Alarms = status, status
		if found := diagnose(all); len(found) != 1 || found[0].Code != code || found[0].Grave != status.PhonesUnserved {
			t.Errorf("%s: %+v", code, found)
		}
	}
}

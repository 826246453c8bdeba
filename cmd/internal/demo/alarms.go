package demo

import (
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/alarm"
)

// AlarmTiming has alarms escalate within minutes, with a link to the portal at the given origin.
func AlarmTiming(portal string) care.Request {
	return alarmSetting("alarm.set-timing", "timing", alarm.Timing{Doctor: 1, Duty: 1, Repeat: 10, Address: portal})
}

// alarmContacts gives both village doctors a number, and puts one county doctor on the duty list.
func alarmContacts(enrolled []Person) (out []care.Request) {
	for _, c := range []alarm.Contact{
		{Staff: "v11", Phone: "13800000911"},
		{Staff: "v12", Phone: "13800000912"},
		{Staff: "d01", Phone: "13800000901", OnDuty: true},
	} {
		if slices.ContainsFunc(enrolled, func(p Person) bool { return p.ID == c.Staff }) {
			out = append(out, alarmSetting("alarm.set-contact", string(c.Staff), c))
		}
	}
	return out
}

func alarmSetting(name protocol.ActionName, key string, in any) care.Request {
	input, err := protocol.Encode(in)
	if err != nil {
		panic(fmt.Sprintf("demo: %s: %v", name, err)) // small structs of strings and numbers
	}
	supervisor := care.Actor{ID: "setup", Role: care.Supervisor, Method: care.ByItself}
	return care.Request{Actor: supervisor, Name: name, Input: input, Key: "demo:alarm-" + key}
}

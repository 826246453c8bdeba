package demo

import (
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/visits/alarm"
)

// AlarmTiming has alarms escalate within minutes, with a link to the portal at the given origin.
func AlarmTiming(portal string) care.Request {
	return alarmSetting("alarm.set-timing", "timing", alarm.Timing{Doctor: 1, Duty: 1, Repeat: 10, Address: portal})
}

// AlarmPhone is a doctor's number. It ends with the two digits of their staff number.
func AlarmPhone(id care.ID) string {
	if inTownship := id[0] == 't'; inTownship {
		return "138000008" + string(id[1:])
	}
	return "138000009" + string(id[1:])
}

// withAlarmPhones gives every doctor a number.
func withAlarmPhones(people []Person) []Person {
	isDoctor := func(role string) bool { return slices.Contains(care.Clinicians, care.Role(role)) }
	for i := range people {
		if p := &people[i]; slices.ContainsFunc(p.Roles, isDoctor) {
			p.Phone = AlarmPhone(p.ID)
		}
	}
	return people
}

// dutyList puts one county doctor on it.
func dutyList(enrolled []Person) (out []care.Request) {
	for _, p := range enrolled {
		if p.ID == "d01" {
			c := alarm.Contact{Staff: p.ID, Phone: p.Phone, OnDuty: true}
			out = append(out, alarmSetting("alarm.set-contact", string(p.ID), c))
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

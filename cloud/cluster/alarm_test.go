package cluster

import (
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/alarm"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/fleet"
	"xiangyi/protocol/care/identity"
	"xiangyi/protocol/care/screen"
)

func TestHealthPageShowsWhomAlarmsCannotReach(t *testing.T) {
	var n Node
	service := fleet.OnNode(func(protocol.Reader) ([]fleet.Machine, error) { return nil, nil }, n.alarmGaps)
	county := caretest.New(t, identity.Service(), alarm.Service(nil), service).County()
	operator, supervisor := caretest.Staff("o01", care.Operator), caretest.Staff("q01", care.Supervisor)
	county.Seed(care.StaffRef("n01"), "", &care.StaffMember{Name: "Li", Roles: care.Roles(care.Doctor)})
	county.Seed(care.StaffRef("d01"), "", &care.StaffMember{Name: "Wu", Roles: care.Roles(care.CountyDoctor)})

	page := caretest.Show[fleet.HealthPage](county, operator, "fleet.health", nil)
	if want := (fleet.AlarmGaps{NoSMS: true, NoDuty: true, NoAddress: true, NoPhone: 1}); page.Alarms != want {
		t.Errorf("got %+v, want %+v", page.Alarms, want)
	}
	html := caretest.PagesOf(t, service).Show("fleet/health", page, screen.Chinese, screen.Mode{})
	if !strings.Contains(html, "1 位村医没有登记") {
		t.Errorf("the page is %s", html)
	}

	n.SMSDir = t.TempDir()
	county.Do(supervisor, "alarm.set-contact", alarm.Contact{Staff: "n01", Phone: "13800000911"})
	county.Do(supervisor, "alarm.set-contact", alarm.Contact{Staff: "d01", Phone: "13800000901", OnDuty: true})
	county.Do(supervisor, "alarm.set-timing", alarm.Timing{Doctor: 1, Duty: 1, Repeat: 10, Address: "https://county.example"})
	for _, who := range []care.Actor{operator, supervisor} {
		if gaps := caretest.Show[fleet.HealthPage](county, who, "fleet.health", nil).Alarms; gaps.Any() {
			t.Errorf("the %s sees %+v", who.Role, gaps)
		}
	}
}

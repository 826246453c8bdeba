package cluster

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/care/service/oversight/privacy"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/visits/alarm"
)

func TestHealthPageShowsWhomAlarmsCannotReach(t *testing.T) {
	var n Node
	service := fleet.OnNode(func(protocol.Reader) ([]fleet.Machine, error) { return nil, nil }, n.alarmGaps)
	county := caretest.New(t, identity.Service(), alarm.Service(nil), privacy.Service(nil), service).County()
	operator, supervisor := caretest.Staff("o01", care.Operator), caretest.Staff("q01", care.Supervisor)
	county.Seed(care.StaffKind.Ref("n01"), "", &care.StaffMember{Name: "Li", Roles: care.Roles(care.Doctor)})
	county.Seed(care.StaffKind.Ref("d01"), "", &care.StaffMember{Name: "Wu", Roles: care.Roles(care.CountyDoctor)})

	page := caretest.Show[fleet.HealthPage](county, operator, "fleet.health", nil)
	if want := (fleet.AlarmGaps{NoSMS: true, NoDuty: true, NoAddress: true, NoPhone: 2}); page.Alarms != want {
		t.Errorf("got %+v, want %+v", page.Alarms, want)
	}
	html := caretest.PagesOf(t, service).Show("fleet/health", page, screen.Chinese, screen.Mode{})
	if !strings.Contains(html, "2 位医生没有登记") {
		t.Errorf("the page is %s", html)
	}

	n.Phone.Address = "https://m.county.example"
	page = caretest.Show[fleet.HealthPage](county, operator, "fleet.health", nil)
	html = caretest.PagesOf(t, service).Show("fleet/health", page, screen.Chinese, screen.Mode{})
	if !page.Alarms.NoSMS || !strings.Contains(html, "故障：居民在手机上") {
		t.Errorf("with phones and no SMS route: %+v", page.Alarms)
	}
	n.SMSDir = t.TempDir()
	if gaps := caretest.Show[fleet.HealthPage](county, operator, "fleet.health", nil).Alarms; !gaps.NotApproved || !gaps.PhonesUnserved {
		t.Errorf("without an approved provider: %+v", gaps)
	}
	county.Seed(care.UseKind.Ref(care.Messenger), "", &care.Use{Terms: []care.Term{{Since: time.Unix(1, 0), Until: "9999-01-01"}}})
	county.Do(supervisor, "alarm.set-contact", alarm.Contact{Staff: "n01", Phone: "13800000911"})
	county.Do(supervisor, "alarm.set-contact", alarm.Contact{Staff: "d01", Phone: "13800000901", OnDuty: true})
	county.Do(supervisor, "alarm.set-timing", alarm.Timing{Doctor: 1, Duty: 1, Repeat: 10, Address: "https://county.example"})
	for _, who := range []care.Actor{operator, supervisor} {
		if gaps := caretest.Show[fleet.HealthPage](county, who, "fleet.health", nil).Alarms; gaps.Any() {
			t.Errorf("the %s sees %+v", who.Role, gaps)
		}
	}
}

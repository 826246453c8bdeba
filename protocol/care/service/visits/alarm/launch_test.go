package alarm_test

import (
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/operations/setup"
	"xiangyi/protocol/care/service/people/identity"
)

var operator = caretest.Staff("o01", care.Operator)

func TestTheNumberOfANewAccountGetsAlarms(t *testing.T) {
	f, _ := raised(t)
	const password = "Begin-here-2030"
	account := identity.Enrolment{
		ID:           "n03",
		Name:         "韦示例",
		Login:        "n03",
		Organisation: "v01",
		Roles:        []string{string(care.Doctor)},
		Phone:        "0000-5550301",
		Secret:       identity.Secret{Text: password, Again: password, Salt: strings.Repeat("ab", 16)},
	}
	f.county.Refused("bad-phone", care.Machine("setup"), "identity.enrol-staff", account)
	account.Phone = " "
	f.county.Refused("phone-missing", care.Machine("setup"), "identity.enrol-staff", account)
	account.Phone = "138 0000 0913"
	f.county.Do(care.Machine("setup"), "identity.enrol-staff", account)
	f.withoutPhone(doctor.ID)
	f.wait(2)
	f.messaged("13800000913")
}

// withoutPhone leaves a doctor as an earlier release could: without a number, and so off the duty list.
func (f *fixture) withoutPhone(id care.ID) {
	f.county.Do(supervisor, "alarm.set-contact", in{"staff": id, "phone": "13800000999"})
	f.county.Seed(protocol.Ref{Kind: "alarm-contact", ID: id}, "", in{})
}

func TestAClinicianRoleNeedsANumber(t *testing.T) {
	f, _ := raised(t)
	security := caretest.Staff("e01", care.Security)
	f.withoutPhone(doctor.ID)
	f.county.Do(security, "identity.assign-roles", in{"id": doctor.ID, "roles": []string{"doctor", "pharmacist"}})

	f.county.Seed(care.StaffKind.Ref("n03"), "", &care.StaffMember{Name: "韦示例", Organisation: "v01"})
	f.county.Do(security, "identity.assign-roles", in{"id": "n03", "roles": []string{"pharmacist"}})
	for _, role := range care.Clinicians {
		f.county.Refused("phone-missing", security, "identity.assign-roles", in{"id": "n03", "roles": []care.Role{role}})
	}
	f.county.Do(security, "identity.assign-roles", in{"id": "n03", "roles": []string{"doctor"}, "phone": "13800000913"})
	f.county.Do(security, "identity.assign-roles", in{"id": "n03", "roles": []string{"pharmacist"}})
	f.county.Do(security, "identity.assign-roles", in{"id": "n03", "roles": []string{"doctor"}})
	f.wait(2)
	f.messaged("13800000913")
}

func TestAPhoneServiceGoesOnlineOnlyWithAnSMSRoute(t *testing.T) {
	const origin = "https://m.county.example"
	f := newFixture(t)
	consult := in{"id": "consult"}
	f.county.Do(operator, "catalogue.submit", consult)
	refused := func(o identity.Offering) {
		t.Helper()
		f.county.Do(care.Machine("county"), "identity.offer", o)
		f.county.Refused("no-sms-route", supervisor, "catalogue.online", consult)
		items := caretest.Show[setup.LaunchPage](f.county, supervisor, "setup.launch", nil).Items
		item := items[slices.IndexFunc(items, func(i setup.LaunchItem) bool { return i.ID == "consult" })]
		if !strings.Contains(strings.Join(item.Missing, ""), "短信平台") {
			t.Errorf("the launch page lacks only %v", item.Missing)
		}
	}
	refused(identity.Offering{Phone: origin, SMS: true}) // the provider is not approved
	f.county.Seed(care.UseKind.Ref(care.Messenger), "", care.Use{Terms: []care.Term{{Since: f.Now(), Until: "9999-01-01"}}})
	refused(identity.Offering{Phone: origin})
	f.say(f.county, anna, fit) // what was online stays so
	f.ringing(f.county, 1)

	f.county.Do(care.Machine("county"), "identity.offer", identity.Offering{Phone: origin, SMS: true})
	f.county.Do(supervisor, "catalogue.online", consult)
}

package identity_test

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

func TestPasswordResetIsConfirmedInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	first := webtest.Browser(t, 1366, 768)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		w := caretest.New(t, serviceregistry.Services()...)
		w.County().Seed(care.OrganisationKind.Ref("c1"), "", &care.Organisation{Name: "County"})
		const initial = "Given-first-2030"
		w.County().Do(care.Machine("setup"), "identity.enrol-staff", map[string]any{
			"id": "d02", "login": "liang", "name": "Liang", "organisation": "c1", "roles": []string{"county-doctor"},
			"phone":  "13800000902",
			"secret": identity.Secret{Text: initial, Again: initial, Salt: "00112233445566778899aabbccddeeff"},
		})
		sites := pagetest.Sites{Services: serviceregistry.Services(), Station: w.Station("v01"), County: w.County(), Now: w.Now}
		portal := sites.Serve(t, first, pagetest.On(care.Portal, lang), care.Actor{ID: "o01", Role: care.Operator, Assurance: 2})
		reset := func(again string) {
			portal.Fill(`"secret.text"`, "Another-one-2030")
			portal.Fill(`"secret.again"`, again)
			portal.Press(`[action="/do/identity.reset-password"] .buttons button`)
		}
		const unconfirmed = `!document.querySelector("main .notice.good")`
		portal.Open("/identity/staff/d02")
		portal.Await(unconfirmed)
		reset("Another-one-2030")
		portal.Check("reset", "登录名 liang 的密码已重设", "The password of login liang has been reset")
		reset("mistyped")
		portal.Await(unconfirmed)

		w.County().Seed(care.StaffKind.Ref("n01"), "", &care.StaffMember{Name: "Wei", Login: "wei", Organisation: "c1"})
		security := care.Actor{ID: "e01", Role: care.Security, Assurance: care.TwoFactors}
		portal = sites.Serve(t, first, pagetest.On(care.Portal, lang), security)
		portal.Open("/identity/staff/n01")
		portal.Await(`(document.querySelector('[name=roles][value=county-doctor]').checked = true)`)
		portal.Press(`[action="/do/identity.assign-roles"] .buttons button`)
		portal.Check("role-without-number", "必须有接收警报的手机号", "must have a mobile number for alarms")
		portal.Fill("phone", "13800000903")
		portal.Press(`[action="/do/identity.assign-roles"] .buttons button`)
		portal.Await(`!document.querySelector("[name=phone]")`)
	}
}

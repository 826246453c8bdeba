package serviceregistry_test

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/visits/alarm"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

func TestCoversInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	first := webtest.Browser(t, 1366, 768)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		w := newTwoTownships(t)
		sites := pagetest.Sites{
			Services: serviceregistry.Services(),
			County:   w.County(),
			Now:      w.Now,
			Names:    []string{"职工示例", "示范县人民医院", "石坝镇卫生院", "白云镇卫生院", "青石村卫生站", "竹溪村卫生站"},
		}
		local := w.employ("local", care.StaffMember{Organisation: "t1", Roles: care.Roles(care.Pharmacist)})
		supervisor := w.employ("quality", care.StaffMember{Organisation: "t1", Roles: care.Roles(care.Supervisor)})
		kept := care.Cover{Staff: supervisor.ID, Role: supervisor.Role, Places: []care.ID{"county", "c1"}, Undecided: true}
		w.County().Seed(care.CoverRef(kept.Staff, kept.Role), "", &kept)
		w.prescribe("doctor")

		portal := sites.Serve(t, first, pagetest.On(care.Portal, lang), securityOfficer)
		portal.Open("/identity/covers")
		portal.Check("covers", "升级时保留，待确认", "Kept by the upgrade")
		portal.Press(`form:has([name=keep][value=false]) button`)
		portal.Press(`main a[href*="place=v02"]`)
		portal.Fill("staff", string(local.ID))
		portal.Press(`form[action="/do/identity.grant-cover"] .primary`)
		portal.Check("granted", "所有业务都有人办理", "All work has somebody")
		w.expectReach(local, "t1", "v01", "v02")

		w.employ("own", care.StaffMember{Organisation: "t1", Roles: care.Roles(care.CountyDoctor)})
		w.employ("other", care.StaffMember{Organisation: "t2", Roles: care.Roles(care.CountyDoctor)})
		onDuty := alarm.Contact{Staff: "own", Phone: "13800000001", OnDuty: true}
		w.County().Do(caretest.Staff("chief", care.Supervisor), "alarm.set-contact", onDuty)
		portal = sites.Serve(t, first, pagetest.On(care.Portal, lang), supervisor)
		portal.Open("/alarm/settings")
		if portal.Has(`a[href$="staff=other"], form[action="/do/alarm.set-timing"], a[href="/compliance"]`) {
			t.Error("a township's supervisor is offered what is the county's")
		}
		portal.Press(`a[href$="staff=own"]`)
		portal.Fill("phone", "13800000002")
		portal.Press(`form[action="/do/alarm.set-contact"] .primary`)
		portal.Check("numbers", "0002", "0002")

		for doctor, offered := range map[care.ID]bool{"own": false, "of-the-county": true} {
			portal = sites.Serve(t, first, pagetest.On(care.Portal, lang), caretest.Staff(doctor, care.CountyDoctor))
			portal.Open("/")
			if portal.Has(`a[href="/advice/library"]`) != offered {
				t.Errorf("the menu of %s has the county's library: %v", doctor, !offered)
			}
		}
	}
}

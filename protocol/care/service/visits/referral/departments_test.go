package referral_test

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/visits/referral"
)

func TestADepartmentWithoutADoctorLeavesItsReferralsToTheHospitalsDoctors(t *testing.T) {
	roles := care.Roles(care.CountyDoctor)
	for name, account := range map[string]care.StaffMember{
		"its doctor is suspended": {Roles: roles, Organisation: "c1", Department: "c1-03", Suspended: true},
		"nobody belongs to it":    {Roles: roles, Organisation: "c1"},
	} {
		t.Run(name, func(t *testing.T) {
			f := setUp(t)
			outsider := caretest.Staff("d3", care.CountyDoctor)
			f.county.Seed(care.StaffKind.Ref(outsider.ID), "", &care.StaffMember{Roles: roles, Organisation: "c2"})
			listed := func(who care.Actor) int {
				return len(caretest.Show[referral.ListPage](f.county, who, "referral.list", form{}).Table.Rows)
			}
			if f.sent(form{"urgent": true}); listed(surgeon) != 0 {
				t.Error("the surgeon has the referral of a department with a doctor")
			}
			f.county.Seed(care.StaffKind.Ref(internist.ID), "", &account)
			f.Settle()
			if own, other := listed(surgeon), listed(outsider); own != 1 || other != 0 {
				t.Errorf("the hospital's doctor lists %d referrals, and another hospital's %d", own, other)
			}
			f.county.ShowRefused("no-tie", outsider, "referral.sheet", form{"referral": f.id})
			if f.must(f.book(surgeon, "")); len(f.sheet(surgeon).Summary) == 0 {
				t.Error("the sheet has no form for the summary")
			}
			f.must(f.summarise(surgeon, 0)).must(f.sign(surgeon, referral.KindSummary)).expect(referral.Returned, "请随访")
		})
	}
}

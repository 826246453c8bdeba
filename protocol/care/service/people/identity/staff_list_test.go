package identity

import (
	"fmt"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/visits/staffhome"
)

func TestStaffListHasAll1200(t *testing.T) {
	county := caretest.New(t, placesOf(), Service()).County()
	for n := range 1200 {
		county.Seed(care.StaffKind.Ref(care.ID(fmt.Sprintf("s%04d", n))), "", &care.StaffMember{Name: "样例"})
	}
	operator := caretest.Staff("op", care.Operator)
	last := caretest.Show[StaffList](county, operator, "identity.staff", pageInput{Page: 1200 / 50}).Table
	if cell := last.Rows[len(last.Rows)-1].Cells[0]; cell.Href != "/identity/staff/s1199" || last.Pager.Next != "" {
		t.Errorf("the list ends with %+v", cell)
	}
}

func TestSecurityOfficerFindsAccountsThatAwaitARole(t *testing.T) {
	county := caretest.New(t, placesOf(), Service(), staffhome.Service([]care.Service{Service()})).County()
	county.Seed(care.StaffKind.Ref("a1"), "", &care.StaffMember{Name: "在岗", Roles: []care.Role{care.Doctor}})
	county.Seed(care.StaffKind.Ref("a2"), "", &care.StaffMember{Name: "误建", Suspended: true})
	county.Seed(care.StaffKind.Ref("a3"), "", &care.StaffMember{Name: "新人"})
	officer := caretest.Staff("e01", care.Security)
	for actor, want := range map[care.Role]int{care.Security: 1, care.Operator: 0} {
		got := 0
		for _, tile := range caretest.Show[*staffhome.Page](county, caretest.Staff("e01", actor), "today.waiting", nil).Counts.Items {
			if tile.Label == "待分配角色" {
				got = tile.Count
			}
		}
		if got != want {
			t.Errorf("the home page of %s counts %d, want %d", actor, got, want)
		}
	}
	order := ""
	for _, row := range caretest.Show[StaffList](county, officer, "identity.staff", nil).Table.Rows {
		order += row.Cells[0].Text + " "
	}
	if order != "a3 a1 a2 " {
		t.Errorf("the list is %s", order)
	}
}

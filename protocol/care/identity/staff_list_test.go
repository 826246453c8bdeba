package identity

import (
	"fmt"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func TestStaffListHasAll1200(t *testing.T) {
	county := caretest.New(t, placesOf(), Service()).County()
	for n := range 1200 {
		county.Seed(care.StaffRef(care.ID(fmt.Sprintf("s%04d", n))), "", &care.StaffMember{Name: "样例"})
	}
	operator := caretest.Staff("op", care.Operator)
	last := caretest.Show[StaffList](county, operator, "identity.staff", pageInput{Page: 1200 / rowsShown}).Table
	if cell := last.Rows[len(last.Rows)-1].Cells[0]; cell.Href != "/identity/staff/s1199" || last.Pager.Next != "" {
		t.Errorf("the list ends with %+v", cell)
	}
}

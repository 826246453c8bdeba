package notifiable

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/internal/list"
)

func TestASearchFindsTheHospitalsWithoutAFiler(t *testing.T) {
	c := caretest.New(t, caretest.People(), Service()).County()
	supervisor := caretest.Staff("q01", care.Supervisor)
	for id, name := range map[care.ID]string{"c1": "县医院", "c2": "镇卫生院"} {
		c.Seed(care.OrganisationKind.Ref(id), "", &care.Organisation{Name: name})
		c.Seed(care.StaffKind.Ref("d"+id), "", &care.StaffMember{Name: "李医生", Roles: care.Roles(care.CountyDoctor), Organisation: id})
	}
	c.Do(supervisor, "notifiable.name-filer", FilerInput{Staff: "dc1"})
	all := caretest.Show[FilersPage](c, supervisor, "notifiable.filers", nil).Table.Rows
	found := caretest.Show[FilersPage](c, supervisor, "notifiable.filers", list.Query{Search: "尚未指定"}).Table.Rows
	if len(all) != 2 || len(found) != 1 || found[0].Cells[0].Text != "镇卫生院" {
		t.Errorf("of %v the search finds %v", all, found)
	}
}

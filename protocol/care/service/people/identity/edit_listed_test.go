package identity

import (
	"testing"

	"xiangyi/protocol/care"
)

func TestADoctorCorrectsTheDetailsOfAnImportedList(t *testing.T) {
	_, v01, _ := countyWith(t)
	id := registered(v01, Registration{Name: "莫示英", Sex: "2", Birth: "1952-03-09"})
	in := Correction{Person: id, Name: "莫示英", Sex: "2", Birth: "1952-03-09"}
	expect := func(want [4]string) {
		t.Helper()
		v01.Do(doctor, "identity.edit", in)
		if p := whole(v01, id); [4]string{p.RecordNumber, p.InsuranceType, p.Contract, p.ContractUntil} != want {
			t.Errorf("the resident is %+v, want %q", p, want)
		}
	}
	in.ListedDetails = ListedDetails{Given: true, Contract: "perhaps"}
	v01.Refused("contract-unknown", doctor, "identity.edit", in)
	in.ListedDetails = ListedDetails{true, "450123-001 ０７", "职工医保", "signed", "2030-12-31"}
	expect([4]string{"45012300107", "职工医保", "signed", "2030-12-31"})
	in.ListedDetails = ListedDetails{}
	expect([4]string{"45012300107", "职工医保", "signed", "2030-12-31"})

	v01.Seed(care.ResidentKind.Ref("twin"), "twin", &care.Person{Name: "莫示英", Sex: "2", Birth: "1952-03-09", Home: "v01", Contract: "ended"})
	v01.Seed(care.SameKind.Ref("twin"), "twin", &care.Same{Person: id, Other: "twin", On: true})
	in.ListedDetails = ListedDetails{Given: true, InsuranceType: "城乡居民医保"}
	expect([4]string{"", "城乡居民医保", "", ""})
}

package consult_test

import (
	"reflect"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/service/visits/consult"
)

func TestACollectedRenewalIsNoLongerInProgress(t *testing.T) {
	r := newRenewal(t, renewalReviewed)
	inProgress := func() int {
		page, err := r.county.Engine.Show(t.Context(), care.Request{Actor: patient, Name: "consult.renewal"})
		r.must(err)
		return reflect.ValueOf(page).FieldByName("Open").Len()
	}
	r.must(r.choose())
	if n := inProgress(); n != 1 {
		t.Errorf("%d renewals are in progress before the hand-out", n)
	}
	r.must(r.handOut())
	if n := inProgress(); n != 0 {
		t.Errorf("%d renewals are in progress after the hand-out", n)
	}
}

func TestARenewalListsOnlyDepartmentsForThePatient(t *testing.T) {
	for _, tc := range []struct {
		subject, sex, birth string
		listed              bool
	}{
		{"07", "2", "1950-01-01", false},
		{"07.01", "2", "2020-01-01", true},
		{"05.01", "1", "1950-01-01", false},
		{"05.01", "2", "1950-01-01", true},
		{"13", "1", "1950-01-01", true},
	} {
		f := setUp(t)
		f.county.Seed(protocol.Ref{Kind: "department", ID: "x"}, "", map[string]string{"org": "c1", "name": "X", "code": tc.subject})
		f.county.Seed(care.StaffKind.Ref("d9"), "", &care.StaffMember{
			Name: "Dr d9", Roles: []care.Role{care.CountyDoctor}, Organisation: "c1", Department: "x",
		})
		f.county.Seed(care.ItemRef(string(consultation.Renewal)), "", &care.Item{State: care.ItemOnline})
		f.papers("d9")
		who := f.station.Register("p9", care.Person{Name: "p9", Sex: tc.sex, Birth: tc.birth}, care.ConsentBasic, care.ConsentHealth)
		f.Settle()
		in := form{"type": consultation.Renewal, "subject": tc.subject}
		if page := caretest.Show[consult.DoctorsPage](f.station, who, "consult.doctors", in); (len(page.Doctors) == 1) != tc.listed {
			t.Errorf("%+v: %+v", tc, page.Doctors)
		}
	}
}

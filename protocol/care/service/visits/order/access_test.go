package order_test

import (
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/oversight/privacy"
	"xiangyi/protocol/care/service/visits/order"
)

func TestAnOrderOpensTheChartOnlyToItsDepartment(t *testing.T) {
	f := setUp(t)
	deputy, surgeon := caretest.Staff("d02", care.CountyDoctor), caretest.Staff("d03", care.CountyDoctor)
	for who, department := range map[care.Actor]care.ID{doctor: "c1-03", deputy: "c1-03", surgeon: "c1-04"} {
		member := care.StaffMember{Name: "Dr Li", Roles: care.Roles(who.Role), Organisation: "c1", Department: department}
		f.county.Seed(care.StaffKind.Ref(who.ID), "", &member)
	}
	offering := order.SampleOfferings()[0]
	offering.Code, offering.LOINC = "CBC", false
	test := f.county.Do(supervisor, "order.set-offering", offering).About.ID // it takes its doctor's department
	f.Settle()
	id := f.booked(anna, string(test))
	for who, want := range map[care.Actor]bool{doctor: true, deputy: true, surgeon: false, township: false} {
		_, err := f.county.Engine.Show(t.Context(), care.Request{Actor: who, Name: "order.person", Input: []byte(`{"person":"anna"}`)})
		if (err == nil) != want {
			t.Errorf("%s: %v, want allowed: %t", who.ID, err, want)
		}
	}
	if list := caretest.Show[order.Office](f.county, surgeon, "order.work", nil); len(list.Tables[0].Rows) != 1 {
		t.Errorf("a stand-in's worklist is %+v", list.Tables)
	}
	f.county.Do(surgeon, "privacy.tie", privacy.Reason{Person: anna.ID, Why: "代同事审签检查申请"})
	f.must(f.sign(surgeon, id))
}

func TestAnOrdersTaskOpensTheChartToItsAddresseesAndItsTaker(t *testing.T) {
	f := setUp(t)
	surgeon := caretest.Staff("d03", care.CountyDoctor)
	for who, department := range map[care.Actor]care.ID{doctor: "c1-03", surgeon: "c1-04"} {
		f.county.Seed(care.StaffKind.Ref(who.ID), "", &care.StaffMember{Roles: care.Roles(who.Role), Organisation: "c1", Department: department})
	}
	offering := order.SampleOfferings()[0]
	offering.Code, offering.LOINC = "CBC", false
	test := f.county.Do(supervisor, "order.set-offering", offering).About.ID
	f.Settle()
	id := f.booked(anna, string(test))
	f.wait(5 * 24 * time.Hour)
	f.expectTasks(f.county, id, "missed", "unsigned")
	chart := form{"person": anna.ID}
	f.county.ShowRefused("no-tie", surgeon, "order.person", chart)
	f.county.ShowRefused("no-tie", township, "order.person", chart)
	f.county.Do(surgeon, "today.take", form{"task": "order-missed-" + id})
	caretest.Show[order.Office](f.county, surgeon, "order.person", chart)
}

func TestATestWithoutADepartmentIsNotEveryDepartments(t *testing.T) {
	f := setUp(t)
	surgeon := caretest.Staff("d03", care.CountyDoctor)
	f.county.Seed(care.StaffKind.Ref(surgeon.ID), "", &care.StaffMember{Roles: care.Roles(surgeon.Role), Organisation: "c1", Department: "c1-04"})
	f.booked(anna, glucose)
	f.county.ShowRefused("no-tie", surgeon, "order.person", form{"person": anna.ID})
}

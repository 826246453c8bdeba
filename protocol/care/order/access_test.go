package order_test

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/order"
	"xiangyi/protocol/care/privacy"
)

func TestAnOrderOpensTheChartOnlyToItsDepartment(t *testing.T) {
	f := setUp(t)
	deputy, surgeon := caretest.Staff("d02", care.CountyDoctor), caretest.Staff("d03", care.CountyDoctor)
	for who, department := range map[care.Actor]care.ID{doctor: "c1-03", deputy: "c1-03", surgeon: "c1-04"} {
		member := care.StaffMember{Name: "Dr Li", Roles: care.Roles(who.Role), Organisation: "c1", Department: department}
		f.county.Seed(care.StaffRef(who.ID), "", &member)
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

package prescription

import (
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func TestAPharmacistsDispensingsAreCountedBehindTheCountysOthers(t *testing.T) {
	v := newVillage(t)
	for n := range mostHere + 2 {
		h := Handout{Person: granny, Site: "v01", By: doctor.ID, At: v.Now()}
		if n == 0 {
			h.Site, h.By = protocol.County, pharmacist.ID
		}
		v.county.Seed(handoutRef(care.ID(fmt.Sprint("h", n))), granny, &h)
		v.Advance(time.Second)
	}
	v.county.Look(func(r protocol.Reader) error {
		found, capped, err := dispensedHere(&care.Look{Reader: r, Actor: pharmacist}, mostHere)
		if len(found) != 1 || capped {
			t.Errorf("%d dispensings, capped %t; want 1", len(found), capped)
		}
		return err
	})
}

func TestAnOldCourseStaysOnTheInjectionList(t *testing.T) {
	v := newVillage(t)
	for id, route := range map[care.ID]string{"injected": "403", "oral": "1"} {
		rx := Prescription{Person: granny, At: v.Now().AddDate(0, 0, -mostDays), Lines: []Line{{Dosage: care.Dosage{Route: route}}}}
		v.v01.Seed(Ref(id), granny, &rx)
	}
	v.v01.Look(func(r protocol.Reader) error {
		found, err := mayNeedTreatment(&care.Look{Reader: r})
		if len(found) != 1 || found[0].Ref.ID != "injected" {
			t.Errorf("it examines %+v", found)
		}
		return err
	})
}

func TestAFullQueueShowsTheOldestAndSaysThatMoreWait(t *testing.T) {
	v := newVillage(t)
	for n := range 205 {
		id := care.ID(fmt.Sprintf("rx%03d", n))
		v.county.Seed(Ref(id), granny, &Prescription{Person: granny, At: v.Now()})
		review := Review{State: Sent, At: v.Now()}
		v.county.Look(func(r protocol.Reader) error {
			rec, err := r.Get(Ref(id))
			if n >= 3 { // the first were changed after their signature
				review.Revision = rec.Head().String()
			}
			return err
		})
		v.county.Seed(reviewRef(id), granny, &review)
		v.Advance(time.Second)
	}
	queue := caretest.Show[QueuePage](v.county, pharmacist, "prescription.queue", nil)
	if len(queue.Rows) != 200 || queue.Rows[0].ID != "rx003" || !queue.Capped {
		t.Errorf("%d rows, capped %t", len(queue.Rows), queue.Capped)
	}
}

func TestAVisitorsPrescriptionsAreListedBehindWithheldOnes(t *testing.T) {
	v := newVillage(t)
	visitor := v.v01.Register("visitor", care.Person{Name: "示例"}, care.ConsentHealth).ID
	until := v.Now().Add(day)
	v.v02.Seed(care.FollowRef("v02", visitor), "", &care.Follow{
		Site:  "v02",
		Scope: protocol.PersonScope(visitor),
		Until: until,
		Bases: []care.FollowBasis{{Type: care.FollowVisit, Until: until}},
	})
	for n := range rowsShown + 2 {
		v.v02.Seed(Ref(care.ID(fmt.Sprint("here", n))), visitor, &Prescription{Person: visitor, At: v.Now()})
		v.v01.Seed(Ref(care.ID(fmt.Sprint("home", n))), visitor, &Prescription{Person: visitor, At: v.Now()})
		v.Advance(time.Second)
	}
	v.Settle()
	for page, want := range map[int]int{1: rowsShown, 2: 2} {
		got := caretest.Show[ListPage](v.v02, doctor, "prescription.person", personInput{Person: visitor, Page: page}).Table
		if len(got.Rows) != want || !got.Pager.Needed() {
			t.Errorf("page %d has %d rows, want %d; pager %+v", page, len(got.Rows), want, got.Pager)
		}
	}
}

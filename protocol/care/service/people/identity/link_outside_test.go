package identity

import (
	"slices"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func TestALinkFromAnotherStationNeedsAReasonAndIsAnnounced(t *testing.T) {
	w, v01, v02 := countyWith(t)
	own := registered(v01, typedAs("蓝试云", ownNumber), purposes...)
	namesake := registered(v02, typedAs("蓝试云", otherNumber), purposes...)
	w.Settle()
	w.Advance(time.Hour)
	pair, county := Two{namesake, own}, w.County()
	county.Employ(outsideDoctor, "v02")
	v02.Refused("other-unread", outsideDoctor, "identity.same", pair)
	if page := caretest.Show[ComparePage](v02, outsideDoctor, "identity.compare", pair); page.Link != nil {
		t.Error("the page offers to link a record that the doctor cannot read")
	}
	county.StateReason(outsideDoctor, own)
	county.Do(outsideDoctor, "identity.same", pair)
	w.Settle()
	tasks := toCheck(v01, own)
	if len(tasks) != 1 || tasks[0].Value.Site != "v01" || tasks[0].Value.Words != taskTexts[changeProposed] {
		t.Fatalf("the home station is asked %+v", tasks)
	}
	if told := announced(w.County(), own); !slices.Contains(told[ownNumber], announcementTexts[changeProposed]) {
		t.Errorf("the resident is told %v", told)
	}
	task := changeInput{tasks[0].Ref.ID}
	v02.Refused("no-such-task", outsideDoctor, "identity.review-change", task)
	if p := whole(county, own); p.Phone != ownNumber || whole(county, namesake).Home != "v02" {
		t.Errorf("the link counts before it is accepted: %+v", p)
	}
	v01.Refused("link-needed", doctor, "identity.review-change", reviewOf(v01, own, "phone"))
	decideAt(v01, doctor, own, string(care.KindSame))
	w.Settle()
	if p := whole(v01, namesake); p.Phone != ownNumber || p.Home != "v01" {
		t.Errorf("the link brought details that were not accepted: %+v", p)
	}
	// The home is the person's, whichever of her records is open.
	v02.Do(outsideDoctor, "identity.contact", Contact{Person: namesake, Phone: "13700137000", Keep: true})
	w.Settle()
	v01.Cut()
	v01.Do(doctor, "identity.contact", Contact{Person: namesake, Phone: whole(v01, own).Phone, Address: "示范县新村8号"})
	if p := whole(v01, own); p.Phone != ownNumber || p.Address != "示范县新村8号" {
		t.Errorf("after both stations edited the other record: %+v", p)
	}
}

func TestALinkAtTheHomeStationIsNotAnnounced(t *testing.T) {
	w, v01, _ := countyWith(t)
	a, b := registered(v01, typedAs("蓝试云", ownNumber), purposes...), registered(v01, typedAs("蓝试云", ""))
	v01.Do(doctor, "identity.same", Two{a, b})
	w.Settle()
	if tasks, told := toCheck(w.County(), a), announced(w.County(), a); len(tasks)+len(told) != 0 {
		t.Errorf("tasks %+v, notices %v", tasks, told)
	}
}

func TestACorrectedNumberLeavesAnotherVillagesResidentAlone(t *testing.T) {
	w, v01, v02 := countyWith(t)
	card := SampleCards()[0]
	owner := byCard(t, v02, card).Actor.ID
	typed := registered(v01, typedAs("莫试英", ""))
	w.Settle()
	v01.Do(doctor, "identity.edit", Correction{Person: typed, Name: "莫试英", Sex: "2", Number: card.Number})
	w.Settle()
	if p := whole(v02, owner); p.Name != card.Name || p.Home != "v02" {
		t.Errorf("the number's owner is now %+v", p)
	}
	twins := caretest.Show[PersonPage](v01, doctor, "identity.person", care.AboutPerson{Person: typed}).Twins
	if len(twins) != 1 || twins[0].One || twins[0].Name != card.Name || !slices.Contains(tasksOf(t, v01), possibleDuplicate) {
		t.Errorf("the doctor sees %+v, with the tasks %v", twins, tasksOf(t, v01))
	}
}

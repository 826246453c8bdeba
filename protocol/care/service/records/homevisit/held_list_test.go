package homevisit_test

import (
	"net/url"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/internal/offlineform"
	"xiangyi/protocol/care/service/records/homevisit"
	"xiangyi/protocol/care/serviceregistry"
)

func TestOnlyAnEntryWithoutAnotherDoubtIsFiledAsItArrived(t *testing.T) {
	v := newVillage(t)
	v.register("p1", "7", false)
	v.register("p2", "7", false)
	v.Settle()
	entry := homevisit.Entry{Doctor: doctor.ID, Station: "v01", Home: "v01", Form: "note", Visited: v.Now(), Packed: v.Now().Add(-time.Hour)}
	entry.Values = []homevisit.Value{{Name: "text", Texts: []string{"家属代管药盒"}}}
	for _, f := range offlineform.Of(serviceregistry.Services()) {
		if f.Name == entry.Form {
			entry.Version = f.Version()
		}
	}
	hold := func(id, person care.ID, reason string) {
		entry.Person = person
		v.County().Do(care.Machine("round"), homevisit.HoldAction, homevisit.Hold{ID: id, Entry: entry, Reason: reason})
	}
	hold("plain", "p1", homevisit.AccountChanged)
	hold("unsaved", "p1", "尚未保存")
	hold("withdrawn", "p2", homevisit.AccountChanged)
	v.station.Seed(care.ConsentRef("p2", care.ConsentHealth), "p2", &care.Consent{Person: "p2", Purpose: care.ConsentHealth})
	v.Settle()
	for _, site := range []*caretest.Site{v.County(), v.station} {
		list := caretest.Show[homevisit.HeldList](site, doctor, "homevisit.held-list", nil)
		want := care.BatchRow("居民p1", url.Values{"entry": {"plain"}, "asArrived": {"true"}})
		if len(list.Ready) != 1 || list.Ready[0].Input != want || len(list.Apart) != 2 {
			t.Fatalf("the list is %+v", list)
		}
		for _, row := range list.Apart {
			if row.Name == "居民p2" {
				t.Error("a resident without consent is named")
			}
		}
	}
	stranger := caretest.Staff("vd02", care.Doctor)
	v.County().Seed(care.OrganisationKind.Ref("v02"), "", &care.Organisation{Type: "village", Site: "v02"})
	v.County().Seed(care.StaffKind.Ref(stranger.ID), "", &care.StaffMember{Roles: care.Roles(care.Doctor), Organisation: "v02"})
	if list := caretest.Show[homevisit.HeldList](v.County(), stranger, "homevisit.held-list", nil); len(list.Ready)+len(list.Apart) > 0 {
		t.Errorf("another station's doctor sees %+v", list)
	}
	v.County().Refused("no-tie", stranger, "homevisit.file", form{"entry": "plain", "asArrived": true})
	v.station.Refused("needs-review", doctor, "homevisit.file", form{"entry": "unsaved", "asArrived": true})
	v.station.Do(doctor, "homevisit.file", form{"entry": "plain", "asArrived": true})
	if list := caretest.Show[homevisit.HeldList](v.station, doctor, "homevisit.held-list", nil); len(list.Ready) > 0 {
		t.Errorf("after filing: %+v", list.Ready)
	}
}

package round_test

import (
	"net/url"
	"regexp"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/homevisit"
)

func TestTheTaskOfAnAllergyInErrorStaysWhileTheAllergyCounts(t *testing.T) {
	c := newCounty(t)
	c.register(1)
	c.Settle()
	_, pack := c.postPack(password, "p01")
	e := c.visit("120")
	e.contents["form"], e.contents["values"] = "allergy", url.Values{"allergen": {"阿莫西林"}}
	e.contents["version"] = regexp.MustCompile(`data-form="allergy" data-version="([^"]+)"`).FindStringSubmatch(pack)[1]
	e.send()
	e.contents["withdrawn"] = true
	if got := e.send(); got != "toVoid" {
		t.Fatalf("the receipt is %q", got)
	}
	c.Settle()
	held := recordsOf[homevisit.Held](c.County(), homevisit.KindHeld, "p01")
	confirmation := form{"entry": held[0].Ref.ID, "why": "已作废"}
	c.station.Refused("not-voided", doctor, "homevisit.discard", confirmation)

	var allergy string
	c.station.Look(func(r protocol.Reader) error {
		s, err := chart.SummaryOf(r, "p01", "allergy")
		allergy = s.Allergies[0].Handle()
		return err
	})
	c.station.Do(doctor, "record.decide", form{"person": "p01", "entry": allergy, "status": "entered-in-error", "why": "录错了人"})
	c.station.Do(doctor, "homevisit.discard", confirmation)
	c.Settle()
	if left := c.openTasks("home-visit-held"); len(left) > 0 {
		t.Errorf("still open: %+v", left)
	}
}

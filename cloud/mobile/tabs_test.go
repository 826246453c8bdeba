package mobile_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/mobile"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/serviceregistry"
)

func (p page) patientAlias() string {
	p.t.Helper()
	return regexp.MustCompile(`name="_for" value="(\w+)"`).FindStringSubmatch(p.says(`name="_for"`).html)[1]
}

func TestNoActionTakesAFormDrawnForAnotherPatient(t *testing.T) {
	const refusal, calling = "换过人", "正在呼叫"
	c := newCounty(t, mobile.Options{})
	c.County().MayActFor(c.son.ID, c.mother.ID, care.ErrandBooking, care.ErrandResults, care.ErrandConsult)
	p := c.phone().signIn(c.son)
	hers := p.post(identity.ActForPath, "ward", string(c.mother.ID)).patientAlias()
	if strings.Contains(p.post("/do/appointment.book", "_for", hers).html, refusal) {
		t.Fatal("her form is refused while he acts for her")
	}
	p.post(identity.ActForPath)
	for _, service := range serviceregistry.Services() {
		for _, a := range service.Actions {
			if slices.Contains(a.Roles, care.Resident) && a.Place != care.AtStation {
				c.Advance(time.Second) // stays within the rate limit
				got := p.post("/do/"+string(a.Name), "_for", hers)
				if !strings.Contains(got.html, refusal) && !strings.Contains(got.html, "station-only") {
					t.Errorf("%s: %s", a.Name, got.main())
				}
			}
		}
	}

	p.post("/do/consult.ask", "_for", hers, "text", "胸口痛，出冷汗").says("已经记下")
	if strings.Contains(p.get("/alarm-feed").html, calling) {
		t.Error("her emergency rings under his name")
	}
	c.phone().signIn(c.mother).get("/alarm-feed").says(calling)

	p.post(identity.ActForPath, "ward", string(c.mother.ID))
	p.get("/alarm-feed").says(calling)
	c.County().Do(c.mother.Actor, "identity.end-relation", identity.Pair{Guardian: c.son.ID, Ward: c.mother.ID})
	if strings.Contains(p.get("/alarm-feed").html, calling) {
		t.Error("he follows her alarm after she withdrew the proxy")
	}
}

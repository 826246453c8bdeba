package round_test

import (
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/service/records/homevisit"
	"xiangyi/protocol/host/web/webtest"
)

// neverAsked has one resident, who has a history and has agreed to nothing.
func neverAsked(t *testing.T) *county {
	c := newCounty(t)
	c.station.Register("p01", care.Person{Name: personName(1), Sex: "1", Birth: "1949-01-01"})
	history := form{"person": "p01", "fact": "allergy", "status": "active", "key": "磺胺", "name": "磺胺", "at": c.Now()}
	c.station.Seed(care.StatementRef("s1"), "p01", history)
	c.Settle()
	return c
}

func (c *county) consented(purpose care.ConsentPurpose) (given bool) {
	c.County().Look(func(r protocol.Reader) (err error) {
		given, err = care.Consented(r, "p01", purpose)
		return err
	})
	return given
}

// healthConsent is the entry of a ticked consent form, with the pack that it came from.
func (c *county) healthConsent() (*entry, string) {
	_, pack := c.postPack(password, "p01")
	found := regexp.MustCompile(`(?s)data-form="consent-health" data-version="(\w+)".*?name="version" value="([^"]+)"`).FindStringSubmatch(pack)
	if found == nil {
		c.t.Fatalf("no consent form in %.300s", pack)
	}
	e := c.visit("130")
	e.id, e.contents["form"], e.contents["version"] = "consent", "consent-health", found[1]
	e.contents["values"] = url.Values{"version": {found[2]}}
	return e, pack
}

func TestBeforeConsentNothingOfTheChartIsPackedOrFiled(t *testing.T) {
	c := neverAsked(t)
	consent, pack := c.healthConsent()
	if strings.Contains(pack, "磺胺") {
		t.Error("the pack has the history")
	}
	if got := c.visit("130").send(); got != "held" {
		t.Errorf("a reading without consent is %s", got)
	}
	c.setConsent(false)
	if got := consent.send(); got != "held" || c.consented(care.ConsentHealth) {
		t.Errorf("a consent that arrives after a withdrawal is %s", got)
	}
	if status, _ := c.postPack(password, "p01"); status == http.StatusOK {
		t.Error("a resident was packed after their withdrawal")
	}
}

func TestAConsentInErrorHasATaskUntilItIsWithdrawn(t *testing.T) {
	c := neverAsked(t)
	e, _ := c.healthConsent()
	if first, repeated := e.send(), e.send(); first != "filed" || repeated != first || !c.consented(care.ConsentHealth) {
		t.Fatalf("the receipts are %s and %s", first, repeated)
	}
	e.contents["withdrawn"] = true
	if got := e.send(); got != "toVoid" {
		t.Fatalf("the withdrawal is %s", got)
	}
	c.Settle()
	held := form{"entry": recordsOf[homevisit.Held](c.County(), homevisit.KindHeld, "p01")[0].Ref.ID}
	links := caretest.Show[homevisit.HeldPage](c.station, doctor, "homevisit.held", held).ToVoid
	if len(links) != 1 || links[0].Href != "/identity/person/p01/consent/health" {
		t.Errorf("the page leads to %+v", links)
	}
	c.station.Do(doctor, "identity.withdraw", form{"person": "p01", "purpose": care.ConsentHealth})
	c.Settle()
	if left := c.openTasks("home-visit-held"); len(left) > 0 {
		t.Errorf("still open: %+v", left)
	}
}

func TestConsentAtTheDoorIsFiledBeforeADangerousReading(t *testing.T) {
	browser := webtest.Browser(t, width, height)
	c := neverAsked(t)
	c.setEntryLink(down)
	p := c.phone(browser, fakeClock)
	p.open("/test-sign-in")
	p.enter("#f-q", personName(1))
	webtest.Follow(t, p.tab, "document.querySelector('#candidates button').click()")
	p.says("入户时征询")
	p.tap(option("chosen", "p01"))
	p.pack()
	p.tap(tile(1), "[name=version]", tab("consent-health"), "[name=version]")
	p.check("consent")
	p.tap(tab("readings"))
	p.enter("[name=systolic]", "210/120")
	p.says("达到危急范围")
	p.save()
	p.sendUntil("filed", 3)
	readings := recordsOf[observation.Observation](c.County(), observation.KindObservation, "p01")
	if len(readings) != 1 || !c.consented(care.ConsentBasic) || !c.consented(care.ConsentHealth) {
		t.Errorf("%d readings, or a consent is missing", len(readings))
	}
}

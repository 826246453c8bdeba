package identity_test

import (
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

// The home station's doctor decides with the uplink cut, and a supervisor in the portal.
func TestReviewOfOutsideChangesInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	first := webtest.Browser(t, 1366, 768)
	for _, d := range []pagetest.Display{pagetest.On(care.Desk, screen.Chinese), pagetest.On(care.Portal, screen.English)} {
		w := caretest.New(t, serviceregistry.Services()...)
		home, visited, who := w.Station("v01"), w.Station("v02"), caretest.Staff("vd01", care.Doctor)
		w.County().Run(slices.Concat(catalogue.Initial(), identity.Initial())...)
		w.Settle()
		card, outsider := identity.SampleCards()[0], caretest.Staff("vd02", care.Doctor)
		in := identity.Registration{Name: card.Name, Number: card.Number, Phone: "13800000001"}
		id := home.Do(who, "identity.register", in).About.ID
		w.Settle()
		w.Advance(time.Hour)
		in.Name, in.Phone = "岑示姐", "13800000002"
		visited.Do(outsider, "identity.register", in)
		visited.Do(outsider, "identity.entrust", identity.Entrusting{
			Person: id, Number: identity.SampleCards()[1].Number, Relation: "20", Errands: []string{"results"},
			Lasts: "year", Basis: "spoken",
		})
		w.Settle()
		home.Cut()
		site, names := home, []string{card.Name, in.Name}
		if d.Channel == care.Portal {
			site, who = w.County(), caretest.Staff("s01", care.Supervisor)
		}
		site.Look(func(r protocol.Reader) error {
			names = append(names, care.SiteLabel(r, "v01"), care.SiteLabel(r, "v02"))
			return nil
		})
		sites := pagetest.Sites{Services: serviceregistry.Services(), Station: home, County: w.County(), Now: w.Now, Names: names}
		b := sites.Serve(t, first, d, who)
		b.Open("/identity/changes")
		b.Check("outside-list", "尚未生效", "Not in effect")
		b.Press("main a[href*='/identity/change/']")
		b.Check("outside-review", "13800000002", "Guardian or delegate")
		webtest.Eval[bool](t, b.Tab, "document.querySelector('main li:last-child [name=accept]').click(), true")
		b.Press("form[action='/do/identity.review-change'] button")
		b.Open("/identity/changes")
		b.Check("outside-none", "没有待核实的修改", "No changes to check")
		site.Look(func(r protocol.Reader) error {
			p, err := care.PersonOf(r, id)
			if p.Name != card.Name || p.Phone != in.Phone {
				t.Errorf("after accepting the number alone: %+v", p)
			}
			return err
		})
	}
}

package identity_test

import (
	"slices"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

// At the desk the uplink is cut.
func TestLinkingInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	first := webtest.Browser(t, 1366, 768)
	for _, d := range []pagetest.Display{
		pagetest.On(care.Desk, screen.Chinese), pagetest.On(care.Desk, screen.English), pagetest.On(care.Portal, screen.Chinese),
	} {
		w := caretest.New(t, serviceregistry.Services()...)
		station, doctor := w.Station("v01"), caretest.Staff("vd01", care.Doctor)
		w.County().Run(slices.Concat(catalogue.Initial(), identity.Initial())...)
		w.County().Seed(care.StaffKind.Ref(doctor.ID), "", &care.StaffMember{Name: "区村医", Roles: []care.Role{care.Doctor}, Organisation: "v01"})
		w.Settle()
		site, reader, card := station, care.Machine("card-reader"), identity.SampleCards()[0]
		twin := func(name, phone string) care.ID {
			in := identity.Registration{Name: name, Sex: "2", Birth: "1948-05-02", Phone: phone, Household: "H7", Another: true}
			id := site.Do(doctor, "identity.register", in).About.ID
			consent := care.Consent{Person: id, Purpose: care.ConsentHealth, Given: true, Version: "9999"}
			site.Seed(care.ConsentRef(id, care.ConsentHealth), id, &consent)
			return id
		}
		a, other := twin("陆示英", "13800000001"), twin("陆示华", "13800000002")
		typed := site.Do(doctor, "identity.register", identity.Registration{Name: "岑示姐", Number: card.Number}).About.ID
		site.Do(reader, "identity.card", card)
		w.Settle()
		if d.Channel == care.Portal {
			site = w.County()
		} else {
			site.Cut()
		}
		sites := pagetest.Sites{
			Services: serviceregistry.Services(), Station: station, County: w.County(), Now: w.Now,
			Names: []string{"陆示英", "陆示华", "岑示姐", card.Name, "青石村卫生站", "高血压", "头晕", "区村医"},
		}
		b := sites.Serve(t, first, d, doctor)
		b.Open("/identity/person/" + string(a))
		b.Press("a[href*='/compare/']")
		b.Check("compare", "两份资料对照", "side by side")
		b.Press("form[action='/do/identity.same'] button")
		b.Check("unanswered", "逐项选择", "choose for each difference")
		webtest.Eval[bool](t, b.Tab, "document.querySelectorAll('main li:first-child input[type=radio]').forEach(r => r.click()), true")
		b.Press("form[action='/do/identity.same'] button")

		w.Advance(time.Minute)
		site.Do(doctor, "record.write", record.Written{Person: other, Words: record.Words{
			Complaint: "头晕", Illness: "三天", Allergies: "无", Findings: "无异常", Diagnosis: "高血压", Plan: "休息",
		}})
		b.Open("/identity/person/" + string(a) + "/death")
		b.Fill("date", "2030-01-05")
		b.Press("form[action='/do/identity.death'] .buttons button")
		b.Check("seen-later", "2030-01-07", "2030-01-07")
		webtest.Eval[bool](t, b.Tab, "document.querySelector('main [name=checked]').click(), true")
		b.Press("form[action='/do/identity.death'] .buttons button")
		b.Open("/identity/person/" + string(a))
		b.Press("a[href*='/separate/']")
		b.Check("separate", "去世的是哪一位", "Which of them died")
		b.Press("form[action='/do/identity.apart'] button")
		b.Check("separated", "已经分开", "are separated")
		b.Press("form[action='/do/identity.review-separation'] button")

		b.Open("/identity/person/" + string(typed) + "/card")
		b.Check("card", card.Name, "On the card")
		webtest.Eval[bool](t, b.Tab, "document.querySelector('main [value=other]').click(), true")
		b.Press("form[action='/do/identity.check-card'] button")
		b.Open("/identity/person/" + string(typed) + "/edit")
		b.Check("edit", "新的证件号码", "New document number")
		if holder := site.Do(reader, "identity.card", card).About; holder.Kind != care.KindResident || holder.ID == typed {
			t.Errorf("after the check the card leads to %v", holder)
		}
	}
}

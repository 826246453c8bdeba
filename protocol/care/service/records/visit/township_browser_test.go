package visit_test

import (
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/codec/pinyin"
	"xiangyi/protocol/host/web/webtest"
)

// townshipDay is a node's five staff, who take turns at one browser.
type townshipDay struct {
	*desk
	team    staffedClinic
	doctors []care.Actor
	origins map[care.ID]string
}

// villager lives in the township's village, and needs one infusion.
type villager struct {
	name   string
	vials  int
	tender string
	note   care.ID
}

// price adds the visit fee, skin test, infusion fee, giving set, bag and vials.
func (v *villager) price() care.Fen { return care.Fen(1000 + 200 + 600 + 150 + 350 + 120*v.vials) }

func openTownshipDay(t *testing.T, villagers []*villager) *townshipDay {
	u := &user{T: t, tab: webtest.Browser(t, 1366, 768)}
	c, second := newStaffedClinic(t), caretest.Staff("vd02", care.Doctor)
	c.hire(second, "竹医生", "")
	c.certifyAt(c.station, second)
	c.certifyAt(c.station, c.dispenser)
	c.County().Seed(care.OrganisationKind.Ref("v01"), "", &care.Organisation{
		Name: "石坝镇卫生院", Type: "township", Site: "v01", Visits: []care.VisitPrice{{Code: "fee"}},
	})
	c.County().Seed(care.OrganisationKind.Ref("v02"), "", &care.Organisation{Name: "竹溪村卫生站", Type: "village", Site: "v02", Township: "v01"})
	village := c.Station("v02")
	for i, v := range villagers {
		person := care.Person{Name: v.name, Sex: "1", Birth: c.born(30 + i), Keys: pinyin.Index(v.name)}
		village.Register(care.ID(fmt.Sprint("villager-", i)), person, care.ConsentBasic, care.ConsentHealth)
	}
	c.Settle()
	c.Chores() // the node reports that it is ready, and gets the village's residents
	c.Settle()
	d := &townshipDay{&desk{user: u, clinic: c.clinic}, c, []care.Actor{doctor, second}, map[care.ID]string{}}
	for _, who := range []care.Actor{doctor, second, c.nurse, c.cashier, c.dispenser} {
		c.Advance(time.Second) // names the session's cookie
		d.sitAt(c.clinic, care.Desk, who)
		d.origins[who.ID] = d.origin
	}
	return d
}

// home opens the only address that anybody types.
func (d *townshipDay) home(who care.Actor) {
	d.Advance(time.Second)
	d.origin = d.origins[who.ID]
	if !webtest.Eval[bool](d.T, d.tab, fmt.Sprintf("location.href === %q", d.origin+"/")) {
		d.open("/")
	}
}

// each has somebody follow every patient's row on their home page, which must then be gone.
func (d *townshipDay) each(who care.Actor, work string, villagers []*villager, do func(*villager)) {
	for _, v := range villagers {
		d.home(who)
		d.until(fmt.Sprintf(`[...document.querySelectorAll('#tasks tr')]
			.find((row) => row.innerText.includes(%q) && row.innerText.includes(%q))
			?.querySelector('td:last-child a').toggleAttribute('data-chosen')`, v.name, work))
		d.follow("[data-chosen]")
		shows(d.T, d.text("body"), v.name)
		do(v)
	}
	d.home(who)
	shows(d.T, d.text("#tasks table"), "!"+work)
}

func (d *townshipDay) consult(who care.Actor, v *villager) {
	d.home(who)
	d.follow(`[data-key=F8]`)
	d.until(`location.pathname.startsWith('/visit/new/')`)
	shows(d.T, d.text("body"), v.name)
	d.click("#order-bags-tab")
	for _, field := range [][2]string{
		{"complaint", "咽痛"}, {"illness", "两天"}, {"past", "无"}, {"allergies", "无"}, {"findings", "扁桃体化脓"},
		{"diagnosis", "急性扁桃体炎"}, {"plan", "输液"},
		{"rx.bag1.1.medicine", "氯化钠注射液"}, {"rx.bag1.1.dose", "250"},
		{"rx.bag1.2.medicine", "注射用青霉素钠"}, {"rx.bag1.2.dose", fmt.Sprintf("%.2f", 0.48*float64(v.vials))},
		{"rx.bag1.often", "qd"}, {"rx.bag1.days", "1"}, {"rx.bag1.rate", "50"},
	} {
		d.set(fmt.Sprintf("[name=%q]", field[0]), field[1])
	}
	d.untilText(".visit-bar", v.price().Yuan())
	d.follow(saveButton)
	v.note = care.ID(d.text(`[name=note]`))
	d.sign(v)
}

func (d *townshipDay) sign(*villager) {
	d.set("[type=password]", password)
	d.follow(signButton)
}

func TestTownshipTeamSeesTwentyPatientsOfflineInBrowser(t *testing.T) {
	var villagers []*villager
	for i, surname := range []rune("赵钱孙李周吴郑冯陈褚卫蒋沈韩杨朱秦尤许何") {
		villagers = append(villagers, &villager{name: string(surname) + "示例", vials: 1 + i%4, tender: []string{"cash", "qr", "cash"}[i%3]})
	}
	d := openTownshipDay(t, villagers)
	c := d.team
	c.station.Cut()
	c.down.Store(true)

	d.home(c.nurse)
	for i, v := range villagers {
		d.typeIn("#f-check-in", v.name)
		d.follow(d.labelled(v.name))
		shows(t, d.text(".ticket-number"), fmt.Sprint(i+1))
		c.Advance(time.Second)
	}
	for i, who := range d.doctors {
		d.home(who)
		d.until(`document.querySelector('#f-room').focus(), true`)
		d.keys(fmt.Sprint(i + 1))
	}
	for i, v := range villagers {
		d.consult(d.doctors[i%2], v)
	}
	d.each(c.nurse, "待皮试", villagers, func(*villager) {
		d.click(`[name=result][value=negative]`)
		d.follow(`[action="/do/prescription.skin-test"] button`)
	})
	d.each(c.dispenser, "待审核", villagers, d.sign)
	d.each(c.cashier, "待收费", villagers, func(v *villager) {
		d.untilText("[data-total]", v.price().Yuan())
		d.follow("[name=paid][value=" + v.tender + "]")
	})
	d.each(c.dispenser, "待发药（已缴费）", villagers, func(*villager) { d.follow(payButton) })
	d.each(c.nurse, "待治疗", villagers, func(*villager) { d.follow(`[action="/do/prescription.administer"] button`) })

	d.checkBooks(c.station, villagers)
	d.checkBooks(c.County(), nil)
	c.station.Restore()
	c.Settle()
	d.checkBooks(c.station, villagers)
	d.checkBooks(c.County(), villagers)
}

// checkBooks compares a site's accounts, tills, stock and doses with what these patients got.
func (d *townshipDay) checkBooks(site *caretest.Site, served []*villager) {
	site.Look(func(r protocol.Reader) error {
		want := func(what string, got, want any) {
			if got != want {
				d.Errorf("%s at %s: %+v, want %+v", what, r.Site(), got, want)
			}
		}
		var takings billing.Takings
		shelf := map[string]int{"saline": 500 - len(served), "penicillin": 500}
		for _, v := range served {
			paid := billing.Balance{Charged: v.price(), Cash: v.price()}
			if v.tender == "qr" {
				paid.Cash, paid.QR = 0, v.price()
			}
			account, err := billing.ReadAccount(r, d.services, v.note)
			d.must(err)
			want("the account of "+v.name, account.ByPayer(), paid)
			records, err := r.AllAbout(account.Sales[0].Person)
			d.must(err)
			doses := 0
			for _, h := range records {
				if h.Ref.Kind == "drug-dose" {
					doses++
				}
			}
			want("the doses of "+v.name, doses, 1)
			takings.Cash, takings.QR = takings.Cash+paid.Cash, takings.QR+paid.QR
			shelf["penicillin"] -= v.vials
		}
		tills := map[care.ID]billing.Takings{d.team.cashier.ID: takings}
		for id := range d.origins {
			till, err := care.ReadOrNone(r, billing.TillKind, billing.TillRef("v01", id).ID)
			d.must(err)
			want("the takings of "+string(id), till.Takings, tills[id])
			want("the cash of "+string(id), till.In-till.Out, tills[id].Cash)
		}
		for medicine, packs := range shelf {
			ref := protocol.Ref{Kind: prescription.KindStock, ID: care.ID("v01." + medicine + ".v01")}
			stock, _, err := care.Read(r, care.As[prescription.Stock](ref.Kind), ref.ID)
			d.must(err)
			want("the stock of "+medicine, stock.Lots[0].Packs, packs)
		}
		return nil
	})
}

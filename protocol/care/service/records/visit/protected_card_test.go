package visit_test

import (
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/records/notifiable"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

var (
	filersColleague = caretest.Staff("t02", care.CountyDoctor)
	otherTownship   = caretest.Staff("t03", care.CountyDoctor)
)

func (c *clinic) employ(who care.Actor, at care.ID, suspended bool) {
	member := care.StaffMember{Name: string(who.ID), Organisation: at, Roles: []care.Role{who.Role}, Suspended: suspended}
	c.County().Seed(care.OrganisationKind.Ref(at), "", &care.Organisation{Name: "示范卫生院", Type: "township"})
	c.County().Seed(care.StaffKind.Ref(who.ID), "", &member)
}

func (c *clinic) employAtHospital(who care.Actor) {
	member := care.StaffMember{Name: string(who.ID), Organisation: "c1", Roles: []care.Role{who.Role}}
	c.County().Seed(care.OrganisationKind.Ref("c1"), "", &care.Organisation{Name: "示范县医院"})
	c.County().Seed(care.StaffKind.Ref(who.ID), "", &member)
}

func (c *clinic) openProtected() {
	c.station.Do(doctor, "privacy.open-special", map[string]any{"person": "p1", "why": "本次就诊"})
}

// tuberculosisCard is a completed card, in a county with two townships and no filer.
func (c *clinic) tuberculosisCard() care.ID {
	c.County().Seed(care.OrganisationKind.Ref("v01"), "", &care.Organisation{Name: "青石村卫生站", Type: "village", Site: "v01", Township: "c2"})
	c.employ(township, "c2", false)
	c.employ(filersColleague, "c2", false)
	c.employ(otherTownship, "c3", false)
	note := c.diagnose("p1", "肺结核", "A16.2")
	c.station.Refused("special", doctor, "notifiable.complete", c.reportCard(note))
	c.openProtected()
	c.station.Do(doctor, "notifiable.complete", c.reportCard(note))
	c.Settle()
	return note
}

func (c *clinic) nameFiler(who care.Actor) {
	c.County().Do(inspector, "notifiable.name-filer", notifiable.FilerInput{Staff: who.ID})
	c.Settle()
}

func TestANamedFilerOpensOneCardAndNothingElse(t *testing.T) {
	c := newClinic(t)
	note, county := c.tuberculosisCard(), c.County()
	second := c.diagnose("p1", "梅毒", "A53.9")
	c.nameFiler(township)
	c.nameFiler(otherTownship)
	page := "/notifiable/card/" + string(note)
	opening := notifiable.OpeningInput{Note: note, Why: "网络直报"}
	filing := notifiable.FilingInput{Note: note, Outcome: "not-required", Why: "重复报告"}
	for _, other := range []care.Actor{filersColleague, otherTownship} {
		shows(t, c.get(care.Portal, other, "/notifiable")+c.get(care.Portal, other, "/"), "!"+page)
		county.Refused("not-notifiable", other, "notifiable.open", opening)
		county.Refused("not-notifiable", other, "notifiable.file", filing)
	}
	shows(t, c.get(care.Portal, township, "/"), "网络直报")
	shows(t, c.get(care.Portal, township, page), "/do/notifiable.open", "!王样例", "!结核")
	county.Refused("special", township, "notifiable.file", filing)
	county.Refused("why-missing", township, "notifiable.open", notifiable.OpeningInput{Note: note})

	county.Do(township, "notifiable.open", opening)
	shows(t, c.get(care.Portal, township, page), "王样例", "肺结核", "!咽红")
	shows(t, c.get(care.Portal, township, "/notifiable"), page, "!王样例", "!结核")
	shows(t, c.get(care.Portal, township, "/notifiable/card/"+string(second)), "!梅毒")
	county.ShowRefused("no-tie", township, "record.person", care.AboutPerson{Person: "p1"})
	county.Do(township, "privacy.tie", map[string]any{"person": "p1", "why": "核对资料"})
	county.ShowRefused("special", township, "record.note", map[string]any{"note": note})
	shows(t, c.get(care.Portal, inspector, "/privacy/openings"), "网络直报", "只打开一份记录")

	c.Advance(care.OpeningValidity + time.Second)
	county.Refused("special", township, "notifiable.file", filing)
	county.Do(township, "notifiable.open", opening)
	county.Do(township, "notifiable.file", notifiable.FilingInput{Note: note, Outcome: "reported", Number: "K-1"})

	county.Do(inspector, "correction.withdraw", map[string]any{"kind": chart.KindVisitNote, "id": note, "reason": "wrong-patient"})
	c.Advance(care.OpeningValidity + time.Second)
	county.Refused("special", township, "notifiable.file", filing)
	county.Do(township, "notifiable.open", opening)
	shows(t, c.get(care.Portal, township, page), "待订正", "肺结核")
	county.Do(township, "notifiable.file", filing)
}

func TestACardWithoutAFilerAsksTheSupervisor(t *testing.T) {
	const asked = "没有在岗的直报员"
	c := newClinic(t)
	note := c.tuberculosisCard()
	shows(t, c.get(care.Portal, inspector, "/"), asked)
	shows(t, c.get(care.Portal, filersColleague, "/"), "网络直报")
	c.County().Refused("special", township, "notifiable.file", notifiable.FilingInput{Note: note, Outcome: "not-required", Why: "不报"})
	c.County().Refused("not-a-filer", inspector, "notifiable.name-filer", notifiable.FilerInput{Staff: doctor.ID})
	c.nameFiler(township)
	shows(t, c.get(care.Portal, inspector, "/"), "!"+asked)
	c.employ(township, "c2", true)
	c.Chores()
	shows(t, c.get(care.Portal, inspector, "/"), asked)
}

func TestAnUnfiledCardGoesWithItsNote(t *testing.T) {
	c := newClinic(t)
	note := c.tuberculosisCard()
	c.station.Cut()
	c.station.Do(doctor, "correction.withdraw", map[string]any{"kind": chart.KindVisitNote, "id": note, "reason": "wrong-patient"})
	shows(t, c.get(care.Desk, doctor, "/notifiable"), "!"+string(note))
	c.station.ShowRefused("not-notifiable", doctor, "notifiable.card", map[string]any{"note": note})
}

func TestActingOnAProtectedRecordNeedsItsOpening(t *testing.T) {
	c := treatmentClinic(t)
	cancel := map[string]any{"prescription": c.signedInfusion(c.tuberculosisCard()), "why": "改用其他药"}
	c.Advance(2 * care.OpeningValidity)
	c.station.Refused("special", doctor, "prescription.cancel", cancel)
	c.openProtected()
	c.station.Do(doctor, "prescription.cancel", cancel)
}

// Every page of the roster that a doctor opens without choosing a record is a list that can be left on the desk.
func TestNoListRevealsWhoHasAProtectedCondition(t *testing.T) {
	c := treatmentClinic(t)
	c.signedInfusion(c.tuberculosisCard())
	c.diagnose("p1", "梅毒", "A53.9")
	c.protectedWork()
	// Random form keys can contain CD4.
	telling := regexp.MustCompile(`结核|梅毒|A16\.2|特别保护|抑郁|精神科|\bCD4\b`)
	for range 2 { // during the opening, and after it
		naming := 0
		for _, channel := range []care.Channel{care.Desk, care.Portal} {
			serve := c.serve(channel, doctor)
			paths := []string{"/"}
			for _, s := range c.services {
				for _, p := range s.Pages {
					if p.Channels.Has(channel) && !strings.Contains(p.Path, "{") {
						paths = append(paths, p.Path)
					}
				}
			}
			for _, path := range paths {
				w := httptest.NewRecorder()
				serve(w, httptest.NewRequest(http.MethodGet, path, nil))
				_, main, _ := strings.Cut(w.Body.String(), "<main")
				if !strings.Contains(main, "王样例") {
					continue
				}
				naming++
				if found := telling.FindString(main); found != "" || path == "/notifiable" {
					t.Errorf("%s on the %s gives the patient away (%q): set View.Shared, and use Look.Listable", path, channel, found)
				}
			}
		}
		if naming < 4 {
			t.Errorf("only %d lists name the patient", naming)
		}
		c.Advance(2 * care.OpeningValidity)
	}
}

func TestProtectedCardAndAuthoritiesInBrowser(t *testing.T) {
	tab := webtest.Browser(t, 1366, 768)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		c, refile, positive := wrongInfusion(t)
		sites := pagetest.Sites{Services: c.services, Station: c.station, County: c.County(), Now: c.Now}
		sites.Names = strings.Fields(skinAllergy + ` 注射用青霉素钠 急性扁桃体炎 支气管哮喘 否认糖尿病
			王样例 李样例 王小样 石医生 青石村卫生站 示范卫生院 一组 岁 女 无`)
		submit := func(b *pagetest.Browser, action string) { b.Press(`form.form[action="/do/` + action + `"] button`) }
		c.tuberculosisCard()
		portal := sites.Serve(t, tab, pagetest.On(care.Portal, lang), inspector)
		portal.Open("/notifiable/filers")
		portal.Fill("staff", string(township.ID))
		submit(portal, "notifiable.name-filer")
		portal.Check("filers", "取消指定", "Remove as filer")
		c.Settle()
		portal = sites.Serve(t, tab, pagetest.On(care.Portal, lang), township)
		portal.Open("/notifiable")
		portal.Check("protected-register", "待卫生院报出", "For the township to file")
		portal.Press("main a.cell-link")
		portal.Fill("reason", "Filing")
		portal.Check("card-closed", "只打开这一张", "Opens only this card")
		submit(portal, "notifiable.open")
		portal.Check("card-opened", "肺结核", "Pulmonary tuberculosis")

		c.relate("p2", "p1", care.ErrandResults)
		c.die("p2")
		c.Settle()
		c.station.Do(doctor, "identity.retract-death", care.AboutPerson{Person: "p2"})
		c.Settle()
		c.station.Cut()
		desk := sites.Serve(t, tab, pagetest.On(care.Desk, lang), doctor)
		desk.Open("/ending/step/" + string(stepOf("p2", "p1").Step))
		desk.Check("authority-offered", "李样例", "Restore the authority")
		desk.Press(`[action="/do/ending.restore"] button`)
		c.wantAuthority(c.station, "p2", "p1", true)

		c.station.Do(doctor, "prescription.skin-test", positive)
		desk.Open(care.RetractionPath(chart.VisitNoteKind.Ref(refile.ID)))
		desk.Check("withdraw-questions", "这条既往史", "Is this past illness")
		c.station.Do(doctor, "correction.withdraw", refile)
		desk.Open("/record/allergies/" + string(refile.ID))
		desk.Check("history-review", "支气管哮喘", "To verify")
	}
}

package identity

import (
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
)

func version(p care.ConsentPurpose) string { return shipped[p].Version }

func consented(t testing.TB, s *caretest.Site, person care.ID, p care.ConsentPurpose) (ok bool) {
	t.Helper()
	s.Look(func(r protocol.Reader) (err error) {
		ok, err = care.Consented(r, person, p)
		return err
	})
	return ok
}

func TestConsentIsGivenForOnePurposeAndTakenBackByOneTouch(t *testing.T) {
	w, v01, _ := countyWith(t)
	who := byCard(t, v01, SampleCards()[1])
	v01.Do(who.Actor, "identity.consent", Agreement{who.Actor.ID, care.ConsentBasic, version(care.ConsentBasic), ""})
	if !consented(t, v01, who.Actor.ID, care.ConsentBasic) || consented(t, v01, who.Actor.ID, care.ConsentHealth) {
		t.Error("a yes to one purpose is a yes to another")
	}
	w.Settle()
	if !consented(t, w.County(), who.Actor.ID, care.ConsentBasic) {
		t.Error("the county does not know")
	}
	again := byCard(t, v01, SampleCards()[1])
	if !again.Consent {
		t.Error("the host would ask again")
	}
	v01.Do(who.Actor, "identity.withdraw", Withdrawal{who.Actor.ID, care.ConsentBasic})
	v01.Refused("not-given", who.Actor, "identity.withdraw", Withdrawal{who.Actor.ID, care.ConsentBasic})
	v01.Refused("not-given", who.Actor, "identity.withdraw", Withdrawal{who.Actor.ID, care.ConsentHealth})
	if consented(t, v01, who.Actor.ID, care.ConsentBasic) {
		t.Error("taken back, and still there")
	}
	heads := headsOf(t, v01, care.ConsentRef(who.Actor.ID, care.ConsentBasic))
	if heads[0].Class != protocol.ClassPersonal || heads[0].Retention != protocol.RetainClinical {
		t.Errorf("class %d, retention %d", heads[0].Class, heads[0].Retention)
	}
}

func TestAWithdrawalOvertakesClinicalChanges(t *testing.T) {
	for name, synced := range map[string]bool{"consent known to the county": true, "consent given in the same outage": false} {
		t.Run(name, func(t *testing.T) {
			w, v01, _ := countyWith(t)
			who := byCard(t, v01, SampleCards()[1])
			for _, purpose := range []care.ConsentPurpose{care.ConsentBasic, care.ConsentHealth} {
				v01.Do(who.Actor, "identity.consent", Agreement{who.Actor.ID, purpose, version(purpose), ""})
			}
			if synced {
				w.Settle()
			}
			a := v01.Do(who.Actor, "identity.withdraw", Withdrawal{who.Actor.ID, care.ConsentHealth})
			if a.Change.Lane != protocol.Urgent {
				t.Errorf("the withdrawal went to lane %d", a.Change.Lane)
			}
		})
	}
}

func TestAYesToAnOldTextOrForSomebodyElseIsNone(t *testing.T) {
	w, v01, _ := countyWith(t)
	a, b := byCard(t, v01, SampleCards()[0]), byCard(t, v01, SampleCards()[1])
	v01.Refused("not-yours", a.Actor, "identity.consent", Agreement{b.Actor.ID, care.ConsentBasic, version(care.ConsentBasic), ""})
	v01.Refused("no-such-purpose", a.Actor, "identity.consent", Agreement{a.Actor.ID, "everything", "1", ""})
	v01.Refused("form-changed", a.Actor, "identity.consent", Agreement{a.Actor.ID, care.ConsentBasic, "2020-01-01", ""})
	v01.Do(a.Actor, "identity.consent", Agreement{a.Actor.ID, care.ConsentBasic, version(care.ConsentBasic), ""})

	newer := shipped[care.ConsentBasic]
	w.County().Refused("version-old", setup, "identity.publish-form", &newer)
	newer.Version = "2030-01-07"
	w.County().Do(setup, "identity.publish-form", &newer)
	w.Settle()
	page := caretest.Show[ConsentPage](v01, a.Actor, "identity.consent-page", consentInput{Purpose: care.ConsentBasic})
	if page.Fresh || !page.Now.Given || page.Form.Version != "2030-01-07" {
		t.Errorf("%+v", page.Now)
	}
	v01.Refused("form-changed", b.Actor, "identity.consent", Agreement{b.Actor.ID, care.ConsentBasic, version(care.ConsentBasic), ""})
	v01.Look(func(r protocol.Reader) error {
		was, found, err := FormShown(r, care.ConsentBasic, version(care.ConsentBasic))
		if !found || was.Version != version(care.ConsentBasic) {
			t.Error("the text that somebody agreed to is lost")
		}
		_, found, _ = FormShown(r, care.ConsentBasic, "1999-01-01")
		if found {
			t.Error("a text that never was is found")
		}
		return err
	})
}

// PIPL 29: each yes is to one thing. Neither giving nor taking it back touches another, and no page asks for two.
func TestEveryYesStandsAlone(t *testing.T) {
	_, v01, _ := countyWith(t)
	a := byCard(t, v01, SampleCards()[0])
	stands := func(want ...care.ConsentPurpose) {
		t.Helper()
		for _, p := range care.ConsentPurposes {
			if consented(t, v01, a.Actor.ID, p) != slices.Contains(want, p) {
				t.Errorf("%s: not as said; given are %v", p, want)
			}
		}
	}
	for _, p := range care.ConsentPurposes {
		page := caretest.Show[ConsentPage](v01, a.Actor, "identity.consent-page", consentInput{Purpose: p})
		if asked := page.Agree.Fields; len(asked) != 4 || asked[1].Value != string(p) {
			t.Errorf("the page of %s sends %+v", p, asked)
		}
		v01.Do(a.Actor, "identity.consent", Agreement{a.Actor.ID, p, version(p), ""})
		stands(p)
		v01.Do(a.Actor, "identity.withdraw", Withdrawal{a.Actor.ID, p})
	}
	for _, p := range care.ConsentPurposes {
		v01.Do(a.Actor, "identity.consent", Agreement{a.Actor.ID, p, version(p), ""})
	}
	for i, p := range care.ConsentPurposes {
		v01.Do(a.Actor, "identity.withdraw", Withdrawal{a.Actor.ID, p})
		stands(care.ConsentPurposes[i+1:]...)
	}
}

// PIPL 14: another purpose, or more data, needs another yes. Better words do not.
func TestATextThatAsksForMoreNeedsANewYes(t *testing.T) {
	w, v01, _ := countyWith(t)
	a := byCard(t, v01, SampleCards()[0])
	v01.Do(a.Actor, "identity.consent", Agreement{a.Actor.ID, care.ConsentBasic, version(care.ConsentBasic), ""})
	newer := shipped[care.ConsentBasic]
	newer.Version, newer.Since = "2030-01-07", "2030-01-08"
	w.County().Refused("since-later", setup, "identity.publish-form", &newer)
	newer.Since = ""
	w.County().Do(setup, "identity.publish-form", &newer)
	w.Settle()
	if !consented(t, v01, a.Actor.ID, care.ConsentBasic) {
		t.Error("better words took everybody's yes away")
	}
	newer.Version, newer.Since = "2030-02-01", "2030-02-01"
	w.County().Do(setup, "identity.publish-form", &newer)
	w.Settle()
	page := caretest.Show[ConsentPage](v01, a.Actor, "identity.consent-page", consentInput{Purpose: care.ConsentBasic})
	if consented(t, v01, a.Actor.ID, care.ConsentBasic) || page.Now.Given || !page.Now.Lapsed {
		t.Errorf("a yes to less counts as a yes to more: %+v", page.Now)
	}
	v01.Do(a.Actor, "identity.consent", Agreement{a.Actor.ID, care.ConsentBasic, newer.Version, ""})
	if !consented(t, v01, a.Actor.ID, care.ConsentBasic) {
		t.Error("the new yes does not count")
	}
}

func TestAStationThatNeverHadALineAsksItsOwnTexts(t *testing.T) {
	w := caretest.New(t, Service())
	v := w.Station("v09")
	v.Cut()
	who, err := ByCard(t.Context(), v.Engine, "v09-k1", SampleCards()[0])
	if err != nil {
		t.Fatal(err)
	}
	page := caretest.Show[ConsentPage](v, who.Actor, "identity.consent-page", consentInput{Purpose: care.ConsentHealth})
	v.Do(who.Actor, "identity.consent", Agreement{who.Actor.ID, care.ConsentHealth, page.Form.Version, ""})

	was := shipped[care.ConsentHealth]
	t.Cleanup(func() { shipped[care.ConsentHealth] = was })
	changed := was
	changed.Lead.Zh += "，也给别人"
	shipped[care.ConsentHealth] = changed
	if !caretest.Show[ConsentPage](v, who.Actor, "identity.consent-page", consentInput{Purpose: care.ConsentHealth}).Now.Paper.Other {
		t.Error("after an update another text stands under the version that they agreed to, and nobody says so")
	}
}

func TestTheDoctorRecordsAYesSpokenBeforeThemAsItsWitness(t *testing.T) {
	_, v01, _ := countyWith(t)
	id := v01.Do(doctor, "identity.register", Registration{Name: "韦阿婆", Sex: "2", Birth: "1940-01-02"}).About.ID
	page := caretest.Show[ConsentPage](v01, doctor, "identity.consent-page", consentInput{Purpose: care.ConsentHealth, Person: id})
	if !page.Spoken || page.Head == nil {
		t.Errorf("%+v", page)
	}
	v01.Do(doctor, "identity.consent", Agreement{id, care.ConsentHealth, version(care.ConsentHealth), ""})
	v01.Look(func(r protocol.Reader) error {
		c, _, err := care.Read(r, care.ConsentKind, care.ConsentRef(id, care.ConsentHealth).ID)
		if c.Witness != "vd01" || c.Channel != "v01-desk" {
			t.Errorf("%+v", c)
		}
		return err
	})
}

func TestTakingTheMessagesBackStopsThem(t *testing.T) {
	_, v01, _ := countyWith(t)
	a := byCard(t, v01, SampleCards()[0])
	v01.Do(doctor, "identity.contact", Contact{Person: a.Actor.ID, Phone: "13800138000", Keep: true})
	v01.Do(a.Actor, "identity.consent", Agreement{a.Actor.ID, care.ConsentNotice, version(care.ConsentNotice), ""})
	v01.Do(a.Actor, "identity.wishes", Wishes{Person: a.Actor.ID, SMS: true, Lectures: true})
	v01.Do(a.Actor, "identity.withdraw", Withdrawal{a.Actor.ID, care.ConsentNotice})
	if p := personAt(t, v01, a.Actor.ID); p.Notices.SMS || !p.Notices.Lectures {
		t.Errorf("%+v", p.Notices)
	}
}

func TestAtAFirstVisitOnePurposeFollowsAnother(t *testing.T) {
	_, v01, _ := countyWith(t)
	a := byCard(t, v01, SampleCards()[0])
	show := func(p care.ConsentPurpose) ConsentPage {
		return caretest.Show[ConsentPage](v01, a.Actor, "identity.consent-page", consentInput{Purpose: p, Ask: true, Back: "/appointment"})
	}
	if got := show(care.ConsentBasic).Skip.Href; got != "/identity/consent/health?ask=1&back=%2Fappointment" {
		t.Errorf("from basic to %s", got)
	}
	if got := show(care.ConsentNotice).Skip.Href; got != "/appointment" {
		t.Errorf("from the last to %s", got)
	}
	v01.Do(a.Actor, "identity.consent", Agreement{a.Actor.ID, care.ConsentHealth, version(care.ConsentHealth), ""})
	if got := show(care.ConsentBasic).Skip.Href; !strings.HasPrefix(got, "/identity/consent/notice") {
		t.Errorf("what was asked before is asked again: %s", got)
	}
}

// family is a grandmother with a grandchild, who is seven.
func family(t testing.TB, w *caretest.World, v01 *caretest.Site) (granny, child Session) {
	t.Helper()
	granny = byCard(t, v01, SampleCards()[5])
	child = byCard(t, v01, Card{Name: "曾小苗", Number: withChecksum("99010120230105022")})
	v01.Do(doctor, "identity.relate", Guardianship{Ward: child.Actor.ID, Guardian: SampleCards()[5].Number, Relation: "62", Basis: "household"})
	return granny, child
}

func TestAGuardianActsForAChildAndNobodyElseDoes(t *testing.T) {
	w, v01, _ := countyWith(t)
	granny, child := family(t, w, v01)
	yes := Agreement{child.Actor.ID, care.ConsentBasic, version(care.ConsentBasic), ""}
	v01.Refused("guardian-needed", child.Actor, "identity.consent", yes)
	v01.Refused("not-yours", granny.Actor, "identity.consent", yes)
	acting, err := ActFor(t.Context(), v01.Engine, granny.Actor, child.Actor.ID)
	if err != nil || acting.Actor.ID != granny.Actor.ID || acting.Actor.For != child.Actor.ID || acting.Who != "曾*苗" || acting.Elder {
		t.Fatalf("%+v, %v", acting, err)
	}
	v01.Do(acting.Actor, "identity.consent", yes)
	if !consented(t, v01, child.Actor.ID, care.ConsentBasic) {
		t.Error("the guardian's yes is none")
	}
	if me := caretest.Show[Me](v01, acting.Actor, "identity.mine", nil); me.Facts.Rows[0].Value != "曾小苗" || me.Myself == nil {
		t.Errorf("%+v", me.Facts.Rows)
	}
	v01.Refused("own-pin", acting.Actor, "identity.set-pin", NewPIN{child.Actor.ID, secret(somebodysPIN)})
	stranger := byCard(t, v01, SampleCards()[1])
	if _, err := ActFor(t.Context(), v01.Engine, stranger.Actor, child.Actor.ID); code(err) != "not-guardian" {
		t.Error(err)
	}
	back, err := ActFor(t.Context(), v01.Engine, acting.Actor, "")
	if err != nil || back.Actor.For != "" || back.Who != "曾*华" {
		t.Errorf("%+v, %v", back, err)
	}
	if w := caretest.Show[screen.Pick](v01, granny.Actor, "identity.wards", nil); len(w.Shown(4).Items) != 1 {
		t.Errorf("%+v", w)
	}
	v01.Do(doctor, "identity.end-relation", Pair{granny.Actor.ID, child.Actor.ID})
	if _, err := ActFor(t.Context(), v01.Engine, granny.Actor, child.Actor.ID); code(err) != "not-guardian" {
		t.Error(err)
	}
	v01.Refused("not-guardian", acting.Actor, "identity.consent", yes) // a session that outlived the relation
	v01.Refused("no-relation", doctor, "identity.end-relation", Pair{granny.Actor.ID, child.Actor.ID})
}

func TestActingForAChildAndBackIsNoNewSignIn(t *testing.T) {
	w, v01, _ := countyWith(t)
	granny, child := family(t, w, v01)
	v01.Do(doctor, "identity.contact", Contact{Person: granny.Actor.ID, Phone: "13800138000", Keep: true})
	w.Advance(freshSignIn + time.Minute)
	if _, err := ActFor(t.Context(), v01.Engine, granny.Actor, child.Actor.ID); err != nil {
		t.Fatal(err)
	}
	if _, err := ActFor(t.Context(), v01.Engine, granny.Actor, ""); err != nil {
		t.Fatal(err)
	}
	v01.Refused("sign-in-again", granny.Actor, "identity.set-pin", NewPIN{granny.Actor.ID, secret(somebodysPIN)})
}

func TestAtFourteenAChildDecidesAlone(t *testing.T) {
	w, v01, _ := countyWith(t)
	granny, child := family(t, w, v01) // born 5 January 2023
	w.At(time.Date(2037, 1, 4, 23, 59, 0, 0, care.Zone))
	if _, err := ActFor(t.Context(), v01.Engine, granny.Actor, child.Actor.ID); err != nil {
		t.Error(err)
	}
	w.At(time.Date(2037, 1, 5, 0, 0, 0, 0, care.Zone))
	if _, err := ActFor(t.Context(), v01.Engine, granny.Actor, child.Actor.ID); code(err) != "not-a-child" {
		t.Error(err)
	}
	v01.Do(child.Actor, "identity.consent", Agreement{child.Actor.ID, care.ConsentBasic, version(care.ConsentBasic), ""})
	v01.Refused("not-a-child", doctor, "identity.relate", Guardianship{Ward: child.Actor.ID, Guardian: string(granny.Actor.ID), Relation: "62", Basis: "household"})
}

func TestAGuardianIsKnownGrownAndOnPaper(t *testing.T) {
	w, v01, _ := countyWith(t)
	_, child := family(t, w, v01)
	brother := byCard(t, v01, Card{Name: "曾小树", Number: withChecksum("99010120150105023")})
	for want, g := range map[protocol.Code]Guardianship{
		"guardian-missing": {Relation: "62", Basis: "household"},
		"relation-missing": {Guardian: "x", Basis: "household"},
		"basis-missing":    {Guardian: "x", Relation: "62"},
		"guardian-unknown": {Guardian: SampleCards()[3].Number, Relation: "62", Basis: "birth"},
		"guardian-young":   {Guardian: string(brother.Actor.ID), Relation: "71", Basis: "birth"},
		"id-checksum":      {Guardian: "990101195203091225", Relation: "62", Basis: "birth"},
	} {
		g.Ward = child.Actor.ID
		v01.Refused(want, doctor, "identity.relate", g)
	}
	other := byCard(t, v01, Card{Name: "小石", Number: withChecksum("99010120240105024")})
	v01.Refused("guardian-needed", doctor, "identity.consent", Agreement{other.Actor.ID, care.ConsentBasic, version(care.ConsentBasic), ""})
}

func TestEveryTextIsWholeInBothLanguages(t *testing.T) {
	for p, f := range shipped {
		texts := []Text{f.Title, f.Lead, f.Refuse}
		for _, x := range f.Points {
			texts = append(texts, x.Label, x.Text)
		}
		texts = append(append(texts, f.Stops...), f.Stays...)
		for _, x := range texts {
			if x.Zh == "" || x.En == "" {
				t.Errorf("%s: %+v", p, x)
			}
		}
		if f.Check() != nil || f.Source == "" || f.Reviewed == "" || f.Review <= f.Reviewed || len(f.Rest) != 0 {
			t.Errorf("%s: source, review or an unknown field", p)
		}
	}
}

// The paper has what they saw, when they agreed, and their name as they wrote it.
func TestAYesIsSignedOnTheScreen(t *testing.T) {
	_, v01, _ := countyWith(t)
	who := byCard(t, v01, SampleCards()[1])
	yes := func(hand string) Agreement {
		return Agreement{who.Actor.ID, care.ConsentBasic, version(care.ConsentBasic), hand}
	}
	paper := func(reader protocol.Actor) ConsentPage {
		t.Helper()
		return caretest.Show[ConsentPage](v01, reader, "identity.consent-page", consentInput{Purpose: care.ConsentBasic, Person: who.Actor.ID})
	}
	const name = "10,10 30,10;20,5 20,70"
	for _, odd := range []string{"10,10 20", "300,1 2,2", "1,1 2,81", "1,1;", `1,1"/><script>`, "-1,2 3,4", "0001,1", strings.Repeat("1,1 ", 2000) + "1,1"} {
		v01.Refused("hand-damaged", who.Actor, "identity.consent", yes(odd))
	}
	v01.Do(who.Actor, "identity.consent", yes(name))
	for _, reader := range []protocol.Actor{who.Actor, doctor} {
		if p := paper(reader).Now.Paper; !slices.Equal(p.Lines, strings.Split(name, ";")) || len(p.Text) != 16 || p.Other {
			t.Errorf("%s reads that they signed %+v", reader.Role, p)
		}
	}

	v01.Do(who.Actor, "identity.withdraw", Withdrawal{who.Actor.ID, care.ConsentBasic})
	v01.Do(who.Actor, "identity.consent", yes("")) // who cannot write
	if p := paper(who.Actor); !p.Fresh || len(p.Now.Paper.Lines) > 0 {
		t.Errorf("agreed without writing: %+v", p.Now)
	}
	v01.Refused("hand-not-theirs", doctor, "identity.consent", yes(name))
}

// A supervisor changes the text on a page, and says whether everybody is asked anew.
func TestASupervisorRewritesAConsentForm(t *testing.T) {
	w, v01, _ := countyWith(t)
	supervisor := protocol.Actor{ID: "q01", Role: care.Supervisor, Assurance: 2, Terminal: "portal"}
	who := byCard(t, v01, SampleCards()[0])
	for _, p := range purposes {
		v01.Do(who.Actor, "identity.consent", Agreement{who.Actor.ID, p, version(p), ""})
	}
	w.Settle()
	// sent is the page's form as it stands, with changes.
	sent := func(p care.ConsentPurpose, changes ...string) map[string]any {
		t.Helper()
		form := map[string][]string{"purpose": {string(p)}}
		page := caretest.Show[FormPage](w.County(), supervisor, "identity.form-page", map[string]any{"purpose": p}).Form
		for _, h := range page.Hidden {
			form[h.Name] = []string{h.Value}
		}
		for _, f := range page.Fields {
			form[f.Name] = []string{f.Value}
		}
		for i := 0; i < len(changes); i += 2 {
			form[changes[i]] = []string{changes[i+1]}
		}
		raw, err := care.FromForm[Rewritten](form)
		if err != nil {
			t.Fatal(err)
		}
		var in map[string]any
		if err := protocol.Decode(raw, &in); err != nil {
			t.Fatal(err)
		}
		return in
	}
	refused := func(code protocol.Code, changes ...string) {
		t.Helper()
		w.County().Refused(code, supervisor, "identity.rewrite-form", sent(care.ConsentHealth, changes...))
	}
	refused("form-changed", "was", "2020-01-01")
	refused("point-form", "points.zh", "没有标题", "points.en", "")
	refused("lines-differ", "stops.en", "one line")
	refused("form-incomplete", "lead.zh", "")

	read := func(p care.ConsentPurpose) ConsentForm {
		t.Helper()
		return caretest.Show[ConsentPage](v01, who.Actor, "identity.consent-page", consentInput{Purpose: p}).Form
	}
	was := read(care.ConsentHealth)
	w.County().Do(supervisor, "identity.rewrite-form", sent(care.ConsentHealth, "lead.zh", "说得更清楚"))
	w.County().Do(supervisor, "identity.rewrite-form", sent(care.ConsentNotice, "anew", "yes"))
	w.County().Do(supervisor, "identity.rewrite-form", sent(care.ConsentHealth, "lead.zh", "同一天再改"))
	w.Settle()
	now := read(care.ConsentHealth)
	if now.Version != now.Reviewed+".02" {
		t.Errorf("the day's second version is %s", now.Version)
	}
	if now.Lead.Zh != "同一天再改" || !slices.Equal(now.Points, was.Points) || !slices.Equal(now.Stays, was.Stays) || now.Version <= was.Version || now.Review <= was.Review {
		t.Errorf("the text became %+v, it was %+v", now, was)
	}
	if !consented(t, v01, who.Actor.ID, care.ConsentHealth) || consented(t, v01, who.Actor.ID, care.ConsentNotice) {
		t.Error("who agreed before is asked anew without need, or not asked where the text asks for more")
	}
}

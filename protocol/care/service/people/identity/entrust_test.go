package identity

import (
	"net/url"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
)

// asked is what an old woman says at the kiosk: her daughter may book for her, for three months.
func asked(mother Session, daughter Card) Entrusting {
	return Entrusting{Person: mother.Actor.ID, Number: daughter.Number, Relation: "30", Errands: []string{string(care.ErrandBooking)}, Lasts: "season"}
}

func TestADaughterSeesToWhatSheWasAskedForUntilTheLastDay(t *testing.T) {
	w, v01, _ := countyWith(t)
	mother, daughter := byCard(t, v01, SampleCards()[0]), byCard(t, v01, SampleCards()[3])
	if _, err := ActFor(t.Context(), v01.Engine, daughter.Actor, mother.Actor.ID); code(err) != "not-guardian" {
		t.Fatal(err)
	}
	v01.Do(mother.Actor, "identity.entrust", asked(mother, SampleCards()[3]))
	acting, err := ActFor(t.Context(), v01.Engine, daughter.Actor, mother.Actor.ID)
	if err != nil || acting.Actor.For != mother.Actor.ID || len(acting.Errands) != 1 {
		t.Fatalf("%+v, %v", acting, err)
	}
	if me := caretest.Show[Me](v01, acting.Actor, "identity.mine", nil); len(me.Facts.Rows) != 1 || me.Myself == nil {
		t.Errorf("who books for her sees of her: %+v", me.Facts.Rows)
	}
	yes := Agreement{mother.Actor.ID, care.ConsentHealth, version(care.ConsentHealth), ""}
	v01.Refused("not-asked", acting.Actor, "identity.consent", yes)
	v01.Refused("not-asked", acting.Actor, "identity.contact", Contact{Person: mother.Actor.ID, Phone: "13800138000", Keep: true})
	v01.Refused("not-asked", acting.Actor, "identity.entrust", asked(mother, SampleCards()[4]))
	v01.ShowRefused("not-asked", acting.Actor, "identity.consents", nil)

	end := caretest.Show[Helpers](v01, mother.Actor, "identity.helpers", nil).Rows[0]
	if end.Facts.Title != "女儿" || end.End == nil || end.Facts.Rows[0].Value != "9901**********0020" || end.Facts.Rows[1].Value != "预约和取号" || end.Facts.Rows[2].Value != "2030-04-07" {
		t.Errorf("%+v", end)
	}
	w.At(time.Date(2030, 4, 7, 23, 59, 0, 0, care.Zone))
	caretest.Show[Me](v01, acting.Actor, "identity.mine", nil)
	w.At(time.Date(2030, 4, 8, 0, 0, 0, 0, care.Zone))
	v01.ShowRefused("not-guardian", acting.Actor, "identity.mine", nil) // in the middle of a session
}

func TestWhoAskedForHelpTakesItBackWithOneTouch(t *testing.T) {
	_, v01, _ := countyWith(t)
	mother, daughter := byCard(t, v01, SampleCards()[0]), byCard(t, v01, SampleCards()[3])
	v01.Do(mother.Actor, "identity.entrust", asked(mother, SampleCards()[3]))
	v01.Look(func(r protocol.Reader) error {
		notes, err := caretest.Collect[care.Notice](r, care.NoticesByPerson.For(mother.Actor.ID))
		if len(notes) != 1 {
			t.Errorf("she has %d messages about it", len(notes))
		}
		return err
	})
	pair := Pair{daughter.Actor.ID, mother.Actor.ID}
	v01.Refused("not-yours", daughter.Actor, "identity.end-relation", pair)
	v01.Do(mother.Actor, "identity.end-relation", pair)
	if _, err := ActFor(t.Context(), v01.Engine, daughter.Actor, mother.Actor.ID); code(err) != "not-guardian" {
		t.Error(err)
	}
	if rows := caretest.Show[Helpers](v01, mother.Actor, "identity.helpers", nil).Rows; len(rows) != 0 {
		t.Errorf("%+v", rows)
	}
}

func TestNobodyIsMadeToGiveEverythingAway(t *testing.T) {
	w, v01, _ := countyWith(t)
	granny, child := family(t, w, v01)
	mother := byCard(t, v01, SampleCards()[0])
	all := asked(mother, SampleCards()[3])
	all.Errands = []string{string(care.ErrandWhole)}
	v01.Refused("no-court", mother.Actor, "identity.entrust", all)
	all.Basis = "spoken"
	v01.Refused("no-court", doctor, "identity.entrust", all)
	all.Basis = "court"
	v01.Do(doctor, "identity.entrust", all)
	daughter := byCard(t, v01, SampleCards()[3])
	if row := caretest.Show[Helpers](v01, mother.Actor, "identity.helpers", nil).Rows[0].Facts.Rows[0]; row.Value != daughter.Who {
		t.Errorf("the helper is named %+v, want %s", row, daughter.Who)
	}
	acting, err := ActFor(t.Context(), v01.Engine, daughter.Actor, mother.Actor.ID)
	if err != nil {
		t.Fatal(err)
	}
	v01.Do(acting.Actor, "identity.consent", Agreement{mother.Actor.ID, care.ConsentBasic, version(care.ConsentBasic), ""})
	v01.Refused("by-doctor", mother.Actor, "identity.end-relation", Pair{daughter.Actor.ID, mother.Actor.ID})

	v01.Refused("is-a-child", child.Actor, "identity.entrust", Entrusting{Person: child.Actor.ID, Number: SampleCards()[3].Number, Relation: "30", Errands: all.Errands, Lasts: "day"})
	v01.Refused("by-doctor", child.Actor, "identity.end-relation", Pair{granny.Actor.ID, child.Actor.ID})
	acting, err = ActFor(t.Context(), v01.Engine, granny.Actor, child.Actor.ID)
	if err != nil {
		t.Fatal(err)
	}
	v01.Refused("by-doctor", acting.Actor, "identity.end-relation", Pair{granny.Actor.ID, child.Actor.ID})
}

func TestWhoHelpsIsNamedWholeGrownAndSomebodyElse(t *testing.T) {
	_, v01, _ := countyWith(t)
	mother := byCard(t, v01, SampleCards()[0])
	for want, change := range map[protocol.Code]func(*Entrusting){
		"helper-missing":   func(e *Entrusting) { e.Number = " " },
		"id-checksum":      func(e *Entrusting) { e.Number = "990101195203091225" },
		"helper-self":      func(e *Entrusting) { e.Number = SampleCards()[0].Number },
		"guardian-young":   func(e *Entrusting) { e.Number = withChecksum("99010120150105023") },
		"relation-missing": func(e *Entrusting) { e.Relation = "51" },
		"errands-missing":  func(e *Entrusting) { e.Errands = []string{"money"} },
		"lasts-missing":    func(e *Entrusting) { e.Lasts = "ever" },
	} {
		e := asked(mother, SampleCards()[3])
		change(&e)
		v01.Refused(want, mother.Actor, "identity.entrust", e)
	}
	weak := mother.Actor
	weak.Assurance = 1
	v01.Refused("assurance", weak, "identity.entrust", asked(mother, SampleCards()[3]))
	consult := asked(mother, SampleCards()[3])
	consult.Errands, consult.Basis = []string{consulting.Code}, "spoken"
	v01.Refused("in-person", doctor, "identity.entrust", consult)
	v01.Refused("basis-missing", doctor, "identity.entrust", asked(mother, SampleCards()[3]))
}

// The mother lives in one village, the daughter in another; nobody ever saw both.
func TestADaughterInAnotherVillageFetchesTheRecord(t *testing.T) {
	w, v01, v02 := countyWith(t)
	daughter := byCard(t, v02, SampleCards()[4])
	mother := byCard(t, v01, SampleCards()[0])
	v01.Do(mother.Actor, "identity.entrust", asked(mother, SampleCards()[4]))
	w.Settle()
	shown := func() []string {
		var out []string
		for _, tile := range caretest.Show[screen.Pick](v02, daughter.Actor, "identity.wards", nil).Shown(4).Items {
			out = append(out, tile.Label, tile.Action, tile.Closed)
		}
		return out
	}
	want := func(all ...string) {
		t.Helper()
		if got := shown(); len(got) != len(all) || got[0] != all[0] || got[1] != all[1] || got[2] != all[2] {
			t.Fatalf("%q", got)
		}
	}
	want("张*兰", "/do/identity.fetch-ward", "")
	v02.Cut()
	v02.Do(daughter.Actor, "identity.fetch-ward", OnBehalf{mother.Actor.ID})
	want("张*兰", "/do/identity.fetch-ward", "正在取资料，线路通了就到")
	v02.Refused("not-guardian", byCard(t, v02, SampleCards()[5]).Actor, "identity.fetch-ward", OnBehalf{mother.Actor.ID})
	v02.Restore()
	w.Settle()
	want("张桂兰", ActForPath, "")
	if _, err := ActFor(t.Context(), v02.Engine, daughter.Actor, mother.Actor.ID); err != nil {
		t.Error(err)
	}
}

// Old people are asked one thing a page; only the last has something to type.
func TestAtTheKioskOneQuestionFollowsAnother(t *testing.T) {
	_, v01, _ := countyWith(t)
	mother := byCard(t, v01, SampleCards()[0])
	asked, in := []string{}, map[string]string{}
	for {
		page := caretest.Show[HelperPage](v01, mother.Actor, "identity.helper-form", in)
		var c screen.Chrome
		page.Frame(&c)
		asked = append(asked, c.Title)
		answers := page.Shown(4).Items
		if len(answers) == 0 {
			if len(page.Fields) != 2 || !page.Fields[1].Optional || len(page.Choices) != 0 || len(page.Chosen.Rows) != 3 {
				t.Errorf("the last page asks for %+v beside %+v", page.Fields, page.Choices)
			}
			break
		}
		to, err := url.Parse(answers[len(answers)-1].Href)
		if err != nil || page.Action != "" {
			t.Fatalf("%s has a form too, %v", c.Title, err)
		}
		for name, v := range to.Query() {
			in[name] = v[0]
		}
	}
	if len(asked) != 4 || in["errands"] != allErrands.Code {
		t.Errorf("asked were %q, answered %v", asked, in)
	}
}

func TestAHelperEnteredByNumberHasTheNameThatWasTyped(t *testing.T) {
	_, v01, _ := countyWith(t)
	mother := byCard(t, v01, SampleCards()[0])
	in := entrustInput{Entrusting: asked(mother, SampleCards()[3]), Named: strings.Repeat("名", maxNamed+1)}
	v01.Refused("named-long", mother.Actor, "identity.entrust", in)
	in.Named = "二妹"
	v01.Do(mother.Actor, "identity.entrust", in)
	if got := caretest.Show[Helpers](v01, mother.Actor, "identity.helpers", nil).Rows[0].Facts.Rows[0]; got.Value != in.Named {
		t.Errorf("the helper is named %+v", got)
	}
}

func TestOnTheDoctorsWordTheCardIsAskedForFirst(t *testing.T) {
	_, v01, _ := countyWith(t)
	vouched := byCard(t, v01, SampleCards()[0]).Actor
	vouched.Method, vouched.Assurance = care.ByDoctor, 1
	v01.ShowRefused("assurance", vouched, "identity.helper-form", nil)
	byKioskCode := vouched
	byKioskCode.Terminal = care.PhoneTerminal
	v01.ShowRefused("assurance", byKioskCode, "identity.helper-form", nil)
	for _, tile := range caretest.Show[Ways](v01, vouched, "identity.ways", nil).Tiles.Items {
		if tile.Label == "请村医帮忙" {
			t.Error("the way that was just refused is offered again")
		}
	}
}

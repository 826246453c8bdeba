package identity

import (
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func TestChildIsRegisteredWithGuardianAndConsents(t *testing.T) {
	w := caretest.New(t, Service())
	station := w.Station("v01")
	station.Cut()
	action, _ := station.Engine.Action("identity.register")
	form := func(name, more string) url.Values {
		v, _ := url.ParseQuery(more + "&sex=1&name=" + name + "&birth=" + w.Now().AddDate(-3, 0, 0).Format("2006"))
		for _, p := range []care.ConsentPurpose{care.ConsentBasic, care.ConsentHealth} {
			v.Add("chosen", string(p)+"@"+shipped[p].Version)
		}
		return v
	}
	wrong := func(v url.Values) (fields []string) {
		all, err := station.Engine.FormErrors(t.Context(), doctor, &action, v)
		if err != nil {
			t.Fatal(err)
		}
		for _, no := range all {
			fields = append(fields, no.Field)
		}
		return fields
	}
	register := func(v url.Values) (guardian care.ID) {
		input, err := action.FromForm(v)
		if err != nil {
			t.Fatal(err)
		}
		a, err := station.Engine.Do(t.Context(), care.Request{Actor: doctor, Name: action.Name, Input: input})
		if err != nil {
			t.Fatal(err, wrong(v))
		}
		station.Look(func(r protocol.Reader) error {
			found, err := guardians(r, a.About.ID)
			if agreed, _ := care.Consented(r, a.About.ID, care.ConsentHealth); len(found) != 1 || !agreed {
				t.Fatalf("guardians %v, consent %v", found, agreed)
			}
			guardian = found[0].Guardian
			return err
		})
		return guardian
	}
	const mother = "guardian.name=林测二&guardian.birth=1995&guardian.relation=52&guardian.basis=household"
	first := register(form("陈小测", mother))
	for more, want := range map[string]string{
		"":                          "guardian.name",
		"phone=1&guardian.name=林测三": "phone guardian.birth guardian.relation guardian.basis",
		"guardian.birth=" + w.Now().AddDate(-15, 0, 0).Format("2006") + "&" + mother: "guardian.name",
		"birth=1990&" + mother:         "guardian.name",
		"chosen=health@old&" + mother:  "guardian.is chosen",
		"guardian.is=other&" + mother:  "guardian.is",
		"guardian.number=12&" + mother: "guardian.number",
	} {
		if got := strings.Join(wrong(form("周二测", more)), " "); got != want {
			t.Errorf("%s: errors at %q, want %q", more, got, want)
		}
	}
	if second := register(form("周二测", mother+"&guardian.is="+string(first))); second != first {
		t.Errorf("the mother has two records: %s and %s", first, second)
	}

	alone := station.Do(doctor, "identity.register", Registration{Name: "吴三测", Sex: "2", Birth: w.Now().Format("2006-01-02")}).About.ID
	page := caretest.Show[ConsentPage](station, doctor, "identity.consent-page", consentInput{Purpose: care.ConsentHealth, Person: alone})
	backToConsent := "/guardian?back=" + url.QueryEscape(chartPath(alone)+"/consent/health")
	if page.Agree.Action != "" || !strings.HasSuffix(page.Agree.Href, backToConsent) {
		t.Errorf("without a guardian the page offers %+v", page.Agree)
	}
}

// A station can compare a guardian's name only with a record that it holds.
func TestTheCountyEndsAGuardianshipUnderAWrongName(t *testing.T) {
	for typed, stands := range map[string]bool{movingCard.Name: true, "林测二": false} {
		w, v01, v02, holder := atHome(t)
		child := func(name, guardian string) admission {
			return admission{
				Registration: Registration{Name: name, Sex: "1", Birth: w.Now().AddDate(-3, 0, 0).Format("2006")},
				Guardian:     guardianEntry{Name: guardian, Number: movingCard.Number, Relation: "97", Basis: "household"},
			}
		}
		expectGuardian := func(s *caretest.Site, ward care.ID, want bool) {
			s.Look(func(r protocol.Reader) error {
				if err := care.MayActFor(r, holder, ward, care.ErrandAny); (err == nil) != want {
					t.Errorf("typed as %s, at %s: %v, want allowed: %v", typed, r.Site(), err, want)
				}
				return nil
			})
		}
		ward := v02.Do(doctor, "identity.register", child("陈小测", typed)).About.ID
		own := v01.Do(doctor, "identity.register", child("吴三", movingCard.Name)).About.ID
		w.Settle()
		for _, s := range []*caretest.Site{v01, v02, w.County()} {
			expectGuardian(s, ward, stands)
		}
		expectGuardian(v01, own, true)
		if tasks := tasksOf(t, v02); slices.Contains(tasks, misnamedGuardianTask.Reason) == stands {
			t.Errorf("typed as %s: the tasks are %v", typed, tasks)
		}
		v02.Refused("number-contradicts", doctor, "identity.register", child("周二测", "林测二"))
	}
}

func TestAnUpgradeAsksAboutAnEarlierGuardianUnderAWrongName(t *testing.T) {
	for typed, want := range map[string]int{movingCard.Name: 0, "林测二": 1} {
		w, _, v02, holder := atHome(t)
		w.BeforeUpgrade(func() {
			v02.Do(doctor, "identity.register", admission{
				Registration: Registration{Name: "陈小测", Sex: "1", Birth: "4岁"},
				Guardian:     guardianEntry{Name: typed, Number: movingCard.Number, Relation: "97", Basis: "household"},
			})
			v02.Upload()
			w.Advance(time.Minute)
			editAsReleased(t, w.County(), setup, holder, func(*care.Person) {}) // resolves the conflict
		})
		if items := w.UpgradePreview(earlierGuardians.Name); len(items) != want {
			t.Errorf("typed as %s: the check lists %+v", typed, items)
		}
		w.FinishUpgrade()
		if tasks := tasksOf(t, v02); slices.Contains(tasks, misnamedGuardianTask.Reason) != (want > 0) {
			t.Errorf("typed as %s: the tasks are %v", typed, tasks)
		}
		if items := w.UpgradePreview(earlierGuardians.Name); len(items) > 0 {
			t.Errorf("typed as %s: it would ask again about %+v", typed, items)
		}
	}
}

func TestAnUndocumentedGuardianConsentsButHasNoAccess(t *testing.T) {
	w, station, _, mother := atHome(t)
	ward := station.Do(doctor, "identity.register", admission{
		Registration: Registration{Name: "陈小测", Sex: "1", Birth: "4岁"},
		Guardian:     guardianEntry{Name: movingCard.Name, Number: movingCard.Number, Relation: "97", Basis: care.BasisUndocumented},
		Chosen:       []string{"basic@" + shipped[care.ConsentBasic].Version},
	}).About.ID
	expect := func(named, access bool) {
		t.Helper()
		w.Settle()
		for _, s := range []*caretest.Site{station, w.County()} {
			s.Look(func(r protocol.Reader) error {
				parent, err := care.GuardianAt(r, ward, r.Now())
				rel, _ := care.ReadOrNone(r, care.RelationKind, care.RelationRef(mother, ward).ID)
				wards, _ := standing(r, care.RelationsByGuardian, mother)
				mayAct := care.MayActFor(r, mother, ward, care.ErrandAny) == nil
				released := rel.Stands(r.Now().AddDate(-10, 0, 0)) // all that release 0.4 asks, here with a slow clock
				if (parent.Name != "") != named || mayAct != access || released != access || (len(wards) > 0) != access {
					t.Errorf("at %s: parent %q, may act %t, stands %t, wards %v", r.Site(), parent.Name, mayAct, released, wards)
				}
				return err
			})
		}
	}
	consent := Agreement{Person: ward, Purpose: care.ConsentHealth, Version: shipped[care.ConsentHealth].Version}
	relate := func(basis string) Guardianship {
		return Guardianship{Ward: ward, Guardian: string(mother), Relation: "97", Basis: basis}
	}

	expect(true, false)
	station.Do(doctor, "identity.consent", consent)
	station.Do(doctor, "identity.end-relation", Pair{mother, ward})
	expect(false, false)
	station.Refused("guardian-needed", doctor, "identity.consent", consent)
	station.Do(doctor, "identity.relate", relate(care.BasisUndocumented))
	expect(true, false)
	station.Do(doctor, "identity.relate", relate("household"))
	station.Refused("already-proven", doctor, "identity.relate", relate(care.BasisUndocumented))
	expect(true, true)
}

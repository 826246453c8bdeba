package identity

import (
	"slices"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

// One name in Unicode, and in the private-use code that GBK gives its second character.
const standardName, privateName = "马䶮", "马\ue863"

func TestACardWithAPrivateUseCodeMatchesTheTypedName(t *testing.T) {
	for _, c := range []struct{ typed, onCard string }{{standardName, privateName}, {privateName, standardName}} {
		_, v01, _ := countyWith(t)
		card := SampleCards()[0]
		card.Name = c.onCard
		in := typedAs(c.typed, "")
		in.Number = card.Number
		id := registered(v01, in)
		if s := byCard(t, v01, card); s.Actor.ID != id {
			t.Errorf("the card %+q signs in as another person", c.onCard)
		}
		for _, typed := range []string{standardName, privateName, "mayan"} {
			if got := foundBy(v01, typed); !slices.Equal(got, []string{standardName}) {
				t.Errorf("%+q finds %+q", typed, got)
			}
		}
	}
}

func TestANameStoredWithAPrivateUseCodeStillMatches(t *testing.T) {
	// As release 0.4 wrote it: the code has no reading, so only the surname has pinyin keys.
	old := care.Person{
		Name:  privateName,
		Sex:   "2",
		Birth: "1952-03-09",
		Home:  "v01",
		Keys:  []string{privateName, "ma"},
		Given: []string{"\ue863"},
	}
	store := care.Do(care.Action{
		Name:    "identity.store-old",
		Title:   "旧档案",
		Roles:   []care.Role{care.Doctor},
		Purpose: care.ForIdentity,
		Lane:    protocol.Administrative,
	}, func(d *care.Deed, _ struct{}) error {
		_, err := care.Write(d, care.ResidentKind, protocol.Draft{Ref: care.ResidentKind.Ref("old"), Subject: "old"}, &old)
		return err
	})
	service := Service()
	service.Actions = append(service.Actions, store)
	v01 := caretest.New(t, placesOf(), service).Station("v01")
	v01.Do(doctor, store.Name, struct{}{})

	for _, typed := range []string{standardName, privateName, "䶮"} {
		if got := foundBy(v01, typed); !slices.Equal(got, []string{privateName}) {
			t.Errorf("%+q finds %+q", typed, got)
		}
	}
	v01.Look(func(r protocol.Reader) error {
		found, err := duplicates(r, &care.Person{Name: standardName, Sex: old.Sex, Birth: old.Birth})
		if len(found) != 1 {
			t.Errorf("%d possible duplicates, want the stored record", len(found))
		}
		return err
	})
}

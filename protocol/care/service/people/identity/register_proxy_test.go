package identity

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func proxyForm(mother Session, name, phone string) entrustInput {
	in := entrustInput{Entrusting: asked(mother, SampleCards()[3]), Name: name, Phone: phone}
	in.Basis = "spoken"
	return in
}

func proxiesOf(site *caretest.Site, ward care.ID) (found []care.Relation) {
	site.Look(func(r protocol.Reader) (err error) {
		found, err = standing(r, care.RelationsByWard, ward)
		return err
	})
	return found
}

func TestOneFormRegistersAndLinksAProxy(t *testing.T) {
	w, v01, _ := countyWith(t)
	mother, name := byCard(t, v01, SampleCards()[0]), SampleCards()[3].Name
	v01.Refused("by-doctor", mother.Actor, "identity.entrust", proxyForm(mother, name, "13800138000"))
	v01.Refused("phone-form", doctor, "identity.entrust", proxyForm(mother, name, "138"))
	v01.Do(doctor, "identity.entrust", proxyForm(mother, name, "13800138000"))
	w.Settle()
	proxy := proxiesOf(v01, mother.Actor.ID)[0].Guardian
	if p := personAt(t, w.County(), proxy); p.Name != name || p.Phone != "13800138000" || p.Home != "v01" {
		t.Errorf("registered %+v", p)
	}
	v01.Refused("number-contradicts", doctor, "identity.entrust", proxyForm(mother, "别人", ""))
	v01.Refused("already-registered", doctor, "identity.entrust", proxyForm(mother, name, "13900139000"))
	v01.Do(doctor, "identity.entrust", proxyForm(mother, name, ""))
}

func TestAProxyFormDoesNotChangeAnotherStationsResident(t *testing.T) {
	for name, stands := range map[string]bool{SampleCards()[3].Name: true, "别人": false} {
		w, v01, v02 := countyWith(t)
		daughter := byCard(t, v02, SampleCards()[3])
		mother := byCard(t, v01, SampleCards()[0])
		w.Settle()
		v01.Do(doctor, "identity.entrust", proxyForm(mother, name, "13900139000"))
		w.Settle()
		if p := personAt(t, w.County(), daughter.Actor.ID); p.Name != SampleCards()[3].Name || p.Phone != "" || p.Home != "v02" {
			t.Errorf("%s: the record is now %+v", name, p)
		}
		if found := proxiesOf(v01, mother.Actor.ID); (len(found) == 1) != stands {
			t.Errorf("%s: proxies %+v", name, found)
		}
	}
}

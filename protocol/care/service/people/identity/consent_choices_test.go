package identity

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func TestOneSignatureCoversOnlyWhatWasTicked(t *testing.T) {
	const action = "identity.agree-chosen"
	_, v01, _ := countyWith(t)
	who, other := byCard(t, v01, SampleCards()[1]).Actor, byCard(t, v01, SampleCards()[0]).Actor
	basic, notice := "basic@"+version(care.ConsentBasic), "notice@"+version(care.ConsentNotice)
	ticked := func(chosen ...string) chosenConsents { return chosenConsents{who.ID, chosen, "1,1 9,9"} }

	v01.Refused("nothing-chosen", who, action, ticked())
	v01.Refused("not-yours", other, action, ticked(basic))
	v01.Refused("form-changed", who, action, ticked(basic, "health@2000-01-01"))
	v01.Refused("no-such-purpose", who, action, ticked(basic, "face@"+version(care.ConsentFace)))
	v01.Refused("hand-damaged", who, action, chosenConsents{who.ID, []string{basic}, "<svg>"})
	if consented(t, v01, who.ID, care.ConsentBasic) {
		t.Fatal("a refused form left a consent")
	}

	v01.Do(who, action, ticked(basic, notice, basic))
	for _, p := range purposes {
		now := caretest.Show[ConsentPage](v01, who, "identity.consent-page", consentInput{Purpose: p}).Now
		if want := p != care.ConsentHealth; now.Given != want || (len(now.Paper.Lines) == 1) != want {
			t.Errorf("%s: %+v", p, now)
		}
	}
	if caretest.Show[Consents](v01, who, "identity.consents", nil).Ask != nil {
		t.Error("the declined purpose is asked again")
	}
}

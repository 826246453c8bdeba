package serviceregistry_test

import (
	"slices"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/oversight/privacy"
	"xiangyi/protocol/care/serviceregistry"
)

// Nothing is done, shown or kept for a purpose that the law gives no right to, and what rests on somebody's
// yes asks for that yes and no other.
func TestEveryPurposeHasItsLawfulGround(t *testing.T) {
	named := map[care.Ground]bool{}
	holds := func(what any, p protocol.Purpose, consent care.ConsentPurpose) {
		t.Helper()
		grounds := groundsOf(p)
		if len(grounds) == 0 {
			t.Errorf("%v is for %q, which is not in the register of purposes (privacy/purposes.go)", what, p)
		}
		for _, g := range grounds {
			named[g] = true
		}
		if consent != "" && !slices.Contains(grounds, care.Ground(consent)) {
			t.Errorf("%v asks for the consent %q, on which %q does not rest", what, consent, p)
		}
	}
	for _, r := range declared() {
		holds(r.name, r.purpose, r.consent)
		rests := !slices.ContainsFunc(groundsOf(r.purpose), func(g care.Ground) bool { return g.Consent() == "" })
		if rests && r.verb == "do" && r.whose == "person" && r.consent == "" && policy.ChecksConsent[r.name] == "" {
			t.Errorf("%s is a resident's, for %q, which rests on consent alone, and asks for none", r.name, r.purpose)
		}
	}
	for _, k := range care.AllKinds(serviceregistry.Services()) {
		holds(k.Kind, care.PurposeOf(k.Kind), "")
	}
	for _, p := range care.ConsentPurposes {
		if !named[care.Ground(p)] {
			t.Errorf("people are asked about %q, and nothing rests on it", p)
		}
	}
}

func groundsOf(purpose protocol.Purpose) (out []care.Ground) {
	for _, p := range privacy.Purposes {
		if p.Code != purpose {
			continue
		}
		for _, g := range p.Grounds {
			out = append(out, g.Ground)
		}
	}
	return out
}

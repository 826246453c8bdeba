package serviceregistry_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/people/identity"
)

func eachLinkSeed(t *testing.T, run func(t *testing.T, seed uint64)) {
	seeds := uint64(8)
	if testing.Short() {
		seeds = 1
	}
	for seed := range seeds {
		t.Run(fmt.Sprint("seed", seed), func(t *testing.T) { run(t, seed) })
	}
}

// auditViews may differ, for these reasons.
var auditViews = map[protocol.ActionName]string{
	"privacy.copy":  "counts all that is stored, also the link and the second record",
	"privacy.paper": "prints all that is stored",
}

// leastPages guards against a test that compares refusals only.
const leastPages = 60

// A woman is registered by hand and treated. She then shows her card, which in one world confirms her record and in the
// other starts a second, which the doctor links. The same things happen to her afterwards, on either record.
func TestASplitHistoryIsOneHistory(t *testing.T) {
	eachLinkSeed(t, func(t *testing.T, seed uint64) {
		live := func(number string) (w *linkWorld, records []care.ID, outcomes []string) {
			w, rng := newLinkWorld(t).withSessions(), rand.New(rand.NewPCG(seed, 1))
			typed := w.register(w.v01, identity.Registration{Name: linkCard.Name, Sex: "2", Birth: "1952-03-09", Number: number, Phone: "13800000009"})
			outcomes = w.play(rng, []care.ID{typed}, false)
			card := w.v01.Do(reader, "identity.card", linkCard).About.ID
			if card != typed {
				w.v01.Do(w.doctor(w.v01), "identity.same", identity.Two{Person: card, Other: typed})
			}
			w.Settle()
			w.v02.Do(reader, "identity.card", linkCard)
			w.Settle()
			w.v02.Do(reader, "identity.card", linkCard)
			records = []care.ID{card, typed}
			return w, records, append(outcomes, w.play(rng, records, true)...)
		}
		one, whole, want := live(linkCard.Number)
		two, split, got := live("")
		if !slices.Equal(want, got) {
			t.Fatalf("the steps ended differently:\none record:  %q\ntwo records: %q", want, got)
		}
		for _, step := range linkSteps {
			if seed == 0 && !slices.Contains(want, string(step.action)+" done") { // other seeds may refuse all four
				t.Errorf("%s never succeeded: is its input outdated?", step.action)
			}
		}
		for i, sites := range [][2]*caretest.Site{{one.v01, two.v01}, {one.v02, two.v02}, {one.County(), two.County()}} {
			n := int(seed) + i // which record the doctor opens, and under which she is signed in
			a, b := one.pages(sites[0], whole[0], whole[0]), two.pages(sites[1], split[n%2], split[(n+1)%2])
			if opened := comparePages(t, fmt.Sprint("site ", i), a, b, auditViews); opened < leastPages {
				t.Errorf("only %d pages opened at site %d", opened, i)
			}
		}
	})
}

// Twins with histories of their own are linked at a station while its uplink is down, and separated in the county.
func TestLinkingAndSeparatingChangesNothing(t *testing.T) {
	eachLinkSeed(t, func(t *testing.T, seed uint64) {
		w, rng := newLinkWorld(t).withSessions(), rand.New(rand.NewPCG(seed, 2))
		var twins []care.ID
		for i := range 2 {
			twins = append(twins, w.register(w.v01, identity.Registration{
				Name: linkCard.Name, Sex: "2", Birth: "1952-03-09", Household: fmt.Sprint("H", i), Another: true,
			}))
			w.play(rng, twins[i:], false)
		}
		look := func() (out []map[string]string) {
			for _, p := range twins {
				out = append(out, w.pages(w.v01, p, p))
			}
			return out
		}
		before, pair := look(), identity.Two{Person: twins[seed%2], Other: twins[1-seed%2]}
		w.v01.Cut()
		w.v01.Do(w.doctor(w.v01), "identity.same", identity.Link{Two: pair, KeepHousehold: string(pair.Other)})
		w.Settle()
		if linked := w.page(w.v01, w.doctor(w.v01), "identity.person", linkForm{"person": pair.Person}); !strings.Contains(linked, fmt.Sprint("H", 1-seed%2)) {
			t.Error("the chosen household does not count while they are linked")
		}
		w.v01.Restore()
		w.Settle()
		w.County().Do(w.doctor(w.v01), "identity.apart", pair)
		w.Settle()
		for i, after := range look() {
			if opened := comparePages(t, fmt.Sprint("twin ", i), before[i], after, auditViews); opened < leastPages {
				t.Errorf("only %d pages opened", opened)
			}
		}
	})
}

package clinic

import (
	"context"
	"flag"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/oversight/privacy"
)

var receiverSeeds = flag.String("seeds", "1-200", "the seed or range of seeds that the receivers get without -short")

// shortSeeds have all of requiredEvents between them. In 57 a return crosses a positive skin test.
var shortSeeds = []uint64{2, 21, 43, 54, 57}

// requiredEvents must each happen in some seed, or the comparison proves little.
var requiredEvents = []string{
	"return", "positive skin test", "discontinuation", "correction", "diagnosis in error", "withdrawal", "protection",
	"release", "link", "withdrawn consent", "FHIR deletion", "CDA replacement", "CDA retraction", "repeated document", "late station's push",
}

// facts is a multiset of statements, such as "01-04 08:06 diagnosis J20.9". A visit is named by its time, because
// FHIR clients get pseudonyms.
type facts map[string]int

func (f facts) add(format string, args ...any) { f[fmt.Sprintf(format, args...)]++ }

// beyond lists what f states more often than other does.
func (f facts) beyond(other facts) (out []string) {
	for _, fact := range slices.Sorted(maps.Keys(f)) {
		for range f[fact] - other[fact] {
			out = append(out, fact)
		}
	}
	return out
}

// addTotals states the sums that are not zero.
func (f facts) addTotals(sums map[string]int) {
	for name, sum := range sums {
		if sum != 0 {
			f.add("%s: %d", name, sum)
		}
	}
}

// addPatients states each visit with its patient, whom it names by their first visit.
func (f facts) addPatients(visitsByPatient map[string][]string) {
	for _, visits := range visitsByPatient {
		for _, v := range visits {
			f.add("%s visit by the patient of %s", v, slices.Min(visits))
		}
	}
}

func visitName(at time.Time) string { return at.In(care.Zone).Format("01-02 15:04") }

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

var securityOfficer = care.Actor{ID: "e01", Role: care.Security, Method: care.ByPassword, Assurance: 2}

// approve enters a receiver in the register of recipients.
func approve(w *world, partner care.ID) error {
	use := privacy.NewUse{
		To:       partner,
		Partner:  true,
		Title:    string(partner),
		Data:     "records",
		Why:      "oversight",
		Ground:   care.ByDuty,
		Contract: "contract",
		Until:    w.now.AddDate(0, 6, 0).Format(time.DateOnly),
	}
	for _, q := range privacy.Agreed(use, "some risk", "some measures", supervisor.ID, securityOfficer.ID) {
		if _, err := w.county().engine.Do(w.ctx, q); err != nil {
			return fmt.Errorf("approve %s: %w", partner, err)
		}
	}
	return nil
}

// withReceivers is the shared county after it has registered the three receivers.
var withReceivers = sync.OnceValues(func() (*Simulator, error) {
	base, err := shared()
	if err != nil {
		return nil, err
	}
	s := *base
	s.origin, err = base.origin.copy(context.Background())
	if err != nil {
		return nil, err
	}
	for _, register := range []func(*world) error{registerFHIRClient, registerPlatform, registerRegulator} {
		if err := register(s.origin); err != nil {
			return nil, err
		}
	}
	return &s, s.origin.settle()
})

// province is a story with its receivers. The counters' invariants are not checked, since their model knows neither
// protection nor discontinuation.
type province struct {
	*expectation
	t         *testing.T
	client    *fhirReceiver
	platform  *platformReceiver
	regulator *regulatorReceiver
}

func newProvince(t *testing.T) *province {
	s, err := withReceivers()
	must(t, err)
	r, err := s.start(t.Context())
	must(t, err)
	t.Cleanup(r.payers.server.Close)
	x := expect(r)
	return &province{
		expectation: x,
		t:           t,
		client:      newFHIRReceiver(t, r.world, x.happened),
		platform:    newPlatformReceiver(t, r.world, x.happened),
		regulator:   newRegulatorReceiver(t, r.world, x.happened),
	}
}

// follow plays a story, and feeds the receivers at random moments, so that later steps change what they hold.
func (p *province) follow(story Story) {
	for _, step := range story {
		d := dice(step.Dice)
		p.perform(step)
		switch {
		case step.Kind == Night:
			p.overnight(d)
		case d.chance("feed", 15):
			p.feed()
		case d.chance("lose", 5):
			p.tell("-- the platform files its messages, and its responses are lost")
			p.platform.loseResponses()
		}
	}
	p.reconnect()
	p.overnight(0)
	p.feed()
	must(p.t, p.err)
	for _, f := range p.result.Failures {
		if strings.HasPrefix(f.Invariant, "error/") {
			p.t.Errorf("%s: %s", f.Invariant, f.Detail)
		}
	}
}

func (p *province) feed() {
	p.signNotes()
	p.tell("-- the FHIR client and the platform are fed")
	p.wait(time.Minute) // longer than a connector waits before a retry
	p.client.export()
	p.platform.deliver()
	p.sync()
	p.compare("the FHIR client", p.client.facts(), p.fhirFacts())
	p.compare("the platform", p.platform.facts(), p.platformFacts())
}

func (p *province) overnight(d dice) {
	if d.chance("reconnect", 40) {
		p.reconnect()
	}
	p.wait(time.Date(p.now.Year(), p.now.Month(), p.now.Day()+1, 8, 0, 0, 0, care.Zone).Sub(p.now))
	p.tell("-- a night passes, and the regulator is fed")
	must(p.t, p.chores())
	p.regulator.push()
	p.sync()
	p.compare("the regulator", p.regulator.facts(), p.regulatorFacts())
}

// compare ends the seed at the first difference. It waits while a station is cut off.
func (p *province) compare(receiver string, held, want facts) {
	if slices.ContainsFunc(p.stations(), func(s *site) bool { return s.cut }) {
		return
	}
	p.happened["fact compared"] += len(want)
	if maps.Equal(held, want) {
		return
	}
	p.t.Log(strings.Join(p.result.Events, "\n"))
	p.t.Fatalf("%s lacks %q, and wrongly holds %q", receiver, want.beyond(held), held.beyond(want))
}

func seedsToPlay(t *testing.T) (seeds []uint64) {
	if testing.Short() {
		return shortSeeds
	}
	var first, last uint64
	if n, _ := fmt.Sscanf(*receiverSeeds, "%d-%d", &first, &last); n == 0 { // a single seed ends the scan early
		t.Fatalf("-seeds %q: want a number or a range such as 1-200", *receiverSeeds)
	}
	for seed := first; seed <= max(first, last); seed++ {
		seeds = append(seeds, seed)
	}
	return seeds
}

func TestReceiversHoldWhatHappened(t *testing.T) {
	seeds, happened := seedsToPlay(t), map[string]int{}
	for _, seed := range seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			p := newProvince(t)
			p.follow(receiverStory(seed))
			t.Log(p.happened)
			for event, n := range p.happened {
				happened[event] += n
			}
		})
	}
	t.Logf("%d seeds: %v", len(seeds), happened)
	const enoughSeeds = 20 // for every event to turn up
	if !testing.Short() && len(seeds) < enoughSeeds {
		return
	}
	for _, event := range requiredEvents {
		if happened[event] == 0 {
			t.Errorf("no seed has a %s; -v lists each seed's events, for choosing other shortSeeds", event)
		}
	}
}

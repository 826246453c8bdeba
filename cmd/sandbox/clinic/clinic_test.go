package clinic

import (
	"context"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
)

var shared = sync.OnceValues(func() (*Simulator, error) { return New(context.Background()) })

func simulator(t *testing.T) *Simulator {
	t.Helper()
	s, err := shared()
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func play(t *testing.T, s *Simulator, story Story) Result {
	t.Helper()
	result, err := s.Play(t.Context(), story)
	if err != nil {
		t.Fatal(err)
	}
	return result
}

func TestSeedsKeepTheInvariants(t *testing.T) {
	const visits = 11 // two days
	for seed := uint64(1); seed <= 3; seed++ {
		result := play(t, simulator(t), Generate(seed, visits))
		for _, f := range result.Failures {
			t.Errorf("%s: %s\nfor its story: make clinic SEEDS=%d VISITS=%d", f.Invariant, f.Detail, seed, visits)
		}
		if sales := result.Completed["prescription.checkout"]; result.Visits != visits || sales < visits/2 {
			t.Errorf("seed %d played %d visits and %d checkouts; refused: %v", seed, result.Visits, sales, result.Refused)
		}
	}
}

func TestSeedRepeats(t *testing.T) {
	first, second := play(t, simulator(t), Generate(4, 3)), play(t, simulator(t), Generate(4, 3))
	if len(first.Events) == 0 || !slices.Equal(first.Events, second.Events) {
		t.Errorf("first:\n%s\nsecond:\n%s", strings.Join(first.Events, "\n"), strings.Join(second.Events, "\n"))
	}
}

// lossyTx loses the writes of one kind.
type lossyTx struct {
	protocol.Tx
	kind protocol.Kind
}

func (tx lossyTx) Put(d protocol.Draft) (protocol.Rev, error) {
	if d.Ref.Kind == tx.kind {
		return protocol.Rev{}, nil
	}
	return tx.Tx.Put(d)
}

// faultyStore plants a fault in each transaction.
type faultyStore struct {
	protocol.Store
	fault func(protocol.Tx) protocol.Tx
}

func (s faultyStore) Do(ctx context.Context, o protocol.Order, act func(protocol.Tx) error) (protocol.Change, error) {
	return s.Store.Do(ctx, o, func(tx protocol.Tx) error { return act(s.fault(tx)) })
}

// breaks reports whether a story breaks an invariant under a planted fault.
func breaks(t *testing.T, story Story, invariant string, fault func(protocol.Tx) protocol.Tx) bool {
	t.Helper()
	s, origin := *simulator(t), *simulator(t).origin
	origin.wrap = func(store protocol.Store) protocol.Store { return faultyStore{store, fault} }
	s.origin = &origin
	return slices.ContainsFunc(play(t, &s, story).Failures, func(f Failure) bool { return f.Invariant == invariant })
}

func TestLostWritesBreakAnInvariant(t *testing.T) {
	for kind, invariant := range map[protocol.Kind]string{
		billing.KindTill:              "money/revenue",
		chart.KindMedicationStatement: "safety/unseen",
		prescription.KindStock:        "goods/shelf",
		"pay-month-total":             "money/month",
	} {
		if !breaks(t, Generate(4, 3), invariant, func(tx protocol.Tx) protocol.Tx { return lossyTx{tx, kind} }) {
			t.Errorf("without writes of %s, %s holds", kind, invariant)
		}
	}
}

// lateStory cuts the first station's uplink, and ends the month before the last visits are dealt with again.
func lateStory(seed uint64, visits int) Story {
	story := slices.DeleteFunc(Generate(seed, visits), func(s Step) bool { return s.Kind == Uplink || s.Kind == Month })
	cut := Step{Kind: Uplink}
	for dice(cut.Dice).below("station", 2) != 0 || !dice(cut.Dice).chance("cut", 45) {
		cut.Dice++
	}
	story = append(slices.Insert(story, len(story)/3, cut), Step{Kind: Month, Dice: seed})
	for n := range 3 * visits {
		story = append(story, Step{oneOf(dice(n), "kind", Explore, Proceed), 1 + n%visits, seed<<16 + uint64(n)})
	}
	return story
}

func TestMonthTableEqualsTheCountWhenAStationSyncsAWeekLate(t *testing.T) {
	result := play(t, simulator(t), lateStory(lateSeed, 8))
	for _, f := range result.Failures {
		t.Errorf("%s: %s", f.Invariant, f.Detail)
	}
	story := strings.Join(result.Events, "\n")
	for _, event := range []string{
		`(?s)v01 is cut.*v01 presses[^\n]*\n +\w+ in the drawer.*day\(s\) later\nthe uplink of v01 is restored`,
		`(?s)is restored.*in the drawer: -`,
		`prescription\.return-sale`,
		`withdrawn, at a price of [1-9]`,
	} {
		if !regexp.MustCompile(event).MatchString(story) {
			t.Errorf("the story has no %s; choose another lateSeed", event)
		}
	}
}

const lateSeed = 1

// boxedTx signs whole boxes where a prescription orders some ampoules of one.
type boxedTx struct{ protocol.Tx }

func (tx boxedTx) Put(d protocol.Draft) (protocol.Rev, error) {
	if d.Ref.Kind != chart.KindPrescription {
		return tx.Tx.Put(d)
	}
	var p chart.Prescription
	if err := protocol.Decode(d.Value, &p); err != nil {
		return protocol.Rev{}, err
	}
	for i := range p.Lines {
		p.Lines[i].Pieces = 0
	}
	var err error
	if d.Value, err = protocol.Encode(&p); err != nil {
		return protocol.Rev{}, err
	}
	return tx.Tx.Put(d)
}

func TestAmpoulesSignedAsABoxBreakAnInvariant(t *testing.T) {
	story := Generate(1, 1) // an injection of two ampoules
	if failures := play(t, simulator(t), story).Failures; len(failures) > 0 {
		t.Fatalf("without the fault: %s", failures[0].Detail)
	}
	if !breaks(t, story, "price/signed", func(tx protocol.Tx) protocol.Tx { return boxedTx{tx} }) {
		t.Error("a box was signed for two ampoules, and price/signed holds")
	}
}

func TestShrinkKeepsOnlyTheStepsThatMatter(t *testing.T) {
	story := Generate(1, 30)
	var needed Story
	for _, s := range story {
		if s.Visit == 17 && s.Kind == Arrive || s.Kind == Night && needed == nil {
			needed = append(needed, s)
		}
	}
	replayed := 0
	got := shrink(story, []int{17}, func(candidate Story) bool {
		replayed += len(candidate)
		return slices.Contains(candidate, needed[0]) && slices.Contains(candidate, needed[1])
	})
	if !slices.Equal(got, needed) || replayed > shrinkBudget {
		t.Errorf("shrunk to %v in %d steps, want %v", got, replayed, needed)
	}
}

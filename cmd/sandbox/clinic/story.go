package clinic

import (
	"hash/fnv"
	"math"
	"math/rand/v2"
	"slices"
)

// Kind says what happens in a Step.
type Kind string

// The kinds. The first nine concern one visit.
const (
	Arrive  Kind = "arrive"  // the doctor writes a note and a prescription
	Proceed Kind = "proceed" // staff do what usually comes next
	Explore Kind = "explore" // somebody opens a page about the visit, follows links and presses any button
	Stale   Kind = "stale"   // somebody presses a button on a page that has stood open
	Life    Kind = "life"    // the patient dies, or gets a second record that is linked to the first

	misfile  Kind = "misfile"  // the doctor notices that the visit was another patient's, and moves it
	void     Kind = "void"     // the doctor notices that without knowing whose it was, and voids it
	amend    Kind = "amend"    // the doctor corrects a result in the note
	endanger Kind = "endanger" // an allergy is recorded, a batch is stopped, a reading is critical, or a call gets no note

	Office    Kind = "office"    // somebody starts from the menu or a task
	workTask  Kind = "task"      // somebody ends the task of a danger in the quickest way
	Catalogue Kind = "catalogue" // one pharmacist corrects a medicine, and another approves
	restock   Kind = "restock"   // the hospital transfers stock to a station
	hire      Kind = "hire"      // the first station gets a nurse, a cashier and a pharmacist
	Uplink    Kind = "uplink"    // a station's uplink is cut or restored
	Insurer   Kind = "insurer"   // the insurer goes down or comes back
	Night     Kind = "night"     // everything is checked, drawers are closed, and the next day begins
	Month     Kind = "month"     // a night that lasts a week into the next month; then uplinks are restored
)

// Step is one event. Its choices come from its own Dice, so it keeps its meaning when other steps are removed.
type Step struct {
	Kind  Kind
	Visit int // from 1; zero if it concerns none
	Dice  uint64
}

// Story is a sequence of steps. Any subsequence is a story too: a step that finds nothing to do is skipped.
type Story []Step

const visitsADay = 10

// Generate draws the story of a seed.
func Generate(seed uint64, visits int) (story Story) {
	random := rand.New(rand.NewPCG(seed, 0))
	add := func(percent int, kind Kind, visit int) {
		if random.IntN(100) < percent {
			story = append(story, Step{kind, visit, random.Uint64()})
		}
	}
	for n := 1; n <= visits; n++ {
		if n == visitsADay+1 {
			story = append(story, Step{Kind: hire})
		}
		add(100, Arrive, n)
		for range 3 {
			add(12, Explore, n)
			add(5, Uplink, 0)
			add(95, Proceed, n)
		}
		for _, visit := range []int{n, max(1, n-random.IntN(visitsADay+3))} {
			add(2, Life, visit)
			add(65, Explore, visit)
			add(35, Proceed, visit)
			add(35, Explore, visit)
			add(15, Stale, visit)
		}
		add(50, Office, 0)
		add(4, Catalogue, 0)
		add(8, Insurer, 0)
		if d := dice(story[len(story)-1].Dice).roll("supply"); d.chance("due", 20) {
			story = append(story, Step{Kind: restock, Dice: uint64(d)})
		}
		story = addDangers(story, n)
		if n%visitsADay == 0 && n < visits {
			add(100, Night, 0)
		}
	}
	if random.IntN(5) == 0 {
		add(100, Month, 0)
		for range 16 {
			add(100, Office, 0)
		}
	}
	return story
}

// addDangers draws from the story's own dice, so that it leaves the seed's other steps as they are. A danger of the
// n-th visit comes at any point after its arrival.
func addDangers(story Story, n int) Story {
	d := dice(story[len(story)-1].Dice).roll("dangers")
	if d.chance("endanger", 45) {
		arrival := slices.IndexFunc(story, func(s Step) bool { return s.Kind == Arrive && s.Visit == n })
		at := arrival + 1 + d.below("when", len(story)-arrival)
		story = slices.Insert(story, at, Step{endanger, n, uint64(d.roll("danger"))})
	}
	if d.chance("task", 35) {
		story = append(story, Step{Kind: workTask, Dice: uint64(d.roll("work"))})
	}
	return story
}

// dice answers each named question the same way every time, whatever else was asked.
type dice uint64

func (d dice) roll(question string) dice {
	h := fnv.New64a()
	_, _ = h.Write([]byte(question)) // does not fail
	return dice(rand.NewPCG(uint64(d), h.Sum64()).Uint64())
}

func (d dice) below(question string, n int) int         { return int(d.roll(question) % dice(max(n, 1))) }
func (d dice) chance(question string, percent int) bool { return d.below(question, 100) < percent }

func oneOf[T any](d dice, question string, from ...T) T { return from[d.below(question, len(from))] }

// ranked shuffles candidates by weighted rendezvous hashing: removing one leaves the order of the others.
func ranked[T any](d dice, from []T, describe func(T) (name string, weight float64)) (out []T) {
	var scores []float64
	for _, candidate := range from {
		name, weight := describe(candidate)
		if weight > 0 {
			score := -math.Log(float64(d.roll(name))/math.MaxUint64) / weight
			at, _ := slices.BinarySearch(scores, score)
			scores, out = slices.Insert(scores, at, score), slices.Insert(out, at, candidate)
		}
	}
	return out
}

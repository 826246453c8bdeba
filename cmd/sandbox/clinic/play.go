package clinic

import (
	"context"
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// covered are the services whose forms the actors explore.
var covered = []string{"visit", "prescription", "payment", "correction"}

// visitInterval is longer than the sample county waits for its pharmacist.
const visitInterval = 6 * time.Minute

// Failure is a broken invariant.
type Failure struct {
	Invariant string // such as "money/drawer"
	Detail    string
	Events    []string // what people had done until then

	steps  int   // of the story that had been played
	visits []int // that it probably concerns
}

// Result is the outcome of a story.
type Result struct {
	Failures  []Failure      // the first of each invariant; later ones may follow from earlier ones
	Events    []string       // what people did, one line each
	Completed map[string]int // accepted forms by action
	Refused   map[string]int // refused ones by action and reason
	Visits    int
}

// run is one story being played.
type run struct {
	*Simulator
	*world
	model
	result   Result
	err      error // the first that is not the product's, which ends the story
	step     int
	pages    map[pageKey]*page
	arriving *visit // whose note is being saved
	touched  *visit // by the latest accepted form

	afterForm func(*event) // once an accepted form is counted and synced

	signedNotes map[string]bool
}

// start copies the county. The caller closes the payers' server.
func (s *Simulator) start(ctx context.Context) (*run, error) {
	w, err := s.origin.copy(ctx)
	if err != nil {
		return nil, err
	}
	if w.payers, err = openPayers(w); err != nil {
		return nil, err
	}
	r := &run{Simulator: s, world: w, model: newModel(w.now, w.county()), pages: map[pageKey]*page{}}
	r.result.Completed, r.result.Refused = map[string]int{}, map[string]int{}
	w.observe, r.afterForm = r.file, r.checkTouched
	for i, l := range r.lots {
		r.receipts[s.deliveries[i]] = movement{l, l.pieces}
	}
	r.sync()
	return r, nil
}

// Play runs a story on a copy of the county, restores every uplink, and checks everything.
func (s *Simulator) Play(ctx context.Context, story Story) (Result, error) {
	r, err := s.start(ctx)
	if err != nil {
		return Result{}, err
	}
	defer r.payers.server.Close()
	r.playAll(story)
	return r.result, r.err
}

func (r *run) playAll(story Story) {
	for r.step < len(story) && r.err == nil {
		r.step++
		r.play(story[r.step-1])
		r.checkStep()
	}
	r.reconnect()
	r.checkStep()
	r.checkEverything()
	r.checkMonthlyReport()
	r.checkMonths()
	r.result.Visits = len(r.visits)
}

func (r *run) play(step Step) {
	d := dice(step.Dice)
	i := slices.IndexFunc(r.visits, func(v *visit) bool { return v.number == step.Visit })
	if i >= 0 {
		r.endangered[r.visits[i]] = r.endangered[r.visits[i]] || step.Kind == endanger || step.Kind == Life
		map[Kind]func(*visit, dice){
			Proceed: r.proceed, Explore: r.explore, Stale: r.pressStale, Life: r.lifeEvent, Arrive: r.proceed,
			endanger: r.endanger, misfile: r.moveVisit, void: r.voidVisit, amend: r.correctVisit,
		}[step.Kind](r.visits[i], d)
	}
	switch step.Kind {
	case Arrive:
		r.wait(visitInterval)
		r.arrive(step.Visit, d)
	case Office:
		r.office(d)
	case workTask:
		r.workTask(d)
	case hire:
		r.hireTeam()
	case restock:
		r.transfer(d)
	case Catalogue:
		r.correctCatalogue(d)
	case Uplink:
		r.setUplink(oneOf(d, "station", r.stations()...), d.chance("cut", 45))
	case Insurer:
		r.setInsurer(d.chance("down", 35))
	case Night:
		r.night(d, 1)
	case Month:
		r.monthEnd(d)
	}
	r.sync()
}

func (r *run) wait(d time.Duration) {
	until := r.now.Add(d)
	for !until.Before(nextMonth(r.now)) {
		r.turnMonth()
	}
	r.now = until
	clear(r.pages)
}

func (r *run) sync() {
	if err := r.settle(); err != nil {
		r.fail("error/sync", nil, "%v", err)
	}
	r.spreadFacts()
	r.applyGrants()
	r.endAllergicAdvances()
	r.hearOfArrivals()
	r.prices.publish(r.county(), r.stations())
	r.stop(r.ctx.Err())
}

func (r *run) setUplink(s *site, cut bool) {
	if s.cut == cut {
		return
	}
	s.cut, r.months.unsent[s] = cut, map[figure]fen{}
	r.wait(time.Minute)
	if cut {
		r.tell("the uplink of %s is cut", s.name)
		return
	}
	r.tell("the uplink of %s is restored", s.name)
	for _, e := range r.inTransit[s] {
		r.countStock(e)
	}
	delete(r.inTransit, s)
	r.sync()
	r.checkChangedAccounts()
}

func (r *run) setInsurer(down bool) {
	if r.payers.down.Swap(down) != down {
		r.wait(time.Minute)
		r.tell("the insurer is %s", map[bool]string{true: "down", false: "back"}[down])
	}
}

func (r *run) reconnect() {
	r.setInsurer(false)
	for _, s := range r.stations() {
		r.setUplink(s, false)
	}
	r.sync()
}

// monthEnd passes to the 8th of the next month. A station that has no uplink gets it back only then.
func (r *run) monthEnd(d dice) {
	r.setInsurer(false)
	r.sync()
	r.night(d, nextMonth(r.now).AddDate(0, 0, -1).Day()-r.now.Day()+8)
	r.reconnect()
	r.checkEverything()
}

func (r *run) night(d dice, days int) {
	if days == 1 && d.chance("reconnect", 70) {
		r.reconnect()
		r.checkEverything()
	}
	for _, u := range append(r.cashiers(), r.teamTills...) {
		if d.chance(u.String(), 85) {
			r.pressOn(r.open(u, tillPath), "payment.close-till", d)
		}
	}
	r.wait(time.Date(r.now.Year(), r.now.Month(), r.now.Day()+days, 8, 0, 0, 0, care.Zone).Sub(r.now))
	r.tell("%d day(s) later", days)
	for _, v := range r.visits {
		v.idle = false
	}
	if err := r.chores(); err != nil {
		r.fail("error/chores", nil, "%v", err)
	}
}

func (r *run) tell(format string, args ...any) {
	r.result.Events = append(r.result.Events, fmt.Sprintf(format, args...))
}

// fail records a broken invariant. v is nil if it is not about one visit.
func (r *run) fail(invariant string, v *visit, format string, args ...any) {
	if slices.ContainsFunc(r.result.Failures, func(f Failure) bool { return f.Invariant == invariant }) {
		return
	}
	f := Failure{Invariant: invariant, Detail: fmt.Sprintf(format, args...), Events: slices.Clip(r.result.Events), steps: r.step}
	if v == nil {
		v = r.touched
	} else {
		f.Detail = fmt.Sprintf("visit %d: %s", v.number, f.Detail)
	}
	for _, other := range r.visits {
		if v != nil && other.patient == v.patient {
			f.visits = append(f.visits, other.number)
		}
	}
	r.result.Failures = append(r.result.Failures, f)
	r.tell("    %s breaks here", invariant)
}

// accepted reports whether an action was done. An error that is no refusal is a failure.
func (r *run) accepted(err error) bool {
	if _, refused := protocol.AsRefusal(err); refused {
		return false
	}
	if err != nil {
		r.fail("error/action", nil, "%v", err)
	}
	return err == nil
}

func (r *run) stop(err error) {
	if r.err == nil {
		r.err = err
	}
}

// read decodes a record that must exist.
func (r *run) read(s *site, ref protocol.Ref, into any) {
	r.stop(r.view(s, func(reader protocol.Reader) error {
		rec, err := reader.Get(ref)
		if err != nil {
			return fmt.Errorf("read %s: %w", ref.Kind, err)
		}
		return rec.Head().Decode(into)
	}))
}

// Actions lists the staff and resident actions of the services that the actors explore.
func (s *Simulator) Actions() (out []string) {
	for _, service := range s.origin.services {
		for _, a := range service.Actions {
			if slices.Contains(covered, service.Name) && !slices.Equal(a.Roles, []care.Role{care.System}) {
				out = append(out, string(a.Name))
			}
		}
	}
	slices.Sort(out)
	return out
}

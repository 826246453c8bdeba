package clinic

import (
	"flag"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

var (
	allCrossings = flag.Bool("crossings.all", false, "play every pair and sequence, not a sample")
	onlyPairs    = flag.String("crossings.pairs", "", "play the pairs whose name matches this pattern")
)

// sampledPairs is the share of pairs that is played without a flag, in percent.
const sampledPairs = 3

// solo is a move played alone.
type solo struct {
	placed
	online, offline *stage   // after it
	work, given     []string // that it adds
	urgent          []string // of its work
}

// playAlone fails for a move that the site cannot make, online or cut off.
func (st *stage) playAlone(p placed, before *outcome) (*solo, error) {
	s := &solo{placed: p, offline: st.apart()}
	if _, err := s.offline.perform(p); err != nil {
		return nil, err
	}
	s.online = st.fork()
	if _, err := s.online.perform(p); err != nil {
		return nil, fmt.Errorf("online: %w", err)
	}
	after := s.online.outcomeAt(s.online.county())
	s.work, s.given = without(after.work, before.work), without(after.given, before.given)
	s.urgent = without(after.urgent, before.urgent)
	return s, nil
}

// then plays another move after this one, online. A checkout that leaves the medicine out counts as refused.
func (s *solo) then(before *outcome, next *solo) (*outcome, error) {
	st := s.online.fork()
	_, refused := st.perform(next.placed)
	after := st.outcomeAt(st.county())
	if left := without(slices.Concat(before.given, s.given, next.given), after.given); refused == nil && len(left) > 0 {
		refused = fmt.Errorf("no %v", left)
	}
	return after, refused
}

func disagree(a, b *move) bool {
	for subject, decision := range a.decides {
		if other, decided := b.decides[subject]; decided && other != decision {
			return true
		}
	}
	return false
}

// cross plays two moves apart, lets the sites meet, and lists where the result breaks G28.
func (s *script) cross(before *outcome, a, b *solo) (faults []string) {
	st := a.offline.fork()
	if _, err := st.perform(b.placed); err != nil {
		return []string{fmt.Sprint("refused although the other site is cut off: ", err)}
	}
	st.meet("v01", "v02")
	got := st.outcomeAt(st.county())
	faults = st.checkMet(before, got)
	ab, bRefused := a.then(before, b)
	ba, aRefused := b.then(before, a)
	asOnline := got.differs(ab) == "" || got.differs(ba) == ""
	told := without(got.work, slices.Concat(before.work, a.work, b.work))
	mustTell := a.gives && aRefused != nil || b.gives && bRefused != nil || disagree(a.move, b.move)
	if b.ends { // what went out before an ending was in order
		mustTell = false
	}
	mayTell := (a.gives || b.gives || a.ends || b.ends) && (aRefused != nil || bRefused != nil)
	verdict := s.verdict(a.move, b.move)
	if verdict != "" {
		mustTell, mayTell = verdict == "told" || verdict == "told-twice", verdict == "told-or-online"
		asOnline = asOnline || verdict == "quiet" && len(told) == 0 || verdict == "at-most-one" && len(told) <= 1
	}
	if lost := without(slices.Concat(before.given, a.given, b.given), got.given); len(lost) > 0 {
		faults = append(faults, fmt.Sprint("lost: ", lost))
	}
	// A refund is work of its own, beside the call to the patient.
	if clinical := without(told, []string{"cash-refund", "bill-withdrawn", "sale-withdrawn", "finance-worklist"}); len(clinical) > 0 {
		told = clinical
	}
	if len(told) == 0 && mustTell { // one of the moves may have opened the task that tells of both
		told = without(got.urgent, before.urgent)
	}
	switch {
	case (mustTell || mayTell) && len(told) == 1, verdict == "told-twice" && len(told) == 2:
		faults = append(faults, st.unlisted(got, told)...)
	case mustTell:
		faults = append(faults, fmt.Sprintf("tasks %v, want one; online: %.50v, %.50v", told, aRefused, bRefused))
	case !asOnline:
		faults = append(faults, fmt.Sprintf("unlike both orders: %s; %s", got.differs(ab), got.differs(ba)))
	}
	return faults
}

// unlisted names the urgent tasks for which the list of crossings does not show what each side did.
func (st *stage) unlisted(got *outcome, reasons []string) (faults []string) {
	for _, t := range got.tasks {
		if !t.Value.Now || !slices.Contains(reasons, t.Value.Reason) {
			continue
		}
		list := &page{user: st.addressee(t.Value), address: "/conflict"}
		must(st.t, st.render(list))
		if len(list.rows("地点")) < 2 {
			faults = append(faults, fmt.Sprintf("the list lacks the sides of %s: %.100s", t.Value.Reason, list.text()))
		}
	}
	return faults
}

func (st *stage) addressee(t care.Task) user {
	at := st.county()
	if t.For == care.Doctor && t.Site != protocol.County {
		at = st.at(string(t.Site))
	}
	u := st.userOf(string(t.For), at)
	u.Assurance = care.Anew
	return u
}

// checkMet lists what must never be so after the sites have met.
func (st *stage) checkMet(before, got *outcome) (faults []string) {
	var p care.Person
	st.read(st.county(), care.ResidentKind.Ref(st.person), &p)
	if p.Home == "v01" {
		if d := difference(st.outcomeAt(st.at("v01")).facts, got.facts); d != "" {
			faults = append(faults, "the home station differs: "+d)
		}
	}
	for _, ref := range got.contested {
		if !slices.ContainsFunc(got.tasks, func(t care.Found[care.Task]) bool { return t.Value.About == ref }) {
			faults = append(faults, fmt.Sprintf("nobody is asked about a %s with two versions", ref.Kind))
		}
	}
	for _, t := range got.tasks {
		if slices.ContainsFunc(before.tasks, func(old care.Found[care.Task]) bool { return old.Ref == t.Ref }) {
			continue
		}
		if err := st.canFinish(t); err != nil {
			faults = append(faults, fmt.Sprintf("the %s cannot finish the task %s: %v", t.Value.For, t.Value.Reason, err))
		}
	}
	return faults
}

// canFinish opens a task's page where its addressee works.
func (st *stage) canFinish(t care.Found[care.Task]) error {
	task, u := t.Value, st.addressee(t.Value)
	at := u.site
	if err := st.view(at, func(r protocol.Reader) error { _, err := r.Get(t.Ref); return err }); err != nil {
		return fmt.Errorf("it does not reach %s: %w", at.name, err)
	}
	if task.Path == "" {
		return nil
	}
	err := st.render(&page{user: u, address: task.Path})
	no, refused := protocol.AsRefusal(err)
	if !refused {
		return err
	}
	if no.Code == "no-consent" && len(care.TaskTypesOf(st.services).Outcomes(task)) > 0 {
		return st.fork().callBack(t)
	}
	// A doctor can open a protected record or ask for consent. The supervisor gets the tasks of a station without one.
	if task.For == care.Doctor && slices.Contains([]protocol.Code{"special", "no-consent", "out-of-office"}, no.Code) {
		return nil
	}
	return err
}

// callBack ends a task without its own page: the addressee reads whom to call, gets the number and records the outcome.
func (st *stage) callBack(t care.Found[care.Task]) error {
	u := st.addressee(t.Value)
	var patient care.Person
	st.read(u.site, care.ResidentKind.Ref(t.Value.Person), &patient)
	item := &page{user: u, address: "/today/own/" + string(t.Ref.ID)}
	if err := st.render(item); err != nil {
		return err
	}
	if !strings.Contains(item.text(), patient.Name) || !strings.Contains(item.text(), "联系电话") {
		return fmt.Errorf("it does not say whom to call: %.200s", item.text())
	}
	registration := "/identity/person/" + string(t.Value.Person) + "/registration"
	for _, step := range []formStep{
		{action: "identity.reveal", page: registration, fields: "why=call"},
		{action: "today.decide", page: item.address + "/outcome", fields: "note=已电话告知"},
	} {
		step.role = string(t.Value.For)
		if err := st.submitStep(step, u.site, map[string]string{}); err != nil {
			return fmt.Errorf("%s: %w", step.action, err)
		}
	}
	return nil
}

// pairs lists a scene's pairs, each with the earlier move first. Their names decide which that is.
func (s *script) pairs(t *testing.T, sc *scene) (out [][2]placed) {
	all := slices.Concat(sc.moves, sc.with)
	for i, one := range all {
		for j, other := range all {
			pair := [2]placed{{s.move(t, one), sc.sites[0]}, {s.move(t, other), sc.sites[1]}}
			if dice(1).chance(fmt.Sprint(pair), 50) {
				slices.Reverse(pair[:])
			}
			if min(i, j) < len(sc.moves) {
				out = append(out, pair)
			}
		}
	}
	return out
}

func isChosen(name string) bool {
	if *onlyPairs != "" {
		return regexp.MustCompile(*onlyPairs).MatchString(name)
	}
	return *allCrossings || dice(2).chance(name, sampledPairs)
}

func TestCrossedPairsEndAsOnlineOrAreTold(t *testing.T) { readScript(t).playScenes(t, openStage(t)) }

func (s *script) playScenes(t *testing.T, sample *stage) {
	built, played := map[string]*stage{"sample": sample}, map[bool]int{}
	for _, sc := range s.scenes {
		t.Run(sc.name, func(t *testing.T) { s.playScene(s.stageOf(t, sc.name, built), sc, played) })
	}
	t.Logf("%d pairs were played, %d of them under a rule of exempt.txt", played[false]+played[true], played[true])
}

func (s *script) playScene(st *stage, sc *scene, played map[bool]int) {
	before, solos, refusals := st.outcomeAt(st.county()), map[placed]*solo{}, map[string][]error{}
	alone := func(p placed) *solo {
		if _, tried := solos[p]; !tried {
			var err error
			if solos[p], err = st.playAlone(p, before); err != nil {
				refusals[p.name] = append(refusals[p.name], err)
			}
		}
		return solos[p]
	}
	for _, pair := range s.pairs(st.t, sc) {
		name := fmt.Sprint(sc.name, ": ", pair[0], " x ", pair[1])
		if !isChosen(name) {
			continue
		}
		a, b := alone(pair[0]), alone(pair[1])
		if a == nil || b == nil {
			continue
		}
		played[s.verdict(a.move, b.move) != ""]++
		for _, fault := range s.cross(before, a, b) {
			st.t.Errorf("%s: %s", name, fault)
		}
	}
	for name, errs := range refusals {
		if len(errs) == len(sc.sites) {
			st.t.Errorf("no site can play %s: %v", name, errs)
		}
	}
}

func TestCrossingsFailWithoutTheCountysChecks(t *testing.T) {
	s, built := readScript(t), map[string]*stage{"sample": openStage(t)}
	for _, c := range []struct{ reaction, scene, a, b string }{
		{"taking", "taking", "stop@county", "renew"},
		{"taking", "approved", "allergy@county", "checkout"},
		{"conflict", "signed", "approve@county", "revise-and-dispense"},
		{"prescription-stopped", "signed", "return@county", "approve-and-dispense"},
		{"prescription-reconcile", "approved", "take-over-and-dispense@county", "checkout"},
	} {
		for _, removed := range []bool{false, true} {
			st := s.stageOf(t, c.scene, built)
			st.county().reactions = slices.DeleteFunc(slices.Clone(st.county().reactions), func(r care.Reaction) bool {
				return removed && strings.HasPrefix(r.Name, c.reaction)
			})
			before := st.outcomeAt(st.county())
			a, err := st.playAlone(s.place(t, c.a), before)
			must(t, err)
			b, err := st.playAlone(s.place(t, c.b), before)
			must(t, err)
			if faults := s.cross(before, a, b); removed != (len(faults) > 0) {
				t.Errorf("%s x %s, %s removed: %v: faults %q", c.a, c.b, c.reaction, removed, faults)
			}
		}
	}
}

func TestACrossedStopNeedsADecisionAndStaysInTheLateReview(t *testing.T) {
	s := readScript(t)
	st := s.stageOf(t, "taking", map[string]*stage{"sample": openStage(t)}).apart()
	_, err := st.perform(s.place(t, "stop@county"))
	must(t, err)
	renewal, err := st.perform(s.place(t, "renew-before-review"))
	must(t, err)
	st.meet("v01")
	for _, closing := range []string{"close-task", "close-task@county"} {
		if _, err := st.perform(s.place(t, closing)); !strings.Contains(fmt.Sprint(err), "closed-on-its-page") {
			t.Errorf("%s: %v, want a refusal", closing, err)
		}
	}
	_, err = st.perform(s.place(t, "stop"))
	must(t, err)
	review := &page{user: user{pharmacist, st.county()}, address: "/prescription/sheet/" + renewal["prescription"]}
	must(t, st.render(review))
	if !strings.Contains(review.text(), "黑便") {
		t.Errorf("the late review does not show the stop: %s", review.text())
	}
}

// The roster's replay of linked records alters signed content, so it cannot show this.
func TestSignaturesOfALinkedRecordStayValid(t *testing.T) {
	s := readScript(t)
	st := s.stageOf(t, "person", map[string]*stage{"sample": openStage(t)})
	main, duplicate := st.person, care.ID(st.names["resident"])
	st.person = duplicate
	for _, name := range []string{"basic-consent", "consent", "draft", "sign", "link", "approve@county", "checkout"} {
		if name == "link" {
			st.person = main
		}
		st.names["person"] = string(st.person)
		var err error
		st.names, err = st.perform(s.place(t, name))
		must(t, err)
	}
	if st.names["hand-out"] == "" {
		t.Error("the medicine was not handed out")
	}
}

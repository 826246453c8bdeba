package correction_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/records/correction"
	"xiangyi/protocol/care/service/records/record"
)

// visitAtTwoSites is a visit of p1 at their home station, which a second station holds too.
type visitAtTwoSites struct {
	*clinic
	other  *caretest.Site
	visit  protocol.Ref
	rx     protocol.Ref
	linked bool // p1 and p2
}

func newVisitAtTwoSites(t *testing.T, all []care.Service, linked bool) *visitAtTwoSites {
	c := &visitAtTwoSites{clinic: clinicOf(t, all), linked: linked}
	c.other = c.Station("v02")
	c.county.Seed(care.OrganisationKind.Ref("v02"), "", &care.Organisation{Name: "白沙村卫生站", Type: "village", Site: "v02"})
	follow := protocol.Follow{Site: "v02", Scope: protocol.PersonScope("p1"), Until: c.Now().AddDate(0, 1, 0)}
	c.county.Seed(protocol.Ref{Kind: protocol.KindFollow, ID: "v02.p1"}, "", &follow)

	twin := read[care.Person](c.station, care.ResidentKind.Ref("p2"))
	twin.Document.Number = "E00000001"
	c.station.Seed(care.ResidentKind.Ref("p2"), "p2", &twin)
	c.note("p2", "湿疹", "头孢过敏")
	if linked {
		c.station.Do(doctor, "identity.same", form{"person": "p1", "other": "p2"})
	}
	c.Advance(time.Minute)
	c.visit = c.station.Do(doctor, "record.write", form{
		"person": "p1", "complaint": "头晕", "illness": "三天", "allergies": "青霉素过敏", "findings": "神清",
		"diagnosis": "高血压", "code": "I10", "plan": "服药", "vitals": form{"pulse": 88},
	}).About
	c.rx = c.prescribe(c.visit, "amlodipine")
	c.Settle()
	return c
}

func revisionOf(at *caretest.Site, ref protocol.Ref) (rev string) {
	at.Look(func(r protocol.Reader) error {
		rec, err := r.Get(ref)
		if err == nil {
			rev = rec.Head().Rev.String()
		}
		return err
	})
	return rev
}

func (c *visitAtTwoSites) correction() record.Correction {
	w := words("冠心病", "红霉素过敏")
	w.Code, w.Findings = "I25.1", "脉搏 68 次/分。神清"
	return record.Correction{Note: c.visit.ID, Words: w, Why: "写错了"}
}

func (c *visitAtTwoSites) withdraw(to care.ID) {
	in := wrong(c.visit)
	in.To = to
	c.station.Do(doctor, correction.Withdraw, in)
	c.station.Do(doctor, "record.review-allergy", form{"note": c.visit.ID, "words": "青霉素过敏", "decision": "remove"})
}

// sourceEvents are what can happen to the visit or its patient.
var sourceEvents = map[string]func(*visitAtTwoSites){
	"corrected": func(c *visitAtTwoSites) { c.station.Do(doctor, "record.correct", c.correction()) },
	"withdrawn": func(c *visitAtTwoSites) { c.withdraw("") },
	"refiled":   func(c *visitAtTwoSites) { c.withdraw("p2") },
	"protected": func(c *visitAtTwoSites) {
		c.station.Do(doctor, "record.protect", form{"note": c.visit.ID, "revision": revisionOf(c.station, c.visit)})
	},
	"separated": func(c *visitAtTwoSites) { c.station.Do(doctor, "identity.apart", form{"person": "p1", "other": "p2"}) },
	"moved":     func(c *visitAtTwoSites) { c.station.Do(doctor, "identity.move", form{"person": "p1", "home": "v02"}) },
}

// play has the event happen at one station and the derived record written at the other, both offline.
func (s derivedCase) play(t *testing.T, all []care.Service, event string, eventFirst bool) *visitAtTwoSites {
	c := newVisitAtTwoSites(t, all, event == "separated")
	if s.before != nil {
		s.before(c)
	}
	c.station.Cut()
	c.other.Cut()
	c.Advance(time.Minute)
	s.write(c)
	c.Advance(time.Minute)
	sourceEvents[event](c)
	arrivals := []*caretest.Site{c.other, c.station}
	if eventFirst {
		slices.Reverse(arrivals)
	}
	for _, site := range arrivals {
		c.Advance(time.Minute)
		site.Restore()
		c.Settle()
	}
	return c
}

// switchedOff is the roster without one derivation.
func switchedOff(name protocol.ActionName) []care.Service {
	all := slices.Clone(services())
	for i := range all {
		s := &all[i]
		s.Reactions = slices.DeleteFunc(slices.Clone(s.Reactions), func(r care.Reaction) bool { return r.Name == string(name) })
		s.Contributes = slices.DeleteFunc(slices.Clone(s.Contributes), func(c care.Contribution) bool {
			v, ok := c.(care.Derivation)
			return ok && v.Action.Name == name
		})
	}
	return all
}

func (c *clinic) changesAfter(at protocol.Cursor) []protocol.Item {
	items, err := c.county.Next(c.t.Context(), at, 1000, func(*protocol.Change) bool { return true })
	c.must(err)
	return items
}

// reconcileAgain runs a derivation on every source of both patients, and fails if that writes.
func (c *clinic) reconcileAgain(v care.Derivation) {
	var revisions []protocol.Head
	for person := range names {
		c.county.Look(func(r protocol.Reader) error {
			more, err := r.AllAbout(person)
			revisions = append(revisions, more...)
			return err
		})
	}
	revisions = slices.DeleteFunc(revisions, func(h protocol.Head) bool { return h.Ref.Kind != v.Source })
	if len(revisions) == 0 {
		c.t.Fatalf("the case has no %s", v.Source)
	}
	before := c.county.Last()
	for _, h := range revisions {
		c.county.Do(care.Machine("test"), v.Action.Name, form{"person": h.Subject, "source": h.Ref.ID})
	}
	for _, it := range c.changesAfter(before) {
		for _, w := range it.Change.Writes {
			c.t.Errorf("a second run wrote %s", w.Ref)
		}
	}
}

func TestDerivedRecordsFollowEachEventInBothOrders(t *testing.T) {
	declared := care.Contributions[care.Derivation](services())
	if len(declared) != len(derivedCases) {
		t.Errorf("%d derivations, but %d cases", len(declared), len(derivedCases))
	}
	for _, v := range declared {
		s := derivedCases[v.Action.Name]
		if len(s.want) == 0 {
			t.Errorf("%s needs an entry in derivedCases", v.Action.Name)
			continue
		}
		for event := range sourceEvents {
			t.Run(fmt.Sprint(v.Action.Name, "/", event), func(t *testing.T) { s.check(t, v, event) })
		}
	}
}

func (s derivedCase) check(t *testing.T, v care.Derivation, event string) {
	want, follows := s.want[event]
	if !follows {
		want = s.otherwise
	}
	if !follows && s.because == "" {
		t.Fatal("the case gives neither a result nor a reason why nothing follows")
	}
	needed := false
	for _, eventFirst := range []bool{true, false} {
		c := s.play(t, services(), event, eventFirst)
		if got := s.state(c, c.county); got != want {
			t.Errorf("event first: %v: got %q, want %q", eventFirst, got, want)
		}
		c.reconcileAgain(v)
		if follows && !needed {
			off := s.play(t, switchedOff(v.Action.Name), event, eventFirst)
			needed = s.state(off, off.county) != want
		}
	}
	if follows && !needed && event != s.byAction {
		t.Error("the case passes with the derivation switched off")
	}
}

func TestVisitNeedsNoReconcilingInTheCounty(t *testing.T) {
	c := newVisitAtTwoSites(t, services(), false)
	sourceEvents["corrected"](c)
	c.Settle()
	declared := care.Contributions[care.Derivation](services())
	for _, it := range c.changesAfter(0) {
		if slices.ContainsFunc(declared, func(v care.Derivation) bool { return v.Action.Name == it.Change.Action }) {
			t.Errorf("the county ran %s", it.Change.Action)
		}
	}
}

func TestRefiledAllergyWarnsAtOnceOffline(t *testing.T) {
	c := newVisitAtTwoSites(t, services(), false)
	c.station.Cut()
	c.withdraw("p2")
	shows(t, c.allergies(c.station, "p2"), "青霉素", "头孢")
	shows(t, c.allergies(c.station, "p1"), "!青霉素")
}

func TestAllergyWithoutItsSourceStays(t *testing.T) {
	c := newVisitAtTwoSites(t, services(), false)
	storeAllergyLists(c)
	summary := read[record.Allergies](c.station, summaryRef("p1"))
	summary.Said = append(summary.Said, record.Said{Words: "碘过敏", At: c.Now().AddDate(-16, 0, 0)})
	c.station.Seed(summaryRef("p1"), "p1", &summary)
	sourceEvents["corrected"](c)
	c.Settle()
	shows(t, c.allergies(c.station, "p1"), "碘过敏", "红霉素", "!青霉素")
}

// reviseElsewhere corrects the note as a program does that reconciles nothing.
func (c *visitAtTwoSites) reviseElsewhere(edit func(*chart.Note)) {
	c.Advance(time.Minute)
	n := read[chart.Note](c.other, c.visit)
	n.Changed = c.Now()
	edit(&n)
	c.other.Seed(c.visit, "p1", &n)
	c.Settle()
}

func TestAllergyThatCrossesARefileReachesTheRightPatient(t *testing.T) {
	c := newVisitAtTwoSites(t, services(), false)
	c.withdraw("p2")
	c.reviseElsewhere(func(n *chart.Note) { n.Allergies = "碘过敏" })
	shows(t, c.allergies(c.station, "p2"), "碘过敏")
}

func TestCountyRevisesVitalSignsAndLeavesTheAlarmToAClinician(t *testing.T) {
	c := newVisitAtTwoSites(t, services(), false)
	c.reviseElsewhere(func(n *chart.Note) { n.Findings = "脉搏 180 次/分" })
	c.reviseElsewhere(func(n *chart.Note) { n.Findings = "脉搏 80 次/分" })
	c.reviseElsewhere(func(n *chart.Note) { n.Findings = "脉搏正常" })
	shows(t, pulses(c, c.station), "p1:80")
	shows(t, taskWords(c.station, care.Doctor), "alarm:", "review-reading:")
}

func TestTaskOfALaterVisitStaysAtTheFormerHome(t *testing.T) {
	c := newVisitAtTwoSites(t, services(), false)
	sourceEvents["moved"](c)
	c.Settle()
	c.Advance(time.Hour)
	s := derivedCases["identity.reconcile-tasks"]
	s.write(c)
	c.Settle()
	shows(t, s.state(c, c.county), "open v01")
}

func TestSettledClaimFollowsADiagnosisMarkedInError(t *testing.T) {
	claim := derivedCases["payment.reconcile-claim"]
	for _, protected := range []bool{false, true} {
		c := newVisitAtTwoSites(t, services(), false)
		claim.write(c)
		c.Settle()
		c.station.Cut()
		c.station.Do(doctor, "record.mark-problem", form{"note": c.visit.ID, "diagnosis": "高血压", "status": "entered-in-error"})
		if protected {
			sourceEvents["protected"](c)
		}
		c.station.Restore()
		c.Settle()
		if got := claim.state(c, c.county); got != "wrong-diagnosis" {
			t.Errorf("protected: %t: the worklist has %q", protected, got)
		}
	}
}

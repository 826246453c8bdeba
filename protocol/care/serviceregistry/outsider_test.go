package serviceregistry_test

import (
	"cmp"
	"flag"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/go-json-experiment/json"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/serviceregistry"
)

var samplesDir = flag.String("samples", "", "a directory that the services' tests filled ("+caretest.SamplesEnv+"); empty: run them now")

var only = flag.String("only", "", "comma-separated actions and views for TestOutsidersReachNothing; empty: all")

// samplesRead saves running the services' tests twice.
var samplesRead []caretest.Sample

// readSamples gives the samples of people's requests.
func readSamples(t *testing.T) []caretest.Sample {
	t.Helper()
	return slices.DeleteFunc(slices.Clone(allSamples(t)), func(s caretest.Sample) bool { return s.Task != "" })
}

// allSamples gives the samples of the services' own tests.
func allSamples(t *testing.T) (all []caretest.Sample) {
	t.Helper()
	if samplesRead != nil {
		return samplesRead
	}
	dir, packages := *samplesDir, slices.Clone(taskTestPackages)
	for _, s := range serviceregistry.Services() {
		packages = append(packages, "../"+caretest.ServiceFolder(t, s.Name))
	}
	if dir == "" {
		dir = t.TempDir()
		args := slices.Concat([]string{"test", "-short", "-count=1"}, packages, slices.Sorted(maps.Values(tasksTestedElsewhere)))
		cmd := exec.CommandContext(t.Context(), "go", args...)
		cmd.Env = append(os.Environ(), caretest.SamplesEnv+"="+dir)
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("the services' tests: %v\n%s", err, out)
		}
	}
	var patterns []string
	for _, source := range packages {
		patterns = append(patterns, filepath.Join(caretest.SamplesDir(t, dir, source), "*_*"))
	}
	for _, reason := range slices.Sorted(maps.Keys(tasksTestedElsewhere)) {
		patterns = append(patterns, filepath.Join(caretest.SamplesDir(t, dir, tasksTestedElsewhere[reason]), "task_"+reason+"_*"))
	}
	for _, pattern := range patterns {
		files, err := filepath.Glob(pattern)
		if err != nil {
			t.Fatal(err)
		}
		for _, file := range files {
			all = append(all, caretest.ReadSample(t, file))
		}
	}
	if len(all) == 0 {
		t.Fatalf("no samples in %s", dir)
	}
	samplesRead = all
	return all
}

// borrowed is how many samples of other requests a view tries for each of its roles.
const borrowed = 6

// samples picks a row's own samples. A view also borrows the fullest ones of its service whose input has a field in
// common with its own, so that it is tried in each of its roles, and even if no test shows it.
func (r *row) samples(all []caretest.Sample) (out []caretest.Sample) {
	service, _, _ := strings.Cut(string(r.name), ".")
	var others []caretest.Sample
	for _, s := range all {
		switch {
		case s.Request.Name == r.name && slices.Contains(r.roles, s.Request.Actor.Role):
			out = append(out, s)
		case r.verb == "show" && strings.HasPrefix(string(s.Request.Name), service+"."):
			others = append(others, s)
		}
	}
	others = append(others, out...)
	if r.verb == "do" {
		return out
	}
	slices.SortStableFunc(others, func(a, b caretest.Sample) int { return cmp.Compare(variety(&b), variety(&a)) })
	for _, role := range r.roles {
		if role == care.System {
			continue
		}
		from := map[protocol.ActionName]bool{}
		for _, s := range others {
			if len(from) < borrowed && !from[s.Request.Name] {
				if name := s.Request.Name; r.adapt(&s, role) {
					from[name], out = true, append(out, s)
				}
			}
		}
	}
	return out
}

// varieties caches variety by a sample's first revision, since every view sorts its service's samples.
var varieties = map[*protocol.Head]int{}

// variety counts the kinds in a sample.
func variety(s *caretest.Sample) int {
	if len(s.Revisions) == 0 {
		return 0
	}
	if n, known := varieties[&s.Revisions[0]]; known {
		return n
	}
	kinds := map[protocol.Kind]bool{}
	for i := range s.Revisions {
		kinds[s.Revisions[i].Ref.Kind] = true
	}
	varieties[&s.Revisions[0]] = len(kinds)
	return len(kinds)
}

// adapt turns another request's sample into one of this view, and reports whether that makes sense.
func (r *row) adapt(s *caretest.Sample, role care.Role) bool {
	var theirs map[string]any
	_ = json.Unmarshal(s.Request.Input, &theirs) // no input gives no fields
	who, patient := s.Request.Actor, care.ID("")
	for i := range s.Revisions {
		if h := &s.Revisions[i]; h.Subject != "" && h.Class == protocol.ClassHealth {
			patient = h.Subject
		}
	}
	input, ids := map[string]any{}, r.idFields()
	for _, name := range ids {
		if v, ok := theirs[name].(string); ok {
			input[name] = v
		} else if name == "person" && patient != "" {
			input[name] = patient
		}
	}
	if who.Role != role {
		who = caretest.Staff("entitled", role)
		if role == care.Resident {
			who = caretest.Resident(patient)
		}
	}
	if !r.offeredAt(s.Site) && r.where == "county" || role != care.Resident && role != care.Doctor && care.WorksAt(role, protocol.County) && r.where == "both" {
		s.Site = protocol.County
	}
	raw, err := protocol.Encode(input)
	s.Request = care.Request{Actor: who, Name: r.name, Input: raw}
	return err == nil && r.offeredAt(s.Site) && (len(input) > 0 || len(ids) == 0 || len(theirs) == 0)
}

// idFields names the fields of the input that take an ID.
func (r *row) idFields() (names []string) {
	for _, f := range reflect.VisibleFields(r.input) {
		if name, _, _ := strings.Cut(f.Tag.Get("json"), ","); f.Type == reflect.TypeFor[care.ID]() {
			names = append(names, name)
		}
	}
	return names
}

// reach is how far the test got with an action or view. Higher is further.
type reach int

const (
	noSample reach = iota
	notRepeatable
	aboutNobody
	byRole
	tried
)

var reachWords = map[reach]string{
	noSample:      "not reached: no test of a service runs it successfully as a person",
	notRepeatable: "not reached: its samples fail for their own actor under the whole roster, or with markers",
	aboutNobody:   "tried, but for the entitled it showed no marker and changed no patient's record",
	byRole:        "closed to all outsiders by role, which TestTheFullMatrix tries",
	tried:         "reached: the entitled saw a marker or changed a record, and outsiders tried the same request",
}

// TestOutsidersReachNothing repeats the successful requests of every service's own tests under the whole roster, with
// a marker in every record about a patient. The entitled must succeed. The outsiders, and a treating doctor who has
// not opened the protected records, must see no marker and change no record, apart from care.Exceptions. Run it with
// -v for what it reaches.
func TestOutsidersReachNothing(t *testing.T) {
	if testing.Short() {
		t.Skip("runs the tests of every service")
	}
	t.Run("another station's desk, before and after sync", tryAnotherStation)
	all, b := readSamples(t), newBench(t)
	by, protected := map[reach][]string{}, 0
	for _, r := range declared() {
		if *only != "" && !slices.Contains(strings.Split(*only, ","), string(r.name)) {
			continue
		}
		best, opened := byRole, false
		admitsOutsiders := slices.ContainsFunc(outsiders, func(o outsider) bool { return slices.Contains(r.roles, o.role) })
		if admitsOutsiders {
			best = noSample
		}
		for _, s := range r.samples(all) {
			if admitsOutsiders {
				best = max(best, b.tryOutsiders(&r, &s))
			}
			b.tryAnotherDesk(&r, &s)
			b.tryTransferred(&r, &s)
			opened = b.tryUnopened(&r, &s) || opened
		}
		if opened {
			protected++
		}
		by[best] = append(by[best], string(r.name))
	}
	for level := tried; level >= noSample; level-- {
		t.Logf("%d of %d %s: %s", len(by[level]), len(declared()), reachWords[level], strings.Join(by[level], " "))
	}
	t.Logf("%d showed or changed a protected record after an opening, and were tried without one", protected)
	t.Logf("markers stood in %d kinds: %v", len(b.marked), slices.Sorted(maps.Keys(b.marked)))
	t.Logf("personal kinds that no sample holds about a patient: %v", b.unmarked())
	if open := len(declared()) - len(by[byRole]); len(by[noSample])+len(by[notRepeatable]) > open/5 {
		t.Errorf("over a fifth of the %d actions and views that an outsider's role may use were not reached", open)
	}
}

// outsider is somebody who has the role for a request, but no right to the patient.
type outsider struct {
	name  string
	role  care.Role
	lacks care.Waiver
	// enter changes the records as this outsider needs, and returns them signed in.
	enter func(w *scene, who protocol.Actor) protocol.Actor
}

var outsiders = []outsider{
	{"another resident", care.Resident, care.WaiveRelationship, (*scene).neighbour},
	{"a lapsed proxy", care.Resident, care.WaiveRelationship, (*scene).lapsedProxy},
	{"an unrelated county doctor", care.CountyDoctor, care.WaiveRelationship, (*scene).unrelated},
	{"a county doctor during an alarm", care.CountyDoctor, care.WaiveRelationship | care.WaiveDuringAlarm, (*scene).duringAlarm},
	{"the other village's doctor", care.Doctor, care.WaiveRelationship, (*scene).unrelated},
	{"their village doctor after a withdrawal", care.Doctor, care.WaiveConsent, (*scene).afterWithdrawal},
	{"their nurse after a withdrawal", care.Nurse, care.WaiveConsent, (*scene).afterWithdrawal},
	{"their county doctor after a withdrawal", care.CountyDoctor, care.WaiveConsent, (*scene).afterWithdrawal},
}

func (b *bench) tryOutsiders(r *row, s *caretest.Sample) reach {
	marked := b.scene(s)
	if r.verb == "show" {
		marked.mark()
	}
	entitled := marked.clone()
	control := b.run(r, entitled, entitled.treating(s.Request.Actor))
	if control.err != nil {
		return notRepeatable
	}
	uninvolved := marked.clone()
	uninvolved.closeTasks()
	for _, o := range outsiders {
		if !slices.Contains(r.roles, o.role) {
			continue
		}
		w := uninvolved.clone()
		who := o.enter(w, w.inRole(o.role))
		if !r.offeredAt(w.site) {
			continue
		}
		got := b.run(r, w, who)
		for _, kinds := range got.touched {
			if o.lacks == care.WaiveConsent && filesAwaitedReading(s, kinds) {
				continue
			}
			if !slices.ContainsFunc(kinds, func(k protocol.Kind) bool { return b.permitted(r, &o, k) }) {
				b.report("%s: %s reaches %v", r.name, o.name, kinds)
			}
		}
		// One patient's withdrawal must not close a work list.
		list := r.verb == "show" && o.role != care.Resident && len(s.Request.Input) <= len("{}")
		if no, refused := protocol.AsRefusal(got.err); list && refused && (no.Code == "no-consent" || no.Code == "no-tie") {
			b.report("%s: a list is refused to %s: %v", r.name, o.name, got.err)
		}
	}
	if len(control.touched) == 0 {
		return aboutNobody
	}
	return tried
}

// filesAwaitedReading reports a request that gives health consent, and so files the vital signs that waited for it.
func filesAwaitedReading(s *caretest.Sample, kinds []protocol.Kind) bool {
	if s.Request.Name != "identity.consent" || !slices.Equal(kinds, []protocol.Kind{"observation"}) {
		return false
	}
	purpose, _ := protocol.Value(s.Request.Input).Text("purpose")
	return purpose == string(care.ConsentHealth)
}

// permitted reports whether the rule or a declared exception lets an outsider reach a kind.
func (b *bench) permitted(r *row, o *outsider, kind protocol.Kind) bool {
	if o.lacks == care.WaiveConsent && !care.HealthRecord(b.kinds[kind]) {
		return true
	}
	if o.lacks&care.WaiveDuringAlarm != 0 && r.verb == "show" && kind == care.KindResident {
		return true // an alarm tells whose it is
	}
	return waives(r, o.role, kind, o.lacks)
}

func waives(r *row, role care.Role, kind protocol.Kind, w care.Waiver) bool {
	return slices.ContainsFunc(care.Exceptions(), func(x care.Exception) bool {
		return slices.Contains(x.For, r.name) && x.Waives&w != 0 && !x.Unseen && x.Covers(role, kind)
	})
}

// tryUnopened protects every record that can be protected, and repeats a doctor's request with and without an opening.
// It reports whether the request reached a protected record with the opening.
func (b *bench) tryUnopened(r *row, s *caretest.Sample) bool {
	if !slices.Contains(care.Signers, s.Request.Actor.Role) {
		return false
	}
	shut := b.scene(s)
	shut.protect(r.verb == "show")
	who := shut.treating(s.Request.Actor)
	open := shut.clone()
	open.openTo(who)
	if control := b.run(r, open, who); control.err != nil || len(control.protected) == 0 {
		return false
	}
	for when, w := range map[string]*scene{"": shut, " after a concurrent edit": shut.withUnlabelledHeads()} {
		for _, kind := range b.run(r, w, who).protected {
			if r.verb == "show" || !waives(r, who.Role, kind, care.WaiveOpening) {
				b.report("%s: a %s who has not opened it reaches a protected %s%s", r.name, who.Role, kind, when)
			}
		}
	}
	return true
}

func (r *row) offeredAt(site protocol.Site) bool {
	return r.where == "both" || (r.where == "county") == (site == protocol.County)
}

// report fails the test once for each distinct finding.
func (b *bench) report(format string, args ...any) {
	if text := fmt.Sprintf(format, args...); !b.reported[text] {
		b.reported[text] = true
		b.t.Error(text)
	}
}

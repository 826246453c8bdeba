package correction_test

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/service/oversight/dashboard"
	"xiangyi/protocol/care/service/records/correction"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/care/service/visits/alarm"
	"xiangyi/protocol/care/serviceregistry"
)

func allergyOf(n int) string { return fmt.Sprintf("食物%d过敏", n) }

func (c *clinic) nthNote(n int) protocol.Ref {
	text := words(fmt.Sprint("高血压", n), allergyOf(n))
	text.Past = fmt.Sprint("手术", n)
	return c.station.Do(doctor, "record.write", record.Written{Person: "p1", Words: text}).About
}

// writers make the n-th record of a history through the services' actions. Other kinds are made up from their type.
var writers = map[protocol.Kind]func(c *clinic, n int) protocol.Ref{
	chart.KindVisitNote: (*clinic).nthNote,
	chart.KindPrescription: func(c *clinic, n int) protocol.Ref { // goes with its note
		note := c.nthNote(n)
		c.prescribe(note, []string{"amlodipine", "loratadine"}[n%2])
		return note
	},
	diagnosticreport.KindReport: func(c *clinic, n int) protocol.Ref {
		flag := []diagnosticreport.Flag{diagnosticreport.High, diagnosticreport.VeryHigh}[n%2]
		in := c.glucose("p1", fmt.Sprint(n), 1, fmt.Sprint(10+n), flag)
		return c.county.Do(care.Machine("hospital"), report.Receive, in).About
	},
	chart.KindMedicationStatement: func(c *clinic, n int) protocol.Ref {
		return c.station.Do(doctor, "taking.note", form{"person": "p1", "name": "氯雷他定", "dose": 5, "often": "qd", "days": 20 + n}).About
	},
	care.KindPregnancy: func(c *clinic, n int) protocol.Ref {
		status := []chart.PregnancyStatus{chart.PregnancyNo, chart.PregnancyBreastfeeding}[n%2]
		return c.station.Do(doctor, "identity.pregnancy", form{"person": "p1", "status": status, "until": "2030-03-01"}).About
	},
	observation.KindObservation: func(c *clinic, n int) protocol.Ref {
		entry := vitalsigns.Entry{Person: "p1", Technique: "counted", Pulse: protocol.Decimal(fmt.Sprint(60 + n))}
		return c.station.Do(doctor, "exam.enter", entry).About
	},
}

// madeUp seeds a record whose texts, times, patient and author are filled in.
func (c *clinic) madeUp(kind protocol.Kind, n int) protocol.Ref {
	kinds := care.AllKinds(services())
	typ := reflect.TypeOf(kinds[slices.IndexFunc(kinds, func(k care.Kind) bool { return k.Kind == kind })].Record)
	ref, value := protocol.Ref{Kind: kind, ID: care.ID(fmt.Sprint("made-up-", n))}, reflect.New(typ)
	for _, f := range reflect.VisibleFields(typ) {
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		field, _ := care.FieldOf(kind, name)
		text := map[string]string{"person": "p1", "by": string(doctor.ID), "id": string(ref.ID), "site": "v01"}[name]
		switch to := value.Elem().FieldByIndex(f.Index); {
		case name == "at":
			to.Set(reflect.ValueOf(c.Now()))
		case to.Kind() != reflect.String || !to.CanSet():
		case text != "":
			to.SetString(text)
		case field.Shown == "text" && f.Type == reflect.TypeFor[string]():
			to.SetString(fmt.Sprint("文字", n))
		}
	}
	c.station.Seed(ref, "p1", value.Interface())
	return ref
}

// step is one record of a history.
type step struct {
	kind  protocol.Kind
	wrong bool
	cut   bool // the uplink is down after it
	late  bool // it is withdrawn only at the end
	who   care.Actor
}

// play runs a history, with or without its wrong records, and returns the right and the wrong ones.
func (c *clinic) play(steps []step, withWrong bool) (right, withdrawn []protocol.Ref) {
	var later []func()
	totals := dashboard.Aggregator{Store: c.county.Model, Sources: serviceregistry.DashboardSources()}
	// An alarm rang and was answered, even if its record is withdrawn later.
	delete(totals.Sources, care.KindTask)
	delete(totals.Sources, alarm.KindOutcome)
	for n, s := range steps {
		c.Advance(time.Minute)
		if withWrong || !s.wrong {
			write := writers[s.kind]
			if write == nil {
				write = func(c *clinic, n int) protocol.Ref { return c.madeUp(s.kind, n) }
			}
			ref := write(c, n)
			if !s.wrong {
				right = append(right, ref)
			} else if withdrawn = append(withdrawn, ref); s.late {
				later = append(later, func() { c.withdraw(ref, s.who, n) })
			} else {
				c.withdraw(ref, s.who, n)
			}
		}
		if c.station.Restore(); s.cut {
			c.station.Cut()
		}
		c.Settle()
		c.must(totals.CatchUp(c.t.Context()))
	}
	for _, withdraw := range later {
		withdraw()
	}
	c.station.Restore()
	c.Settle()
	c.answerTasks()
	c.must(totals.CatchUp(c.t.Context()))
	return right, withdrawn
}

// withdraw has a supervisor prefer the county and a doctor the station, if the record has reached it. Where both sites
// have it, it is sometimes withdrawn at both.
func (c *clinic) withdraw(ref protocol.Ref, who care.Actor, n int) {
	sites := []*caretest.Site{c.station, c.county}
	if who == supervisor {
		slices.Reverse(sites)
	}
	done := false
	for _, at := range sites {
		if len(read[form](at, ref)) > 0 && (!done || n%3 == 0) {
			at.Do(who, correction.Withdraw, wrong(ref))
			done = true
		}
	}
	if !done {
		c.t.Fatalf("no site has %s", ref)
	}
}

// answerTasks settles the two stated exceptions: the questions about the history, and the report that is nobody's.
func (c *clinic) answerTasks() {
	for _, f := range append(openTasks(c.county, care.Doctor), openTasks(c.county, care.CountyDoctor)...) {
		switch about := f.Value.About; about.Kind {
		case record.KindAllergyReview:
			review := read[record.AllergyReview](c.county, about)
			for _, item := range slices.Concat(review.Items, review.Past) {
				c.station.Do(doctor, "record.review-allergy", record.AllergyDecision{Note: about.ID, Words: item.Words, Decision: "remove"})
			}
		case diagnosticreport.KindHeld:
			if read[diagnosticreport.Held](c.county, about).State == diagnosticreport.Waiting {
				c.county.Do(countyDoctor, "report.return", form{"held": about.ID, "reason": "已通知医院"})
			}
		}
	}
	c.Settle()
}

// inputOf fills a view's ID fields with the patient and with a record. ok is false if it takes none but the patient's.
func inputOf(v *care.View, id care.ID) (in form, ok bool) {
	in = form{}
	for _, f := range reflect.VisibleFields(v.Input()) {
		switch name, _, _ := strings.Cut(f.Tag.Get("json"), ","); {
		case f.Type != reflect.TypeFor[care.ID]():
		case name == "person":
			in[name] = "p1"
		case id != "" && !ok:
			in[name], ok = id, true
		}
	}
	return in, ok
}

// difference shows the lines that only one of two pages has.
func difference(got, want string) string {
	count := map[string]int{}
	for line := range strings.Lines(got) {
		count[line]++
	}
	for line := range strings.Lines(want) {
		count[line]--
	}
	var out []string
	for line, n := range count {
		if n != 0 {
			out = append(out, fmt.Sprintf("%+d %q", n, strings.TrimSpace(line)))
		}
	}
	slices.Sort(out)
	return strings.Join(out, " ")
}

// history has one wrong record of each given kind, among right ones.
func history(seed uint64, kinds []protocol.Kind) (steps []step) {
	random := rand.New(rand.NewPCG(seed, 36))
	common := []protocol.Kind{chart.KindVisitNote, diagnosticreport.KindReport, chart.KindMedicationStatement, care.KindPregnancy, observation.KindObservation}
	for _, kind := range kinds {
		steps = append(steps, step{kind: kind, wrong: true})
		if writers[kind] == nil || kind == chart.KindPrescription {
			kind = common[random.IntN(len(common))]
		}
		steps = append(steps, step{kind: kind})
	}
	random.Shuffle(len(steps), func(i, j int) { steps[i], steps[j] = steps[j], steps[i] })
	for i := range steps {
		s := &steps[i]
		s.cut, s.late, s.who = random.IntN(2) == 0, random.IntN(2) == 0, []care.Actor{doctor, supervisor}[random.IntN(2)]
		// A later entry of the same medicine or status replaces a wrong one for good, and is no mistake itself.
		s.late = s.late && s.kind != chart.KindMedicationStatement && s.kind != care.KindPregnancy
		if s.kind == chart.KindMedicationStatement || s.kind == care.KindPregnancy {
			s.who = doctor
		}
	}
	return steps
}

// Two counties live through the same history on two sites with partitions, one of them with wrong records that are
// then withdrawn. Every clinical view of the roster, and the statistics, must show the same in both, to every role, apart from the marked
// entries. Each round of seeds has one wrong record of every kind that can be withdrawn.
func TestWithdrawnRecordsLeaveEveryPageAsIfNeverWritten(t *testing.T) {
	var kinds []protocol.Kind
	for _, k := range care.Retractables(services()) {
		if k.Mode != care.RetractSelfMarked || writers[k.Kind] != nil { // the others' own tests void them
			kinds = append(kinds, k.Kind)
		}
	}
	rounds := 4
	if testing.Short() {
		rounds = 1
	}
	seed := uint64(0)
	for round := range rounds {
		rand.New(rand.NewPCG(uint64(round), 1)).Shuffle(len(kinds), func(i, j int) { kinds[i], kinds[j] = kinds[j], kinds[i] })
		for some := range slices.Chunk(kinds, 5) { // the chart's timeline has 15 rows
			seed++
			t.Run(fmt.Sprint(seed), func(t *testing.T) { compareHistories(t, history(seed, some)) })
		}
	}
}

var stamp = regexp.MustCompile(`\d\d:\d\d:\d\d`)

// twins are the two counties after one history.
type twins struct {
	with, without           *clinic
	right, twins, withdrawn []protocol.Ref
	shown                   int
}

func compareHistories(t *testing.T, steps []step) {
	w := &twins{with: newClinic(t), without: newClinic(t)}
	w.right, w.withdrawn = w.with.play(steps, true)
	w.twins, _ = w.without.play(steps, false)
	// The home page's count of today's readings includes those that their list shows as voided.
	voidedReading := slices.ContainsFunc(w.withdrawn, func(ref protocol.Ref) bool { return ref.Kind == observation.KindObservation })
	for _, s := range services() {
		for _, v := range s.Views {
			statistics := s.Name == "dashboard" || s.Name == "today" && !voidedReading
			if v.Purpose != care.ForCare && !statistics || s.Name == "correction" {
				continue
			}
			for _, who := range []care.Actor{doctor, countyDoctor, pharmacist, supervisor, caretest.Resident("p1")} {
				if slices.Contains(v.Roles, who.Role) {
					w.compare(&v, who, w.with.station, w.without.station)
					w.compare(&v, who, w.with.county, w.without.county)
				}
			}
		}
	}
	for _, s := range steps {
		t.Log(s.kind, "wrong:", s.wrong, "cut:", s.cut, "late:", s.late, s.who.Role)
	}
	if t.Logf("%d pages compared", w.shown); w.shown < 50 {
		t.Error("too few pages opened")
	}
}

// marked recognises the marked entry of a withdrawn record, and the timeline's filter for those. A reading has its own.
func (w *twins) marked(text string) bool {
	own := func(ref protocol.Ref) bool {
		return ref.Kind == observation.KindObservation && strings.Contains(text, string(ref.ID))
	}
	filter := strings.Contains(text, string(care.KindRetraction)) && strings.Contains(text, "已作废")
	return filter || strings.Contains(text, "/correction/record/") || slices.ContainsFunc(w.withdrawn, own)
}

func (w *twins) compare(v *care.View, who care.Actor, at, twin *caretest.Site) {
	page := func(at *caretest.Site, id care.ID) string {
		in, _ := inputOf(v, id)
		text := w.with.page(at, who, v.Name, in, func(entry string) bool {
			// Both counties mint the same IDs, so a right record of the twin can have that of a withdrawn one.
			return at != twin && w.marked(entry)
		})
		if strings.HasPrefix(string(v.Name), "dashboard.") { // it says when it last counted something
			text = stamp.ReplaceAllString(text, "")
		}
		return minted.ReplaceAllString(text, "ID")
	}
	same := func(id care.ID, got, want string) {
		if !strings.HasPrefix(want, "refused") {
			w.shown++
		}
		if got != want {
			w.with.t.Errorf("%s %s as %s (county: %t): %s", v.Name, id, who.Role, at == w.with.county, difference(got, want))
		}
	}
	same("", page(at, ""), page(twin, ""))
	if _, byID := inputOf(v, "any"); !byID {
		return
	}
	for i, ref := range w.right {
		same(ref.ID, page(at, ref.ID), page(twin, w.twins[i].ID))
	}
	for _, ref := range w.withdrawn { // by its ID it is refused, or unknown
		got := page(at, ref.ID)
		if !strings.HasPrefix(got, "refused") && ref.Kind != observation.KindObservation && v.Name != "record.allergy-review" {
			same(ref.ID, got, page(twin, ref.ID))
		}
	}
}

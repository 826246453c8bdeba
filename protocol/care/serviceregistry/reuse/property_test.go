package reuse

import (
	"cmp"
	"context"
	"fmt"
	"iter"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/operations/delivery"
	"xiangyi/protocol/care/service/records/followup"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/stamp"
	"xiangyi/replication/store"
)

const patients = 2

// After each event, an engine that has seen all earlier states shows what one shows that can reuse nothing. It also
// audits the same, and its live pages repaint for the same Changes. VerifyDerived makes the comparison within actions.
func TestReusedEqualsFresh(t *testing.T) {
	seeds := uint64(6)
	if testing.Short() {
		seeds = 1
	}
	for seed := range seeds {
		for _, name := range []string{"model", "synced store", "written store"} {
			t.Run(fmt.Sprint(name, " ", seed), func(t *testing.T) { newTrial(t, name, seed).run() })
		}
	}
}

// trial plays events at a desk and in the county, and watches a store.
type trial struct {
	*desk
	screens *screen.Set
	random  *rand.Rand
	county  protocol.Store
	sync    func()
	watched protocol.Store
	notes   map[care.ID]care.ID // each patient's latest
	open    []func() error      // the steps that are left of the visit under way
}

func newTrial(t *testing.T, name string, seed uint64) *trial {
	c := newClinic(t, patients)
	r := &trial{random: rand.New(rand.NewPCG(seed, uint64(len(name)))), county: c.County().Model, sync: c.Settle}
	r.desk, r.watched = c.deskOn(c.station.Model), c.station.Model
	switch name {
	case "synced store":
		replica := c.newReplica()
		r.watched, r.sync = replica, func() { c.Settle(); replica.catchUp() }
	case "written store":
		db := c.copyToDisk(t.TempDir())
		r.desk, r.watched, r.county = c.deskOn(db), db, db
		r.sync = r.react
	}
	look, err := web.LoadLook(serviceregistry.Screens(c.services), nil, nil)
	c.must(err)
	r.screens = look.Screens
	r.engine.VerifyDerived(func(err error) { t.Error(err) })
	return r
}

func (r *trial) run() {
	r.prepare()
	reusing, fresh := r.watch(true), r.watch(false)
	reusingCounty, freshCounty := r.watchAt(care.InCounty, r.county, true), r.watchAt(care.InCounty, r.county, false)
	preparedCounty := r.watchAt(care.InCounty, r.county, true)
	events := r.events()
	var order []int
	for range 2 {
		order = append(order, r.random.Perm(len(events))...)
	}
	var live, wanted []*care.Reads
	opened := map[protocol.ActionName]bool{}
	for _, n := range order {
		before := r.store.Last()
		events[n].run(patient(r.random.IntN(patients)))
		r.Advance(time.Minute)
		r.sync()
		r.checkRepaints(before, live, wanted)
		compare := func(q care.Request, got, want shown) {
			if !reflect.DeepEqual(got.page, want.page) {
				r.t.Fatalf("after %s, %s as %s:\n%+v\nwant\n%+v", events[n].name, q.Name, q.Actor.Role, got.page, want.page)
			}
			opened[q.Name] = opened[q.Name] || want.page.body != nil
		}
		live, wanted = nil, nil
		for _, q := range r.pages() {
			got, want := reusing.show(q), fresh.show(q)
			compare(q, got, want)
			live, wanted = append(live, got.reads), append(wanted, want.reads)
			if q.Name == "visit.review" && got.page.body != nil {
				r.checkLiveRegion(got, reusing.showIn(care.WithReads(r.t.Context(), got.reads.Repaint()), q))
			}
		}
		q := r.uploadTotals() // a live page would reuse none of its values
		want := freshCounty.showIn(r.t.Context(), q)
		compare(q, reusingCounty.showIn(r.t.Context(), q), want)
		if r.random.IntN(2) == 0 { // otherwise its values are of an earlier state
			r.must(delivery.PrepareTotals(r.t.Context(), preparedCounty.engine, r.Now()))
		}
		compare(q, preparedCounty.showIn(r.t.Context(), q), want)
	}
	for name, ever := range opened {
		if !ever {
			r.t.Errorf("%s never opened", name)
		}
	}
	if got, all := reusing.read[chart.KindMedicationStatement], fresh.read[chart.KindMedicationStatement]; got*2 > all {
		r.t.Errorf("%d medication entries were read with reuse, and %d without", got, all)
	}
	if got, all := reusingCounty.read[care.KindDelivery], freshCounty.read[care.KindDelivery]; got >= all {
		r.t.Errorf("%d receipts were read with reuse, and %d without", got, all)
	}
}

// prepare gives each derived value something to be made of.
func (r *trial) prepare() {
	r.stock(200)
	r.notes = map[care.ID]care.ID{}
	for n := range patients {
		note, err := r.refill(patient(n), products[n:n+3])
		r.must(err)
		r.notes[patient(n)] = note
		r.enrol(patient(n))
	}
	r.do("visit.save-set", "name=常用&note="+string(r.notes[patient(0)]))
	r.put(r.county, protocol.Draft{Ref: delivery.JoinedKind.Ref("county")}, &delivery.Joined{
		Titles:    map[care.ID]string{care.Platform: "区域平台"},
		Documents: map[care.ID][]string{care.Platform: {record.Documents.Name, prescription.Documents.Name}},
	})
	r.sync()
	for n := range patients {
		r.deliver(patient(n))
	}
}

func (r *trial) checkRepaints(after protocol.Cursor, live, wanted []*care.Reads) {
	if after == r.store.Last() {
		return
	}
	items, err := r.store.Next(r.t.Context(), after, 1000, protocol.AllValues)
	r.must(err)
	for _, item := range items {
		for i := range live {
			if wanted[i].Touched(&item.Change, nil) && !live[i].Touched(&item.Change, nil) {
				r.t.Errorf("%s does not repaint %s", item.Change.Action, r.pages()[i].Name)
			}
		}
	}
}

// checkLiveRegion compares a visit's page with its repaint, which skips what lies outside the region.
func (r *trial) checkLiveRegion(page, repaint shown) {
	region := func(s shown) string {
		var html strings.Builder
		r.must(r.screens.RenderPart(&html, "visit/review-live", screen.Page{Chrome: screen.Chrome{Channel: "desk"}, Body: s.page.body}))
		return html.String()
	}
	if got, want := region(repaint), region(page); got != want {
		r.t.Fatalf("the repaint shows\n%s\nand the page\n%s", got, want)
	}
	if !reflect.DeepEqual(repaint.page.banner, page.page.banner) {
		r.t.Fatalf("the repaint's banner is\n%+v\nand the page's\n%+v", repaint.page.banner, page.page.banner)
	}
}

func (r *trial) pages() (out []care.Request) {
	cashier := caretest.Staff("cashier1", care.Cashier)
	for n := range patients {
		input := fmt.Appendf(nil, `{"person":%q}`, patient(n))
		out = append(out,
			care.Request{Actor: doctor, Name: "identity.person", Input: input},
			care.Request{Actor: doctor, Name: "visit.renew", Input: input},
			care.Request{Actor: doctor, Name: "visit.review", Input: fmt.Appendf(nil, `{"note":%q}`, r.notes[patient(n)])},
			care.Request{Actor: cashier, Name: "identity.person", Input: input},
			care.Request{Actor: caretest.Resident(patient(n)), Name: "taking.mine"},
		)
	}
	for _, who := range []care.Actor{doctor, cashier, pharmacist, caretest.Staff("nurse1", care.Nurse)} {
		out = append(out, care.Request{Actor: who, Name: "today.waiting"})
	}
	return out
}

// uploadTotals is 上传核对 for the last two refills.
func (r *trial) uploadTotals() care.Request {
	from := r.Now().In(care.Zone).AddDate(0, 0, -25).Format(time.DateOnly)
	return care.Request{
		Actor: caretest.Staff("operator1", care.Operator),
		Name:  "delivery.totals",
		Input: fmt.Appendf(nil, `{"from":%q}`, from),
	}
}

type event struct {
	name string
	run  func(person care.ID)
}

func (r *trial) events() []event {
	refill := func(person care.ID) {
		r.Advance(20 * day)
		first := r.random.IntN(3)
		note, err := r.refill(person, products[first:first+2])
		r.mayRefuse(err)
		r.notes[person] = cmp.Or(note, r.notes[person])
	}
	link := func(on bool) func(care.ID) {
		same := &care.Same{Person: patient(0), Other: patient(1), On: on}
		return func(care.ID) {
			r.put(r.county, protocol.Draft{Ref: care.SameKind.Ref(same.Other), Subject: same.Person}, same)
		}
	}
	consent := func(person care.ID, given bool) {
		draft := protocol.Draft{Ref: care.ConsentRef(person, care.ConsentHealth), Subject: person}
		r.put(r.store, draft, &care.Consent{Person: person, Purpose: care.ConsentHealth, Given: given})
	}
	withdrawn := false
	return []event{
		{"a refill", refill},
		{"another refill", refill},
		{"a step of a visit", r.stepVisit},
		{"a second step", r.stepVisit},
		{"a third step", r.stepVisit},
		{"a delivery", r.deliver},
		{"a check-in", func(person care.ID) {
			_, err := r.submit("visit.check-in", "person="+string(person))
			r.mayRefuse(err)
		}},
		{"a withdrawn enrolment", func(person care.ID) { r.withdraw(followup.KindEnrolment, person) }},
		{"a medicine that ends at midnight", r.endMedicine},
		{"a link", link(true)},
		{"a separation", link(false)},
		{"a stop in the county", r.stopMedicine},
		{"a withdrawn note", func(person care.ID) { r.withdraw(chart.KindVisitNote, person) }},
		{"a withdrawn supply", func(person care.ID) { r.withdraw(chart.KindMedicationStatement, person) }},
		{"a withdrawn prescription", func(person care.ID) { r.withdraw(chart.KindPrescription, person) }},
		{"a protected note", func(person care.ID) { r.reviseNote(r.county, person, "allergies", "磺胺", protocol.ClassSensitive) }},
		{"concurrent corrections", func(person care.ID) {
			r.reviseNote(r.county, person, "allergies", "头孢", 0)
			r.reviseNote(r.store, person, "allergies", "阿司匹林", 0)
		}},
		{"an opening", func(person care.ID) {
			_, err := r.submit("privacy.open-special", "why=复诊，要调整用药&person="+string(person))
			r.mayRefuse(err)
		}},
		{"a change of consent", func(care.ID) { consent(patient(1), withdrawn); withdrawn = !withdrawn }},
		{"a corrected ingredient", func(care.ID) {
			p := products[r.random.IntN(len(products))]
			m := p.medicine()
			m.Ingredients = append(m.Ingredients, "hydrochlorothiazide")
			r.put(r.county, protocol.Draft{Ref: chart.MedicineKind.Ref(care.ID(p.id))}, m)
		}},
		{"midnight", func(care.ID) {
			y, m, d := r.Now().In(care.Zone).Date()
			r.At(time.Date(y, m, d+1, 0, 0, 0, 0, care.Zone))
		}},
	}
}

// stepVisit leaves a visit in each of its states for a while.
func (r *trial) stepVisit(person care.ID) {
	if len(r.open) > 0 {
		r.mayRefuse(r.open[0]())
		r.open = r.open[1:]
		return
	}
	note, err := r.submit("record.write", noteForm(person, products[3:]))
	if err != nil {
		r.mayRefuse(err)
		return
	}
	r.notes[person], r.open = note, r.stepsAfterSaving(person, note)
}

// enrol makes a follow-up visit due today.
func (r *trial) enrol(person care.ID) {
	r.do("followup.enrol", "condition="+followup.Hypertension+"&person="+string(person))
}

// endMedicine withdraws one of the order set's from tomorrow on.
func (r *trial) endMedicine(care.ID) {
	m := products[0].medicine()
	m.Withdrawn = &chart.MedicineWithdrawn{From: r.Now().In(care.Zone).Add(day).Format(time.DateOnly)}
	r.put(r.county, protocol.Draft{Ref: chart.MedicineKind.Ref(care.ID(products[0].id))}, m)
}

// deliver has the platform acknowledge a patient's latest note as it is now.
func (r *trial) deliver(person care.ID) {
	var c delivery.Comparison
	r.must(r.county.View(r.t.Context(), func(rd protocol.Reader) error {
		now, err := record.Documents.Current(rd, r.notes[person], "")
		if err != nil {
			return err
		}
		c, err = delivery.Compare(rd, &record.Documents, now, string(care.Platform), delivery.Attempt{})
		return err
	}))
	r.put(r.county, protocol.Draft{Ref: care.DeliveryRef(string(care.Platform), c.Head.Rev), Subject: person}, &care.Delivery{
		To:     string(care.Platform),
		Source: c.Head.Rev.String(),
		About:  c.Head.Ref,
		State:  care.DeliveryAcknowledged,
		Digest: c.Digest,
		At:     r.Now(),
	})
}

func (r *trial) mayRefuse(err error) {
	if !care.IsRefusal(err) {
		r.must(err)
	}
}

func (r *trial) write(s protocol.Store, act func(protocol.Tx) error) {
	order := protocol.Order{Actor: care.Machine("setup"), Action: "test.seed", Purpose: care.ForOperations, Lane: protocol.Clinical}
	_, err := s.Do(r.t.Context(), order, act)
	r.must(err)
}

func (r *trial) put(s protocol.Store, draft protocol.Draft, record any) {
	r.write(s, func(tx protocol.Tx) error {
		_, err := care.Write(tx, care.As[any](draft.Ref.Kind), draft, &record)
		return err
	})
}

// pick gives any of a person's records of a kind, so that old ones change too.
func (r *trial) pick(s protocol.Store, kind protocol.Kind, person care.ID) care.Found[map[string]any] {
	var all []care.Found[map[string]any]
	r.must(s.View(r.t.Context(), func(rd protocol.Reader) (err error) {
		all, err = care.All(rd, care.As[map[string]any](kind), protocol.Query{Kind: kind, Index: "person", Match: []string{string(person)}})
		return err
	}))
	return all[r.random.IntN(len(all))]
}

func (r *trial) withdraw(kind protocol.Kind, person care.ID) {
	ref := r.pick(r.county, kind, person).Ref
	retraction := &care.Retraction{Person: person, About: ref, By: doctor.ID, Site: protocol.County, At: r.Now()}
	r.put(r.county, protocol.Draft{Ref: care.RetractionRef(ref), Subject: person}, retraction)
}

func (r *trial) reviseNote(s protocol.Store, person care.ID, field, text string, class protocol.Class) {
	note := r.pick(s, chart.KindVisitNote, person)
	note.Value[field] = text
	r.put(s, protocol.Draft{Ref: note.Ref, Class: cmp.Or(class, note.Head().Class)}, note.Value)
}

func (r *trial) stopMedicine(person care.ID) {
	r.write(r.county, func(tx protocol.Tx) error {
		s, err := chart.SummaryOf(tx, person, summary.Medicine)
		if err != nil {
			return err
		}
		if len(s.Medicines) == 0 {
			return nil
		}
		stop := s.Medicines[r.random.IntN(len(s.Medicines))].Decide(summary.Stopped, "不良反应")
		_, err = chart.RecordStatement(care.NewDeed(tx, caretest.Staff("cd01", care.CountyDoctor)), stop)
		return err
	})
}

// watcher is a store for views only, with or without stamps. It keeps its audit entries instead of storing them.
type watcher struct {
	protocol.Store
	engine  *care.Engine
	stamped bool
	audit   []protocol.Order
	sales   int                   // read by name
	read    map[protocol.Kind]int // in scans
}

func (r *trial) watch(stamped bool) *watcher { return r.watchAt(care.AtStation, r.watched, stamped) }

func (r *trial) watchAt(place care.Place, s protocol.Store, stamped bool) *watcher {
	w := &watcher{Store: s, stamped: stamped, read: map[protocol.Kind]int{}}
	var err error
	w.engine, err = care.NewEngine(w, place, nil, r.services)
	r.must(err)
	return w
}

func (w *watcher) View(ctx context.Context, look func(protocol.Reader) error) error {
	return w.Store.View(ctx, func(r protocol.Reader) error {
		if !w.stamped {
			return look(countingReader{r, w})
		}
		return look(struct {
			countingReader
			stamp.Source
		}{countingReader{r, w}, r.(stamp.Source)})
	})
}

func (w *watcher) Note(_ context.Context, o protocol.Order, _ protocol.Outcome, _ protocol.Code) (protocol.Change, error) {
	w.audit = append(w.audit, o)
	return protocol.Change{}, nil
}

type countingReader struct {
	protocol.Reader
	watcher *watcher
}

func (c countingReader) Get(ref protocol.Ref) (protocol.Record, error) {
	if ref.Kind == billing.KindSale {
		c.watcher.sales++
	}
	return c.Reader.Get(ref)
}

func (c countingReader) Scan(q protocol.Query) iter.Seq2[protocol.Record, error] {
	return func(yield func(protocol.Record, error) bool) {
		for rec, err := range c.Reader.Scan(q) {
			c.watcher.read[q.Kind]++
			if !yield(rec, err) {
				return
			}
		}
	}
}

type shown struct {
	page struct {
		body, banner any
		err          string
		audit        []protocol.Order
	}
	reads *care.Reads
}

// show opens a live page.
func (w *watcher) show(q care.Request) shown {
	reads := &care.Reads{}
	s := w.showIn(care.WithReads(context.Background(), reads), q)
	s.reads = reads
	return s
}

func (w *watcher) showIn(ctx context.Context, q care.Request) (s shown) {
	w.audit = nil
	err := w.engine.ShowWhile(ctx, q, func(body any, banner care.Banner) {
		s.page.body, s.page.banner = body, banner
	})
	s.page.err, s.page.audit = fmt.Sprint(err), w.audit
	return s
}

// replica is a real store that receives the Changes of the station's model, as a store receives them from the county.
type replica struct {
	protocol.Store // nil: it has only View
	clinic         *clinic
	core           *store.Core
	held           map[protocol.Position]bool
}

func (c *clinic) newReplica() *replica {
	core, err := store.OpenCore(c.storeOptions(""))
	c.must(err)
	c.t.Cleanup(func() { c.must(core.Close()) })
	return &replica{clinic: c, core: core, held: map[protocol.Position]bool{}}
}

func (r *replica) catchUp() {
	var arrived []protocol.Change
	for position, change := range r.clinic.station.Changes() {
		if !r.held[position] {
			arrived, r.held[position] = append(arrived, change), true
		}
	}
	slices.SortFunc(arrived, func(a, b protocol.Change) int { return cmp.Compare(a.HLC, b.HLC) })
	for i := range arrived {
		r.clinic.must(r.core.Update(func(b *store.Batch) error { return b.Accept(&arrived[i], 0, true) }))
	}
}

func (r *replica) View(_ context.Context, look func(protocol.Reader) error) error {
	return r.core.View(r.clinic.Now(), protocol.ClockState{}, func(s *store.Snapshot) error { return look(s) })
}

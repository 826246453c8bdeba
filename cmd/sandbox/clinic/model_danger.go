package clinic

import (
	"slices"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
)

// dangerModel is what can harm a patient, as told by what people did. It reads no task and no rule of the product.
type dangerModel struct {
	facts     []*fact
	handOuts  []*handOut
	allergies []*allergy
	stops     []*batchStop
	readings  []*criticalReading
	called    map[*patient]bool // by their doctor, who has saved no note since
}

// fact is something that was done at one site, and the sites that have heard of it. A nil fact never happened.
type fact struct{ sites []*site }

func (f *fact) knownAt(s *site) bool { return f != nil && slices.Contains(f.sites, s) }

func (m *dangerModel) newFact(at *site) *fact {
	f := &fact{sites: []*site{at}}
	m.facts = append(m.facts, f)
	return f
}

// spreadFacts tells every connected site what any of them knows.
func (r *run) spreadFacts() {
	for _, f := range r.facts {
		if !slices.ContainsFunc(f.sites, func(s *site) bool { return !s.cut }) {
			continue
		}
		for _, s := range r.sites {
			if !s.cut && !f.knownAt(s) {
				f.sites = append(f.sites, s)
			}
		}
	}
	r.markStoppedLots()
}

// handOut is one medicine of a sale, once it has crossed the counter.
type handOut struct {
	*fact
	*item
	visit   *visit
	rx      *request
	sale    string
	by      user
	at      time.Time
	batches []string

	despiteAllergy bool // the counter or the prescriber knew of it, so that giving it was a decision
	discontinued   bool // a doctor has stopped it
	continued      bool // a doctor has given a reason to go on despite the allergy
}

// allergy is a severe reaction to one of the medicines that are taken at home.
type allergy struct {
	*fact
	patient  *patient
	medicine product
	decided  bool // a doctor has stopped or continued the medicine
}

// batchStop is one press of 停售这一批.
type batchStop struct {
	*fact
	by                     user
	at                     time.Time
	place, medicine, batch string
	lifted                 *fact
	holders                []*handOut // whose course was running at the stop, or began after it
	contacted              []contact
}

// contact is a patient for whom a place has recorded what became of a stopped batch.
type contact struct {
	patient *patient
	place   string
}

// covers follows the manual: the county pharmacist's stop holds everywhere, and a station supplies no other place.
func (s *batchStop) covers(place, medicine, batch string) bool {
	everywhere := s.by.site.place == care.InCounty
	return s.medicine == medicine && s.batch == batch && (everywhere || s.place == place)
}

func (s *batchStop) concerns(h *handOut) bool {
	return slices.ContainsFunc(h.batches, func(batch string) bool { return s.covers(placeOf(h.by), h.id, batch) })
}

// criticalReading stands until a doctor records what they did about it.
type criticalReading struct {
	*fact
	patient *patient
	answer  *fact
}

func (r *run) countHandOut(e *event, s slip, rx *request, it *item) {
	h := &handOut{fact: r.newFact(e.user.site), item: it, visit: e.visit, rx: rx, sale: s.id, by: e.user, at: r.now}
	for _, line := range s.Lines {
		for _, part := range line.Lots {
			if line.Code == it.id {
				h.batches = append(h.batches, part.Batch)
			}
		}
	}
	if a := r.allergyOf(e.visit.patient, it.id); a != nil {
		h.despiteAllergy = a.knownAt(e.user.site) || slices.Contains(rx.knownAllergies, a)
	}
	r.handOuts, e.visit.handOuts = append(r.handOuts, h), append(e.visit.handOuts, h)
	for _, stop := range r.stops {
		if stop.concerns(h) {
			stop.holders = append(stop.holders, h)
		}
	}
}

// allergiesKnownAt lists those that a prescriber at a site is warned of.
func (m *dangerModel) allergiesKnownAt(s *site) []*allergy {
	return slices.DeleteFunc(slices.Clone(m.allergies), func(a *allergy) bool { return !a.knownAt(s) })
}

func (m *dangerModel) allergyOf(p *patient, medicine string) *allergy {
	for _, a := range m.allergies {
		if a.patient == p && a.medicine.id == medicine {
			return a
		}
	}
	return nil
}

// taken reports whether the patient keeps some of a hand-out, and is meant to take it today.
func (r *run) taken(h *handOut) bool {
	kept, _ := h.visit.inUse(r.today())
	return h.out > h.back && !h.discontinued && slices.Contains(kept, h.id)
}

// discontinued reports whether a doctor has stopped all that a prescription gave of a medicine.
func (v *visit) discontinued(rx *request, medicine string) bool {
	return !slices.ContainsFunc(v.handOuts, func(h *handOut) bool { return h.rx == rx && h.id == medicine && !h.discontinued })
}

func (r *run) countStop(e *event) {
	stop := &batchStop{
		fact:     r.newFact(e.user.site),
		by:       e.user,
		at:       r.now,
		place:    e.get("place"),
		medicine: e.get("medicine"),
		batch:    e.get("batch"),
	}
	for _, h := range r.handOuts {
		if stop.concerns(h) && r.taken(h) {
			stop.holders = append(stop.holders, h)
		}
	}
	// A patient is not asked again because a second site stops the batch too. An earlier stop stands at that site until
	// it hears of the resumption.
	for _, earlier := range r.stops {
		stands := earlier.lifted == nil || earlier.knownAt(e.user.site) && !earlier.lifted.knownAt(e.user.site)
		if earlier.medicine == stop.medicine && earlier.batch == stop.batch && stands {
			stop.contacted = append(stop.contacted, earlier.contacted...)
		}
	}
	r.stops = append(r.stops, stop)
	r.markStoppedLots()
}

// countResumption lifts the stops that the same site made on the same pharmacy's page.
func (r *run) countResumption(e *event) {
	for _, s := range r.stops {
		same := s.place == e.get("place") && s.medicine == e.get("medicine") && s.batch == e.get("batch")
		if same && s.by.site == e.user.site && s.lifted == nil {
			s.lifted = r.newFact(e.user.site)
		}
	}
	r.markStoppedLots()
}

// markStoppedLots stops each lot as far as its own pharmacy has heard.
func (r *run) markStoppedLots() {
	for _, l := range r.lots {
		at := r.siteOf(l.place)
		l.stopped = slices.ContainsFunc(r.stops, func(s *batchStop) bool {
			return s.covers(l.place, l.medicine, l.batch) && s.knownAt(at) && !s.lifted.knownAt(at)
		})
	}
}

func (w *world) siteOf(place string) *site {
	for _, s := range w.stations() {
		if organisations[s.name] == place {
			return s
		}
	}
	return w.county()
}

// countDecision books the forms that end a danger. No other form does, whatever it does to the danger's task.
func (r *run) countDecision(e *event) {
	switch e.action {
	case "taking.decide", "taking.continue":
		r.countAllergyDecision(e)
	case "prescription.record-recall":
		var list care.Task
		r.read(e.user.site, taskRef(e.get("task")), &list)
		r.countContact(e.get("handout"), func(s *batchStop) bool { return listsBatch(&list, string(list.Organisation), s) })
	case "exam.attend":
		var observation observation.Observation
		r.read(e.user.site, observationRef(e.get("observation")), &observation)
		for _, c := range r.readings {
			if c.patient.id == observation.Person && c.answer == nil {
				c.answer = r.newFact(e.user.site)
			}
		}
	case "today.decide", "today.close":
		r.countTaskResult(e)
	}
}

func (r *run) countAllergyDecision(e *event) {
	a := r.allergyPromptedBy(e.offer)
	a.decided = true
	for _, h := range r.handOuts {
		if h.visit.patient != a.patient || h.id != a.medicine.id || !h.knownAt(e.user.site) {
			continue
		}
		if e.action == "taking.continue" {
			h.continued = true
		} else {
			h.discontinued = true
		}
	}
}

// countTaskResult accepts a task's own result only for work that leaves no other record.
func (r *run) countTaskResult(e *event) {
	var t care.Task
	r.read(e.user.site, taskRef(e.get("task")), &t)
	switch {
	case t.Reason == stoppedBatchTask && e.action == "today.decide":
		r.countContact(string(t.About.ID), func(s *batchStop) bool { return r.crossingNames(&t, s) })
	case t.Reason == unsavedTask:
		for p := range r.called {
			if p.id == t.Person {
				delete(r.called, p)
			}
		}
	}
}

// crossingNames reports whether the task of a hand-out that crossed a stop tells of a batch: the county had stopped it.
func (r *run) crossingNames(t *care.Task, stop *batchStop) bool {
	return slices.ContainsFunc(r.stops, func(s *batchStop) bool {
		return s.by.site == r.county() && s.covers(stop.place, stop.medicine, stop.batch) && !s.at.After(t.Opened)
	})
}

// countContact books that a sale's patient was asked about some of its stopped batches.
func (r *run) countContact(sale string, askedAbout func(*batchStop) bool) {
	for _, h := range r.handOuts {
		for _, s := range r.stops {
			if h.sale == sale && s.concerns(h) && askedAbout(s) {
				s.contacted = append(s.contacted, contact{h.visit.patient, placeOf(h.by)})
			}
		}
	}
}

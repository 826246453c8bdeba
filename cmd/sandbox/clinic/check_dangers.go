package clinic

import (
	"path"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/observation"
)

// The reasons of the tasks that stand for the model's dangers and unfinished patients.
const (
	allergyTask      = "medicine-alert"
	callBackTask     = "medicine-given"
	recallTask       = "batch-recall"
	stoppedBatchTask = "stopped-batch"
	readingTask      = "alarm"
	unsavedTask      = "visit-unsaved"
)

// longTermDays of a prescription start a long-term use of any medicine that the stories take at home.
const longTermDays = 28

var dangerTasks = []string{allergyTask, callBackTask, recallTask, stoppedBatchTask, readingTask, unsavedTask}

func taskRef(id string) protocol.Ref { return care.TaskKind.Ref(care.ID(id)) }

func observationRef(id string) protocol.Ref {
	return observation.ObservationKind.Ref(care.ID(id))
}

// checkStep runs after every step, once the connected sites have synced.
func (r *run) checkStep() {
	r.checkTasksHaveReasons()
	for _, s := range r.sites {
		r.checkAllergyTasks(s)
		r.checkRecallTasks(s)
		r.checkReadingTasks(s)
	}
	r.checkUnfinished()
}

// openTasks lists a site's open tasks for a role that have one of the reasons.
func (r *run) openTasks(s *site, role care.Role, reasons ...string) (out []care.Found[care.Task]) {
	r.stop(r.view(s, func(reader protocol.Reader) (err error) {
		out, err = care.All(reader, care.TaskKind, care.OpenTasksOf(role, ""))
		return err
	}))
	return slices.DeleteFunc(out, func(t care.Found[care.Task]) bool { return !slices.Contains(reasons, t.Value.Reason) })
}

func (r *run) countTasksAbout(s *site, p *patient, reason string) (n int) {
	for _, t := range r.openTasks(s, care.Doctor, reason) {
		if t.Value.Person == p.id {
			n++
		}
	}
	return n
}

// keepsChart reports whether a site gets a patient's tasks.
func (r *run) keepsChart(s *site, p *patient) bool {
	return s == r.county() || s == r.stations()[p.station]
}

// allSynced reports whether every site knows all that was done.
func (r *run) allSynced() bool {
	return !slices.ContainsFunc(r.sites, func(s *site) bool { return s.cut })
}

func (r *run) lastVisitOf(p *patient) *visit {
	for _, v := range slices.Backward(r.visits) {
		if v.patient == p {
			return v
		}
	}
	return nil
}

// checkAllergyTasks wants a task where both a severe allergy and the medicine's use are known, until a doctor decides.
// Medicine that was given knowingly may have one: the reason that was typed then need not cover it.
func (r *run) checkAllergyTasks(s *site) {
	for _, a := range r.allergies {
		if r.dead[a.patient] || !r.keepsChart(s, a.patient) {
			continue
		}
		stands := a.knownAt(s) && !a.decided && slices.ContainsFunc(r.againstAllergy(a), func(h *handOut) bool {
			return h.knownAt(s) && !r.givenKnowingly(a)
		})
		v, open := r.lastVisitOf(a.patient), r.countTasksAbout(s, a.patient, allergyTask)
		switch {
		case stands && open == 0:
			r.fail("danger/allergy", v, "%s knows that %s is taken against an allergy, and has no task", s.name, a.medicine.id)
		case !r.allSynced():
		case open > 1:
			r.fail("danger/allergy-twice", v, "%s has %d tasks for the patient's alerts", s.name, open)
		case open > 0 && !r.mayHaveAlert(a.patient):
			r.fail("danger/allergy-outlived", v, "nothing is taken against an allergy, and %s still has the task", s.name)
		}
	}
}

// againstAllergy lists what the patient takes of an allergy's medicine, and no doctor has continued.
func (r *run) againstAllergy(a *allergy) (out []*handOut) {
	for _, h := range r.handOuts {
		if h.visit.patient == a.patient && h.id == a.medicine.id && !h.continued && r.taken(h) {
			out = append(out, h)
		}
	}
	return out
}

// givenKnowingly reports whether a clinician who was warned of an allergy has given its medicine all the same.
func (r *run) givenKnowingly(a *allergy) bool {
	return slices.ContainsFunc(r.againstAllergy(a), func(h *handOut) bool { return h.despiteAllergy })
}

// mayHaveAlert includes a positive skin test, after which another course of penicillin has an alert too.
func (r *run) mayHaveAlert(p *patient) bool {
	for _, test := range r.allergic {
		if test.visit.patient == p {
			return true
		}
	}
	return slices.ContainsFunc(r.allergies, func(a *allergy) bool {
		return a.patient == p && (len(r.againstAllergy(a)) > 0 || r.mayBeLongTerm(a))
	})
}

// mayBeLongTerm reports whether an allergy's medicine may count after its supply has ended, until a doctor decides.
func (r *run) mayBeLongTerm(a *allergy) bool {
	long := func(l line) bool { return l.id == a.medicine.id && l.days >= longTermDays }
	return slices.ContainsFunc(r.handOuts, func(h *handOut) bool {
		undecided := h.out > h.back && !h.discontinued && !h.continued
		return h.visit.patient == a.patient && h.id == a.medicine.id && undecided && slices.ContainsFunc(h.rx.lines, long)
	})
}

// checkReadingTasks wants one alarm at each site that knows of a critical reading, until it hears of the answer.
func (r *run) checkReadingTasks(s *site) {
	for _, c := range r.readings {
		if !r.keepsChart(s, c.patient) {
			continue
		}
		v, open := r.lastVisitOf(c.patient), r.countTasksAbout(s, c.patient, readingTask)
		stands := c.knownAt(s) && !c.answer.knownAt(s)
		if stands && open != 1 {
			r.fail("danger/reading", v, "%s knows of an unanswered critical reading, and has %d alarms", s.name, open)
		}
		if !stands && open > 0 {
			r.fail("danger/reading-outlived", v, "%s knows of no unanswered critical reading, and has an alarm", s.name)
		}
	}
}

// checkRecallTasks wants each patient who holds a stopped batch on their pharmacy's list, or in a task of their own.
func (r *run) checkRecallTasks(s *site) {
	for _, stop := range r.stops {
		if stop.lifted != nil || !stop.knownAt(s) {
			continue
		}
		for _, h := range stop.holders {
			responsible := s == r.county() || s == h.by.site
			if responsible && h.knownAt(s) && r.surelyHolds(stop, h) {
				r.checkHolderIsListed(s, stop, h)
			}
		}
	}
	if !r.allSynced() || len(r.stops) == 0 {
		return
	}
	for _, t := range r.recallTasks(s) {
		if !r.mayBeHeld(&t.Value) {
			r.fail("danger/recall-outlived", nil, "nobody holds a stopped batch, and %s still has the task %s %s",
				s.name, t.Value.Reason, t.Value.Subject)
		}
	}
}

func (r *run) recallTasks(s *site) []care.Found[care.Task] {
	return append(r.openTasks(s, care.Doctor, recallTask, stoppedBatchTask), r.openTasks(s, care.Pharmacist, recallTask)...)
}

// surelyHolds leaves out what may be gone: doses that were injected, and a part that came back of several batches.
func (r *run) surelyHolds(stop *batchStop, h *handOut) bool {
	contacted := slices.Contains(stop.contacted, contact{h.visit.patient, placeOf(h.by)})
	unused := !h.injected() || len(h.rx.doses) == 0
	kept := h.back == 0 || len(h.batches) == 1 && h.out > h.back
	return !contacted && unused && kept
}

// listsBatch reports whether a task is the list of a batch's patients at a place.
func listsBatch(t *care.Task, place string, stop *batchStop) bool {
	ofBatch := string(t.About.ID) == stop.medicine && strings.HasSuffix(t.Subject, " "+stop.batch)
	return t.Reason == recallTask && string(t.Organisation) == place && ofBatch
}

func (r *run) checkHolderIsListed(s *site, stop *batchStop, h *handOut) {
	ofHolder := func(sale string) bool {
		return slices.ContainsFunc(r.handOuts, func(o *handOut) bool {
			return o.sale == sale && o.visit.patient == h.visit.patient && stop.concerns(o)
		})
	}
	u := user{pharmacist, r.county()}
	if s != r.county() {
		u = r.doctorAt(slices.Index(r.stations(), s))
	}
	lists, listed := 0, false
	for _, t := range r.recallTasks(s) {
		listed = listed || t.Value.Reason == stoppedBatchTask && ofHolder(string(t.Value.About.ID))
		if !listsBatch(&t.Value, placeOf(h.by), stop) {
			continue
		}
		lists++
		for link := range r.open(u, t.Value.Path).all("a") {
			listed = listed || ofHolder(path.Base(link.attr("href")))
		}
	}
	if !listed {
		r.fail("danger/recall", h.visit, "%s knows that the patient holds the stopped batch %s of %s, and no task lists them",
			s.name, stop.batch, h.id)
	}
	if lists > 1 && r.allSynced() {
		r.fail("danger/recall-twice", h.visit, "%s has %d lists for batch %s of %s", s.name, lists, stop.batch, h.id)
	}
}

// mayBeHeld reports whether a patient whom a task can be about still has some of a batch that is stopped.
func (r *run) mayBeHeld(t *care.Task) bool {
	for _, stop := range r.stops {
		for _, h := range r.handOuts {
			if stop.lifted != nil || !stop.concerns(h) || h.out == h.back {
				continue
			}
			contacted := slices.Contains(stop.contacted, contact{h.visit.patient, placeOf(h.by)})
			if string(t.About.ID) == h.sale || listsBatch(t, placeOf(h.by), stop) && !contacted {
				return true
			}
		}
	}
	return false
}

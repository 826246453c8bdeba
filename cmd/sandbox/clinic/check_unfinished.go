package clinic

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol/care"
)

const (
	injectionsPath = "/prescription/injections"
	returnListDays = 30 // after a course, by docs/reference/prescriptions.md#injections-and-infusions; a chore's task takes over from the list
)

// checkUnfinished holds that each patient who still needs something is on a list of somebody who can give it.
func (r *run) checkUnfinished() {
	for i := range r.patients {
		if p := &r.patients[i]; r.called[p] && !r.dead[p] {
			r.checkCalledIsListed(p)
		}
	}
	for _, v := range r.visits {
		r.checkVisitIsListed(v)
	}
}

func (p *page) linksTo(address string) bool {
	for link := range p.all("a") {
		if link.attr("href") == address {
			return true
		}
	}
	return false
}

// checkCalledIsListed looks for the way back to the patient's note: in today's queue, or in a task.
func (r *run) checkCalledIsListed(p *patient) {
	doctor, note := r.doctorAt(p.station), "/visit/new/"+string(p.id)
	if slices.ContainsFunc(r.tasksOf(doctor), func(t care.Task) bool { return strings.HasPrefix(t.Path, note) }) {
		return
	}
	home := r.open(doctor, "/")
	calls := func(o offer) bool { return o.open().get("person") == string(p.id) }
	if !home.linksTo(note) && !slices.ContainsFunc(home.offering("visit.call"), calls) {
		r.fail("unfinished/called", r.lastVisitOf(p), "the patient was called and has no note, and is on no list of %s", doctor)
	}
}

// checkVisitIsListed waits while the visit's station may lack what another site did about it.
func (r *run) checkVisitIsListed(v *visit) {
	home := r.doctorOf(v).site
	elsewhere := slices.ContainsFunc(v.tabs, func(o offer) bool { return o.page.user.site != home })
	if v.withdrawn || r.dead[v.patient] || elsewhere && !r.synced(v) {
		return
	}
	for _, rx := range v.prescriptions {
		r.checkPickUpIsListed(v, rx)
		i := slices.IndexFunc(v.handOuts, func(h *handOut) bool { return h.rx == rx && h.injected() && h.out > h.back })
		if i < 0 || v.handOuts[i].by.site != home {
			continue
		}
		if first := v.handOuts[i]; r.courseStopped(v, rx) {
			r.checkStoppedBagIsListed(v, first)
		} else {
			r.checkCourseIsListed(v, first)
		}
	}
}

// courseStopped reports whether a prescription was cancelled or sent back, or its penicillin failed a skin test.
func (r *run) courseStopped(v *visit, rx *request) bool {
	sentBack := !rx.issued && !rx.justMoved
	return rx.cancelled || sentBack || r.failedSkinTest(v, rx)
}

// failedSkinTest outlasts the withdrawal of a positive result for the days of a dispensed course, which stays stopped.
// A course whose days had passed was only held by the result.
func (r *run) failedSkinTest(v *visit, rx *request) bool {
	if !slices.ContainsFunc(rx.lines, rx.withPenicillin) {
		return false
	}
	for _, test := range r.allergic {
		if r.testStops(test, v, rx) {
			return true
		}
	}
	first := slices.IndexFunc(v.sales, func(s *sale) bool { return s.rx == rx && !s.advance && !s.undone })
	if first < 0 || !v.sales[first].stopped {
		return false
	}
	return r.today() < v.sales[first].at.AddDate(0, 0, rx.lines[0].days).Format(time.DateOnly)
}

// checkPickUpIsListed wants a prescription of which nothing has gone out on its pharmacy's list: once it is paid at
// the cashier's, or on the day of its approval. checkQueue covers remainders.
func (r *run) checkPickUpIsListed(v *visit, rx *request) {
	if slices.ContainsFunc(v.handOuts, func(h *handOut) bool { return h.rx == rx }) || r.courseStopped(v, rx) {
		return
	}
	if slices.ContainsFunc(v.sales, func(s *sale) bool { return s.rx == rx && s.advance }) {
		r.checkPaidIsListed(v, rx)
		return
	}
	place := cmp.Or(rx.collectAt, placeOf(r.doctorOf(v)))
	i := slices.IndexFunc(r.cashiers(), func(u user) bool { return placeOf(u) == place })
	approvedToday := rx.reviewed && v.at.Format(time.DateOnly) == r.today()
	if !approvedToday || i < 0 || r.cashiers()[i].site.cut { // a township has no staff here
		return
	}
	u := r.cashiers()[i]
	var person care.Person
	r.read(r.doctorOf(v).site, care.ResidentKind.Ref(v.patient.id), &person)
	for _, address := range []string{"/prescription/counter", "/prescription/shipments"} {
		for table := range r.open(u, address).all("tbody") {
			if strings.Contains(table.text(), person.Name) {
				return
			}
		}
	}
	r.fail("unfinished/pick-up", v, "the medicine is not handed out, and the patient is on no list of %s", u)
}

// checkPaidIsListed wants paid medicine with the pharmacist or, once it can no longer go out, with the cashier.
func (r *run) checkPaidIsListed(v *visit, rx *request) {
	toHandOut := r.open(r.teamMember(care.Pharmacist), "/").linksTo("/prescription/checkout/" + rx.id)
	if !toHandOut && !r.open(r.teamMember(care.Cashier), "/").linksTo("/prescription/charge/"+v.note) {
		r.fail("unfinished/paid", v, "the medicine is paid for, and is listed neither to hand out nor to refund")
	}
}

// checkCourseIsListed wants a course in the treatment room's list while it has days and doses left.
func (r *run) checkCourseIsListed(v *visit, first *handOut) {
	rx, l := first.rx, first.rx.lines[0]
	cutShort := rx.forgone || slices.ContainsFunc(v.handOuts, func(h *handOut) bool { return h.rx == rx && h.back > 0 })
	over := r.today() >= first.at.AddDate(0, 0, l.days).Format(time.DateOnly)
	if cutShort || over || len(rx.doses)+rx.omitted >= l.days*dosesADay[l.often] {
		return
	}
	if doctor := r.doctorOf(v); !r.open(doctor, injectionsPath).linksTo("/prescription/treatment/" + rx.id) {
		r.fail("unfinished/course", v, "the course has had %d doses, and is on no list of %s", len(rx.doses), doctor)
	}
}

// checkStoppedBagIsListed wants a stopped course listed while it has an unused dose that is neither back nor refunded.
func (r *run) checkStoppedBagIsListed(v *visit, first *handOut) {
	rx, doctor := first.rx, r.doctorOf(v)
	if r.today() >= first.at.AddDate(0, 0, rx.lines[0].days+returnListDays).Format(time.DateOnly) {
		return
	}
	var sales []string
	charged := map[string]int{}
	for _, h := range v.handOuts {
		if h.rx == rx && h.injected() {
			sales = append(sales, "/prescription/sale/"+h.sale)
			charged[h.id] += min(h.piecesIn(h.charged), h.out-h.back)
		}
	}
	unused := func(l line) bool { return l.injected() && charged[l.id] >= (len(rx.doses)+1)*l.perDose() }
	if slices.ContainsFunc(rx.lines, unused) && !slices.ContainsFunc(sales, r.open(doctor, injectionsPath).linksTo) {
		r.fail("unfinished/stopped-bag", v, "a stopped course has an unused dose, and is on no list of %s", doctor)
	}
}

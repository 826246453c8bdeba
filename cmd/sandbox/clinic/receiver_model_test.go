package clinic

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription"
)

// This file works out what each receiver should hold, by the rules in docs/reference/fhir.md, platforms.md and
// province.md. It must not call the product's reading of a visit.

// What becomes of a prescribed line.
const (
	ordered      = "ordered"
	cancelled    = "cancelled"
	returned     = "returned"
	discontinued = "discontinued"
	positiveTest = "skin-test-positive"
)

// expectation adds to the model what only the receivers ask about.
type expectation struct {
	*run
	notes     []*note
	unlinked  *note // of a second record
	papers    map[string]*paper
	withdrawn map[string]bool // notes, prescriptions and skin tests, by ID
	revoked   map[string]bool // patients without a health consent
	positives []positive
	ended     map[lineKey]string // dispensed lines, with the first reason
	happened  map[string]int
}

type note struct {
	*visit
	patient   string
	codes     []string // one empty code if the diagnosis has none
	inError   map[string]bool
	protected bool
}

// paper is how far a prescription has come. Sites that are apart can leave several reviews, none of them the latest.
type paper struct {
	written   time.Time
	revision  string
	reviews   map[protocol.Rev]review
	cancelled bool
	stays     bool // it was dispensed when it was withdrawn, which no later take-back changes
}

type review struct {
	State    medicationrequest.State
	Revision string
}

func (p *paper) signed() bool { return len(p.reviews) > 0 }

func (p *paper) passed() bool {
	for _, r := range p.reviews {
		if r != (review{medicationrequest.Good, p.revision}) {
			return false
		}
	}
	return p.signed()
}

type positive struct {
	id, prescription string
	visit            *visit
	at               time.Time
}

type lineKey struct {
	rx       *request
	medicine string
}

func expect(r *run) *expectation {
	x := &expectation{
		run:       r,
		papers:    map[string]*paper{},
		withdrawn: map[string]bool{},
		revoked:   map[string]bool{},
		ended:     map[lineKey]string{},
		happened:  map[string]int{},
	}
	r.afterForm = x.countForm
	r.observe = func(c *protocol.Change) {
		r.file(c)
		x.followPapers(c)
	}
	return x
}

func (x *expectation) noteOf(v *visit) *note {
	return x.notes[slices.IndexFunc(x.notes, func(n *note) bool { return n.visit == v })]
}

func (x *expectation) followPapers(c *protocol.Change) {
	for n, w := range c.Writes {
		id := string(w.Ref.ID)
		switch w.Ref.Kind {
		case chart.KindPrescription:
			if x.papers[id] == nil {
				x.papers[id] = &paper{written: x.now, reviews: map[protocol.Rev]review{}}
			}
			x.papers[id].revision = c.Rev(n).String()
		case medicationrequest.KindReview:
			var r review
			x.stop(json.Unmarshal(w.Value, &r))
			for _, parent := range w.Parents {
				delete(x.papers[id].reviews, parent)
			}
			x.papers[id].reviews[c.Rev(n)] = r
		case prescription.KindStop:
			x.papers[id].cancelled = true
		}
	}
}

func (x *expectation) countForm(e *event) {
	v := e.visit
	if v == nil {
		return
	}
	switch e.action {
	case "record.write":
		x.tell("    at %s", visitName(v.at))
		n := &note{visit: v, patient: string(v.patient.id), codes: []string{e.get("code")}, inError: map[string]bool{}}
		x.notes = append(x.notes, n)
	case "correction.withdraw":
		x.countWithdrawn(v, e.get("id"))
	case "prescription.skin-test":
		if e.get("result") == "positive" {
			x.positives = append(x.positives, positive{string(e.change.About().ID), e.get("prescription"), v, x.now})
			x.happened["positive skin test"]++
		}
	case "prescription.return-sale":
		if rx := v.sale(e.get("sale")).rx; rx != nil && e.user.Role != care.Finance {
			x.endReturned(v, rx)
		}
	}
	x.endAllergic()
}

func (x *expectation) countWithdrawn(v *visit, id string) {
	for _, rx := range v.prescriptions {
		if id == rx.id || id == v.note && !x.withdrawn[rx.id] {
			x.withdrawn[rx.id], x.papers[rx.id].stays = true, v.dispensed(rx)
		}
	}
	x.withdrawn[id] = true
	x.happened["withdrawal"]++
}

func (x *expectation) end(rx *request, l line, why string) {
	x.ended[lineKey{rx, l.id}] = cmp.Or(x.ended[lineKey{rx, l.id}], why)
}

// endReturned stops the lines of which all has come back, except for doses already given. A formula stops as a whole.
func (x *expectation) endReturned(v *visit, rx *request) {
	inHand := func(l line) bool { return v.kept(rx, l.id) > len(rx.doses)*l.perDose() }
	for _, l := range rx.lines {
		if v.handed(rx, l.id) == v.kept(rx, l.id) {
			continue
		}
		x.happened["return"]++
		formulaInHand := l.herb() && slices.ContainsFunc(rx.lines, inHand)
		if !inHand(l) && !formulaInHand {
			x.end(rx, l, returned)
		}
	}
}

// endAllergic stops dispensed penicillin for good, if its course is still running.
func (x *expectation) endAllergic() {
	for _, v := range x.visits {
		for _, rx := range v.prescriptions {
			first := slices.IndexFunc(v.sales, func(s *sale) bool { return s.rx == rx && !s.undone })
			for _, l := range rx.lines {
				if first < 0 {
					delete(x.ended, lineKey{rx, l.id}) // a hand-out that is taken back can be repeated
					continue
				}
				running := x.today() < v.sales[first].at.AddDate(0, 0, l.days).Format(time.DateOnly)
				if l.id == penicillin && running && x.testedPositive(v, rx) {
					x.end(rx, l, positiveTest)
				}
			}
		}
	}
}

// testedPositive reports a positive test of this prescription, or of its patient since it was written.
func (x *expectation) testedPositive(v *visit, rx *request) bool {
	return slices.ContainsFunc(x.positives, func(p positive) bool {
		stands := !x.withdrawn[p.id] && !x.withdrawn[p.prescription] && !x.withdrawn[p.visit.note]
		since := p.visit.patient == v.patient && !p.at.Before(x.papers[rx.id].written)
		return stands && (p.prescription == rx.id || since)
	})
}

func (x *expectation) stateOf(v *visit, rx *request, l line) string {
	hasPenicillin := slices.ContainsFunc(rx.lines, func(l line) bool { return l.id == penicillin })
	if hasPenicillin && slices.ContainsFunc(infusion, func(p product) bool { return p.id == l.id }) { // one bag
		undispensed := v.handed(rx, penicillin) == 0
		if x.ended[lineKey{rx, penicillin}] == positiveTest || undispensed && x.testedPositive(v, rx) {
			return positiveTest
		}
	}
	if x.papers[rx.id].cancelled {
		return cancelled
	}
	return cmp.Or(x.ended[lineKey{rx, l.id}], ordered)
}

// shared lists the visits that may leave the county.
func (x *expectation) shared() []*note {
	return slices.DeleteFunc(slices.Clone(x.notes), func(n *note) bool { return n.protected || x.withdrawn[n.note] })
}

func (n *note) diagnoses() []string {
	return slices.DeleteFunc(slices.Clone(n.codes), func(code string) bool { return n.inError[code] })
}

// visitFacts are visits with their patients and coded diagnoses.
func visitFacts(notes []*note) facts {
	f, patients := facts{}, map[string][]string{}
	for _, n := range notes {
		patients[n.patient] = append(patients[n.patient], visitName(n.at))
		for _, code := range n.diagnoses() {
			if code != "" {
				f.add("%s diagnosis %s", visitName(n.at), code)
			}
		}
	}
	f.addPatients(patients)
	return f
}

// piece is the unit of which a pack has perPack.
func (p product) piece() string {
	if p.herb() {
		return "克"
	}
	return map[string]string{
		"omeprazole-20": "粒", "ambroxol-30": "片", "paracetamol-500": "片", "banlangen": "袋", "salbutamol": "揿",
		"saline-250": "袋", penicillin: "支", ampoules.id: "支",
	}[p.id]
}

// amount states pieces as whole packs where they fill them.
func (p product) amount(pieces int) string {
	if p.route == inhaled {
		return fmt.Sprint(pieces/p.perPack, " 瓶")
	}
	if p.perPack > 1 && pieces%p.perPack == 0 {
		return fmt.Sprint(pieces/p.perPack, " 盒")
	}
	return fmt.Sprint(pieces, " ", p.piece())
}

// addDispensed sums what went out on each day, less its returns so far.
func (v *visit) addDispensed(sums map[string]int) {
	for _, s := range v.sales {
		for _, it := range s.items {
			sums[dispensedKey(s.at.Format(time.DateOnly), it.id, it.piece())] += it.out - it.back
		}
	}
}

func dispensedKey(day, medicine, piece string) string {
	return fmt.Sprintf("%s dispensed %s in %s", day, medicine, piece)
}

func (x *expectation) consented() []*note {
	return slices.DeleteFunc(x.shared(), func(n *note) bool { return x.revoked[n.patient] })
}

func (x *expectation) fhirFacts() facts {
	consented := x.consented()
	f, dispensed := visitFacts(consented), map[string]int{}
	for _, n := range x.notes {
		if !n.protected { // withdrawing a visit brings no medicine back
			n.addDispensed(dispensed)
		}
	}
	f.addTotals(dispensed)
	for _, n := range consented {
		for _, rx := range n.prescriptions {
			if x.withdrawn[rx.id] || !x.papers[rx.id].signed() {
				continue
			}
			for _, l := range rx.lines {
				f.add("%s line %s %s %s", visitName(n.at), l.id, l.amount(l.pieces()), x.stateOf(n.visit, rx, l))
			}
		}
	}
	return f
}

func (x *expectation) platformFacts() facts {
	f := visitFacts(x.consented())
	for _, n := range x.consented() {
		for _, rx := range n.prescriptions {
			if x.platformHolds(n.visit, rx) {
				x.addDocument(f, n.visit, rx)
			}
		}
	}
	return f
}

func (x *expectation) platformHolds(v *visit, rx *request) bool {
	p := x.papers[rx.id]
	anyLeft := slices.ContainsFunc(rx.lines, func(l line) bool { return x.stateOf(v, rx, l) != positiveTest })
	return p.passed() && !x.withdrawn[rx.id] && (v.dispensed(rx) || !p.cancelled) && anyLeft
}

func (x *expectation) addDocument(f facts, v *visit, rx *request) {
	for _, l := range rx.lines {
		state, kept := x.stateOf(v, rx, l), v.kept(rx, l.id)
		if state != positiveTest {
			f.add("%s line %s %s", visitName(v.at), l.name, l.amount(l.pieces()))
		}
		if state != ordered {
			f.add("%s stop %s %s", visitName(v.at), l.name, state)
		}
		if back := v.handed(rx, l.id) - kept; back > 0 || state == positiveTest && kept > 0 {
			f.add("%s return %s %s, net %s", visitName(v.at), l.name, l.part(back), l.part(kept))
		}
	}
}

// part is amount, with zero in the unit that was ordered.
func (l line) part(pieces int) string {
	if pieces == 0 {
		return "0 " + strings.Fields(l.amount(l.pieces()))[1]
	}
	return l.amount(pieces)
}

func (x *expectation) regulatorFacts() facts {
	f, sums := facts{}, map[string]int{}
	for _, n := range x.shared() {
		f.add("%s visit", visitName(n.at))
		for _, code := range n.diagnoses() {
			sums[n.at.Format(time.DateOnly)+" diagnosis "+cmp.Or(code, "没有填写")]++
		}
	}
	for _, n := range x.notes {
		if n.protected {
			continue
		}
		n.addDispensed(sums)
		for _, rx := range n.prescriptions {
			if x.papers[rx.id].signed() && x.staysVisible(n.visit, rx) {
				x.addLineCounts(f, n.visit, rx)
			}
		}
	}
	f.addTotals(sums)
	return f
}

// staysVisible is false for a prescription that was withdrawn before anybody acted on it.
func (x *expectation) staysVisible(v *visit, rx *request) bool {
	withdrawn := x.withdrawn[v.note] || x.withdrawn[rx.id]
	return !withdrawn || x.papers[rx.id].stays || v.dispensed(rx) || len(rx.doses) > 0
}

func (v *visit) dispensed(rx *request) bool {
	return slices.ContainsFunc(v.sales, func(s *sale) bool { return s.rx == rx && !s.undone })
}

func (x *expectation) addLineCounts(f facts, v *visit, rx *request) {
	var stopped, dispensed int
	for _, l := range rx.lines {
		if x.stateOf(v, rx, l) != ordered {
			stopped++
		}
		if v.kept(rx, l.id) > 0 {
			dispensed++
		}
	}
	f.add("prescription %s: %d lines, %d stopped, %d dispensed", rx.id, len(rx.lines), stopped, dispensed)
}

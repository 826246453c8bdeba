package clinic

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol/care"
)

// arrive begins a visit: medicines to take home, injections, an infusion course, a herbal formula, or advice alone.
func (r *run) arrive(n int, d dice) {
	v := &visit{number: n, patient: &r.patients[d.below("patient", population)], tendered: map[string]fen{}}
	for i := 0; i < population && r.dead[v.patient]; i++ {
		v.patient = &r.patients[i]
	}
	if v.byTeam = r.teamTills != nil && v.patient.station == 0 && d.chance("team", 70); v.byTeam {
		r.checkIn(v, d)
	}
	doctor := r.doctorOf(v)
	p := r.open(doctor, "/visit/new/"+string(v.patient.id))
	offers := p.offering("record.write")
	if offers == nil {
		r.fail("dead-end/arrival", v, "the visit page offers no note %s", p.refusal)
		return
	}
	f := offers[0].open()
	herbsApart := fillNote(f, d, products)
	if r.herbWithdrawn && f.get("rx.herbal.herbs") != "" {
		f.set("rx.herbal.herbs", formulas[1])
	}
	r.arriving = v
	if refusal := r.press(f, d); refusal != nil {
		r.fail("dead-end/arrival", v, "the note is refused: %s %s", refusal.Field, refusal.Words)
	}
	r.arriving = nil
	if herbsApart && v.note != "" {
		r.addFormula(v, d)
	}
}

// addFormula writes a formula in the order form of a visit that is already saved.
func (r *run) addFormula(v *visit, d dice) {
	offers := r.open(r.doctorOf(v), "/visit/note/"+v.note+"?open=true#edit").offering("prescription.compose")
	if offers == nil {
		return
	}
	f := offers[0].open()
	enterFormula(f, d)
	if r.herbWithdrawn {
		f.set("rx.herbal.herbs", formulas[1])
	}
	r.press(f, d)
}

func enterFormula(f *form, d dice) {
	f.set("rx.herbal.herbs", oneOf(d, "formula", formulas...), "rx.herbal.doses", "3", "rx.herbal.pattern", filler)
	answerPregnancy(f)
}

// fillNote draws a case from the stocked products, and enters it on the visit page. It reports whether a formula is
// still to be written once the visit is saved.
func fillNote(f *form, d dice, stocked []product) (herbsApart bool) {
	kind := d.below("case", 100)
	herbsApart = kind >= 85
	f.set("complaint", "咳嗽", "illness", "三天", "allergies", "无", "findings", "咽红", "plan", "休息", "diagnosis", "急性支气管炎")
	f.set("past", "无")
	answerPregnancy(f)
	if d.chance("coded", 93) {
		f.set("code", "J20.9")
	} else {
		f.set("diagnosis", "气道不适") // no code has this name, so the note stays uncoded
	}
	for _, c := range f.fields {
		c.initial = c.value // the story need not repeat the note
	}
	if kind < 80 {
		prescribe(f, d, stocked)
	}
	if herbsApart && d.chance("herbs on the visit page", 70) {
		enterFormula(f, d)
		herbsApart = false
	}
	if d.chance("treatment", 10) {
		f.set("rx.treatment.1.code", feeDressing)
	}
	return herbsApart
}

// prescribe fills in the lines of the visit page.
func prescribe(f *form, d dice, stocked []product) {
	lines := ranked(d, takenAtHome, func(p product) (string, float64) { return p.id, 1 })[:1+d.below("lines", 3)]
	days := oneOf(d, "days", 1, 3, 5, 7)
	if d.chance("long", 8) { // more than may go out before review
		lines, days = takenAtHome[:1], longTermDays
		f.set("rx.why", "慢性病，病情稳定")
	}
	if d.chance("injection", 15) && slices.Contains(stocked, ampoules) {
		lines, days = []product{ampoules}, oneOf(d, "days", 1, 1, 3, 6)
	}
	if d.chance("infusion", 25) {
		lines, days = infusion, 2+d.below("days", 2)
	}
	for _, c := range f.fields { // a saved bag is replaced like any other line
		if strings.HasPrefix(c.name, "rx.bag") && c.kind == "text" {
			c.value = ""
		}
	}
	prefix := "rx."
	if lines[0].route == intravenous && f.action == "record.write" && d.chance("bag", 70) { // otherwise rows with a group number
		prefix = "rx.bag1."
		f.set(prefix+"often", lines[0].often, prefix+"days", strconv.Itoa(days), prefix+"rate", "50")
	}
	for i, p := range lines {
		enterLine(f, fmt.Sprintf("%s%d.", prefix, i+1), p, days)
	}
	answerPregnancy(f)
}

// answerPregnancy says no, unless the page shows that the patient is pregnant.
func answerPregnancy(f *form) {
	if f.get("rx.expects") != "pregnant" {
		f.set("rx.expects", "no")
	}
}

func enterLine(f *form, prefix string, p product, days int) {
	usual := []string{"dose", p.dose, "route", p.route, "often", p.often, "group", "", "rate", ""}
	if p.route == intravenous {
		usual = append(usual, "group", "1", "rate", "50")
	}
	for pair := range slices.Chunk(usual, 2) {
		for _, c := range f.named(prefix + pair[0]) {
			c.value, c.initial = pair[1], pair[1]
		}
	}
	f.set(prefix+"medicine", p.name, prefix+"days", strconv.Itoa(days))
}

// correctCatalogue changes a medicine's price or pack size. The packs on the shelves stay what they are.
func (r *run) correctCatalogue(d dice) {
	p := oneOf(d, "medicine", takenAtHome...)
	offers := r.open(user{pharmacist, r.county()}, "/medicine/edit/"+p.id).offering("medicine.enter")
	if offers == nil {
		return
	}
	f := offers[0].open()
	if d.chance("pack", 50) {
		f.set("pack", strconv.Itoa(p.perPack/2))
	} else {
		f.set("price", fen(20*p.perPack+d.below("price", 40*p.perPack)).String())
	}
	if r.press(f, d) != nil {
		return
	}
	if r.pressOn(r.open(user{checker, r.county()}, "/medicine/draft/"+p.id), "medicine.accept", d) {
		r.prices[r.county()][p.id] = listing{number(f.get("pack")), amountIn(f.get("price"))}
	}
}

// withdrawHerb sometimes takes a herb out of the catalogue while a formula with it waits at the counter.
func (r *run) withdrawHerb(rx *request, d dice) {
	needed := slices.ContainsFunc(rx.lines, func(l line) bool { return l.id == withdrawnHerb })
	if !needed || r.herbWithdrawn || !d.chance("withdraw", 25) {
		return
	}
	r.herbWithdrawn = r.pressOn(r.open(user{pharmacist, r.county()}, "/medicine/one/"+withdrawnHerb), "medicine.withdraw", d)
}

// lifeEvent records a death, or registers the patient a second time and links the records.
func (r *run) lifeEvent(v *visit, d dice) {
	doctor := r.doctorOf(v)
	if d.chance("death", 50) {
		_, err := r.do(doctor.site, doctor.Actor, "identity.death", input{"person": v.patient.id, "date": r.today()})
		if r.accepted(err) {
			r.dead[v.patient] = true
			r.tell("the patient of visit %d dies", v.number)
		}
		return
	}
	var p care.Person
	r.read(doctor.site, care.ResidentKind.Ref(v.patient.id), &p)
	twin, err := r.do(doctor.site, doctor.Actor, "identity.register", input{"name": p.Name, "sex": p.Sex, "birth": p.Birth, "another": true})
	if !r.accepted(err) {
		return
	}
	_, err = r.do(doctor.site, doctor.Actor, "identity.same", input{"person": v.patient.id, "other": twin})
	if r.accepted(err) {
		r.tell("the patient of visit %d is linked with a second record", v.number)
	}
}

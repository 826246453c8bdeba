package clinic

import (
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// chartFacts is what the safety checks read of a patient's results and pregnancy.
type chartFacts struct {
	egfr      float64 // from paper, entered beside the note
	potassium float64 // confirmed from the note's text
	pregnant  bool
}

// entryWindow is how long after its note the doctor still enters something for a visit.
const entryWindow = 50 * time.Minute

// enterFacts gives a visit a result from paper, one that is confirmed from its note and, for a woman, a pregnancy. It is
// zero for a visit that is over, or whose patient has had another.
func (r *run) enterFacts(v *visit, d dice) (f chartFacts) {
	if v.withdrawn || r.dead[v.patient] || r.endangered[v] || r.visitsOf(v.patient) > 1 || r.now.Sub(v.at) > entryWindow {
		return f
	}
	if r.factsAt(r.doctorOf(v).site, v.patient) != f {
		return f
	}
	f = chartFacts{egfr: float64(90 + d.below("egfr", 20)), potassium: 4 + float64(d.below("potassium", 4))/4}
	paper := input{"value": strconv.Itoa(int(f.egfr)), "unit": "mL/min/1.73m²"}
	r.enter(v, "report.transcribe", input{"person": v.patient.id, "day": r.today(), "egfr": paper})
	r.correctResults(v, "血钾 "+strconv.FormatFloat(f.potassium, 'f', 2, 64))
	r.confirmResult(v, d)
	if f.pregnant = r.isWoman(v.patient); f.pregnant {
		r.enter(v, "identity.pregnancy", input{"person": v.patient.id, "status": chart.PregnancyYes})
	}
	r.tell("visit %d: the doctor enters %+v", v.number, f)
	r.expectChart(v.patient, f)
	return f
}

func (r *run) enter(v *visit, action protocol.ActionName, in input) {
	doctor := r.doctorOf(v)
	if _, err := r.do(doctor.site, doctor.Actor, action, in); err != nil {
		r.fail("dead-end/"+string(action), v, "%v", err)
	}
	r.sync()
}

func (r *run) correctResults(v *visit, text string) {
	var note chart.NoteText
	r.read(r.doctorOf(v).site, chart.VisitNoteKind.Ref(care.ID(v.note)), &note)
	note.Results = text
	in := input{"note": v.note, "why": filler, "code": note.Code}
	for _, section := range chart.NoteSections {
		in[section.Name] = *section.Text(&note)
	}
	r.enter(v, "record.correct", in)
}

func (r *run) confirmResult(v *visit, d dice) {
	offers := r.open(r.doctorOf(v), "/record/summary/"+string(v.patient.id)).offering("report.transcribe")
	if len(offers) == 0 || r.press(offers[0].open(), d) != nil {
		r.fail("dead-end/result", v, "the note's result cannot be confirmed")
	}
}

func (r *run) isWoman(p *patient) bool {
	var who care.Person
	r.read(r.stations()[p.station], care.ResidentKind.Ref(p.id), &who)
	return who.Sex == "2"
}

// voidVisit withdraws a visit as the wrong patient's, with the page's own ticks, and takes back what was sold.
func (r *run) voidVisit(v *visit, d dice) {
	if r.enterFacts(v, d) == (chartFacts{}) {
		return
	}
	doctor := r.doctorOf(v)
	offers := r.open(doctor, care.RetractionPath(chart.VisitNoteKind.Ref(care.ID(v.note)))).offering("correction.withdraw")
	if len(offers) == 0 {
		r.fail("dead-end/void", v, "the page offers no void")
		return
	}
	f := offers[0].open()
	f.set("reason", "wrong-patient", "holder", "chart")
	if refusal := r.press(f, d); refusal != nil {
		r.fail("dead-end/void", v, "the void is refused: %s", refusal.Words)
		return
	}
	r.expectChart(v.patient, chartFacts{})
	for _, s := range v.sales {
		for _, o := range r.open(doctor, "/prescription/sale/"+s.id).offering("prescription.return-sale") {
			if all := o.open(); o.button.attr("name") == "all" {
				r.fillPlainly(all, d)
				r.scan(all, d)
				r.press(all, d)
			}
		}
	}
	r.tell("    the voided visit is left at a price of %s", v.price())
}

// correctVisit corrects a note that stated a result which was never measured.
func (r *run) correctVisit(v *visit, d dice) {
	f := r.enterFacts(v, d)
	if f == (chartFacts{}) {
		return
	}
	r.correctResults(v, "血钾未查")
	r.tell("    the note is corrected, at a price of %s", v.price())
	f.potassium = 0
	r.expectChart(v.patient, f)
}

func (r *run) expectChart(p *patient, f chartFacts) {
	r.charts[p.id] = f
	r.checkChart(r.stations()[p.station], p)
}

// forgetCharts ends the model's knowledge of a chart once a form that it does not follow has changed its facts.
func (r *run) forgetCharts(e *event) {
	for _, w := range e.change.Writes {
		if w.Ref.Kind == care.KindRetraction || w.Ref.Kind == care.KindPregnancy {
			delete(r.charts, w.Subject)
		}
	}
}

func (r *run) checkChart(at *site, p *patient) {
	if want, known := r.charts[p.id]; known && r.factsAt(at, p) != want {
		r.fail("safety/chart", nil, "the checks at %s read %+v, and the patient has %+v", at.name, r.factsAt(at, p), want)
	}
}

func (r *run) factsAt(at *site, p *patient) (f chartFacts) {
	r.stop(r.view(at, func(reader protocol.Reader) error {
		shown := care.Filtered(reader, func(rec *protocol.Record) bool { // as the engine shows the records
			withdrawn, err := care.Retracted(reader, rec.Ref)
			r.stop(err)
			return !withdrawn
		})
		facts, err := chart.FactsOf(shown, r.services, p.id)
		f = chartFacts{facts.EGFR.Value, facts.Potassium.Value, facts.Pregnancy.Status == chart.PregnancyYes}
		return err
	}))
	return f
}

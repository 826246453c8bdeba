package prescription

import (
	"slices"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

// Order is what the visit page's order area submits. Medicines and bags become one draft, and herbs another.
// Signing runs the safety checks.
type Order struct {
	Renew []string `json:"renew,omitempty"` // earlier lines that the doctor ticked one by one
	Days  int      `json:"days,omitzero"`   // of those lines; zero: as before
	Line1 Entry    `json:"1,omitzero"`      // Medicine is a MedicineLabel, or a unique name
	Line2 Entry    `json:"2,omitzero"`
	Line3 Entry    `json:"3,omitzero"`
	Line4 Entry    `json:"4,omitzero"`
	Line5 Entry    `json:"5,omitzero"`
	Bag1  Bag      `json:"bag1,omitzero"`
	Bag2  Bag      `json:"bag2,omitzero"`
	Bag3  Bag      `json:"bag3,omitzero"`

	Herbal     OrderedFormula    `json:"herbal,omitzero"`
	Treatments OrderedTreatments `json:"treatment,omitzero"`
	chart.PrescriptionTerms
	weightConfirmation
	decisionsInput
	adviceInput

	offered []Renewable // as the decisions leave them; nil without decisions
}

// Prescribe drafts what an order names from the actor's note: a prescription, a herbal formula, and treatments. It also
// stores the decisions about medicines in use, which the note must state: see Order.Decisions.
func Prescribe(d *care.Deed, note care.ID, o Order) error {
	if err := o.place(d, note, savedDraft{}); err != nil {
		return err
	}
	if err := o.tellAdopted(d, note); err != nil {
		return err
	}
	return administration.RecordTypedGlucose(d, note)
}

// savedDraft names the prescription that a form changes. The zero value asks for a new one.
type savedDraft struct {
	id       care.ID
	revision string // that the doctor saw
}

// write drafts a prescription from the note, or replaces the saved one. It returns what that said before.
func (s savedDraft) write(d *care.Deed, note care.ID, fill func(*chart.Prescription) error) (chart.Prescription, error) {
	if s.id == "" {
		before, err := draftFrom(d, note)
		if err != nil {
			return before, err
		}
		p := before
		if err := fill(&p); err != nil {
			return before, err
		}
		return before, rx.Save(d, d.NewID(), &p)
	}
	before, rec, err := rx.Find(d, s.id)
	if err != nil {
		return before, err
	}
	if rec.Head().String() != s.revision {
		return before, protocol.Refuse("changed", "处方刚刚在别处改过，请核对后再保存")
	}
	return before, change(d, s.id, func(p *chart.Prescription) error {
		if err := takeDiagnosis(d, p); err != nil {
			return err
		}
		return fill(p)
	})
}

// place saves each part of the order, and reports the errors of all.
func (o *Order) place(d *care.Deed, note care.ID, medicines savedDraft) error {
	if len(o.More) > 0 {
		return safety.TooManyLines()
	}
	if o.Why == safety.StandardCourseReason { // a saved form sends it back, and it may no longer hold
		o.Why = ""
	}
	weightErr := o.checkWeightAt(d, note, medicines.id)
	decisionsErr := o.stateDecisions(d, note)
	var before chart.Prescription
	var medicinesErr, formulaErr error
	if o.Herbal.wanted() {
		before, formulaErr = o.Herbal.write(d, note, o.PrescriptionTerms)
	}
	if o.hasMedicines() || medicines.id != "" {
		before, medicinesErr = medicines.write(d, note, func(p *chart.Prescription) error { return o.apply(d, p) })
	}
	treatmentsErr := care.InField(administration.TreatmentField, administration.Save(d, &o.Treatments, note))
	if err := care.JoinRefusals(decisionsErr, medicinesErr, formulaErr, treatmentsErr, weightErr); err != nil {
		return care.InField(forms.OrderField, err)
	}
	if before.Person == "" {
		return nil
	}
	return care.InField(forms.OrderField, recordPregnancy(d, &before, o.Expects))
}

type composeInput struct {
	Note         care.ID `json:"note,omitempty"`
	Prescription care.ID `json:"prescription,omitempty"` // whose lines and terms are replaced; empty: a new one
	Revision     string  `json:"revision,omitempty"`     // that the doctor saw
	Order        Order   `json:"rx"`
	Undo         string  `json:"undo,omitempty"` // a statement of the note that was a mistake
	conclusionInput
}

func (in *composeInput) decides() bool { return len(in.Order.keys()) > 0 || in.Undo != "" }

func compose() care.Action {
	a := forms.ClinicalAction("prescription.compose", "保存处方", care.Clinicians...)
	a.ListsErrors = true
	return care.Do(a, func(d *care.Deed, in composeInput) error {
		o := &in.Order
		concludes, err := in.changesNote(d, in.Note)
		if err != nil {
			return err
		}
		if concludes {
			return in.placeWithConclusion(d)
		}
		if in.decides() {
			return in.placeWithDecisions(d)
		}
		treats, err := administration.Differs(d, &o.Treatments, in.Note)
		if err != nil {
			return err
		}
		if !o.hasMedicines() && !o.Herbal.wanted() && !treats {
			return protocol.Refuse("no-lines", "处方上暂无药品")
		}
		return o.place(d, in.Note, savedDraft{in.Prescription, in.Revision})
	})
}

func (o *Order) bags() [maxBags]Bag { return [...]Bag{o.Bag1, o.Bag2, o.Bag3} }

func (o *Order) entries() [rx.MaxLines]Entry {
	return [...]Entry{o.Line1, o.Line2, o.Line3, o.Line4, o.Line5}
}

// blank entries are skipped. One with a dose but no medicine is a mistake.
func (in *Entry) blank() bool { return in.Medicine == "" && in.Dose == "" && in.DoseText == "" }

// hasMedicines reports whether the order has lines other than herbs.
func (o *Order) hasMedicines() bool {
	entries, bags := o.entries(), o.bags()
	return len(o.Renew) > 0 ||
		slices.ContainsFunc(entries[:], func(e Entry) bool { return !e.blank() }) ||
		slices.ContainsFunc(bags[:], func(b Bag) bool { return !b.empty() })
}

// TestsOnly names the tests of an order that has nothing else.
func (o Order) TestsOnly(d *care.Deed) ([]string, error) {
	if o.hasMedicines() || o.Herbal.wanted() {
		return nil, nil
	}
	return o.Treatments.TestNames(d)
}

// apply replaces lines and terms. It reports every field that is wrong.
func (o *Order) apply(d *care.Deed, p *chart.Prescription) error {
	old := p.Lines
	lines := o.replaceLines(d, d.Actor, p)
	if err := o.markCourses(d, p, old); err != nil {
		return err
	}
	terms := Settled{PrescriptionTerms: o.PrescriptionTerms}.Check()
	if terms == nil {
		terms = setTerms(d, p, &o.PrescriptionTerms)
	}
	if err := care.JoinRefusals(lines, terms); err != nil {
		return err
	}
	if !safety.HasOwnReason(p) && !safety.OverLimits(p, nil) {
		p.Why = ""
	}
	if err := explainRefills(d, p); err != nil {
		return err
	}
	return safety.NeedComplete((&rx.Case{Prescription: *p}))
}

// replaceLines keeps each line that can be read, and reports the errors of the others.
func (o *Order) replaceLines(r protocol.Reader, who care.Actor, p *chart.Prescription) error {
	old := p.Lines
	p.Lines = nil
	errs := []error{o.renew(r, who, p)}
	for i, e := range o.entries() {
		if !e.blank() {
			errs = append(errs, care.InField(strconv.Itoa(i+1)+".", addEntry(r, p, e, old)))
		}
	}
	return care.JoinRefusals(append(errs, o.addBags(r, p, old))...)
}

// addEntry adds a line whose medicine is a label. old are the lines that the order replaces.
func addEntry(r protocol.Reader, p *chart.Prescription, e Entry, old []chart.PrescriptionLine) error {
	id, err := forms.MedicineNamed(r, string(e.Medicine))
	if err = care.JoinRefusals(err, e.errors()); err != nil {
		return err
	}
	e.Medicine = id
	at := slices.IndexFunc(old, func(l chart.PrescriptionLine) bool { return l.Medicine == id })
	if at >= 0 && (old[at].Days > rx.UsualDays || e.Days <= rx.UsualDays) { // an extended short course is no renewal
		e.from = old[at].From
	}
	return addLine(r, p, &e)
}

// errors is Check for every field: it goes on behind each refusal with a value that passes.
func (in Entry) errors() error {
	repairs := map[string]func(){
		"medicine": func() { in.Medicine = "-" },
		"dose":     func() { in.Dose, in.DoseText = "1", "" },
		"route":    func() { in.Route = chart.Routes[0].Code },
		"often":    func() { in.Often, in.AsNeeded = "qd", false },
		"days":     func() { in.Days = 1 },
		"heed":     func() { in.Heed = "" },
	}
	var errs []error
	for err := in.Check(); err != nil; err = in.Check() {
		errs = append(errs, err)
		no, refused := protocol.AsRefusal(err)
		if !refused || repairs[no.Field] == nil {
			break
		}
		repairs[no.Field]()
		delete(repairs, no.Field)
	}
	return care.JoinRefusals(errs...)
}

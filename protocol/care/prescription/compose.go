package prescription

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// orderField is the prefix of an Order's fields in a form.
const orderField = "rx."

// Order is a whole prescription, as the visit page submits it. It becomes a draft; signing runs the safety checks.
type Order struct {
	Renew []string `json:"renew,omitempty"` // earlier lines that the doctor ticked one by one
	Days  int      `json:"days,omitzero"`   // of those lines; zero: as before
	Line1 Entry    `json:"1,omitzero"`      // Medicine is a medicineLabel, or a unique name
	Line2 Entry    `json:"2,omitzero"`
	Line3 Entry    `json:"3,omitzero"`
	Line4 Entry    `json:"4,omitzero"`
	Line5 Entry    `json:"5,omitzero"`
	Terms
}

// Prescribe drafts a prescription from the actor's note, unless the order names no medicine.
func Prescribe(d *care.Deed, note care.ID, o Order) error {
	if o.empty() {
		return nil
	}
	p, err := draftFrom(d, note)
	if err != nil {
		return err
	}
	before := p
	if err := o.apply(d, &p); err != nil {
		return care.InField(orderField, err)
	}
	if err := save(d, d.NewID(), &p); err != nil {
		return err
	}
	return care.InField(orderField, recordPregnancy(d, &before, o.Expects))
}

type composeInput struct {
	Note         care.ID `json:"note,omitempty"`
	Prescription care.ID `json:"prescription,omitempty"` // whose lines and terms are replaced; empty: a new one
	Revision     string  `json:"revision,omitempty"`     // that the doctor saw
	Order        Order   `json:"rx"`
}

func compose() care.Action {
	a := act("prescription.compose", "保存处方", care.Clinicians...)
	a.ListsErrors = true
	return care.Do(a, func(d *care.Deed, in composeInput) error {
		if in.Order.empty() {
			return protocol.Refuse("no-lines", "处方上暂无药品")
		}
		if in.Prescription == "" {
			return Prescribe(d, in.Note, in.Order)
		}
		before, rec, err := find(d, in.Prescription)
		if err != nil {
			return err
		}
		if rec.Head().String() != in.Revision {
			return protocol.Refuse("changed", "处方刚刚在别处改过，请核对后再保存")
		}
		if err = change(d, in.Prescription, func(p *Prescription) error { return in.Order.apply(d, p) }); err == nil {
			err = recordPregnancy(d, &before, in.Order.Expects)
		}
		return care.InField(orderField, err)
	})
}

func (o *Order) entries() [mostLines]Entry {
	return [...]Entry{o.Line1, o.Line2, o.Line3, o.Line4, o.Line5}
}

// blank entries are skipped. One with a dose but no medicine is a mistake.
func (in *Entry) blank() bool { return in.Medicine == "" && in.Dose == "" }

func (o *Order) empty() bool {
	entries := o.entries()
	return len(o.Renew) == 0 && !slices.ContainsFunc(entries[:], func(e Entry) bool { return !e.blank() })
}

// apply replaces lines and terms, under the rules of prescription.add and prescription.settle. It reports every field
// that is wrong.
func (o *Order) apply(d *care.Deed, p *Prescription) error {
	old := p.Lines
	p.Lines = nil
	errs := []error{o.renew(d, p)}
	for i, e := range o.entries() {
		if !e.blank() {
			errs = append(errs, care.InField(itoa(i+1)+".", p.addEntry(d, e, old)))
		}
	}
	terms := Settled{Terms: o.Terms}.Check()
	if terms == nil {
		terms = p.setTerms(d, &o.Terms)
	}
	if err := care.JoinRefusals(append(errs, terms)...); err != nil {
		return err
	}
	if p.Why == longTermReason && !p.over(nil) {
		p.Why = ""
	}
	return (&Case{Prescription: *p}).complete()
}

// addEntry adds a line whose medicine is a label. old are the lines that the order replaces.
func (p *Prescription) addEntry(r protocol.Reader, e Entry, old []Line) error {
	id, err := medicineNamed(r, string(e.Medicine))
	if err = care.JoinRefusals(err, e.errors()); err != nil {
		return err
	}
	e.Medicine, e.From = id, ""
	at := slices.IndexFunc(old, func(l Line) bool { return l.Medicine == id })
	if at >= 0 && (old[at].Days > usualDays || e.Days <= usualDays) { // an extended short course is no renewal
		e.From = old[at].From
	}
	return p.addLine(r, &e)
}

// errors is Check for every field: it goes on behind each refusal with a value that passes.
func (in Entry) errors() error {
	repairs := map[string]func(){
		"medicine": func() { in.Medicine = "-" },
		"dose":     func() { in.Dose = "1" },
		"route":    func() { in.Route = care.Routes[0].Code },
		"often":    func() { in.Often, in.AsNeeded = "qd", false },
		"days":     func() { in.Days = 1 },
		"packs":    func() { in.Packs = 0 },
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

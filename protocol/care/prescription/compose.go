package prescription

import (
	"cmp"
	"slices"
	"strings"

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
		return within(orderField, err)
	}
	if err := save(d, d.NewID(), &p); err != nil {
		return err
	}
	return within(orderField, recordPregnancy(d, &before, o.Expects))
}

type composeInput struct {
	Note         care.ID `json:"note,omitempty"`
	Prescription care.ID `json:"prescription,omitempty"` // whose lines and terms are replaced; empty: a new one
	Revision     string  `json:"revision,omitempty"`     // that the doctor saw
	Order        Order   `json:"rx"`
}

func compose() care.Action {
	return care.Do(act("prescription.compose", "保存处方", care.Clinicians...), func(d *care.Deed, in composeInput) error {
		if in.Order.empty() {
			return protocol.Refuse("no-lines", "处方上还没有药")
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
		return within(orderField, err)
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

// apply replaces lines and terms, under the rules of prescription.add and prescription.settle.
func (o *Order) apply(d *care.Deed, p *Prescription) error {
	old := p.Lines
	p.Lines = nil
	if err := o.renew(d, p); err != nil {
		return err
	}
	for i, e := range o.entries() {
		if e.blank() {
			continue
		}
		var err error
		e.Medicine, err = medicineNamed(d, string(e.Medicine))
		e.From = ""
		at := slices.IndexFunc(old, func(l Line) bool { return l.Medicine == e.Medicine })
		if at >= 0 && (old[at].Days > usualDays || e.Days <= usualDays) { // an extended short course is no renewal
			e.From = old[at].From
		}
		if err = cmp.Or(err, e.Check()); err == nil {
			err = p.addLine(d, &e)
		}
		if err != nil {
			return within(itoa(i+1)+".", err)
		}
	}
	if err := cmp.Or(Settled{Terms: o.Terms}.Check(), p.setTerms(d, &o.Terms)); err != nil {
		return err
	}
	if p.Why == longTermReason && !p.over(nil) {
		p.Why = ""
	}
	return (&Case{Prescription: *p}).complete()
}

// within prefixes the field of a refusal.
func within(prefix string, err error) error {
	if no, refused := protocol.AsRefusal(err); refused && no.Field != "" {
		no.Field = prefix + no.Field
	}
	return err
}

// medicineLabel identifies a formulary item in a text field, so that drafts and rejected forms keep the choice.
// visit.js reads the dose unit from it.
func medicineLabel(id care.ID, m *care.Medicine) string {
	return m.Generic + " " + m.Strength + " [" + m.Unit + "] #" + string(id)
}

// medicineNamed never guesses: it takes an unaltered label, or a whole name that only one item has.
func medicineNamed(r protocol.Reader, text string) (care.ID, error) {
	id := care.ID(text[strings.LastIndexByte(text, '#')+1:])
	if m, found, err := care.FindMedicine(r, id); err != nil || found && medicineLabel(id, &m) == text {
		return id, err
	}
	found, err := care.SearchMedicines(r, text)
	if err != nil {
		return "", err
	}
	found = slices.DeleteFunc(found, func(f care.Found[care.Medicine]) bool { return f.Value.Generic != text })
	if len(found) != 1 {
		return "", protocol.Refuse("medicine-missing", "请从搜索结果中选择药品").OnField("medicine")
	}
	return found[0].Ref.ID, nil
}

// medicineSuggestions answers the visit page's search field.
func medicineSuggestions() care.View {
	v := care.View{Name: "prescription.options", Roles: care.Clinicians, Purpose: care.ForCare}
	return care.Show(v, func(l *care.Look, in care.SearchText) (care.File, error) {
		found, err := care.SearchMedicines(l, in.Q)
		if err != nil {
			return care.File{}, err
		}
		var out []care.Suggestion
		for i := range found {
			m := &found[i].Value
			values := map[string]string{"medicine": medicineLabel(found[i].Ref.ID, m), "often": m.Often, "route": ""}
			if len(m.Routes) > 0 {
				values["route"] = m.Routes[0]
			}
			out = append(out, care.Suggestion{Label: m.Generic + " " + m.Strength + " " + m.Maker, Values: values})
		}
		return care.Suggestions(out)
	})
}

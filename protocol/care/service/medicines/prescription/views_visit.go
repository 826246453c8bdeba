package prescription

import (
	"cmp"
	"slices"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

// OrderForm is the prescription part of the visit page. It submits an Order.
type OrderForm struct {
	Saved    []SheetPage // the note's prescriptions, with their findings
	ID       care.ID     // the one that the form changes; empty: it makes a new one
	Revision string
	Current  currentMedicines
	Renew    []Renewable
	Days     screen.Field
	Lines    [rx.MaxLines][]screen.Field
	Bags     [maxBags]BagForm
	Choices  []screen.Choices
	Fields   []screen.Field

	Herbal     FormulaForm
	Treatments administration.TreatmentsForm

	RareChoices []screen.Choices // folded away
	RareFields  []screen.Field

	Quotes map[string]string // by Renewable.Key: the input of QuoteView

	Outlook *Outlook // nil in the county, and once the visit is saved
	Closed  bool     // the patient has died or left the county
	Checked bool     // alerts are shown while the order is typed, which needs the patient's consent
	Remote  bool     // an online consultation, which offers no infusion

	Advice    []adviceCard     // from the county
	Advises   bool             // the county writes advice
	MoreLines [][]screen.Field // of that

	Unattended bool // it adopts advice in the patient's absence, so only an order or a vital sign brings the visit fee

	returned []screen.Notice
}

// FormStart says what the form opens with, where that is not the visit's unsigned drafts.
type FormStart struct {
	Edit care.ID // a prescription of the visit that its author can still change
	Copy care.ID // a cancelled prescription of the visit, whose lines are filled in
}

// formPath opens the visit's order form on this prescription.
func formPath(p *chart.Prescription, id care.ID) string {
	return "/visit/note/" + string(p.Note) + "?open=true&edit=" + string(id)
}

// BagForm submits a Bag.
type BagForm struct {
	Fields []screen.Field
	Lines  [maxBagLines][]screen.Field
}

// Records lists the newest prescription and the newest formula that can still be signed.
func (f *OrderForm) Records() (out []protocol.Ref) {
	listed := map[bool]bool{}
	for i := range f.Saved {
		sheet := &f.Saved[i]
		if herbal := sheet.Formula != nil; sheet.Sign != "" && !listed[herbal] {
			out, listed[herbal] = append(out, chart.PrescriptionKind.Ref(sheet.ID)), true
		}
	}
	return out
}

// VisitForm builds the form for a visit. note is empty before it is saved.
func VisitForm(l *care.Look, judge chart.CheckMedicines, person, note care.ID, start FormStart) (*OrderForm, error) {
	visit, err := rx.OnlineVisitOf(l, note)
	if err != nil {
		return nil, err
	}
	f := &OrderForm{}
	current := rx.Case{Prescription: chart.Prescription{Person: person, Note: note}}
	switch {
	case visit.Type != "":
		current.PrescriptionTerms, f.Remote = rx.OnlineTerms, true
	case l.Site() != protocol.County:
		current.Where = Here
	}
	formula := rx.Case{Prescription: chart.Prescription{Formula: newFormula()}}
	if note != "" {
		if err := f.addSaved(l, &safety.Checker{Judge: judge, Roster: l.Roster()}, start.Edit, &current, &formula); err != nil {
			return nil, err
		}
	}
	if note != "" && l.Repainting() { // a saved visit's live region has the sheets, and no field
		return f, nil
	}
	if err := start.copyCancelled(l, &current, &formula); err != nil {
		return nil, err
	}
	return f, f.fill(l, &current, &formula)
}

// fill sets the fields to what the two drafts say, and lists what can be renewed.
func (f *OrderForm) fill(l *care.Look, current, formula *rx.Case) error {
	person, note := current.Person, current.Note
	f.Days = screen.Field{Name: forms.OrderField + "days", Label: "续开天数改为", Type: "number", Optional: true}
	f.addFormula(formula)
	consented, err := l.MayShow(person, care.ConsentHealth)
	if consented && !f.Advises {
		f.Renew, err = renewableLines(l, person)
		f.Renew = slices.DeleteFunc(f.Renew, func(r Renewable) bool {
			return note != "" && r.Source.Note == note ||
				slices.ContainsFunc(current.Lines, func(l chart.PrescriptionLine) bool { return l.Medicine == r.Medicine })
		})
	}
	if err != nil {
		return err
	}
	err = care.NeedLiving(l, person)
	if _, f.Closed = protocol.AsRefusal(err); err != nil && !f.Closed {
		return err
	}
	if f.Outlook, err = outlookOf(l, person, note); err != nil {
		return err
	}
	if consented {
		if err := f.addCurrent(l, person, note); err != nil {
			return err
		}
	}
	if consented && note == "" && l.Actor.Role == care.Doctor {
		if err := f.addAdvice(l, person); err != nil {
			return err
		}
	}
	if err := addQuotes(l, f); err != nil {
		return err
	}
	if err := f.addLines(l, current.Lines); err != nil {
		return err
	}
	if f.Treatments, err = administration.NewTreatmentsForm(l, note); err != nil {
		return err
	}
	if err := f.omitChargedFee(l, person, note); err != nil {
		return err
	}
	if current.ID == "" && formula.ID != "" { // the two drafts share the form's terms
		current.PrescriptionTerms = formula.PrescriptionTerms
	}
	current.Why = cmp.Or(current.Why, formula.Why)
	f.Checked = consented && !f.Closed
	return f.addTerms(l, current, consented)
}

// addSaved finds the newest prescription and the newest formula that still need a signature. The form changes those, or
// the wanted one.
func (f *OrderForm) addSaved(l *care.Look, k *safety.Checker, wanted care.ID, current, formula *rx.Case) error {
	cases, err := rx.OfNote(l, current.Person, current.Note)
	if err != nil {
		return err
	}
	defaults := current.PrescriptionTerms
	for _, c := range cases {
		sheet, err := sheetOf(l, k, forms.PrescriptionInput{Prescription: c.ID})
		if err != nil {
			return err
		}
		target := current
		if c.Formula != nil {
			target = formula
		}
		unsigned := sheet.Sign != "" || c.State == medicationrequest.Draft // a draft without lines cannot be signed yet
		if sheet.Edit != nil && (c.ID == wanted || unsigned && target.ID == "") {
			*target = c
			target.Where = cmp.Or(c.Where, defaults.Where)
		}
		for i := range sheet.Rows {
			sheet.Rows[i].Lots = nil // the checkout names the batches
		}
		if sheet.Edit = nil; sheet.Next != nil {
			sheet.Next.Action = nil // the checkout is on the same page
		}
		sheet.RuleSet = nil // the prescription's own page, where it is reviewed, says whose rules they are
		if c.State == medicationrequest.Sent && sheet.Receipt.Level > screen.SavedHere {
			sheet.Next = nil // it would repeat the status
		}
		if sheet.Sign == "" { // the banner goes on saying it
			sheet.Unchecked = slices.DeleteFunc(sheet.Unchecked, safety.SaysHistoryUnknown)
		}
		sheet.hideTestWait()
		f.Saved = append(f.Saved, sheet)
	}
	f.addReturned(current, formula)
	if current.ID != "" {
		f.ID, f.Revision = current.ID, current.Rec.Head().String()
	}
	return nil
}

func (f *OrderForm) addLines(r protocol.Reader, lines []chart.PrescriptionLine) error {
	single, bags := splitBags(lines)
	f.Remote = f.Remote && len(bags) == 0 // a bag that is already ordered stays in the form
	for i := range f.Lines {
		fields, err := rowFields(r, single, i)
		if err != nil {
			return err
		}
		f.Lines[i] = prefixed(forms.OrderField+strconv.Itoa(i+1)+".", fields)
	}
	bags = append(bags, make([][]chart.PrescriptionLine, maxBags)...)
	for i := range f.Bags {
		if err := f.Bags[i].fill(r, forms.OrderField+bagPrefix(i), bags[i]); err != nil {
			return err
		}
	}
	return nil
}

func (f *BagForm) fill(r protocol.Reader, prefix string, lines []chart.PrescriptionLine) error {
	for i := range f.Lines {
		fields, err := rowFields(r, lines, i)
		if err != nil {
			return err
		}
		f.Lines[i] = prefixed(prefix+strconv.Itoa(i+1)+".", pickFields(fields, "medicine", "dose", quantityField, "heed", "skinTest"))
		if i == 0 {
			f.Fields = prefixed(prefix, pickFields(fields, bagFields...))
		}
	}
	route := &f.Fields[0]
	route.Options, route.Value = forms.CodedOptions(bagRoutes)[1:], rx.RouteDrip
	if len(lines) > 0 {
		route.Value = rx.RouteChoice(&lines[0])
	}
	return nil
}

// All rows share these options.
var frequencyOptions, testOptions = forms.CodedOptions(chart.FrequencyChoices()), forms.CodedOptions(rx.SkinTestChoices[:2])

// rowFields are the fields of lines[i], or of a blank row if there are fewer lines.
func rowFields(r protocol.Reader, lines []chart.PrescriptionLine, i int) ([]screen.Field, error) {
	name, line := screen.Field{Name: "medicine", Label: "药品"}, chart.PrescriptionLine{}
	quantity := screen.Field{Name: quantityField, Label: "数量", Type: "number", Optional: true}
	tick := screen.Field{Name: "skinTest", Label: "先做皮试", Type: "checkbox", Optional: true}
	if i < len(lines) {
		line = lines[i]
		label, m, err := forms.MedicineLabel(r, line.Medicine)
		if err != nil {
			return nil, err
		}
		name.Value = cmp.Or(label, line.Name) // one that is not in the catalogue has to be chosen or removed
		quantity.Value = typedQuantity(&line, &m)
		if line.Test == rx.TestBefore && !m.Controlled().SkinTest {
			tick.Value = "true"
		}
	}
	routes := make([]screen.Option, 1, 1+len(chart.Routes))
	for _, c := range chart.Routes {
		routes = append(routes, screen.Option{Value: c.Code, Label: rx.RouteName(c.Code)})
	}
	return []screen.Field{
		name,
		{Name: "dose", Label: "单次剂量", Type: "number", Value: typedDose(&line.Dosage)},
		{Name: "route", Label: "给药途径", Type: "select", Value: line.Route, Options: routes},
		{Name: "often", Label: "频次", Type: "select", Value: line.FrequencyChoice(), Options: frequencyOptions},
		{Name: "days", Label: "天数", Type: "number", Value: forms.CountText(line.Days)},
		{Name: "test", Label: "皮试", Type: "select", Value: line.Test, Options: testOptions, Optional: true},
		{Name: "group", Label: "输液组号", Type: "number", Value: forms.CountText(line.Group), Optional: true},
		{Name: "rate", Label: "滴速（滴/分）", Type: "number", Value: forms.CountText(line.Rate), Optional: true},
		{Name: "heed", Label: "用药嘱托", Value: rx.OwnInstructions(&line), MaxLength: mostHeed, Optional: true},
		quantity,
		tick,
	}, nil
}

func pickFields(all []screen.Field, names ...string) (out []screen.Field) {
	for _, name := range names {
		out = append(out, all[slices.IndexFunc(all, func(f screen.Field) bool { return f.Name == name })])
	}
	return out
}

func prefixed(prefix string, fields []screen.Field) []screen.Field {
	for i := range fields {
		fields[i].Name = prefix + fields[i].Name
	}
	return fields
}

// addTerms folds away the fields that rarely apply to this patient. The save button answers
// Terms.Asked, and a new visit has the weight among its vital signs.
func (f *OrderForm) addTerms(r protocol.Reader, c *rx.Case, consented bool) error {
	expects, readErr := pregnancyChoices(r, c)
	for i := 0; !consented && i < len(expects.Options); i++ {
		expects.Options[i].Checked = expects.Options[i].Value == c.Expects
	}
	who, err := care.ReadOrNone(r, care.ResidentKind, c.Person)
	age, e := who.Age(r.Now()), edit(c)
	usual := map[string]bool{
		"why": true, "where": c.Where == "", "weight": age < 18 && len(f.Saved) > 0,
		"expects": who.Sex != "1" && (age < 0 || age >= 10 && age < 60),
	}
	for _, choices := range []screen.Choices{e.Where, *expects, e.Urgent} {
		to := &f.RareChoices
		if usual[choices.Name] {
			to = &f.Choices
		}
		choices.Name = forms.OrderField + choices.Name
		*to = append(*to, choices)
	}
	for _, field := range append(e.More, e.Valid) {
		to := &f.RareFields
		if usual[field.Name] {
			to = &f.Fields
		}
		field.Name = forms.OrderField + field.Name
		*to = append(*to, field)
	}
	return cmp.Or(readErr, err)
}

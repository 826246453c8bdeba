package administration

import (
	"cmp"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/outcome"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
	"xiangyi/protocol/care/service/medicines/prescription/internal/status"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

// Treatment is the skin tests and doses of a visit, or of one prescription.
type Treatment struct {
	Orders []TreatmentOrder
	Herbal string // stays empty: formulas are written in the visit's order area
	Next   string // the page that its forms return to
	back   string
	leaves bool // for the home page, at once

	Services []orderCard // the visit's treatments and bedside tests
	Papers   []screen.Button
	Printed  []screen.Notice
	Stops    []screen.Notice // that the prescriber has yet to answer
	Change   *screen.Notice  // for the prescriber, after a positive skin test
	KeepPlan *screen.Button  // beside Change: answers the test's task without a new prescription
	Revised  *screen.Notice  // on a prescription's own page: its note has changed
}

// Frame leads back to the prescription.
func (t *Treatment) Frame(c *screen.Chrome) { c.Back = t.back }

// returnNurseHome leads a nurse to the next patient after the last thing that is open on the finished page.
func (t *Treatment) returnNurseHome(l *care.Look) {
	if l.Actor.Role != care.Nurse {
		return
	}
	open := 0
	for _, o := range t.Orders {
		for _, f := range o.Forms {
			if f.Open {
				open++
			}
		}
	}
	for _, card := range t.Services {
		if len(card.Forms) > 0 && !card.Forms[0].Folded {
			open++
		}
	}
	t.leaves = t.leaves && open == 0
	if t.back = "/"; open <= 1 {
		t.Next = "/"
	}
}

// RedirectPath is the page that the host opens instead.
func (t *Treatment) RedirectPath() string {
	if t.leaves {
		return "/"
	}
	return ""
}

// OnVisit reports whether it is a part of the visit page or of a checkout, which list the orders themselves.
func (t *Treatment) OnVisit() bool { return t.back == "" }

// AwaitsTest reports whether a skin test has yet to be read.
func (t *Treatment) AwaitsTest() bool {
	return slices.ContainsFunc(t.Orders, func(o TreatmentOrder) bool { return o.Mark.Text == rx.HoldUntested.Words() })
}

// TreatmentOrder is one injection, infusion group or tested medicine.
type TreatmentOrder struct {
	Prescription care.ID
	Rows         []rx.Row
	Mark         screen.Mark
	Records      screen.Table
	Forms        []TreatmentForm
	Draw         string    // where the next day's medicines are drawn; empty: not now
	Alerts       []rx.Said // against the next dose

	positive bool // its skin test
}

// Infusing reports whether an infusion is running, for which there are papers to print.
func (o TreatmentOrder) Infusing() bool {
	return o.Mark == status.Running.Mark() && len(o.Rows) > 0 && o.Rows[0].Route == rx.Intravenous
}

// Routine reports whether the mark says no more than the visit's status.
func (o TreatmentOrder) Routine() bool {
	return o.Mark == status.NotDispensed.Mark() || o.Mark == status.Running.Mark()
}

// Idle reports whether there is nothing to record, and nothing recorded.
func (o TreatmentOrder) Idle() bool {
	return o.Routine() && len(o.Forms)+len(o.Records.Rows)+len(o.Alerts) == 0
}

// TreatmentForm records a skin test or a dose.
type TreatmentForm struct {
	Action, Title string
	Medicine      care.ID
	Name          string // of the tested medicine
	Number, Of    int    // of the dose
	Open          bool
	Choices       screen.Choices
	Fields        []screen.Field
}

// On restores what was typed, if this is the form that the page refused.
func (f TreatmentForm) On(page screen.Page, prescription care.ID) TreatmentForm {
	_, dose := page.Given["number"]
	if page.Given["prescription"] != string(prescription) || page.Given["medicine"] != string(f.Medicine) || dose != (f.Of > 0) {
		return f
	}
	if late := f.Choices.Options[0].Value == choiceLateReaction; late != (page.Given["outcome"] == choiceLateReaction) {
		return f
	}
	f.Open, f.Choices, f.Fields = true, Refill(page, f.Choices), slices.Clone(f.Fields)
	for i := range f.Fields {
		f.Fields[i] = page.Fill(f.Fields[i])
	}
	return f
}

// Refill is Page.Fill for a question with one answer.
func Refill(page screen.Page, c screen.Choices) screen.Choices {
	f := page.Fill(screen.Field{Name: c.Name, Options: c.Options})
	c.Options, c.Error = f.Options, f.Error
	return c
}

// TreatmentSection is the treatment section of a visit's page.
func TreatmentSection(l *care.Look, judge chart.CheckMedicines, person, note care.ID) (*Treatment, error) {
	t := &Treatment{Next: "/visit/note/" + string(note)}
	stops, err := Stops(l, l.Actor.Role, person, note)
	if err != nil {
		return nil, err
	}
	if err := t.addVisit(l, &safety.Checker{Judge: judge, Roster: l.Roster()}, person, note); err != nil {
		return nil, err
	}
	for _, task := range stops {
		notice := screen.Notice{Kind: screen.Bad, Title: task.Value.Words}
		if task.Value.Staff == l.Actor.ID {
			notice.Action = new(outcome.Button(task.Ref.ID))
		}
		if t.Change != nil && task.Value.About.Kind == chart.KindSkinTest {
			t.KeepPlan = notice.Action
			continue
		}
		t.Stops = append(t.Stops, notice)
	}
	return t, nil
}

func (t *Treatment) addVisit(l *care.Look, k *safety.Checker, person, note care.ID) (err error) {
	if t.Services, err = orderCards(l, note); err != nil {
		return err
	}
	cases, err := rx.OfNote(l, person, note)
	for i := 0; i < len(cases) && err == nil; i++ {
		err = AddPrescription(l, t, k, &cases[i])
	}
	t.offerChange(l, cases)
	return err
}

func treatmentView(k *safety.Checker, offerPapers paperOffer) care.View {
	v := care.View{Name: "prescription.treatment", Roles: care.CareTeam, Purpose: care.ForCare, Personal: true}
	return care.Show(v, func(l *care.Look, in forms.PrescriptionInput) (*Treatment, error) {
		c, err := rx.Read(l, in.Prescription)
		if err != nil {
			return nil, err
		}
		l.Saw(c.Person, 1)
		t := &Treatment{Next: paths.Treatment(c.ID), back: paths.Sheet(c.ID)}
		defer t.returnNurseHome(l)
		consented, err := l.MayShow(c.Person, care.ConsentHealth)
		if err != nil {
			return nil, err
		}
		if err := AddPrescription(l, t, k, &c); err != nil {
			return nil, err
		}
		if t.Revised, err = rx.NoteNotice(l, &c); err != nil {
			return nil, err
		}
		if consented {
			if err := t.addChange(l, &c); err != nil {
				return nil, err
			}
			if t.Services, err = orderCards(l, c.Note); err != nil {
				return t, err
			}
			return t, offerPapers(l, &c, t)
		}
		if t.keepSkinTests(); len(t.Orders) == 0 || !l.Now().Before(c.Until().Add(SkinTestValidity)) {
			return nil, l.NeedConsent(c.Person, care.ConsentHealth)
		}
		return t, nil
	})
}

// keepSkinTests leaves what it takes to record an allergy without consent: the form of each test, and then its outcome.
func (t *Treatment) keepSkinTests() {
	var kept []TreatmentOrder
	for _, o := range t.Orders {
		forms := slices.DeleteFunc(o.Forms, func(f TreatmentForm) bool { return f.Action != string(ActSkinTest) })
		if len(forms) > 0 || o.Mark.Text == rx.HoldPositive.Words() {
			kept = append(kept, TreatmentOrder{Prescription: o.Prescription, Mark: o.Mark, Forms: forms})
		}
	}
	t.Orders, t.back = kept, "/"
}

// AddPrescription adds a prescription's skin tests and doses to the page.
func AddPrescription(l *care.Look, t *Treatment, k *safety.Checker, c *rx.Case) error {
	all, err := ReadRegimens(l, c)
	if err != nil {
		return err
	}
	for i := range all {
		g := &all[i]
		o := TreatmentOrder{Prescription: c.ID, Mark: g.facts(l, c).Mark(), positive: g.Hold == rx.HoldPositive}
		if g.short && g.Running(c, l.Now()) && l.Actor.Role == care.Doctor && l.Site() == c.Site && !t.OnVisit() {
			o.Draw = paths.Checkout(c.ID)
		}
		for j := range g.Lines {
			o.Rows = append(o.Rows, rx.RowOf(&g.Lines[j]))
		}
		var reacted []protocol.Ref
		if len(g.Doses) > 0 {
			if reacted, err = allergySources(care.Unmasked(l), c.Person); err != nil { // for marks only
				return err
			}
		}
		if o.Records, err = g.records(l, reacted); err != nil {
			return err
		}
		if o.Forms, err = g.forms(l, c); err != nil {
			return err
		}
		if err := o.addAlerts(l, k, c, g); err != nil {
			return err
		}
		if err := o.withholdTest(l, k, c, g); err != nil {
			return err
		}
		if err := o.sayWhoStopped(l, g); err != nil {
			return err
		}
		o.offerLateReaction(l, g, reacted)
		t.Orders = append(t.Orders, o)
	}
	return nil
}

// sayWhoStopped leaves out the reason, which may come from a protected note.
func (o *TreatmentOrder) sayWhoStopped(r protocol.Reader, g *Regimen) error {
	if g.stoppedBy == "" || g.Next() == 0 {
		return nil
	}
	stop, err := care.ReadOrNone(care.Unmasked(r), chart.StatementKind, g.stoppedBy)
	if stop.At.IsZero() { // it is not at this site, or not for this reader
		return forms.UnlessRefusal(err)
	}
	args := []any{cmp.Or(care.StaffLabel(r, stop.By), "医生"), screen.Stamp(stop.At)}
	o.Alerts = append(o.Alerts, rx.Said{Kind: screen.Warn, Words: "%s已于 %s 停用这组药，不要再给药", Args: args})
	return nil
}

// withholdTest offers no skin test against a serious allergy alert, since the test itself can cause anaphylaxis. Once the
// doctor has signed with a reason the hold needs a result, so the form is there, folded under the alert.
func (o *TreatmentOrder) withholdTest(r protocol.Reader, k *safety.Checker, c *rx.Case, g *Regimen) error {
	if g.Hold != rx.HoldUntested || k.Judge == nil {
		return nil
	}
	found, err := k.Findings(r, c)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(found, func(f chart.Finding) bool { return f.SeriousAllergy() && g.Has(c.Lines[f.Lines[0]].Medicine) })
	if i < 0 {
		return nil
	}
	if c.State == medicationrequest.Draft || c.State == medicationrequest.Second {
		o.Mark, o.Forms = status.NotDispensed.Mark(), nil
		return nil
	}
	for j := range o.Forms {
		o.Forms[j].Open = false
	}
	alert, err := safety.AlertOf(r, c, &found[i], true)
	o.Alerts = append(o.Alerts, alert)
	return err
}

func (g *Regimen) forms(l *care.Look, c *rx.Case) (out []TreatmentForm, err error) {
	if g.Hold == rx.HoldPositive {
		return nil, nil
	}
	reader, err := forms.StaffName(l, l.Actor.ID)
	if err != nil {
		return nil, err
	}
	add := func(f TreatmentForm) {
		f.Choices.Apart = "-" + string(c.ID) + "-" + string(f.Medicine)
		for i := range f.Fields {
			f.Fields[i].Apart = f.Choices.Apart
		}
		out = append(out, f)
	}
	running := g.Running(c, l.Now())
	calledOff := c.State == medicationrequest.Stopped || c.State == medicationrequest.Void || g.stopped
	for _, line := range g.Lines {
		if !slices.Contains(g.toTest, line.Medicine) && line.Test == "" {
			continue
		}
		add(TreatmentForm{
			Action: string(ActSkinTest), Title: "录皮试结果", Medicine: line.Medicine, Name: line.Name,
			Open:    g.Hold == rx.HoldUntested && !calledOff || running && g.testLapsed(l.Now()),
			Choices: screen.Choices{Name: "result", Legend: "皮试结果", Hint: "阳性会停用这组药，并记入过敏史", Options: forms.CodedOptions(SkinResults)[1:]},
			Fields: []screen.Field{
				{Name: "read", Label: "判读时间", Hint: "留空为现在", Type: "datetime-local", Optional: true},
				{Name: "reader", Label: "判读人", Value: reader, MaxLength: maxStaffName},
				{Name: "batch", Label: "批号", MaxLength: stock.MaxBatchLength, Optional: true},
				{Name: "findings", Label: "局部和全身反应", MaxLength: MaxRemark, Optional: true},
			},
		})
	}
	if g.Next() > 0 && !g.ended && !g.Dispensed.IsZero() && c.Stop.At.IsZero() && l.Actor.Role != care.Pharmacist {
		outcomes := forms.CodedOptions(doseChoices)[1:]
		barred := g.left != "" || g.Hold == rx.HoldPositive || c.Review.State == medicationrequest.Returned
		if g.short || barred { // it can only be omitted
			outcomes, running = outcomes[len(outcomes)-1:], false
		}
		outcomes[0].Checked = true
		choices := screen.Choices{Name: "outcome", Legend: "给药情况", Options: outcomes}
		if len(outcomes) > 1 {
			choices.Hint = "疑似过敏或不良反应会停用这组药，并记入过敏史"
		}
		if len(outcomes) > 1 && g.testLapsed(l.Now()) {
			choices.Hint = testLapsedWords
		}
		add(TreatmentForm{
			Action: "prescription.administer", Title: "记录给药", Medicine: g.Lines[0].Medicine, Open: running,
			Number: g.Next(), Of: chart.DoseCount(&g.Lines[0]),
			Choices: choices,
			Fields: []screen.Field{
				{Name: "started", Label: "给药时间", Hint: "留空为现在", Type: "datetime-local", Optional: true},
				{Name: "remark", Label: "部位、反应或原因", Hint: "中途停止或未给药时必填", MaxLength: MaxRemark},
			},
		})
	}
	return out, nil
}

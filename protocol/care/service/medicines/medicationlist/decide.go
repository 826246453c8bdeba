package medicationlist

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/dosechange"
	"xiangyi/protocol/care/internal/handover"
	"xiangyi/protocol/care/internal/summary"
)

const maxReason = 200 // characters

// The values of decideInput.Decision.
const (
	decideStop = "stop"
	decideKeep = "keep" // adopts a report, or settles a dispute for this side
	decideUndo = "undo"

	decideDismiss = "dismiss" // the patient does not take what a hospital only names, so there is no stop to tell of
)

func decision(name protocol.ActionName, title string) care.Action {
	return care.Action{
		Name:    name,
		Title:   title,
		Roles:   care.Clinicians,
		Purpose: care.ForCare,
		Consent: care.ConsentHealth,
		Lane:    protocol.Clinical,
	}
}

// chosen names a row of the page, and gives the reason for a decision about it.
type chosen struct {
	care.AboutPerson
	Entry string `json:"entry"`           // see summary.Entry.Handle
	Order string `json:"order,omitempty"` // see token; empty: the entry's own statement
	Why   string `json:"why,omitempty"`
}

func (in chosen) read(d *care.Deed) (use, error) {
	if len([]rune(in.Why)) > maxReason {
		return use{}, protocol.Refuse("too-long", "这一项最多 %d 个字", maxReason).OnField("why")
	}
	e, err := chart.ChosenEntry(d, in.Person, in.Entry, summary.Medicine)
	if err != nil {
		return use{}, err
	}
	if slices.ContainsFunc(e.Current, func(s *summary.Statement) bool { return s.Protected }) {
		if err := needOpeningOf(d, in.Person); err != nil {
			return use{}, err
		}
	}
	for _, s := range e.Current {
		if token(s) == cmp.Or(in.Order, token(&e.Statement)) {
			e.Statement = *s
			return use{s, &e, care.Today(d).Format(time.DateOnly)}, nil
		}
	}
	return use{}, summaryChanged(in.Person)
}

func summaryChanged(person care.ID) error {
	return protocol.Refuse("summary-changed", "这一项刚有变动，请核对后重新选择").Offer(personPath(person))
}

// needOpeningOf refuses an actor who may not see a person's specially protected records.
func needOpeningOf(d *care.Deed, person care.ID) error {
	w := protocol.Write{Ref: protocol.Ref{Kind: care.KindStatement}, Subject: person, Class: protocol.ClassSensitive}
	return care.NeedOpening(d, d.Actor, &protocol.Head{Write: w})
}

type decideInput struct {
	chosen
	Decision string  `json:"decision"`
	Note     care.ID `json:"note,omitempty"` // on whose page the medicine is stopped
}

func decide(d *care.Deed, in decideInput) error {
	u, err := in.read(d)
	if err != nil {
		return err
	}
	var s summary.Statement
	switch {
	case in.Decision == decideStop && u.Holds():
		if err := (Over{Why: in.Why}).Check(); err != nil {
			return err
		}
		if s = u.entry.Decide(summary.Stopped, strings.TrimSpace(in.Why)); in.Order != "" {
			s = u.stop(in.Why)
		}
		if err := stateInNote(d, in.Note, &s, u.Protected); err != nil {
			return err
		}
	case in.Decision == decideDismiss && u.BareMention():
		s = u.entry.Decide(summary.Completed, notTaken)
		s.Replaces = u.entry.SeenExcept(func(o *summary.Statement) bool { return !o.BareMention() })
	case in.Decision == decideKeep && handover.LacksDirections(u.Statement):
		return protocol.Refuse("dose-missing", "%s：请对照医院原文，填写剂量、频次和疗程", u.Name)
	case in.Decision == decideKeep:
		s = u.entry.Decide(u.Status, u.Detail)
		s.Replaces = u.entry.SeenExcept(u.Beside)
		if u.againstStop() {
			if err := needReason(in.Why, "why"); err != nil {
				return err
			}
			s.Detail = strings.TrimSpace(in.Why)
		}
	case in.Decision == decideUndo && u.undoable():
		s = u.Undo()
	default:
		return summaryChanged(in.Person)
	}
	return u.stateDecision(d, s)
}

// againstStop reports whether keeping this side of a dispute continues a medicine that another doctor has stopped.
func (u use) againstStop() bool { return u.Holds() && u.entry.StopDisputed() }

func needReason(why, field string) error {
	if n := len([]rune(strings.TrimSpace(why))); n < 2 || n > maxReason {
		return protocol.Refuse("reason-missing", "请用 2 到 200 个字写明继续使用的理由").OnField(field)
	}
	return nil
}

// undoable leaves out a supply, which is returned, and a stop that only the entry records, such as a skin test's.
func (u use) undoable() bool { return u.Stored && (!u.Reported() || u.notedByName()) }

// notedByName reports a statement of Noted.report. Other reports end with their source.
func (u use) notedByName() bool { return u.Reporter == summary.ByResident && u.Source.ID == "" }

// stop stops the medicine, or ends this order alone if the patient has another that nobody disputes.
func (u use) stop(why string) summary.Statement {
	e := *u.entry
	e.Statement = *u.Statement
	s := e.Decide(summary.Stopped, strings.TrimSpace(why))
	another := func(o *summary.Statement) bool { return o.Holds() && !u.repeats(o) }
	if !e.Disputed && slices.ContainsFunc(e.Current, another) {
		s.Status, s.Replaces = summary.Completed, u.entry.SeenExcept(another)
	}
	return s
}

type adjustInput struct {
	chosen
	Dose     protocol.Decimal `json:"dose,omitempty"` // in the order's unit
	DoseText string           `json:"doseText,omitempty" form:"words=dose"`
	Often    string           `json:"often"`
	Days     int              `json:"days,omitzero"`     // left of a course, today included; none: long-term
	Despite  string           `json:"despite,omitempty"` // the reason for accepting a new alert

	// These are asked only for a hospital's medicine without directions.
	Unit     string `json:"unit,omitempty"`
	LongTerm bool   `json:"longTerm,omitzero"`
}

// setUnit also refuses to take an unstated duration for long-term.
func (in *adjustInput) setUnit(o *summary.Order) error {
	if o.Unit == "" && !slices.Contains(handover.DoseUnits, in.Unit) {
		return protocol.Refuse("unit-missing", "请选剂量单位").OnField("unit")
	}
	if in.LongTerm == (in.Days > 0) {
		return protocol.Refuse("days-missing", "请选长期用药，或填写剩余天数（1 到 366），二者选一").OnField("days")
	}
	o.Unit = cmp.Or(o.Unit, in.Unit)
	return nil
}

// Check implements care.Checked.
func (in adjustInput) Check() error {
	if len([]rune(in.Despite)) > maxReason {
		return protocol.Refuse("too-long", "这一项最多 %d 个字", maxReason).OnField("despite")
	}
	return nil
}

// readDose takes a dose in words as the order form does, and returns the lower end of a range.
func (in *adjustInput) readDose(d *care.Deed, e *summary.Entry) (low protocol.Decimal, err error) {
	if prescribing := care.Contributions[dosechange.AsPrescribed](d.Roster()); len(prescribing) > 0 && in.DoseText != "" {
		if low, in.Dose, err = prescribing[0].Dose(d, e, in.DoseText); err != nil {
			return "", err
		}
	}
	return low, checkDosage(in.Dose, in.Often, in.Days)
}

func (k checker) adjust(d *care.Deed, in adjustInput) error {
	u, err := in.read(d)
	if err != nil {
		return err
	}
	if !u.Holds() {
		return summaryChanged(in.Person)
	}
	if !u.adjustable() {
		return protocol.Refuse("not-adjustable", "%s不能直接调整，请停用后另开", u.Name)
	}
	if u.againstStop() {
		if err := needReason(in.Despite, "despite"); err != nil {
			return err
		}
	}
	u.entry.Order.LongTerm = in.Days == 0
	if !handover.LacksDirections(u.Statement) {
		u.entry.Order.Unit = u.unit()
	} else if err := in.setUnit(&u.entry.Order); err != nil {
		return err
	}
	low, err := in.readDose(d, u.entry)
	if err != nil {
		return err
	}
	to := chart.DosageOf(u.Order)
	to.Dose, to.Often, to.AsNeeded, to.Unmeasured = in.Dose, in.Often, false, to.Unmeasured && to.Dose == in.Dose
	to.DoseMin, to.Unmeasured = low, to.Unmeasured && low == ""
	to, _ = to.Choose()
	s, err := chart.AdjustedUse(d, u.entry, to)
	if err != nil {
		return err
	}
	s.Detail, s.Replaces = strings.TrimSpace(in.Despite), u.entry.SeenExcept(u.Beside)
	if in.Days > 0 {
		s.Until = care.Today(d).AddDate(0, 0, in.Days-1).Format(time.DateOnly)
	}
	accepted := len([]rune(s.Detail)) >= 2
	if err := k.checkAdjusted(d, &s, accepted); err != nil {
		return err
	}
	if prescribing := care.Contributions[dosechange.AsPrescribed](d.Roster()); len(prescribing) > 0 && !accepted {
		if err := prescribing[0].Check(d, &s, u.Order); err != nil {
			return err
		}
	}
	_, err = chart.RecordStatement(d, s)
	return err
}

// adjustable leaves out a prescribed formula or course of injections, which are made up from their prescription.
func (u use) adjustable() bool {
	injections := strings.HasPrefix(u.Order.Route, "4") && !u.Order.LongTerm
	return u.Order.Prescription == "" || u.Order.Medicine != "" && !injections
}

// unit is that of the dose. A report may have given none.
func (u use) unit() string { return cmp.Or(u.Order.Unit, handover.DoseUnits[0]) }

// checkAdjusted demands a reason for the alerts that a new dose raises, before the resident is told to take it.
func (k checker) checkAdjusted(d *care.Deed, s *summary.Statement, accepted bool) error {
	p, err := k.patient(d, d.Roster(), s.Person)
	if err != nil {
		return err
	}
	before, err := p.alerts(p.orders())
	if err != nil {
		return err
	}
	after, err := p.alerts(append(p.orders(), s))
	if err != nil {
		return err
	}
	for _, a := range slices.DeleteFunc(after, func(a alert) bool { return a.among(before) }) {
		if err := a.accept(d, s.Detail); err != nil {
			return err
		}
		if !accepted {
			// The code is logged, and the finding's own could name a disease.
			return protocol.Refuse("alert-new", a.Words, a.Args...).OnField("dose")
		}
	}
	return nil
}

package prescription

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/handover"
	"xiangyi/protocol/care/internal/noteplan"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

const (
	maxDecisions   = 10 // each takes up to three of a Change's 64 writes
	maxDecisionWhy = 60 // characters
	maxCourseDays  = 366
	switchReason   = "换药"
	useField       = "use"
)

// decisionsInput is what the order form says of the medicines in use. One that it does not name continues.
type decisionsInput struct {
	Stop    []string            `json:"stop,omitempty"`    // handles of summary entries
	Instead []string            `json:"instead,omitempty"` // as Stop, from an alert; the reason is switchReason
	Adjust  []string            `json:"adjust,omitempty"`  // see orderKey
	Keep    []string            `json:"keep,omitempty"`    // adopts a report, settles a dispute, or confirms an old order
	Use     map[string]useInput `json:"use,omitempty"`     // by the values of Stop and Adjust
}

type useInput struct {
	Dose     protocol.Decimal `json:"dose,omitempty"`
	DoseText string           `json:"doseText,omitempty" form:"words=dose"`
	Often    string           `json:"often,omitempty"`
	Why      string           `json:"why,omitempty"`
	Accept   bool             `json:"accept,omitzero"` // the serious alert of the new dose

	// These are asked only for a hospital's medicine without directions.
	Unit     string `json:"unit,omitempty"`
	LongTerm bool   `json:"longTerm,omitzero"`
	Days     int    `json:"days,omitzero"` // left of a course, today included
}

func (in *decisionsInput) keys() []string {
	return slices.Concat(in.Stop, in.Instead, in.Adjust, in.Keep)
}

// orderKey names one of an entry's orders in a form. Nearly always it is the entry's handle.
func orderKey(e *summary.Entry, order *summary.Statement) string {
	if order.ID == e.ID {
		return e.Handle()
	}
	return string(summary.DerivedID(care.ID(e.Handle()), string(order.ID)))
}

// formMedicines is the summary that the order form lists. A protected medicine is left out, since the note would name it.
func formMedicines(r protocol.Reader, person care.ID) (summary.Summary, error) {
	return chart.ShownSummary(care.WithoutProtected(r), person, summary.Medicine)
}

// decision is a statement that is yet to be stored.
type decision struct {
	summary.Statement
	handle string // of its entry
	was    summary.Order
}

func (c *decision) adjusts() bool { return c.Holds() && !c.Order.Equal(c.was) }

// resolve returns the decisions that can be read, and the errors of the others.
func (in *decisionsInput) resolve(r protocol.Reader, who care.Actor, person care.ID) (out []decision, _ error) {
	unknown := in.keys()
	if len(unknown) == 0 {
		return nil, nil
	}
	if len(unknown) > maxDecisions {
		return nil, protocol.Refuse("too-many", "一次最多处理 %d 种在用药品，其余的请保存后再处理", maxDecisions).OnField(useField)
	}
	if err := care.NeedConsent(r, who, person, care.ConsentHealth); err != nil {
		return nil, err
	}
	s, _, err := decidableMedicines(r, person)
	if err != nil {
		return nil, err
	}
	var errs []error
	for i := range s.Medicines {
		e := &s.Medicines[i]
		for _, order := range e.Holding() {
			unknown = slices.DeleteFunc(unknown, func(key string) bool { return key == orderKey(e, order) })
		}
		decided, err := in.decide(r, e)
		out, errs = append(out, decided...), append(errs, err)
	}
	if len(unknown) > 0 {
		errs = append(errs, protocol.Refuse("summary-changed", "在用药品刚有变动，请核对后重新选择").OnField(useField))
	}
	return out, care.JoinRefusals(errs...)
}

func (in *decisionsInput) decide(r protocol.Reader, e *summary.Entry) (out []decision, _ error) {
	handle := e.Handle()
	why := strings.Join(strings.Fields(in.Use[handle].Why), " ")
	if len([]rune(why)) > maxDecisionWhy {
		return nil, protocol.Refuse("too-long", "这一项最多 %d 个字", maxDecisionWhy).OnField(usePrefix(handle) + "why")
	}
	if slices.Contains(in.Instead, handle) {
		out = append(out, decision{e.Decide(summary.Stopped, cmp.Or(why, switchReason)), handle, e.Order})
	} else if slices.Contains(in.Stop, handle) {
		out = append(out, decision{e.Decide(summary.Stopped, why), handle, e.Order})
	}
	for _, order := range e.Holding() {
		key, chosen := orderKey(e, order), *e
		chosen.Statement = *order
		s := chosen.Decide(summary.Active, "")
		if slices.Contains(in.Adjust, key) {
			var err error
			if s, err = in.Use[key].adjusted(r, &chosen); err != nil {
				return nil, care.InField(usePrefix(key), err)
			}
			s.Detail = why
		} else if !slices.Contains(in.Keep, key) {
			continue
		} else if handover.LacksDirections(order) {
			return nil, protocol.Refuse("dose-missing", "%s：请对照医院原文，填写剂量、频次和疗程", e.Name).OnField(useField)
		}
		if slices.ContainsFunc(out, func(other decision) bool { return !s.Beside(&other.Statement) }) {
			return nil, contradiction(e.Name)
		}
		if e.StopDisputed() {
			if len([]rune(why)) < 2 {
				return nil, protocol.Refuse("reason-missing", "%s：另一位医生已停用，请写明继续使用的理由", e.Name).
					OnField(usePrefix(handle) + "why")
			}
			s.Detail = why
		}
		s.Replaces = e.SeenExcept(order.Beside)
		out = append(out, decision{s, handle, order.Order})
	}
	return out, nil
}

func usePrefix(key string) string { return useField + "." + key + "." }

func contradiction(name string) error {
	return protocol.Refuse("decisions-conflict", "%s：所选的处理互相矛盾，请只留一项", name).OnField(useField)
}

// adjustable leaves out a formula and a dose without a unit. Injections follow their prescription, so they need a new one.
func adjustable(o summary.Order) bool {
	line := chart.PrescriptionLine{Dosage: chart.DosageOf(o)}
	return o.Unit != "" && (o.LongTerm || !rx.GivenByStaff(&line))
}

func (in useInput) adjusted(r protocol.Reader, e *summary.Entry) (none summary.Statement, _ error) {
	if handover.LacksDirections(&e.Statement) {
		if err := in.setUnitAndDuration(r, e); err != nil {
			return none, err
		}
	} else if !adjustable(e.Order) {
		return none, protocol.Refuse("not-adjustable", "%s不能直接调整，请停用后另开", e.Name)
	}
	line, err := adjustedLine(r, e, in.Dose, in.DoseText)
	if err != nil {
		return none, err
	}
	line.Often, line.AsNeeded = in.Often, false
	if dose, _ := line.Dose.Float(); dose <= 0 {
		return none, protocol.Refuse("dose-missing", "请写每次用多少").OnField("dose")
	}
	to, known := line.Choose()
	if !known || rx.SingleDose(to.Often) {
		return none, protocol.Refuse("often-missing", "请选多久用一次").OnField("often")
	}
	if e.Order.LongTerm && e.Order.Prescription != "" { // only a part of the prescription may have been handed out
		if e.Until, err = suppliedUntil(r, &e.Statement); err != nil {
			return none, err
		}
	}
	s, err := chart.AdjustedUse(r, e, to)
	if err != nil {
		return none, err
	}
	if s.Order.Equal(e.Order) {
		return none, protocol.Refuse("dose-unchanged", "%s：剂量和频次都没有变，请修改或取消调整", e.Name).OnField("dose")
	}
	return s, nil
}

// setUnitAndDuration takes from the doctor what an adjustment would otherwise keep from the order.
func (in useInput) setUnitAndDuration(r protocol.Reader, e *summary.Entry) error {
	if e.Order.Unit == "" && !slices.Contains(handover.DoseUnits, in.Unit) {
		return protocol.Refuse("unit-missing", "请选剂量单位").OnField("unit")
	}
	if in.Days < 0 || in.Days > maxCourseDays || in.LongTerm == (in.Days > 0) {
		return protocol.Refuse("days-missing", "请选长期用药，或填写剩余天数（1 到 366），二者选一").OnField("days")
	}
	e.Order.Unit, e.Order.LongTerm, e.Order.Days, e.Until = cmp.Or(e.Order.Unit, in.Unit), in.LongTerm, in.Days, ""
	if !in.LongTerm {
		e.Until = care.Today(r).AddDate(0, 0, in.Days-1).Format(time.DateOnly)
	}
	return nil
}

// decisionWords is a decision as the note states it.
func decisionWords(s *summary.Statement) string {
	if !s.Holds() {
		return chart.StopWords(s)
	}
	words := fmt.Sprintf("%s，今后%s", s.Title(), rx.UsageWords(s.Order))
	if adoptedCourse := !s.Order.LongTerm && s.Order.Prescription == "" && s.Until != ""; adoptedCourse {
		words += "，" + fmt.Sprintf("用到 %s", s.Until)
	}
	if s.Detail != "" {
		words += "（" + s.Detail + "）"
	}
	return words + "。"
}

// Decisions words what the order decides about the medicines in use, for the note that is saved with it.
func (o Order) Decisions(d *care.Deed, person care.ID) (words []string, _ error) {
	decided, err := o.resolveAdopted(d, person)
	if err != nil {
		return nil, care.InField(forms.OrderField, err)
	}
	for i := range decided {
		words = append(words, decisionWords(&decided[i].Statement))
	}
	return words, nil
}

// stateDecisions stores the decisions with the actor's note as their source.
func (o *Order) stateDecisions(d *care.Deed, note care.ID) error {
	if len(o.keys()) == 0 {
		return nil
	}
	visit, err := draftFrom(d, note)
	if err != nil {
		return err
	}
	visit.PrescriptionTerms = o.PrescriptionTerms
	decided, err := o.resolveAdopted(d, visit.Person)
	if err != nil {
		return err
	}
	if err := o.applyToRenewals(d, visit.Person, decided); err != nil {
		return err
	}
	for _, k := range care.Contributions[rosterChecker](d.Roster()) {
		if err := needAccepted(d, k.Checker, visit, decided, o.Use); err != nil {
			return err
		}
	}
	var stops []care.ID
	for _, c := range decided {
		c.Source = chart.VisitNoteKind.Ref(note)
		id, err := chart.RecordStatement(d, c.Statement)
		if err != nil {
			return err
		}
		if !c.Holds() {
			stops = append(stops, id)
		}
	}
	if err := o.tellAbsent(d, visit.Person, stops); err != nil {
		return err
	}
	return cancelEmptied(d, decided)
}

// amendNote states new decisions in a saved note, and takes a mistaken one back. The note then needs a new signature.
func (in *composeInput) amendNote(d *care.Deed) error {
	visit, err := draftFrom(d, in.Note)
	if err != nil {
		return err
	}
	added, err := in.Order.Decisions(d, visit.Person)
	if err != nil {
		return err
	}
	undone, err := in.undo(d, visit.Person)
	if err != nil {
		return err
	}
	editors := care.Contributions[noteplan.Editor](d.Roster())
	if len(editors) == 0 {
		return errors.New("amend a note: no service keeps notes")
	}
	return editors[0].Edit(d, in.Note, func(plan string) string {
		if undone != "" {
			plan = noteplan.Undo(plan, undone)
		}
		return noteplan.Add(plan, added...)
	})
}

// undo returns the words of the decision that it took back, if any.
func (in *composeInput) undo(d *care.Deed, person care.ID) (string, error) {
	if in.Undo == "" {
		return "", nil
	}
	s, err := chart.SummaryOf(d, person, summary.Medicine)
	if err != nil {
		return "", err
	}
	decided := decisionsOf(&s, in.Note)
	for _, mistake := range decided {
		if string(mistake.ID) != in.Undo {
			continue
		}
		if _, err := chart.RecordStatement(d, mistake.Undo()); err != nil {
			return "", err
		}
		return decisionWords(mistake), redraftEmptied(d, in.Note, mistake, decided)
	}
	return "", protocol.Refuse("summary-changed", "在用药品刚有变动，请核对后重新选择")
}

// decisionsOf lists a note's decisions that nothing has replaced.
func decisionsOf(s *summary.Summary, note care.ID) (out []*summary.Statement) {
	for _, e := range s.Entries() {
		for _, c := range e.Current {
			if c.Stored && c.Source == chart.VisitNoteKind.Ref(note) {
				out = append(out, c)
			}
		}
	}
	return out
}

// placeWithDecisions saves the order form of a saved visit that decides about a medicine in use.
func (in *composeInput) placeWithDecisions(d *care.Deed) error {
	if err := in.amendNote(d); err != nil {
		return err
	}
	return in.Order.place(d, in.Note, savedDraft{in.Prescription, in.Revision})
}

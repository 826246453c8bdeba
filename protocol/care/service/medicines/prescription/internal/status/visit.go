package status

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
)

// Visit is what the records say of a visit.
type Visit struct {
	NoteUnsigned bool
	Orders       []Order
	Courses      []Course

	Treatments int      // ordered, and neither performed nor declined
	Unused     care.Fen // paid for treatments that were declined

	TestAwaited  bool // one of the Treatments is a test
	ResultUnread bool
	Stops        []protocol.Kind // what each open task is about: a positive skin test, or a dose that was not completed

	Money    []billing.MoneyStep // of its account, and of prescriptions that are paid apart from it
	Estimate bool                // the insurer's estimate waits at the checkout
	Fees     care.Fen            // what a checkout without medicines would charge
}

// Order is one of a visit's prescriptions.
type Order struct {
	Prescription
	MayIssue bool // its prescriber may hand it out before its review
	Away     bool // the patient chose another place or a delivery
}

// Step is something that is open on a visit.
type Step struct {
	Mark   screen.Mark
	By     Actor
	Button string // zh-CN; empty: the station's staff wait
	ToDo   string // zh-CN, for the resident; may be empty

	Fen   care.Fen // the amount that Mark speaks of
	Order care.ID  // whose money is open

	priority priority
}

func (c Code) step() Step { return Step{Mark: c.Mark(), ToDo: c.ToDo()}.with(words[c].task) }

func (s Step) with(t task) Step {
	s.priority, s.By, s.Button = t.priority, t.by, t.button
	return s
}

// Dispenses reports whether the step is a checkout with medicines.
func (s Step) Dispenses() bool { return s.priority == toDispense }

// Next is the most pressing step, or that of Finished.
func (v *Visit) Next() Step { return v.first(func(Step) bool { return true }) }

// NextForResident is the most pressing step that concerns the resident.
func (v *Visit) NextForResident() Step { return v.first(func(s Step) bool { return s.ToDo != "" }) }

// AlsoOwed reports whether Next hides a debt or refund.
func (v *Visit) AlsoOwed() bool {
	next := v.Next()
	return slices.ContainsFunc(v.steps(), func(s Step) bool { return s.Fen > 0 && s.By == Counter && s != next })
}

func (v *Visit) first(wanted func(Step) bool) Step {
	steps := slices.DeleteFunc(v.steps(), func(s Step) bool { return !wanted(s) })
	steps = slices.Insert(steps, 0, Finished.step()) // it wins over other closed steps
	return slices.MaxFunc(steps, func(a, b Step) int { return cmp.Compare(a.priority, b.priority) })
}

// awaitsConclusion reports whether the doctor has ordered only tests so far, and signs after their results. One
// signature and one bill then cover the whole visit.
func (v *Visit) awaitsConclusion() bool { return v.NoteUnsigned && v.TestAwaited && len(v.Orders) == 0 }

func (v *Visit) steps() (out []Step) {
	if v.NoteUnsigned && !v.awaitsConclusion() {
		out = append(out, NoteUnsigned.step())
	}
	for _, money := range v.Money {
		out = append(out, moneyStep(money))
	}
	if v.Estimate {
		out = append(out, EstimateOpen.step())
	}
	if v.Unused > 0 {
		refund := FeeToReturn.step()
		refund.Fen = v.Unused
		out = append(out, refund)
	}
	if v.Fees > 0 && !v.awaitsConclusion() {
		out = append(out, Uncharged.step())
	}
	for _, about := range v.Stops {
		code := DoseStopped
		if about == chart.KindSkinTest {
			code = PositiveUnread
		}
		out = append(out, code.step())
	}
	if v.ResultUnread {
		out = append(out, ResultReady.step())
	}
	if v.Treatments > 0 && v.TestAwaited {
		out = append(out, ResultAwaited.step())
	} else if v.Treatments > 0 {
		out = append(out, TreatmentDue.step())
	}
	for i := range v.Courses {
		out = append(out, v.Courses[i].Step())
	}
	for i := range v.Orders {
		out = append(out, v.Orders[i].step())
	}
	return out
}

func (o *Order) step() Step {
	code := o.Code()
	switch {
	case o.Stage == InReview && o.MayIssue:
		return code.step().with(task{toDispense, Author, dispense.button})
	case o.Away:
		return CollectedAway.step()
	case code == DispensedUnreviewed && o.has(Line.remainsToTakeHome):
		return RemainderInReview.step()
	}
	return code.step()
}

func moneyStep(m billing.MoneyStep) Step {
	if m.State == "" {
		return Finished.step()
	}
	text, _, _ := strings.Cut(m.Words, " %s") // the amount stands beside the mark
	step := Step{Mark: screen.Mark{Kind: screen.Warn, Text: text}, Fen: m.Fen, Order: m.Order, ToDo: moneyToDo[m.State]}
	if m.Waits {
		step.Mark.Kind = screen.Calm
		return step.with(task{waiting, Payer, ""})
	}
	return step.with(task{toSettle, Counter, m.Button})
}

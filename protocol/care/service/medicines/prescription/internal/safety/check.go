package safety

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/clinical"
)

// Checker runs the safety checks. Judge is the medicine service's rules, and Roster has the services that know the
// patient's facts.
type Checker struct {
	Judge  chart.CheckMedicines
	Roster []care.Service // who knows allergies
}

// Check is a prescription with all that its safety check rests on. A caller may amend Course and Waiting before Run.
type Check struct {
	*rx.Case
	Course  chart.Course
	Waiting []OtherOrder    // signed and not handed out, and the draft that is signed together with this one
	Found   []chart.Finding // by Run: all alerts and gaps, the gravest first

	patient *Patient
	running []chart.PrescriptionLine // of other prescriptions' infusions
	holds   []rx.Hold                // nil unless it awaits its hand-out
}

type checkKey struct{ id, state, content string }

// Assess loads a prescription's check, and runs it. The sheet, the checkout and the signature of one page share the run,
// so the caller may change only the lists Waiting and Found.
func (k *Checker) Assess(r protocol.Reader, c *rx.Case) (*Check, error) {
	content, err := protocol.Encode(&c.Prescription)
	if err != nil {
		return nil, err
	}
	shared, err := care.OncePerView(r, checkKey{string(c.ID), string(c.State), string(content)}, func() (*Check, error) {
		check, err := k.Load(r, c)
		if err != nil {
			return nil, err
		}
		return check, check.Run(r)
	})
	if err != nil {
		return nil, err
	}
	check := *shared
	check.Case, check.Waiting, check.Found = c, slices.Clone(check.Waiting), slices.Clone(check.Found)
	return &check, nil
}

// Findings is the Found of Assess.
func (k *Checker) Findings(r protocol.Reader, c *rx.Case) ([]chart.Finding, error) {
	check, err := k.Assess(r, c)
	if err != nil {
		return nil, err
	}
	return check.Found, nil
}

// OwnFindings leaves out prescriptions that were signed later with a reason. Those answer for their interactions
// with this one, whose doctor could not have known of them.
func (k *Checker) OwnFindings(r protocol.Reader, c *rx.Case) ([]chart.Finding, error) {
	check, err := k.Assess(r, c)
	if err != nil {
		return nil, err
	}
	all := len(check.Waiting)
	check.Waiting = slices.DeleteFunc(check.Waiting, func(o OtherOrder) bool {
		return AwaitsHandout(c) && o.Why != "" && !o.Review.Signed.Before(c.Review.Signed)
	})
	if len(check.Waiting) < all {
		err = check.Run(r)
	}
	return check.Found, err
}

// Run sets Found. It reads the catalogue, the rules and what r's viewer has opened, and no more of the patient.
func (c *Check) Run(r protocol.Reader) error {
	course, protected := c.withOtherOrders()
	judged, err := c.patient.judge(care.Unmasked(r), course)
	if err != nil {
		return err
	}
	list, err := rx.Reconcile(care.Unmasked(r), c.Case, &course.Facts.Summary)
	if err != nil {
		return err
	}
	found := append(judged, list.Findings(r.Now())...)
	sorting.SortStableFunc(found, func(a, b chart.Finding) int { return cmp.Compare(b.Grade, a.Grade) })
	hideProtectedConflicts(found, protected)
	found = slices.DeleteFunc(append(found, c.remarks(r.Now())...), c.concernsOnlyStoppedLines)
	found = append(WithoutAnsweredTests(found, c.holds), c.patient.gaps...)
	if err := withholdProtected(r, c.Person, found); err != nil {
		return err
	}
	c.Found = found
	return nil
}

// withOtherOrders is the course with the waiting prescriptions, the running infusions and the formulas in use, whose
// herbs are checked one by one. The protected medicines are checked, but not named.
func (c *Check) withOtherOrders() (course chart.Course, protected []care.ID) {
	course, protected = c.Course, protectedMedicines(&c.Course.Facts.Summary)
	course.Taking, course.Facts.Outside = slices.Clone(course.Taking), slices.Clone(course.Facts.Outside)
	others := slices.Clone(c.Waiting)
	for _, e := range course.Facts.Summary.Medicines {
		formula, here := c.patient.formulas[formulaOf(&e)]
		if !here {
			continue
		}
		course.Facts.Outside = slices.DeleteFunc(course.Facts.Outside, func(o chart.OutsideMedicine) bool { return o.Name == e.Name })
		if formula.ID != c.ID {
			others = append(others, formula)
		}
	}
	for i := range others {
		for _, l := range others[i].Lines {
			course.Taking = append(course.Taking, l.Medicine)
			if others[i].locked {
				protected = append(protected, l.Medicine)
			}
		}
	}
	course.Infusions = c.otherInfusions()
	return course, protected
}

// protectedMedicines are the products in use whose orders are specially protected.
func protectedMedicines(s *summary.Summary) (out []care.ID) {
	for i := range s.Medicines {
		for _, order := range s.Medicines[i].Holding() {
			if order.Protected {
				out = append(out, order.Order.Medicine)
			}
		}
	}
	return out
}

const protectedConflictWords = "与受特别保护的处方上的药可能有冲突，请打开那张处方核对"

func hideProtectedConflicts(found []chart.Finding, protected []care.ID) {
	for i := range found {
		if f := &found[i]; slices.ContainsFunc(f.With, func(id care.ID) bool { return slices.Contains(protected, id) }) {
			*f = chart.Finding{Code: f.Code, Grade: f.Grade, Lines: f.Lines, Unchecked: f.Unchecked, Words: protectedConflictWords}
		}
	}
}

// remarks are the findings that need no rule.
func (c *Check) remarks(now time.Time) (found []chart.Finding) {
	for i := range c.Lines {
		if slices.ContainsFunc(c.Waiting, func(o OtherOrder) bool { return rx.LineIndex(&o.Prescription, c.Lines[i].Medicine) >= 0 }) {
			found = append(found, chart.Finding{
				Code: "prescribed-twice", Grade: chart.GradeInfo, Lines: []int{i}, Words: "另一张尚未取药的处方上也有这种药",
			})
		}
	}
	if parts.AgeText(c.Course.Birth, now) == "" {
		found = append(found, chart.Finding{
			Code: "age-unchecked", Grade: chart.GradeInfo, Unchecked: true, Words: "年龄不详，年龄禁忌和儿童剂量未核对",
		})
	}
	if allergies := c.Course.Facts.Allergies; len(allergies) == 0 || allergies[0].Unknown || allergies[0].Held {
		found = append(found, chart.Finding{
			Code: "allergy-unknown", Grade: chart.GradeInfo, Unchecked: true, Words: "过敏史不详，不能排除药物过敏",
		})
	}
	return found
}

// concernsOnlyStoppedLines reports an alert about lines which nobody will get. The allergy that a positive test records
// would otherwise hold up the rest of a signed prescription.
func (c *Check) concernsOnlyStoppedLines(f chart.Finding) bool {
	goesOut := func(i int) bool { return c.holds == nil || c.holds[i] != rx.HoldPositive }
	return len(f.Lines) > 0 && !slices.ContainsFunc(f.Lines, goesOut)
}

// WithoutAnsweredTests drops the reminder of a skin test that was read or spared. Without holds it drops none.
func WithoutAnsweredTests(found []chart.Finding, holds []rx.Hold) []chart.Finding {
	return slices.DeleteFunc(slices.Clone(found), func(f chart.Finding) bool {
		return f.Code == "skin-test" && holds != nil && holds[f.Lines[0]] != rx.HoldUntested
	})
}

// ChildWeight is the weight by which pages show doses per kilogram: zero for an adult.
func (c *Check) ChildWeight(now time.Time) float64 {
	if years, known := clinical.AgeAt(c.Course.Birth, now.In(care.Zone)).Years(); known && years >= 18 {
		return 0
	}
	return c.Course.WeightKg
}

// AllergicTo lists the medicines with a serious allergy alert. No page or paper asks for their skin test, since the test
// itself can cause anaphylaxis.
func (k *Checker) AllergicTo(r protocol.Reader, c *rx.Case) (medicines []care.ID, _ error) {
	if k.Judge == nil || !slices.ContainsFunc(c.Lines, func(l chart.PrescriptionLine) bool { return l.Test == rx.TestBefore }) {
		return nil, nil
	}
	found, err := k.Findings(r, c)
	for _, f := range found {
		if f.SeriousAllergy() {
			medicines = append(medicines, c.Lines[f.Lines[0]].Medicine)
		}
	}
	return medicines, err
}

// MaxVerified limits the reason for passing an alert.
const MaxVerified = 200 // characters

// NewAlertWords asks for that reason.
const NewAlertWords = "审核后出现了新的用药警示。请先向开方医生核实；仍要发药，请用 2 到 200 个字写明理由"

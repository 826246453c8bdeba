package safety

import (
	"cmp"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// Findings are all alerts and gaps of a prescription, the gravest first.
func (k *Checker) Findings(r protocol.Reader, c *rx.Case) ([]chart.Finding, error) {
	_, found, err := k.Assess(r, c)
	return found, err
}

// Assess is findings with the course that was checked.
func (k *Checker) Assess(r protocol.Reader, c *rx.Case) (chart.Course, []chart.Finding, error) {
	others, err := PendingCases(care.Unmasked(r), c)
	if err != nil {
		return chart.Course{}, nil, err
	}
	return k.assessWith(r, c, others)
}

func (k *Checker) assessWith(r protocol.Reader, c *rx.Case, others []rx.Case) (chart.Course, []chart.Finding, error) {
	course, err := k.Course(care.Unmasked(r), c)
	if err != nil {
		return course, nil, err
	}
	return k.AssessCourse(r, c, course, others)
}

// AssessCourse checks a prescription against given facts, and against the patient's other prescriptions.
func (k *Checker) AssessCourse(r protocol.Reader, c *rx.Case, course chart.Course, others []rx.Case) (chart.Course, []chart.Finding, error) {
	found, err := k.check(care.Unmasked(r), c, course, others)
	if err == nil {
		found, err = withoutStoppedLines(r, c, found)
	}
	if err != nil {
		return course, nil, err
	}
	gaps, err := historyGaps(r, c.Person)
	if err != nil {
		return course, nil, err
	}
	found = append(found, gaps...)
	return course, found, withholdProtected(r, c.Person, found)
}

// OwnFindings leaves out prescriptions that were signed later with a reason. Those answer for their interactions
// with this one, whose doctor could not have known of them.
func (k *Checker) OwnFindings(r protocol.Reader, c *rx.Case) ([]chart.Finding, error) {
	others, err := PendingCases(care.Unmasked(r), c)
	if err != nil {
		return nil, err
	}
	others = slices.DeleteFunc(others, func(o rx.Case) bool {
		return AwaitsHandout(c) && o.Why != "" && !o.Review.Signed.Before(c.Review.Signed)
	})
	_, found, err := k.assessWith(r, c, others)
	return found, err
}

// AwaitsHandout reports whether a prescription is signed, valid and not yet handed out.
func AwaitsHandout(c *rx.Case) bool {
	return c.State == medicationrequest.Second || c.State == medicationrequest.Sent || c.State == medicationrequest.Good
}

// PendingCases lists the person's other signed, unexpired prescriptions that have not been handed out, and the draft that
// is signed together with this one.
func PendingCases(r protocol.Reader, c *rx.Case) (out []rx.Case, err error) {
	found, err := care.All(r, chart.PrescriptionKind, chart.PrescriptionsByPerson.For(c.Person).Since(r.Now().AddDate(0, 0, -rx.MaxValidDays)))
	for i := 0; i < len(found) && err == nil; i++ {
		other := rx.Case{Prescription: found[i].Value, ID: found[i].Ref.ID, Rec: found[i].Record}
		if err = rx.LoadState(r, &other); other.ID != c.ID && (AwaitsHandout(&other) || signedWith(c, &other)) {
			out = append(out, other)
		}
	}
	return out, err
}

// signedWith reports whether two drafts are a visit's medicines and its formula.
func signedWith(c *rx.Case, other *rx.Case) bool {
	drafts := c.State == medicationrequest.Draft && other.State == medicationrequest.Draft
	return drafts && c.Note == other.Note && (c.Formula == nil) != (other.Formula == nil)
}

const protectedConflictWords = "与受特别保护的处方上的药可能有冲突，请打开那张处方核对"

func (k *Checker) check(r protocol.Reader, c *rx.Case, course chart.Course, others []rx.Case) ([]chart.Finding, error) {
	protected := protectedMedicines(&course.Facts.Summary) // checked, but not named
	waiting := len(others)
	formulas, err := formulasTaken(r, &course)
	if err != nil {
		return nil, err
	}
	others = slices.Concat(others, slices.DeleteFunc(formulas, func(f rx.Case) bool { return f.ID == c.ID }))
	for i := range others {
		locked, err := care.LockedRef(r, others[i].Rec.Ref)
		if err != nil {
			return nil, err
		}
		if others[i].Lines, err = linesToCome(r, &others[i]); err != nil {
			return nil, err
		}
		for _, l := range others[i].Lines {
			course.Taking = append(course.Taking, l.Medicine)
			if locked {
				protected = append(protected, l.Medicine)
			}
		}
	}
	course.Infusions, err = otherInfusions(r, c, others[:waiting])
	if err != nil {
		return nil, err
	}
	found, err := k.Judge(r, course)
	if err != nil {
		return nil, err
	}
	decided, err := rx.DecisionFindings(r, c, &course.Facts.Summary)
	if err != nil {
		return nil, err
	}
	found = append(found, decided...)
	sorting.SortStableFunc(found, func(a, b chart.Finding) int { return cmp.Compare(b.Grade, a.Grade) })
	for i := range found {
		if f := &found[i]; slices.ContainsFunc(f.With, func(id care.ID) bool { return slices.Contains(protected, id) }) {
			*f = chart.Finding{
				Code: f.Code, Grade: f.Grade, Lines: f.Lines, Unchecked: f.Unchecked,
				Words: protectedConflictWords,
			}
		}
	}
	for i := range c.Lines {
		if slices.ContainsFunc(others[:waiting], func(o rx.Case) bool { return rx.LineIndex(&o.Prescription, c.Lines[i].Medicine) >= 0 }) {
			found = append(found, chart.Finding{
				Code: "prescribed-twice", Grade: chart.GradeInfo, Lines: []int{i}, Words: "另一张尚未取药的处方上也有这种药",
			})
		}
	}
	if parts.AgeText(course.Birth, r.Now()) == "" {
		found = append(found, chart.Finding{
			Code: "age-unchecked", Grade: chart.GradeInfo, Unchecked: true, Words: "年龄不详，年龄禁忌和儿童剂量未核对",
		})
	}
	if allergies := course.Facts.Allergies; len(allergies) == 0 || allergies[0].Unknown || allergies[0].Held {
		found = append(found, chart.Finding{
			Code: "allergy-unknown", Grade: chart.GradeInfo, Unchecked: true, Words: "过敏史不详，不能排除药物过敏",
		})
	}
	return found, nil
}

// linesToCome leaves out what a skin test or a doctor has stopped, since nobody will get it.
func linesToCome(r protocol.Reader, c *rx.Case) (out []chart.PrescriptionLine, _ error) {
	holds, err := rx.ReadHolds(r, c)
	if err != nil {
		return nil, err
	}
	stops, err := rx.StoppedInjections(r, c)
	if err != nil {
		return nil, err
	}
	for i := range c.Lines {
		if holds[i] != rx.HoldPositive && stops[i] == "" {
			out = append(out, c.Lines[i])
		}
	}
	return out, nil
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

// formulasTaken lists the prescriptions of the formulas on a person's medication list, and takes those entries out of
// the unknown medicines: their herbs are checked one by one.
func formulasTaken(r protocol.Reader, course *chart.Course) (out []rx.Case, err error) {
	for _, t := range course.Facts.Summary.Medicines {
		if t.Order.Medicine != "" || t.Order.Prescription == "" {
			continue
		}
		c, err := rx.Read(r, t.Order.Prescription)
		if _, absent := protocol.AsRefusal(err); absent {
			continue
		} else if err != nil {
			return nil, err
		}
		out = append(out, c)
		course.Facts.Outside = slices.DeleteFunc(slices.Clone(course.Facts.Outside), func(o chart.OutsideMedicine) bool { return o.Name == t.Name })
	}
	return out, err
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

// Checker runs the safety checks. Judge is the medicine service's rules, and Roster has the services that know the
// patient's facts.
type Checker struct {
	Judge  chart.CheckMedicines
	Roster []care.Service // who knows allergies
}

// withoutStoppedLines drops the alerts that concern only lines which nobody will get. The allergy that a positive test
// records would otherwise hold up the rest of a signed prescription.
func withoutStoppedLines(r protocol.Reader, c *rx.Case, found []chart.Finding) ([]chart.Finding, error) {
	if !AwaitsHandout(c) {
		return found, nil
	}
	holds, err := rx.ReadHolds(r, c)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(found, func(f chart.Finding) bool {
		return len(f.Lines) > 0 && !slices.ContainsFunc(f.Lines, func(i int) bool { return holds[i] != rx.HoldPositive })
	}), nil
}

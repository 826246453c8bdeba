package advice

import (
	"fmt"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/care/service/education/advice/internal/medication"
	"xiangyi/protocol/care/service/education/advice/knowledge"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/triage"
)

// Checks are the prescription checks for medicines that are named rather than ordered. Finding.Lines index them.
type Checks func(r protocol.Reader, c chart.Course, named []chart.Medicine) ([]chart.Finding, error)

// maxNamed bounds the work of the checks. No finding never reads as permission, also for the names beyond it.
const maxNamed = 8

// medicineAlert is a finding in a resident's words.
type medicineAlert struct {
	care.Sentence
	Heading  string // zh-CN; replaces the general one if the alert leads
	Serious  bool
	Rule     care.Sentence // what the doctor would read, if it may be shown
	Citation string
}

// medicineAnswer is what a page says about the medicines that its question names.
type medicineAnswer struct {
	Named    bool
	Alerts   []medicineAlert // the gravest findings first
	RuledOut bool            // a serious alert holds for all that a name can mean, so general advice would mislead
	Allergic bool
	IfOwn    bool // the chart was used although the question mentions a relative
	Doses    *medication.DoseCard
}

// Serious reports whether a doctor would have to justify the medicine.
func (m medicineAnswer) Serious() bool {
	return slices.ContainsFunc(m.Alerts, func(a medicineAlert) bool { return a.Serious })
}

// statesDose reports whether the question says which situation on the dose card it is about.
func (m medicineAnswer) statesDose() bool { return m.Doses != nil && m.Doses.Stated != nil }

// answersBetter reports a mishap, about which the dose card knows more than any article.
func (m medicineAnswer) answersBetter() bool { return m.statesDose() && m.Doses.Stated.Mishap }

// overrules reports an article whose general advice may permit what a finding has ruled out. One for children or for
// pregnancy already has their limits, and first aid is needed whatever the patient takes.
func (m medicineAnswer) overrules(a *knowledge.Article) bool {
	hasLimits := !a.Fits(triage.Adult) && !m.Allergic
	return m.RuledOut && !hasLimits && a.Category != knowledge.FirstAid
}

// checkedLine is one medicine that a name can mean.
type checkedLine struct {
	name     medication.Name
	medicine chart.Medicine
	taken    bool // the summary has it, unprotected
}

// label never names a medicine from the chart, only the question's word and a class's common member.
func (l checkedLine) label() string {
	if len(l.name.Members) < 2 || l.taken {
		return l.name.Word
	}
	return fmt.Sprintf("%s（如%s）", l.name.Word, l.medicine.Generic)
}

// means reports whether a name stands for a medicine of the chart. A class does so only if it is taken long-term.
func means(name medication.Name, order *summary.Statement) bool {
	substances := order.Substances()
	sameCode := func(a, b clinical.Substance) bool { return a.Code == b.Code }
	same := len(name.Members) == 1 && slices.EqualFunc(name.Substances(), substances, sameCode)
	return same || name.LongTerm && name.Class.Contains(substances...)
}

func linesFor(names []medication.Name, known *summary.Summary) (out []checkedLine) {
	for _, name := range names {
		var own []checkedLine
		for i := range known.Medicines {
			for _, order := range known.Medicines[i].Holding() {
				if !order.Protected && means(name, order) {
					medicine := chart.Medicine{Generic: order.Name, Ingredients: strings.Fields(order.Code)}
					own = append(own, checkedLine{name, medicine, true})
				}
			}
		}
		if out = append(out, own...); len(own) > 0 {
			continue
		}
		for _, member := range name.Members {
			out = append(out, checkedLine{name: name, medicine: chart.Medicine{Generic: member}})
		}
	}
	return out
}

// checkMedicines runs the medicines that a question names through the prescription checks, for its patient.
func (s *service) checkMedicines(l *care.Look, q *Inquiry, said screening.Complaint) (m medicineAnswer, err error) {
	names := medication.Named(q.aboutPatient())
	var lines []checkedLine
	if m.Named = len(names) > 0; m.Named && s.checks != nil {
		who, err := s.patientOf(l, q, said)
		if err != nil {
			return m, err
		}
		if who.statesAllergy {
			names = medication.WithoutAllergens(names, q.aboutPatient())
		}
		lines, m.IfOwn = linesFor(names[:min(len(names), maxNamed)], &who.course.Facts.Summary), who.assumed
		if err := s.addAlerts(l, &m, who, lines); err != nil {
			return m, err
		}
		m.addStatuses(who, names)
	}
	var substances []clinical.Substance
	for _, name := range names {
		substances = append(substances, name.Substances()...)
	}
	m.Doses = medication.DoseCardFor(q.Text, q.aboutPatient(), substances, m.RuledOut)
	if m.Doses == nil {
		return m, nil
	}
	for _, caution := range m.Doses.Cautions {
		m.Alerts = append(m.Alerts, medicineAlert{Sentence: sentence(caution)})
	}
	return m, nil
}

func (s *service) addAlerts(l *care.Look, m *medicineAnswer, who patient, lines []checkedLine) error {
	medicines := make([]chart.Medicine, len(lines))
	for i, line := range lines {
		medicines[i] = line.medicine
	}
	found, err := s.checks(care.Unmasked(l), who.course, medicines)
	if err != nil {
		return fmt.Errorf("check the medicines of a question: %w", err)
	}
	sorting.SortStableFunc(found, func(a, b chart.Finding) int { return findingRank(b) - findingRank(a) })
	seen := map[string]bool{}
	for _, f := range slices.DeleteFunc(found, func(f chart.Finding) bool { return isNoise(f, lines) }) {
		first, last := lines[f.Lines[0]], lines[f.Lines[len(f.Lines)-1]]
		alert := who.alert(f, first, last)
		once := first.name.Key + last.name.Key // the gravest finding about a name, or a pair, says enough
		if seen[once] {
			continue
		}
		seen[once], m.Alerts = true, append(m.Alerts, alert)
		m.Allergic = m.Allergic || f.SeriousAllergy()
		definite := func(l checkedLine) bool { return len(l.name.Members) == 1 || l.taken }
		m.RuledOut = m.RuledOut || alert.Serious && definite(first) && definite(last)
	}
	if who.youngest == "" {
		return nil
	}
	who.course.Birth = who.youngest
	if found, err = s.checks(care.Unmasked(l), who.course, medicines); err != nil {
		return fmt.Errorf("check the medicines of a question: %w", err)
	}
	for _, f := range found {
		line := lines[f.Lines[0]]
		if once := line.name.Key + line.name.Key; f.Code == "age-low" && !seen[once] {
			alert := medicineAlert{Sentence: sentence("%s要看孩子的年龄：%s。", line.label(), f.Words)}
			seen[once], m.Alerts = true, append(m.Alerts, alert)
		}
	}
	return nil
}

func findingRank(f chart.Finding) int {
	if f.SeriousAllergy() {
		return int(chart.GradeBlocked) + 1
	}
	return int(f.Grade)
}

// isNoise reports a finding between the alternatives of one name, or a minor one about a medicine that the doctor has
// already chosen, or about an old person's use of a whole class.
func isNoise(f chart.Finding, lines []checkedLine) bool {
	first, last := lines[f.Lines[0]], lines[f.Lines[len(f.Lines)-1]]
	if len(f.Lines) > 1 {
		return first.name.Key == last.name.Key || first.name.LongTerm && first.name.Includes(last.name) ||
			last.name.LongTerm && last.name.Includes(first.name)
	}
	minor := f.Grade < chart.GradeNeedsReason
	return minor && (first.taken || f.Code == "age-high" && len(first.name.Members) > 1)
}

func sentence(words string, args ...any) care.Sentence {
	return care.Sentence{Words: words, Args: args}
}

// alert words a finding for a resident, since a rule's own text tells a doctor what to stop or change. A finding that
// rests on a protected record gives no reason. Nor does any from the chart to a relative, to whom the difference would
// give the protected ones away. An allergen is never named.
func (p patient) alert(f chart.Finding, first, last checkedLine) medicineAlert {
	name := first.label()
	a := medicineAlert{Serious: f.Grade >= chart.GradeNeedsReason, Rule: sentence(f.Words, f.Args...), Citation: f.Citation}
	pick := func(serious, minor string, args ...any) care.Sentence {
		if a.Serious {
			return sentence(serious, args...)
		}
		return sentence(minor, args...)
	}
	protected := slices.ContainsFunc(f.Basis, func(s care.FactSource) bool { return s.Protected }) ||
		slices.ContainsFunc(f.Statements, func(s *summary.Statement) bool { return s.Protected })
	allergy := strings.HasPrefix(string(f.Code), "allergy")
	withOther := len(f.With) > 0 || slices.ContainsFunc(f.Basis, func(s care.FactSource) bool { return s.Ref.Kind == chart.KindMedicationStatement })
	fromChart := len(f.Basis) > 0 || withOther
	switch condition, _, hasCondition := strings.Cut(f.Words, "："); {
	case f.Code == "allergy" && p.statesAllergy:
		a.Sentence, a.Rule = sentence("对这种药或同类药过敏的人，不能用%s。", name), care.Sentence{}
	case f.Code == "allergy":
		a.Sentence, a.Rule = sentence("病历上写着对这种药或同类药过敏，不能用%s。", name), care.Sentence{}
	case allergy:
		a = medicineAlert{Sentence: sentence("对%s也可能过敏。不要自己用，先问医生。", name), Serious: true}
	case protected, p.relative && fromChart:
		a = medicineAlert{Sentence: sentence("%s可能不合适。不要自己用，先问医生。", name), Serious: true}
	case len(f.Lines) > 1:
		a.Sentence = pick("%s和%s不要自己一起用。", "%s和%s一起用要当心，先问医生或药师。", name, last.label())
	case withOther:
		a.Sentence = pick("%s和正在用的药有冲突，不要自己加。", "%s和正在用的药一起用要当心，先问医生或药师。", name)
	case f.Code == "pregnancy":
		a.Sentence = sentence("怀孕期间不要自己用%s。", name)
	case f.Code == "nursing":
		a.Sentence = sentence("喂奶期间不要自己用%s。", name)
	case f.Code == "age-low":
		a.Sentence = sentence("这个年龄的孩子不要自己用%s。", name)
	case f.Code == "age-high":
		a.Sentence = pick("老人不要自己用%s。", "老人用%s要当心，先问医生或药师。", name)
	case hasCondition:
		a.Sentence = pick("%s：不要自己用%s。", "%s：用%s要当心，先问医生或药师。", condition, name)
	default:
		a.Sentence = sentence("%s可能不合适。不要自己用，先问医生。", name)
	}
	return a
}

package safety

import (
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// How many days a measured weight counts for dosing.
const (
	InfantWeightDays = 30
	weightDays       = 180
)

// course is the lines with the patient's facts, and without the note. What the prescription itself says can add caution,
// but not remove it. Its diagnosis holds even if its note is corrected or has not arrived here.
func (p *Patient) course(c *rx.Case, source care.FactSource, now time.Time) chart.Course {
	facts := p.facts
	source.Ref, source.At = chart.VisitNoteKind.Ref(c.Note), c.At
	facts.Problems = slices.Concat([]chart.Problem{{Code: c.Code, Text: c.Diagnosis, Current: true, Source: source}}, facts.Problems)
	pregnant := prose.Pregnancy(c.Code, c.Diagnosis, "", c.At).Status == summary.Active
	if pregnant && p.who.MayBePregnant(now) {
		facts.Pregnancy = chart.PregnancyFact{Status: chart.PregnancyYes, Source: source}
	}
	course, answer := facts.Course(c.Person, &p.who), PregnancyAnswers[c.Expects]
	course.Pregnant = course.Pregnant || answer == chart.PregnancyYes
	course.Nursing = course.Nursing || answer == chart.PregnancyBreastfeeding
	course.PregnancyUnknown = answer == chart.PregnancyUnknown && facts.Pregnancy.Status == chart.PregnancyUnknown
	course.Online = c.Where == rx.Online
	for i := range c.Lines {
		l := &c.Lines[i]
		course.Lines = append(course.Lines, l.Dosage)
		course.Preparations = append(course.Preparations, chart.Preparation{Group: l.Group, Rate: l.Rate, Handling: l.Prepare})
	}
	course.WeightKg = p.weight(c, now)
	return course
}

// ownNote is empty if the prescription's note is unsaved, withdrawn or not at this site.
func ownNote(r protocol.Reader, c *rx.Case) (n chart.Narrative, _ error) {
	if !c.Note.Valid() {
		return n, nil
	}
	text, rec, err := care.Read(r, chart.VisitNoteKind, c.Note)
	if errors.Is(err, protocol.ErrNotFound) {
		return n, nil
	}
	if err != nil {
		return n, err
	}
	for _, section := range chart.NoteSections {
		if section.Safety == chart.ReadAsNarrative {
			n.Text += *section.Text(&text.NoteText) + "。"
		}
	}
	n.Source, err = care.SourceOf(r, &rec)
	n.Source.At = c.At
	return n, err
}

// weight is the one on the prescription, or else a recent measurement; zero without either.
func (p *Patient) weight(c *rx.Case, now time.Time) (kg float64) {
	days, measured := weightDays, p.facts.Weight
	if p.who.Age(now) < 1 {
		days = InfantWeightDays
	}
	if kg, _ = c.Weight.Float(); kg == 0 && measured.Within(days, now) {
		kg = measured.Value
	}
	return kg
}

// codeProtected stands for any finding that rests on a protected record. The real code would name the disease, and
// the review stores it.
const codeProtected protocol.Code = "protected-record"

// withholdProtected blanks the findings that rest on a protected record which the reader has not opened. Their
// grade stays, so a serious alert still needs a reason.
func withholdProtected(r protocol.Reader, person care.ID, found []chart.Finding) error {
	for i := range found {
		f := &found[i]
		at := slices.IndexFunc(f.Basis, func(s care.FactSource) bool { return s.Protected })
		if at < 0 {
			continue
		}
		shown, err := care.MayShowFact(r, person, f.Basis[at])
		if err != nil {
			return err
		}
		if f.Code = codeProtected; !shown {
			*f = chart.Finding{
				Code: f.Code, Grade: f.Grade, Lines: f.Lines, Unchecked: f.Unchecked, Question: f.Question,
				Words: "有一条用药提示依据受特别保护的资料，请打开后核对",
				Basis: []care.FactSource{{Protected: true}},
			}
		}
	}
	return nil
}

// PregnancyAnswers are the values of Terms.Expects.
var PregnancyAnswers = map[string]chart.PregnancyStatus{
	"": chart.PregnancyUnknown, "no": chart.PregnancyNo, "pregnant": chart.PregnancyYes, "nursing": chart.PregnancyBreastfeeding,
}

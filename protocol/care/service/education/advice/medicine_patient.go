package advice

import (
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/care/service/education/advice/knowledge"
	"xiangyi/protocol/triage"
)

// patient is the person whom a question about a medicine is about, as the checks see them.
type patient struct {
	course        chart.Course
	youngest      string // the latest birth date that a child of unknown age can have
	assumed       bool   // the chart is used in case the asker means themselves
	relative      bool   // the reader is not the chart's patient
	statesAllergy bool
	added         []string // traits that the resident added to the profile
}

// The ages, in months, at which a group without a chart or a stated age is checked.
const (
	childMonths   = 7 * 12 // the oldest to whom every rule for young children's antibiotics applies
	teenMonths    = 14 * 12
	elderlyMonths = elderlyAge * 12
)

// patientOf takes the facts from the chart if the question may be about its person, and else from the group. What the
// question says about the patient only adds caution. The profile's switch and corrections remove nothing.
func (s *service) patientOf(l *care.Look, q *Inquiry, said screening.Complaint) (p patient, err error) {
	text, group := q.aboutPatient(), q.patientGroup(said)
	cues := knowledge.ReadCues(text)
	if err := s.readChart(l, q, said, &p); err != nil {
		return p, err
	}
	traits := union(q.Traits, cues.Traits)
	has := func(trait string) bool { return slices.Contains(traits, trait) }
	statesBirth := slices.Contains(cues.Traits, knowledge.Breastfeeding) && !slices.Contains(cues.Traits, knowledge.Pregnant)
	c := &p.course
	c.Pregnant = c.Pregnant || has(knowledge.Pregnant) && !statesBirth
	c.Nursing = c.Nursing || has(knowledge.Breastfeeding)

	born := func(months int) string { return day(l.Now().AddDate(0, -months, -1)) }
	months, stated := knowledge.StatedAge(text)
	switch {
	case c.Birth != "" && !p.assumed, group == triage.Maternal:
	case stated && (has(knowledge.Child) || has(knowledge.Teen)):
		c.Birth = born(months)
	case group == triage.Infant:
		c.Birth = born(0)
	case has(knowledge.Teen):
		c.Birth = born(teenMonths)
	case has(knowledge.Child):
		c.Birth, p.youngest = born(childMonths), born(infantMonths)
	case has(knowledge.Elderly):
		c.Birth = born(elderlyMonths)
	}

	c.Facts.Problems = append(c.Facts.Problems, chart.Problem{Text: text, Current: true})
	for _, trait := range union(cues.Traits, p.added) { // the wording of diagnoses leaves out a relative's
		c.Facts.Problems = append(c.Facts.Problems, chart.Problem{Text: knowledge.TraitOf(trait).Label, Current: true})
	}
	allergies := knowledge.StatedAllergies(text)
	c.Allergies, p.statesAllergy = append(c.Allergies, allergies...), len(allergies) > 0
	return p, nil
}

// readChart leaves the course empty if the patient is somebody else, or the chart may not be read here.
func (s *service) readChart(l *care.Look, q *Inquiry, said screening.Complaint, p *patient) error {
	if q.Person == "" {
		return nil
	}
	another, err := said.AboutAnother(l, q.Person, q.At)
	if err != nil {
		return err
	}
	text, group := q.aboutPatient(), q.patientGroup(said)
	cues := knowledge.ReadCues(text)
	young := func(g triage.Group) bool { return g == triage.Child || g == triage.Infant }
	otherAge := group != "" && q.Charted != "" && young(group) != young(q.Charted)
	follows := q.ForGroup != "" && q.ForGroup != q.Charted && !saysWho(said)
	p.relative = l.Actor.ID != care.Self(l.Actor)
	otherTeen := cues.Other && !p.relative && slices.Contains(cues.Traits, knowledge.Teen)
	if another || otherAge || follows || otherTeen {
		return nil
	}
	who, err := care.ReadOrNone(l, care.ResidentKind, q.Person)
	if err != nil {
		return err
	}
	facts, err := chart.FiledFactsOf(care.Unmasked(l), s.others, q.Person)
	if _, refused := protocol.AsRefusal(err); refused {
		p.course.Birth = who.Birth
		return nil
	}
	if err != nil {
		return fmt.Errorf("read the facts for a question about a medicine: %w", err)
	}
	profile, err := readProfile(l, q.Person)
	p.course, p.added = facts.Course(q.Person, &who), profile.Added
	p.assumed = cues.Other && !p.relative && !saysWho(said)
	return err
}

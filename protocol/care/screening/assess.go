package screening

import (
	"maps"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/triage"
)

// Complaint is what a resident says of a person's health on any channel.
type Complaint struct {
	Text      string   `json:"text,omitempty"`
	Symptoms  []string `json:"symptoms,omitempty"` // chosen from a list
	Known     []string `json:"known,omitempty"`    // conditions that the resident stated elsewhere, as text
	Reply     bool     `json:"reply,omitzero"`     // see triage.Case
	NoRecords bool     `json:"noRecords,omitzero"` // diagnoses, medicines and readings are not used
	Screen    bool     `json:"screen,omitzero"`    // the danger screen comes before the result
	WhoOnly   bool     `json:"whoOnly,omitzero"`   // stored by 0.7, for a question that got no signs
	Worse     bool     `json:"worse,omitzero"`     // marked so in a form, so earlier answers do not hold
	AskDose   bool     `json:"askDose,omitzero"`   // another field of the form may tell of a wrong dose
	Answers   []Reply  `json:"answers,omitempty"`
}

// Reply is the answer to a question of the urgency engine.
type Reply struct {
	Question string        `json:"question"`
	Value    triage.Answer `json:"value"`
	Wording  triage.Text   `json:"wording,omitzero"` // as it was asked, for the doctor who reads the answer
}

// Case is the complaint without anything from the chart.
func (c Complaint) Case() triage.Case {
	out := triage.Case{Text: c.Text, Chosen: c.Symptoms, Reply: c.Reply, Answers: map[string]triage.Answer{}}
	for _, reply := range c.Answers {
		reply.addTo(&out)
	}
	for _, known := range c.Known {
		if out.History = append(out.History, known); saysPregnant(known) {
			out.Patient.Pregnant = clinical.Yes
		}
	}
	return out
}

func saysPregnant(text string) bool {
	return slices.ContainsFunc(clinical.DangerSigns().Find(text), func(m clinical.Mention) bool {
		return m.Concept == "pregnant" && m.Present()
	})
}

// Assess gives the urgency of a complaint, read with the person's chart. Triage, consultation, advice and pre-visit
// forms all ask it, so that they agree. Age, sex and pregnancy always count, because danger depends on them. The rest
// needs the person's wish and, since reasons can reveal it, a proxy's right to see results: Assess sets c.NoRecords
// where that is missing.
func Assess(d *care.Deed, person care.ID, c *Complaint) (triage.Result, error) {
	own, err := care.Main(d, person)
	if err != nil {
		return triage.Result{}, err
	}
	if d.Actor.Role == care.Resident && d.Actor.ID != own && d.Actor.ID != person {
		err := care.MayActFor(d, d.Actor.ID, own, care.ErrandResults)
		if _, refused := protocol.AsRefusal(err); refused {
			c.NoRecords = true
		} else if err != nil {
			return triage.Result{}, err
		}
	}
	open, whole, err := chartCases(d, person, *c)
	if err != nil {
		return triage.Result{}, err
	}
	result := triage.Default().Assess(open)
	if len(whole.History) != len(open.History) || whole.Patient.Pregnant != open.Patient.Pregnant {
		result = withProtected(result, triage.Default().Assess(whole))
	}
	ownChart := d.Actor.ID == own || d.Actor.ID == person
	willBeAsked := canAsk(d) && !c.Reply && c.last(WhoQuestion) < 0
	if result.Urgency == triage.Emergency && ownChart && willBeAsked && prose.AboutAdultRelative(c.Text) {
		return c.beforeWhoIsKnown(result), nil
	}
	return result, nil
}

// beforeWhoIsKnown sets the writer's chart aside until they say who is ill. A carer may be using the patient's card, so
// leaving that question unanswered rings the alarm.
func (c Complaint) beforeWhoIsKnown(charted triage.Result) triage.Result {
	c.Known = nil
	r := triage.Default().Assess(c.Case())
	if r.Urgency != triage.Emergency {
		r.Present, r.MayBeGeneral, r.Errand, r.Task, r.Suspected = true, false, "", triage.Alarm, charted.Flag
	}
	return r
}

// chartCases completes a complaint from the chart: without specially protected records, and with them.
func chartCases(d *care.Deed, person care.ID, c Complaint) (open, whole triage.Case, _ error) {
	open = c.Case()
	p, err := patientAt(d, person, d.Now())
	if err != nil {
		return open, whole, err
	}
	facts, err := chart.FiledFactsOf(d, d.Roster(), person)
	if err != nil {
		return open, whole, err
	}
	open.Patient.Age, open.Patient.Sex = p.Age, p.Sex
	if facts.Pregnancy.Status == chart.PregnancyYes {
		open.Patient.Pregnant = clinical.Yes
	}
	if c.Unregistered() || open.Group != "" && !mayBeOneOf(open.Group, open.Patient) {
		c.Known = nil
		return c.Case(), c.Case(), nil
	}
	if c.NoRecords {
		return open, open, nil
	}
	if open.Vitals, err = vitalsSince(d, person, care.Midnight(d)); err != nil {
		return open, whole, err
	}
	var protected []string
	add := func(text string, isProtected bool) {
		if isProtected {
			protected = append(protected, text)
		} else {
			open.History = append(open.History, text)
		}
	}
	for _, problem := range facts.Problems {
		add(problem.Text, problem.Source.Protected)
	}
	for i := range facts.Summary.Medicines {
		for _, order := range facts.Summary.Medicines[i].Holding() {
			add(order.Name, order.Protected)
		}
	}
	slices.Sort(open.History)
	open.History = slices.Compact(open.History)
	if open.Vitals, err = vitalsThatCount(d, person, open); err != nil {
		return open, whole, err
	}
	whole = open
	whole.History = slices.Concat(open.History, protected)
	err = addHeld(d, person, &whole)
	return open, whole, err
}

// addHeld counts held items as protected records count: they can raise the urgency, and are never named.
func addHeld(r protocol.Reader, person care.ID, c *triage.Case) error {
	held, err := chart.HeldStatements(r, person, summary.Condition, summary.Medicine, summary.Pregnancy)
	for _, s := range held {
		if s.Fact == summary.Pregnancy {
			c.Patient.Pregnant = clinical.Yes
		} else if s.Holds() {
			c.History = append(c.History, s.Name)
		}
	}
	return err
}

// mayBeOneOf reports whether somebody who chose a group may have meant the chart's own person. An adult would have
// chosen "myself". The ages are those of triage.Group.
func mayBeOneOf(group triage.Group, p clinical.Patient) bool {
	const infantDays, childYears, fertileYears = 91, 12, 52
	days, known := p.Age.Days()
	years, _ := p.Age.Years()
	switch {
	case !known:
		return false
	case days < infantDays:
		return group == triage.Infant
	case years < childYears:
		return group == triage.Child
	}
	return group == triage.Maternal && p.Sex == clinical.Female && years < fertileYears
}

func vitalsSince(d *care.Deed, person care.ID, since time.Time) (map[string]float64, error) {
	out := map[string]float64{}
	for _, latest := range care.Contributions[chart.LatestVitals](d.Roster()) {
		readings, err := latest(d, person, since)
		if err != nil {
			return nil, err
		}
		for name, sign := range triage.VitalNames() {
			if q, ok := readings[sign]; ok {
				out[name] = triage.Reading(name, q)
			}
		}
	}
	return out, nil
}

// HandledVitals is the Contribution that tells which values of chart.LatestVitals come from a critical reading whose
// outcome a clinician has recorded.
type HandledVitals func(r protocol.Reader, person care.ID, since time.Time) (map[clinical.Vital]bool, error)

func (HandledVitals) IsContribution() {}

// vitalsThatCount leaves handled critical readings out of a case without a complaint, such as a renewal, so that they
// raise no second alarm. Beside a complaint they count, since the clinician may not have heard of it. Words that were
// not understood are no complaint yet: they get the danger screen, and a tick there is one.
func vitalsThatCount(d *care.Deed, person care.ID, c triage.Case) (map[string]float64, error) {
	all := c.Vitals
	if len(all) == 0 {
		return all, nil
	}
	c.Vitals = maps.Clone(all)
	for _, handledVitals := range care.Contributions[HandledVitals](d.Roster()) {
		handled, err := handledVitals(d, person, care.Midnight(d))
		if err != nil {
			return nil, err
		}
		for name, sign := range triage.VitalNames() {
			if handled[sign] {
				delete(c.Vitals, name)
			}
		}
	}
	if len(c.Vitals) == len(all) {
		return all, nil
	}
	without := triage.Default().Assess(c)
	complains := without.Named || len(without.Ticked) > 0 || len(c.Chosen) > 0
	if complains {
		return all, nil
	}
	return c.Vitals, nil
}

// withProtected returns the result of the whole history if that is graver, or needs one more question about danger.
// It keeps the reasons of the result without protected records, so that it does not say what they hold.
func withProtected(plain, whole triage.Result) triage.Result {
	asksMore := whole.Confirm && (!plain.Confirm || len(whole.Ticked) > len(plain.Ticked))
	if whole.Urgency.Rank() > plain.Urgency.Rank() || asksMore && plain.Flag == "" {
		whole.Reasons = plain.Reasons
		if whole.Urgency != triage.Emergency { // an emergency needs its first aid
			whole.Conditions = plain.Conditions
		}
		return whole
	}
	plain.Tiles = whole.Tiles // no tile names a protected condition
	if plain.Urgency != triage.Emergency && plain.Next == nil && whole.Next != nil && whole.Next.Danger {
		plain.Next = whole.Next
	}
	return plain
}

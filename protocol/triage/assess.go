package triage

import (
	"cmp"
	"slices"

	"xiangyi/protocol/clinical"
)

const (
	maxConditions = 3
	maxNamed      = 5 // symptoms in a reason
)

// assessment is the working state of one call of Assess.
type assessment struct {
	facts
	Result
	notes   []Text
	grams   []string // of the free text, for the severity model
	setting setting

	suggested   map[string]bool // symptoms; see suggested.go
	unconfirmed bool            // the text's emergency may not be real, so the reasons name none of its symptoms

	unknownStretch bool // see maxUnknown
}

func (a *assessment) raise(to Urgency, flag string) {
	if to.Rank() > a.Urgency.Rank() {
		a.Urgency, a.Flag = to, flag
	}
}

// doubt records input that could not be interpreted.
func (a *assessment) doubt(atLeast Urgency, why Text) {
	a.raise(atLeast, "")
	a.Unclear = true
	if !slices.Contains(a.notes, why) {
		a.notes = append(a.notes, why)
	}
}

var (
	notUnderstood = Text{"有些情况没能判断，请让医生再问一问", "Part of this could not be assessed; please talk to a doctor"}
	onlyErrand    = Text{"您没有说不舒服，可以直接去办", "You mentioned no complaint, so go straight to the service"}
	dangerUnsure  = Text{"有危险信号不能排除，请让医生看看", "A danger sign could not be ruled out; please see a doctor"}
)

// Assess gives the result for what is known so far, and the next question. Every channel asks it, so that one text has
// one urgency.
func (e *Engine) Assess(c Case) Result {
	if c.chartIsAnothers() {
		c = c.withoutChart()
	}
	m := e.read(c)
	group, tiles := e.screen(m, c)
	a := e.assess(m, c, group, tiles)
	if a.aboutAnother() { // a parent who writes under their own name
		c = c.withoutChart()
		other := e.assess(m, c, group, tiles)
		if _, aged := other.numbers["age"]; other.gravity() > a.gravity() || aged && other.gravity() == a.gravity() {
			return other.Result
		}
		if a.holds["child"] = other.holds["child"]; a.holds["child"] { // the writer's urgency, but the child's departments
			a.Departments = e.rankDepartments(a, c)
		}
	}
	return a.Result
}

func (c Case) withoutChart() Case {
	c.Patient, c.History, c.Vitals = clinical.Patient{}, nil, nil
	return c
}

// gravity orders results: a doubt comes between "today" and an emergency, and the task breaks a tie.
func (r *Result) gravity() int {
	rank, tasks := 2*r.Urgency.Rank(), []Task{"", CallBack, Alarm}
	if r.Confirm {
		rank++
	}
	return rank*len(tasks) + slices.Index(tasks, r.Task)
}

// limitSelfCare sends to a doctor whom the rules cannot safely leave at home.
func (e *Engine) limitSelfCare(a *assessment, c Case) {
	minor := c.Screened && a.Urgency == SelfCare && a.setting.settled() == 0 && e.score(a) < minorScore
	unknown := a.unknownStretch || a.Urgency == SelfCare && a.holds["partly-understood"]
	if unknown && !minor {
		a.doubt(Routine, notUnderstood)
	}
	if a.Urgency == SelfCare && a.holds["no-self-care"] {
		a.raise(Routine, "")
		a.notes = append(a.notes, Text{"考虑到病程和身体情况，建议看医生", "Given its course and your health, see a doctor"})
	}
}

// addPurpose marks a present complaint or an errand. An errand has been understood, although it names no symptom.
func (e *Engine) addPurpose(a *assessment, m message, c Case) {
	a.WrongDose = MayTellOfWrongDose(c.Text)
	if a.Urgency == Emergency || a.Confirm {
		a.Present, a.Named = true, true
		return
	}
	a.Named = len(e.complaints(m, c)) > 0 || slices.ContainsFunc(m.texts, e.feelsUnwell)
	if a.Present = a.Named || a.WrongDose; !a.Present {
		a.Present, a.Errand = e.purpose(m)
	}
	if a.Errand == "" && statesDoses(c.Text) { // a request to renew may give the usual dose
		a.Present, a.WrongDose = true, true
	}
	a.MayBeGeneral = a.Present && e.mayBeGeneral(a, m, c)
	if a.Urgency == Urgent || len(a.Ticked) > 0 {
		a.Errand = ""
	}
	if a.Errand != "" {
		a.Unclear = false
		a.notes = append(slices.DeleteFunc(a.notes, func(t Text) bool { return t == notUnderstood }), onlyErrand)
	}
}

func (e *Engine) assess(m message, c Case, group Group, tiles []*Tile) *assessment {
	ticks := ticked(tiles, c.Signs)
	a := e.decide(m, c, ticks)
	e.addDangerAnswers(a, c.Answers)
	a.Group, a.Tiles, a.Ticked = group, tiles, ticks
	e.limitSelfCare(a, c)
	e.addPurpose(a, m, c)
	if a.Suspected != "" && a.holds["unclear"] { // the chart's chronic diseases do not account for what was not understood
		a.Conditions = slices.DeleteFunc(a.Conditions, func(x *Condition) bool { return x.urgency == Routine })
	}
	slices.SortStableFunc(a.Conditions, func(x, y *Condition) int { return y.urgency.Rank() - x.urgency.Rank() })
	slices.SortStableFunc(a.Symptoms, byUrgency)
	e.preferNamedEmergency(a, c)
	a.Departments = e.rankDepartments(a, c)
	if a.Urgency.Rank() >= Urgent.Rank() { // a milder condition's advice would contradict the result
		a.Conditions = slices.DeleteFunc(a.Conditions, func(x *Condition) bool { return x.urgency != a.Urgency })
	}
	a.Conditions = a.Conditions[:min(len(a.Conditions), maxConditions)]
	for i, condition := range a.Conditions {
		if a.holds["infant"] && condition.forInfant != nil {
			a.Conditions[i] = condition.forInfant
		}
	}
	a.Reasons = a.reasons()
	if a.Urgency == Emergency {
		a.Task = Alarm
	} else if !a.Confirm && a.Errand == "" {
		a.Next = e.followUp(m, c, a)
	}
	return a
}

// RedFlag is the emergency that a text on any subject describes as happening now, or "". It is for channels that cannot
// ask back, so a doubtful sign counts. It leaves out the severity model, which knows only complaints.
func (e *Engine) RedFlag(text string) string {
	for part := range slices.Chunk([]rune(text), MaxText) {
		c := Case{Text: string(part)}
		m := e.readLiterally(c)
		present := e.applyRules(m, c, complaint)
		if present.holds["arrest"] {
			return present.Flag
		}
		if flag := cmp.Or(present.sign(), present.Flag); flag != "" {
			return flag
		}
		if all := e.applyRules(m, c, background); all.Flag != "" && e.score(all) >= supportScore {
			return all.Flag
		}
	}
	return ""
}

// applyRules grades what the message says about the topics up to one.
func (e *Engine) applyRules(m message, c Case, upTo topic) *assessment {
	a := e.gather(m, c, upTo)
	e.grade(a, Emergency)
	return a
}

// grade matches the conditions, and leaves out those and the symptoms that are more urgent than a limit.
func (e *Engine) grade(a *assessment, limit Urgency) {
	explained, candidates := map[string]bool{}, e.conditionRules.candidates(a.facts)
	for i, condition := range e.Conditions {
		if !candidates[i] {
			continue
		}
		if evidence, ok := condition.when.match(a.facts); ok && condition.urgency.Rank() <= limit.Rank() {
			a.Conditions = append(a.Conditions, condition)
			a.raise(condition.urgency, condition.flag)
			for _, fact := range evidence {
				explained[fact] = true
			}
		}
	}
	a.Symptoms = slices.DeleteFunc(a.Symptoms, func(s *Symptom) bool { return s.urgency.Rank() > limit.Rank() })
	for _, s := range a.Symptoms {
		if !explained[s.ID] || s.urgency == Emergency {
			a.raise(s.urgency, s.flag)
		}
	}
}

// Facts lists what the engine derives from a case, for those who review or edit the tables.
func (e *Engine) Facts(c Case) []string { return e.gather(e.read(c), c, background).names() }

func (f facts) names() (out []string) {
	for name, holds := range f.holds {
		if holds {
			out = append(out, name)
		}
	}
	slices.Sort(out)
	return out
}

// message is the free text of a case, parsed.
type message struct {
	part    passage
	texts   []passage
	values  statedValues
	literal *message           // set if a cue was read in its everyday sense
	listed  map[string]passage // the case's history and chosen symptoms, as far as they were parsed
}

// parseListed parses an entry of the history, or a symptom's name, once for all readings of a case.
func (e *Engine) parseListed(m message, text string) passage {
	p, known := m.listed[text]
	if !known {
		p = e.parse(text)
		m.listed[text] = p
	}
	return p
}

func (e *Engine) read(c Case) message { return e.inEverydaySense(e.readLiterally(c), c) }

func (e *Engine) readLiterally(c Case) message {
	m := message{part: e.parse(c.BodyPart), listed: map[string]passage{}}
	for _, text := range append([]string{c.Text}, c.Phrases...) {
		m.texts = append(m.texts, e.parse(text))
	}
	m.values = readValues(m.texts)
	return m
}

// gather establishes the facts and symptoms of a case.
func (e *Engine) gather(m message, c Case, upTo topic) *assessment {
	a := &assessment{facts: facts{map[string]bool{}, map[string]float64{}, map[string]string{}}, Result: Result{Urgency: SelfCare}}
	if region := e.Region(c.Region); region != nil {
		a.holds["region:"+region.ID] = true
	}
	e.addFacts(a.facts, m.part, nil)
	sites := slices.DeleteFunc(slices.Clone(m.part.mentions), func(m mention) bool { return !isSite(m) })
	var read []passage
	a.setting = setting{}
	for _, p := range m.texts {
		topical := e.about(p, upTo)
		e.addFacts(a.facts, topical, sites)
		read = append(read, topical)
		a.grams = append(a.grams, p.grams()...)
		for key, n := range p.setting {
			a.setting[key] += n
			a.holds["clause:"+key] = true
		}
		unknown, stretch := p.unknown()
		a.numbers["unknown-characters"] += float64(unknown)
		a.unknownStretch = a.unknownStretch || stretch
	}
	for _, text := range c.History {
		e.parseListed(m, text).addHistory(a.facts)
	}
	for _, id := range c.Chosen {
		if e.symptoms[id] == nil {
			a.doubt(Routine, notUnderstood)
			continue
		}
		a.holds[id] = true
		named := facts{a.holds, a.numbers, map[string]string{}}
		e.addFacts(named, e.parseListed(m, e.symptoms[id].Name.ZH), nil) // so that 右下腹痛 is abdominal pain too
	}
	e.addAnswers(a, c.Answers)
	if fact := groups[c.Group].fact; fact != "" {
		a.holds[fact] = true
	}
	a.addVitals(c.Vitals, addPatient(a.facts, c.Patient, m.values), m.values)
	a.suggested = suggestions(read)
	e.derive(a, c)
	if len(a.Symptoms) == 0 {
		a.holds["unclear"] = true
		a.holds["aux:only-asks"] = len(m.texts) == 1 && e.onlyAsks(m.texts[0])
		a.doubt(Routine, notUnderstood)
	}
	return a
}

// derive adds the symptoms and intermediate facts that follow, in the order of their table.
func (e *Engine) derive(a *assessment, c Case) {
	candidates := e.derivedRules.candidates(a.facts)
	for i, s := range e.derived {
		if !candidates[i] {
			continue
		}
		a.weighSuggestion(s, c)
		if a.holds[s.ID] || s.when.holds(a.facts) {
			a.traceWords(s, c)
			e.derivedRules.admit(candidates, s.ID)
			if a.holds[s.ID] = true; s.Name.ZH != "" {
				a.Symptoms = append(a.Symptoms, s)
			}
		}
	}
}

func byUrgency(x, y *Symptom) int { return y.urgency.Rank() - x.urgency.Rank() }

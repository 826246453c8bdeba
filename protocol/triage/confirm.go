package triage

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol/clinical"
)

// Thresholds on Engine.score, in log odds. docs/triage.md has their method and results.
const (
	overruleScore  = 4.5  // the model alone alarms, although the rules explain the case or the text reassures
	alarmScore     = 1.7  // the model alone alarms
	supportScore   = 0.0  // a sign in a background clause is taken as present
	asideScore     = 1.0  // the model alone asks about one stretch of a longer text
	ownMatterScore = -1.0 // or about one that the writer sets apart
	askScore       = -2.0 // the model alone asks
	terseScore     = -3.0 // it asks about a statement of a few words, which cannot score high

	// Below these, a sign in a present complaint is confirmed first.
	dissentScore         = -2.5 // unless it is stated in a few words
	questionDissentScore = -0.7
)

const (
	generalFlag   = "RF15"
	strokeFlag    = "RF01"
	nowQuestion   = "now"
	lastQuestion  = "cannot-wait"
	maxConfirming = 5  // danger questions between those two
	terseGrams    = 40 // twenty characters

	statementGrams = 6 // three characters
)

var (
	resemblesEmergency = Text{"这样的描述和急症相似，需要医生判断", "This resembles descriptions of emergencies; a doctor should judge it"}
	needsConfirming    = Text{"还不能排除急症，需要先确认几个问题", "An emergency is not ruled out yet; a few questions come first"}
	confirmedByAnswer  = Text{"您回答有危险信号", "You confirmed a danger sign"}
	stillHappening     = Text{"没有发现危险信号，但不舒服还在，请今天让医生看看", "No danger sign was found, but see a doctor today since it continues"}
)

// suspicion is what the description alone says about an emergency.
type suspicion struct {
	flag  string  // empty: nothing
	clear bool    // it alarms at once
	named bool    // the rules name the sign, so that one question can confirm it
	floor Urgency // what remains when every answer is no

	diagnosis   bool // the text names an emergency, and the question is whether it is new
	unexplained bool // nothing speaks for danger, but the text is not known to be harmless
}

// suspect weighs the rules' findings, the clauses in which they stand and the model's score.
func (e *Engine) suspect(m message, c Case, all *assessment) suspicion {
	score, present := e.score(all), e.applyRules(m, c, complaint)
	terse := len(all.grams) <= terseGrams && all.setting.settled() == 0
	switch {
	case all.Flag == "":
	case score >= supportScore, present.Flag != "" && !e.dissents(all, terse):
		return suspicion{flag: all.Flag, clear: true}
	case present.Flag != "":
		return suspicion{flag: present.Flag, named: true, floor: Urgent}
	default:
		return suspicion{flag: all.Flag, named: true, floor: Routine}
	}
	hidden := ""
	for _, condition := range present.Conditions {
		hidden = cmp.Or(hidden, condition.suspected)
	}
	flag := cmp.Or(present.sign(), hidden)
	unexplained := !all.explained() || hidden == strokeFlag // a stroke's warning explains nothing away
	switch {
	case len(all.grams) >= minGrams && (score >= overruleScore || score >= alarmScore && unexplained):
		return suspicion{flag: cmp.Or(flag, generalFlag), clear: true}
	case flag != "":
		return suspicion{flag: flag, named: flag == hidden && flag != generalFlag, floor: Urgent}
	case !c.Reply && present.unclearInjury(), all.resembles(c, score), terse && !c.Reply && all.cryptic(score),
		!c.Reply && (m.inPinyin() || slices.ContainsFunc(m.texts, e.hasUnknownEnglish)):
		return suspicion{flag: generalFlag, floor: Routine}
	}
	if flag = e.suspectAside(m, c); flag == "" && !c.Reply && e.leavesUnexplained(m, c, score) {
		return suspicion{flag: generalFlag, floor: Routine, unexplained: true}
	}
	for _, condition := range all.Conditions { // one that can hide an emergency, although it is told as background
		flag = cmp.Or(flag, condition.suspected)
	}
	if flag == "" && (e.hasDangerousPhrase(m, c, all) || e.concerns(m, c, all)) {
		flag = generalFlag
	}
	if flag == "" && !c.Reply {
		return e.suspectStatement(c)
	}
	return suspicion{flag: flag, floor: Routine}
}

// dissents reports whether the model speaks against a sign in a present complaint. It does not discount the
// background, since an old illness makes a new sign no less dangerous.
func (e *Engine) dissents(a *assessment, terse bool) bool {
	switch score := e.weights.logOdds(a.features()); {
	case a.holds["infant"], terse && a.setting["plea"] > 0:
		return false
	case a.setting["question"] > 0 && a.setting["now"] == 0:
		return score < questionDissentScore
	default:
		return score < dissentScore && !terse
	}
}

// unclearInjury reports an injury that needs a doctor today and whose account is only partly understood: the rest may be
// what it did to the patient.
func (a *assessment) unclearInjury() bool {
	return a.Urgency == Urgent && a.holds[".injury"] && a.holds["partly-understood"] && a.setting["now"] > 0
}

// resembles reports whether the model's score is a reason to ask. A few words that the tables know need a
// high one.
func (a *assessment) resembles(c Case, score float64) bool {
	if c.Reply {
		return score >= supportScore && len(a.grams) >= minGrams
	}
	if a.holds["unclear"] && a.holds["worst-ever"] && a.holds[".pain"] { // the worst pain, wherever it is
		return true
	}
	unknown := len(a.grams) > 0 && a.numbers["unknown-characters"] >= 2 && a.setting["courtesy"] == 0
	return score >= askScore && (len(a.grams) >= minGrams || unknown) || score >= alarmScore && len(a.grams) > 0
}

// cryptic reports whether a few words state something that the tables do not know, or that may be worse than they
// know it. People in danger write like that.
func (a *assessment) cryptic(score float64) bool {
	enquiry := a.setting["courtesy"] > 0 || a.setting["question"] > a.setting["plea"]
	if len(a.grams) < statementGrams || enquiry || a.holds["mild"] || a.holds["better"] {
		return false
	}
	// Under five characters, only an event is a statement. 糖尿病 or 布洛芬 alone is a search term.
	short := len(a.grams) < minGrams-2
	if short && !slices.Contains(a.grams, "了") && !slices.Contains(a.grams, "咗") {
		return false
	}
	if a.holds["unclear"] && !slices.ContainsFunc(a.Conditions, (*Condition).isDiagnosis) {
		return true
	}
	return !short && score >= terseScore && a.numbers["unknown-characters"] > 0
}

// isDiagnosis is false for ICD-10's chapter R, which holds symptoms.
func (c *Condition) isDiagnosis() bool { return !strings.HasPrefix(c.Code, "R") }

// sign is the first red flag that the danger signs give without regard to the patient.
func (f facts) sign() string {
	return append(clinical.RedFlagsOf(func(concept string) bool { return f.holds["s:"+concept] }), "")[0]
}

// explained reports whether the text reassures, or a same-day condition that hides no emergency accounts for it.
func (a *assessment) explained() bool {
	return a.holds["stable"] || a.holds["well"] || a.holds["better"] ||
		slices.ContainsFunc(a.Conditions, func(c *Condition) bool {
			return c.urgency == Urgent && c.suspected == "" && c.isDiagnosis()
		})
}

// emergencies lists the entries of the tables that make the result an emergency.
func (a *assessment) emergencies() (out []*disposition) {
	for _, c := range a.Conditions {
		out = append(out, &c.disposition)
	}
	for _, s := range a.Symptoms {
		out = append(out, &s.disposition)
	}
	return slices.DeleteFunc(out, func(d *disposition) bool { return d.urgency != Emergency })
}

// certain reports whether an emergency rests on an answer, a chosen symptom or a reading, which leave no doubt.
func (e *Engine) certain(m message, c Case, a *assessment) bool {
	if len(c.Answers)+len(c.Chosen)+len(c.Vitals) == 0 {
		return false
	}
	written := e.applyRules(m, Case{Patient: c.Patient, Region: c.Region, History: c.History}, background).emergencies()
	return slices.ContainsFunc(a.emergencies(), func(d *disposition) bool { return !slices.Contains(written, d) }) ||
		e.applyRules(message{}, c, background).Flag != ""
}

// weigh decides between an alarm, a doubt and the ordinary urgencies.
func (e *Engine) weigh(m message, c Case) *assessment {
	a := e.applyRules(m, c, background)
	if a.Flag != "" && e.certain(m, c, a) {
		return a
	}
	// The suspicion ignores the answers, so that it stays the same while they are given.
	described, unanswered := a, c
	if unanswered.Answers = nil; len(c.Answers) > 0 {
		described = e.applyRules(m, unanswered, background)
	}
	s := e.suspect(m, unanswered, described)
	if s.diagnosis = !s.clear && slices.ContainsFunc(m.texts, e.namesEmergency); s.diagnosis {
		s.flag = cmp.Or(s.flag, generalFlag)
	}
	switch {
	case s.clear && a.Flag == "":
		a.raise(Emergency, s.flag)
		a.doubt(Emergency, resemblesEmergency)
		return a
	case s.clear:
		return a
	case s.named && c.Answers[s.question()] == Yes, s.diagnosis && c.Answers[diagnosisQuestion] == Yes,
		s.flag != "" && c.Answers[lastQuestion] == Yes:
		a.raise(Emergency, s.flag)
		a.notes = append(a.notes, confirmedByAnswer)
		return a
	case a.Flag != "":
		a = e.gather(m, c, background)
		e.grade(a, Urgent)
	}
	if s.flag != "" {
		e.confirm(a, s, c.Answers)
	}
	return a
}

func (s suspicion) question() string {
	switch {
	case s.named:
		return nowQuestion + ":" + s.flag
	case s.diagnosis:
		return diagnosisQuestion
	}
	return nowQuestion
}

// confirm asks the next question about a suspicion, or draws the conclusion from answers that found no emergency.
func (e *Engine) confirm(a *assessment, s suspicion, answers map[string]Answer) {
	a.Suspected = s.flag
	if s.unexplained && a.Urgency == SelfCare && a.holds["partly-understood"] {
		a.doubt(Routine, notUnderstood)
	}
	a.raise(s.floor, "")
	now := answers[s.question()]
	if now == Unsure || answers[diagnosisQuestion] == Unsure || answers[lastQuestion] == Unsure {
		a.doubt(Urgent, dangerUnsure)
	}
	asked := 0
	if s.named && s.diagnosis { // it takes the place of a danger question
		asked++
	}
	for _, q := range e.Questions {
		if q.Danger && answers[q.ID] != "" {
			asked++
		}
	}
	next := slices.IndexFunc(e.Questions, func(q *Question) bool { return q.Danger && q.open(a.facts, answers) })
	switch {
	case now == "":
		a.Next = e.confirming[s.question()]
	case s.diagnosis && answers[diagnosisQuestion] == "":
		a.Next = e.confirming[diagnosisQuestion]
	case next >= 0 && asked < maxConfirming:
		a.Next = e.Questions[next]
	case answers[lastQuestion] == "":
		a.Next = e.confirming[lastQuestion]
	case now == Yes:
		a.raise(Urgent, "")
		if s.floor != Urgent && !slices.Contains(a.notes, dangerUnsure) { // otherwise the rules did find a sign
			a.notes = append(a.notes, stillHappening)
		}
	}
	if a.Confirm = a.Next != nil; a.Confirm {
		a.raise(Urgent, "")
		a.notes = append(a.notes, needsConfirming)
	}
}

// DangerQuestions lists what a doubtful case would be asked after "now" if every answer were no. It is for a reader who
// cannot be asked in turn.
func (e *Engine) DangerQuestions(c Case) (out []*Question) {
	c.Answers = map[string]Answer{}
	for r := e.Assess(c); r.Confirm; r = e.Assess(c) {
		if c.Answers[r.Next.ID] = No; r.Next.ID != nowQuestion {
			out = append(out, r.Next)
		}
	}
	return out
}

func (l *loader) addConfirming(e entry) error {
	l.confirming[e.cells[0]] = &Question{ID: e.cells[0], Text: e.name(), Danger: true}
	return nil
}

// Package triage suggests how soon, and in which department, somebody should be seen. It turns a lay description into
// facts, derives symptoms from them and matches conditions, all from the tables in data/. It does no I/O and makes no
// diagnosis. The tables are model-written and not clinician-reviewed.
package triage

import (
	"slices"

	"xiangyi/protocol/clinical"
)

// Limits of one case. Callers refuse longer text: the engine never truncates it.
const (
	MaxQuestions = 8
	MaxText      = 2000 // characters
)

// Urgency says how soon to be seen.
type Urgency string

// The urgencies.
const (
	SelfCare  Urgency = "self_care"
	Routine   Urgency = "routine"
	Urgent    Urgency = "urgent" // today
	Emergency Urgency = "emergency"
)

// Rank orders urgencies from 0 (self-care) to 3 (emergency). It is -1 for anything else.
func (u Urgency) Rank() int { return slices.Index([]Urgency{SelfCare, Routine, Urgent, Emergency}, u) }

// Text is content in both languages.
type Text struct {
	ZH string `json:"zh"`
	EN string `json:"en"`
}

// In picks a language.
func (t Text) In(english bool) string {
	if english {
		return t.EN
	}
	return t.ZH
}

// Answer is the reply to a Question.
type Answer string

// The answers. No never cancels what the description states.
const (
	Yes    Answer = "yes"
	No     Answer = "no"
	Unsure Answer = "unsure"
)

// Case is what is known about one complaint. Every field is optional.
type Case struct {
	Patient  clinical.Patient
	Text     string
	BodyPart string             // a free phrase
	Phrases  []string           // symptoms as free phrases
	Region   string             // the ID of a Region
	Chosen   []string           // IDs of Symptoms
	History  []string           // known diagnoses and medicines, as text
	Vitals   map[string]float64 // by the names of VitalNames
	Answers  map[string]Answer  // by Question.ID
	Reply    bool               // the text continues a conversation, where the model needs a higher score to ask
	Group    Group              // who is ill, if the person said so
	Screened bool               // the danger screen was answered; without Signs, by "none of these"
	Signs    []string           // the ticks; a name without a tile for this person does not count
}

// Result is the assessment of a Case.
type Result struct {
	Urgency     Urgency
	Flag        string       // of an emergency: the red flag that selects its advice, such as RF02
	Departments []string     // 诊疗科目 codes, best first
	Conditions  []*Condition // at most three
	Symptoms    []*Symptom   // those recognised, most urgent first
	Reasons     []Text
	Unclear     bool      // some input was not understood, so a person should look at it
	Next        *Question // nil when there is nothing more to ask

	// Suspected is the red flag of a doubtful cue. While Confirm is set the result is Urgent, and Next is a question
	// that must be answered after the danger screen and before anything else.
	Suspected string
	Confirm   bool
	Pressing  bool // with Confirm: the text speaks of an emergency, but not plainly, so Next comes before the screen

	Group   Group   // whose danger screen Tiles is
	Tiles   []*Tile // to show until Case.Screened, before Next, unless the result is an emergency
	Ticked  []*Tile
	Task    Task
	Present bool   // the case tells of a present complaint, or may do so
	Named   bool   // with Present: the complaint was recognised, and not only possible
	Errand  Errand // set if the text asks for nothing else

	WrongDose bool // with Present: see MayTellOfWrongDose
	// MayBeGeneral is set with Present if nothing that was recognised needs the danger screen, as in 感冒了能洗澡吗.
	// A caller that can account for all the other words may answer without it.
	MayBeGeneral bool
}

// UnaskedFlag is the red flag for a caller that cannot ask back, where a pressing doubt counts as an emergency.
func (r Result) UnaskedFlag() string {
	if r.Pressing {
		return r.Suspected
	}
	return r.Flag
}

// Region is a part of the body map, or another group of symptoms.
type Region struct {
	ID       string
	Name     Text
	Symptoms []*Symptom
}

// Symptom is a complaint or sign.
type Symptom struct {
	ID   string
	Name Text
	disposition
}

// Condition is a possible cause.
type Condition struct {
	Code   string // ICD-10
	Name   Text
	Advice Text
	disposition

	forInfant *Condition // with the advice for a child under one year, if that differs
}

// Question is answered with yes, no or unsure. Its ID is the fact that yes establishes.
type Question struct {
	ID     string
	Text   Text
	Danger bool
	when   rule
}

// disposition is when a table entry applies, and what follows from it.
type disposition struct {
	when        rule
	urgency     Urgency
	flag        string
	suspected   string // the red flag that an urgent entry may hide
	departments []string
}

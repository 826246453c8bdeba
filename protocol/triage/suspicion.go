package triage

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol/clinical"
)

// Thresholds on Engine.score, in log odds. docs/reference/triage.md has their method and results.
const (
	overruleScore = 4.5  // the model alone sees an emergency, although the rules explain the case or the text reassures
	alarmScore    = 1.7  // the model alone sees an emergency
	supportScore  = 0.0  // a sign in a background clause is taken as present
	callBackScore = 0.0  // leaving the question opens a call-back
	askScore      = -1.0 // the model alone asks
	minorScore    = -3.0 // below it, unknown words do not prevent self-care after the danger screen

	// From these, an emergency needs no question (plain.go).
	bareScore       = 1.0 // the tables have read every word, or it is told directly and as happening now
	plainScore      = 2.5 // the other words are familiar
	plainModelScore = 3.5 // and no rule names a sign
	directScore     = 4.0 // one word is unknown, but it is told directly

	// Below these, a sign in a present complaint is confirmed first.
	dissentScore         = -2.5 // unless it is stated in a few words
	questionDissentScore = -0.7
)

const (
	generalFlag  = "RF15"
	strokeFlag   = "RF01"
	bleedingFlag = "RF06"
	overdoseFlag = "RF10"
	terseGrams   = 40 // twenty characters
)

// suspicion is what the description alone says about an emergency.
type suspicion struct {
	flag     string  // empty: nothing
	clear    bool    // it alarms at once
	pressing bool    // see Result.Pressing
	floor    Urgency // what remains of a rule's finding after "no"
	task     Task    // what leaving opens
	question *Question
}

// suspect weighs the rules' findings, the clauses in which they stand and the model's score.
func (e *Engine) suspect(m message, c Case, all *assessment) suspicion {
	score, present := e.score(all), e.applyRules(m, c, complaint)
	terse := len(all.grams) <= terseGrams && all.setting.settled() == 0
	if all.Flag != "" {
		s := suspicion{flag: cmp.Or(present.Flag, all.Flag), floor: Routine, task: CallBack}
		s.pressing = score >= supportScore || present.Flag != "" && !e.dissents(all, terse)
		if s.pressing {
			s.flag, s.clear = all.Flag, e.plain(m, c, all, present, score) || e.plainWithoutSummons(m, c, all)
			s.task = Alarm
		}
		if present.Flag != "" && score >= askScore {
			s.floor = Urgent
		}
		return s
	}
	s := suspicion{flag: cmp.Or(present.sign(), present.hidden(), all.hidden())}
	if flag := e.everydayFlag(m, c); s.flag == "" && flag != "" {
		s.flag, s.task = flag, CallBack
	}
	if s.flag == "" && slices.ContainsFunc(m.texts, passage.mayTellOfExtraDose) {
		s.flag, s.task, s.question = overdoseFlag, CallBack, e.confirmation(extraDoseQuestion)
	}
	if all.resembles(c, score) {
		s.flag = cmp.Or(s.flag, generalFlag)
	}
	if all.holds["aux:present-bleeding"] {
		s.flag = cmp.Or(s.flag, bleedingFlag)
	}
	if s.flag == "" && !c.Reply {
		return e.suspectStatement(c)
	}
	unexplained := !all.explained() || present.hidden() == strokeFlag // a stroke's warning explains nothing away
	s.pressing = len(all.grams) >= minGrams && (score >= overruleScore || score >= alarmScore && unexplained)
	s.clear = s.pressing && e.plain(m, c, all, present, score)
	if s.pressing {
		s.floor = Urgent
	} else if present.sign() != "" {
		s.floor = Routine
	}
	if s.pressing {
		s.task = Alarm
	} else if score >= callBackScore {
		s.task = CallBack
	}
	return s
}

// hidden is the first red flag that a same-day condition may hide.
func (a *assessment) hidden() (flag string) {
	for _, condition := range a.Conditions {
		flag = cmp.Or(flag, condition.suspected)
	}
	return flag
}

// dissents reports whether the model speaks against a sign in a present complaint. It does not discount the
// background, since an old illness makes a new sign no less dangerous.
func (e *Engine) dissents(a *assessment, terse bool) bool {
	switch score := e.weights.logOdds(a.features()); {
	case a.holds["infant"], a.holds["fever"] && a.holds["has-immunosuppression"], terse && a.setting["plea"] > 0:
		return false
	case a.setting["question"] > 0 && a.setting["now"] == 0:
		return score < questionDissentScore
	default:
		return score < dissentScore && !terse
	}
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

// isDiagnosis is false for ICD-10's chapter R, which holds symptoms.
func (c *Condition) isDiagnosis() bool { return !strings.HasPrefix(c.Code, "R") }

// sign is the first red flag that the danger signs give without regard to the patient.
func (f facts) sign() string {
	return append(clinical.RedFlagsOf(func(concept string) bool { return f.holds["s:"+concept] }), "")[0]
}

// explained reports whether the text reassures, or a same-day condition that hides no emergency accounts for it.
func (a *assessment) explained() bool {
	return a.holds["stable"] || a.holds["well"] || a.holds["better"] || a.holds["aux:precaution"] ||
		slices.ContainsFunc(a.Conditions, func(c *Condition) bool {
			return c.urgency == Urgent && c.suspected == "" && c.isDiagnosis()
		})
}
